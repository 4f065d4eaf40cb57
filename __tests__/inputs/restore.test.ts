import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import { describe, expect, it } from 'vitest'
import { secretTexts } from '../../src/inputs/secrets.js'
import { inputReaderFor } from '../../src/inputs/source.js'
import { deploy, healthByEndpoints, problemsIn, readWith, type Texts } from './setting.js'

const KEY = await generateX25519Identity()
const RECIPIENT = await identityToRecipient(KEY)
const KEY_FILE = `# created: 2026-01-01T00:00:00Z\n# public key: ${RECIPIENT}\n${KEY}\n`
const NAME = 'etcd-c1-20261224T030000Z-rev42.db'
const AT_THREE = { kind: 'time', time: '2026-12-24T03:00:00Z' }
const restore: Texts = { ...deploy, operation: 'restore', 'restore-from': 'latest' }

describe('reading the inputs of a restore', () => {
  it.each([
    ['Latest', { kind: 'latest' }],
    ['2026-12-24T03:00Z', AT_THREE],
    ['2026-12-24T03:00:00.123Z', AT_THREE],
    ['2026-12-24 03:00 UTC', AT_THREE],
    ['2026-12-24 11:00:00 +0800', AT_THREE],
    ['2026-12-23T21:30-05:30', AT_THREE],
    ['20261224T030000Z', AT_THREE],
    ['2026-12-24 3:00 UTC', AT_THREE],
    ['Thu 2026-12-24 03:00:00 UTC', AT_THREE],
    ['Thu Dec 24 03:00:00 UTC 2026', AT_THREE],
    ['Wed Dec 23 10:00:00 PM -05 2026', AT_THREE],
    ['Thu 24 Dec 2026 12:00:00 AM -03', AT_THREE],
    ['Thu, 24 Dec 2026 04:00:00 +0100', AT_THREE],
    ['/b/etcd-2026-12-26_03:00:00/s.db', { kind: 'path', path: '/b/etcd-2026-12-26_03:00:00/s.db' }],
    ['etcd-1:/b/c:/s.db', { kind: 'path', path: '/b/c:/s.db', member: 'etcd-1' }],
    ['root@10.0.0.1:/s.db', { kind: 'path', path: '/s.db', member: '10.0.0.1' }],
    ['fd00::1:/s.db', { kind: 'path', path: '/s.db', member: 'fd00::1' }],
    [NAME, { kind: 'name', name: NAME }],
    [`/var/backups/etcd/${NAME}`, { kind: 'name', name: NAME }],
    ['package.json', { kind: 'file', path: 'package.json' }],
  ])('parses restore-from %s', (text, from) => {
    expect(readWith({ ...restore, 'restore-from': text }).desired.restore?.from).toEqual(from)
  })

  it.each<[Texts, string]>([
    [{ 'restore-from': '' }, 'restore-from is empty'],
    [{ 'restore-from': '2026-12-24' }, 'is a date without a time of day'],
    [{ 'restore-from': '2026-12-24T03:00' }, 'has no time zone'],
    [{ 'restore-from': '2026-02-30T03:00Z' }, 'is not a valid date'],
    [{ 'restore-from': '2026-13-01T03:00Z' }, 'is not a valid date'],
    [{ 'restore-from': 'Thu 2026-12-24 03:00:00 CST' }, 'give its offset'],
    [{ 'restore-from': '2026-12-24 15:00 AM UTC' }, 'is not a valid date'],
    [{ 'restore-from': '2026-12-24 27:00 PM UTC' }, 'is not a valid date'],
    [{ 'restore-from': 'yesterday' }, 'is not a full time'],
    [{ 'restore-from': '24.12.2026' }, 'is not a full time'],
    [{ 'restore-from': '03:00' }, 'is not a full time'],
    [{ confirm: '14841639068965178418' }, 'cdf818194e3a8c32'],
    [{ confirm: '14841639068965178418' }, 'is decimal'],
    [{ 'restore-from': 's3://bucket/a.db' }, 'is a URL; download the file'],
    [{ 'restore-from': '../missing/a.db' }, 'is not a file on this machine'],
    [{ 'restore-from': 'a.db\nb.db' }, 'has more than one line'],
    [{ 'restore-keys': '[]' }, 'restore-keys has no prefix'],
    [{ 'restore-keys': '[""]' }, 'restore-keys has no prefix'],
    [{ operation: 'restore-keys' }, 'restore-keys has no prefix'],
    [{ operation: 'plan-restore-keys', 'restore-keys': '# none' }, 'restore-keys has no prefix'],
    [{ operation: 'restore-keys', 'restore-keys': ' ', confirm: 'c0ffee' }, 'restore-keys has no prefix'],
    [{ 'restore-leases': 'drop' }, 'is not one of keep, revoke'],
    [{ 'restore-overwrite': 'true' }, 'restore-keys has no prefix'],
    [{ 'restore-keys': '/registry/*' }, 'ends with a star'],
    [{ confirm: 'yes' }, 'is not a cluster ID'],
    [{ 'gone-members': 'etcd-192.168.1.1' }, 'is also listed in hosts'],
    [{ operation: 'destroy' }, 'destroy needs the ID of the cluster'],
  ])('rejects the invalid inputs %j', (texts, rule) => {
    expect(problemsIn({ ...restore, ...texts })).toEqual([expect.stringContaining(rule)])
  })

  it.each([
    ['restore-from', 'belongs in snapshot-identity', KEY],
    ['snapshot-identity', 'cut off or mistyped', KEY.slice(0, -1)],
    ['snapshot-identity', 'is the public key', RECIPIENT],
    ['snapshot-identity', 'has no age identity', 'backup-key.txt'],
  ])('never shows a key in %s: %s', (input, rule, text) => {
    const problems = problemsIn({ ...restore, [input]: text }).join()
    expect(problems).toContain(rule)
    expect(problems).not.toContain(text)
  })

  it.each([
    ['by itself', KEY],
    ['in its file', KEY_FILE],
    ['in a file on one line', KEY_FILE.replaceAll('\n', ' ')],
    ['in base64', btoa(KEY_FILE)],
  ])('extracts and masks an age identity %s', (_, text) => {
    const texts = { ...restore, 'snapshot-identity': text }
    expect(readWith(texts).secrets.snapshotIdentities).toEqual([KEY])
    expect(JSON.stringify(readWith(texts))).not.toContain(KEY)
    expect(secretTexts(inputReaderFor(texts))).toContain(KEY)
  })

  it('switches to the restore-keys operation, which needs no CA, if prefixes are given', () => {
    const { desired } = readWith({ ...restore, 'restore-keys': '/a/\n/b/', 'ca-cert': '', 'ca-key': '' })
    expect(desired).toMatchObject({ operation: 'restore-keys', restore: { keys: ['/a/', '/b/'] } })
  })

  it.each(['restore', 'plan-restore'])(
    'treats %s with the restore-keys input like the operation with the -keys suffix',
    (operation) => {
      const texts = { ...restore, 'restore-keys': '/a/' }
      expect(readWith({ ...texts, operation: `${operation}-keys` }).desired).toEqual(
        readWith({ ...texts, operation }).desired,
      )
    },
  )

  it.each<[Texts, string | undefined]>([
    [{}, undefined],
    [{ 'restore-leases': 'revoke' }, 'revoke'],
    [{ 'restore-leases': 'keep', 'restore-keys': '/a/' }, 'keep'],
  ])('reads restore-leases from %j', (texts, leases) =>
    expect(readWith({ ...restore, ...texts }).desired.restore?.leases).toBe(leases),
  )

  it('warns about a prefix that line folding moved into a comment', () => {
    const { warnings } = readWith({ ...restore, 'restore-keys': '/a/ # first /b/ # second' })
    expect(warnings).toContainEqual(expect.stringContaining('"/b/" after a #'))
  })

  it('warns about each of them in a deploy, which ignores them', () => {
    const texts = {
      'restore-from': 'latest',
      'restore-leases': 'keep',
      'remove-data': 'true',
      'max-snapshot-age': '1d',
    }
    const { desired, warnings } = readWith({ ...deploy, ...texts })
    expect(desired).toEqual(readWith(deploy).desired)
    for (const input of Object.keys(texts)) expect(warnings.join()).toContain(`${input} does nothing here`)
  })

  it('allows a backup through endpoints, and reports the options that need hosts', () => {
    const backup = { ...healthByEndpoints, operation: 'backup', 'snapshot-download': 'backups' }
    expect(readWith({ ...backup, 'snapshot-keep': '7' }).warnings).toEqual([
      'snapshot-keep does nothing here: a backup with endpoints deletes nothing',
    ])
    expect(problemsIn({ ...backup, 'snapshot-download': '', 'snapshot-verify': 'restore' })).toEqual([
      expect.stringMatching(/^snapshot-download is empty/),
      expect.stringMatching(/^snapshot-verify "restore" needs hosts/),
    ])
  })

  it('needs hosts for max-snapshot-age', () => {
    expect(problemsIn({ ...healthByEndpoints, 'max-snapshot-age': '26h' }).join()).toContain('needs hosts')
  })
})
