import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { sshAuthority } from '../ssh/certificates-signed.js'
import { oldPem, openSshKey, parsed } from '../ssh/keys.js'
import { failureOf, open, targetOf } from '../ssh/open.js'
import { startServer } from '../ssh/server.js'
import { type Asking, homeWith } from './home.js'

const PASSPHRASE = 'open sesame'
const wrong = openSshKey('ed25519')
const right = openSshKey('ed25519')
const locked = openSshKey('ed25519', PASSPHRASE)
const NOTE = '.config/etcd-deploy/127.0.0.1.json'

/**
 * Starts a server that accepts this key, and returns a function that logs in with the keys in a home
 * directory.
 */
const serverFor = async (key: string, files: Readonly<Record<string, string>>) => {
  const server = await startServer({ users: { root: parsed(key, PASSPHRASE) } })
  onTestFinished(() => server.close())
  const home = homeWith(files)
  const find = (asking?: Asking) => home.find({ hosts: '127.0.0.1', 'ssh-port': server.port }, asking)
  const logIn = async (asking?: Asking, times = 1) => {
    const found = await find(asking)
    const opening = Array.from({ length: times }, () => open(server, { auth: { keyring: found.keyring } }))
    for (const session of await Promise.all(opening)) await session.close()
    return found
  }
  const agentWith = async (...keys: readonly string[]) => {
    const env = { SSH_AUTH_SOCK: join(home.home, 'agent') }
    const agent = spawn('ssh-agent', ['-D', '-a', env.SSH_AUTH_SOCK], { stdio: ['ignore', 'pipe', 'ignore'] })
    onTestFinished(() => void agent.kill())
    await once(agent.stdout, 'data')
    for (const input of keys) execFileSync('ssh-add', ['-q', '-'], { input, env: { ...process.env, ...env } })
    return env
  }
  return { ...home, server, find, logIn, agentWith }
}

describe('an SSH login from the CLI', () => {
  it.each(['ed25519', 'ecdsa', 'rsa'] as const)(
    'tries the default key files until an %s key is accepted',
    async (type) => {
      const key = openSshKey(type)
      const { logIn } = await serverFor(key, { '.ssh/id_ed25519': wrong, '.ssh/id_rsa': key })
      expect((await logIn()).logLine).toBe('Using SSH keys from ~/.ssh/id_ed25519, ~/.ssh/id_rsa.')
    },
  )

  it('needs only one attempt with the key that init logged in with', async () => {
    const note = { hosts: ['127.0.0.1'], folder: '$HOME/keys', files: { 'ssh-private-key': '$HOME/mine' } }
    const { logIn, server } = await serverFor(right, {
      [NOTE]: JSON.stringify(note),
      mine: right,
      'keys/etcd-deploy': wrong,
    })
    await logIn()
    expect(server.attempts).toEqual(['signature'])
  })

  it('falls back to the agent if the key from init is rejected', async () => {
    const { logIn, agentWith } = await serverFor(right, {
      '.config/etcd-deploy/127.0.0.1/etcd-deploy': wrong,
    })
    const { logLine } = await logIn({ env: await agentWith(right) })
    expect(logLine).toBe('Using SSH keys from ~/.config/etcd-deploy/127.0.0.1/etcd-deploy, the agent.')
  })

  it('expands the tokens of IdentityFile', async () => {
    const { logIn } = await serverFor(right, {
      '.ssh/config': 'IdentityFile %d/%r-%h',
      'root-127.0.0.1': right,
    })
    expect((await logIn()).logLine).toBe('Using SSH keys from ~/root-127.0.0.1.')
  })

  it('respects IdentitiesOnly, and uses a public key file to select a key in the agent', async () => {
    const config = 'IdentitiesOnly yes\nIdentityFile ~/key'
    const { logIn, agentWith, put } = await serverFor(right, { '.ssh/config': config, key: wrong })
    const env = await agentWith(right)
    expect((await failureOf(logIn({ env }))).message).toContain('the server rejected the keys from ~/key;')
    put('key', `ssh-ed25519 ${parsed(right).getPublicSSH().toString('base64')} mine\n`)
    await logIn({ env })
  })

  it('uses the agent in IdentityAgent', async () => {
    const { logIn, agentWith } = await serverFor(right, { '.ssh/config': 'IdentityAgent "$HOME/agent"' })
    await agentWith(right)
    expect((await logIn()).logLine).toBe('Using SSH keys from the agent.')
  })

  it('offers the certificate next to a key first', async () => {
    const { privateKey, certificate } = sshAuthority().sign('ed25519')
    const files = { '.ssh/id_ed25519': privateKey, '.ssh/id_ed25519-cert.pub': certificate }
    const { find, server } = await serverFor(right, files)
    const offered = (await find()).keyring?.(targetOf(server))?.identities
    expect(offered?.map((one) => one.certificate?.principals)).toEqual([['root'], undefined])
  })

  it('tries no other key if one is given', async () => {
    const { find, put, server } = await serverFor(right, { '.ssh/id_ed25519': right })
    const { keyring } = await find({ flags: { 'ssh-private-key': `@${put('given', wrong)}` } })
    const failure = await failureOf(open(server, { auth: { privateKey: wrong, keyring } }))
    expect(failure.message).toContain('the server did not accept the key')
  })

  it.each(['', '@~/empty'])('offers no key file if --ssh-private-key is empty (%j)', async (value) => {
    const { logIn, server } = await serverFor(right, {
      empty: '',
      '.ssh/id_ed25519': right,
      '.config/etcd-deploy/127.0.0.1/etcd-deploy': right,
    })
    const failure = await failureOf(logIn({ flags: { 'ssh-private-key': value } }))
    expect(failure.message).toContain('there is neither a private key nor an agent')
    expect(server.attempts).toEqual(['none'])
  })

  it('still uses SSH_AUTH_SOCK if --ssh-private-key is empty, as without a cluster file', async () => {
    const { find, agentWith, server } = await serverFor(right, { '.ssh/id_ed25519': wrong })
    const env = await agentWith(right)
    const { keyring, logLine } = await find({ env, flags: { 'ssh-private-key': '' } })
    await (await open(server, { auth: { keyring, agentSocket: env.SSH_AUTH_SOCK } })).close()
    expect(logLine).toBe('')
  })

  // File modes do not stop root, so these files are unreadable because they are binary.
  it.each([
    ['.ssh/id_rsa-cert.pub', {}],
    ['.ssh/id_rsa.pub', {}],
    ['.config/etcd-deploy/127.0.0.1/etcd-deploy-cert.pub', {}],
    ['certificate', { '.ssh/config': 'CertificateFile ~/certificate' }],
  ])('skips the unreadable file %s, as ssh does', async (path, more) => {
    const key = oldPem(PASSPHRASE)
    const { logIn } = await serverFor(key, { '.ssh/id_rsa': key, [path]: 'no\0text', ...more })
    expect((await logIn({ answers: [PASSPHRASE] })).logLine).toBe('Using SSH keys from ~/.ssh/id_rsa.')
  })

  it('reports an unreadable certificate if the login fails', async () => {
    const { logIn } = await serverFor(right, { '.ssh/id_rsa': wrong, '.ssh/id_rsa-cert.pub/file': '' })
    expect((await failureOf(logIn())).facts.why).toContain(
      'the server rejected the keys from ~/.ssh/id_rsa; ~/.ssh/id_rsa-cert.pub cannot be read (EISDIR);',
    )
  })

  it('lists the locations that it searched if there is no key', async () => {
    const { logIn } = await serverFor(right, { '.ssh/id_rsa': 'rubbish' })
    expect((await failureOf(logIn())).facts.why).toMatchInlineSnapshot(
      `"login as root was refused: ssh-private-key is not set, and no key was found: init has left no key in ~/.config/etcd-deploy; ~/.ssh/id_rsa cannot be used (it is not a private key: there is no line "-----BEGIN ... PRIVATE KEY-----"); there is no SSH agent (SSH_AUTH_SOCK); there is no ~/.ssh/id_ed25519, ~/.ssh/id_ecdsa"`,
    )
  })

  it('needs no key if the server needs none', async () => {
    const server = await startServer({ keyless: true })
    onTestFinished(() => server.close())
    const { source, keyring } = await homeWith({}).find({ hosts: '127.0.0.1', 'ssh-port': server.port })
    await (await open(server, { auth: { keyring } })).close()
    expect([source.problems, server.attempts]).toEqual([[], ['none']])
  })
})

