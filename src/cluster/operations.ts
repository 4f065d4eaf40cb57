/** The modes of each operation. Those that change hosts have `plan`, which only prints the changes. */
export interface Modes {
  readonly deploy: 'plan' | 'do'
  readonly health: 'do'
  /** `health` that does not wait, and prints only its table. */
  readonly status: 'do'
  /** Finds out why the cluster is full or slow. */
  readonly diagnose: 'do'
  readonly backup: 'plan' | 'do'
  readonly defrag: 'plan' | 'do'
  /** Restarts etcd, or the whole host, one member at a time, and changes no file of etcd. */
  readonly restart: 'plan' | 'do'
  readonly reboot: 'plan' | 'do'
  readonly snapshots: 'do'
  readonly restore: 'plan' | 'do'
  /** Writes single keys into the running cluster. `restore` with the input `restore-keys` selects it too. */
  readonly 'restore-keys': 'plan' | 'do'
  readonly destroy: 'plan' | 'do'
}

export type Operation = keyof Modes
export type Mode = Modes[Operation]

/** An operation's requirements of inputs and hosts, and the contents of its result. */
export interface OperationNeeds {
  /** The hosts that must be reached: all, or as many as possible. */
  readonly hosts: 'all' | 'reachable'
  /** True if it accepts `endpoints`, which the runner queries directly, instead of `hosts`. */
  readonly endpoints: boolean
  /** True if it locks every host. Its plan takes no locks. */
  readonly locks: boolean
  /** True if it signs certificates, and so needs `ca-cert` and, except for a plan, `ca-key`. */
  readonly ca: boolean
  /** True if it configures members, so that their settings are validated before any connection. */
  readonly configuresMembers: boolean
  /** True if its result reports whether hosts were changed. */
  readonly reportsChange: boolean
  /** True if it ends with a health verdict on every endpoint. */
  readonly checksHealth: boolean
}

const HEALTH_CHECK: OperationNeeds = {
  hosts: 'reachable',
  endpoints: true,
  locks: false,
  ca: false,
  configuresMembers: false,
  reportsChange: false,
  checksHealth: true,
}

export const isHealthCheck = (operation: Operation): boolean => OPERATIONS[operation] === HEALTH_CHECK

/** An operation that takes each member out of service for a while, and configures none. */
const ROLLING_OPERATION: OperationNeeds = {
  hosts: 'all',
  endpoints: false,
  locks: true,
  ca: false,
  configuresMembers: false,
  reportsChange: true,
  checksHealth: true,
}

export type RestartOperation = 'restart' | 'reboot'

export const isRestartOperation = (operation: Operation): operation is RestartOperation =>
  operation === 'restart' || operation === 'reboot'

export const OPERATIONS: Readonly<Record<Operation, OperationNeeds>> = {
  deploy: {
    hosts: 'all',
    endpoints: false,
    locks: true,
    ca: true,
    configuresMembers: true,
    reportsChange: true,
    checksHealth: true,
  },
  health: HEALTH_CHECK,
  status: HEALTH_CHECK,
  diagnose: { ...HEALTH_CHECK, endpoints: false, checksHealth: false },
  // A backup matters even more when a member is down.
  backup: {
    hosts: 'reachable',
    endpoints: true,
    locks: true,
    ca: false,
    configuresMembers: false,
    reportsChange: false,
    checksHealth: false,
  },
  defrag: ROLLING_OPERATION,
  restart: ROLLING_OPERATION,
  reboot: ROLLING_OPERATION,
  snapshots: {
    hosts: 'reachable',
    endpoints: false,
    locks: false,
    ca: false,
    configuresMembers: false,
    reportsChange: false,
    checksHealth: false,
  },
  restore: {
    hosts: 'all',
    endpoints: false,
    locks: true,
    ca: false,
    configuresMembers: true,
    reportsChange: true,
    checksHealth: true,
  },
  'restore-keys': {
    hosts: 'reachable',
    endpoints: false,
    locks: true,
    ca: false,
    configuresMembers: false,
    reportsChange: true,
    // It checks the health only if every member answered before.
    checksHealth: false,
  },
  destroy: {
    hosts: 'all',
    endpoints: false,
    locks: true,
    ca: false,
    configuresMembers: false,
    reportsChange: true,
    checksHealth: false,
  },
}

