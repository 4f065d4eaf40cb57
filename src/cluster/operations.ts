/**
 * The operations and their modes. Those that change hosts have `plan`, which only shows what would be done.
 */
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
  /** Writes single keys into the running cluster. `restore` with the input `restore-keys` asks for it too. */
  readonly 'restore-keys': 'plan' | 'do'
  readonly destroy: 'plan' | 'do'
}

export type Operation = keyof Modes
export type Mode = Modes[Operation]

/** An operation's requirements of inputs and hosts, and the contents of its result. */
export interface OperationNeeds {
  /** The hosts that must be reached: all, or as many as possible. */
  readonly hosts: 'all' | 'reachable'
  /** True if it accepts `endpoints`, which are asked from the runner, instead of `hosts`. */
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
  readonly judgesHealth: boolean
}

const HEALTH_CHECK: OperationNeeds = {
  hosts: 'reachable',
  endpoints: true,
  locks: false,
  ca: false,
  configuresMembers: false,
  reportsChange: false,
  judgesHealth: true,
}

export const isHealthCheck = (operation: Operation): boolean => OPERATIONS[operation] === HEALTH_CHECK

/** An operation that takes each member out of service for a while, and configures none. */
const IN_TURN: OperationNeeds = {
  hosts: 'all',
  endpoints: false,
  locks: true,
  ca: false,
  configuresMembers: false,
  reportsChange: true,
  judgesHealth: true,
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
    judgesHealth: true,
  },
  health: HEALTH_CHECK,
  status: HEALTH_CHECK,
  diagnose: { ...HEALTH_CHECK, endpoints: false, judgesHealth: false },
  // A backup matters even more when a member is down.
  backup: {
    hosts: 'reachable',
    endpoints: true,
    locks: true,
    ca: false,
    configuresMembers: false,
    reportsChange: false,
    judgesHealth: false,
  },
  defrag: IN_TURN,
  restart: IN_TURN,
  reboot: IN_TURN,
  snapshots: {
    hosts: 'reachable',
    endpoints: false,
    locks: false,
    ca: false,
    configuresMembers: false,
    reportsChange: false,
    judgesHealth: false,
  },
  restore: {
    hosts: 'all',
    endpoints: false,
    locks: true,
    ca: false,
    configuresMembers: true,
    reportsChange: true,
    judgesHealth: true,
  },
  'restore-keys': {
    hosts: 'reachable',
    endpoints: false,
    locks: true,
    ca: false,
    configuresMembers: false,
    reportsChange: true,
    // It checks the health only if every member answered before.
    judgesHealth: false,
  },
  destroy: {
    hosts: 'all',
    endpoints: false,
    locks: true,
    ca: false,
    configuresMembers: false,
    reportsChange: true,
    judgesHealth: false,
  },
}

export interface Asked {
  readonly operation: Operation
  readonly mode: Mode
}

/** The values of the input `operation`. Each names an operation and a mode, also in reports and messages. */
export const OPERATION_WORDS = [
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
export type OperationWord = (typeof OPERATION_WORDS)[number]

const WORDS: Readonly<Record<OperationWord, Asked>> = {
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

export const isOperationWord = (text: string): text is OperationWord =>
  OPERATION_WORDS.some((word) => word === text)

export const operationAndMode = (word: OperationWord, hasRestoreKeys = false): Asked =>
  hasRestoreKeys && WORDS[word].operation === 'restore'
    ? { ...WORDS[word], operation: 'restore-keys' }
    : WORDS[word]

export const isPlanOnly = (word: OperationWord): boolean => WORDS[word].mode === 'plan'

/**
 * Checks whether an operation ends with a health check that fails the run if the cluster is unhealthy. True
 * also for `restore-keys`, although that skips the check if a member is down.
 */
export const judgesHealth = (word: OperationWord): boolean =>
  word === 'restore-keys' || (!isPlanOnly(word) && OPERATIONS[WORDS[word].operation].judgesHealth)

/** Returns the value of the input `operation` for an operation and a mode. Throws Error if there is none. */
export const operationWord = ({ operation, mode }: Asked): OperationWord => {
  const word = OPERATION_WORDS.find(
    (candidate) => WORDS[candidate].operation === operation && WORDS[candidate].mode === mode,
  )
  if (word === undefined) throw new Error(`no word asks for ${operation}, to ${mode} it`)
  return word
}

export const operationNeeds = (asked: Asked | undefined): OperationNeeds | undefined =>
  asked && OPERATIONS[asked.operation]
