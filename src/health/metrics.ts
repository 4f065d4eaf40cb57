/**
 * Helpers for the rules that use etcd's metrics. etcd's counters start with the process, so a single reading
 * cannot distinguish a current problem from an old one. The rules use the window between two readings.
 */
import type { MemberMetrics } from '../etcd/api/vital-signs.js'
import { type CheckedMember, type HealthRule, type MemberRule, memberRule } from './rule.js'
import type { WindowedMetrics } from './readings.js'

export type MeasuredMember = CheckedMember & { readonly reading: WindowedMetrics }

export const SPAN_TEXT = { window: 'just now', sinceStart: 'since its start' } as const

export const MINUTE_MS = 60_000

export const metricsRule = (rule: Omit<MemberRule<WindowedMetrics>, 'reading'>): HealthRule =>
  memberRule({ ...rule, reading: ({ metrics }) => metrics })

/** Checks whether there has been an event every `everyMs`, on average since the member's start. */
export const occursAtLeastEvery = (events: number, { speed }: MemberMetrics, everyMs: number): boolean =>
  events >= Math.max(1, speed.uptimeMs / everyMs)

/** Returns a single finding that covers every member with evidence. Empty if no member has evidence. */
export const combinedFinding = <Member extends { readonly name: string }, Description>(
  members: readonly Member[],
  evidenceOf: (member: Member) => string | false | undefined,
  describe: (names: string, affected: readonly Member[]) => Description,
): readonly (Description & { readonly members: readonly string[]; readonly evidence: string })[] => {
  const affected = members.filter(evidenceOf)
  if (affected.length === 0) return []
  const names = affected.map(({ name }) => name)
  const evidence = affected
    .map((member) => {
      const text = evidenceOf(member) || ''
      return affected.length === 1 || text.startsWith(`${member.name} `) ? text : `${member.name}: ${text}`
    })
    .join('; ')
  return [{ ...describe(names.join(', '), affected), members: names, evidence }]
}
