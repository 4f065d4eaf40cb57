/** Reads a host's connections, addresses and routes, and the facts of its running member. */

import type { HostNetwork } from '../cluster/addresses.js'
import type { EtcdFlag } from '../cluster/desired.js'
import type { ProcessFact } from '../cluster/facts/service.js'
import { canonicalAddress, isIpAddress, type Socket } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { STATE_DIR, tlsFilePaths, unitPath } from '../cluster/paths.js'
import type { Command, HostSession, HeldCommand } from '../ssh/host-session.js'
import { decodeArgv, fromBase64 } from './etcdctl.js'
import { parseEnvironment } from './parse-facts.js'
import { rowsByKey } from './rows.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** The open connections to etcd's client port that one host can see. */
export interface ConnectedClients {
  /** Addresses of clients connected to the member on this host. */
  readonly addresses: readonly string[]
  /** Programs on this host that are connected to any member. */
  readonly programs: readonly string[]
}

/**
 * Lists the addresses and programs that are connected to etcd's client port. Undefined if the host cannot
 * list connections. Throws Failure if the host cannot be reached.
 */
export const readConnectedClients = async (
  session: HostSession,
  port: number,
): Promise<ConnectedClients | undefined> => {
  const { code, stdout } = await session.run({
    label: 'see who is connected',
    script: sh.clients,
    args: [String(port)],
    timeoutMs: 15_000,
  })
  if (code !== 0) return undefined
  const rows = stdout.split('\n').map((line) => /^(address|program) (.+)$/.exec(line))
  const all = (kind: string): readonly string[] =>
    rows.flatMap((row) => (row?.[1] === kind ? [row[2] ?? ''] : []))
  return { addresses: all('address'), programs: all('program') }
}

/**
 * Opens a test listener on `address:port` of a host, which sends `greeting` to every client, until released
 * or for at most 20 s. The port is free when `release` resolves. `address` is an IP address, or empty for
 * all. Throws Failure if the host lacks systemd-socket-activate or that address.
 */
export const holdProbeListener = (
  session: HostSession,
  address: string,
  port: number,
  greeting: string,
): Promise<HeldCommand> =>
  session.hold({
    label: `listen on port ${port} for a moment`,
    script: sh.listen,
    args: [
      address === '' ? String(port) : `${address.includes(':') ? `[${address}]` : address}:${port}`,
      String(port),
      greeting,
    ],
    timeoutMs: 10_000,
  })

/**
 * Resolves a name on a host, and returns those of its addresses that are the host's own, the preferred one
 * first. Throws Failure.
 */
export const resolveOwnAddresses = async (session: HostSession, name: string): Promise<readonly string[]> => {
  const { stdout } = await runScript(session, {
    label: `look up ${name}`,
    script: sh['addresses-of-name'],
    args: [name],
    timeoutMs: 30_000,
  })
  return [...new Set(stdout.split('\n').filter(isIpAddress))]
}

/**
 * Returns the source address that a host would use for each of these IP addresses. Returns no routes on a
 * host without `ip`. Throws Failure.
 */
export const readRoutes = async (session: HostSession, peers: readonly string[]): Promise<HostNetwork> => {
  const command = { label: 'read its routes', script: sh.routes, args: peers, timeoutMs: 10_000 }
  const rows = (await runScript(session, command)).stdout.split('\n').map((line) => line.split(' '))
  return {
    member: session.member,
    routes: rows.flatMap(([key, to = '', from = '']) =>
      key === 'route' && isIpAddress(from) ? { to, from: canonicalAddress(from) } : [],
    ),
  }
}

/** The result of a connection attempt from a host. `greeting` is the first line received, if any. */
export type ConnectResult =
  | { readonly kind: 'connected'; readonly greeting: string }
  | { readonly kind: 'refused' }
  | { readonly kind: 'timeout' | 'failed' | 'no-tool'; readonly reason: string }

/**
 * Tests with bash whether a host can connect to `address:port`, and returns what the listener sent or why the
 * connection failed. This is the fallback if SSH port forwarding is disabled.
 */
export const connectFromHost = async (
  session: HostSession,
  address: string,
  port: number,
  { timeoutSeconds, readSeconds }: { readonly timeoutSeconds: number; readonly readSeconds: number },
): Promise<ConnectResult> => {
  const { code, stdout, stderr } = await session.run({
    label: `connect to ${address} port ${port}`,
    script: sh['try-connect'],
    args: [address, port, timeoutSeconds, readSeconds].map(String),
    timeoutMs: 2500 * timeoutSeconds,
  })
  if (code === 0) return { kind: 'connected', greeting: stdout.trim() }
  if (code === 21)
    return { kind: 'no-tool', reason: 'its SSH server does not allow port forwarding, and it has no bash' }
  if (code === 124) return { kind: 'timeout', reason: `no answer within ${timeoutSeconds} s` }
  if (/connection refused/i.test(stderr)) return { kind: 'refused' }
  return {
    kind: 'failed',
    reason: /: ([^:]+)$/.exec(stderr.trim().split('\n')[0] ?? '')?.[1] ?? `exit ${code}`,
  }
}

