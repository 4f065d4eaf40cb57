/** Describes how restoring a whole cluster affects its clients, and what the user must do for them. */
import type { RestoreRequest } from '../../cluster/data/snapshots.js'
import type { Clients } from '../../cluster/keys/clients.js'
import { listSample } from '../../cluster/keys/keys.js'
import { count } from '../../text.js'
import { when } from '../findings.js'

const listLeasedPrefixes = ({ leased }: Clients): string =>
  leased.map(({ prefix, keys }) => `${prefix} (${count(keys, 'key')})`).join(', ')

const leaseEffect = (clients: Clients, leases: RestoreRequest['leases']): string =>
  leases === 'revoke'
    ? `all leases are revoked, which deletes their keys, so clients must take locks and register again: ${listLeasedPrefixes(clients)}`
    : `keys with a lease come back, so locks and leader keys belong to their holders of that time until the lease runs out: ${listLeasedPrefixes(clients)}`

const MAX_SHOWN_SCOPES = 10

/**
 * Returns what a restore does to Patroni, with advice on keeping the primary. A pause protects the primary,
 * but ends when the restore replaces the key `config`. Without a leader key all nodes race, and a replica
 * holds back only if it remembers and reaches the primary (patroni/ha.py, is_healthiest_node). If etcd is not
 * serving, Patroni cannot be paused, and its nodes must compare their logs.
 */
const patroniEffect = ({ patroni }: Clients, isServing: boolean): string => {
  const scopes = listSample({ count: patroni.length, names: patroni.slice(0, MAX_SHOWN_SCOPES) })
  const advice = isServing
    ? 'To keep the primary, run patronictl pause --wait, stop Patroni on the replicas, and restore with restore-leases: revoke. ' +
      'Once patronictl list shows the leader, start Patroni on the replicas, and run patronictl resume if it is still paused'
    : 'It cannot be paused while etcd has no leader: keep it running on all nodes, and restore with restore-leases: revoke, so that they elect a node with the newest data'
  return `Patroni (${scopes}) gets its settings of that time, and fails over to the primary of that time if its leader key comes back. ${advice}; see docs/restore.md#patroni`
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
