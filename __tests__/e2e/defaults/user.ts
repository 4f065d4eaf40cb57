/** A new user with a terminal, a repository on GitHub, and three hosts that other programs already use. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'vitest'
import { parse } from 'yaml'
import { initAnswers, moveIn, typeInTerminal, YES } from '../../../lab/first-day.js'
import { mirrorDigests } from '../../../lab/lab.js'
import { textOfLine } from '../../../lab/screen.js'
import { textOf } from '../../docs/pages.js'
import { firstCluster } from '../../docs/quick-start.js'
import { startGitHub } from '../../forge/github-server.js'
import { gitIn } from '../../workflows/git.js'
import { ourSteps, type Workflow } from '../../workflows/workflow.js'
import { blankHosts, e2eLab } from '../support/lab.js'
import type { ClientTls } from '../support/member-gateway.js'
import { clientCertificate } from '../support/openssl.js'
import { newChecker, type Run } from './checker.js'
import { type Event, runWorkflow } from './workflow-run.js'

export const HOSTS = [1, 2, 3]
/** The release that the README promises to a user who sets none. */
export const DEFAULT_RELEASE = firstCluster('README.md')['version']!

/** Files in the directories of the action's defaults and of those that `init` chooses. */
const OTHER_PROGRAMS = `
  mkdir -p /opt/kube/bin /etc/kubernetes/ssl /etc/etcd /var/backups
  for file in /opt/kube/bin/kubelet /usr/local/bin/kubectl; do echo '#!/bin/sh' >$file && chmod 755 $file; done
  for file in /etc/kubernetes/ssl/kubelet-key.pem /etc/etcd/client.conf /var/backups/passwd.bak; do
    echo "$file" >$file && chmod 600 $file
  done`

