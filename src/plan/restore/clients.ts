/** Describes how restoring a whole cluster affects its clients, and what the user must do for them. */
import type { ChosenSnapshot, RestoreRequest } from '../../cluster/data/snapshots.js'
import type { Clients } from '../../cluster/keys/clients.js'
import { listSample, type SnapshotContents } from '../../cluster/keys/keys.js'
import { count } from '../../text.js'
import { when } from '../findings.js'
import { aboutInput, type Finding } from '../plan.js'
import { hostsWithMember, type RestoreSituation, uncommittedRestore } from './old-cluster.js'
import { isOnHosts } from './outsiders.js'

const listLeasedPrefixes = ({ leased }: Clients): string =>
  leased.map(({ prefix, keys }) => `${prefix} (${count(keys, 'key')})`).join(', ')

const leaseEffect = (clients: Clients, leases: RestoreRequest['leases']): string =>
  leases === 'revoke'
    ? `all leases are revoked, which deletes their keys, so clients must take locks and register again: ${listLeasedPrefixes(clients)}`
    : `keys with a lease come back, so locks and leader keys belong to their holders of that time until the lease runs out: ${listLeasedPrefixes(clients)}`

const MAX_SHOWN_SCOPES = 10

const describePatroni = ({ patroni }: Clients): string =>
  `Patroni (${listSample({ count: patroni.length, names: patroni.slice(0, MAX_SHOWN_SCOPES) })})`

/**
 * Returns the steps that keep Patroni's primary. A pause protects the primary, but ends when the restore
 * replaces the key `config`. Without a leader key all nodes race, and a replica holds back only if it
 * remembers and reaches the primary (patroni/ha.py, is_healthiest_node). If etcd is not serving, Patroni
 * cannot be paused, and its nodes must compare their logs.
 */
const patroniSteps = (isServing: boolean): string =>
  isServing
    ? 'to keep the primary, run patronictl pause --wait, stop Patroni on the replicas, and restore with restore-leases: revoke; ' +
      'once patronictl list shows the leader, start Patroni on the replicas, and run patronictl resume if it is still paused'
    : 'Patroni cannot be paused while etcd has no leader: keep it running on all nodes, and restore with restore-leases: revoke, so that they elect a node with the newest data'

const PATRONI_DOCS = 'see docs/restore.md#patroni'

const patroniEffect = (clients: Clients, isServing: boolean): string =>
  `${describePatroni(clients)} gets its settings of that time, and fails over to the primary of that time if its leader key comes back; ${patroniSteps(isServing)}; ${PATRONI_DOCS}`

/**
 * Reports a restore under Patroni without `restore-leases`. Neither value is safe as a default: `keep` can
 * promote a former primary that lags, and `revoke` needs the steps above.
 */
export const patroniFindings = (
  situation: RestoreSituation,
  { snapshot, contents, clients }: { snapshot: ChosenSnapshot; contents: SnapshotContents; clients: Clients },
  isServing: boolean,
): readonly Finding[] => {
  if (clients.patroni.length === 0 || situation.restoreRequest.leases !== undefined) return []
  // No Patroni uses a new clone, such as that of a drill.
  const isNewClone =
    hostsWithMember(situation).length === 0 && !contents.members.some((row) => isOnHosts(situation, row))
  const interrupted = uncommittedRestore(situation)
  const hasChosenToKeep = interrupted?.snapshot.sha256 === snapshot.sha256 && !interrupted.revokesLeases
  return when(!isNewClone && !hasChosenToKeep, {
    kind: 'leases-not-chosen',
    about: aboutInput('restore-leases'),
    problem: `is not set, and ${describePatroni(clients)} would follow the restored leader key, which can restart PostgreSQL or promote a former primary that lacks commits`,
    next: `${patroniSteps(isServing)}; to accept a failover instead, restore with restore-leases: keep; ${PATRONI_DOCS}`,
  })
}

export const clientEffects = (
  clients: Clients,
  { leases }: Pick<RestoreRequest, 'leases'>,
  isServing: boolean,
): readonly string[] => {
  const { leased, patroni, hasKubernetes, hasApisix, hasOthers, incompleteReason } = clients
  const isAnyKnown = patroni.length > 0 || hasKubernetes || hasApisix
  return [
    ...when(leased.length > 0, leaseEffect(clients, leases)),
    ...when(patroni.length > 0, patroniEffect(clients, isServing)),
    ...when(
      hasKubernetes,
      'Kubernetes needs the encryption keys of that time, a restart of its controllers, and a check of its nodes: see docs/restore.md#kubernetes',
    ),
    // APISIX reloads when its watch is compacted (apisix/core/config_etcd.lua).
    ...when(
      hasApisix,
      'APISIX reads its configuration again by itself, and then serves the routes, consumers and certificates of that time',
    ),
    ...when(
      hasOthers || incompleteReason !== undefined,
      `${isAnyKnown ? 'other clients' : 'clients'} lose their watches, and the leases that they got after the snapshot: restart those that do not read their keys again by themselves`,
    ),
  ]
}

export const leaseWarnings = (
  clients: Clients,
  { leases }: Pick<RestoreRequest, 'leases'>,
): readonly string[] => [
  ...when(
    clients.incompleteReason !== undefined,
    `the plan may not name all clients, locks and leader keys of the snapshot: ${clients.incompleteReason}`,
  ),
  ...when(
    leases === undefined && clients.leased.length > 0,
    `keys with a lease, such as old locks and leader keys, become valid again: ${listLeasedPrefixes(clients)}; set restore-leases to revoke to leave them out, or to keep if they are wanted`,
  ),
]
