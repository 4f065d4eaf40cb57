import { describe, expect, it } from 'vitest'
import { cancelRestore } from '../../../src/apply/stages/cancel-restore.js'
import { startRestoredMembers, undoRestore } from '../../../src/apply/stages/restore.js'
import * as w from '../../plan/fixtures.js'
import {
  ALL,
  answering,
  hashReply,
  json,
  onAll,
  type Script,
  scriptedHosts,
  statusReply,
} from '../scripted-hosts.fixture.js'
import { RECORD, RESTORED_REVISION, type RestoreOptions, restoring } from './restore.fixture.js'

const COMMIT = /as committed/
const ROLL_BACK = /^roll back/
const UNPROTECT = /snapshot in use/

describe('a restore', () => {
  it('finishes each step on all hosts before the next one, and stops the leader last', async () => {
    const { start, ran } = restoring()
    await start()
    expect(ran(/-member|new data|old |record the restore|start the|release|^protect/)).toEqual([
      ...onAll('build the new data'),
      '1 protect the snapshot',
      ...onAll('before-member', 'record the restore as begun'),
      ...[2, 3, 1].map((host) => `${host} stop the old member`),
      ...onAll('rename the old data directory', 'start the new member without clients', 'release'),
      ...onAll('record the restore as committed', 'start the restored member', 'after-member'),
      ...onAll('record the restore as done'),
    ])
  })

  it.each([
    ['build the new data', /before-member/],
    ['before-member', /as begun/],
    ['record the restore as begun', /stop the old/],
    ['stop the old member', /rename the old/],
    ['rename the old data directory', /without clients/],
    ['record the restore as committed', /start the restored/],
    ['start the restored member', /as done/],
  ])('goes no further on any host if "%s" fails on one', async (step, next) => {
    const { start, ran } = restoring(answering(new RegExp(`^2 ${step}`)))
    await expect(start()).rejects.toThrow('failed')
    expect(ran(next)).toEqual([])
  })

  it.each([
    [true, []],
    [false, ['--skip-hash-check']],
  ])('raises the revision, and skips the hash check only without a hash (%s)', async (hasHash, more) => {
    const { start, argsOf } = restoring(undefined, { record: { snapshot: { ...RECORD.snapshot, hasHash } } })
    await start()
    expect(argsOf(/build/)[0]!.filter((arg) => /^--(?:bump|mark|skip)/.test(arg))).toEqual([
      '--bump-revision=1000000000',
      '--mark-compacted',
      ...more,
    ])
  })

  it('builds the data again with a larger raise if the stopped members were much further ahead', async () => {
    const { start, argsOf } = restoring(answering(/^2 rename/, { stdout: '900000000\n' }))
    await start()
    expect(argsOf(/build/).slice(3)).toEqual(
      Array(3).fill(expect.arrayContaining(['--bump-revision=2000000000'])),
    )
  })

  it('does not test the snapshot a second time, and deletes its copies once clients are served', async () => {
    const { start, ran } = restoring()
    await start()
    expect(ran(/again|copies|after-member/)).toEqual([...onAll('after-member'), '1 delete the copies'])
  })

  it('repeats the test for an unexpected raise, but never while that host has new data', async () => {
    const { start, ran } = restoring(undefined, { record: { oldRevision: '900000000' } })
    await start()
    expect(ran(/again|new data/)).toEqual([
      '1 delete the new data',
      '1 test the snapshot again',
      ...onAll('build the new data'),
    ])
  })

  it('waits for a restored member that loads its data for longer than health-timeout', async () => {
    let polls = 0
    const loading: Script = ({ what }) =>
      what === 'inspect etcd'
        ? { stdout: `ActiveState=${++polls > 6 ? 'active' : 'activating'}\nSubState=start\n` }
        : undefined
    const { context, ran } = restoring(loading, {
      record: { snapshot: { ...RECORD.snapshot, size: 2 ** 30 } },
    })
    const plan = { ...context.plan, stages: [{ kind: 'verify', items: ALL } as const] }
    await startRestoredMembers(ALL, { ...context, plan })
    expect([polls, ran(/after-member/)]).toEqual([9, onAll('after-member')])
  })

  it('commits last on a host that leaves the cluster, and disables its service', async () => {
    const { start, ran, argsOf } = restoring(undefined, { leaving: 1 })
    await start()
    expect(ran(COMMIT).map((call) => call[0])).toEqual(['2', '3', '1'])
    expect(argsOf(/start the restored/).map((args) => args.slice(-2))).toEqual(
      ['disable', 'enable', 'enable'].map((mode) => [mode, RECORD.token]),
    )
  })
})