/** The flags and environment of a running member, its certificate, and the CA that it trusts. */
export type RunningFacts = Pick<HostObserved, 'member' | 'environment'> & {
  /** Absent if the member does not run. */
  readonly process?: Pick<ProcessFact, 'argv'>
  /** The TCP sockets at which it listens; absent if none is known, as for a script that starts etcd. */
  readonly sockets?: readonly Socket[]
  /** True if the process is known to have no sandbox. */
  readonly isUnconfined: boolean
  /** True if the host has the record of an unfinished restore, of any service. */
  readonly isRestoring: boolean
  /**
   * Whether the timer that disables authentication again is still running. Set only if a run has enabled
   * authentication and has not verified the logins.
   */
  readonly authRollbackTimer?: 'runs' | 'gone'
  /** The first line of the member's unit in the administrator's unit directory; empty if there is no unit. */
  readonly unitHeading: string
  /** PEM texts; empty for a missing file. */
  readonly pems: { readonly certificate: string; readonly ca: string }
}

/**
 * Decodes the hex `ADDRESS:PORT` of /proc/net/tcp or tcp6; undefined if it is malformed. The address consists
 * of 32-bit words in the byte order of `machine`.
 */
export const decodeSocket = (text: string, machine = ''): Socket | undefined => {
  const [, hex, port = ''] = /^([\dA-F]{8}|[\dA-F]{32}):([\dA-F]{4})$/.exec(text) ?? []
  if (hex === undefined) return undefined
  const bytes = Buffer.from(hex, 'hex')
  if (machine !== 's390x') bytes.swap32()
  const groups = bytes.toString('hex').match(/.{4}/g) ?? []
  const address = bytes.length === 4 ? bytes.join('.') : canonicalAddress(groups.join(':'))
  return { address, port: Number.parseInt(port, 16) }
}

/**
 * Reads the facts of a host that a health check needs: the member's flags, environment, sockets, sandbox,
 * certificate and CA. Throws Failure if the host cannot be reached.
 */
export const readRunningFacts = async (site: Site): Promise<RunningFacts> => {
  const { stdout } = await runScript(site, runningFactsCommand(site, sh.running))
  return parseRunningFacts(site, stdout)
}

/**
 * The files that show other runs on a host: the lock, and the marker file that exists while a rolling
 * operation has not finished with this member (`turn`). An absent path is not read.
 */
export interface RunFiles {
  readonly lock?: string
  readonly turn?: string
}

/**
 * Like `readRunningFacts`, but `stdout` also has the host's health readings, such as recent restarts and free
 * disk space. `paths` are the settings to assume where the member's process does not show them.
 */
export const queryHostReadings = async (
  site: Site,
  recentSeconds: number,
  paths: readonly EtcdFlag[],
  { lock = '', turn = '' }: RunFiles,
): Promise<{ readonly facts: RunningFacts; readonly stdout: string }> => {
  const etcd = site.discovery?.process
  const { stdout } = await runScript(
    site,
    runningFactsCommand(site, sh['host-signals'], [
      String(recentSeconds),
      String(etcd?.pid ?? 0),
      etcd?.container ? 'container' : '',
      lock,
      turn,
      ...paths.map(({ name, value }) => `--${name}=${value}`),
    ]),
  )
  return { facts: parseRunningFacts(site, stdout), stdout }
}

const runningFactsCommand = ({ layout }: Site, script: string, more: readonly string[] = []): Command => {
  const { serverCertificate, ca } = tlsFilePaths(layout)
  const args = [layout.serviceName, serverCertificate, ca, unitPath(layout), STATE_DIR, ...more]
  return { label: 'read what runs', script, args, timeoutMs: 15_000 }
}

const parseRunningFacts = (site: Site, stdout: string): RunningFacts => {
  const rowsOf = rowsByKey(stdout)
  const first = (key: string): string | undefined => rowsOf(key)[0]?.[0]
  const [argv, timer] = [first('process'), first('switched')]
  const sockets = rowsOf('socket').flatMap(([hex = '']) => decodeSocket(hex, first('machine')) ?? [])
  return {
    member: site.member,
    ...(argv ? { process: { argv: decodeArgv(argv) } } : {}),
    environment: parseEnvironment(rowsOf('env')),
    ...(sockets.length > 0 && { sockets }),
    isUnconfined: rowsOf('unconfined').length > 0,
    isRestoring: rowsOf('restoring').length > 0,
    ...((timer === 'runs' || timer === 'gone') && { authRollbackTimer: timer }),
    unitHeading: first('heading') ?? '',
    pems: { certificate: fromBase64(first('certificate')), ca: fromBase64(first('ca')) },
  }
}
