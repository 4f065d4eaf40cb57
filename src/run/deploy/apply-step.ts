import { applyStages, removeAbandonedFiles } from '../../apply/apply-stages.js'
import type { Site } from '../../host/site.js'
import type { ReadyPlan } from '../../plan/plan.js'
import type { Stage } from '../../plan/stage.js'
import { userCallOptions } from '../certificates/client-tls.js'
import { createApplyContext, type StepContext } from '../context/context.js'
import { signCertificatesInAdvance } from '../context/file-provider.js'
import type { Run } from '../run.js'
import { credentialsFor } from './credentials.js'
import { withSandboxRatings } from './sandbox.js'

export interface StepToApply extends StepContext {
  readonly plan: ReadyPlan
  /** The stages of `plan` that come before the next observation. */
  readonly stages: readonly Stage[]
  /** The members as they were observed. `sites` has the layouts that the step gives them. */
  readonly sitesBefore: readonly Site[]
  /** The work of the stage `verify`. */
  readonly verify: () => Promise<void>
}

/** Removes what killed runs have left, and applies a step of `deploy` or `defrag`. Throws Failure. */
export const applyStep = async (run: Run, step: StepToApply): Promise<void> => {
  const { plan, stages, sitesBefore, verify, ...hosts } = step
  const credentials = await credentialsFor(run, stages, hosts.unchangedState)
  const callOptions = (site: Site) => userCallOptions(run, site)
  const context = { ...createApplyContext(run, plan, hosts), verify, credentials, callOptions }
  await removeAbandonedFiles(context)
  await signCertificatesInAdvance(run, stages, context)
  await withSandboxRatings(run, stages, { before: sitesBefore, after: hosts.sites }, () =>
    applyStages(run.desired.operation === 'defrag' ? 'defrag' : 'deploy', stages, context),
  )
}
