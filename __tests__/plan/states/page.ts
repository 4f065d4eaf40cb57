import { table } from '../../../script/generators/between.js'
import { quorumOf } from '../../../src/cluster/member.js'
import { type Answer, answerTo, inWords } from './answers.js'
import { HOST_STATES, REAL, STATE_NAMES, type StateName } from './hosts.js'
import { type Hosts, isPossible } from './worlds.js'

type Fits = (kinds: readonly string[]) => boolean
const anyOf =
  (...wanted: readonly string[]): Fits =>
  (kinds) =>
    wanted.some((kind) => kinds.includes(kind))
const exactly =
  (...wanted: readonly string[]): Fits =>
  (kinds) =>
    kinds.length === wanted.length && wanted.every((kind) => kinds.includes(kind))

/** Why a deploy stops, and what the reader can do. A refusal gets the first row that fits its findings' kinds. */
const STOPS: readonly (readonly [signs: readonly Fits[], means: string])[] = [
  [
    [anyOf('alarm')],
    'An alarm is raised. The message says how to clear it. Under NOSPACE, stopped members are started first.',
  ],
  [
    [anyOf('option-bring-members-back', 'option-start-added-member'), exactly('log-missing')],
    'More than half of the members have lost their data. See [the quorum is lost](../lost-quorum.md).',
  ],
  [
    [anyOf('downtime-not-allowed')],
    'A restart stops writes with one or two members. Set `allow-downtime: true`.',
  ],
  [
    [anyOf('data-of-other-cluster', 'data-of-unlisted-member'), exactly('has-data', 'no-data')],
    'A host has data of another cluster. It is left alone. Remove the host from `hosts`.',
  ],
  [
    [anyOf('data-copied')],
    'A host has a copy of the data of another member, and would vote in its place. Move that copy elsewhere, and deploy again.',
  ],
  [
    [anyOf('different-ca')],
    'A member has files of another CA, so that the others reject it, and too many others are missing for a restart by the deploy. Give it the CA file of another member, restart it, and deploy again.',
  ],
  [
    [anyOf('ca-still-in-use', 'issuer-not-trusted')],
    'More than one host has files of another CA. See [changing the CA](../ca-rotation.md).',
  ],
]

const reasonOf = ({ stops = '', blocked }: Answer): number => {
  // Only an alarm stops a deploy whose plan is not blocked.
  const kinds = blocked ? [...new Set(blocked.findings.map(({ kind }) => kind))] : ['alarm']
  const at = STOPS.findIndex(([signs]) => signs.some((fits) => fits(kinds)))
  if (at < 0) throw new Error(`the page has no words for this refusal: ${stops} (${kinds.join(', ')})`)
  return at + 1
}

const fill = (count: number, state: StateName): readonly StateName[] => Array<StateName>(count).fill(state)

/** What the other hosts are like, `count` of them, in a cluster of one more. */
const OTHERS: readonly (readonly [
  is: string,
  states: (count: number) => readonly StateName[],
  alarm?: true,
])[] = [
  ['are new', (count) => fill(count, 'bare')],
  ['serve, but one is stopped', (count) => [...fill(count - 1, 'healthy'), 'stopped']],
  ['serve, but one is a learner', (count) => [...fill(count - 1, 'healthy'), 'learner']],
  [
    'have lost their data, as many as a quorum',
    (count) => [...fill(count - quorumOf(count + 1), 'healthy'), ...fill(quorumOf(count + 1), 'wiped')],
  ],
  ['serve, under an alarm', (count) => fill(count, 'healthy'), true],
]

/** States of which a cluster of one member can tell that it is in them. */
const ALONE: readonly StateName[] = [
  'bare',
  'healthy',
  'stopped',
  'looping',
  'damaged',
  'wiped',
  'older',
  'expired',
]

const cell = (states: Hosts, alarm = false): string => {
  if (!isPossible(states)) return ''
  const answer = answerTo(states, alarm)
  return answer.stops === undefined ? inWords(answer) : `stops (${reasonOf(answer)})`
}

const mark = (states: Hosts): string => {
  if (!isPossible(states)) return ''
  const answer = answerTo(states)
  return answer.stops === undefined ? '✓' : String(reasonOf(answer))
}

const single = (): string =>
  table(
    ['state', 'the host', 'only member', 'one of 3', 'one of 5', 'on real hosts'],
    STATE_NAMES.map((state) => [
      `\`${state}\``,
      HOST_STATES[state].is,
      ALONE.includes(state) ? cell([state]) : '',
      ...[2, 4].map((others) => cell([...fill(others, 'healthy'), state])),
      REAL[state] === undefined ? '' : `[\`${REAL[state]}\`](../../__tests__/e2e/${REAL[state]}.test.ts)`,
    ]),
  )

const withOthers = (count: number): string =>
  table(
    ['the host', ...OTHERS.map(([is]) => `the others ${is}`)],
    STATE_NAMES.map((state) => [
      `\`${state}\``,
      ...OTHERS.map(([, states, alarm]) => cell([...states(count), state], alarm)),
    ]),
  )

const pairs = (others: number): string =>
  table(
    ['', ...STATE_NAMES.map((state) => `\`${state}\``)],
    STATE_NAMES.map((one, row) => [
      `\`${one}\``,
      ...STATE_NAMES.map((two, column) => (column > row ? '' : mark([...fill(others, 'healthy'), two, one]))),
    ]),
  )

/** docs/develop/states.md */
export const statesPage = (): string => `# What \`deploy\` does in every state

\`deploy\` also repairs a cluster. From any state it either makes the cluster match the inputs, or stops, and says why and what to do.

\`script/generate states\` makes this page by asking the planner about every state and every pair of states. The numbers say [why it stops](#why-it-stops).

<!-- prettier-ignore-start -->

## One host has a problem, all others serve

${single()}

A member whose data is lost or damaged is removed and added again, and copies the data from the others. The old data is [kept](../backup.md#old-data).

A host that cannot be reached while its line is in \`hosts\` stops every run before anything else is checked.

## The others have a problem too

In a cluster of 3:

${withOthers(2)}

In a cluster of 5:

${withOthers(4)}

## Two hosts at once, all others serve

✓: the deploy gets there. In a cluster of 3:

${pairs(1)}

In a cluster of 5:

${pairs(3)}

## Why it stops

${STOPS.map(([, means], at) => `${at + 1}. ${means}`).join('\n')}

<!-- prettier-ignore-end -->
`
