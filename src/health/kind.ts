/**
 * The kinds of health rules and their findings. They are released names (docs/health-rules.md).
 *
 * A warning of a `risk` kind lasts until someone acts, and leads to an outage, lost data or exposed data.
 * It therefore opens the alert issue. Other warnings describe events that pass, or what the user has chosen.
 */
const KINDS = {
  alarm: 'other',
  authentication: 'other',
  boot: 'risk',
  certificates: 'risk',
  'client-port': 'other',
  clock: 'risk',
  cluster: 'other',
  'cluster-version': 'other',
  data: 'other',
  'data-missing': 'other',
  'database-full': 'risk',
  'disk-full': 'risk',
  down: 'other',
  endpoints: 'other',
  'failed-proposals': 'other',
  'failed-requests': 'other',
  'file-descriptors': 'risk',
  'free-pages': 'other',
  frozen: 'other',
  latency: 'other',
  leader: 'other',
  'leader-changes': 'other',
  maintenance: 'other',
  members: 'other',
  'no-tls': 'risk',
  'peer-link': 'risk',
  raft: 'risk',
  'recent-outage': 'other',
  recovered: 'other',
  restarts: 'other',
  'restore-unfinished': 'risk',
  settings: 'risk',
  'slow-disk': 'other',
  'slow-link': 'other',
  'slow-requests': 'other',
  status: 'other',
  stopped: 'risk',
  term: 'other',
  tls: 'other',
  unchecked: 'risk',
  unread: 'other',
} as const satisfies Record<string, 'risk' | 'other'>

export type HealthKind = keyof typeof KINDS

export const HEALTH_KINDS = Object.keys(KINDS) as readonly HealthKind[]

export const RISK_KINDS = HEALTH_KINDS.filter((kind) => KINDS[kind] === 'risk')
