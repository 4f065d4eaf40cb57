/**
 * Builders for health rules. A rule's `reading` selects its input, and `evaluate` gets only values that were
 * read. Each missing value is reported as not checked, so that a rule cannot pass without evidence.
 */
import { groupBy } from '../cluster/group-by.js'
import type { FindingCause, HealthFinding, HealthStep } from './finding.js'
import type { HealthKind } from './kind.js'
import { unavailable, type MissingReading, type Reading } from './reading.js'
import type { HealthReadings, MemberReadings, SignalSource } from './readings.js'
import type { ReportedState, EndpointHealth, Unchecked } from './verdict.js'

export interface CheckedMember extends MemberReadings {
  /** The member's name. With the `endpoints` input it is the URL, as a member that is down has no name. */
  readonly name: string
  readonly health: EndpointHealth
}

/** The readings, with the facts that several rules derive from them. */
export interface RuleInput extends Omit<HealthReadings, 'members'> {
  readonly state: ReportedState
  readonly members: readonly CheckedMember[]
}

/** What a rule could not evaluate. */
export interface UncheckedPart extends Unchecked {
  /** Set if a read failed that normally works. `members` is empty for a reading of the whole cluster. */
  readonly unexpected?: { readonly members: readonly CheckedMember[]; readonly reason: string }
}

export interface Evaluation {
  readonly findings: readonly HealthFinding[]
  readonly uncheckedParts: readonly UncheckedPart[]
  /** Replaces the rule's title. */
  readonly title?: string
}

/** One row of the table in rules.ts. Its functions are pure. */
export interface HealthRule {
  /** The `kind` of its findings, or of the most common ones. */
  readonly kind: HealthKind
  /** The condition that it checks, for the summary page. It must claim no more than the rule has tested. */
  readonly title: string
  /** Returns undefined if the run has not requested the rule's reading. */
  readonly check: (input: RuleInput) => Evaluation | undefined
}

interface RuleDefinition extends Pick<HealthRule, 'kind' | 'title'> {
  /** The text that follows "not checked:" if the reading is unavailable. */
  readonly subject: string
  /** Overrides `title` for sources that provide less evidence. */
  readonly titleBySource?: Partial<Record<SignalSource, string>>
}

interface ClusterRule<Value> extends RuleDefinition {
  readonly reading: (input: RuleInput) => Reading<Value> | undefined
  readonly evaluate: (value: Value, input: RuleInput) => readonly HealthFinding[]
  /** Returns the parts of the rule that the value is not sufficient to check. */
  readonly uncheckedParts?: (value: Value, input: RuleInput) => readonly UncheckedPart[]
}

/** Builds a rule on one reading of the whole cluster. */
export const clusterRule = <Value>(rule: ClusterRule<Value>): HealthRule => ({
  kind: rule.kind,
  title: rule.title,
  check: (input) => {
    const reading = rule.reading(input)
    if (reading === undefined) return undefined
    if (!reading.ok) return { findings: [], uncheckedParts: [uncheckedPart(rule, reading)] }
    return {
      title: rule.titleBySource?.[input.from] ?? rule.title,
      findings: rule.evaluate(reading.value, input),
      uncheckedParts: rule.uncheckedParts?.(reading.value, input) ?? [],
    }
  },
})

export interface MemberRule<Value> extends RuleDefinition {
  readonly reading: (member: CheckedMember, input: RuleInput) => Reading<Value> | undefined
  /** Returns the kind under which missing readings are listed, if that is not `kind`. */
  readonly uncheckedKind?: (input: RuleInput) => Unchecked['kind']
  /** Gets only the members that have a reading. */
  readonly evaluate: (
    members: readonly (CheckedMember & { readonly reading: Value })[],
    input: RuleInput,
  ) => readonly Omit<HealthFinding, 'kind'>[]
}

/** Builds a rule on one reading of each member. */
export const memberRule = <Value>(rule: MemberRule<Value>): HealthRule => ({
  kind: rule.kind,
  title: rule.title,
  check: (input) => {
    const readings = input.members.map((member) => rule.reading(member, input))
    if (readings.every((reading) => reading === undefined)) return undefined
    const read = input.members.flatMap((member, index) => {
      const reading = readings[index]
      return reading?.ok ? { ...member, reading: reading.value } : []
    })
    return {
      title: rule.titleBySource?.[input.from] ?? rule.title,
      findings: rule.evaluate(read, input).map((finding) => ({ kind: rule.kind, ...finding })),
      uncheckedParts: uncheckedMembers(
        { ...rule, kind: rule.uncheckedKind?.(input) ?? rule.kind },
        input.members,
        readings,
      ),
    }
  },
})

type RuleSubject = Pick<Unchecked, 'kind'> & Pick<RuleDefinition, 'subject'>

export const uncheckedPart = (
  { kind, subject }: RuleSubject,
  missing: MissingReading,
  { members = [], where = '' }: { readonly members?: readonly CheckedMember[]; readonly where?: string } = {},
): UncheckedPart => {
  const reason = `${where}${missing.reason}`
  const unexpected = missing.isUnexpected && { unexpected: { members, reason: missing.reason } }
  const names = members.length > 0 && { members: members.map(({ name }) => name) }
  return { kind, text: `${subject} (${reason})`, subject, reason, ...names, ...unexpected }
}

/** Returns one item for each reason why members lack a reading. `readings` are in the order of `all`. */
export const uncheckedMembers = (
  rule: RuleSubject,
  all: readonly CheckedMember[],
  readings: readonly (Reading<unknown> | undefined)[],
): readonly UncheckedPart[] => {
  const unread = readings.flatMap((one, at) => (one?.ok === false ? { member: all[at]!, missing: one } : []))
  return groupBy(unread, ({ missing }) => missing.reason).map((group) => {
    const members = group.map(({ member }) => member)
    const where = members.length < all.length ? `on ${members.map(({ name }) => name).join(', ')}, ` : ''
    return uncheckedPart(rule, group[0].missing, { members, where })
  })
}

export const clusterErrors = (
  kind: HealthKind,
  causes: readonly (string | FindingCause)[],
  step: HealthStep,
): readonly HealthFinding[] =>
  causes.map((cause) => ({
    kind,
    severity: 'error',
    members: [],
    ...(typeof cause === 'string' ? { cause } : cause),
    ...step,
  }))

export const unavailableWithoutRoot = (from: Exclude<SignalSource, 'hosts'>): MissingReading =>
  unavailable(from === 'metrics' ? 'this needs root' : 'this needs a login to the hosts')

export const UNAVAILABLE_AT_METRICS_PORT = unavailable('this needs root or endpoints')

/** Returns `unavailable` if no member answers, so that a cluster rule does not pass without evidence. */
export const unavailableIfNoneAnswers = ({ state }: RuleInput): MissingReading | undefined =>
  state.endpoints.every(({ memberId }) => memberId === '')
    ? unavailable('no member reports its status')
    : undefined
