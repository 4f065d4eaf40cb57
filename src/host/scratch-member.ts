/**
 * Temporary folders, and the temporary etcd that makes a snapshot readable. The host deletes each one by
 * itself when the work ends, the run dies or the network is lost. So a plan may use them too.
 */
import { randomBytes } from 'node:crypto'
import { Readable } from 'node:stream'
import type { EtcdProcess, Toolkit } from '../cluster/places.js'
import { isUnreadable, withoutRecord } from '../cluster/snapshots.js'
import { Failure } from '../failure.js'
import type { Command, CommandResult, HostSession } from '../ssh/port.js'
import { visibleLine } from '../text.js'
import { memberPrefix } from './as-member.js'
import { linesIn } from './etcdctl.js'
import { explainStderr, runScript } from './refusal.js'
import { type ReleaseArchive, releasePath, uploadArchive } from './release.js'
import sh from './sh.json'

const HEARTBEAT_MS = 15_000
/** The host cleans up after four missed heartbeats. */
const SILENCE_S = String((4 * HEARTBEAT_MS) / 1000)

/** This directory is owned by root and on disk, also on a blank host. */
const PARENT = '/var/lib'

const newFolder = (parent: string): string =>
  `${parent}/.etcd-deploy-scratch-${randomBytes(8).toString('hex')}`

/** Keeps a script of sh/lib/scratch-folder.sh running during `work`. */
export const whileHeld = async <T>(
  session: HostSession,
  { args = [], stdin: firstLine, ...command }: Command & { readonly stdin?: string },
  work: () => Promise<T>,
): Promise<T> => {
  const stdin = new Readable({ read: () => {} })
  if (firstLine !== undefined) stdin.push(`${firstLine}\n`)
  const timer = setInterval(() => stdin.push('.'), HEARTBEAT_MS).unref()
  try {
    const held = await session.hold({ ...command, args: [SILENCE_S, ...args], stdin }).catch(withAdvice)
    try {
      return await work()
    } finally {
      await held.release()
    }
  } finally {
    clearInterval(timer)
  }
}

/** Rethrows the failure of a script that did not get ready, with advice. */
const withAdvice = (error: unknown): never => {
  if (!(error instanceof Failure) || error.facts.next !== undefined) throw error
  const why = visibleLine(error.facts.why ?? '', 500)
  const known = why.includes('MiB are needed')
    ? 'free some space there, then run again'
    : explainStderr(why)?.next
  const [, rejection] = why.split('rejected: ')
  if (known !== undefined || rejection === undefined)
    throw error.withFacts({ why: rejection ?? why, next: known })
  throw error.withFacts({
    why: `etcd rejects it (${withoutRecord(rejection)})`,
    next: isUnreadable(rejection)
      ? 'the database in this file is damaged: set restore-from to an older snapshot, or to one of another member (operation snapshots lists them)'
      : 'use an etcd release that is not older than the snapshot, or set restore-from to another complete file from operation: backup or etcdctl snapshot save',
  })
}

const withFolder = <T>(
  session: HostSession,
  { parent, mode }: { readonly parent: string; readonly mode: string },
  work: (folder: string) => Promise<T>,
): Promise<T> => {
  const folder = newFolder(parent)
  const command = { script: sh['scratch-folder'], args: [folder, mode], timeoutMs: 60_000 }
  return whileHeld(session, { label: 'create a temporary folder', ...command }, () => work(folder))
}

/** Runs `work` with an empty folder in `parent` that only root can enter. Throws Failure. */
export const withScratchFolder = <T>(
  session: HostSession,
  work: (folder: string) => Promise<T>,
  parent = PARENT,
): Promise<T> => withFolder(session, { parent, mode: '0700' }, work)

/**
 * Runs `work` with the temporary folder of an unpacked release. That is on the file system of `binDir`,
 * because others may be mounted noexec. Throws Failure.
 */
export const withScratchRelease = async <T>(
  session: HostSession,
  release: ReleaseArchive,
  work: (folder: string) => Promise<T>,
): Promise<T> => {
  const label = `look for ${release.binDir}`
  const command = { label, script: sh['nearest-folder'], args: [release.binDir], timeoutMs: 15_000 }
  const [parent = ''] = linesIn((await runScript(session, command)).stdout)
  return withFolder(session, { parent, mode: '0711' }, async (binDir) => {
    await uploadArchive(session, { ...release, binDir })
    return work(releasePath({ ...release, binDir }))
  })
}

