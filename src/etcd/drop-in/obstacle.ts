/** A reason why etcd-deploy's drop-in cannot change a member that another tool installed. */
export interface Obstacle {
  readonly kind:
    | 'certificate-names-without-tls'
    | 'changed-below-drop-in' // The other tool's files were edited after the drop-in was written.
    | 'config-file-unreadable'
    | 'drop-in-overridden' // A later drop-in sets ExecStart=.
    | 'flag-from-variable' // A flag that must be removed comes from a variable in ExecStart=.
    | 'flag-has-no-key' // The member reads a config file, in which this flag cannot be set.
    | 'flag-unknown-to-release'
    | 'flag-value-rejected'
    | 'listener-taken' // The local HTTP listener has no free client port on loopback.
    | 'setting-dropped' // The requested release lacks a setting of the member, and has no equivalent.
    | 'start-wrapped' // The unit starts etcd through a script.
  readonly problem: string
  readonly next: string
  /** The flags that the advice in `next` tells the user to put in `etcd-args`. */
  readonly advisedFlags?: readonly string[]
}
