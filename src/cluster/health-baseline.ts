/** A member's health before its restart, which it must have again afterwards. */
export interface HealthBaseline {
  /** The errors that existed, as `KIND MEMBER`. A kind alone stands for a rule that was not checked. */
  readonly excused: readonly string[]
  /** The `HOST:PORT` at which another host reached it, then its listeners. Empty if no host reached it. */
  readonly openAt: readonly string[]
}
