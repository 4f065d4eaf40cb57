import type { HealthRule } from './rule.js'
import { ONE_LEADER, ONE_CLUSTER } from './rules/agreement.js'
import { NO_ALARM } from './rules/alarms.js'
import {
  VALID_CERTIFICATES,
  VALID_CLIENT_CERTIFICATE,
  CERTIFICATE_HAS_ADDRESS,
  PEERS_ACCEPT_CERTIFICATES,
} from './rules/certificates.js'
import { CA_IS_LOADED } from './rules/loaded-ca.js'
import { REACHABLE_CLIENT_PORTS } from './rules/client-port.js'
import { CLOCKS_IN_SYNC } from './rules/clocks.js'
import { DATA_FILES_IN_PLACE } from './rules/data-files.js'
import { FEW_FREE_PAGES, ROOM_IN_DATABASE } from './rules/database.js'
import { NOT_DEFRAGMENTING } from './rules/defragmentation.js'
import { ROOM_ON_DISK } from './rules/disk-space.js'
import { FREE_DESCRIPTORS } from './rules/file-descriptors.js'
import { NOT_FROZEN } from './rules/frozen.js'
import { NO_RECENT_OUTAGE } from './rules/last-hour.js'
import { WITHIN_MAX_LATENCY } from './rules/latency.js'
import { STABLE_LEADER } from './rules/leader-changes.js'
import { NO_MAINTENANCE } from './rules/maintenance.js'
import { RAFT_MEMBERS, MEMBERSHIP } from './rules/membership.js'
import { NEW_PEER_CONNECTIONS, PEER_LINKS } from './rules/peer-links.js'
import { FAST_REQUESTS, PROPOSALS_SUCCEED, REQUESTS_SUCCEED, WATCHERS_KEEP_UP } from './rules/requests.js'
import { SAME_DATA } from './rules/same-data.js'
import { NO_RECENT_RESTARTS, SERVICE_RUNNING, STARTS_AT_BOOT } from './rules/service.js'
import { SERVING, READABLE } from './rules/serving.js'
import { SAFE_SETTINGS, SETTING_ADVICE, ADVERTISES_OWN_ADDRESS, ADVERTISES_TLS } from './rules/settings.js'
import { ENTRIES_ARRIVE, FAST_DISKS } from './rules/slow-disk.js'
import { FAST_LINKS } from './rules/slow-link.js'
import { CLUSTER_VERSION, NO_UNFINISHED_RESTORE } from './rules/unfinished.js'

/** Every health rule, the most serious first. Findings keep this order, except that causes lead symptoms. */
export const HEALTH_RULES: readonly HealthRule[] = [
  SAME_DATA,
  RAFT_MEMBERS,
  DATA_FILES_IN_PLACE,
  SERVING,
  NOT_FROZEN,
  NOT_DEFRAGMENTING,
  ROOM_ON_DISK,
  CERTIFICATE_HAS_ADDRESS,
  VALID_CERTIFICATES,
  PEERS_ACCEPT_CERTIFICATES,
  CA_IS_LOADED,
  SERVICE_RUNNING,
  ONE_LEADER,
  ONE_CLUSTER,
  MEMBERSHIP,
  NO_ALARM,
  READABLE,
  WITHIN_MAX_LATENCY,
  FREE_DESCRIPTORS,
  ROOM_IN_DATABASE,
  FEW_FREE_PAGES,
  FAST_DISKS,
  ENTRIES_ARRIVE,
  NO_RECENT_RESTARTS,
  NO_RECENT_OUTAGE,
  STARTS_AT_BOOT,
  CLOCKS_IN_SYNC,
  PEER_LINKS,
  NEW_PEER_CONNECTIONS,
  FAST_LINKS,
  FAST_REQUESTS,
  WATCHERS_KEEP_UP,
  PROPOSALS_SUCCEED,
  REQUESTS_SUCCEED,
  STABLE_LEADER,
  REACHABLE_CLIENT_PORTS,
  VALID_CLIENT_CERTIFICATE,
  CLUSTER_VERSION,
  NO_UNFINISHED_RESTORE,
  SAFE_SETTINGS,
  ADVERTISES_OWN_ADDRESS,
  ADVERTISES_TLS,
  SETTING_ADVICE,
  NO_MAINTENANCE,
]
