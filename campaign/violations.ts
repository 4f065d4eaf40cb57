/** The invariant violations that the campaign detects, by the name of their check. */
export const CHECKERS = {
  'lost-write': 'an acknowledged write is missing, although no restore gave it up',
  revision: 'a revision is not above the one before',
  watch: 'a watch has missed an event, or got one out of order',
  linearizable: 'the reads and writes of a key have no order that explains them',
  'equal-data': 'members hold different data',
  quorum: 'two members were down at once, or writes stopped, and no fault explains it',
  'old-members': 'a member counts other members for its quorum than the member list has',
  replaced: 'a member was replaced, although it had its data',
  'point-of-no-return': 'a minor upgrade became final although stop-after was set',
  'stage-limit': 'more members have the new version than stop-after allows',
  revert: 'a host did not bring its member back after the runner had died',
  dependents: 'a unit that depends on etcd does not run',
  'job-done': 'a run passed, but the cluster is not what was asked for, or the next plan is not empty',
  'false-green': 'a run passed that had to fail',
  backup: 'a backup cannot be restored, or lacks a write',
  stuck: 'neither the same job nor its advice leads to a run that passes',
  endless: 'a run did not end within five minutes',
  'piled-up': 'runs have left something on a host',
  'foreign-file': 'a file of another program was deleted or overwritten',
  'stalled-client': 'a run that only reads the cluster held up writes',
} as const

export type CheckerName = keyof typeof CHECKERS

/** The checks whose failures a chain can continue after. */
export const IGNORABLE: readonly string[] = [
  'dependents',
  'piled-up',
  'stalled-client',
] satisfies CheckerName[]

/** An invariant violation, which ends the chain. Any other error comes from the campaign or its machine. */
export class Violation extends Error {
  readonly checker: CheckerName

  constructor(checker: CheckerName, evidence: string) {
    super(`${CHECKERS[checker]}: ${evidence}`)
    this.checker = checker
  }
}

/** Throws a Violation with the first of `found`, if there is any. */
export const assertNone = (checker: CheckerName, found: readonly string[]): void => {
  if (found.length > 0)
    throw new Violation(
      checker,
      `${found.slice(0, 5).join('; ')}${found.length > 5 ? ` (${found.length} in all)` : ''}`,
    )
}
