/**
 * Types for the operations `restart` and `reboot`. Members take "turns": each is restarted, checked, and
 * passed to the user's hook `after-member`. Its host's other systemd units must then run again. A marker file
 * on the host records the turn, so that the next run can finish it. Reports call that file a "note".
 */

/** The request of the operation `reboot`. */
export interface RebootRequest {
  readonly when: 'needed' | 'always'
  /** The time in which a host must be back, milliseconds. */
  readonly timeoutMs: number
}

/** What an unfinished run of the same operation has noted on a host. */
export interface RestartMarker {
  /** By the host's clock. */
  readonly ageMs: number
  /** True if the member was restarted, or its host rebooted, since the turn began. */
  readonly hadEffect: boolean
  /** True if the turn was not seen to its end, which is `after-member` and the check of the other units. */
  readonly isOpen: boolean
}

/** A path of a member that a reboot would lose, or bring back only with a person's help. */
export interface NonPersistentPath {
  /**
   * `unlisted`: nothing mounts it. `other-device`: fstab names another device than the mounted one.
   * `unknown`: its mount could not be found.
   */
  // `memory`: it is on a tmpfs or in /run. `temporary`: it is in /tmp, which a boot may clear.
  readonly kind: 'memory' | 'temporary' | 'unlisted' | 'noauto' | 'other-device' | 'passphrase' | 'unknown'
  readonly path: string
  /** The mount point or the encrypted device. */
  readonly place: string
}

/** A service that runs beside etcd. */
export interface RunningService {
  readonly unit: string
  /** Who starts it after a reboot: systemd, a person, or nobody, because its unit is gone. */
  readonly start: 'boot' | 'manual' | 'transient'
}

/** The facts of a host that only `restart` and `reboot` read. */
export interface BootFacts {
  readonly member: string
  /** The kernel makes a new one at each boot. */
  readonly bootId: string
  readonly isShuttingDown: boolean
  readonly note?: RestartMarker // The marker file; absent if there is none.
  /** The services that ran before the noted reboot and do not run now, however old the note is. */
  readonly stillDown?: readonly { readonly unit: string; readonly state: string }[]
  /** The paths that etcd needs to start, and that do not exist. */
  readonly missing: readonly string[]
  /** Set if the service's process has the database and the log open that its settings name. */
  readonly holdsData?: true // That is, etcd has its configured database and WAL files open.
  /** Set if the process is writing a new database file, during which it may not answer. */
  readonly isWritingDatabase?: true
  /** Whether the host asks for a reboot, and why. From here on, only `reboot` has facts. */
  // Read it as "needs a reboot". This field and those below it are filled in only for `reboot`.
  readonly need?: { readonly answer: 'yes' | 'no' | 'unknown'; readonly reason: string }
  readonly fleeting: readonly NonPersistentPath[] // The paths that would not survive a reboot.
  readonly services: readonly RunningService[]
  /** The addresses of the SSH connection, as the host sees them; absent if they are unknown. */
  readonly route?: { readonly from: string; readonly to: string }
  /** Set if the action runs on this host, or in a container there. */
  readonly runsAction?: true
}

/** A member's health before its restart, which it must have again afterwards. */
export interface HealthBaseline {
  /**
   * Errors from before the restart, each as "KIND MEMBER". A bare "KIND" means that the check for that error
   * could not run, so that no later error of that kind counts as new.
   */
  readonly knownErrors: readonly string[]
  /**
   * Its client address as other hosts reach it, then the sockets that it listens on, such as
   * `['10.0.0.1:2379', '0.0.0.0:2379']`. Empty if no other host reached it.
   */
  readonly openEndpoints: readonly string[]
}