describe('the passphrase of an encrypted SSH key', () => {
  it('is prompted for once for all hosts and again after a wrong answer, and is masked', async () => {
    const { logIn, questions, secrets } = await serverFor(locked, { '.ssh/id_ed25519': locked })
    await logIn({ answers: ['oops', PASSPHRASE] }, 3)
    expect(questions).toEqual([
      'Passphrase of ~/.ssh/id_ed25519: ',
      'That was wrong. Passphrase of ~/.ssh/id_ed25519: ',
    ])
    expect(secrets).toContain(PASSPHRASE)
  })

  it('is not prompted for if the host does not accept the key', async () => {
    const config = 'IdentityFile ~/locked'
    const { logIn, questions, agentWith } = await serverFor(right, { '.ssh/config': config, locked })
    await logIn({ answers: [], env: await agentWith(right) })
    expect(questions).toEqual([])
  })

  it('is not prompted for if the agent has the key', async () => {
    const config = 'IdentityFile ~/key\nIdentitiesOnly yes'
    const { logIn, questions, agentWith, home } = await serverFor(right, {
      '.ssh/config': config,
      key: right,
    })
    execFileSync('ssh-keygen', ['-q', '-p', '-a', '1', '-N', PASSPHRASE, '-f', join(home, 'key')])
    await logIn({ answers: [], env: await agentWith(right) })
    expect(questions).toEqual([])
  })

  it('is prompted for immediately for a PEM key, whose public key is encrypted too', async () => {
    const key = oldPem(PASSPHRASE)
    const { logIn, questions } = await serverFor(key, { '.ssh/id_rsa': key })
    await logIn({ answers: [PASSPHRASE] })
    expect(questions).toHaveLength(1)
  })

  it('is also prompted for if the key is given with a flag', async () => {
    const { find, put } = await serverFor(locked, {})
    const { source } = await find({
      answers: [PASSPHRASE],
      flags: { 'ssh-private-key': `@${put('given', locked)}` },
    })
    expect(source.read('ssh-passphrase')).toBe(PASSPHRASE)
  })

  it.each([[undefined], [['']]])(
    'is reported as missing if the prompt gets no answer (%j)',
    async (answers) => {
      const { logIn } = await serverFor(locked, { '.ssh/id_ed25519': locked, '.ssh/id_rsa': wrong })
      expect((await failureOf(logIn(answers && { answers }))).message).toMatch(
        /~\/\.ssh\/id_ed25519 is encrypted, and needs its passphrase or "ssh-add '?\/.+\/\.ssh\/id_ed25519'?"/,
      )
    },
  )
})
