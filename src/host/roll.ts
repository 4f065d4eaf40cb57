import type { Layout } from '../cluster/desired.js'
import { filePaths, STATE_DIR, UNIT_DIR, unitPath, releaseName, STORE } from '../cluster/places.js'
import type { HostSession } from '../ssh/port.js'
import { putFiles, type FileToPut } from './files.js'
import { mustSucceed } from './refusal.js'
import { serviceOf, type ServiceState } from './service.js'
import sh from './sh.json'

/** Folders that are the same on every host, so that a test can have its own. */
export interface Roots {
  readonly stateDir: string
  readonly unitDir: string
}

export const ROOTS: Roots = { stateDir: STATE_DIR, unitDir: UNIT_DIR }

/** A file that a roll may replace. */
export interface RolledFile {
  /** What its copies are called in `next/` and `previous/`. */
  readonly name: 'unit' | 'ca.pem' | 'etcd-key.pem' | 'etcd.pem'
  readonly path: string
  /** Octal: "644". */
  readonly mode: string
  readonly owner: string
}

/** Where the change of a member is prepared, kept and confirmed: `next/`, `previous/` and `outcome` are in it. */
export const rollState = ({ serviceName }: Pick<Layout, 'serviceName'>, { stateDir } = ROOTS): string =>
  `${stateDir}/${serviceName}`

/** The files of a member, in the order they are put in place: key and certificate back to back, as etcd reads both at each handshake. */
export const rolledFiles = (layout: Layout, { unitDir } = ROOTS): readonly RolledFile[] => {
  const { ca, serverCertificate, serverKey } = filePaths(layout)
  return [
    { name: 'unit', path: unitPath(layout, unitDir), mode: '644', owner: 'root' },
    { name: 'ca.pem', path: ca, mode: '644', owner: 'root' },
    { name: 'etcd-key.pem', path: serverKey, mode: '600', owner: layout.serviceUser },
    { name: 'etcd.pem', path: serverCertificate, mode: '644', owner: 'root' },
  ]
}

/** The systemd unit (and timer) that takes an unconfirmed change back; a service cannot have this name, being ours. */
export const revertUnit = (serviceName: string): string => `etcd-deploy-revert-${serviceName}`

/**
 * What a change that was left unconfirmed means to the process: `same-process`: nothing was swapped yet, or what runs is from before
 * it, so that taking it back restarts nothing; `started`: none ran, and it was started with a new key and certificate, and with
 * nothing else that is new. undefined: anything else, and where no change is unconfirmed. Changes nothing. Throws Failure.
 */
export const leftChange = async (
  session: HostSession,
  layout: Pick<Layout, 'serviceName'>,
  roots = ROOTS,
): Promise<'same-process' | 'started' | undefined> => {
  const result = await session.run({
    label: 'read the state of an unconfirmed change',
    script: sh['left-change'],
    args: [rollState(layout, roots), layout.serviceName],
    timeoutMs: 15_000,
  })
  mustSucceed(session, 'cannot read the state of an unconfirmed change', result)
  const said = result.stdout.trim()
  return said === 'same-process' || said === 'started' ? said : undefined
}

export interface MemberState extends ServiceState {
  /** A change of this member is not confirmed: the host is about to take it back. */
  readonly unconfirmed: boolean
}

/** What systemd says of the service now, and whether a change waits to be confirmed, in one round trip. Throws Failure. */
export const memberState = async (
  session: HostSession,
  layout: Pick<Layout, 'serviceName'>,
  timeoutMs: number,
  roots = ROOTS,
): Promise<MemberState> => {
  const result = await session.run({
    label: `look at ${layout.serviceName}`,
    script: sh['member-state'],
    args: [layout.serviceName, rollState(layout, roots)],
    timeoutMs,
  })
  mustSucceed(session, `cannot read the state of the service ${layout.serviceName}`, result)
  const lines = result.stdout.split('\n')
  return { ...serviceOf(lines), unconfirmed: lines.includes('Unconfirmed=yes') }
}

