import { existsSync, lstatSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { anyHost, ca, client } from '../inputs/setting.js'
import { describedInputs } from '../workflows/described.js'
import { gitIn } from '../workflows/git.js'
import { FOR_BLANK_HOSTS, newRepository } from './setting.js'

const FILE = 'etcd-clusters.yml'

it('init writes a cluster file that reads back as the same inputs, without secrets or built-in defaults', async () => {
  const { root, init, read } = newRepository()
  const more = {
    'expect-cluster-id': '1234e567',
    'etcd-args': '--log-level=warn\n--snapshot-count=20000',
    'client-cert': client.certPem.trim(),
  }
  await init(['production'], {
    ...more,
    'client-key': client.keyPem,
    'ssh-certificate': 'mine',
    confirm: 'ab',
  })
  const { 'ssh-private-key': _key, 'ca-key': _caKey, 'ssh-user': _user, ...kept } = FOR_BLANK_HOSTS
  expect(describedInputs(join(root, FILE))).toEqual({ ...kept, ...more, 'ca-cert': ca.certPem.trim() })
  expect(read(FILE)).toContain("ca-cert: '@production/ca.pem'")
  expect(read('production/known_hosts')).toBe(`${anyHost}\n`)
})

it.each([
  ['a/b/node24@v1', 'https://raw.githubusercontent.com/a/b/v1/docs/clusters.schema.json'],
  ['https://git.example.org/a/b@v1', 'https://git.example.org/a/b/raw/v1/docs/clusters.schema.json'],
  ['./tools/etcd', 'tools/etcd/docs/clusters.schema.json'],
])('init links to the schema of %s in the cluster file', async (uses, address) => {
  const { init, read } = newRepository()
  await init([`--uses=${uses}`])
  expect(read(FILE).split('\n')[0]).toBe(`# yaml-language-server: $schema=${address}`)
})

it.each([
  ['a/b/node24@v1', true],
  ['a/b@v1.0.0', false],
  ['./tools/etcd', false],
])(
  "init's workflows explain pinning to a commit only for a moving tag: %s is explained: %s",
  async (uses, isSaid) => {
    const workflows = await newRepository().init([`--uses=${uses}`])
    const saying = workflows.filter(({ text }) => String(text).includes('replace v1 with its commit SHA'))
    expect(saying).toHaveLength(isSaid ? 4 : 0)
  },
)

it('init does not repeat values from defaults, and overrides those that differ', async () => {
  const defaults = "defaults:\n  version: 3.6.18\n  ssh-user: ops\n  ca-cert: '@ca.pem'\n  data-dir: /srv\n"
  const { root, init, read, request } = newRepository({ [FILE]: defaults, 'ca.pem': ca.certPem })
  expect(await request()).toMatchObject({
    givenInputs: { 'ssh-user': 'ops' },
    inherited: { version: '3.6.18' },
  })
  await init([], { 'data-dir': '' })
  expect(read(FILE).slice(defaults.length)).not.toMatch(/version|ca-cert/)
  expect(describedInputs(join(root, FILE))).toMatchObject({ 'ssh-user': 'root', 'data-dir': '' })
  expect(existsSync(join(root, 'main/ca.pem'))).toBe(false)
})

it('init writes local paths relative to the cluster file', async () => {
  const { root, init } = newRepository()
  await init(['--config=etcd/all.yml'], { archive: 'vendor/etcd.tar.gz' })
  expect(describedInputs(join(root, 'etcd/all.yml'))['archive']).toBe('../vendor/etcd.tar.gz')
})

it('init preserves UTF-16 encoding and a symlinked cluster file', async () => {
  const bytes = Buffer.from('\uFEFF# Zürich\r\nclusters:\r\n  a: {}\r\n', 'utf16le')
  const { root, init } = newRepository({ 'real.yml': bytes })
  symlinkSync('real.yml', join(root, FILE))
  await init(['b'])
  const now = readFileSync(join(root, 'real.yml'))
  expect(now.subarray(0, bytes.length)).toEqual(bytes)
  expect(now.toString('utf16le')).toContain('\r\n  b:\r\n')
  expect(lstatSync(join(root, FILE)).isSymbolicLink()).toBe(true)
})

it('init refuses a cluster file in an encoding that it would corrupt', async () => {
  const { request } = newRepository({ [FILE]: Buffer.from('# Zürich\nclusters:\n  a: {}\n', 'latin1') })
  await expect(request()).rejects.toThrow('save it as UTF-8')
})

it.each([
  ['--cluster=Main', 'already has a cluster named main'],
  ['--cluster=main-read', 'share a GitHub environment with the cluster main'],
  ['--cluster=main-plan', 'etcd-main-plan.yml exists'],
  ['--cluster=../up', 'up to 63 letters'],
  ['--config=../all.yml', 'outside the repository'],
])('init for a second cluster rejects %s before contacting any host', async (word, message) => {
  const { init, request } = newRepository()
  await init([])
  await expect(request(word)).rejects.toThrow(message)
})

it('init puts each new cluster in the next wave, up to the limit of the fleet workflow', async () => {
  const { init, read } = newRepository()
  for (const words of [[], [], ['--wave=1'], [], [], [], []]) await init(words)
  expect(read(FILE).match(/(?<=wave: ).*/g)).toEqual(['2', '1', '3', '4', '5', '5'])
})

it('init chooses a cluster name without a terminal', async () => {
  const { init, request } = newRepository()
  await init([])
  expect(await request()).toMatchObject({ cluster: 'main-2', environment: 'etcd-main-2' })
  expect(await request('--environment=etcd-eu')).toMatchObject({ cluster: 'eu', environment: 'etcd-eu' })
})

it('init leaves the cluster file unchanged if another file would be overwritten', async () => {
  const text = 'clusters:\n  a: {}\n'
  const { root, init, read } = newRepository({ [FILE]: text, 'b/ca.pem': 'older' })
  await expect(init(['b'])).rejects.toThrow('does not overwrite files')
  expect([read(FILE), read('b/ca.pem'), existsSync(join(root, 'b/known_hosts'))]).toEqual([
    text,
    'older',
    false,
  ])
})

it('init finds the default branch and the server from a linked worktree', async () => {
  const { root, requestIn } = newRepository()
  const git = gitIn(root)
  git('remote', 'add', 'origin', 'git@git.example.org:a/b')
  git('symbolic-ref', 'refs/remotes/origin/HEAD', 'refs/remotes/origin/trunk')
  git('commit', '--allow-empty', '--message=first')
  git('worktree', 'add', '../linked')
  expect(await requestIn(join(root, '../linked'))).toMatchObject({
    branches: ['trunk'],
    server: 'enterprise',
  })
})

it('init reports its assumptions if git cannot read the repository', async () => {
  const { root, request, shown } = newRepository()
  rmSync(join(root, '.git/HEAD'))
  expect(await request()).toMatchObject({ branches: ['main', 'master'], server: 'github.com' })
  expect(shown).toEqual([expect.stringMatching(/^Warning: git cannot read .* main or master/)])
})

it("init commits a mirror's URL without its login, which the workflows read from a secret", async () => {
  const { root, init } = newRepository()
  const workflows = await init([], { 'download-base-url': 'https://me:hunter22@mirror.example.com/etcd' })
  expect(describedInputs(join(root, FILE))['download-base-url']).toBe('https://mirror.example.com/etcd')
  expect(workflows[0]?.text).toContain('download-base-url: ${{ secrets.DOWNLOAD_BASE_URL }}')
  expect(JSON.stringify(workflows)).not.toContain('hunter22')
})
