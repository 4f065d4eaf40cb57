/** Makes the chains of a seed. They are plain data, and any part of one can be played by itself. */
import type { FormName } from '../lab/layouts/lay-out.js'
import { type FaultName, FAULTS } from './faults.js'
import { OPERATION_NAMES, type OperationName } from './operations.js'
import { type Random, randomOf } from './random.js'
import { WISHES, type WishName } from './wishes.js'

export interface Step {
  readonly operation: OperationName
  /** A second wish in the same deploy. */
  readonly also?: WishName
  readonly fault?: FaultName
  /** The command of the fault, with its turn. It is written down after a harm, so that a replay hits it again. */
  readonly point?: string
  /** What follows an interruption: the same job, the earlier inputs, or another operation. */
  readonly next: 'same' | 'back' | OperationName
  /** Decides all else: values, hosts, and the command of the fault. */
  readonly seed: string
}

export interface Chain {
  readonly name: string
  /** Who has set the cluster up. */
  readonly form: 'own' | FormName
  readonly members: number
  readonly hasAuthentication: boolean
  /** The size of the values that it holds from the start. */
  readonly ballastMb: number
  /** The minor release of etcd that it begins with. Absent: that of the other tools' forms. */
  readonly minor?: string
  /** What is done to its bootstrap. */
  readonly atBootstrap?: Pick<Step, 'fault' | 'point'>
  readonly steps: readonly Step[]
}

export const CHAIN_LENGTH = 12
/** One run in four ends before the command of its fault comes, so two operations in three get one. */
const FAULT_SHARE = 0.88

const WISH_NAMES = Object.keys(WISHES) as readonly WishName[]
/** These need no cluster that serves, or else may be refused. */
const NEXT_OPERATIONS = [...WISH_NAMES, 'health', 'backup', 'defrag', 'restore', 'lost-disk'] as const

/** What follows an interruption, each as often as it stands here. */
const SEQUELS = ['same', 'same', 'same', 'same', 'back', 'other'] as const
const MINORS = ['3.5', '3.6', '3.7']
const FAULT_NAMES = Object.keys(FAULTS) as readonly FaultName[]
const OTHER_FORMS = ['kubeasz', 'kubespray', 'etcdadm', 'debian', 'plain-http'] as const

/** The names by which a campaign can be narrowed. */
export const NAMES: readonly string[] = [
  ...OPERATION_NAMES,
  ...FAULT_NAMES,
  'own',
  ...OTHER_FORMS,
  ...MINORS,
  ...new Set(SEQUELS),
]

/** Returns those of a kind that are named, or all if none is. */
const among = <T extends string>(all: readonly T[], only: readonly string[]): readonly T[] =>
  all.some((name) => only.includes(name)) ? all.filter((name) => only.includes(name)) : all

const faultOf = (random: Random, only: readonly string[]): Pick<Step, 'fault'> =>
  random.share('has fault') < FAULT_SHARE ? { fault: random.pick('fault', among(FAULT_NAMES, only)) } : {}

const stepOf = (operation: OperationName, seed: string, only: readonly string[]): Step => {
  const random = randomOf(seed)
  const allowed = among(OPERATION_NAMES, only)
  const others = WISH_NAMES.filter((name) => name !== operation && allowed.includes(name))
  const hasAlso = operation in WISHES && others.length > 0 && random.share('has also') < 0.4
  const nexts = NEXT_OPERATIONS.filter((name) => allowed.includes(name))
  const sequel = random.pick('next', among(SEQUELS, only))
  return {
    operation,
    ...(hasAlso && { also: random.pick('also', others) }),
    ...faultOf(random, only),
    next: sequel !== 'other' ? sequel : nexts.length > 0 ? random.pick('other', nexts) : 'same',
    seed,
  }
}

const setUpOf = (random: Random, only: readonly string[]): Omit<Chain, 'name' | 'steps'> => {
  const forms = among(['own', ...OTHER_FORMS], only)
  const others = OTHER_FORMS.filter((form) => forms.includes(form))
  const isOwn = forms.includes('own') && (others.length === 0 || random.share('own') < 2 / 3)
  return {
    form: isOwn ? 'own' : random.pick('form', others),
    members: random.pick('members', [1, 2, 3, 3, 3, 4, 5]),
    hasAuthentication: isOwn && random.share('authentication') < 0.5,
    ballastMb: random.share('ballast') < 0.1 ? 200 : 0,
    ...(isOwn && { atBootstrap: faultOf(random, only), minor: random.pick('minor', among(MINORS, only)) }),
  }
}

/**
 * Yields chains without end. Each operation is followed by all operations in turn, so every ordered pair comes
 * about equally often. A chain begins with the operation that has ended the one before. `only` narrows the
 * operations, faults, forms, releases and sequels to those that it names.
 */
export function* chainsOf(seed: string, only: readonly string[] = []): Generator<Chain, never> {
  const random = randomOf(seed)
  const operations = among(OPERATION_NAMES, only)
  const turns = new Map<OperationName, number>()
  const successorOf = (operation: OperationName): OperationName => {
    const turn = turns.get(operation) ?? 0
    turns.set(operation, turn + 1)
    return random.shuffled(operation, operations)[turn % operations.length]!
  }
  for (let number = 1, last = random.pick('first', operations); ; number++) {
    const name = `${seed}-${number}`
    const steps = [stepOf(last, `${name}-1`, only)]
    while (steps.length < CHAIN_LENGTH) {
      last = successorOf(last)
      steps.push(stepOf(last, `${name}-${steps.length + 1}`, only))
    }
    yield { name, ...setUpOf(randomOf(name), only), steps }
  }
}
