/** A folder on the way to the member's files that the service user cannot enter. */
export interface InaccessibleDirectory {
  readonly path: string
  /** Mode and owner: "drwxr-x---, owner root". */
  readonly how: string
  /** Whether it leads to `bin-dir`, or to the certificates or the data. */
  readonly of: 'bin' | 'other'
}

/** What a host has of the things that work on it needs (plan/checks/needs.ts). */
export interface HostCapabilities {
  /** Programs that are missing, or lack an option that is needed. */
  readonly lacks: readonly string[]
  /** systemd's version; absent if it is unknown. */
  readonly systemd?: number
  readonly closed: readonly InaccessibleDirectory[]
  /** The type of the folder that a release would be put into; absent unless SELinux is enforcing. */
  readonly selinuxType?: string
  /** Absent unless fapolicyd is enforcing. The paths have no links. */
  readonly fapolicyd?: {
    readonly binDir: string
    /** `binDir`, or its nearest parent that exists. */
    readonly nearest: string
    /** The beginnings of paths at which its rules allow programs. */
    readonly allowed: readonly string[]
  }
}

/** Details of the service user's account. */
export interface AccountFact {
  readonly uid: string
  /** The first user with that ID, who is shown as the owner of files; empty if it is not in /etc/passwd. */
  readonly nameOfUid: string
  /** True if a group has the user's name. */
  readonly groupExists: boolean
}
