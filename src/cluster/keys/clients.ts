/** Identifies the clients of a cluster from the names of its keys. */
import { type Bytes, lossCounter, showKey } from './keys.js'

/** The clients that the keys reveal. All names are safe to print. */
export interface Clients {
  readonly hasKubernetes: boolean
  readonly hasApisix: boolean
  /** The key prefix of each Patroni cluster: `/service/pg`. */
  readonly patroni: readonly string[]
  /** True if some keys belong to none of these. */
  readonly hasOthers: boolean
  /** The snapshot's keys that have a lease, by prefix. The largest groups come first. */
  readonly leased: readonly { readonly prefix: string; readonly keys: number }[]
  /** Why not all keys of the snapshot were seen; absent if they were. */
  readonly incompleteReason?: string
}

/** The API server records its compactions in a key outside its prefix. */
const KUBERNETES = /^\/registry\/|^compact_rev_key$/
const APISIX = /^\/apisix\//
const ETCD_DEPLOY = /^etcd-deploy\//
/** The keys of Patroni below NAMESPACE/SCOPE (patroni/dcs/__init__.py, AbstractDCS). */
const PATRONI =
  /^(.{1,200}?)\/(?:(initialize|config|leader|failover|history|status|sync|failsafe|optime\/leader)|members\/[^/]+)$/s
const MAX_PATRONI_SCOPES = 10_000

/**
 * Returns a collector that tells from key names which programs use a cluster (Kubernetes, APISIX, Patroni,
 * others), and counts leased keys by prefix. Keys may be added in any order, and twice unless marked as
 * leased. Its memory is bounded.
 */
export const clientCounter = () => {
  const found = { hasKubernetes: false, hasApisix: false, hasOthers: false }
  const namesByScope = new Map<Bytes, Set<string>>()
  // `lossCounter` groups keys by prefix. Only its count `back` is used here, and no revision.
  const leased = lossCounter()
  const addPatroniKey = (key: Bytes): boolean => {
    const [, scope, name = 'members'] = PATRONI.exec(key) ?? []
    if (!scope || (namesByScope.size >= MAX_PATRONI_SCOPES && !namesByScope.has(scope))) return false
    namesByScope.set(scope, (namesByScope.get(scope) ?? new Set<string>()).add(name))
    return true
  }
  return {
    /** `isLeased` is for keys of the snapshot, each of which is counted once. */
    add: (key: Bytes, isLeased = false): void => {
      if (ETCD_DEPLOY.test(key)) return
      if (isLeased) leased.add(key, 'back')
      if (KUBERNETES.test(key)) found.hasKubernetes = true
      else if (APISIX.test(key)) found.hasApisix = true
      else if (!addPatroniKey(key)) found.hasOthers = true
    },
    result: (): Clients => {
      // Many programs have keys named `config` or `leader`, so these keys alone do not identify Patroni.
      const scopes = [...namesByScope].filter(([, names]) => names.has('initialize') && names.size > 1)
      return {
        ...found,
        hasOthers: found.hasOthers || scopes.length < namesByScope.size,
        patroni: scopes.map(([scope]) => showKey(scope)).sort(),
        leased: leased.result('').prefixes.map(({ prefix, back }) => ({ prefix, keys: back })),
      }
    },
  }
}

export type ClientCounter = ReturnType<typeof clientCounter>
