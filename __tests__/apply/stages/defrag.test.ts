import { describe, expect, it } from 'vitest'
import { compactHistory, disarmNoSpaceAlarm } from '../../../src/apply/stages/defrag.js'
import { convergedState, names } from '../../plan/fixtures.js'
import { type Answer, hostsThat } from '../context.fixture.js'
import {
  ALL,
  answering,
  FAILS,
  json,
  type Script,
  scriptedHosts,
  statusReply,
} from '../scripted-hosts.fixture.js'

/**
 * Compacts a cluster at `revision`, whose members all give `answer`. Returns the member and revision of each
 * request.
 */
const compactAt = async (revision: string, answer: Answer = {}): Promise<readonly string[]> => {
  const asked: string[] = []
  const { context } = hostsThat((member, { args = [] }) => {
    asked.push(`${member} ${args.find((word) => /^\d+$/.test(word))}`)
    return answer
  })
  const cluster = convergedState.cluster!
  const statuses = names.map((member) => ({
    member,
    revision,
    version: '',
    storageVersion: '',
    isLeader: false,
  }))
  await compactHistory(
    names.map((member) => ({ member, reason: '' })),
    { ...context, observed: { ...convergedState, cluster: { ...cluster, statuses } } },
  )
  return asked
}

describe('a compaction', () => {
  it('sends each member a higher revision than the previous one, because etcd waits only for a new compaction', async () => {
    expect(await compactAt('100')).toEqual([`${names[0]} 98`, `${names[1]} 99`, `${names[2]} 100`])
  })

  it('never requests a revision below 1', async () => {
    expect(await compactAt('1')).toEqual([`${names[2]} 1`])
  })

  it('continues if an earlier run has already compacted the revision', async () => {
    const stderr = 'Error: etcdserver: mvcc: required revision has been compacted\n'
    expect(await compactAt('100', { code: 1, stderr })).toHaveLength(3)
  })

  it('stops at a member that does not confirm it', async () => {
    const compacting = compactAt('100', { code: 1, stderr: 'Error: context deadline exceeded\n' })
    await expect(compacting).rejects.toMatchObject({ facts: { member: names[0] } })
  })
})

describe('the NOSPACE alarm after a defragmentation', () => {
  /** `third` is what the third member reports, or undefined if it does not answer. */
  const disarm = (third: object | undefined, ...scripts: readonly Script[]) => {
    const members: Script = (call) => {
      if (call.what !== 'endpoint status') return json({ ID: 1 })
      return call.host < 3 ? statusReply(call) : third ? statusReply(call, third) : FAILS
    }
    const { context, ran } = scriptedHosts([...scripts, members])
    return { ran, done: disarmNoSpaceAlarm(ALL.slice(0, 1), context) }
  }

  it.each([
    ['is still full', { dbSize: 5000, dbSizeQuota: 5000 }, 'its database still holds'],
    [
      'reports corruption, which the same command would hide',
      { errors: ['memberID:3 alarm:CORRUPT '] },
      'CORRUPT',
    ],
    ['does not answer', undefined, 'it failed'],
  ])('stays raised if another member %s', async (_, third, why) => {
    const { done, ran } = disarm(third)
    await expect(done).rejects.toThrow(why)
    expect(ran(/alarm/)).toEqual([])
  })

  it.each([
    ['alarm disarm', 'was not disarmed'],
    ['put', 'cannot write a key'],
  ])('is not reported as disarmed if %s fails', async (command, why) => {
    await expect(disarm({}, answering(new RegExp(`^1 ${command}`))).done).rejects.toThrow(why)
  })
})
