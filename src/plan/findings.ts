/*
 * How checks put their findings together. A finding is an object with named fields. A check returns a list of
 * them, which is empty if all is well, and `blockedIfAny` (blocked.ts) turns that list into a refusal.
 */
import type { About, Finding } from './plan.js'

/** A finding before its subject is added. */
export type HostFinding = Omit<Finding, 'about'>

/** Says whom or what these findings are about. */
export const withSubject = (about: About, findings: readonly HostFinding[]): readonly Finding[] =>
  findings.map((finding) => ({ about, ...finding }))

/**
 * Returns a list with the entry if the condition holds, and otherwise an empty one. The entry is built either
 * way, so one that needs the condition, such as a value that may be undefined, takes an `if` or a ternary.
 */
export const when = <const T>(condition: boolean | undefined, entry: T): readonly T[] =>
  condition ? [entry] : []
