import { createReadStream } from 'node:fs'
import { releaseName, STORE, STATE_DIR, folderOf } from '../cluster/places.js'
import { Failure } from '../failure.js'
import type { HostSession } from '../ssh/port.js'
import { cannotRun, linesIn } from './etcdctl.js'
import { mustSucceed, whereOf } from './refusal.js'
import sh from './sh.json'

/** A release as it is to be on a host. */
export interface ReleasePlace {
  readonly binDir: string
  /** X.Y.Z without `v`. */
  readonly version: string
  /** SHA-256 of the archive as published, lower-case hex. */
  readonly sha256: string
}

export interface ReleaseArchive extends ReleasePlace {
  /** Path of the archive on the runner. */
  readonly archive: string
  /** Its size in bytes. */
  readonly size: number
  /** etcd's word for the architecture of the host: "amd64". */
  readonly arch: string
  /** At least the time for sending `size` bytes; milliseconds. */
  readonly timeoutMs: number
  /** Told every second how many bytes are on their way. */
  readonly onBytes?: (bytes: number) => void
}

/** e_machine of an ELF header, as its bytes lie there. */
const ELF_MACHINES: Readonly<Record<string, string>> = {
  '3e00': 'amd64',
  b700: 'arm64',
  '1500': 'ppc64le',
  '0016': 's390x',
  f300: 'riscv64',
}

/** Folder of an unpacked release on its host. */
export const releasePath = ({ binDir, version, sha256 }: ReleasePlace): string =>
  `${binDir}/${STORE}/${releaseName(version, sha256)}`

/** The release is unpacked on the host, and its binaries are as they were when they were checked. Cheap: nothing is hashed. */
export const releaseInstalled = async (session: HostSession, place: ReleasePlace): Promise<boolean> => {
  const result = await session.run({
    label: `look for etcd ${place.version}`,
    script: sh['release-installed'],
    args: [releasePath(place)],
    timeoutMs: 15_000,
  })
  return result.code === 0
}

/**
 * Sends the archive, checks its digest there, unpacks it beside the other releases, checks that its etcd runs and is the
 * version asked for, and only then gives it its final name. What runs now is not touched. Leftovers of broken tries go.
 * Throws Failure; the host then has what it had before.
 */
export const uploadArchive = async (session: HostSession, release: ReleaseArchive): Promise<void> => {
  const { version, sha256, size, arch } = release
  const file = createReadStream(release.archive, { highWaterMark: 1 << 20 })
  const timer = setInterval(() => release.onBytes?.(file.bytesRead), 1000)
  const result = await session
    .run({
      label: `send etcd ${version}`,
      script: sh['upload-release'],
      args: [`${release.binDir}/${STORE}`, releasePath(release), sha256, String(size), version],
      stdin: file,
      timeoutMs: release.timeoutMs,
    })
    .finally(() => clearInterval(timer))
  const said = result.stderr.trim().split('\n').at(-1) ?? ''
  mustSucceed(
    session,
    `cannot install etcd ${version}`,
    result,
    {
      21: {
        why: `the archive that arrived is not the one asked for: ${said}`,
        next: 'check the archive, download-base-url and archive-sha256',
      },
      22: { why: `the upload of the archive was cut off: ${said}`, next: 'run again' },
      24: { why: `the archive does not contain ${said}`, next: 'use an official etcd release archive' },
      25: cannotRun(said, release.binDir) ?? {
        why: `its etcd does not run on this host: ${said}`,
        next: `check that the archive is the one for this host's architecture (${arch}) and that its libraries are there`,
      },
      27: {
        why: `its etcd is built for ${ELF_MACHINES[said] ?? `another architecture (ELF machine ${said})`}, and this host is ${arch}`,
        next: `use the archive for ${arch}; in the name of archive, {arch} stands for the architecture of each host`,
      },
      26: { why: `the archive contains another version: ${said}`, next: 'check archive and version' },
    },
    'the release that was there is untouched',
  )
}

/**
 * Makes `bin-dir/{etcd,etcdctl,etcdutl}` links into the unpacked release, each by one rename; a link to an etcdutl that
 * this release does not have goes. A plain file in such a place is kept as `.etcd/replaced/NAME`.
 * True where anything changed. Running processes keep the binary they have.
 */
export const activateRelease = async (session: HostSession, place: ReleasePlace): Promise<boolean> => {
  const result = await session.run({
    label: `switch to etcd ${place.version}`,
    script: sh['activate-release'],
    args: [place.binDir, STORE, releaseName(place.version, place.sha256)],
    timeoutMs: 30_000,
  })
  mustSucceed(session, `cannot switch to etcd ${place.version}`, result, {
    21: { why: `${releasePath(place)} is not there`, next: 'run again: that uploads the archive again' },
    22: {
      why: `${result.stderr.trim()} is a directory`,
      next: 'move it away: the binary of that name belongs there',
    },
  })
  return result.stdout.includes('changed')
}

/**
 * Deletes releases in the store of a host but those of the versions to keep (X.Y.Z), of what is linked and of what runs; none at all
 * where a change of any member there is prepared or not confirmed. Gives the names of those that went. Throws Failure.
 */
export const pruneReleases = async (
  session: HostSession,
  binDir: string,
  keep: readonly string[],
  stateDir = STATE_DIR,
): Promise<readonly string[]> => {
  const result = await session.run({
    label: 'delete older releases',
    script: sh['prune-releases'],
    args: [binDir, STORE, stateDir, ...keep.map((version) => `v${version}`)],
    timeoutMs: 60_000,
  })
  mustSucceed(session, 'cannot delete older releases', result)
  return linesIn(result.stdout)
}

export interface FlagsToTry {
  /** Path of etcd. */
  readonly binary: string
  /** X.Y.Z, for the message. */
  readonly version: string
  /** As they are to stand behind the program. */
  readonly flags: readonly string[]
}

/**
 * Has etcd itself read the flags it is to be started with, without starting it: it ends with status 2 and names the first one that
 * it does not know, or whose value it cannot read (etcd server/etcdmain/config.go parse, in 3.4 to 3.7). What only a start
 * checks, such as a file that is not there, stays open. Throws Failure, before which nothing was changed.
 */
export const tryFlags = async (
  session: HostSession,
  { binary, version, flags }: FlagsToTry,
): Promise<void> => {
  const { code, stderr } = await session.run({
    label: `have etcd ${version} read its flags`,
    script: sh['try-flags'],
    args: [binary, ...flags],
    timeoutMs: 30_000,
  })
  if (code === 0) return
  const said = stderr.trim().split('\n')[0] || `exit status ${code}`
  // timeout(1) ends so where it could not start the program: etcd has not seen its flags then.
  const unseen = code === 126 || code === 127 ? cannotRun(said, folderOf(binary)) : undefined
  if (unseen) {
    throw new Failure({
      what: `etcd ${version} cannot be started on the host`,
      where: whereOf(session),
      ...unseen,
      state: 'no member was restarted',
    })
  }
  throw new Failure({
    what: `etcd ${version} rejects the flags that it would be started with`,
    where: whereOf(session),
    // Go writes one dash.
    why: said.replace(/(not defined: |for flag )-(?=\w)/, '$1--'),
    state: 'no member was restarted',
    next: 'correct the flag in etcd-args, or remove it',
  })
}
