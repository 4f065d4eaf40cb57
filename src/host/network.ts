import type { Layout } from '../cluster/desired.js'
import type { HostObserved, ProcessFact } from '../cluster/observed-host.js'
import { filePaths } from '../cluster/places.js'
import type { HostSession, HeldCommand } from '../ssh/port.js'
import { argvOf, decoded } from './etcdctl.js'
import { parseEnvironment } from './parse-facts.js'
import sh from './sh.json'

/** Who has connections open, as a host tells. */
export interface ClientsSeen {
  /** Of whoever is connected to its own member. */
  readonly addresses: readonly string[]
  /** On that host, connected to any member. */
  readonly programs: readonly string[]
}

/** Who is connected to the client port of etcd; undefined where the host cannot tell. Rejects with Failure where it cannot be asked. */
export const readClients = async (session: HostSession, port: number): Promise<ClientsSeen | undefined> => {
  const { code, stdout } = await session.run({
    label: 'see who is connected',
    script: sh.clients,
    args: [String(port)],
    timeoutMs: 15_000,
    userData: true,
  })
  if (code !== 0) return undefined
  const rows = stdout.split('\n').map((line) => /^(address|program) (.+)$/.exec(line))
  const all = (kind: string): readonly string[] =>
    rows.flatMap((row) => (row?.[1] === kind ? [row[2] ?? ''] : []))
  return { addresses: all('address'), programs: all('program') }
}

/**
 * Listens on `address:port` of the host and says `word` to everyone who connects, until released or 20 s have passed; the
 * port is free again when `release` resolves. `address`: an IP address, or empty for all of them.
 * Throws Failure where the host cannot (no systemd-socket-activate, no such address).
 */
export const holdProbeListener = (
  session: HostSession,
  address: string,
  port: number,
  word: string,
): Promise<HeldCommand> =>
  session.hold({
    label: `listen on port ${port} for a moment`,
    script: sh.listen,
    args: [
      address === '' ? String(port) : `${address.includes(':') ? `[${address}]` : address}:${port}`,
      String(port),
      word,
    ],
    timeoutMs: 10_000,
  })

/** How a connection attempt from a host ended; `word`: the line the other side said first, empty for none. */
export type Reach =
  | { readonly kind: 'connected'; readonly word: string }
  | { readonly kind: 'refused' }
  | { readonly kind: 'failed'; readonly reason: string }
  | { readonly kind: 'no-tool'; readonly reason: string }

/** Connects from the host to `address:port` with the host's own means, for where its SSH server forwards nothing. */
export const reachFromHost = async (session: HostSession, address: string, port: number): Promise<Reach> => {
  const { code, stdout, stderr } = await session.run({
    label: `connect to ${address} port ${port}`,
    script: sh.reach,
    args: [address, String(port)],
    timeoutMs: 10_000,
  })
  if (code === 0) return { kind: 'connected', word: stdout.trim() }
  if (code === 21)
    return { kind: 'no-tool', reason: 'its SSH server does not allow port forwarding, and it has no bash' }
  if (code === 124) return { kind: 'failed', reason: 'no answer within 4 s' }
  if (/connection refused/i.test(stderr)) return { kind: 'refused' }
  return {
    kind: 'failed',
    reason: /: ([^:]+)$/.exec(stderr.trim().split('\n')[0] ?? '')?.[1] ?? `exit ${code}`,
  }
}

/** What a member runs with, its certificate and the CA that it trusts. */
export type RunningFacts = Pick<HostObserved, 'member' | 'environment'> & {
  /** Absent where none runs. */
  readonly process?: Pick<ProcessFact, 'argv'>
  /** PEM; each empty where there is none. */
  readonly pems: { readonly certificate: string; readonly ca: string }
}

/** The few facts of a host that a health check needs; changes nothing. Rejects with Failure where the host cannot be asked. */
export const readRunning = async (
  session: HostSession,
  layout: Pick<Layout, 'serviceName' | 'caDir'>,
): Promise<RunningFacts> => {
  const { stdout } = await session.run({
    label: 'read what runs',
    script: sh.running,
    args: [layout.serviceName, filePaths(layout).serverCertificate, filePaths(layout).ca],
    timeoutMs: 15_000,
    userData: true,
  })
  const rows = stdout.split('\n').map((line) => line.split('\t'))
  const first = (key: string): string | undefined => rows.find(([word]) => word === key)?.[1]
  const argv = first('process')
  return {
    member: session.member,
    ...(argv ? { process: { argv: argvOf(argv) } } : {}),
    environment: parseEnvironment(rows.filter(([word]) => word === 'env').map((row) => row.slice(1))),
    pems: { certificate: decoded(first('certificate')), ca: decoded(first('ca')) },
  }
}
