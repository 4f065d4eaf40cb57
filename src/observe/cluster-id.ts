/** Finds out which cluster a member belongs to, for operations that do not observe the whole cluster. */
import type { Member } from '../cluster/member.js'
import type { Answer } from '../cluster/status/answers.js'
import { walIdentity } from '../etcd/storage/wal.js'
import { readDataExcerpts } from '../host/data.js'
import { etcdctlOn } from '../host/etcdctl.js'
import type { Site } from '../host/site.js'
import { askEndpoint, type EndpointRoute, MEMBERS, STATUS } from './ask.js'
import { hasLayout } from './discovered.js'

const TIMEOUT_MS = 3000

/** Asks a member in two ways, because its status needs no quorum, and the member list needs no role. */
export const askClusterId = async (route: EndpointRoute): Promise<Answer<{ readonly clusterId: string }>> => {
  const status = await askEndpoint(route, STATUS)
  return status.ok ? status : askEndpoint(route, MEMBERS)
}

/** Returns the cluster ID that a member reports, or else the one in its WAL. Never rejects. */
export const readClusterId = async (site: Site, { clientUrl }: Member): Promise<string | undefined> => {
  const access = { endpoint: clientUrl, commandTimeoutMs: TIMEOUT_MS }
  const answer = await askClusterId({ run: etcdctlOn(site), access }).catch(() => undefined)
  if (answer?.ok) return answer.value.clusterId
  const excerpts = hasLayout(site) ? await readDataExcerpts(site).catch(() => undefined) : undefined
  return excerpts && walIdentity(excerpts.head)?.clusterId
}
