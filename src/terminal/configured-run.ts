/** Runs an operation on a cluster in etcd-clusters.yml outside CI: finds keys, and asks before a change. */
import { assumedState } from '../cluster/request.js'
import type { Source } from '../inputs/source.js'
import { performOperation } from '../run/operations.js'
import { ANY_CLUSTER_ID, type Approval, mayNeedApproval, performAfterApproval } from './approval.js'
import { type KeySearchOptions, readWithFoundKeys } from './found-inputs.js'
import { processPrompt } from './question.js'

export interface ConfiguredJob extends KeySearchOptions, Pick<Approval, 'clusterName' | 'start'> {
  /** True with `--yes`. */
  readonly isApproved: boolean
}

export const performOnConfiguredCluster = async (job: ConfiguredJob): Promise<void> => {
  const { source, isApproved, start } = job
  const { setByInvocation } = source
  // The placeholder passes input validation. The user types the real ID at the prompt.
  const asksForId =
    !isApproved && source.read('operation') === 'destroy' && !setByInvocation.includes('confirm')
  const read: Source['read'] = (name) =>
    asksForId && name === 'confirm' ? ANY_CLUSTER_ID : source.read(name)
  const { inputs, log } = await readWithFoundKeys({ ...job, source: { ...source, read } })
  if (isApproved || !mayNeedApproval(assumedState(inputs.request, inputs.overrides), setByInvocation))
    return performOperation(start(inputs, log))
  return performAfterApproval(inputs, { ...job, ci: log, setByInvocation, prompt: processPrompt() })
}
