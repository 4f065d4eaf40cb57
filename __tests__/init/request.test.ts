import { execFileSync, spawn } from 'node:child_process'
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { writeNewFiles } from '../../src/init/files.js'
import { readInitRequest } from '../../src/init/request.js'
import { findLoginForInit } from '../../src/terminal/find-keys.js'
import { findRoute } from '../../src/terminal/ssh-route.js'
import { openSshKey } from '../ssh/keys.js'
import { answering } from './answers.js'

const home = realpathSync(mkdtempSync(join(tmpdir(), 'etcd-deploy-init-')))
for (const dir of ['repo/.git', 'repo/sub', '.config/etcd-deploy/192.0.2.1'])
  mkdirSync(join(home, dir), { recursive: true })
writeFileSync(join(home, 'key'), openSshKey('ed25519'))
symlinkSync(join(home, 'repo/sub'), join(home, 'link'))
symlinkSync(join(home, 'nowhere'), join(home, 'dangling'))
afterAll(() => rmSync(home, { recursive: true }))

const env = { HOME: home, PATH: process.env['PATH'] }
const FLAGS = ['--hosts=192.0.2.1', `--ssh-private-key=@${home}/key`]
const request = (words: readonly string[], dialog = answering()) =>
  readInitRequest(parseProgramArguments(['init', ...words]), {
    env,
    cwd: join(home, 'repo/sub'),
    dialog,
    maskSecret: () => {},
    findRoute: (read) => findRoute(read, env),
    findLogin: findLoginForInit,
  })

