import { hasServedRead } from './latency.js'
import type { ReportedState } from './verdict.js'

/** Checks whether a member has served a linearizable read, which needs a quorum. False if that is unknown. */
export const hasQuorum = ({ endpoints }: Pick<ReportedState, 'endpoints'>): boolean =>
  endpoints.some(hasServedRead)