/** What is to be swapped in; what is absent stays as it is. */
export interface NextFiles {
  /** A release that is in the store already; `sha256` of its archive. */
  readonly release?: { readonly version: string; readonly sha256: string }
  /** Text of the unit file. */
  readonly unit?: string
  /** PEM. */
  readonly ca?: string
  /** A certificate with its key: they only ever change together. */
  readonly pair?: { readonly certificatePem: string; readonly privateKeyPem: () => string }
}

/**
 * Writes what `swapStaged` is to put in place into `next/`, readable for root alone; what an earlier run staged goes. Nothing
 * that runs is touched. The release has to be in the store (`uploadArchive`) by the time of the swap. Throws Failure.
 */
export const stageNext = async (
  session: HostSession,
  layout: Layout,
  { release, unit, ca, pair }: NextFiles,
  roots = ROOTS,
): Promise<void> => {
  const state = rollState(layout, roots)
  const file = (name: string, content: string | undefined): readonly FileToPut[] =>
    content === undefined
      ? []
      : [{ path: `${state}/next/${name}`, mode: '600', owner: 'root', group: 'root', content }]
  await runOnState(session, state, 'prepare the change of the member', sh['fresh-staging'])
  await putFiles(session, [
    ...file('unit', unit),
    ...file('ca.pem', ca),
    ...file('etcd-key.pem', pair?.privateKeyPem()),
    ...file('etcd.pem', pair?.certificatePem),
    ...file('release', release && `${releaseName(release.version, release.sha256)}\n`),
  ])
}

/** Takes away what was staged and never swapped in; no error where there is nothing, or a change of it is unconfirmed. */
export const clearStaged = (session: HostSession, layout: Layout, roots = ROOTS): Promise<void> =>
  runOnState(session, rollState(layout, roots), 'remove the files staged for the member', sh['clear-staging'])

const runOnState = async (
  session: HostSession,
  state: string,
  label: string,
  script: string,
): Promise<void> => {
  const result = await session.run({ label, script, args: [state], timeoutMs: 90_000 })
  mustSucceed(session, `cannot ${label}`, result, lockRefusals(state), 'the running member is untouched')
}

const lockBeside = (folder: string): string => {
  const name = folder.lastIndexOf('/') + 1
  return `${folder.slice(0, name)}.${folder.slice(name)}.lock`
}

/** What the scripts of a roll mean where they cannot take their lock. */
export const lockRefusals = (state: string) => ({
  31: { why: 'the host has no flock', next: 'install util-linux there' },
  32: {
    why: `another process has been using ${state} for a minute`,
    next: `find that process on the host: fuser -v ${lockBeside(state)}`,
  },
})

const NEXT_STATE = 'the host reverts any replaced files by itself'

/**
 * Puts what was staged in place, each thing by one rename, key and certificate back to back, and lets systemd read a new unit.
 * Nothing is restarted. Only under a revert timer that still runs (`armRevert`). Throws Failure; run again it does the same again.
 */
export const swapStaged = async (session: HostSession, layout: Layout, roots = ROOTS): Promise<void> => {
  const state = rollState(layout, roots)
  const files = rolledFiles(layout, roots)
  const result = await session.run({
    label: 'put the new files of the member in place',
    script: sh.swap,
    args: [
      state,
      revertUnit(layout.serviceName),
      layout.binDir,
      STORE,
      ...files.flatMap(({ name, path, mode, owner }) => [name, path, mode, owner]),
    ],
    timeoutMs: 90_000,
  })
  mustSucceed(
    session,
    'cannot put the new files of the member in place',
    result,
    {
      ...lockRefusals(state),
      21: {
        why: 'the timer that reverts a failed change is not running',
        state: 'the member was not touched',
        next: 'see the journal of that host (journalctl -t etcd-deploy), then run again',
      },
      22: { why: 'no files are staged on the host', state: 'the member was not touched', next: 'run again' },
      23: {
        why: `the release ${result.stderr.trim()} is missing, or has changed since it was verified`,
        state: 'the member was not touched',
        next: 'run again: that uploads the archive again',
      },
      25: {
        why: `${result.stderr.trim()} is a directory`,
        next: 'move it away: the binary of that name belongs there',
      },
    },
    NEXT_STATE,
  )
}
