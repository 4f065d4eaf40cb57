import { createHash } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { applyStages } from '../../../src/apply/apply-stages.js'
import type { Stage } from '../../../src/plan/stage.js'
import { COMPACTED, digestOutput, errorOutput } from '../../observe/key-store.fixture.js'
import {
  ALL,
  answering,
  FAILS,
  type Call,
  healthReply,
  json,
  type Script,
  scriptedHosts,
  statusReply,
} from '../scripted-hosts.fixture.js'

const STAGES = [
  { kind: 'snapshot', items: [{ ...ALL[1]!, deletes: [{ path: '/backup/old.db', reason: '' }] }] },
  { kind: 'remove-old-data', items: [{ ...ALL[0]!, serviceName: 'etcd', paths: ['/data/member.kept'] }] },
] as unknown as readonly Stage[]

const fileAt = (revision: number) => json({ hash: 1, revision, totalKey: 5, totalSize: 1000 })

const DIGEST = 'read a digest of the keys'
const keysReply = ({ host }: Call, value: string) => digestOutput(String(host), 50, [['key', value]])
const isOfRestore = ({ what, args }: Call): boolean =>
  what === DIGEST && args.includes('--endpoints=unixs://client:0')

const healthy: Script = (call) =>
  call.what.startsWith('read /backup/')
    ? { stdout: 'keys' }
    : {
        'endpoint status': statusReply(call),
        'endpoint health': healthReply(call),
        [DIGEST]: keysReply(call, 'same'),
        'prepare a snapshot': { stdout: '/backup/.etcd-deploy-snapshot-1\n' },
        'check the snapshot': { stdout: `${createHash('sha256').update('keys').digest('hex')} 4\n` },
        'read the free space': { stdout: `${2 ** 40}\n` },
        'snapshot status': fileAt(50),
      }[call.what]

const backup = (script: Script, verify: 'digest' | 'restore' = 'restore', download = {}) => {
  const hosts = scriptedHosts([script, healthy])
  const { desired, fileProvider: materials } = hosts.context
  const done = applyStages('backup', STAGES, {
    ...hosts.context,
    desired: { ...desired, snapshot: { ...desired.snapshot, dir: '/backup', verify, ...download } },
    encrypt: async (plain) => ReadableStream.from([Buffer.from(`sealed ${await text(plain)}`)]),
    fileProvider: { ...materials, createScratchKeyPair: () => Promise.resolve(() => 'pair') },
  })
  return { ...hosts, done }
}

const DELETIONS = /^keep the snapshot|^delete old data/

const withHealth =
  (error: string): Script =>
  (call) =>
    call.what === 'endpoint health' ? healthReply(call, error) : undefined

const otherRestoredKeys: Script = (call) => (isOfRestore(call) ? keysReply(call, 'other') : undefined)

