/*
 * How checks put their findings together. A finding is an object with named fields. A check returns a list of
 * them, which is empty if all is well, and `blockedIfAny` (blocked.ts) turns that list into a refusal.
 */
import type { KindWithoutAdvisedRun } from './finding-kind.js'
import type { FindingDetails, FindingSubject, Finding, HostFinding } from './plan.js'

export type { HostFinding }

/** A finding without an advised run. Its fields may replace those of a less specific finding. */
export type ManualFinding = FindingDetails & { readonly kind: KindWithoutAdvisedRun }

/** Returns the findings with `about` as their subject, unless they have one. */
export const withSubject = (about: FindingSubject, findings: readonly HostFinding[]): readonly Finding[] =>
  findings.map((finding) => ({ about, ...finding }))

/**
 * Returns `[entry]` if the condition holds, and otherwise `[]`. `entry` is evaluated either way, so use an
 * `if` or a ternary where it is valid only under the condition.
 */
export const when = <const T>(condition: boolean | undefined, entry: T): readonly T[] =>
  condition ? [entry] : []