describe('the trial start of restored members', () => {
  const status =
    (header: object, more: object = {}): Script =>
    (call) =>
      call.host === 2 && call.what === 'endpoint status'
        ? statusReply(call, more, { revision: RESTORED_REVISION, ...header })
        : undefined
  const hash =
    (hosts: readonly number[]): Script =>
    (call) =>
      hosts.includes(call.host) && call.what === 'endpoint hashkv'
        ? hashReply(call, 8, RESTORED_REVISION, RESTORED_REVISION)
        : undefined

  it.each<[string, Script, string, RestoreOptions?]>([
    ['a member exits', answering(/^2 endpoint status/, { code: 22 }), 'etcd exited'],
    ['a member does not join', answering(/^2 endpoint status/), 'did not join the others'],
    ['a member is in another cluster', status({ cluster_id: 0xc2 }), 'cluster c2 instead of c1'],
    ['a member is not in the member list', status({ member_id: 9 }), 'but the hosts run 1, 3, 9'],
    ['a member is at the old revision', status({ revision: 70 }), 'is not above the old one, 70'],
    ['one member has other data', hash([2]), 'hash to 8 instead of 7'],
    ['all members differ from the test restore', hash([1, 2, 3]), 'hash to 8 instead of 7'],
    ['a member lacks a key', answering(/^3 get$/, json({ count: 4 })), 'it has 4 keys'],
    ['a write fails', answering(/^1 put/), 'etcdctl put'],
    ['one member cannot delete', answering(/^3 del/), 'etcdctl del'],
    [
      'the database stays above its quota',
      status({}, { dbSize: 1_000_000 }),
      'the database still holds',
      { contents: { alarms: ['NOSPACE'] } },
    ],
    [
      'a lease cannot be revoked',
      answering(/^3 lease list/, json({ leases: [{ id: 5 }] })),
      '1 of 1 lease could not be revoked',
      { record: { revokesLeases: true } },
    ],
  ])('stops the members and prevents the commit if %s', async (_, script, why, options) => {
    const { start, ran } = restoring(script, options)
    await expect(start()).rejects.toThrow(why)
    expect([ran(/^release/), ran(COMMIT)]).toEqual([onAll('release'), []])
  })

  it.each<[string, Script | undefined, readonly string[], RestoreOptions?]>([
    ['nothing for a clean snapshot', undefined, []],
    ['an alarm', status({}, { errors: ['memberID:2 alarm:CORRUPT'] }), ['1 alarm disarm']],
    [
      'a downgrade',
      status({}, { downgradeInfo: { enabled: true, targetVersion: '3.5.0' } }),
      ['1 downgrade cancel'],
    ],
    [
      'a full database',
      undefined,
      [...onAll('defrag'), '1 alarm disarm'],
      { contents: { sizeBytes: 900_000 } },
    ],
  ])('clears %s, and leaves leases alone', async (_, script, calls, options) => {
    const { start, ran } = restoring(script, options)
    await start()
    expect(ran(/^(?:alarm|downgrade|defrag|lease)/)).toEqual(calls)
  })
})

describe('a restore that fails before its commit', () => {
  const undone = async (script: Script, isCancelled = false) => {
    const run = restoring(script)
    const error = await run.start().catch((thrown: unknown) => thrown)
    if (isCancelled) run.cancel()
    return { ...run, error: (await undoRestore(run.context, error)) as Error }
  }

  it('puts the old data back and starts only the members that ran, even after a cancel', async () => {
    const { ran, argsOf, error } = await undone(answering(/^2 stop the old/), true)
    expect(argsOf(ROLL_BACK).map((args) => args.slice(-3))).toEqual(
      ['start', 'start', ''].map((start) => [RECORD.suffix, start, '']),
    )
    expect(ran(/in use|after-member/)).toEqual(onAll('record the snapshot in use', 'after-member'))
    expect(error.message).toContain('the old data is back in place, and')
  })

  it('reports a host that cannot be rolled back, and keeps the snapshot protected', async () => {
    const { ran, error } = await undone(answering(/^2 (?:stop the old|roll back)/))
    expect(error).toMatchObject({ facts: { kinds: ['restore-unfinished'] } })
    expect(error.message).toContain(`except on ${w.names[1]}`)
    expect(ran(UNPROTECT)).toEqual([])
  })

  it('runs after-member only for the members whose before-member succeeded', async () => {
    const { ran, error } = await undone(answering(/^2 before-member/))
    expect(ran(/after-member/)).toEqual(['1 after-member'])
    expect(error.message).toContain('no member was stopped')
  })
})

describe('cancel-restore', () => {
  const cancelling = (script: Script = () => undefined) => {
    const hosts = scriptedHosts([script])
    const host = w.but(w.runningHost, { unfinishedRestore: RECORD })
    const observed = w.observedState(w.hostsOf(host, host, host))
    const items = ALL.map((item) => ({ ...item, starts: true }))
    return { ...hosts, done: cancelRestore(items, { ...hosts.context, observed }) }
  }
  const recordOnThird = (phase: string): Script =>
    answering(/^3 inspect the directories/, { stdout: `record\t${JSON.stringify({ ...RECORD, phase })}\n` })

  it('removes the records only after every host has its old data back', async () => {
    const { done, argsOf, ran } = cancelling(recordOnThird('begun'))
    await done
    expect(argsOf(ROLL_BACK).map((args) => args.slice(-3))).toEqual([
      ...Array(3).fill([RECORD.suffix, 'start', 'keep']),
      ...Array(3).fill([RECORD.suffix, '', '']),
    ])
    expect(ran(/after-member/)).toEqual(onAll('after-member'))
  })

  it('touches no host if one has committed since the plan', async () => {
    const { done, ran } = cancelling(recordOnThird('committed'))
    await expect(done).rejects.toThrow('has committed it since')
    expect(ran(ROLL_BACK)).toEqual([])
  })

  it('keeps all records if one host cannot be rolled back', async () => {
    const { done, argsOf } = cancelling(answering(/^2 roll back/))
    await expect(done).rejects.toThrow('not cancelled on all hosts')
    expect(argsOf(ROLL_BACK).map((args) => args.at(-1))).toEqual(['keep', 'keep', 'keep'])
  })
})