describe('a backup', () => {
  it.each([
    ['a healthy member', ''],
    ['a member whose only problem is NOSPACE', 'Active Alarm(s): NOSPACE'],
  ])('of %s deletes older copies only after it has verified the new one', async (_, error) => {
    const { done, ran, argsOf } = backup(withHealth(error))
    await done
    expect(ran(/snapshot|delete/)).toEqual([
      '2 prepare a snapshot',
      '2 snapshot save',
      '2 check the snapshot',
      '2 snapshot status',
      '2 open the snapshot in a temporary etcd',
      '2 keep the snapshot',
      '1 delete old data',
    ])
    expect(argsOf(/^keep/)[0]).toEqual(
      expect.arrayContaining(['old.db', expect.stringMatching(/proven=true .*compared=true/)]),
    )
  })

  it.each<[string, Script, string]>([
    ['its member is unhealthy', withHealth('context deadline exceeded'), 'is not healthy'],
    [
      'its member is corrupt as well as full',
      withHealth('Active Alarm(s): NOSPACE CORRUPT'),
      'is not healthy',
    ],
    [
      'its member has other data than the others',
      (call) => (call.host === 2 && call.what === DIGEST ? keysReply(call, 'other') : undefined),
      'hold different data',
    ],
  ])('does not begin if %s', async (_, script, why) => {
    const { done, ran } = backup(script)
    await expect(done).rejects.toThrow(why)
    expect(ran(/snapshot|delete/)).toEqual([])
  })

  it.each<[string, Script, string]>([
    ['cannot be saved', answering(/snapshot save/), 'cannot save'],
    ['does not match its checksum', answering(/check the snapshot/, { code: 22 }), 'checksum'],
    ['cannot be read back', answering(/snapshot status/), 'cannot be read back'],
    ['is older than its member', answering(/snapshot status/, fileAt(49)), 'too old'],
    ['is newer than its member', answering(/snapshot status/, fileAt(51)), 'is only at 50'],
    ['restores to other data', otherRestoredKeys, 'the test restore has another'],
  ])('discards a snapshot that %s, and deletes nothing else', async (_, script, why) => {
    const { done, ran } = backup(script)
    await expect(done).rejects.toThrow(why)
    expect([ran(/unfinished snapshot/), ran(DELETIONS)]).toEqual([['2 remove an unfinished snapshot'], []])
  })

  it('discards its partial file after a cancel', async () => {
    const run = backup(({ what }): undefined => (what === 'snapshot save' ? run.cancel() : undefined))
    await expect(run.done).rejects.toThrow('aborted')
    expect(run.ran().at(-1)).toBe('2 remove an unfinished snapshot')
  })

  it.each([
    ['encrypted if there is a recipient', ['age1abc'], '.db.age', 'sealed keys'],
    ['unchanged otherwise', [], '.db', 'keys'],
  ])('is downloaded %s', async (_, encryptTo, ending, content) => {
    const download = mkdtempSync(join(tmpdir(), 'download-'))
    onTestFinished(() => rmSync(download, { recursive: true }))
    await backup(() => undefined, 'digest', { download, encryptTo }).done
    const copies = readdirSync(download).filter((name) => name.startsWith('etcd-'))
    expect(copies.map((name) => [name.endsWith(ending), readFileSync(join(download, name), 'utf8')])).toEqual(
      [[true, content]],
    )
  })

  it('of etcd 3.5 is tested despite snapshot-verify: digest if no other member has confirmed its data', async () => {
    const alone: Script = (call) => {
      if (call.what !== 'endpoint status') return undefined
      return call.host === 2 ? statusReply(call, { version: '3.5.33' }) : FAILS
    }
    const { done, argsOf } = backup(alone, 'digest')
    await done
    expect(argsOf(/^keep/)[0]!.join(' ')).toMatch(/proven=true .*compared=false/)
  })

  it('keeps a snapshot, as not fully tested, if its member compacts during the test restore', async () => {
    const run = backup(({ what }) =>
      what === DIGEST && run.ran(/temporary etcd/).length > 0 ? errorOutput(COMPACTED) : undefined,
    )
    await run.done
    expect(run.argsOf(/^keep/)[0]!.join(' ')).toContain('proven=false')
  })

  it('never makes a member hash its data, which would block its writes', async () => {
    const { done, ran } = backup(() => undefined)
    await done
    expect(ran(/hashkv/)).toEqual([])
  })

  it('does not record a snapshot as tested if only its digest was checked', async () => {
    const { done, argsOf } = backup(otherRestoredKeys, 'digest')
    await done
    expect(argsOf(/^keep/)[0]!.join(' ')).toContain('proven=false')
  })

  it('tests a restore despite snapshot-verify: digest if a compaction may hide missing writes', async () => {
    const compacted: Script = (call) => {
      if (call.what === 'snapshot status') return fileAt(48)
      return (
        otherRestoredKeys(call) ??
        (String(call.stdin).includes('--rev=49') ? errorOutput(COMPACTED) : undefined)
      )
    }
    await expect(backup(compacted, 'digest').done).rejects.toThrow('the test restore of the snapshot failed')
  })
})
