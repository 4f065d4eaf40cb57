import { table } from '../../../script/generators/between.js'
import { quorumOf } from '../../../src/cluster/member.js'
import { type Answer, answerTo, summarizeAnswer } from './answers.js'
import { HOST_STATES, REAL, STATE_NAMES, type StateName } from './hosts.js'
import { type Hosts, isPossible } from './fixtures.js'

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
    'An alarm is active. The error message explains how to clear it. Under NOSPACE, stopped members are started first.',
  ],
  [
    [anyOf('option-bring-members-back', 'option-start-added-member'), exactly('log-missing')],
    'More than half of the members have lost their data. See [quorum recovery](../lost-quorum.md).',
  ],
  [
    [anyOf('downtime-not-allowed')],
    'A restart interrupts writes in a cluster of one or two members. Set `allow-downtime: true`.',
  ],
  [
    [anyOf('data-of-other-cluster', 'data-of-unlisted-member'), exactly('has-data', 'no-data')],
    'A host has data from another cluster, which is never modified. Remove the host from `hosts`.',
  ],
  [
    [anyOf('data-copied')],
    'A host has a copy of the data of another member, and would vote in its place. Move that copy elsewhere, and deploy again.',
  ],
  [
    [anyOf('different-ca')],
    'A member has certificates from another CA, so its peers reject it, and too many other members are down for a safe restart. Copy the CA file from another member, restart the rejected member, and deploy again.',
  ],
  [
    [anyOf('ca-still-in-use', 'issuer-not-trusted')],
    'More than one host has certificates from another CA. See [CA rotation](../ca-rotation.md).',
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

/** The states of the `count` other hosts in the cluster. */
const OTHERS: readonly (readonly [
  is: string,
  states: (count: number) => readonly StateName[],
  alarm?: true,
])[] = [
  ['are new', (count) => fill(count, 'bare')],
  ['are healthy, but one is stopped', (count) => [...fill(count - 1, 'healthy'), 'stopped']],
  ['are healthy, but one is a learner', (count) => [...fill(count - 1, 'healthy'), 'learner']],
  [
    'include a majority without data',
    (count) => [...fill(count - quorumOf(count + 1), 'healthy'), ...fill(quorumOf(count + 1), 'wiped')],
  ],
  ['are running with an alarm', (count) => fill(count, 'healthy'), true],
]

/** The states that can be detected in a single-member cluster. */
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
  return answer.stops === undefined ? summarizeAnswer(answer) : `stops (${reasonOf(answer)})`
}

const mark = (states: Hosts): string => {
  if (!isPossible(states)) return ''
  const answer = answerTo(states)
  return answer.stops === undefined ? '✓' : String(reasonOf(answer))
}

const single = (): string =>
  table(
    ['State', 'The host', 'Single member', '3 members', '5 members', 'End-to-end test'],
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
    ['State', ...OTHERS.map(([is]) => `The others ${is}`)],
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
export const statesPage = (): string => `# Host states

\`deploy\` also repairs a cluster. From any state it either makes the cluster match the inputs, or stops and reports the reason and the next step.

\`script/generate states\` generates this page by running the planner on every state and every pair of states. Numbers in the tables refer to the [reasons for stopping](#reasons-for-stopping).

<!-- prettier-ignore-start -->

## One affected host in a healthy cluster

${single()}

A member whose data is lost or damaged is removed and added again, and copies the data from the others. The old data is [kept](../backup.md#old-data).

If a host in \`hosts\` is unreachable, the run stops before any other check.

## One affected host in a new or degraded cluster

In a cluster of 3:

${withOthers(2)}

In a cluster of 5:

${withOthers(4)}

## Two affected hosts

All other members are healthy. ✓ means that \`deploy\` reaches the desired state. In a cluster of 3:

${pairs(1)}

In a cluster of 5:

${pairs(3)}

## Reasons for stopping

${STOPS.map(([, means], at) => `${at + 1}. ${means}`).join('\n')}

<!-- prettier-ignore-end -->
`