export interface OperationAndMode {
  readonly operation: Operation
  readonly mode: Mode
}

/** The values of the input `operation`. Each names an operation and a mode, also in reports and messages. */
export const OPERATION_VALUES = [
  'deploy',
  'plan',
  'health',
  'status',
  'diagnose',
  'backup',
  'plan-backup',
  'defrag',
  'plan-defrag',
  'restart',
  'plan-restart',
  'reboot',
  'plan-reboot',
  'snapshots',
  'restore',
  'plan-restore',
  'restore-keys',
  'plan-restore-keys',
  'destroy',
  'plan-destroy',
] as const
export type OperationName = (typeof OPERATION_VALUES)[number]

const BY_NAME: Readonly<Record<OperationName, OperationAndMode>> = {
  deploy: { operation: 'deploy', mode: 'do' },
  plan: { operation: 'deploy', mode: 'plan' },
  health: { operation: 'health', mode: 'do' },
  status: { operation: 'status', mode: 'do' },
  diagnose: { operation: 'diagnose', mode: 'do' },
  backup: { operation: 'backup', mode: 'do' },
  'plan-backup': { operation: 'backup', mode: 'plan' },
  defrag: { operation: 'defrag', mode: 'do' },
  'plan-defrag': { operation: 'defrag', mode: 'plan' },
  restart: { operation: 'restart', mode: 'do' },
  'plan-restart': { operation: 'restart', mode: 'plan' },
  reboot: { operation: 'reboot', mode: 'do' },
  'plan-reboot': { operation: 'reboot', mode: 'plan' },
  snapshots: { operation: 'snapshots', mode: 'do' },
  restore: { operation: 'restore', mode: 'do' },
  'plan-restore': { operation: 'restore', mode: 'plan' },
  'restore-keys': { operation: 'restore-keys', mode: 'do' },
  'plan-restore-keys': { operation: 'restore-keys', mode: 'plan' },
  destroy: { operation: 'destroy', mode: 'do' },
  'plan-destroy': { operation: 'destroy', mode: 'plan' },
}

export const isOperationName = (text: string): text is OperationName =>
  OPERATION_VALUES.some((name) => name === text)

export const operationAndMode = (name: OperationName, hasRestoreKeys = false): OperationAndMode =>
  hasRestoreKeys && BY_NAME[name].operation === 'restore'
    ? { ...BY_NAME[name], operation: 'restore-keys' }
    : BY_NAME[name]

export const isPlanOnly = (name: OperationName): boolean => BY_NAME[name].mode === 'plan'

/**
 * Checks whether an operation ends with a health check that fails the run if the cluster is unhealthy. True
 * also for `restore-keys`, although that skips the check if a member is down.
 */
export const checksHealth = (name: OperationName): boolean =>
  name === 'restore-keys' || (!isPlanOnly(name) && OPERATIONS[BY_NAME[name].operation].checksHealth)

/** Returns the value of the input `operation` for an operation and a mode. Throws Error if there is none. */
export const operationName = ({ operation, mode }: OperationAndMode): OperationName => {
  const name = OPERATION_VALUES.find(
    (candidate) => BY_NAME[candidate].operation === operation && BY_NAME[candidate].mode === mode,
  )
  if (name === undefined) throw new Error(`no word asks for ${operation}, to ${mode} it`)
  return name
}

export const operationNeeds = (requested: OperationAndMode | undefined): OperationNeeds | undefined =>
  requested && OPERATIONS[requested.operation]
