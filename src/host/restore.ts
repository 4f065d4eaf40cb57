/** The work of a restore on one host. Each function is idempotent, and throws Failure. */
import { RESTORE_PHASES, type RestoreRecord, type RestoreHostFacts } from '../cluster/data/restore-record.js'
import type { Layout } from '../cluster/desired.js'
import { STATE_DIR, walDirFlag } from '../cluster/paths.js'
import { Failure } from '../failure.js'
import type { Command, CommandResult, HostSession } from '../ssh/host-session.js'
import { nonEmptyLines } from './etcdctl.js'
import { type FailuresByExitCode, runScript } from './run-script.js'
import { MAX_ANSWER_BYTES, whileScriptRuns } from './scratch-member.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** Returns the first arguments of every restore script, which sh/lib/restore.sh consumes. */
const restoreScriptArguments = (layout: Layout): readonly string[] => {
  const { serviceName, serviceUser, dataDir } = layout
  const walDir = walDirFlag(layout)
  const customWalDir = walDir === `${dataDir}/member/wal` ? '' : walDir
  return [`${STATE_DIR}/${serviceName}`, serviceName, serviceUser, dataDir, customWalDir]
}

/** systemd waits 90 s for a stop, and a script may first wait a minute for the script of a dead run. */
const STEP_MS = 180_000

/** Returns the script's stdout. `workMs` is extra time for work that grows with the database. */
const runRestoreScript = async (
  site: Site,
  { args = [], workMs = 0, ...command }: Omit<Command, 'timeoutMs'> & { readonly workMs?: number },
  failures?: FailuresByExitCode,
): Promise<string> => {
  const { stdout } = await runScript(site, {
    ...command,
    args: [...restoreScriptArguments(site.layout), ...args],
    timeoutMs: STEP_MS + workMs,
    failures,
  })
  return stdout
}

const wholeSecondsArgument = (ms: number): string => String(Math.ceil(ms / 1000))

/** The record's fields that become parts of paths, units and numbers on other hosts, and so are validated. */
const RECORD_PATTERNS = {
  token: /^[0-9a-f]{32}$/,
  clusterId: /^[0-9a-f]{1,16}$/,
  oldClusterId: /^[0-9a-f]{0,16}$/,
  version: /^\d{1,6}\.\d{1,6}\.\d{1,6}$/,
  revision: /^\d{1,19}$/,
  oldRevision: /^\d{0,19}$/,
  suffix: /^removed-[\w-]{1,64}$/,
}

/** Returns undefined if the JSON is damaged or a field is malformed. */
export const tryParseRestoreRecord = (text: string): RestoreRecord | undefined => {
  try {
    const record = JSON.parse(text) as RestoreRecord
    const { from, snapshot, members } = record
    const texts = [from, snapshot.name, snapshot.sha256, ...Object.values(members)]
    const matches = ([field, pattern]: [string, RegExp]) =>
      pattern.test(record[field as keyof typeof RECORD_PATTERNS])
    if (
      RESTORE_PHASES.includes(record.phase) &&
      Object.entries(RECORD_PATTERNS).every(matches) &&
      texts.every((one) => typeof one === 'string')
    )
      return record
  } catch {
    // Invalid JSON is treated like a malformed field.
  }
  return undefined
}

/** Throws Failure if the record is damaged, because a guess could start a half-restored member. */
const parseRestoreRecord = (member: string, text: string): RestoreRecord => {
  const record = tryParseRestoreRecord(text)
  if (record) return record
  throw new Failure({
    what: `the record of an earlier restore in ${STATE_DIR} cannot be read`,
    where: member,
    next: 'use the version of the action that wrote it, or see docs/restore.md#an-interrupted-restore',
  })
}

/**
 * Parses the output of sh/restore/restore-inspect.sh into the record of a host's latest restore, and what
 * could hinder a new one. Throws Failure if the record is damaged.
 */
