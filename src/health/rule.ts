import { groupBy } from '../cluster/group-by.js'
import type { Answer } from '../cluster/status/answers.js'
import type { HealthFinding, HealthStep } from './finding.js'
import type { HealthKind } from './kind.js'
import type { HealthSignals, MemberSignals } from './signals.js'
import type { ReportedState, EndpointHealth, Unchecked } from './verdict.js'

export interface CheckedMember extends MemberSignals {
  /** Its name, or its URL at `endpoints`, where a member that is down has no name. */
  readonly name: string
  readonly health: EndpointHealth
}

/** The signals, with the facts that several rules derive from them. */
export interface RuleInput extends Omit<HealthSignals, 'members'> {
  readonly state: ReportedState
  readonly members: readonly CheckedMember[]
}

/** One row of the table in rules.ts. Its functions are pure. */
export interface HealthRule {
  /** The `kind` of its findings, or of the most common ones. */
  readonly kind: HealthKind
  /** The condition that it checks, for the summary page. */
  readonly title: string
  /** False if the run has not requested its signals. Absent: it always applies. */
  readonly applies?: (input: RuleInput) => boolean
  readonly evaluate: (input: RuleInput) => readonly HealthFinding[]
  /** What it could not evaluate with these signals. */
  readonly unchecked?: (input: RuleInput) => readonly Unchecked[]
}

export interface MemberRule<Signal> extends Pick<HealthRule, 'kind' | 'title'> {
  /** The words after "not checked:" if the signal is unavailable. */
  readonly subject: string
  readonly signal: (member: CheckedMember) => Answer<Signal> | undefined
  /** Gets only the members whose signal was read. */
  readonly evaluate: (
    members: readonly (CheckedMember & { readonly signal: Signal })[],
    input: RuleInput,
  ) => readonly Omit<HealthFinding, 'kind'>[]
}

/** Builds a rule on one signal of each member. It reports the members without that signal as not checked. */
export const memberRule = <Signal>({
  kind,
  title,
  subject,
  signal,
  evaluate,
}: MemberRule<Signal>): HealthRule => ({
  kind,
  title,
  applies: ({ members }) => members.some((member) => signal(member) !== undefined),
  evaluate: (input) => {
    const read = input.members.flatMap((member) => {
      const answer = signal(member)
      return answer?.ok ? { ...member, signal: answer.value } : []
    })
    return evaluate(read, input).map((finding) => ({ kind, ...finding }))
  },
  unchecked: (input) => uncheckedWithoutSignal({ kind, subject, signal }, input),
})

/** Reports a rule as not checked on the members whose signal could not be read, once for each reason. */
export const uncheckedWithoutSignal = (
  { kind, subject, signal }: Pick<MemberRule<unknown>, 'kind' | 'subject' | 'signal'>,
  { members }: RuleInput,
): readonly Unchecked[] => {
  const unread = members.flatMap((member) => {
    const answer = signal(member)
    return answer?.ok === false ? { name: member.name, reason: answer.reason } : []
  })
  return groupBy(unread, ({ reason }) => reason).map((group) => {
    const where = group.length < members.length ? `on ${group.map(({ name }) => name).join(', ')}, ` : ''
    const reason = `${where}${group[0].reason}`
    return { kind, text: `${subject} (${reason})`, subject, reason }
  })
}

export const clusterErrors = (
  kind: HealthKind,
  causes: readonly string[],
  step: HealthStep,
): readonly HealthFinding[] =>
  causes.map((cause) => ({ kind, severity: 'error', members: [], cause, ...step }))

/** A rule about the cluster as a whole must not pass merely because nobody answers. */
export const uncheckedIfSilent = (
  { state }: RuleInput,
  kind: string,
  subject: string,
): readonly Unchecked[] => {
  const reason = 'no member reports its status'
  const isSilent = state.endpoints.every(({ memberId }) => memberId === '')
  return isSilent ? [{ kind, text: `${subject} (${reason})`, subject, reason }] : []
}
