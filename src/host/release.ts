/**
 * Installs etcd releases into a host's release store, `<bin-dir>/.etcd/vX.Y.Z-DIGEST`. An archive is hashed
 * while it arrives, and checked before it is unpacked. Its directory gets that name only after its etcd has
 * printed the right version. `etcd`, `etcdctl` and `etcdutl` are links, switched by rename. A manifest of
 * sizes and times saves hashing 60 MB in every run.
 */
import { randomBytes } from 'node:crypto'
import { createReadStream, type ReadStream } from 'node:fs'
import { Readable } from 'node:stream'
import { releaseName, RELEASE_STORE, STATE_DIR, parentOf, type Tool } from '../cluster/paths.js'
import { Failure, RETRY } from '../failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { explainExecError, nonEmptyLines } from './etcdctl.js'
import { describeHost, runScript, type FailuresByExitCode } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'
import { type HasArrived, mainStream, partOffsets, sendPart } from './upload-parts.js'

/** The values that determine the directory of a release on a host. */
export interface ReleaseLocation {
  readonly binDir: string
  /** X.Y.Z without `v`. */
  readonly version: string
  /** SHA-256 of the archive as published, lower-case hex. */
  readonly sha256: string
}

export interface ReleaseArchive extends ReleaseLocation {
  /** Path of the archive on the runner. */
  readonly archive: string
  /** The archive's size in bytes. */
  readonly size: number
  /** etcd's name for the architecture of the host: "amd64". */
  readonly arch: string
  /** Time limit, which must be enough to send `size` bytes. */
  readonly timeoutMs: number
  /** Where the host records `binDir` during the upload (sh/lib/marked-directory.sh); by default nowhere. */
  readonly markerDir?: string
  /** Called every second with the number of bytes sent so far. */
  readonly onBytes?: (bytes: number) => void
}

/** Architectures by the e_machine field of an ELF header, with its bytes in file order. */
const ELF_MACHINES: Readonly<Record<string, string>> = {
  '3e00': 'amd64',
  b700: 'arm64',
  '1500': 'ppc64le',
  '0016': 's390x',
  f300: 'riscv64',
}

export const releasePath = ({ binDir, version, sha256 }: ReleaseLocation): string =>
  `${binDir}/${RELEASE_STORE}/${releaseName(version, sha256)}`

/** Checks that a release is unpacked on the host and unchanged since it was verified. Hashes nothing. */
export const isReleaseInstalled = async (
  session: HostSession,
  release: ReleaseLocation,
): Promise<boolean> => {
  const result = await session.run({
    label: `look for etcd ${release.version}`,
    script: sh['release-installed'],
    args: [releasePath(release)],
    timeoutMs: 15_000,
  })
  return result.code === 0
}

/**
 * Lists the releases on a host that are unchanged since they were verified. Each `sha256` has only the digits
 * in the name of its directory. The etcd of `version` is also hashed, unless its manifest has no digest.
 */
export const listKeptReleases = async (
  session: HostSession,
  { binDir, version }: Omit<ReleaseLocation, 'sha256'>,
): Promise<readonly ReleaseLocation[]> => {
  const { stdout } = await runScript(session, {
    label: `look for a kept etcd ${version}`,
    script: sh['kept-releases'],
    args: [`${binDir}/${RELEASE_STORE}`, version],
    timeoutMs: 60_000,
  })
  return [...stdout.matchAll(/^v([\d.]+)-([0-9a-f]{12})$/gm)].map(([, kept = '', sha256 = '']) => ({
    binDir,
    version: kept,
    sha256,
  }))
}

/**
 * Copies another tool's `etcd`, with the etcdctl and etcdutl beside it, into the release store. Returns the
 * digest of that etcd, or undefined if the binaries cannot serve as this release. `check` changes nothing.
 */
export const copyRelease = async (
  session: HostSession,
  { binDir, version, etcd }: Omit<ReleaseLocation, 'sha256'> & { readonly etcd: string },
  mode: 'check' | 'copy',
): Promise<string | undefined> => {
  const command = {
    label: `${mode} etcd ${version} of the host`,
    script: sh['copy-release'],
    args: [`${binDir}/${RELEASE_STORE}`, version, etcd, mode],
    timeoutMs: 120_000,
  }
  const { stdout } = await (mode === 'check'
    ? session.run(command)
    : runScript(session, {
        ...command,
        what: `cannot install etcd ${version}`,
        state: 'the release that was there is untouched',
        failures: { 21: { why: `${etcd} has changed during this run`, ...RETRY } },
      }))
  return /^[0-9a-f]{64}$/m.exec(stdout)?.[0]
}

/**
 * Uploads a release archive and unpacks it below `bin-dir`. The directory gets its final name only after the
 * host has checked the digest, and that etcd runs and has the right version. Removes leftovers of failed
 * uploads, and does not touch the running release. Throws Failure; the host then has what it had before.
 */
