/** Runs the program on a pull request of a real repository, merged as the generated plan workflow merges it. */
import { execFileSync } from 'node:child_process'
import { rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ca, otherCa, sshKey, type Texts } from '../inputs/setting.js'
import { runMain, SECRET } from '../main.fixture.js'
import { openSshKey } from '../ssh/keys.js'
import { lineFor } from '../ssh/server.js'
import { homeWith } from '../terminal/home.js'

const [key, otherKey] = [openSshKey('ed25519'), openSshKey('ed25519')]
const [HOST, NEW_HOST] = ['192.0.2.1', '192.0.2.9']
const KNOWN = lineFor(HOST, key)
const WITH_NEW_KEY = `${KNOWN}\n${lineFor(NEW_HOST, otherKey)}`

/** The cluster's inputs, and the texts of the files that they refer to. */
interface Change {
  readonly entry?: Texts
  readonly files?: Texts
}

const SUDO = { 'sudo-password': SECRET }
const ETCD = { 'etcd-user': 'root', 'etcd-password': SECRET }

const repositoryWith = (main: Change = {}) => {
  const { home, put } = homeWith({})
  const root = join(home, 'repository')
  const write = (directory: string, { entry, files }: Change) => {
    const a = { hosts: HOST, 'ssh-known-hosts': '@a/known_hosts', 'ca-cert': '@a/ca.pem', ...entry }
    const texts = { 'a/known_hosts': KNOWN, 'a/ca.pem': ca.certPem, ...files }
    for (const [path, text] of Object.entries(texts)) put(`${directory}/${path}`, text)
    put(`${directory}/etcd-clusters.yml`, JSON.stringify({ clusters: { a } }))
  }
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@localhost', ...args], {
      cwd: root,
      stdio: 'pipe',
    })
  const merge = (change: Change): void => {
    write('repository', change)
    git('init', '--quiet')
    git('add', '--', ':!proposed')
    git('commit', '--quiet', '--allow-empty', '--message=change')
    git('update-ref', 'refs/remotes/origin/main', 'HEAD')
  }
  merge(main)
  git('worktree', 'add', '--detach', 'proposed')
  const cwd = process.cwd()
  process.chdir(root)
  onTestFinished(() => process.chdir(cwd))
  const run = async (inputs: Texts, { merged = false, event = 'pull_request_target' } = {}) => {
    const payload = {
      repository: { default_branch: 'main' },
      pull_request: { merged, base: { ref: 'main' } },
    }
    const step = {
      operation: 'plan',
      config: 'proposed/etcd-clusters.yml',
      'ssh-private-key': sshKey,
      ...inputs,
    }
    const { runs, log } = await runMain({
      env: {
        GITHUB_ACTIONS: 'true',
        GITHUB_EVENT_NAME: event,
        GITHUB_EVENT_PATH: put('event.json', JSON.stringify(payload)),
        ...Object.fromEntries(
          Object.entries(step).map(([name, text]) => [`INPUT_${name.toUpperCase()}`, text]),
        ),
      },
    })
    expect(log).not.toContain(SECRET)
    return runs.length > 0 ? 'connects' : log
  }
  const propose = (change: Change, ...args: Parameters<typeof run>) => {
    write('repository/proposed', change)
    return run(...args)
  }
  return { root, git, merge, propose, run }
}

const NEW_MEMBER: Change = { entry: { hosts: NEW_HOST }, files: { 'a/known_hosts': WITH_NEW_KEY } }
const ENDPOINT = { hosts: '', endpoints: `https://${HOST}:2379` }
const HEALTH = { ...ETCD, operation: 'health' }
const ACCEPT_NEW = { 'ssh-host-key-checking': 'accept-new' }
const MIRROR = { 'download-base-url': '@a/mirror' }

