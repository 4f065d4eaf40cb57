/** Checks at the end of a deploy that the members serve TLS as the input `tls` requests. */
import { isLoopbackAddress, locallyReachableAddress } from '../../cluster/addresses.js'
import { isPlainUrl, type Member, type Socket, withScheme } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { RunSettings } from '../../cluster/request.js'
import { isEveryAddress, socketsIn, socketsOf } from '../../etcd/settings/in-force.js'
import { knownSettings } from '../../etcd/settings/settings.js'
import { Failure } from '../../failure.js'
import { canQuery } from '../../host/as-member.js'
import { probePlainHttp } from '../../host/connections.js'
import { etcdctlOn } from '../../host/etcdctl.js'
import type { Site } from '../../host/site.js'
import { ofMember } from '../../message.js'
import { queryEndpoint, STATUS } from '../../observe/query.js'
import { memberSites } from '../../observe/gateway.js'
import { hostOf } from '../../plan/state/hosts.js'
import { mergeSentences } from '../../report/plan-steps.js'
import type { Run } from '../run.js'

/** The result for one member. Each entry is a clause. */
interface TlsCheck {
  readonly problems: readonly string[]
  readonly unchecked: readonly string[]
}

/** Returns the sockets of a member's client and peer ports, except one on loopback that is to stay plain. */
const socketsThatNeedTls = ({ etcd }: RunSettings, member: Member, host: HostObserved): readonly Socket[] => {
  const settings = knownSettings(host) ?? []
  const forClients = socketsOf(settings, 'listen-client-urls')
  const isLocal = ({ address }: Socket): boolean => isLoopbackAddress(address)
  const keepsLocal = etcd.localHttpListener || forClients.some((socket) => socket.isPlain && isLocal(socket))
  const all = [
    ...socketsIn(`${member.clientUrl},${member.peerUrl}`),
    ...socketsOf(settings, 'listen-peer-urls'),
    ...forClients,
  ].filter(
    (socket) => !(keepsLocal && isLocal(socket) && forClients.some(({ port }) => port === socket.port)),
  )
  const reachable = all.map(({ address, port }) => ({
    address: isEveryAddress(address) ? '127.0.0.1' : address,
    port,
  }))
  return [...new Map(reachable.map((socket) => [`${socket.address} ${socket.port}`, socket])).values()]
}

/** Tries plain HTTP at each of the sockets, from the member's own host. */
const checkPlainHttpRefused = async (site: Site, sockets: readonly Socket[]): Promise<TlsCheck> => {
  const targets = sockets.map(({ address, port }) => ({
    address: locallyReachableAddress(site.detours, address),
    port,
  }))
  const answers = await probePlainHttp(site, targets)
  const where = (answer: string): readonly string[] =>
    sockets.filter((_, at) => answers[at] === answer).map(({ address, port }) => `port ${port} of ${address}`)
  return {
    problems: where('answers').map((socket) => `it answers plain HTTP at ${socket}`),
    unchecked: where('unknown').map((socket) => `whether plain HTTP is disabled at ${socket}`),
  }
}

/** Queries a member's client port over TLS, unless the health check has done that. */
const checkTlsServed = async (site: Site, { clientUrl }: Member): Promise<TlsCheck> => {
  if (!isPlainUrl(clientUrl)) return { problems: [], unchecked: [] }
  const endpoint = withScheme(clientUrl, 'https')
  if (!canQuery(site)) return { problems: [], unchecked: [`whether it serves at ${endpoint}`] }
  const status = await queryEndpoint({ run: etcdctlOn(site), access: { endpoint } }, STATUS)
  return { problems: status.ok ? [] : [`it does not answer at ${endpoint}: ${status.reason}`], unchecked: [] }
}

/**
 * Throws Failure unless every member serves clients with TLS and, for `tls: only`, answers no plain HTTP.
 * Adds to the verdict what could not be checked. Does nothing if `tls` is not set.
 */
export const requireRequestedTls = async (
  { ci, progress, desired }: Run,
  sites: readonly Site[],
  observed: Observed,
): Promise<void> => {
  const { tls } = desired
  if (tls === undefined) return
  const results = await Promise.all(
    memberSites(desired, sites).map(async ({ member, site }) => ({
      name: member.name,
      ...(await (tls === 'only'
        ? checkPlainHttpRefused(site, socketsThatNeedTls(desired, member, hostOf(observed, member)))
        : checkTlsServed(site, member))),
    })),
  )
  const problems = results.flatMap(({ name, problems }) => problems.map((text) => `${name}: ${text}`))
  if (problems.length > 0) {
    throw new Failure({
      what: `tls: ${tls} is not in effect`,
      why: problems.join('; '),
      state: 'every endpoint is healthy',
      next: 'compare its URLs and TLS files with systemctl cat of the service and the first lines that etcd logs',
      kinds: ['tls-not-in-force'],
    })
  }
  const notes = mergeSentences(
    results.flatMap(({ name, unchecked }) =>
      unchecked.map((what) => ofMember(name, `could not check ${what}`)),
    ),
  )
  for (const note of notes) ci.info(note)
  if (notes.length === 0)
    ci.info(`every member serves TLS${tls === 'only' ? ', and refuses plain HTTP from the network' : ''}`)
  else if (progress.verdict)
    progress.verdict = { ...progress.verdict, notes: [...(progress.verdict.notes ?? []), ...notes] }
}
