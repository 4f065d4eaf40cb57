/** The guards and the rollback of the operations `restore` and `restore-keys`. */
import { Readable } from 'node:stream'
import { describe, expect, it, vi } from 'vitest'
import type { RestoreContext } from '../../src/apply/restore-state.js'
import * as restoreStages from '../../src/apply/stages/restore.js'
import type { RestoreRecord } from '../../src/cluster/data/restore-record.js'
import type { ChosenSnapshot } from '../../src/cluster/data/snapshots.js'
import type { Desired } from '../../src/cluster/desired.js'
import { NO_KEYS, sampleWithKey } from '../../src/cluster/keys/keys.js'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import { Failure } from '../../src/failure.js'
import * as hostRestore from '../../src/host/restore.js'
import * as scratchMember from '../../src/host/scratch-member.js'
import * as compareKeys from '../../src/observe/compare-keys.js'
import * as keys from '../../src/observe/keys.js'
import * as scratch from '../../src/run/restore/scratch.js'
import * as source from '../../src/run/restore/source.js'
import { withAlarms, IDS } from '../cluster/answers.fixture.js'
import { deploy, readWith } from '../inputs/setting.js'
import { changed, cluster as serving, statuses } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { contents, OLD_ID, situation, snapshot } from '../plan/restore/fixtures.js'
import { ALL_LOCKS, expecting, fakeCluster, STALE } from './operation.fixture.js'

const { restoreRequest: asked, desired, observed: withOldData } = situation()

const restorable = (observed = withOldData) => {
  const cluster = fakeCluster(observed)
  const hosts = { snapshot, record: undefined as RestoreRecord | undefined }
  const choose = vi.fn<source.ChooseSource>(() =>
    Promise.resolve({
      snapshot: hosts.snapshot,
      copyToHosts: async () => {},
      protectFromDeletion: async () => {},
    }),
  )
  vi.spyOn(source, 'prepareSource').mockResolvedValue(choose)
  vi.spyOn(hostRestore, 'readRestoreHostFacts').mockImplementation(({ member }) =>
    Promise.resolve({ ...situation({ records: [hosts.record] }).hostFacts[0]!, member }),
  )
  vi.spyOn(scratchMember, 'withScratchDir').mockImplementation((_, work) => work('/scratch'))
  const open = vi.spyOn(scratch, 'withScratchMember')
  open.mockImplementation((_run, _site, _snapshot, work) => work({ contents } as never))
  const undo = vi.spyOn(restoreStages, 'undoRestore').mockImplementation((_, error) => Promise.resolve(error))
  vi.spyOn(compareKeys, 'countRestoreLoss').mockResolvedValue({ ok: false, reason: 'no answer' })
  vi.spyOn(compareKeys, 'scanForClients').mockImplementation(() => Readable.from([]).iterator() as never)

  const restore = (change: Partial<Desired> = {}, confirm = OLD_ID) =>
    cluster.perform({
      operation: 'restore',
      certificates: desired.certificates,
      restore: { ...asked, confirm },
      ...change,
    })
  /** Makes the run fail in the call of the executors that includes this stage. */
  const failAt = (stage: string): void => {
    cluster.onApply = ({ kinds }) => {
      if (kinds.some((kind) => kind === stage)) throw new Failure({ what: `${stage} failed` })
    }
  }
  /** Returns the approved digest of a restore whose record the hosts then have in this phase. */
  const interruptIn = async (phase: RestoreRecord['phase']): Promise<string> => {
    const { planDigest = '' } = await restore({ mode: 'plan' })
    failAt('restore-stop')
    await expect(restore({ expectPlan: planDigest })).rejects.toThrow('restore-stop failed')
    const { record } = (cluster.applied.pop()!.context as RestoreContext).restore
    hosts.record = { ...record, phase, suffix: 'removed-1', wasRunning: true }
    cluster.observed = w.observedState(w.hostsOf(w.readyHost, w.readyHost, w.readyHost))
    return planDigest
  }
  return { cluster, hosts, restore, failAt, interruptIn, choose, open, undo }
}

