/**
 * The work of `restart` and `reboot` on a host. Each host keeps a restart marker, a file from which a later
 * run learns whether the member has been restarted already (sh/lib/restart-progress.sh).
 */
import type { RestartOperation } from '../cluster/operations.js'
import { effectiveWalDir, STATE_DIR } from '../cluster/paths.js'
import type { BootFacts, NonPersistentPath, RunningService } from '../cluster/roll/restarts.js'
import { visibleLine } from '../text.js'
import { databasePath } from './data.js'
import type { UnitState } from './dependents.js'
import { nonEmptyLines } from './etcdctl.js'
import { commandFailure, runScript } from './run-script.js'
import { sh } from './scripts.js'
import { type AuditEntry, auditLine } from './service.js'
import type { Site } from './site.js'

/** Only tests set `root`, a directory that stands for the host's root directory. */
type RestartSite = Site & { readonly root?: string }

const restartArguments = (
  { layout: { serviceName }, root = '' }: RestartSite,
  operation: RestartOperation,
) => [`${root}${STATE_DIR}/${serviceName}`, serviceName, operation]

/** Splits a script's output into rows of fields, with control characters escaped for use in messages. */
const sanitizedRows = (stdout: string): readonly (readonly string[])[] =>
  nonEmptyLines(stdout).map((line) => line.split('\t').map((field) => visibleLine(field)))

const REBOOT_NEEDED_ANSWERS = ['yes', 'no'] as const
const START_MODES: readonly RunningService['start'][] = ['manual', 'transient']
const NON_PERSISTENT_KINDS: readonly NonPersistentPath['kind'][] = [
  'memory',
  'temporary',
  'unlisted',
  'noauto',
  'other-device',
  'passphrase',
]

/** Parses the fields of a row of sh/facts/survives-reboot.sh. */
export const parseNonPersistentPath = ([
  kind,
  path = '',
  place = '',
]: readonly string[]): NonPersistentPath => ({
  kind: NON_PERSISTENT_KINDS.find((one) => one === kind) ?? 'unknown',
  path,
  place,
})

/** Reads whether a member would start again. `paths` are the files that etcd needs. Throws Failure. */
export const readBootFacts = async (
  site: RestartSite,
  operation: RestartOperation,
  paths: readonly string[],
): Promise<BootFacts> => {
  const { stdout } = await runScript(site, {
    label: `read what a ${operation} needs`,
    script: sh['restart-facts'],
    args: [
      ...restartArguments(site, operation),
      site.root ?? '',
      databasePath(site.layout),
      effectiveWalDir(site.layout),
      ...paths,
    ],
    timeoutMs: 120_000,
  })
  const rows = sanitizedRows(stdout)
  const all = (key: string) => rows.flatMap(([first, ...fields]) => (first === key ? [fields] : []))
  const [[bootId = '', system] = []] = all('boot')
  const [[marker], [rebootNeeded], [sshRoute]] = [all('note'), all('need'), all('route')]
  return {
    member: site.member,
    bootId,
    isShuttingDown: system === 'stopping',
    ...(marker && {
      note: { ageMs: Number(marker[0]) * 1000, hadEffect: marker[1] === 'yes', isOpen: marker[2] === 'open' },
    }),
    ...(all('down').length > 0 && {
      stillDown: all('down').map(([unit = '', state = '']) => ({ unit, state })),
    }),
    missing: all('missing').map(([path = '']) => path),
    ...(all('holds').length > 0 && { holdsData: true }),
    ...(all('writing').length > 0 && { isWritingDatabase: true }),
    ...(rebootNeeded && {
      need: {
        answer: REBOOT_NEEDED_ANSWERS.find((one) => one === rebootNeeded[0]) ?? 'unknown',
        reason: rebootNeeded[1] ?? '',
      },
    }),
    fleeting: all('fleeting').map(parseNonPersistentPath),
    services: all('service').map(([unit = '', start]) => ({
      unit,
      start: START_MODES.find((one) => one === start) ?? 'boot',
    })),
    ...(sshRoute && { route: { from: sshRoute[0] ?? '', to: sshRoute[1] ?? '' } }),
  }
}

/** Reloads an edited unit, writes the restart marker, and returns the boot ID. Throws Failure. */
export const beginRestart = async (site: RestartSite, operation: RestartOperation): Promise<string> => {
  const { stdout } = await runScript(site, {
    label: `record the ${operation}`,
    script: sh['begin-restart'],
    args: restartArguments(site, operation),
    timeoutMs: 30_000,
  })
  return stdout.trim()
}

/** The exit code of sh/roll/reboot.sh if no reboot is under way. */
const NOT_REBOOTING = 24

/**
 * Reboots the host if its boot ID is still `bootId`. Throws Failure only if the host refuses. The connection
 * may close or hang before the answer, so only a later boot ID shows the outcome.
 */
export const requestReboot = async (site: RestartSite, bootId: string, entry: AuditEntry): Promise<void> => {
  const args = [...restartArguments(site, 'reboot'), bootId, auditLine(site, entry)]
  const result = await site
    .run({ label: 'reboot the host', script: sh.reboot, args, timeoutMs: 15_000 })
    .catch(() => undefined)
  if (result?.code === NOT_REBOOTING) throw commandFailure(site, 'it refuses to reboot', result)
}

export interface BootState {
  readonly bootId: string
  /** True until etcd has started, or the boot has finished without starting it. */
  readonly isBooting: boolean
}

/** Throws Failure, also if the host does not answer within five seconds. */
export const readBootState = async (site: RestartSite): Promise<BootState> => {
  const { stdout } = await runScript(site, {
    label: 'read the boot ID',
    script: sh['boot-state'],
    args: restartArguments(site, 'reboot'),
    timeoutMs: 5000,
  })
  const [bootId = '', system = '', service] = stdout.split('\n')
  return { bootId, isBooting: service !== 'active' && !['running', 'degraded'].includes(system) }
}

/**
 * Waits up to `timeoutMs` for the services that ran before a reboot, and then marks the restart as finished.
 * Returns the services that do not run. Those in the state `ended` are not expected to. Throws Failure.
 */
export const finishRestart = async (
  site: RestartSite,
  operation: RestartOperation,
  timeoutMs: number,
): Promise<readonly UnitState[]> => {
  const { stdout } = await runScript(site, {
    label: `record the end of the ${operation}`,
    script: sh['finish-restart'],
    args: [...restartArguments(site, operation), String(Math.ceil(timeoutMs / 1000))],
    timeoutMs: timeoutMs + 60_000,
  })
  return sanitizedRows(stdout).map(([unit = '', state = '']) => ({ unit, state }))
}

/** Deletes the restart marker, so that the next run starts over. Throws Failure. */
export const deleteRestartMarker = async (site: RestartSite, operation: RestartOperation): Promise<void> => {
  await runScript(site, {
    label: `delete the marker file of the ${operation}`,
    script: sh['remove-restart-progress'],
    args: restartArguments(site, operation),
    timeoutMs: 30_000,
  })
}

export const thawService = async (site: Site): Promise<void> => {
  const { serviceName } = site.layout
  await runScript(site, {
    label: `resume ${serviceName}`,
    script: sh['thaw-service'],
    args: [serviceName],
    timeoutMs: 30_000,
  })
}
