/** Finds out which cluster a member belongs to, for operations that do not observe the whole cluster. */
import type { Member } from '../cluster/member.js'
import type { Answer } from '../cluster/status/answers.js'
import { walIdentity } from '../etcd/storage/wal.js'
import { readDataExcerpts } from '../host/data.js'
import { etcdctlOn } from '../host/etcdctl.js'
import type { Site } from '../host/site.js'
import { queryEndpoint, type EndpointRoute, MEMBERS, STATUS } from './query.js'
import { isLayoutKnown } from './discovered.js'

const TIMEOUT_MS = 3000

/** Tries the status, which needs no quorum, and then the member list, which needs no role. */
export const queryClusterId = async (
  route: EndpointRoute,
): Promise<Answer<{ readonly clusterId: string }>> => {
  const status = await queryEndpoint(route, STATUS)
  return status.ok ? status : queryEndpoint(route, MEMBERS)
}

/** Returns the cluster ID that a member reports, or else the one in its WAL. Never rejects. */
export const readClusterId = async (site: Site, { clientUrl }: Member): Promise<string | undefined> => {
  const access = { endpoint: clientUrl, commandTimeoutMs: TIMEOUT_MS }
  const answer = await queryClusterId({ run: etcdctlOn(site), access }).catch(() => undefined)
  if (answer?.ok) return answer.value.clusterId
  const excerpts = isLayoutKnown(site) ? await readDataExcerpts(site).catch(() => undefined) : undefined
  return excerpts && walIdentity(excerpts.walHead)?.clusterId
}
