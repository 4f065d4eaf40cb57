/** The facts that only root on a member's host can read. */
import type { ClockReading } from '../cluster/facts/clock.js'
import type { ServiceFact } from '../cluster/facts/service.js'
import type { NonPersistentPath } from '../cluster/roll/restarts.js'
import type { ExitReason } from '../etcd/exit-reason.js'
import type { Reading } from './reading.js'

/** An automatic restart is reported for this long, so that an hourly check sees it. */
export const RECENT_RESTART_MINUTES = 60

export interface ServiceReading extends Omit<ServiceFact, 'unit'> {
  /** Without `.service`. */
  readonly name: string
  /** The units that start this one. */
  readonly pulledInBy: readonly string[]
  /** How the last process exited. Empty unless the service has failed or was restarted recently. */
  readonly lastExit: ExitReason
  /** The unit directive or environment file that passes `--force-new-cluster` at the next start. */
  readonly forcesNewClusterIn?: string | undefined
  /** An etcd outside the unit that has the member's database open, while the unit has no process. */
  readonly outsidePid?: number
  /** etcd-deploy's drop-in, if it is gone. `isInUse`: the running etcd is known to have started with it. */
  readonly deletedDropIn?: { readonly path: string; readonly isInUse: boolean } | undefined
  /** The mount points in /etc/fstab that should hold the data or the WAL, but are not mounted. */
  readonly unmounted?: readonly string[]
  /** The file to which etcd logs instead of the journal. */
  readonly onlyLogFile?: string | undefined
}

export interface ProcessReading {
  readonly pid: number
  /** Absent if systemd does not run etcd directly. */
  readonly serviceName?: string
  /** `file` is the control file of the frozen cgroup. */
  readonly frozen?: { readonly by: 'signal' | 'systemd' } | { readonly by: 'cgroup'; readonly file: string }
}

/** A file that etcd has open, and would not find at its next start. */
export interface LostFile {
  /** `snap-directory`: the database is gone together with its directory. */
  readonly kind: 'database' | 'snap-directory' | 'wal'
  readonly path: string
  /** Where the open file is now. Absent if it is deleted, or if that is unknown. */
  readonly movedTo?: string
}

export interface DiskReading {
  readonly usedFor: 'data' | 'wal'
  readonly path: string
  readonly isReadOnly: boolean
  readonly totalBytes: number
  readonly freeBytes: number
  /** 0 on a file system that creates inodes on demand. */
  readonly totalInodes: number
  readonly freeInodes: number
}

interface InaccessiblePath {
  readonly path: string
  readonly uid: number
}

export interface BootReading {
  readonly service: ServiceReading
  /** The unit, binary, config and TLS files that no longer exist. */
  readonly missing: readonly string[]
  /** The data directories that etcd, which runs as `uid`, cannot write to because another user owns them. */
  readonly unwritable: readonly InaccessiblePath[]
  /** The TLS and config files that etcd cannot read because another user owns them. */
  readonly unreadable: readonly InaccessiblePath[]
  /** The variables in the unit's `Environment` whose flag is in `ExecStart` too. */
  readonly shadowed: readonly string[]
  /** The release that the unit would start, or empty if unknown. Absent if it starts the running binary. */
  readonly nextRelease?: string | undefined
  /** The data and WAL directories that a reboot would lose. */
  readonly nonPersistent: Reading<readonly NonPersistentPath[]>
}

/** etcd reads its CA files only at its start (client/pkg/transport/listener.go). */
export interface CaFilesReading {
  readonly etcdStartedAt: Date
  /** The CA files that were written, replaced or only touched since then. */
  readonly newer: readonly string[]
  /** One of those has a later modification time. A `chown`, a `chmod` or a `cp -p` does not give it one. */
  readonly wasWritten: boolean
  /** Whether one of those has new content. Undefined if no run has recorded what this process loaded. */
  readonly hasChanged: boolean | undefined
}

export interface HostReadings {
  /** Absent if etcd is not running. */
  readonly caFiles?: Reading<CaFilesReading> | undefined
  readonly service: Reading<ServiceReading>
  /** The automatic restarts within `RECENT_RESTART_MINUTES`, and since the last manual start. */
  readonly restarts: Reading<{ readonly service: ServiceReading; readonly recent: number }>
  readonly boot: Reading<BootReading>
  readonly process: Reading<ProcessReading>
  readonly lostFiles: Reading<readonly LostFile[]>
  readonly disks: Reading<readonly DiskReading[]>
  readonly clock: Reading<ClockReading>
}

/** Returns one reading of a member's host, or the reason why the host was not read. */
export const hostReading = <Name extends keyof HostReadings>(
  { host }: { readonly host?: Reading<HostReadings> | undefined },
  name: Name,
): HostReadings[Name] | Reading<never> | undefined => (host?.ok ? host.value[name] : host)
