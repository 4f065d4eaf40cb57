import type { ServiceFact } from '../cluster/facts/service.js'
import type { ExitReason } from '../etcd/exit-reason.js'

type UnitState = Omit<ServiceFact, 'unit'>

/** Checks whether a service was stopped by hand or never started. */
export const isStoppedCleanly = ({ activeState, result }: UnitState): boolean =>
  activeState === 'inactive' && (result === 'success' || result === '')

/** Also true in the middle of a start, if the service is in a crash loop. */
export const hasCrashed = ({ activeState, subState, restarts }: UnitState): boolean =>
  activeState === 'failed' ||
  subState.startsWith('auto-restart') ||
  (activeState === 'activating' && restarts > 1)

export const exitClause = ({ ended, fatalMessage }: ExitReason): string =>
  fatalMessage === '' ? ended : `${ended} (${fatalMessage})`

/** Explains why a member's service is not running; empty if neither systemd nor the journal has a reason. */
export const describeServiceDown = (
  member: string,
  serviceName: string,
  state: UnitState,
  exit?: ExitReason,
): string => {
  const unit = `${serviceName}.service on ${member}`
  if (state.loadState === 'not-found') return `there is no ${unit}`
  if (state.loadState === 'masked') return `${unit} is masked`
  const since = state.downSince === undefined ? '' : ` since ${state.downSince}`
  if (isStoppedCleanly(state)) return `${unit} is stopped${since && ` (${since.trim()})`}`
  return exit?.ended ? `etcd on ${member} ${exitClause(exit)}${since}` : ''
}

export const isEnabledAtBoot = ({ unitFileState }: UnitState): boolean =>
  ['enabled', 'generated'].includes(unitFileState)