export const parseRestoreHostFacts = (member: string, stdout: string): RestoreHostFacts => {
  const rows = nonEmptyLines(stdout).map((line) => line.split('\t'))
  const values = (name: string) => rows.flatMap(([key, value = '']) => (key === name ? [value] : []))
  const [record] = values('record')
  return {
    member,
    ...(record !== undefined && { record: parseRestoreRecord(member, record) }),
    unrenamable: values('fixed'),
    unwritable: values('closed'),
    leftoverBytes: (Number(values('left')[0]) || 0) * 1024,
  }
}

export const readRestoreHostFacts = async (site: Site): Promise<RestoreHostFacts> =>
  parseRestoreHostFacts(
    site.member,
    await runRestoreScript(site, {
      label: 'inspect the directories for a restore',
      script: sh['restore-inspect'],
    }),
  )

/** Reads the unfinished restores of all services on a host. Throws Failure if a record is damaged. */
export const readUnfinishedRestores = async (session: HostSession): Promise<readonly RestoreRecord[]> => {
  const command = { script: sh['restore-records'], args: [STATE_DIR], timeoutMs: 3000 }
  const { stdout } = await runScript(session, { label: 'look for an unfinished restore', ...command })
  return nonEmptyLines(stdout).map((line) => parseRestoreRecord(session.member, line))
}

export interface DataToBuild {
  /** A copy of the snapshot, in a directory that only root can enter. */
  readonly file: string
  readonly token: string
  /** The tool for `snapshot restore`, and its flags except the directories and the token. */
  readonly command: readonly string[]
  /** Returns the CA, the certificate and the key for `withIsolatedMember`, as PEM. */
  readonly pems: () => readonly string[]
  readonly workMs: number
}

/**
 * Restores a snapshot into a new directory beside the member's old data, which it does not touch. Also sends
 * the host the CA, certificate and key for `withIsolatedMember`. Throws Failure.
 */
export const buildRestoredData = (
  site: Site,
  { file, token, command, pems, workMs }: DataToBuild,
): Promise<unknown> =>
  runRestoreScript(site, {
    label: 'build the new data',
    script: sh['restore-build'],
    args: [file, token, ...command],
    stdin: pems()
      .map((pem) => `${Buffer.from(pem).toString('base64')}\n`)
      .join(''),
    workMs,
  })

/**
 * Records on a host that a restore has begun, and blocks the service from starting, also after a reboot,
 * until `activateRestoredData` or `rollBackRestore`. A running member continues to serve. Throws Failure.
 */
export const blockStartForRestore = (site: Site, record: RestoreRecord): Promise<unknown> =>
  runRestoreScript(site, {
    label: 'record the restore as begun',
    script: sh['restore-block-start'],
    args: [JSON.stringify(record)],
  })

/** Stops the service. With `kill`, an etcd that has not ended after a second is killed. Throws Failure. */
export const stopForRestore = (site: Site, ifSlow: 'kill' | 'wait'): Promise<unknown> =>
  runRestoreScript(site, { label: 'stop the old member', script: sh['restore-stop'], args: [ifSlow] })

/**
 * Renames a member's old data by appending the record's `suffix`. Returns the revision of the old database in
 * decimal; undefined if it is missing or unreadable. Throws Failure.
 */
export const moveOldDataAside = async (
  site: Site,
  { suffix }: RestoreRecord,
): Promise<string | undefined> => {
  const command = { script: sh['restore-set-aside'], args: [suffix] }
  const stdout = await runRestoreScript(site, { label: 'rename the old data directory', ...command })
  return /^\d{1,19}$/.exec(stdout.trim())?.[0]
}

/**
 * Runs etcd on a member's restored data, unreachable for clients, for the duration of `work`. The host stops
 * that etcd if the run dies. Throws Failure.
 */
