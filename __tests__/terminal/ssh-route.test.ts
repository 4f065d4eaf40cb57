import { execFileSync } from 'node:child_process'
import { userInfo } from 'node:os'
import { describe, expect, it } from 'vitest'
import { knownHostsLine } from '../../src/ssh/known-hosts.js'
import { sshSettingsFor } from '../../src/terminal/ssh-config.js'
import { openSshKey, parsed } from '../ssh/keys.js'
import { homeWith } from './home.js'

const ME = userInfo().username
const hosts = ['192.0.2.1 name=one', '192.0.2.2']
const key = openSshKey('ed25519')
const [blob, otherBlob] = [key, openSshKey('ed25519')].map((text) => parsed(text).getPublicSSH()) as [
  Buffer,
  Buffer,
]
const lineOf = (host: string, port = 22, bytes = blob): string => knownHostsLine(host, port, bytes)

const withConfig = (config: string, more: Readonly<Record<string, string>> = {}) =>
  homeWith({ '.ssh/config': config, '.ssh/id_ed25519': key, ...more })

describe('logins resolved through ~/.ssh/config', () => {
  it('keep the empty items of hosts', async () => {
    const { source } = await withConfig('User bob').find({ hosts: '192.0.2.1,,192.0.2.2' })
    expect(source.read('hosts')).toBe('192.0.2.1 ssh=bob@192.0.2.1:22\n""\n192.0.2.2 ssh=bob@192.0.2.2:22')
  })

  it.each([
    ['a config without these hosts', 'Host other\n User bob', {}, undefined],
    [
      'a Host pattern',
      'Host 192.0.2.* !192.0.2.2\n User bob\n Port 2222',
      {},
      ['bob@192.0.2.1:2222', 'root@192.0.2.2:22'],
    ],
    [
      'an explicit User that equals the local user',
      `User ${ME}\nPort 23`,
      {},
      [`${ME}@192.0.2.1:23`, `${ME}@192.0.2.2:23`],
    ],
    [
      'HostName',
      'Host 192.0.2.2\n HostName Two.Example.COM',
      {},
      ['root@192.0.2.1:22', 'root@two.example.com:22'],
    ],
    ['Include', 'Include "$HOME/.ssh/more"', {}, ['eve@192.0.2.1:22', 'eve@192.0.2.2:22']],
    ['Match', 'Match host 192.0.2.2\n User bob', {}, ['root@192.0.2.1:22', 'bob@192.0.2.2:22']],
    [
      'a config with Windows line endings',
      'Host *\r\n\tuser=bob\r\n',
      {},
      ['bob@192.0.2.1:22', 'bob@192.0.2.2:22'],
    ],
    [
      'the cluster file rather than the config',
      'User bob\nPort 23',
      { 'ssh-user': 'root', 'ssh-port': 22 },
      undefined,
    ],
  ])('get the right user and port with %s', async (_, config, values, logins) => {
    const { source, logLine } = await withConfig(config, { '.ssh/more': 'User eve' }).find({
      hosts,
      ...values,
    })
    const expected = logins ? [`192.0.2.1 ssh=${logins[0]} name=one`, `192.0.2.2 ssh=${logins[1]}`] : hosts
    expect(source.read('hosts')).toBe(expected.join('\n'))
    expect(logLine.includes('logins of ~/.ssh/config')).toBe(logins !== undefined)
  })

  it('look up the alias after ssh=, and keep the user from that line', async () => {
    const { find } = withConfig('Host db\n HostName 192.0.2.9\n User bob\n Port 23')
    const { source } = await find({ hosts: ['192.0.2.1 ssh=ann@db leave'] })
    expect(source.read('hosts')).toBe('192.0.2.1 ssh=ann@192.0.2.9:23 leave')
  })

  it('keep the default user if init logged in with it', async () => {
    const note = JSON.stringify({ hosts: ['192.0.2.1'], user: 'root', folder: '$HOME/keys' })
    const { find } = withConfig('User bob', { '.config/etcd-deploy/192.0.2.1.json': note })
    expect((await find({ hosts })).source.read('hosts')).toBe(hosts.join('\n'))
  })
})

