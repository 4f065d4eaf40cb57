import { generateHybridIdentity, identityToRecipient } from 'age-encryption'
import { describe, expect, it } from 'vitest'
import { deploy, problemsIn, readWith, type Texts } from './setting.js'

/** A post-quantum recipient whose private key is discarded. */
const HYBRID = await identityToRecipient(await generateHybridIdentity())
const RECIPIENT = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'

describe('reading the rolling change and snapshot inputs', () => {
  it('accepts a snapshot-dir outside data-dir whose name starts with the same text', () => {
    const dirs = { 'data-dir': '/var/lib/etcd', 'snapshot-dir': '/var/lib/etcd-backups' }
    expect(readWith({ ...deploy, ...dirs }).desired.snapshot.dir).toBe('/var/lib/etcd-backups')
  })

  it('uses the defaults for omitted inputs', () => {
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

  it.each([
    ['crashed', true],
    ['1', undefined],
    ['all-but-one', undefined],
  ])('reads stop-after "%s" for restart and its plan', (text, value) => {
    for (const operation of ['restart', 'plan-restart']) {
      const { desired } = readWith({ ...deploy, operation, 'stop-after': text })
      expect([desired.restartsOnlyCrashed, desired.stopAfter]).toEqual([value, undefined])
    }
  })

  it('reads explicit values', () => {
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
    ['a soak without a unit', { soak: '5' }, 'soak "5" has no unit'],
    [
      'max-write-gap without the canary',
      { canary: 'false', 'max-write-gap': '2s' },
      'max-write-gap "2s" needs canary to be true',
    ],
    [
      'a negative stop-after',
      { 'stop-after': '-1' },
      'stop-after "-1" is neither a number of members nor all-but-one',
    ],
    [
      'the stop-after of a restart in a deploy',
      { 'stop-after': 'crashed' },
      'is only for the restart operation',
    ],
    [
      'a misspelled stop-after of a restart',
      { operation: 'restart', 'stop-after': 'crashd' },
      'did you mean',
    ],
    ['stop-after as a percentage', { 'stop-after': '50%' }, 'stop-after "50%" is neither'],
    ['a misspelled stop-after', { 'stop-after': 'all-but-on' }, 'did you mean'],
    ['a max-write-gap of zero', { 'max-write-gap': '0s' }, 'max-write-gap "0s" is too short'],
    ['a canary that is not a boolean', { canary: 'yellow' }, 'canary "yellow" is neither true nor false'],
    [
      'an unknown snapshot mode',
      { snapshot: 'sometimes' },
      'snapshot "sometimes" is not one of auto, always, never',
    ],
    [
      'a mistyped age recipient',
      { 'snapshot-download': 'out', 'snapshot-encrypt-to': RECIPIENT.replace('ql3z', 'ql3y') },
      'is not an age recipient, the public key that age-keygen prints',
    ],
    [
      'a secret key as recipient',
      { 'snapshot-download': 'out', 'snapshot-encrypt-to': `AGE-SECRET-KEY-1${'Q'.repeat(58)}` },
      'snapshot-encrypt-to (secret) is the secret key, which can decrypt: the public one belongs here',
    ],
    [
      'an SSH key as recipient',
      { 'snapshot-download': 'out', 'snapshot-encrypt-to': 'ssh-ed25519' },
      'snapshot-encrypt-to "ssh-ed25519" is an SSH key: only native age keys are accepted',
    ],
    [
      'a recipient without snapshot-download',
      { 'snapshot-encrypt-to': RECIPIENT },
      'snapshot-encrypt-to is for the copy on this machine, and there is none without snapshot-download',
    ],
    [
      'a mix of classic and post-quantum recipients',
      { 'snapshot-download': 'out', 'snapshot-encrypt-to': `${RECIPIENT}, ${HYBRID}` },
      'snapshot-encrypt-to mixes post-quantum keys with classic ones, which would make the copy only as safe as a classic key; use keys of one kind',
    ],
    [
      'a snapshot-keep of zero',
      { 'snapshot-keep': '0' },
      'snapshot-keep "0" is not a whole number from 1 to 1000',
    ],
    [
      'a snapshot-dir in /tmp',
      { 'snapshot-dir': '/tmp/x' },
      'snapshot-dir "/tmp/x" is in /tmp, which does not survive',
    ],
    [
      'a snapshot-dir inside data-dir',
      { 'snapshot-dir': '/var/lib/etcd/backup' },
      'snapshot-dir "/var/lib/etcd/backup" is inside data-dir, which only etcd may use',
    ],
    ['an expect-plan that is not a digest', { 'expect-plan': 'abc' }, 'expect-plan "abc" is not a SHA-256'],
  ])('rejects %s', (_, texts, problem) => {
    expect(problemsIn({ ...deploy, ...texts })).toEqual([expect.stringContaining(problem)])
  })

  it('requires valid hosts for a plan, but not the CA key', () => {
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

  it('translates etcd-args for the older release, and warns about each changed flag', () => {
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
    ['is required to translate a flag for an older release', older, '--corrupt-check-time'],
    [
      'rejects a flag that the older release has no equivalent for',
      { ...allowed, 'etcd-args': '--log-format=console' },
      '--log-format',
    ],
  ])('%s', (_, texts, flag) => expect(JSON.stringify(problemsIn(texts))).toContain(flag))
})
