/** Adds the work that only a run on the user's own machine has. */
import type { Ci } from '../ci/port.js'
import type { Inputs } from '../inputs/read.js'
import type { Run, TerminalHooks } from '../run/run.js'
import { type Invocation, workflowKeyCheck } from './workflow-key.js'

type Start = (inputs: Inputs, ci: Ci) => Run

/** Calls `work` with a version of `start` whose runs have the hooks. A plan and its deploy share them. */
export const withTerminalHooks = async (
  job: Invocation & { readonly ci: Ci; readonly start: Start },
  work: (start: Start) => Promise<void>,
): Promise<void> => {
  const { checkNewHosts, warnings } = workflowKeyCheck(job)
  const terminal: TerminalHooks = {
    checkNewHosts,
    afterBootstrap: async ({ ci }) => {
      const { recordBootstrap } = await import(/* webpackChunkName: "init" */ './record-bootstrap.js')
      await recordBootstrap(job.source, ci)
    },
  }
  try {
    await work((inputs, ci) => ({ ...job.start(inputs, ci), terminal }))
  } finally {
    // These come last, so that a long recovery does not scroll them out of sight.
    for (const warning of warnings.values()) job.ci.warning(warning)
  }
}
