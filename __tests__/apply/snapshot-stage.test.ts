import { afterEach, expect, it, vi } from 'vitest'
import type { ApplyContext } from '../../src/apply/context.js'
import * as snapshots from '../../src/apply/snapshot.js'
import { takePlannedSnapshots } from '../../src/apply/stages/snapshot.js'
import * as etcdctl from '../../src/host/etcdctl.js'
import * as source from '../../src/observe/snapshot-source.js'
import { makeActivityReporter } from '../../src/time/live.js'
import { siteOf } from '../host/site.js'
import * as w from '../plan/fixtures.js'

afterEach(() => void vi.restoreAllMocks())

const [FIRST = '', ...OTHERS] = w.names

/** Takes the backup at the end of a restore whose trial start had these members. */
const backUpAfterRestore = async (tried: readonly string[]) => {
  const compare = vi.spyOn(source, 'compareSnapshotSource').mockResolvedValue({ matching: w.names } as never)
  vi.spyOn(etcdctl, 'runEtcdctl').mockResolvedValue({ code: 0, stdout: '', stderr: '' })
  vi.spyOn(snapshots, 'readStatusOn').mockResolvedValue({ ok: true, value: { dbSize: 1 } } as never)
  const take = vi
    .spyOn(snapshots, 'takeSnapshot')
    .mockResolvedValue({ member: FIRST, comparedWith: OTHERS, unchecked: [] } as never)
  const details: string[] = []
  const context = {
    desired: { ...w.desired, operation: 'restore' },
    observed: w.observedState(w.members.map(w.runningHost)),
    plan: { stages: [{ kind: 'restore-prove', items: tried.map((member) => ({ member })) }] },
    hosts: w.members.map((member) => ({
      member,
      currentMember: member,
      site: siteOf({ member: member.name }),
    })),
    cleanupSites: [],
    fileProvider: {},
    startedAt: w.now,
    activity: makeActivityReporter(() => {}),
    record: { snapshot: () => {} },
    notice: () => {},
    detail: (line: string) => details.push(line),
  } as unknown as ApplyContext
  await takePlannedSnapshots([{ member: FIRST, reason: '' }], context)
  expect(take.mock.lastCall?.[1].compared).toMatchObject({ kind: 'same', members: w.names })
  return { details, comparisons: compare.mock.calls.length }
}

const SAME_DATA = `${FIRST} had the same data as ${OTHERS.join(', ')}`

it("reads no keys again after a restore's trial start, and reports when the data was compared", async () =>
  expect(await backUpAfterRestore(w.names)).toEqual({
    details: [`${SAME_DATA} before the restored cluster accepted clients`],
    comparisons: 0,
  }))

it('compares the keys if an earlier run did the trial start', async () =>
  expect(await backUpAfterRestore([])).toEqual({ details: [SAME_DATA], comparisons: 1 }))
