/**
 * Generates chains (sequences of operations and faults) from a seed. They are plain data, and any part of a
 * chain can run on its own.
 */
import type { FormName } from '../lab/layouts/lay-out.js'
import { type FaultName, FAULTS } from './faults.js'
import { OPERATION_NAMES, type OperationName } from './operations.js'
import { type Random, seededRandom } from './random.js'
import { CHANGES, type ChangeName } from './requested-changes.js'

export interface Step {
  readonly operation: OperationName
  /** A second change in the same deploy. */
  readonly also?: ChangeName
  readonly fault?: FaultName
  /** The command and occurrence at which the fault is injected. Recorded after a failure, for replays. */
  readonly point?: string
  /** What follows an interruption: the same job, the earlier inputs, or another operation. */
  readonly next: 'same' | 'back' | OperationName
  /** Determines everything else: values, hosts, and the command at which the fault is injected. */
  readonly seed: string
}

export interface Chain {
  readonly name: string
  /** The tool that created the cluster, which determines its layout. `own` is the action. */
  readonly form: 'own' | FormName
  readonly members: number
  readonly hasAuthentication: boolean
  /** The size of the cluster's initial data. */
  readonly ballastMb: number
  /** The initial minor version of etcd. Defaults to the version of the lab's adopted layouts. */
  readonly minor?: string
  /** The fault to inject during the bootstrap. */
  readonly atBootstrap?: Pick<Step, 'fault' | 'point'>
  readonly steps: readonly Step[]
}

export const CHAIN_LENGTH = 12
/**
 * One run in four ends before it reaches the fault's command, so about two operations in three get a fault.
 */
const FAULT_SHARE = 0.88

const CHANGE_NAMES = Object.keys(CHANGES) as readonly ChangeName[]
/** Operations that can follow an interruption: they need no healthy cluster, or are allowed to be refused. */
const NEXT_OPERATIONS = [...CHANGE_NAMES, 'health', 'backup', 'defrag', 'restore', 'lost-disk'] as const

/** What follows an interruption. Repeated entries are proportionally more likely. */
const FOLLOW_UPS = ['same', 'same', 'same', 'same', 'back', 'other'] as const
const MINORS = ['3.5', '3.6', '3.7']
const FAULT_NAMES = Object.keys(FAULTS) as readonly FaultName[]
const ADOPTED_FORMS = ['kubeasz', 'kubespray', 'etcdadm', 'debian', 'plain-http'] as const

/** The names that `--only` accepts. */
export const ONLY_NAMES: readonly string[] = [
  ...OPERATION_NAMES,
  ...FAULT_NAMES,
  'own',
  ...ADOPTED_FORMS,
  ...MINORS,
  ...new Set(FOLLOW_UPS),
]

/** Returns the entries of `all` that `only` lists, or all of them if it lists none. */
const restrictTo = <T extends string>(all: readonly T[], only: readonly string[]): readonly T[] =>
  all.some((name) => only.includes(name)) ? all.filter((name) => only.includes(name)) : all

const drawFault = (random: Random, only: readonly string[]): Pick<Step, 'fault'> =>
  random.fraction('has fault') < FAULT_SHARE
    ? { fault: random.pick('fault', restrictTo(FAULT_NAMES, only)) }
    : {}

const drawStep = (operation: OperationName, seed: string, only: readonly string[]): Step => {
  const random = seededRandom(seed)
  const allowed = restrictTo(OPERATION_NAMES, only)
  const others = CHANGE_NAMES.filter((name) => name !== operation && allowed.includes(name))
  const hasAlso = operation in CHANGES && others.length > 0 && random.fraction('has also') < 0.4
  const nextOperations = NEXT_OPERATIONS.filter((name) => allowed.includes(name))
  const followUp = random.pick('next', restrictTo(FOLLOW_UPS, only))
  return {
    operation,
    ...(hasAlso && { also: random.pick('also', others) }),
    ...drawFault(random, only),
    next:
      followUp !== 'other'
        ? followUp
        : nextOperations.length > 0
          ? random.pick('other', nextOperations)
          : 'same',
    seed,
  }
}

const drawSetup = (random: Random, only: readonly string[]): Omit<Chain, 'name' | 'steps'> => {
  const forms = restrictTo(['own', ...ADOPTED_FORMS], only)
  const others = ADOPTED_FORMS.filter((form) => forms.includes(form))
  const isOwn = forms.includes('own') && (others.length === 0 || random.fraction('own') < 2 / 3)
  return {
    form: isOwn ? 'own' : random.pick('form', others),
    members: random.pick('members', [1, 2, 3, 3, 3, 4, 5]),
    hasAuthentication: isOwn && random.fraction('authentication') < 0.5,
    ballastMb: random.fraction('ballast') < 0.1 ? 200 : 0,
    ...(isOwn && {
      atBootstrap: drawFault(random, only),
      minor: random.pick('minor', restrictTo(MINORS, only)),
    }),
  }
}

/**
 * Yields chains forever. Every ordered pair of operations occurs about equally often, and each chain begins
 * with the last operation of the previous one. `only` restricts the operations, faults, layouts, releases and
 * follow-up runs.
 */
export function* generateChains(seed: string, only: readonly string[] = []): Generator<Chain, never> {
  const random = seededRandom(seed)
  const operations = restrictTo(OPERATION_NAMES, only)
  const turns = new Map<OperationName, number>()
  const successorOf = (operation: OperationName): OperationName => {
    const turn = turns.get(operation) ?? 0
    turns.set(operation, turn + 1)
    return random.shuffled(operation, operations)[turn % operations.length]!
  }
  for (let number = 1, last = random.pick('first', operations); ; number++) {
    const name = `${seed}-${number}`
    const steps = [drawStep(last, `${name}-1`, only)]
    while (steps.length < CHAIN_LENGTH) {
      last = successorOf(last)
      steps.push(drawStep(last, `${name}-${steps.length + 1}`, only))
    }
    yield { name, ...drawSetup(seededRandom(name), only), steps }
  }
}