describe('a pull request gets no password', () => {
  it.for<readonly [name: string, change: Change, inputs: Texts, says: string, main?: Change]>([
    ['for a new host', NEW_MEMBER, SUDO, `the host key of ${NEW_HOST} is new`],
    ["of etcd's users for a new host", NEW_MEMBER, { 'user-passwords': `app=${SECRET}` }, 'is new'],
    [
      'for a new host that leaves',
      { ...NEW_MEMBER, entry: { hosts: `${HOST}\n${NEW_HOST} leave` } },
      ETCD,
      'is new',
    ],
    ['for a new jump host', { ...NEW_MEMBER, entry: { 'ssh-jump': NEW_HOST } }, SUDO, 'is new'],
    [
      'for a second key of a known host',
      { files: { 'a/known_hosts': `${KNOWN}\n${lineFor('*', otherKey)}` } },
      SUDO,
      'have changed',
    ],
    ['by enabling accept-new', { entry: { ...ACCEPT_NEW, hosts: NEW_HOST } }, SUDO, 'is new'],
    [
      'by enabling accept-new for another port of a known host',
      { entry: { ...ACCEPT_NEW, 'ssh-port': '2222' } },
      SUDO,
      'no longer checked',
    ],
    [
      'for a new host where accept-new was already enabled',
      { entry: { ...ACCEPT_NEW, hosts: NEW_HOST } },
      SUDO,
      'is new',
      { entry: ACCEPT_NEW },
    ],
    ['for another account on a known host', { entry: { 'ssh-user': 'guest' } }, SUDO, 'SSH user guest'],
    [
      'for a new address behind a known host',
      { entry: { hosts: `${NEW_HOST} ssh=${HOST}` } },
      ETCD,
      `the address ${NEW_HOST} is new`,
    ],
    [
      'for a new endpoint',
      { entry: { ...ENDPOINT, endpoints: `https://${NEW_HOST}:2379` } },
      HEALTH,
      'the endpoint',
      { entry: ENDPOINT },
    ],
    [
      'for a known endpoint with another CA',
      { entry: ENDPOINT, files: { 'a/ca.pem': otherCa.certPem } },
      HEALTH,
      'ca-cert has changed',
      { entry: ENDPOINT },
    ],
    [
      'for another mirror',
      { entry: MIRROR, files: { 'a/mirror': `https://ci:${SECRET}@${NEW_HOST}` } },
      {},
      'the mirror is new',
      { entry: MIRROR, files: { 'a/mirror': `https://ci:${SECRET}@${HOST}` } },
    ],
  ])('%s', async ([, change, inputs, says, main]) =>
    expect(await repositoryWith(main).propose(change, inputs)).toContain(says),
  )

  it('if the default branch is missing, even if a tag has its name', async () => {
    const { git, propose } = repositoryWith()
    git('update-ref', '-d', 'refs/remotes/origin/main')
    git('tag', 'refs/remotes/origin/main')
    expect(await propose({}, SUDO)).toContain('fetch-depth: 0')
  })

  it('by linking the cluster file to another one of the default branch', async () => {
    const example = JSON.stringify({ clusters: { a: { hosts: NEW_HOST, 'ssh-known-hosts': WITH_NEW_KEY } } })
    const { root, run } = repositoryWith({ files: { 'example.yml': example } })
    rmSync(join(root, 'proposed/etcd-clusters.yml'))
    symlinkSync('example.yml', join(root, 'proposed/etcd-clusters.yml'))
    expect(await run(SUDO)).toContain('is new')
  })
})

describe("the refusal's advice works", () => {
  it.each<readonly [name: string, first: Change, change: Change, says: string]>([
    ['for a new host', { files: NEW_MEMBER.files! }, NEW_MEMBER, 'only adds the key to ssh-known-hosts'],
    [
      'for a new address',
      { files: { 'a/known_hosts': `${KNOWN}\n${lineFor(NEW_HOST, key)}` } },
      { entry: { hosts: `${NEW_HOST} ssh=${HOST}` } },
      'under that address',
    ],
    [
      'for a new SSH user',
      { entry: { 'ssh-user': 'ops', hosts: `${HOST} ssh=root@${HOST}` } },
      { entry: { 'ssh-user': 'ops' } },
      'sets ssh-user to it',
    ],
  ])('%s', async (_, first, change, says) => {
    const { merge, propose } = repositoryWith()
    const inputs = { ...SUDO, ...ETCD }
    expect(await propose(change, inputs)).toContain(says)
    expect(await propose(first, inputs)).toBe('connects')
    merge(first)
    expect(await propose(change, inputs)).toBe('connects')
  })
})

describe('a run connects', () => {
  it('if the pull request changes only the release and the CA of hosts', async () => {
    const change = { entry: { version: '3.5.30' }, files: { 'a/ca.pem': otherCa.certPem } }
    expect(await repositoryWith().propose(change, { ...SUDO, ...ETCD })).toBe('connects')
  })

  it('to the hosts that the workflow sets', async () => {
    const inputs = { ...SUDO, cluster: 'a', hosts: NEW_HOST, 'ssh-known-hosts': WITH_NEW_KEY }
    expect(await repositoryWith().propose({}, inputs)).toBe('connects')
  })

  it('to a host that the default branch accepts without a key', async () => {
    const both = { entry: { ...ACCEPT_NEW, hosts: NEW_HOST } }
    expect(await repositoryWith(both).propose(both, SUDO)).toBe('connects')
  })

  it.each([
    ['it has no password', {}, {}],
    ['the pull request is merged, as in a deploy on Gitea', SUDO, { merged: true }],
    ['it is not for a pull request', SUDO, { event: 'push' }],
  ])('without the default branch if %s', async (_, inputs, event) => {
    const { git, propose } = repositoryWith()
    git('update-ref', '-d', 'refs/remotes/origin/main')
    expect(await propose(NEW_MEMBER, inputs, event)).toBe('connects')
  })
})
