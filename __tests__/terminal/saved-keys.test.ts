import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { generateX25519Identity } from 'age-encryption'
import { describe, expect, it } from 'vitest'
import { writeKeyRecord } from '../../src/init/key-records.js'
import { createCa } from '../../src/pki/new-ca.js'
import { testCertificates } from '../ssh/certificates.js'
import { openSshKey } from '../ssh/keys.js'
import { homeWith } from './home.js'

const [ours, other] = await Promise.all([
  createCa(new Date(), 'ours', 'ecdsa-p256'),
  createCa(new Date(), 'other', 'ecdsa-p256'),
])
const hosts = ['192.0.2.1', '192.0.2.2', '192.0.2.3']
const DEPLOY = { flags: { operation: 'deploy' } }
const sshKey = openSshKey('ed25519')

const keyFilesIn = (dir: string, ca = ours) => ({
  [`${dir}/ca.pem`]: ca.certificatePem,
  [`${dir}/ca-key.pem`]: ca.privateKeyPem(),
  [`${dir}/etcd-deploy`]: sshKey,
})

/** Returns a home directory in which `init` has run with `--keys-dir ~/keys`. */
const afterInit = (
  more: Readonly<Record<string, string>> = {},
  files: Readonly<Record<string, string>> = {},
) => {
  const made = homeWith({ ...keyFilesIn('keys'), ...more })
  const own = Object.fromEntries(Object.entries(files).map(([input, name]) => [input, join(made.home, name)]))
  writeKeyRecord(
    { hosts, folder: join(made.home, 'keys'), files: own },
    { HOME: made.home },
    expect.unreachable,
  )
  return made
}

describe('the CA and SSH keys that init stored for the CLI', () => {
  it.each([
    ['the same hosts', { hosts }],
    ['the first host replaced', { hosts: ['192.0.2.4', ...hosts.slice(1)] }],
    ['all hosts replaced', { hosts: ['192.0.2.4'], 'ca-cert': '@../keys/ca.pem' }],
  ])('are found with %s', async (_, cluster) => {
    const { find, secrets } = afterInit()
    const { source, logLine } = await find(cluster, DEPLOY)
    expect(source.read('ca-cert')).toBe(ours.certificatePem.trim())
    expect(source.read('ca-key')).toBe(ours.privateKeyPem().trim())
    expect(secrets).toContain(ours.privateKeyPem().trim())
    expect(logLine).toMatch(/^Using SSH keys from ~\/keys\/etcd-deploy; (ca.pem, )?ca-key.pem in ~\/keys\.$/)
  })

  it('are listed with the name of their input if the user chose the file', async () => {
    const { logLine } = await afterInit({ pw: 'secret' }, { 'sudo-password': 'pw' }).find({ hosts })
    expect(logLine).toContain('; sudo-password from ~/pw;')
  })

  it('are not used for other hosts, and the searched path is reported', async () => {
    const { source, missingCaKeyHint } = await afterInit().find({ hosts: ['192.0.2.4'] }, DEPLOY)
    expect(source.read('ca-cert')).toBe('')
    expect(missingCaKeyHint).toBe('the key of ca-cert is not in ~/.config/etcd-deploy/192.0.2.4/ca-key.pem')
  })

  it('are found without a cluster name, by matching hosts against the known_hosts file beside them', async () => {
    const dir = '.config/etcd-deploy/192.0.2.9-2'
    const { find } = homeWith({
      ...keyFilesIn(dir),
      [`${dir}/known_hosts`]: '[192.0.2.2]:23 ssh-ed25519 AAAA\n',
    })
    expect((await find({ hosts }, DEPLOY)).source.read('ca-key')).not.toBe('')
  })

  it('are selected by ca-cert, never guessed, if two clusters have the same addresses', async () => {
    const { find } = afterInit(keyFilesIn('.config/etcd-deploy/192.0.2.1', other))
    const { source } = await find({ hosts, 'ca-cert': '@../.config/etcd-deploy/192.0.2.1/ca.pem' }, DEPLOY)
    expect(source.read('ca-key')).toBe(other.privateKeyPem().trim())
    const unsure = (await find({ hosts }, DEPLOY)).source
    expect([unsure.read('ca-cert'), unsure.read('ca-key')]).toEqual(['', ''])
    expect(unsure.warnings.join()).toContain('init has left several CAs for these hosts')
  })

  it("include the user's own credential files", async () => {
    const { client } = testCertificates()
    const { find } = afterInit(
      { cert: client.cert, key: client.key, word: 'secret\n' },
      { 'client-cert': 'cert', 'client-key': 'key', 'etcd-password': 'word' },
    )
    const { source, keyring } = await find({ endpoints: 'https://192.0.2.2:2379', 'etcd-user': 'ann' })
    expect((['client-cert', 'client-key', 'etcd-password'] as const).map(source.read)).toEqual([
      client.cert.trim(),
      client.key.trim(),
      'secret',
    ])
    expect(keyring).toBeUndefined()
  })

  it('include the file that was passed to init as --user-passwords', async () => {
    const { find } = afterInit({ words: 'app=secret\n' }, { 'user-passwords': 'words' })
    const { source } = await find({ hosts, users: { app: { login: 'password' } } }, DEPLOY)
    expect(source.read('user-passwords')).toBe('app=secret')
  })

  it('include the key for backups, but only for a restore', async () => {
    const identity = await generateX25519Identity()
    const { find, secrets } = homeWith({
      ...keyFilesIn('moved'),
      'moved/backup-key.txt': `# public key: age1\n${identity}\n`,
      '.config/etcd-deploy/x.json': '{"hosts": ["192.0.2.3"], "folder": "~/moved"}',
    })
    expect((await find({ hosts })).source.read('snapshot-identity')).toBe('')
    const { source } = await find({ hosts }, { flags: { operation: 'restore', 'restore-from': 'latest' } })
    expect(source.read('snapshot-identity')).toContain(identity)
    expect(secrets).toContain(identity)
  })

  it('are found if an editor saved the index file with a byte order mark and CRLF', async () => {
    const note = `\ufeff{\r\n"hosts": ["192.0.2.3"],\r\n"folder": "~/moved"\r\n}\r\n`
    const { find } = homeWith({ ...keyFilesIn('moved'), '.config/etcd-deploy/x.json': note })
    expect((await find({ hosts })).logLine).toBe(
      'Using SSH keys from ~/moved/etcd-deploy; ca.pem in ~/moved.',
    )
  })

  it('are still found if another index file is damaged, with a warning', async () => {
    const { source } = await afterInit({ '.config/etcd-deploy/x.json': '{"hosts":' }).find({ hosts })
    expect(source.read('ca-cert')).not.toBe('')
    expect(source.warnings.join()).toContain('x.json is not a note that init has written')
  })
})

