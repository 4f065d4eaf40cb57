/*
 * How checks put their findings together. A finding is an object with named fields. A check returns a list of
 * them, which is empty if all is well, and `blockedIfAny` (blocked.ts) turns that list into a refusal.
 */
import type { KindWithoutRun } from './finding-kind.js'
import type { FindingFacts, About, Finding, HostFinding } from './plan.js'

export type { HostFinding }

/** A finding that needs no advised run. Another finding may take its fields, as a more exact cause. */
export type ManualFinding = FindingFacts & { readonly kind: KindWithoutRun }

/** Returns the findings with `about` as their subject, unless they have one. */
export const withSubject = (about: About, findings: readonly HostFinding[]): readonly Finding[] =>
  findings.map((finding) => ({ about, ...finding }))

/**
 * Returns `[entry]` if the condition holds, and otherwise `[]`. `entry` is evaluated either way, so use an
 * `if` or a ternary where it is valid only under the condition.
 */
export const when = <const T>(condition: boolean | undefined, entry: T): readonly T[] =>
  condition ? [entry] : []