describe('a restore', () => {
  it('changes and locks nothing in plan mode', async () => {
    const { cluster, restore } = restorable()
    await restore({ mode: 'plan' })
    expect([cluster.applied, cluster.everLocked.size]).toEqual([[], 0])
  })

  it.each([
    ['the plan is not the approved one', { expectPlan: STALE }, OLD_ID, 'expect-plan'],
    ['confirm is not set', {}, '', 'but the hosts hold data'],
    ['confirm names another cluster', {}, 'c0ffee', 'is set to cluster c0ffee'],
    ['the cluster is not the expected one', expecting({ expectClusterId: 'c0ffee' }), OLD_ID, 'c0ffee'],
  ])('changes nothing if %s', async (_, change, confirm, error) => {
    const { cluster, restore } = restorable()
    await expect(restore(change, confirm)).rejects.toThrow(error)
    expect(cluster.applied).toEqual([])
  })

  it.each<readonly [string, Partial<HostObserved>, string]>([
    ['has an unconfirmed change', { unconfirmed: true }, 'unconfirmed'],
    [
      "would take another etcd's directory",
      { otherRunningEtcds: [{ pid: 7, unit: 'other.service', argv: ['etcd', '--data-dir=/var/lib/etcd'] }] },
      'whose directory or ports etcd.service would take',
    ],
    ['runs in a container', { container: 'the container etcd' }, 'cannot stop and start'],
  ])('changes nothing if a member %s', async (_, first, error) => {
    const { cluster, restore } = restorable(situation({ first }).observed)
    await expect(restore()).rejects.toThrow(error)
    expect(cluster.applied).toEqual([])
  })

  it('changes nothing if the snapshot is from a newer etcd', async () => {
    const { cluster, hosts, restore, open } = restorable()
    hosts.snapshot = { ...snapshot, minor: '3.7', release: '3.7.1' }
    await expect(restore()).rejects.toThrow('3.7')
    expect([cluster.applied, open.mock.calls]).toEqual([[], []])
  })

  it.each([true, false])(
    'tests the snapshot first, with its checksum if it has one (%s)',
    async (hasHash) => {
      const { cluster, hosts, restore, open } = restorable()
      hosts.snapshot = { ...snapshot, hasHash } satisfies ChosenSnapshot
      open.mockRejectedValue(new Failure({ what: 'etcd cannot read it' }))
      await expect(restore()).rejects.toThrow('etcd cannot read it; nothing was changed')
      expect([cluster.applied, open.mock.calls[0]![2].skipHash]).toEqual([[], !hasHash])
    },
  )

  it('has all certificates signed first, so that a failing ca-sign-command changes nothing', async () => {
    const { cluster } = restorable(w.freshState)
    const { issuer, commands } = readWith({ ...deploy, 'ca-key': '', 'ca-sign-command': 'false' })
    const request = { ...desired, restore: { ...asked, confirm: '' } }
    await expect(cluster.perform(request, { issuer: issuer!, commands })).rejects.toThrow('ca-sign-command')
    expect(cluster.applied).toEqual([])
  })

  it('is rolled back under the locks if it fails before the commit', async () => {
    const { cluster, restore, failAt, undo } = restorable()
    failAt('restore-prove')
    await expect(restore()).rejects.toThrow('restore-prove failed')
    expect(cluster.applied).toMatchObject([{ locks: ALL_LOCKS }])
    expect(cluster.applied[0]!.kinds).not.toContain('restore-commit')
    expect(undo).toHaveBeenCalledOnce()
    const { restore: state } = undo.mock.calls[0]![0]
    expect(state.hasBegun).toBe(false)
    expect(cluster.secrets).toContain(state.source!.trialPems()[2])
  })

  it('is not rolled back once it may be committed', async () => {
    const { restore, failAt, undo } = restorable()
    failAt('restore-commit')
    await expect(restore()).rejects.toThrow('the restore is unfinished')
    expect(undo).not.toHaveBeenCalled()
  })

  it('fails if the old cluster answers its final health check', async () => {
    await expect(restorable().restore()).rejects.toThrow(`wrong cluster: found ${OLD_ID}`)
  })
})

