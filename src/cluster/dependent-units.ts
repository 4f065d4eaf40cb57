/** The systemd units that depend on a member's service. */
export interface DependentUnits {
  /** Running units that systemd stops or restarts with it, also through others; absent if there are none. */
  readonly dependents?: readonly string[]
  /** Such units that a run has stopped, and not yet seen started again; absent if there are none. */
  readonly notedDependents?: readonly string[]
  /** Such units that a run has started again in vain, and that are still down; absent if there are none. */
  readonly downDependents?: readonly string[]
  /** Such units that are enabled, but do not run; absent if there are none. */
  readonly idleDependents?: readonly string[]
}
