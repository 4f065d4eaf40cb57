/**
 * Temporary directories, and the temporary etcd that makes a snapshot readable. The host deletes each of them
 * by itself when the work ends, the run dies or the network is lost, so a plan may use them too.
 */
import { randomBytes } from 'node:crypto'
import { Readable } from 'node:stream'
import type { EtcdLogin } from '../cluster/auth/access.js'
import { isDamagedSnapshotError, withoutQuotedRecord } from '../cluster/data/snapshots.js'
import { type EtcdProcess, parentOf, type ClientTools, SCRATCH_PARENT } from '../cluster/paths.js'
import { Failure, type NextStep, retryAfter } from '../failure.js'
import type { Command, CommandResult, HostSession } from '../ssh/host-session.js'
import { visibleLine } from '../text.js'
import { withLoginScript, asMemberPrefix, passwordLine, clientToolsOf } from './as-member.js'
import { nonEmptyLines } from './etcdctl.js'
import { explainStderr, runScript } from './run-script.js'
import { type ReleaseArchive, releasePath, uploadArchive } from './release.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'
import { MARKER_DIR } from './temporary.js'

const HEARTBEAT_MS = 15_000
/** The host cleans up after four missed heartbeats. */
const HEARTBEAT_TIMEOUT_S = String((4 * HEARTBEAT_MS) / 1000)

const newScratchPath = (parent: string): string =>
  `${parent}/.etcd-deploy-scratch-${randomBytes(8).toString('hex')}`

/**
 * Starts a script on a host, runs `work` once the script is ready, and then ends it. The script receives
 * `stdin` as one line, followed by heartbeats, and cleans up after a minute without any
 * (sh/lib/scratch-directory.sh). If the script does not become ready, `explain` builds the Failure.
 */
export const whileScriptRuns = async <T>(
  session: HostSession,
  { args = [], stdin: firstLine, ...command }: Command & { readonly stdin?: string },
  work: () => Promise<T>,
  explain = explainForRestore,
): Promise<T> => {
  const stdin = new Readable({ read: () => {} })
  if (firstLine !== undefined) stdin.push(`${firstLine}\n`)
  const timer = setInterval(() => stdin.push('.'), HEARTBEAT_MS).unref()
  try {
    const held = await session
      .hold({ ...command, args: [HEARTBEAT_TIMEOUT_S, ...args], stdin })
      .catch((error: unknown) => {
        // The Failure for a lost connection already has advice.
        if (!(error instanceof Failure) || error.facts.next !== undefined) throw error
        throw explain(toStartError(error), error)
      })
    try {
      return await work()
    } finally {
      await held.release()
    }
  } finally {
    clearInterval(timer)
  }
}

/** Why a script did not become ready. */
export interface ScratchStartError {
  /** One clause, without any content of the database. */
  readonly why: string
  /** True if etcd rejects the snapshot itself, so that the host is not the cause. */
  readonly isRejected: boolean
  /** The advice, if the cause is a known one on the host. */
  readonly nextStep: NextStep | undefined
}

const toStartError = ({ facts }: Failure): ScratchStartError => {
  const message = visibleLine(facts.why ?? '', 500)
  const nextStep = message.includes('MiB are needed')
    ? retryAfter('free some space there')
    : explainStderr(message)?.step
  const [, rejection] = message.split('rejected: ')
  return {
    why: withoutQuotedRecord(rejection ?? message),
    isRejected: rejection !== undefined && nextStep === undefined,
    nextStep,
  }
}

const explainForRestore = ({ why, isRejected, nextStep }: ScratchStartError, failure: Failure): Failure =>
  isRejected
    ? failure.withFacts({
        why: `etcd rejects it (${why})`,
        next: isDamagedSnapshotError(why)
          ? 'the database in this file is damaged: set restore-from to an older snapshot, or to one of another member (the snapshots operation lists them)'
          : 'use an etcd release that is not older than the snapshot, or set restore-from to another complete file from the backup operation or etcdctl snapshot save',
      })
    : failure.withFacts({ why, ...nextStep })

interface TempDir {
  readonly parent: string
  readonly mode: string
  /** Where the host records `parent`, so that a later run finds what a power loss has left there. */
  readonly markerDir?: string
}