describe('reading the flags and answers for init', () => {
  const INVENTORY = '[etcd]\na ansible_host=192.0.2.5 ansible_user=ops ansible_become_pass=hunter2'

  it.each([
    ['a flag', ['--hosts=@~/inventory'], []],
    ['a file at the prompt', [], ['@~/missing', '@~/inventory']],
    ['a paste', [], [INVENTORY.replace('etcd', 'web'), INVENTORY]],
  ])('reads only the members from an inventory given by %s', async (_, flags, answers) => {
    writeFileSync(join(home, 'inventory'), INVENTORY)
    const dialog = answering([...answers, ...Array<string>(12).fill('')])
    const result = await request(['--cluster=a', `--ssh-private-key=@${home}/key`, ...flags], dialog)
    expect(result.givenInputs).toMatchObject({ hosts: '192.0.2.5 ssh=ops@192.0.2.5', 'ssh-user': 'ops' })
    expect(dialog.shown.filter((line) => line.includes('ansible_become_pass'))).toHaveLength(1)
    expect(JSON.stringify([result, dialog.shown])).not.toContain('hunter2')
  })

  it('reads the user, the key and the jump host from ~/.ssh/config', async () => {
    mkdirSync(join(home, '.ssh'), { recursive: true })
    const lines = ['Host five', 'HostName 192.0.2.55', 'Port 2222', 'User ops', 'IdentityFile ~/key']
    writeFileSync(join(home, '.ssh/config'), [...lines, 'ProxyJump me@192.0.2.9\n'].join('\n'))
    onTestFinished(() => rmSync(join(home, '.ssh/config')))
    const enter = answering(Array<string>(9).fill(''))
    expect(await request(['--hosts=192.0.2.5 ssh=five'], enter)).toMatchObject({
      givenInputs: {
        hosts: '192.0.2.5 ssh=ops@192.0.2.55:2222',
        'ssh-user': 'ops',
        'ssh-jump': 'me@192.0.2.9:22',
      },
      inputFilePaths: { 'ssh-private-key': join(home, 'key') },
    })
  })

  it('keeps a different user for each host in ~/.ssh/config', async () => {
    mkdirSync(join(home, '.ssh'), { recursive: true })
    writeFileSync(join(home, '.ssh/config'), 'Host 192.0.2.5\nUser ann\nHost 192.0.2.6\nUser bob\n')
    onTestFinished(() => rmSync(join(home, '.ssh/config')))
    const hosts = '--hosts=192.0.2.5,192.0.2.6,192.0.2.7'
    expect((await request([hosts])).givenInputs.hosts?.split('\n')).toEqual([
      '192.0.2.5 ssh=ann@192.0.2.5:22',
      '192.0.2.6 ssh=bob@192.0.2.6:22',
      '192.0.2.7 ssh=root@192.0.2.7:22',
    ])
    expect((await request([hosts, '--ssh-user=root'])).givenInputs.hosts).not.toContain('ann')
  })

  it('needs no SSH key, with or without a terminal', async () => {
    const flags = ['--hosts=192.0.2.1', '--cluster=main', '--ssh-user=root']
    for (const dialog of [answering(), answering(['none', ...Array<string>(9).fill('')])])
      expect((await request(flags, dialog)).givenInputs['ssh-private-key']).toBeUndefined()
  })

  it('offers a default key without a terminal, unless --ssh-private-key is empty', async () => {
    mkdirSync(join(home, '.ssh'), { recursive: true })
    writeFileSync(join(home, '.ssh/id_ecdsa'), openSshKey('ecdsa'))
    onTestFinished(() => rmSync(join(home, '.ssh/id_ecdsa')))
    const offered = async (...flags: string[]) => {
      const { login } = await request(['--hosts=192.0.2.1', ...flags])
      return login?.keyring?.(login.hops[0]!.target)?.identities ?? []
    }
    expect(await offered()).toHaveLength(1)
    expect(await offered('--ssh-private-key=')).toEqual([])
  })

  it('keeps no path that a later command cannot read the input from', async () => {
    const [pipe, descriptor] = [join(home, 'pipe'), openSync(join(home, 'key'), 'r')]
    onTestFinished(() => closeSync(descriptor))
    execFileSync('mkfifo', [pipe])
    const writer = spawn('sh', ['-c', 'echo secret >"$0"', pipe])
    onTestFinished(() => void writer.kill())
    const { givenInputs, inputFilePaths } = await request([
      '--hosts=192.0.2.1',
      `--ssh-private-key=@/dev/fd/${descriptor}`,
      `--sudo-password=@${pipe}`,
    ])
    expect(givenInputs).toMatchObject({ 'sudo-password': 'secret', 'ssh-private-key': expect.any(String) })
    expect(inputFilePaths).toEqual({})
  })

  it('warns that --github-token is written nowhere', async () => {
    writeFileSync(join(home, 'token'), 'ghs_token')
    const dialog = answering()
    await request([...FLAGS, '--github-token=@~/token'], dialog)
    expect(dialog.shown).toContain('Warning: github-token is for one run, so init writes it nowhere')
  })

  it('asks for --hosts if there is no terminal', async () => {
    await expect(request([])).rejects.toThrow('add --hosts ADDRESS')
  })

  it('defaults to paths in the repository, and to an unused directory for keys', async () => {
    expect(await request(FLAGS)).toMatchObject({
      workflowPath: join(home, 'repo/.github/workflows/etcd-main.yml'),
      configPath: join(home, 'repo/etcd-clusters.yml'),
      keysDir: join(home, '.config/etcd-deploy/192.0.2.1-2'),
    })
  })

  it('prompts only for values that flags do not set, and again after an invalid answer', async () => {
    const dialog = answering([
      'a b',
      'eu',
      '',
      '192.0.2.300',
      '192.0.2.2',
      '~/none',
      '~/key',
      'keys',
      '~/keys',
      '',
    ])
    const flags = [
      '--ssh-user=root',
      '--ci=github',
      '--uses=a/b@v1',
      '--runs-on=x',
      '--environment',
      'y',
      '--workflow=w.yml',
    ]
    expect(await request(flags, dialog)).toMatchObject({
      givenInputs: { hosts: '192.0.2.2' },
      inputFilePaths: { 'ssh-private-key': join(home, 'key') },
      keysDir: join(home, 'keys'),
      environment: 'y',
      cluster: 'eu',
    })
  })

  it('asks for the wave of a second cluster, and nothing about skipped workflows', async () => {
    writeFileSync(join(home, 'repo/sub/two.yml'), 'clusters:\n  staging: {}\n')
    const dialog = answering(['0', '', 'none', ''])
    expect(await request(['eu', ...FLAGS, '--ssh-user=root', '--config=two.yml'], dialog)).toMatchObject({
      wave: 2,
      ci: 'none',
    })
    expect(dialog.shown).toContain('  wave 1: staging')
  })

  it('suggests the pull request review, and says that a sole maintainer may have no approval gate', async () => {
    const dialog = answering(['', '', '', '', ''])
    expect(await request(['eu', ...FLAGS, '--ssh-user=root'], dialog)).toMatchObject({ ci: 'github-review' })
    expect(dialog.shown.join()).toMatch(/work alone.*no approval gate/)
  })

  it('asks for the workflows again on Gitea, where no environment can require an approval', async () => {
    const dialog = answering(['github', 'https://git.example.org/a/b@v1', '', '', ''])
    expect(await request(['eu', ...FLAGS, '--ssh-user=root'], dialog)).toMatchObject({ ci: 'github-review' })
    expect(dialog.shown.join()).toContain('a merge deploys without approval')
  })

  it('asks for the workflows once, with the default for Gitea, if --uses is a URL', async () => {
    const dialog = answering(['', '', ''])
    const flags = ['eu', ...FLAGS, '--ssh-user=root', '--uses=https://git.example.org/a/b@v1']
    expect(await request(flags, dialog)).toMatchObject({ ci: 'github-review' })
    expect(dialog.shown.join()).not.toContain('required reviewers')
  })

  it('handles pasted lines and dragged file paths as answers', async () => {
    writeFileSync(join(home, 'my key'), openSshKey('ed25519'))
    const hosts = ['192.0.2.1-3', '192.0.2.1, 192.0.2.1', '192.0.2.1\n192.0.2.2\n192.0.2.3']
    for (const dragged of [`'${home}/my key'`, `${home}/my\\ key`]) {
      const answers = ['staging', ...hosts, 'root\nroot', '', dragged, '', '', 'self-hosted, linux', '', '']
      expect(await request([], answering(answers))).toMatchObject({
        givenInputs: { hosts: hosts[2], 'ssh-user': 'root' },
        inputFilePaths: { 'ssh-private-key': join(home, 'my key') },
        runsOn: 'self-hosted, linux',
        workflowPath: join(home, 'repo/.github/workflows/etcd-staging.yml'),
      })
    }
  })

  it.each([
    ['--keys-dir=keys', 'inside the repository'],
    ['--keys-dir=~/link/keys', 'inside the repository'],
    ['--keys-dir=~/new/keys --workflow=~/new/.github/workflows/a.yml', 'inside the repository'],
    ['--keys-dir', 'has no value'],
    ['--workflow=~/key', 'does not overwrite files'],
    ['--workflow=~/dangling', 'does not overwrite files'],
    ["--environment=it's", 'one word'],
    ['--uses=etcd-deploy', 'OWNER/REPO@REF'],
    ['--ssh-host-key-checking=accept-new', 'does not apply to init'],
    ['--ci=jenkins', 'github, github-review or none'],
    ['--wave=1001', 'from 1 to 1000'],
    ['--json', 'does not apply to init'],
    ['--client-port=x', 'client-port'],
    ['--hosts=10.0.0.8,,10.0.0.9', 'hosts is incomplete: item'],
    ['--data-dri=/srv', '--data-dir'],
  ])('rejects the invalid flags %s', async (words, message) => {
    await expect(request([...FLAGS, ...words.split(' ')])).rejects.toThrow(message)
  })
})

describe('writing the files of init', () => {
  const file = (name: string, text = 'new') => ({ path: join(home, name), text, isPrivate: true })

  it.each(['key', 'dangling'])('writes no file if %s already exists', (name) => {
    const key = readFileSync(join(home, 'key'), 'utf8')
    expect(() => writeNewFiles([file('first'), file('key', key), file(name)])).toThrow(
      'does not overwrite files',
    )
    expect(['first', 'nowhere'].filter((other) => existsSync(join(home, other)))).toEqual([])
    expect(readFileSync(join(home, 'key'), 'utf8')).toBe(key)
  })
})
