import { generateHybridIdentity, identityToRecipient } from 'age-encryption'
import { describe, expect, it } from 'vitest'
import { deploy, problemsIn, readWith, type Texts } from './setting.js'

/** Of a key pair that nobody has kept. */
const HYBRID = await identityToRecipient(await generateHybridIdentity())
const RECIPIENT = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'

describe('what is said of changing a running cluster', () => {
  it('takes a snapshot-dir beside data-dir whose name begins like it', () => {
    const dirs = { 'data-dir': '/var/lib/etcd', 'snapshot-dir': '/var/lib/etcd-backups' }
    expect(readWith({ ...deploy, ...dirs }).desired.snapshot.dir).toBe('/var/lib/etcd-backups')
  })

  it('has defaults', () => {
    const { roll, snapshot, expectPlan } = readWith(deploy).desired
    expect(roll).toEqual({
      allowDowntime: false,
      soakMs: 5000,
      maxWriteGapMs: undefined,
      canary: true,
      beforeMember: '',
      afterMember: '',
    })
    expect(snapshot).toEqual({
      when: 'auto',
      dir: '/var/backups/etcd',
      download: '',
      encryptTo: [],
      keep: 5,
      isKeepOmitted: true,
      verify: 'digest',
    })
    expect(expectPlan).toBe('')
  })

  it.each([
    ['', undefined],
    ['0', 0],
    [' 2 ', 2],
    ['all-but-one', 'all-but-one'],
  ])('reads stop-after "%s" for deploy and plan', (text, value) => {
    for (const operation of ['deploy', 'plan'])
      expect(readWith({ ...deploy, operation, 'stop-after': text }).desired.stopAfter).toBe(value)
  })

  it('is read', () => {
    const digest = 'AB'.repeat(32)
    const { roll, snapshot, expectPlan } = readWith({
      ...deploy,
      'allow-downtime': 'true',
      soak: '0s',
      'max-write-gap': '1.5s',
      'before-member': './drain "$ETCD_DEPLOY_MEMBER"',
      'after-member': './undrain',
      snapshot: 'always',
      'snapshot-dir': '/srv/etcd-snapshots/',
      'snapshot-keep': '2',
      'snapshot-download': 'out',
      'snapshot-encrypt-to': `${RECIPIENT} # the vault's`,
      'snapshot-verify': 'restore',
      'expect-plan': digest,
    }).desired
    expect(roll).toEqual({
      allowDowntime: true,
      soakMs: 0,
      maxWriteGapMs: 1500,
      canary: true,
      beforeMember: './drain "$ETCD_DEPLOY_MEMBER"',
      afterMember: './undrain',
    })
    expect(snapshot).toEqual({
      when: 'always',
      dir: '/srv/etcd-snapshots',
      keep: 2,
      download: 'out',
      encryptTo: [RECIPIENT],
      verify: 'restore',
    })
    expect(expectPlan).toBe(digest.toLowerCase())
  })

  it.each<[string, Texts, string]>([
    ['a soak without unit', { soak: '5' }, 'soak "5" has no unit'],
    [
      'a gap nobody measures',
      { canary: 'false', 'max-write-gap': '2s' },
      'max-write-gap "2s" needs canary to be true',
    ],
    [
      'a negative stage',
      { 'stop-after': '-1' },
      'stop-after "-1" is neither a number of members nor all-but-one',
    ],
    ['a stage in percent', { 'stop-after': '50%' }, 'stop-after "50%" is neither'],
    ['a misspelled stage', { 'stop-after': 'all-but-on' }, 'did you mean'],
    ['a gap of nothing', { 'max-write-gap': '0s' }, 'max-write-gap "0s" is too short'],
    ['a canary that is none', { canary: 'yellow' }, 'canary "yellow" is neither true nor false'],
    [
      'a snapshot at times',
      { snapshot: 'sometimes' },
      'snapshot "sometimes" is not one of auto, always, never',
    ],
    [
      'a recipient with a slip',
      { 'snapshot-download': 'out', 'snapshot-encrypt-to': RECIPIENT.replace('ql3z', 'ql3y') },
      'is not an age recipient, the public key that age-keygen prints',
    ],
    [
      'the key that decrypts',
      { 'snapshot-download': 'out', 'snapshot-encrypt-to': `AGE-SECRET-KEY-1${'Q'.repeat(58)}` },
      'snapshot-encrypt-to (secret) is the secret key, which can decrypt: the public one belongs here',
    ],
    [
      'an SSH key as recipient',
      { 'snapshot-download': 'out', 'snapshot-encrypt-to': 'ssh-ed25519' },
      'snapshot-encrypt-to "ssh-ed25519" is an SSH key: only native age keys are accepted',
    ],
    [
      'a recipient of no copy',
      { 'snapshot-encrypt-to': RECIPIENT },
      'snapshot-encrypt-to is for the copy on this machine, and there is none without snapshot-download',
    ],
    [
      'a key that quantum computers break beside one that they do not',
      { 'snapshot-download': 'out', 'snapshot-encrypt-to': `${RECIPIENT}, ${HYBRID}` },
      'snapshot-encrypt-to mixes post-quantum keys with classic ones, which would make the copy only as safe as a classic key; use keys of one kind',
    ],
    ['no snapshot kept', { 'snapshot-keep': '0' }, 'snapshot-keep "0" is not a whole number from 1 to 1000'],
    [
      'snapshots that a reboot deletes',
      { 'snapshot-dir': '/tmp/x' },
      'snapshot-dir "/tmp/x" is in /tmp, which does not survive',
    ],
    [
      'snapshots beside the data',
      { 'snapshot-dir': '/var/lib/etcd/backup' },
      'snapshot-dir "/var/lib/etcd/backup" is inside data-dir, which only etcd may use',
    ],
    ['a digest that is none', { 'expect-plan': 'abc' }, 'expect-plan "abc" is not a SHA-256'],
  ])('is refused: %s', (_, texts, problem) => {
    expect(problemsIn({ ...deploy, ...texts })).toEqual([expect.stringContaining(problem)])
  })

  it('is planned with the hosts and the CA, and without its key', () => {
    const plan = { ...deploy, operation: 'plan' }
    expect(problemsIn({ ...plan, 'ca-key': '' })).toEqual([])
    expect(readWith({ ...plan, 'ca-cert': '', 'ca-key': '' }).missingCa).toMatch(/^ca-cert is empty/)
    expect(problemsIn({ ...plan, hosts: '' })).toEqual([
      expect.stringMatching(/^hosts is empty: plan needs the hosts/),
    ])
    expect(problemsIn({ ...plan, hosts: '10.0.0.1\n10.0.0.2' })).toEqual([
      expect.stringMatching(/^hosts has an even number/),
    ])
  })
})

describe('allow-downgrade', () => {
  const older = { ...deploy, version: '3.5.33', 'etcd-args': '--corrupt-check-time=5m,--log-format=json' }
  const allowed = { ...older, 'allow-downgrade': 'true' }

  it('translates etcd-args for the older release, and says what to write', () => {
    const { desired, warnings } = readWith(allowed)
    expect(desired).toMatchObject({
      allowDowngrade: true,
      etcd: { args: [{ name: 'experimental-corrupt-check-time', value: '5m' }] },
    })
    expect(warnings.filter((warning) => warning.startsWith('etcd-args'))).toMatchInlineSnapshot(`
      [
        "etcd-args: --corrupt-check-time is given to etcd 3.5.33 as --experimental-corrupt-check-time=5m: write that before the next run",
        "etcd-args: --log-format is left out, because etcd 3.5.33 needs none: remove it before the next run",
      ]
    `)
  })

  it.each<[string, Texts, string]>([
    ['is needed for that', older, '--corrupt-check-time'],
    ['refuses what has no older form', { ...allowed, 'etcd-args': '--log-format=console' }, '--log-format'],
  ])('%s', (_, texts, flag) => expect(JSON.stringify(problemsIn(texts))).toContain(flag))
})