/** The host deletes the temporary directory after `work`, even if the run dies. */
const withTempDir = <T>(
  session: HostSession,
  { parent, mode, markerDir = '' }: TempDir,
  work: (dir: string) => Promise<T>,
): Promise<T> => {
  const dir = newScratchPath(parent)
  const command = { script: sh['scratch-directory'], args: [dir, mode, markerDir], timeoutMs: 60_000 }
  return whileScriptRuns(session, { label: 'create a temporary directory', ...command }, () => work(dir))
}

/** Runs `work` with an empty directory in `parent` that only root can enter. Throws Failure. */
export const withScratchDir = <T>(
  session: HostSession,
  work: (dir: string) => Promise<T>,
  parent = SCRATCH_PARENT,
): Promise<T> => withTempDir(session, { parent, mode: '0700' }, work)

/**
 * Uploads a release into a temporary directory on a host, and runs `work` with the directory of its binaries.
 * The directory is on the file system of `binDir`, because other file systems may be mounted noexec. Throws
 * Failure.
 */
export const withScratchRelease = async <T>(
  session: HostSession,
  { markerDir = MARKER_DIR, ...release }: ReleaseArchive,
  work: (dir: string) => Promise<T>,
): Promise<T> => {
  const label = `look for ${release.binDir}`
  const command = { label, script: sh['nearest-directory'], args: [release.binDir], timeoutMs: 15_000 }
  const [parent = ''] = nonEmptyLines((await runScript(session, command)).stdout)
  return withTempDir(session, { parent, mode: '0711', markerDir }, async (binDir) => {
    await uploadArchive(session, { ...release, binDir })
    return work(releasePath({ ...release, binDir }))
  })
}

/** The limit for one answer with keys and values. A longer one is cut off at this length. */
export const MAX_ANSWER_BYTES = 16 * 1024 * 1024
const ANSWER_TIMEOUT_S = 120

/** Runs an etcdctl command, which is given without the binary and the connection flags. */
export type DataEtcdctl = (args: readonly string[], stdin?: string) => Promise<CommandResult>

/**
 * Returns a function that runs etcdctl on a host to read or write the users' keys. Its output is never
 * logged, and is cut off at `MAX_ANSWER_BYTES`. `prefix` is the binary with its connection flags.
 */
export const dataEtcdctl =
  (session: HostSession, prefix: readonly string[], seconds = ANSWER_TIMEOUT_S): DataEtcdctl =>
  (args, stdin = '') =>
    session.run({
      label: `run etcdctl ${args[0]}`,
      script: sh['etcdctl-data'],
      args: [MAX_ANSWER_BYTES, seconds, ...prefix, `--command-timeout=${seconds}s`, ...args].map(String),
      stdin,
      timeoutMs: 3 * seconds * 1000,
      maxBytes: MAX_ANSWER_BYTES,
    })

/** A reserved ID without an account, so no other process has it. A blank host has no service user. */
const NO_ACCOUNT: EtcdProcess = { pid: 0, uid: 65533, gid: 65533, groups: '', container: '' }

/** Returns client tools that run the binaries in `dir` without TLS files, as a user ID without an account. */
export const unprivilegedTools = (dir: string): ClientTools => ({
  process: NO_ACCOUNT,
  programs: { etcd: `${dir}/etcd`, etcdctl: `${dir}/etcdctl`, etcdutl: `${dir}/etcdutl` },
})

export interface ScratchRequest {
  /** The snapshot's path on the host. It is only read. */
  readonly path: string
  /** True if that file is this run's copy in a directory of `withScratchDir`, so it needs no other. */
  readonly isTemporary?: boolean | undefined
  readonly clientTools: ClientTools
  /** A self-signed certificate and its key as PEM, for both etcd and its client. */
  readonly tlsPair: () => string
  /** Raises the revision by this decimal number, and marks all before it as compacted. */
  readonly bumpRevisionBy?: string | undefined
  /** Accepts a database without etcd's digest at its end. */
  readonly skipHash?: boolean | undefined
}

export interface ScratchEtcd {
  readonly etcdctl: DataEtcdctl
  /** Makes a call that requires the root role, using a login instead of the certificate's user. */
  readonly tryLogin: (login: EtcdLogin) => Promise<CommandResult>
  /** The output of `snapshot status`. */
  readonly status: string
  /** The database pages with the snapshot's metadata, such as its members and users. */
  readonly pages: readonly string[]
  /** The amount by which the revision was raised, in decimal. */
  readonly bump: string
}