export const newUser = async () => {
  const lab = await e2eLab()
  const checker = newChecker(lab, HOSTS)
  const home = mkdtempSync(join(tmpdir(), 'etcd-deploy-defaults-'))
  const day = { lab, hosts: HOSTS, from: DEFAULT_RELEASE, to: DEFAULT_RELEASE, home }
  const terminal = moveIn(day)
  const mirror = { 'download-base-url': lab.mirror.url, 'archive-sha256': mirrorDigests(lab) }
  terminal.env.ETCD_DEPLOY_ARCHIVE_SHA256 = mirror['archive-sha256']
  const github = await startGitHub()
  const [secrets, runner, artifacts] = [join(home, 'github'), join(home, 'runner'), join(home, 'artifacts')]
  for (const dir of [secrets, runner, artifacts]) mkdirSync(dir)
  const install = (name: string, text: string): void =>
    writeFileSync(join(home, 'bin', name), text, { mode: 0o755 })
  install('stub-gh', textOf('__tests__/docs/stub-gh.sh'))
  install('gh', `#!/bin/sh\nGH_REPO=org/repo STUB_GH=${secrets} exec stub-gh "$@"\n`)

  const withLabAddresses = (text: string): string =>
    text.replace(/\b192\.168\.1\.(\d)\b/g, (_, host) => lab.hosts[Number(host) - 1]!.address)
  const keysDir = withLabAddresses(join(home, '.config/etcd-deploy/192.168.1.1'))

  /** ssh would ignore this home directory. */
  const useOwnSshKey = (): void =>
    install(
      'ssh',
      `#!/bin/sh\nexec /usr/bin/ssh -i ${home}/.ssh/id_ed25519 -o UserKnownHostsFile=${lab.ssh.knownHostsFile} "$@"\n`,
    )

  /** Pastes commands into the terminal, and confirms each plan. */
  const paste = async (commands: string): Promise<Run> => {
    const typed = `(set -e\n${withLabAddresses(commands)}\n); echo "exit status $?"`
    const log = (await typeInTerminal(terminal, typed, [], YES)).screen.map(textOfLine).join('\n')
    return { failed: !/^exit status 0\s*$/m.test(log), log }
  }

  /** Installs the hosts afresh. They keep their SSH host keys and authorized keys, as with a common image. */
  const reinstall = async (hosts: readonly number[], more = ''): Promise<void> => {
    const authorized = await lab.on(1, 'cat /root/.ssh/authorized_keys')
    await blankHosts(lab, hosts)
    const authorize = `printf %s '${authorized}' >/root/.ssh/authorized_keys`
    await Promise.all(hosts.map((host) => lab.on(host, `set -e\n${authorize}${OTHER_PROGRAMS}\n${more}`)))
  }

  const installHosts = async (more = ''): Promise<void> => {
    await reinstall(HOSTS, more)
    await checker.recordForeignFiles()
  }

  return {
    lab,
    checker,
    github,
    home,
    repository: terminal.cwd,
    keysDir,
    secrets,
    artifacts,
    reinstall,
    installHosts,
    useOwnSshKey,
    paste,

    /** Runs the README's `init`, and accepts every default. */
    init: async (command: string): Promise<Run> => {
      const { screen } = await typeInTerminal(terminal, command, initAnswers(day))
      return { failed: false, log: screen.map(textOfLine).join('\n') }
    },

    /** Runs the commands of the steps that `init` has saved beside the keys, and commits the files. */
    setUpGitHub: async (): Promise<void> => {
      const steps = readFileSync(join(keysDir, 'setup-production.txt'), 'utf8')
      const { failed, log } = await paste(steps.match(/^ {5}\S.*/gm)!.join('\n'))
      expect(failed, log).toBe(false)
      gitIn(terminal.cwd)('add', '--all')
      gitIn(terminal.cwd)('commit', '--message', 'Add the cluster')
    },

    /** Returns the one generated workflow whose last step has the operation. */
    workflowFor: (operation: string): Workflow => {
      const dir = join(terminal.cwd, '.github/workflows')
      const matching = readdirSync(dir)
        .map((name) => parse(readFileSync(join(dir, name), 'utf8')) as Workflow)
        .filter(({ jobs }) => Object.values(jobs).flatMap(ourSteps).at(-1)?.with?.['operation'] === operation)
      expect(matching).toHaveLength(1)
      return matching[0]!
    },

    start: (workflow: Workflow, event: Event) =>
      runWorkflow(JSON.parse(withLabAddresses(JSON.stringify(workflow))) as Workflow, event, {
        apiUrl: github.url,
        repository: terminal.cwd,
        secrets,
        artifacts,
        runner,
        mirror,
      }),

    /**
     * Proposes an edit of the cluster file, and merges it after `plan` has posted its comment. Returns a
     * function that approves it.
     */
    mergeUnapproved: async (edit: string, plan: (event: Event) => Promise<unknown>): Promise<() => void> => {
      const git = gitIn(terminal.cwd)
      git('switch', '--create', 'change')
      await paste(`sed -i '${edit}' etcd-clusters.yml`)
      git('commit', '--all', '--message', 'Change the cluster')
      const pull = { number: 1, head: git('rev-parse', 'HEAD'), author: 'author', commit: '' }
      git('switch', 'main')
      github.pushes.push({ after: pull.head, by: pull.author })
      github.pulls.push(pull)
      github.permissions = { reviewer: 'write' }
      await plan({ name: 'pull_request_target', pullRequest: pull })
      expect(github.comments).toHaveLength(1)
      git('merge', '--no-ff', '--message', 'Merge the pull request', 'change')
      pull.commit = git('rev-parse', 'main')
      return () => void github.addReview('reviewer', 'APPROVED', pull.head)
    },

    /** Gives the checker a client certificate, which openssl signs with the user's CA. */
    connectApplication: async (certFile = join(keysDir, 'ca.pem')): Promise<ClientTls> => {
      const pair = await clientCertificate({
        ca: { ...lab.ca, certFile, keyFile: join(keysDir, 'ca-key.pem') },
      })
      const tls = { ca: readFileSync(certFile, 'utf8'), cert: pair['client-cert']!, key: pair['client-key']! }
      await checker.connect(tls)
      return tls
    },

    leave: async (): Promise<void> => {
      github.close()
      await Promise.all(
        HOSTS.map((host) => lab.on(host, 'sed -i "/ etcd-deploy$/d" /root/.ssh/authorized_keys')),
      )
      rmSync(home, { recursive: true })
    },
  }
}

export type User = Awaited<ReturnType<typeof newUser>>
