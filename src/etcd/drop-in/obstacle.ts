/** A reason why a drop-in cannot apply a request. The planner reports it as a finding. */
export interface Obstacle {
  readonly kind:
    | 'certificate-names-without-tls'
    | 'changed-below-drop-in'
    | 'config-file-unreadable'
    | 'drop-in-overridden'
    | 'flag-from-variable'
    | 'flag-has-no-key'
    | 'flag-unknown-to-release'
    | 'flag-value-rejected'
    | 'listener-taken'
    | 'setting-dropped'
    | 'start-wrapped'
  readonly problem: string
  readonly next: string
  readonly advisedFlags?: readonly string[]
}
