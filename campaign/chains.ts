/**
 * Generates chains (sequences of operations and faults) from a seed. They are plain data, and any part of a
 * chain can run on its own.
 */
import type { FormName } from '../lab/layouts/lay-out.js'
import { type FaultName, FAULTS } from './faults.js'
import { initialState } from './initial-state.js'
import { fits, predictState, shuffledDeck } from './mix.js'
import { OPERATION_NAMES, type OperationName } from './operations.js'
import { type Random, seededRandom } from './random.js'
import { CHANGES, type ChangeName } from './requested-changes.js'
import { isVersionChange, setsLimit } from './version-changes.js'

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
 * The steps that change the version, counted from 1. They are more than a third even with the bootstrap, and
 * leave room for other operations between the stages of a rollout.
 */
const VERSION_STEPS = [2, 5, 7, 10, 12]
/**
 * One run in four ends before it reaches the fault's command, so about two operations in three get a fault.
 */
const FAULT_SHARE = 0.88

const CHANGE_NAMES = Object.keys(CHANGES) as readonly ChangeName[]
/**
 * Operations that can follow an interruption: they need no healthy cluster, or are allowed to be refused. None
 * sets a limit, because an interrupted upgrade may be beyond that limit already.
 */
const NEXT_OPERATIONS = [
  ...CHANGE_NAMES.filter((name) => !setsLimit(name)),
  'health',
  'backup',
  'defrag',
  'restore',
  'lost-disk',
] as const

/** What follows an interruption. Repeated entries are proportionally more likely. */
const FOLLOW_UPS = ['same', 'same', 'same', 'same', 'back', 'other'] as const
/** 3.5 has the most patch releases on the mirror. */
const MINORS = ['3.5', '3.5', '3.6', '3.7']
const SIZES = [1, 2, 3, 3, 3, 4, 5]
const FAULT_NAMES = Object.keys(FAULTS) as readonly FaultName[]
const ADOPTED_FORMS = ['kubeasz', 'kubespray', 'etcdadm', 'debian', 'plain-http'] as const

/** The names that `--only` accepts. */
export const ONLY_NAMES: readonly string[] = [
  ...OPERATION_NAMES,
  ...FAULT_NAMES,
  'own',
  ...ADOPTED_FORMS,
  ...new Set(MINORS),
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
  const others = CHANGE_NAMES.filter(
    (name) =>
      name !== operation && allowed.includes(name) && !(isVersionChange(name) && isVersionChange(operation)),
  )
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

/**
 * Layouts, sizes and versions come in turn, so that a short campaign has a cluster for each operation. Two of
 * three layouts are the action's own, and plain HTTP comes early because `tls` applies to no other.
 */
const drawSetup = (seed: string, index: number, only: readonly string[]): Omit<Chain, 'steps'> => {
  const name = `${seed}-${index + 1}`
  const [order, random] = [seededRandom(seed), seededRandom(name)]
  const inTurn = <T>(all: readonly T[]): T => all[index % all.length]!
  const adopted = new Set(['plain-http', ...order.shuffled('forms', ADOPTED_FORMS)] as const)
  const forms = [...adopted].flatMap((one) => ['own', 'own', one] as const)
  const form = inTurn(restrictTo(forms, only))
  return {
    name,
    form,
    members: inTurn(order.shuffled('sizes', SIZES)),
    hasAuthentication: form === 'own' && random.fraction('authentication') < 0.5,
    ballastMb: random.fraction('ballast') < 0.1 ? 200 : 0,
    ...(form === 'own' && {
      atBootstrap: drawFault(random, only),
      minor: inTurn(order.shuffled('minors', restrictTo(MINORS, only))),
    }),
  }
}

/**
 * Yields chains forever. Each step has an operation that applies after the earlier steps, which depends on the
 * mirror's `releases`. `only` restricts the operations, faults, layouts, releases and follow-up runs.
 */
export function* generateChains(
  seed: string,
  releases: readonly string[],
  only: readonly string[] = [],
): Generator<Chain, never> {
  const operations = restrictTo(OPERATION_NAMES, only)
  const deckOf = (kind: string, names: readonly OperationName[]) =>
    shuffledDeck(names.length > 0 ? names : operations, seededRandom(`${seed} ${kind}`))
  const drawVersionChange = deckOf('version changes', operations.filter(isVersionChange))
  const drawOther = deckOf(
    'others',
    operations.filter((name) => !isVersionChange(name)),
  )
  for (let index = 0; ; index++) {
    const setup = drawSetup(seed, index, only)
    const steps: Step[] = []
    let desired = initialState(setup, releases)
    for (let number = 1; number <= CHAIN_LENGTH; number++) {
      const draw = VERSION_STEPS.includes(number) ? drawVersionChange : drawOther
      // The last step completes a paused rollout or rolls it back.
      const operation = draw(
        (name) => fits(name, desired, releases) && !(number === CHAIN_LENGTH && setsLimit(name)),
      )
      const step = drawStep(operation, `${setup.name}-${number}`, only)
      steps.push(step)
      desired = predictState(step, desired, releases)
    }
    yield { ...setup, steps }
  }
}