/** Time limit for each of the steps: copy, restore, check and start. */
const STEP_TIMEOUT_S = 1800

const CONNECTION_FLAGS = [
  '--endpoints=unixs://client:0',
  '--cert=/proc/self/cwd/pair.pem',
  '--key=/proc/self/cwd/pair.pem',
  // A socket has no name to verify, and only this etcd can create a socket in the directory.
  '--insecure-skip-tls-verify',
  '--dial-timeout=30s',
  '--write-out=json',
]

/**
 * Returns the command that restores a snapshot into a temporary etcd in `dir`, and as `client` the start of
 * an etcdctl command line for that etcd. scratch-member.sh describes each `kind`. `stepS` is the time limit
 * for each step, in seconds.
 */
const scratchCommands = (
  { path, clientTools: { process, programs }, tlsPair, bumpRevisionBy = '0', skipHash }: ScratchRequest,
  {
    dir,
    kind,
    stepS,
  }: { readonly dir: string; readonly kind: 'stored' | 'temporary' | 'new'; readonly stepS: number },
) => {
  const flags = [
    ...(bumpRevisionBy === '0' ? [] : [`--bump-revision=${BigInt(bumpRevisionBy)}`, '--mark-compacted']),
    ...(skipHash ? ['--skip-hash-check'] : []),
  ].join(' ')
  const prefix = asMemberPrefix({ process, programs }, dir)
  const { etcd, etcdctl, etcdutl } = programs
  const command = {
    label: 'open the snapshot in a temporary etcd',
    script: sh['scratch-member'],
    args: [dir, path, etcd, etcdctl, etcdutl, String(stepS), flags, kind, ...prefix],
    stdin: Buffer.from(tlsPair()).toString('base64'),
    timeoutMs: 4 * stepS * 1000,
  }
  return { command, client: [...prefix, etcdctl, ...CONNECTION_FLAGS] }
}

/**
 * Runs `work` with a temporary etcd that is restored from a snapshot. Throws Failure, also if etcd rejects
 * the snapshot.
 */
export const withScratchEtcd = <T>(
  session: HostSession,
  request: ScratchRequest,
  work: (scratch: ScratchEtcd) => Promise<T>,
): Promise<T> => {
  const dir = newScratchPath(SCRATCH_PARENT)
  const kind = request.isTemporary ? 'temporary' : 'stored'
  const { command, client } = scratchCommands(request, { dir, kind, stepS: STEP_TIMEOUT_S })
  return whileScriptRuns(session, command, async () => {
    const { stdout } = await runScript(session, {
      label: 'read the snapshot',
      script: sh['print-file'],
      args: [`${dir}/facts`],
      timeoutMs: 30_000,
      maxBytes: MAX_ANSWER_BYTES,
    })
    const [status = '', ...pages] = nonEmptyLines(stdout)
    return work({
      etcdctl: dataEtcdctl(session, client),
      tryLogin: (login) =>
        dataEtcdctl(session, [...withLoginScript(login, 'always'), ...client])(
          ['role', 'list'],
          passwordLine({ login }),
        ),
      status,
      pages,
      bump: request.bumpRevisionBy ?? '0',
    })
  })
}

export interface NewSnapshot extends Pick<ScratchRequest, 'tlsPair'> {
  /** The path that `prepareSnapshot` has returned. */
  readonly path: string
  /** Time limit for each step that reads the whole snapshot. */
  readonly readTimeoutMs: number
  readonly explain: (error: ScratchStartError) => Failure
}

/**
 * Restores a snapshot that was just taken into a temporary etcd, and runs `work` with the start of an
 * etcdctl command line for it. Its data is next to the snapshot file, where the plan has checked the free
 * space. Throws Failure.
 */
export const withNewSnapshotRestored = <T>(
  site: Site,
  { readTimeoutMs, explain, ...snapshot }: NewSnapshot,
  work: (client: readonly string[]) => Promise<T>,
): Promise<T> => {
  const [dir, stepS] = [newScratchPath(parentOf(snapshot.path)), Math.ceil(readTimeoutMs / 1000)]
  const request = { ...snapshot, clientTools: clientToolsOf(site) ?? unprivilegedTools(site.layout.binDir) }
  const { command, client } = scratchCommands(request, { dir, kind: 'new', stepS })
  return whileScriptRuns(site, command, () => work(client), explain)
}
