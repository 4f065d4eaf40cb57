/** What a run in the model has shown and done. The checker sees nothing else of it. */
import type { Cluster } from './cluster.js'
import type { RunInputs } from './inputs.js'

/** The work of one stage on one host. */
export interface Action {
  readonly stage: string
  readonly host: number
  readonly before: Cluster
  readonly after: Cluster
}

/** The plan that a run made before one of its steps. */
export interface PlanRecord {
  readonly firstScreen: string
  /** True if the plan says that it does not show the whole run. */
  readonly isOpenEnded: boolean
  readonly foreseesRefusal: boolean
  /** The index in `actions` at which its step begins. */
  readonly firstAction: number
}

/** A finding of a refusal, or a message of the kind `warning`. */
export interface Message {
  readonly kind: string
  /** A finding begins with its subject. */
  readonly text: string
  readonly advice?:
    | {
        readonly set?: RunInputs
        readonly asBefore?: readonly string[]
        readonly onlyHosts?: readonly string[]
        readonly isFirst?: true
      }
    | undefined
}

export interface RunRecord {
  readonly inputs: RunInputs
  readonly before: Cluster
  readonly after: Cluster
  readonly actions: readonly Action[]
  readonly plans: readonly PlanRecord[]
  readonly messages: readonly Message[]
  readonly end: 'passed' | 'refused' | 'endless'
}