export const withIsolatedMember = <T>(
  site: Site,
  argv: readonly string[],
  work: () => Promise<T>,
): Promise<T> => {
  const command = {
    script: sh['restore-temporary-etcd'],
    args: [...restoreScriptArguments(site.layout), ...argv],
    timeoutMs: STEP_MS,
  }
  return whileScriptRuns(site, { label: 'start the new member without clients', ...command }, work)
}

/** The exit code of `queryIsolatedMember` if etcd has exited. stderr then has the end of its log. */
export const EXIT_ETCD_STOPPED = 22

/**
 * Runs etcdctl against the etcd of `withIsolatedMember`, and returns the result whatever its exit code.
 * `argv` has no connection flags.
 */
export const queryIsolatedMember = (
  site: Site,
  argv: readonly string[],
  timeoutMs: number,
): Promise<CommandResult> =>
  site.run({
    label: `ask the new member: ${argv
      .slice(1, 3)
      .filter((arg) => /^[a-z]+$/.test(arg))
      .join(' ')}`,
    script: sh['restore-query'],
    args: [...restoreScriptArguments(site.layout), wholeSecondsArgument(timeoutMs), ...argv],
    timeoutMs: timeoutMs + 15_000,
    maxBytes: MAX_ANSWER_BYTES,
  })

/** Tries to revoke leases in the etcd of `withIsolatedMember`. Returns etcdctl's errors. Throws Failure. */
export const revokeLeasesWithEtcdctl = async (
  site: Site,
  etcdctl: string,
  ids: readonly string[],
): Promise<string> => {
  const { stderr } = await runScript(site, {
    label: 'revoke leases',
    script: sh['revoke-leases'],
    args: [...restoreScriptArguments(site.layout), etcdctl, ...ids],
    timeoutMs: STEP_MS,
  })
  return stderr
}

/** Records on a host that the restore is committed or done. */
export const writeRestoreRecord = (site: Site, record: RestoreRecord): Promise<unknown> =>
  runRestoreScript(site, {
    label: `record the restore as ${record.phase}`,
    script: sh['restore-record'],
    args: [record.phase === 'done' ? 'restored' : 'restore', JSON.stringify(record)],
  })

/**
 * Moves a member's restored data into place and starts the service, without waiting. `enable` also enables it
 * at boot. `disable` disables it instead, on a host that leaves the cluster. Throws Failure.
 */
export const activateRestoredData = (
  site: Site,
  record: RestoreRecord,
  mode: 'start' | 'enable' | 'disable',
): Promise<unknown> =>
  runRestoreScript(
    site,
    {
      label: 'start the restored member',
      script: sh['restore-activate'],
      args: [JSON.stringify(record), mode, record.token],
    },
    {
      21: {
        why: `its new data in ${site.layout.dataDir} is missing, or is not the data that was verified`,
        next: 'mount its disk and run again; if the disk is lost, see docs/restore.md#an-interrupted-restore',
        nextRun: {},
      },
    },
  )

/**
 * Deletes the new data of a restore that the host has not recorded or, with `evenIfBegun`, not committed.
 * Throws Failure.
 */
export const discardUnrecordedData = (site: Site, { evenIfBegun = false } = {}): Promise<unknown> =>
  runRestoreScript(site, {
    label: evenIfBegun ? 'delete the new data' : 'delete the new data of an abandoned restore',
    script: sh['restore-discard'],
    args: evenIfBegun ? ['begun'] : [],
  })

/**
 * Undoes a restore that is not committed: deletes the new data, restores the old data, and starts the member
 * if it was running. With `keepsRecord`, the host's record of the restore stays. Throws Failure.
 */
export const rollBackRestore = (
  site: Site,
  { suffix, wasRunning }: Pick<RestoreRecord, 'suffix' | 'wasRunning'>,
  { keepsRecord = false } = {},
): Promise<unknown> =>
  runRestoreScript(site, {
    label: 'roll back to the old data',
    script: sh['restore-roll-back'],
    args: [suffix, wasRunning ? 'start' : '', keepsRecord ? 'keep' : ''],
  })