describe('jump hosts and proxy commands from ~/.ssh/config', () => {
  const CHAIN =
    'Host 192.0.2.*\n ProxyJump Inner,ann@192.0.2.8:24\nHost Inner\n HostName inner.example.com\n ProxyJump outer\n'

  it('include the whole chain, with the jump hosts of the first jump host', async () => {
    const { find } = withConfig(`${CHAIN}Host outer\n User bob\n ProxyCommand nc %h %p`)
    const { source } = await find({ hosts, 'ssh-user': 'admin' })
    expect(source.read('ssh-jump')).toBe(`bob@outer:22\n${ME}@inner.example.com:22\nann@192.0.2.8:24`)
    expect(source.read('ssh-proxy-command')).toBe('nc %h %p')
  })

  it('are overridden by ssh-jump in the cluster file', async () => {
    const { source } = await withConfig(`${CHAIN}Host gate\n Port 23`).find({ hosts, 'ssh-jump': 'gate' })
    expect(source.read('ssh-jump')).toBe('root@gate:23')
  })

  it.each([
    ['Host 192.0.2.1\n ProxyJump gate', 'it reaches 192.0.2.1 through gate, 192.0.2.2 directly'],
    ['Host 192.* b\n ProxyJump a\nHost a\n ProxyJump b', 'forms a loop'],
    ['HostName %h.example.com\nProxyCommand gate %n', 'has %n, which is not supported with HostName'],
    ['ProxyCommand gate %k\nHost 192.0.2.1\n HostKeyAlias one', 'has %k, which is not supported'],
    ['ProxyCommand gate %k\nHostKeyAlias a;b', 'has %k, which is not supported'],
    ['Nonsense yes', 'Bad configuration option: nonsense'],
  ])('cause an error for the unusable config %j', async (config, words) => {
    await expect(withConfig(config).find({ hosts })).rejects.toThrow(words)
  })

  it.each([
    ['ProxyCommand gate %k %n %%k %p', 'gate %h %h %%k %p'],
    ['HostKeyAlias etcd\nProxyCommand gate %k %h', 'gate etcd %h'],
    ['Host 192.*\n ProxyJump b\nHost b\n HostName 192.0.2.9\n ProxyCommand gate %k %n', 'gate b b'],
  ])('expand the alias tokens in %j', async (config, command) => {
    const { source } = await withConfig(config).find({ hosts })
    expect(source.read('ssh-proxy-command')).toBe(command)
  })

  it('expand %C as the installed ssh does behind a jump host', async () => {
    const { home } = withConfig('ProxyJump gate\nIdentityFile /keys/%C\nControlPath /keys/%C')
    const printed = execFileSync('ssh', ['-GTF', `${home}/.ssh/config`, 'ann@192.0.2.1'], {
      encoding: 'utf8',
    })
    const login = { user: undefined, host: '192.0.2.1', port: undefined }
    const { identityFiles } = await sshSettingsFor(login, { PATH: process.env['PATH'], HOME: home }, 'ann')
    expect(identityFiles).toEqual([/^controlpath (.*)$/m.exec(printed)![1]])
  })

  it('come with a list of the options that are ignored', async () => {
    const { logLine } = await withConfig('BindAddress 192.0.2.7\nStrictHostKeyChecking no').find({ hosts })
    expect(logLine).toContain('ignoring in ~/.ssh/config: BindAddress, StrictHostKeyChecking.')
  })

  it('are reported as ignored if ssh is not installed', async () => {
    const { logLine } = await withConfig('User bob').find({ hosts }, { env: { PATH: '/nonexistent' } })
    expect(logLine).toBe(
      'Using SSH keys from ~/.ssh/id_ed25519; ignoring in ~/.ssh/config: all of it, because ssh cannot be started.',
    )
  })
})

describe('host keys for the CLI', () => {
  const linesIn = (text: string) => text.split('\n').filter((line) => line !== '')

  it('come from UserKnownHostsFile, including HostKeyAlias entries and revoked keys', async () => {
    const revoked = `@revoked ${lineOf('*', 22, otherBlob)}`
    const { find } = withConfig(
      'UserKnownHostsFile "$HOME/my hosts" $HOME/more\nHost 192.0.2.2\n HostKeyAlias two',
      {
        'my hosts': `${lineOf('192.0.2.1')}\n${lineOf('192.0.2.77')}\nnot a line\n`,
        more: `${lineOf('two')}\n${revoked}\n`,
        '.ssh/known_hosts': lineOf('192.0.2.1', 22, otherBlob),
      },
    )
    const { source, logLine } = await find({ hosts })
    expect(linesIn(source.read('ssh-known-hosts'))).toEqual([
      lineOf('192.0.2.1'),
      revoked,
      lineOf('192.0.2.2'),
    ])
    expect(logLine).toContain('host keys of ~/my hosts, ~/more')
  })

  it('come only from the cluster file for its hosts, and from known_hosts for a jump host in the SSH config', async () => {
    const { find } = withConfig('Host 192.*\n ProxyJump gate\nHost 192.0.2.1\n HostName one.example.com', {
      '.ssh/known_hosts': ['gate', 'one.example.com', '192.0.2.2']
        .map((host) => lineOf(host, 22, otherBlob))
        .join('\n'),
    })
    const { source } = await find({ hosts, 'ssh-known-hosts': lineOf('192.0.2.1') })
    expect(linesIn(source.read('ssh-known-hosts'))).toEqual([
      lineOf('192.0.2.1'),
      lineOf('gate', 22, otherBlob),
      lineOf('one.example.com'),
    ])
  })
})
