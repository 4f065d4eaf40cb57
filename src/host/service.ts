/** Reads the state and the journal of a member's systemd service, and starts or restarts the service. */
import type { ServiceFact } from '../cluster/facts/service.js'
import { policyOf } from '../cluster/layout-policy.js'
import { STATE_DIR } from '../cluster/paths.js'
import type { HostSession } from '../ssh/host-session.js'
import { splitOnce } from '../text.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import { type Site, socketOnHost } from './site.js'

/** The properties of a service from `systemctl show`, without the unit file. */
export type ServiceState = Omit<ServiceFact, 'unit'>

/**
 * Parses the `Property=value` lines of `systemctl show` into a service's state (sh/lib/show-service.sh lists
 * the properties, and sh/inspect/facts.sh adds lines of its own). A missing state counts as not found or
 * stopped.
 */
export const parseServiceState = (lines: readonly string[]): ServiceState => {
  const values = new Map(lines.map((line) => splitOnce(line, '=')))
  const number = (name: string): number => Number(values.get(name) ?? 0) || 0
  // Drop-ins that a distribution installs for all services are left out.
  const dropIns = (values.get('DropInPaths') ?? '').split(' ').filter((path) => path.includes('.service.d/'))
  // Both results are also `no` if they were never checked. systemd skips the assertions if a condition fails.
  const failed = (name: string): boolean =>
    values.get(`${name}Result`) === 'no' && number(`${name}TimestampMonotonic`) > 0
  const activeState = values.get('ActiveState') || 'inactive'
  // systemd keeps the time of the last stop while the service runs again.
  const downSince = /^(?:inactive|failed)$/.test(activeState) ? values.get('InactiveEnterTimestamp') : ''
  const startRefused = failed('Condition') ? 'condition' : failed('Assert') ? 'assert' : undefined
  const all = (name: string) =>
    lines.flatMap((line) => (line.startsWith(`${name}=`) ? splitOnce(line, '=')[1] : []))
  // Units that depend on etcd: running, recorded as stopped by a run, and enabled but not running.
  const [dependents, notedDependents, idleDependents] = [all('Dependent'), all('Noted'), all('Idle')]
  // Dependent units that a run has failed to start again.
  const downDependents = all('Down')
  const healthBaselineFile = values.get('HealthBaseline')
  return {
    loadState: values.get('LoadState') || 'not-found',
    activeState,
    subState: values.get('SubState') || 'dead',
    result: values.get('Result') ?? '',
    mainPid: number('MainPID'),
    restarts: number('NRestarts'),
    unitFileState: values.get('UnitFileState') ?? '',
    needsReload: values.get('NeedDaemonReload') === 'yes',
    ...(startRefused === undefined ? {} : { startRefused }),
    ...(downSince ? { downSince } : {}),
    ...(dropIns.length === 0 ? {} : { dropIns }),
    ...(dependents.length === 0 ? {} : { dependents }),
    ...(notedDependents.length === 0 ? {} : { notedDependents }),
    ...(idleDependents.length === 0 ? {} : { idleDependents }),
    ...(downDependents.length === 0 ? {} : { downDependents }),
    ...(healthBaselineFile ? { healthBaselineFile } : {}),
  }
}

const AWAIT_START_CENTISECONDS = '100'

/**
 * Reads the current state of the service from systemd. With `awaitsStart`, the host delays its answer for up
 * to a second while the service is starting, so that a finished start is noticed at once. Throws Failure.
 */
export const readServiceState = async (site: Site, { awaitsStart = false } = {}): Promise<ServiceState> => {
  const { serviceName } = site.layout
  const { stdout } = await runScript(site, {
    label: `inspect ${serviceName}`,
    script: sh['service-state'],
    args: [serviceName, ...(awaitsStart ? [AWAIT_START_CENTISECONDS] : [])],
    timeoutMs: 15_000,
    what: `cannot read the state of the service ${serviceName}`,
  })
  return parseServiceState(stdout.split('\n'))
}

/**
 * Waits up to `timeoutMs` until a newly started etcd logs that it has passed its initial corruption check, or
 * exits. Waits five seconds if the journal has no info lines from etcd. A timeout is not an error.
 */
export const awaitInitialCheck = (site: Site, timeoutMs: number): Promise<unknown> =>
  site.run({
    label: 'check whether the initial corruption check has finished',
    script: sh['await-initial-check'],
    args: [site.layout.serviceName, String(Math.ceil(timeoutMs / 1000))],
    timeoutMs: timeoutMs + 15_000,
  })

/** Returns `systemctl status` without log lines, for display; at most 8 KiB. */
export const serviceStatus = async (site: Site): Promise<string> =>
  readDiagnostic(site, 'status', sh['service-status'])

/** Returns the last lines of the service's journal, oldest first, for display; at most 32 KiB. */
export const serviceJournal = async (site: Site, lines: number): Promise<string> =>
  readDiagnostic(site, 'journal', sh['service-journal'], [String(lines)])

/** Returns the journal of the service's last start, including its exit; at most 500 lines and 128 KiB. */
export const lastStartJournal = async (site: Site): Promise<string> =>
  readDiagnostic(site, 'journal', sh['last-start'])

/** Like `lastStartJournal`, for the last process that failed since the boot. Empty if none is known. */
export const lastCrashJournal = async (site: Site): Promise<string> =>
  readDiagnostic(site, 'journal', sh['last-crash'])

