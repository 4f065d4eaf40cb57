/** Tests the members' client ports from the hosts of other members. */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { isIpAddress, type Member, portOf, urlHostname } from '../../cluster/member.js'
import type { Answer } from '../../cluster/status/answers.js'
import type { ClientPortReach } from '../../cluster/status/client-port.js'
import { type PortAttempt, tryPortByForwarding, tryPortWithBash } from '../../host/try-port.js'
import type { HostSession } from '../../ssh/host-session.js'

type Target = Pick<Member, 'name' | 'address' | 'clientUrl'>
type Connect = (from: HostSession, address: string, port: number) => Promise<PortAttempt>
export type ClientPortProbe = (member: Target) => Promise<Answer<ClientPortReach>>

/** Two hosts are enough not to blame a member for one host's network problem, and keep the cost linear. */
const SOURCE_HOSTS = 2

/** Returns the hosts from which a member's ports are tested: the next ones after its own in the list. */
export const sourceHosts = <Host extends HostSession>(name: string, hosts: readonly Host[]): Host[] => {
  const own = hosts.findIndex(({ member }) => member === name)
  return [...hosts.slice(own + 1), ...hosts.slice(0, Math.max(0, own))].slice(0, SOURCE_HOSTS)
}

const probeClientPort = async (
  { name, address, clientUrl }: Target,
  sessions: readonly HostSession[],
  connect: Connect,
): Promise<Answer<ClientPortReach>> => {
  if (isLoopbackAddress(address)) return { ok: false, reason: 'the client URL is a loopback address' }
  const sources = sourceHosts(name, sessions)
  if (sources.length === 0) return { ok: false, reason: 'there is no other host to connect from' }
  const port = portOf(clientUrl)
  const pending = sources.map(async (from) => ({
    from: from.member,
    ...(await connect(from, address, port)),
  }))
  const all = Promise.all(pending)
  const attempts = await Promise.race(
    pending.map((one) => one.then((attempt) => (attempt.outcome === 'open' ? [attempt] : all))),
  )
  const conclusive = attempts.filter(({ outcome }) => outcome !== 'unknown')
  if (conclusive.length === 0) return { ok: false, reason: attempts[0]!.reason }
  const isOpen = conclusive.some(({ outcome }) => outcome === 'open')
  const evidence = isOpen ? '' : conclusive.map(({ from, reason }) => `from ${from}: ${reason}`).join(', ')
  return { ok: true, value: { address: `${urlHostname(clientUrl)}:${port}`, isOpen, evidence } }
}

/** sshd stalls the connection while it resolves a name, which would distort latencies and write gaps. */
const connectByForwarding: Connect = async (from, address, port) =>
  isIpAddress(address)
    ? tryPortByForwarding(from, address, port)
    : { outcome: 'unknown', reason: 'the client URL has a DNS name' }

export const connectWithFallback: Connect = async (...route) => {
  const attempt = await connectByForwarding(...route)
  return attempt.outcome === 'unknown' ? tryPortWithBash(...route) : attempt
}

const isPortOpen = (answer: Answer<ClientPortReach> | undefined): boolean =>
  answer?.ok === true && answer.value.isOpen

/** Returns the probe for the gates of a rolling operation, which also works without port forwarding. */
export const clientPortProbe =
  (sessions: readonly HostSession[]): ClientPortProbe =>
  (member) =>
    probeClientPort(member, sessions, connectWithFallback)

/**
 * Starts testing all client ports for a health check, without running a command. Call the returned function
 * after the check's other reads, with the members that serve. It waits only if some port is open, so a
 * firewall that drops packets on every host causes no delay.
 */
export const startClientPortChecks = (
  members: readonly Target[],
  sessions: readonly HostSession[],
): ((serving: readonly string[]) => Promise<readonly Answer<ClientPortReach>[]>) => {
  const probe: ClientPortProbe = (member) => probeClientPort(member, sessions, connectByForwarding)
  const answers = new Map<string, Answer<ClientPortReach>>()
  for (const member of members) void probe(member).then((answer) => answers.set(member.name, answer))
  return (serving) => {
    const isAnyOpen = [...answers.values()].some(isPortOpen)
    return Promise.all(
      members.map(async (member): Promise<Answer<ClientPortReach>> => {
        if (!serving.includes(member.name)) return { ok: false, reason: 'the member is down' }
        const first = answers.get(member.name)
        if (first && (!first.ok || first.value.isOpen)) return first
        // The member may have been starting during the first attempt.
        return isAnyOpen
          ? probe(member)
          : { ok: false, reason: "no member's host reaches another member's client port" }
      }),
    )
  }
}