/** The limit for one answer with keys and values. A longer one is cut off at this length. */
export const MAX_ANSWER_BYTES = 16 * 1024 * 1024
const ANSWER_S = 120

/** Runs a command of etcdctl, given without the program and the flags for the connection. */
export type DataEtcdctl = (words: readonly string[], stdin?: string) => Promise<CommandResult>

/** Returns an etcdctl for the users' data, which no transcript shows. `start` begins each command line. */
export const dataEtcdctl =
  (session: HostSession, start: readonly string[]): DataEtcdctl =>
  (words, stdin = '') =>
    session.run({
      label: `run etcdctl ${words[0]}`,
      script: sh['etcdctl-data'],
      args: [MAX_ANSWER_BYTES, ANSWER_S, ...start, `--command-timeout=${ANSWER_S}s`, ...words].map(String),
      stdin,
      timeoutMs: 3 * ANSWER_S * 1000,
      mostBytes: MAX_ANSWER_BYTES,
    })

/** A reserved ID without an account, so no other process has it. A blank host has no service user. */
const NO_ACCOUNT: EtcdProcess = { pid: 0, uid: 65533, gid: 65533, groups: '', container: '' }

/** Returns the toolkit for programs that root has installed in a folder. */
export const toolkitIn = (folder: string): Toolkit => ({
  process: NO_ACCOUNT,
  programs: { etcd: `${folder}/etcd`, etcdctl: `${folder}/etcdctl`, etcdutl: `${folder}/etcdutl` },
})

export interface ScratchRequest {
  /** The snapshot's path on the host. It is only read. */
  readonly path: string
  readonly toolkit: Toolkit
  /** A self-signed certificate and its key as PEM, for both etcd and its client. */
  readonly pair: () => string
  /** Raises the revision by this decimal number, and marks all before it as compacted. */
  readonly bump?: string | undefined
  /** Accepts a database without etcd's digest at its end. */
  readonly skipHash?: boolean | undefined
}

export interface ScratchEtcd {
  readonly etcdctl: DataEtcdctl
  /** The output of `snapshot status`. */
  readonly status: string
  /** The snapshot's small buckets (sh/lib/database-pages.sh). */
  readonly pages: readonly string[]
  /** The amount by which the revision was raised, in decimal. */
  readonly bump: string
}

/** Time limit for each of the steps: copy, restore, check and start. */
const STEP_S = 1800

const CONNECTION = [
  '--endpoints=unixs://client:0',
  '--cert=/proc/self/cwd/pair.pem',
  '--key=/proc/self/cwd/pair.pem',
  // A socket has no name to verify, and only this etcd can create one in the folder.
  '--insecure-skip-tls-verify',
  '--dial-timeout=30s',
  '--write-out=json',
]

/** Runs `work` with an etcd that was restored from a snapshot. Throws Failure, also if etcd rejects it. */
export const withScratchEtcd = <T>(
  session: HostSession,
  { path, toolkit: { process, programs }, pair, bump = '0', skipHash }: ScratchRequest,
  work: (scratch: ScratchEtcd) => Promise<T>,
): Promise<T> => {
  const folder = newFolder(PARENT)
  const flags = [
    ...(bump === '0' ? [] : [`--bump-revision=${BigInt(bump)}`, '--mark-compacted']),
    ...(skipHash ? ['--skip-hash-check'] : []),
  ].join(' ')
  const prefix = memberPrefix({ process, programs }, folder)
  const command = {
    label: 'open the snapshot in a temporary etcd',
    script: sh['scratch-member'],
    args: [folder, path, programs.etcd, programs.etcdctl, programs.etcdutl, String(STEP_S), flags, ...prefix],
    stdin: Buffer.from(pair()).toString('base64'),
    timeoutMs: 4 * STEP_S * 1000,
  }
  return whileHeld(session, command, async () => {
    const { stdout } = await runScript(session, {
      label: 'read the snapshot',
      script: sh['print-file'],
      args: [`${folder}/facts`],
      timeoutMs: 30_000,
      mostBytes: MAX_ANSWER_BYTES,
    })
    const [status = '', ...pages] = linesIn(stdout)
    return work({
      etcdctl: dataEtcdctl(session, [...prefix, programs.etcdctl, ...CONNECTION]),
      status,
      pages,
      bump,
    })
  })
}
