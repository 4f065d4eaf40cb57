/** A member's systemd service and its process. */
import type { FileFact } from './files.js'

/** `systemctl show` of the service. */
export interface ServiceFact extends DependentUnits {
  /** `loaded`, `not-found`, `masked`, ... */
  readonly loadState: string
  readonly activeState: string
  readonly subState: string
  readonly result: string
  readonly mainPid: number
  readonly restarts: number
  /** `enabled`, `disabled`, empty if there is no unit. */
  readonly unitFileState: string
  /** The unit or one of its drop-ins has changed since systemd loaded it. */
  readonly needsReload: boolean
  /**
   * The kind of check, `Assert...=` or `Condition...=`, that made systemd refuse the last start before any
   * process ran. Absent if it did not refuse.
   */
  readonly startRefused?: 'assert' | 'condition'
  /** When it stopped: "Thu 2026-11-26 06:02:30 UTC". Absent if it runs, or has not run since the boot. */
  readonly downSince?: string
  /** Files in `NAME.service.d` that override the unit; absent if there are none. */
  readonly dropIns?: readonly string[]
  /** The marker file with the member's health before an earlier restart; absent if there is none. */
  readonly healthBaselineFile?: string
  /** `/etc/systemd/system/NAME.service` as it is on disk. */
  readonly unit: FileFact | undefined
}

/** The running main process of the service, so that drift is found in what runs, not only in files. */
export interface ProcessFact {
  readonly pid: number
  /** SHA-256 of `/proc/PID/exe`. If that equals the etcd in `bin-dir`, it is that one's `sha256`. */
  // Compare it with `BinaryFact.sha256` to tell whether the process runs the installed binary.
  readonly exeSha256: string
  readonly argv: readonly string[]
  /** True if the CA file changed after the process read it at its start. Absent if unknown. */
  readonly caChangedSince?: boolean
  /** Set if a stop signal or the cgroup freezer keeps the process from running. */
  readonly suspended?: 'signal' | 'freezer'
}

export interface BinaryFact {
  /** The digest of etcd, to compare the running process with; `-` if it was not recorded. */
  readonly sha256: string
  /** X.Y.Z as the binary itself prints it; empty if it does not run. */
  readonly version: string
}

/** A listening TCP socket on one of the member's ports. */
export interface ListenerFact {
  readonly port: number
  readonly pid: number
  /** Command name of the process, empty if unknown. */
  readonly command: string
}

/**
 * One setting that affects etcd's environment. The kinds are:
 * - `manager`: systemd's environment for all services.
 * - `passed`: a variable of PID 1 that PassEnvironment= names.
 * - `unit`: Environment= of a unit or drop-in.
 * - `file`: a line of an EnvironmentFile=.
 * - `process`: a variable of the running process.
 * - `reset`: an empty setting.
 * - `unset`: UnsetEnvironment=.
 * - `start`: ExecStart= of a drop-in.
 * - `missing`: a required EnvironmentFile= that does not exist.
 * - `specifier`: what a specifier in the unit stands for, such as `i=main` for `%i`.
 */
export interface EnvironmentRow {
  readonly kind:
    | 'manager'
    | 'passed'
    | 'unit'
    | 'file'
    | 'process'
    | 'reset'
    | 'unset'
    | 'start'
    | 'missing'
    | 'specifier'
    | 'setting'
  /** Absent for `manager`, `process` and `specifier`. */
  readonly file?: string
  /** The line number, from 1. */
  readonly line?: number
  /** The unit or drop-in that sets the variable or names the file; may be absent if that is `file` itself. */
  readonly by?: string
  /** One `NAME=VALUE` as written, with the quoting of that kind of file. */
  readonly text: string
  /** The value may be secret and was not read: empty in `text`. */
  readonly hidden: boolean
}

/**
 * The variables that affect etcd or its Go runtime. No others are read. Proxy URLs have no user and password.
 */
export interface EnvironmentFact {
  /** The configured settings, in the order in which systemd reads them. */
  readonly given: readonly EnvironmentRow[]
  /** The variables of the running process; absent if none runs, or it could not be read. */
  readonly process?: readonly EnvironmentRow[]
}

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
