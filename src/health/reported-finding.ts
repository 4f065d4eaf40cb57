// The report's schema takes its definition from this type, including the name and the comments.

/** Something that a health rule has found. */
export interface HealthFinding {
  /** Public, and stable while the problem lasts. docs/health-rules.md lists the kinds. */
  readonly kind: string
  /** An error fails the check. A warning does so only if `fail-on` selects it. */
  readonly severity: 'error' | 'warning'
  /** Their names, or URLs at `endpoints`. Empty for the whole cluster. */
  readonly members: readonly string[]
  /** What is wrong and where, as a clause. */
  readonly cause: string
  /** The figures that show it. */
  readonly evidence?: string
  /** What to do, as a clause. Empty if `cause` includes that. */
  readonly next: string
  /** It is the reason for other errors, so a failed check gives this advice instead of theirs. */
  readonly isRootCause?: boolean
}
