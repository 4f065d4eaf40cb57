import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE, run, type RunResult } from '../../../lab/runner.js'
import { textOf } from '../../docs/pages.js'
import { commandsOf, firstFile, workflowsOn } from '../../docs/quick-start.js'
import { TOKEN } from '../../forge/github-server.js'
import { type Context, example, inputsOf, type Job, ourSteps } from '../../workflows/workflow.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { passed, shownLog } from '../support/shape.js'
import { runJob, secretsOf } from '../support/workflow-job.js'

const PAGE = 'docs/manual-setup.md'
const HOSTS = [1, 2, 3]
const PASSWORD = 'typed once'
/** Allows root to log in by password, as on a newly installed host. */
const NEW_HOST =
  `echo 'root:${PASSWORD}' | chpasswd; ` +
  "printf 'PermitRootLogin yes\\nPasswordAuthentication yes\\n' >/etc/ssh/sshd_config.d/00-new.conf; systemctl reload ssh"
const AS_BEFORE =
  'rm /etc/ssh/sshd_config.d/00-new.conf; passwd -q -l root; sed -i "/ etcd-deploy$/d" /root/.ssh/authorized_keys; systemctl reload ssh'

let lab: Lab
let root: string

beforeEach(async () => {
  lab = await e2eLab()
  await blankHosts(lab)
  root = await mkdtemp(join(tmpdir(), 'quick start-'))
  await Promise.all(HOSTS.map((host) => lab.on(host, NEW_HOST)))
})
afterEach(async () => {
  await Promise.all(HOSTS.map((host) => lab.on(host, AS_BEFORE)))
  await rm(root, { recursive: true, force: true })
})

const own = (text: string): string =>
  text.replace(/\b192\.168\.1\.(\d)\b/g, (_, host) => lab.hosts[Number(host) - 1]!.address)

/**
 * Runs a page's commands in an empty directory. Returns that directory and the one with the stored secrets.
 */
const paste = async (commands: string): Promise<{ here: string; github: string }> => {
  const [here, bin, github] = ['here', 'bin', 'github'].map((name) => join(root, name)) as [
    string,
    string,
    string,
  ]
  for (const dir of [here, bin, github]) await mkdir(dir)
  const program = (name: string, text: string) => writeFile(join(bin, name), text, { mode: 0o755 })
  await program('gh', textOf('__tests__/docs/stub-gh.sh'))
  // Leaves the developer's known_hosts untouched. Without quotes, ssh splits a path at a space.
  await program('ssh', `#!/bin/sh\nexec /usr/bin/ssh -o 'UserKnownHostsFile="${root}/known_hosts"' "$@"\n`)
  await program('answer', `#!/bin/sh\ncase $1 in *'(yes/no'*) echo yes ;; *) echo '${PASSWORD}' ;; esac\n`)
  await promisify(execFile)('sh', ['-ec', own(commands)], {
    cwd: here,
    env: {
      PATH: [bin, process.env['PATH']].join(delimiter),
      HOME: root,
      STUB_GH: github,
      GH_REPO: 'owner/repo',
      SSH_ASKPASS: join(bin, 'answer'),
      SSH_ASKPASS_REQUIRE: 'force',
    },
  })
  return { here, github }
}

/** The lab cannot reach GitHub's releases. No other input is added to the workflows. */
const releaseInputs = async (): Promise<Context> => {
  const { 'download-base-url': mirror = '', 'archive-sha256': digest = '' } = await lab.inputs(HOSTS, VERSION)
  return { version: VERSION, 'download-base-url': mirror, 'archive-sha256': digest }
}

test('the manual setup ends in a healthy cluster, whose keys the CLI finds', async () => {
  const { here, github } = await paste(commandsOf(PAGE))
  const config = join(here, 'etcd-clusters.yml')
  await writeFile(config, own(firstFile(PAGE)))
  const release = await releaseInputs()
  const runStep = (id: string, context: Context = {}): Promise<RunResult> => {
    const job = example('deploy').jobs[id]!
    const asked = inputsOf(ourSteps(job)[0]!, {
      ...secretsOf(job, github),
      'github.token': TOKEN,
      'inputs.cluster-state': 'new',
      ...context,
    })
    return run({ ...release, ...asked, config })
  }
  const plan = await runStep('plan')
  const result = await runStep('deploy', { 'needs.plan.outputs.digest': plan.outputs['plan-digest']! })
  passed(result)
  for (const host of HOSTS) {
    const endpoint = `https://${lab.hosts[host - 1]!.address}:2379`
    expect(result.log, shownLog(result)).toContain(
      `${endpoint} is healthy: successfully committed proposal: took = `,
    )
  }

  const issue = [BUNDLE, 'health', 'production', `--client-certificates=app=${root}/app`]
  await promisify(execFile)(NODE, issue, { cwd: here, env: { HOME: root } })
  expect(await readdir(join(root, 'app'))).toContain('client.crt')
})

test("the README's first workflow creates a healthy cluster without any other file, and prints its latencies", async () => {
  const { here, github } = await paste(commandsOf(PAGE))
  const job = JSON.parse(own(JSON.stringify(workflowsOn('README.md')[0]!.jobs['deploy']))) as Job
  const { action, stdout } = await runJob(
    job,
    here,
    { ...secretsOf(job, github), 'inputs.cluster-state': 'new' },
    await releaseInputs(),
  )
  passed(action!)
  expect(Object.keys(JSON.parse(stdout) as object)).toEqual(
    HOSTS.map((host) => own(`https://192.168.1.${host}:2379`)),
  )
})