describe('the stored CA key', () => {
  it.each([
    [{ operation: 'restore' }, true],
    [{ operation: 'health', 'client-certificates': 'app=/run/app' }, true],
    ...['plan', 'health', 'backup', 'defrag', 'destroy', 'restore-keys', 'plan-restore'].map(
      (operation) => [{ operation }, false] as const,
    ),
    [{ operation: 'restore', 'restore-keys': '/a' }, false],
    [{ operation: 'deploy', 'ca-sign-command': 'sign' }, false],
  ] as const)(
    'is read only by operations that sign certificates (flags %j, read: %s)',
    async (flags, isRead) => {
      // Reading a binary file fails, which shows whether the key was read.
      const finding = afterInit({ 'keys/ca-key.pem': 'no\0text' }).find({ hosts }, { flags })
      expect(
        await finding.then(
          () => false,
          (error: Error) => error.message.includes('ca-key.pem'),
        ),
      ).toBe(isRead)
    },
  )

  it('is reported by plan if deploy would not find it', async () => {
    const plan = { flags: { operation: 'plan' } }
    expect((await afterInit().find({ hosts }, plan)).missingCaKeyHint).toBeUndefined()
    const { find } = homeWith({})
    expect((await find({ hosts }, plan)).missingCaKeyHint).toContain('192.0.2.1/ca-key.pem')
    expect(
      (await find({ hosts }, { flags: { ...plan.flags, 'ca-sign-command': 'sign' } })).missingCaKeyHint,
    ).toBeUndefined()
  })

  it('is not used for another CA', async () => {
    const { source, missingCaKeyHint } = await afterInit({ new: other.certificatePem }).find(
      { hosts, 'ca-cert': '@../new' },
      DEPLOY,
    )
    expect(source.read('ca-key')).toBe('')
    expect(missingCaKeyHint).toBe('the key of ca-cert is not in ~/keys/ca-key.pem')
  })
})

describe("the index file of init's keys", () => {
  const note = { hosts, folder: '/keys', files: {} }

  it('does not overwrite an existing one', () => {
    const { home } = afterInit()
    writeKeyRecord(note, { XDG_CONFIG_HOME: join(home, '.config') }, expect.unreachable)
    expect(readdirSync(join(home, '.config/etcd-deploy'))).toEqual(['192.0.2.1-2.json', '192.0.2.1.json'])
  })

  it('only causes a warning if it cannot be written', () => {
    const printed: string[] = []
    writeKeyRecord(note, { HOME: homeWith({ '.config': '' }).home }, (line) => void printed.push(line))
    expect(printed.join()).toContain('Warning: later commands will not find the keys in /keys by themselves')
  })
})
