import { withLayouts } from '../../cluster/request.js'
import { type FailureFacts, kindsOf, advisedRun } from '../../failure.js'
import type { Site } from '../../host/site.js'
import { observe } from '../../observe/observe.js'
import { describeFinding, findingsAsProblems } from '../../plan/blocked.js'
import { recoveryOptions } from '../../plan/recovery/lost-quorum.js'
import { startedByDeploy } from '../../plan/recovery/stopped.js'
import type { Run } from '../run.js'

/** Observes the members' data, and returns the ways to regain the quorum as facts for a failure. */
export const lostQuorumAdvice = async (
  { desired, startedAt, progress: { hostsDenyingLogin = [] } }: Run,
  sites: readonly Site[],
  { each = [], kinds = [] }: FailureFacts,
): Promise<Partial<FailureFacts>> => {
  const members = desired.members.filter(({ name }) => sites.some(({ member }) => member === name))
  const observed = await observe({ ...desired, members }, sites)
  const started = startedByDeploy(withLayouts(desired), observed, startedAt)
  if (started.length > 0) {
    return {
      next: `the deploy operation starts ${started.join(', ')} with the data that is there`,
      nextRun: advisedRun('deploy'),
    }
  }
  const options = recoveryOptions(withLayouts(desired), observed)
  if (options.length === 0) return {}
  // The options would treat these members as lost, and a rebuild without them risks a split brain.
  const unread = hostsDenyingLogin.filter((name) => !members.some((member) => member.name === name))
  if (unread.length > 0) {
    return {
      next: `restore the SSH login on ${unread.join(', ')}, and run again: a host that answers may still have its data, so do not treat it as lost; see docs/lost-quorum.md`,
      nextRun: undefined,
    }
  }
  return {
    each: [...each, ...options.map(describeFinding)],
    problems: findingsAsProblems(options),
    kinds: [...kinds, ...kindsOf(options)],
  }
}