export const uploadArchive = async (session: HostSession, release: ReleaseArchive): Promise<void> => {
  const { version, sha256, size, timeoutMs } = release
  const store = `${release.binDir}/${RELEASE_STORE}`
  const uploadDir = `${store}/.upload-${randomBytes(6).toString('hex')}`
  const offsets = partOffsets(size)
  // A part that is sent again replaces its earlier stream, so that it counts once.
  const files: ReadStream[] = []
  const readPart = (index: number): ReadStream => {
    const range = { start: offsets[index]!, end: (offsets[index + 1] ?? Infinity) - 1 }
    return (files[index] = createReadStream(release.archive, { ...range, highWaterMark: 1 << 19 }))
  }
  const timer = setInterval(
    () => release.onBytes?.(files.reduce((sum, file) => sum + file.bytesRead, 0)),
    1000,
  )
  const laterParts: HasArrived[] = []
  const sending = runScript(session, {
    label: `send etcd ${version}`,
    script: sh['upload-release'],
    args: [store, releasePath(release), sha256, String(size), version, uploadDir, release.markerDir ?? ''],
    stdin: Readable.from(mainStream(readPart, laterParts), { objectMode: false }),
    timeoutMs,
    what: `cannot install etcd ${version}`,
    state: 'the release that was there is untouched',
    failures: ({ stderr }) => uploadFailures(release, stderr.trim().split('\n').at(-1) ?? ''),
  })
  // The other parts request their sessions last, because the host may allow only one session.
  for (const [index, start] of offsets.entries())
    if (index > 0)
      laterParts.push(sendPart(session, release, { uploadDir, start, read: () => readPart(index) }))
  await sending.finally(() => clearInterval(timer))
}

/** The exit codes are those of sh/install/upload-release.sh. `errorLine` is the last line of its stderr. */
const uploadFailures = ({ binDir, arch }: ReleaseArchive, errorLine: string): FailuresByExitCode => ({
  21: {
    why: `the archive that arrived is not the one asked for: ${errorLine}`,
    next: 'check the archive, download-base-url and archive-sha256',
  },
  22: { why: `the upload of the archive was cut off: ${errorLine}`, ...RETRY },
  24: { why: `the archive does not contain ${errorLine}`, next: 'use an official etcd release archive' },
  25: explainExecError(errorLine, binDir) ?? {
    why: `its etcd does not run on this host: ${errorLine}`,
    next: `check that the archive is the one for this host's architecture (${arch}) and that its libraries are there`,
  },
  27: {
    why: `its etcd is built for ${ELF_MACHINES[errorLine] ?? `another architecture (ELF machine ${errorLine})`}, and this host is ${arch}`,
    next: `use the archive for ${arch}; in the name of archive, {arch} stands for the architecture of each host`,
  },
  26: { why: `the archive contains another version: ${errorLine}`, next: 'check archive and version' },
})

/**
 * Points the links `bin-dir/{etcd,etcdctl,etcdutl}` at an unpacked release, each with one rename. Removes the
 * link to etcdutl if the release has none. A regular file in a link's place is kept as `.etcd/replaced/NAME`.
 * The tools in `kept` are skipped. Running processes keep their binary. Returns true if anything changed.
 */
export const activateRelease = async (
  session: HostSession,
  release: ReleaseLocation,
  kept: readonly Tool[] = [],
): Promise<boolean> => {
  const { stdout } = await runScript(session, {
    label: `switch to etcd ${release.version}`,
    script: sh['activate-release'],
    args: [release.binDir, RELEASE_STORE, releaseName(release.version, release.sha256), kept.join(' ')],
    timeoutMs: 30_000,
    failures: ({ stderr }) => ({
      21: {
        why: `${releasePath(release)} is not there`,
        next: 'run again: that uploads the archive again',
        nextRun: {},
      },
      22: {
        why: `${stderr.trim()} is a directory`,
        next: 'move it away: the binary of that name belongs there',
      },
    }),
  })
  return stdout.includes('changed')
}

/**
 * Deletes the unpacked releases below `bin-dir`, except the versions in `keep` (X.Y.Z) and those that are
 * linked or running. Deletes none while any member on the host has a staged or unconfirmed change. Returns
 * the names of the deleted releases. Throws Failure.
 */
export const pruneReleases = async (
  site: Site,
  keep: readonly string[],
  stateDir = STATE_DIR,
): Promise<readonly string[]> => {
  const { stdout } = await runScript(site, {
    label: 'delete older releases',
    script: sh['prune-releases'],
    args: [site.layout.binDir, RELEASE_STORE, stateDir, ...keep.map((version) => `v${version}`)],
    timeoutMs: 60_000,
  })
  return nonEmptyLines(stdout)
}

export interface FlagsToTry {
  /** Path of etcd. */
  readonly binary: string
  /** X.Y.Z, for the message. */
  readonly version: string
  /** The arguments of etcd, as in the unit. */
  readonly flags: readonly string[]
}

/**
 * Makes etcd parse `flags` without starting a server, and throws Failure if etcd rejects them or cannot run.
 * etcd exits with 2 and prints the first unknown flag or invalid value (server/etcdmain/config.go parse, in
 * 3.4 to 3.7). Errors that only a start reveals, such as a missing file, are not found. Changes nothing.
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
  // Later 3.4 releases begin with a warning about a protobuf package.
  const printed = stderr.replace(/^WARNING: Package .*\n(?:\t.*\n)*/, '')
  const errorLine = printed.trim().split('\n')[0] || `exit status ${code}`
  // These codes mean that timeout(1) could not start the program, so etcd never saw the flags.
  const execError = code === 126 || code === 127 ? explainExecError(errorLine, parentOf(binary)) : undefined
  if (execError) {
    throw new Failure({
      what: `etcd ${version} cannot be started on the host`,
      where: describeHost(session),
      ...execError,
      state: 'no member was restarted',
    })
  }
  throw new Failure({
    what: `etcd ${version} rejects the flags that it would be started with`,
    where: describeHost(session),
    // Go prints flags with one dash.
    why: errorLine.replace(/(not defined: |for flag )-(?=\w)/, '$1--'),
    state: 'no member was restarted',
    next: 'correct the flag in etcd-args, or remove it',
  })
}
