import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import { reportOf } from '../support/findings.js'
import { HOSTS, mainPids, type Rollable } from '../support/roll-faults.js'

/** What the report of a failed rolling change contains, with members as host numbers. */
export interface ReportedFailure {
  /** The member at which the change stopped. */
  readonly member: number
  readonly what: string
  readonly why: string
  /** What became of that member and of the others. */
  readonly state: string
  readonly rolled: readonly number[]
  readonly reverted: number | undefined
  readonly untouched: readonly number[]
}

export const reportedFailure = ({ name }: Pick<Rollable, 'name'>, result: RunResult): ReportedFailure => {
  const { failed, failure, roll } = reportOf(result)
  expect(roll, `no roll has begun: ${failure}`).not.toBeNull()
  const hostsIn = (names: readonly (string | undefined)[] = []): readonly number[] =>
    HOSTS.filter((host) => names.includes(name(host)))
  return {
    member: hostsIn([failed?.where])[0] ?? 0,
    what: failed?.what ?? '',
    why: failed?.why ?? '',
    state: failed?.state ?? '',
    rolled: hostsIn(roll?.rolled),
    reverted: hostsIn([roll?.reverted])[0],
    untouched: hostsIn(roll?.untouched),
  }
}

/** Returns the hosts whose etcd was restarted. */
export const changedSince = async (lab: Lab, before: readonly string[]): Promise<readonly number[]> =>
  (await mainPids(lab)).flatMap((pid, at) => (pid === before[at] ? [] : [at + 1]))
