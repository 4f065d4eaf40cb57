import type { Observed } from '../../cluster/observed.js'
import { atCurrentAddress } from '../../etcd/settings/settings.js'
import type { Site } from '../../host/site.js'
import { memberSites } from '../../observe/gateway.js'
import { readAuthentication } from '../../observe/observe.js'
import { type Plan, stepsIn } from '../../plan/plan.js'
import { hostOf } from '../../plan/state/hosts.js'
import { isAuthenticationOn } from '../../plan/warnings/known-changes.js'
import type { Run } from '../run.js'

/**
 * Asks a member whether authentication is on, if `draft` changes the version and no metrics have shown it.
 * The warnings about a release's stricter authentication then appear only where they apply.
 */
export const withAuthenticationStatus = async (
  { desired }: Run,
  sites: readonly Site[],
  observed: Observed,
  draft: Plan,
): Promise<Observed> => {
  const changesVersion = draft.kind === 'ready' && stepsIn(draft).some(({ upgrade }) => upgrade)
  if (!changesVersion || isAuthenticationOn(observed) !== undefined) return observed
  const serving = memberSites(desired, sites).find(({ member }) =>
    observed.cluster?.statuses?.some((status) => status.member === member.name),
  )
  if (serving === undefined) return observed
  const member = atCurrentAddress(serving.member, hostOf(observed, serving.member))
  const { authentication } = await readAuthentication({ ...serving, member })
  return authentication === undefined
    ? observed
    : { ...observed, upgrade: { ...observed.upgrade, authentication } }
}
