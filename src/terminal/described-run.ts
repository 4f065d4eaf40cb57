/** A run for a cluster of etcd-clusters.yml outside CI: it finds its keys, and asks before a change. */
import type { Source } from '../inputs/source.js'
import { performOperation } from '../run/operations.js'
import { ANY_CLUSTER_ID, type Approval, mayNeedApproval, performAfterApproval } from './approval.js'
import { type KeyReading, readWithFoundKeys } from './found-inputs.js'
import { promptOfProcess } from './question.js'

export interface DescribedJob extends KeyReading, Pick<Approval, 'clusterName' | 'start'> {
  /** True with `--yes`. */
  readonly isApproved: boolean
}

export const performDescribed = async (job: DescribedJob): Promise<void> => {
  const { source, isApproved, start } = job
  const { given } = source
  // The person types the real value later.
  const asksForId = !isApproved && source.read('operation') === 'destroy' && !given.includes('confirm')
  const read: Source['read'] = (name) =>
    asksForId && name === 'confirm' ? ANY_CLUSTER_ID : source.read(name)
  const { inputs, log } = await readWithFoundKeys({ ...job, source: { ...source, read } })
  if (isApproved || !mayNeedApproval(inputs.desired, given))
    return performOperation(start(inputs, log), inputs.desired)
  return performAfterApproval(inputs, { ...job, ci: log, given, prompt: promptOfProcess() })
}