describe.each(['begun', 'committed'] as const)('a restore that was interrupted when it was %s', (phase) => {
  it('continues with the digest that was approved for it, but with no other', async () => {
    const { cluster, restore, interruptIn, failAt } = restorable()
    const expectPlan = await interruptIn(phase)
    await expect(restore({ expectPlan: STALE })).rejects.toThrow('expect-plan')
    await restore({ mode: 'plan' })
    expect(cluster.applied).toEqual([])
    failAt('restore-open')
    await expect(restore({ expectPlan })).rejects.toThrow('restore-open failed')
  })

  it('needs a new approval for other settings', async () => {
    const { cluster, restore, interruptIn } = restorable()
    const expectPlan = await interruptIn(phase)
    const etcd = { ...w.desired.etcd, args: [{ name: 'heartbeat-interval', value: '150' }] }
    await expect(restore({ expectPlan, etcd })).rejects.toThrow('expect-plan')
    expect(cluster.applied).toEqual([])
  })
})

describe('a restore that was interrupted before its commit', () => {
  it('asks for the same snapshot, and rolls the earlier run back too if it fails', async () => {
    const { restore, interruptIn, choose, undo } = restorable()
    await interruptIn('begun')
    await expect(restore()).rejects.toThrow('restore-stop failed')
    expect(choose.mock.lastCall?.[1].earlierChoice).toEqual(snapshot)
    expect(undo.mock.lastCall?.[0].restore.hasBegun).toBe(true)
  })

  it('needs a new approval for another snapshot', async () => {
    const { hosts, restore, interruptIn } = restorable()
    const expectPlan = await interruptIn('begun')
    hosts.snapshot = { ...snapshot, sha256: 'cd' }
    await expect(restore({ expectPlan })).rejects.toThrow('expect-plan')
  })
})

describe('restore-keys', () => {
  const withKeysMissing = () => {
    const state = { dbSize: 1 << 20, raft: { term: '2', index: '40' } }
    const cluster = { ...serving, statuses: statuses().map((status) => ({ ...status, ...state })) }
    const { restore, ...rest } = restorable(changed({}, { cluster }))
    vi.spyOn(keys, 'servingMemberKeysIn').mockResolvedValue({} as never)
    vi.spyOn(keys, 'countKeysInRanges').mockResolvedValue([])
    vi.spyOn(compareKeys, 'surveyPrefixes').mockResolvedValue([
      {
        prefix: '/a/',
        same: NO_KEYS,
        different: NO_KEYS,
        leased: NO_KEYS,
        expired: NO_KEYS,
        added: 0,

        missing: sampleWithKey(NO_KEYS, '/a/1'),
        writes: new Map([['/a/1', '0']]),
        bytes: 9,
        sha256: 'aa',
      },
    ])
    const restoreKeys = (change: Partial<Desired> = {}, confirm = '') =>
      restore({ operation: 'restore-keys', restore: { ...asked, confirm, keys: ['/a/'] }, ...change })
    return { ...rest, restoreKeys }
  }

  it('writes and locks nothing in plan mode, and then applies that plan under the locks', async () => {
    const { cluster, restoreKeys, open } = withKeysMissing()
    const { planDigest = '' } = await restoreKeys({ mode: 'plan' })
    expect([cluster.applied, cluster.everLocked.size]).toEqual([[], 0])
    await restoreKeys({ expectPlan: planDigest })
    expect(cluster.applied).toMatchObject([{ kinds: ['write-keys', 'verify'], locks: ALL_LOCKS }])
    expect(open.mock.lastCall?.[2].skipHash).toBe(false)
  })

  it.each([
    ['the plan is not the approved one', { expectPlan: STALE }, '', 'expect-plan'],
    ['confirm names another cluster', {}, 'c0ffee', 'is set to cluster c0ffee'],
    [
      'the cluster is not the expected one',
      expecting({ expectClusterId: 'c0ffee' }),
      '',
      'different cluster',
    ],
  ])('writes nothing if %s', async (_, change, confirm, error) => {
    const { cluster, restoreKeys } = withKeysMissing()
    await expect(restoreKeys(change, confirm)).rejects.toThrow(error)
    expect(cluster.applied).toEqual([])
  })

  it('fails if the cluster is not healthy afterwards', async () => {
    const { cluster, restoreKeys } = withKeysMissing()
    cluster.answers = withAlarms({ memberId: IDS[1]!, alarm: 'NOSPACE' })
    await expect(restoreKeys()).rejects.toThrow('the cluster is not healthy')
  })
})