/** Returns etcd's log lines of the last minute about connections rejected for their source address. */
export const rejectedConnections = async (site: Site): Promise<string> =>
  readDiagnostic(site, 'journal', sh['rejected-connections'])

/** Returns those of `ids` from which this etcd has an open raft stream, by its journal. Never rejects. */
export const peersWithOpenStream = async (site: Site, ids: readonly string[]): Promise<readonly string[]> => {
  const lines = await readDiagnostic(site, 'journal', sh['raft-streams'], ids)
  return ids.filter((id) => lines.split('\n').includes(id))
}

/**
 * Runs a script for the service, and returns its stdout, or else its stderr. Returns an error as text instead
 * of throwing it, so that it cannot replace the failure that is being diagnosed.
 */
const readDiagnostic = async (
  site: Site,
  subject: 'status' | 'journal',
  script: string,
  moreArgs: readonly string[] = [],
): Promise<string> => {
  const { serviceName } = site.layout
  const [label, args] = [`${subject} of ${serviceName}`, [serviceName, ...moreArgs]]
  try {
    const { stdout, stderr } = await site.run({ label: `read ${label}`, script, args, timeoutMs: 30_000 })
    return (stdout.trim() || stderr.trim()).replaceAll('\uFFFD', '')
  } catch (error) {
    return `(the ${label} could not be read: ${error instanceof Error ? error.message : String(error)})`
  }
}

export interface AuditEntry {
  /** The action taken: "3.5.16 -> 3.5.30, restarting". Never a secret. */
  readonly what: string
  /** URL of the run; empty if there is none. */
  readonly run: string
  readonly actor: string
}

export const auditLine = (
  { member, layout }: Pick<Site, 'member' | 'layout'>,
  { what, run, actor }: AuditEntry,
): string => {
  const parts = [
    `${member}: ${what} service=${layout.serviceName}`,
    run === '' ? '' : `run=${run}`,
    actor === '' ? '' : `actor=${actor}`,
  ]
  return parts
    .filter((part) => part !== '')
    .join(' ')
    .replace(/\p{Cc}+/gu, ' ')
}

/** Reads a line of `auditLine`. A stored entry may lack the service. */
export const parseAuditLine = (
  line: string,
): { readonly member: string; readonly what: string; readonly service: string | undefined } | undefined => {
  const [, member, rest = ''] = /^(\S+): (.*)/.exec(line) ?? []
  const [what = '', service] = rest.split(/ (?:run|actor)=/)[0]!.split(' service=')
  return member === undefined ? undefined : { member, what, service }
}

/** Writes an entry to the host's journal (`journalctl -t etcd-deploy`) for debugging. Throws Failure. */
export const writeAuditEntry = async (site: Site, entry: AuditEntry): Promise<void> => {
  await runScript(site, {
    label: 'write a line into the journal',
    script: sh.audit,
    args: [auditLine(site, entry)],
    timeoutMs: 15_000,
    what: 'cannot write into the journal',
  })
}

export const walDirectoryExists = async (session: HostSession, directory: string): Promise<boolean> => {
  const { stdout } = await runScript(session, {
    label: 'look for the log of the member',
    script: sh['wal-exists'],
    args: [directory],
    timeoutMs: 15_000,
    what: `cannot look for ${directory}`,
  })
  return stdout.trim() === 'there'
}

/**
 * Enables the service and starts it, or restarts it if it runs. Does not wait until it is ready, because a
 * member of a new cluster needs the others for that. With `until`, waits up to a second for that port to
 * open. Throws Failure.
 */
export const enableAndStart = async (site: Site, until?: { readonly listensOn: number }): Promise<void> => {
  const { serviceName } = site.layout
  await runScript(site, {
    label: `start ${serviceName}`,
    script: sh['start-service'],
    args: [serviceName, ...(until ? [String(until.listensOn)] : [])],
    timeoutMs: 60_000,
    what: `cannot start the service ${serviceName}`,
  })
}

/**
 * Starts a stopped service with its existing files, and enables it unless another tool has set it up. A
 * running service is left alone. Waits until the process exists or systemd has given up, but at most 2 s for
 * readiness. Throws Failure.
 */
export const startStopped = async (site: Site): Promise<void> => {
  const { serviceName } = site.layout
  await runScript(site, {
    label: `start ${serviceName} again`,
    script: sh['start-stopped'],
    args: [serviceName, ...(policyOf(site.layout).managesService ? [] : ['adopted'])],
    timeoutMs: 120_000,
    what: `cannot start the service ${serviceName}`,
  })
}

/**
 * Restarts the service, under its new unit if a migration to our unit is staged. Waits until systemd reports
 * on the new process; etcd may take seconds to stop. Waits for readiness only during the first 2 s. A
 * suspended process is killed at once. Throws Failure.
 */
export const restartService = async (site: Site, killAfterSeconds?: number): Promise<void> => {
  const { serviceName } = site.layout
  await runScript(site, {
    label: `restart ${serviceName}`,
    script: sh['restart-service'],
    args: [
      serviceName,
      `${STATE_DIR}/${serviceName}`,
      killAfterSeconds ? String(killAfterSeconds) : '',
      ...(site.metricsUrl === undefined ? [] : socketOnHost(site, site.metricsUrl)),
    ],
    timeoutMs: 120_000,
    what: `cannot restart the service ${serviceName}`,
  })
}
