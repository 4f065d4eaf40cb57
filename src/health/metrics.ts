/**
 * What the rules on etcd's metrics share. etcd counts from the start of its process, so one reading cannot
 * tell a current problem from an old one. The difference between two readings, the window, can.
 */
import type { MemberMetrics } from '../etcd/api/vital-signs.js'
import { type CheckedMember, type HealthRule, type MemberRule, memberRule } from './rule.js'
import type { MetricsSignal } from './signals.js'

export type MeasuredMember = CheckedMember & { readonly signal: MetricsSignal }

export const SPAN_TEXT = { window: 'just now', sinceStart: 'since its start' } as const

export const MINUTE_MS = 60_000

export const metricsRule = (rule: Omit<MemberRule<MetricsSignal>, 'signal'>): HealthRule =>
  memberRule({ ...rule, signal: ({ metrics }) => metrics })

/** Checks whether there has been an event every `everyMs`, on average since the member's start. */
export const isFrequent = (events: number, { speed }: MemberMetrics, everyMs: number): boolean =>
  events >= Math.max(1, speed.uptimeMs / everyMs)

/** Returns one finding about all members that have evidence, or none. */
export const findingAmong = <Member extends { readonly name: string }, Description>(
  members: readonly Member[],
  evidenceOf: (member: Member) => string | false | undefined,
  describe: (names: string, ill: readonly Member[]) => Description,
): readonly (Description & { readonly members: readonly string[]; readonly evidence: string })[] => {
  const ill = members.filter(evidenceOf)
  if (ill.length === 0) return []
  const names = ill.map(({ name }) => name)
  const evidence = ill
    .map((one) => {
      const text = evidenceOf(one) || ''
      return ill.length === 1 || text.startsWith(`${one.name} `) ? text : `${one.name}: ${text}`
    })
    .join('; ')
  return [{ ...describe(names.join(', '), ill), members: names, evidence }]
}
