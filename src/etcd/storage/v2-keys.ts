/** Decides whether a member serves etcd's v2 API, and finds the keys of that API in a raft snapshot. */
import { MAX_V2_NAMES, type V2Tally } from '../../cluster/keys/v2-keys.js'
import { compareMinors } from '../../cluster/version.js'
import { count, visibleLine } from '../../text.js'
import { canonicalValue } from '../settings/config-keys.js'

export const ENABLE_V2 = 'enable-v2'

/** Checks whether a release has a store for v2 keys. An unknown release may have one. */
export const hasV2Store = (version: string): boolean => compareMinors(version, '3.6.0') < 0

/**
 * Checks whether a release serves the v2 API with this value of `--enable-v2`. The default is true only
 * before 3.4 (embed/config.go, DefaultEnableV2).
 */
export const servesV2 = (version: string, value: string | undefined): boolean =>
  value === undefined
    ? version !== '' && compareMinors(version, '3.4.0') < 0
    : hasV2Store(version) && canonicalValue({ name: ENABLE_V2, value }) === 'true'

/*
 * A raft snapshot holds the v2 store as JSON (server/etcdserver/api/v2store/node.go). The member list is
 * below /0, the keys of clients below /1, and users and roles below /2. A node begins with its path, and only
 * a key has no children. Quotes in paths and values are escaped, so neither can imitate these texts.
 */
const NODE = '{"Path":"'
const KEY_END = '"Children":null'

/** Counts the v2 keys in a raft snapshot file, which may be cut off, and lists the first top-level names. */
export const tallyStoredV2Keys = (file: Buffer): V2Tally => {
  const nodes = file
    .toString()
    .split(NODE)
    .filter((node) => node.startsWith('/1/'))
  const names = nodes
    .map((node) => node.slice('/1'.length, Math.max(node.indexOf('","'), 0)))
    .filter((path) => path.lastIndexOf('/') === 0)
  return {
    keys: nodes.filter((node) => node.includes(KEY_END)).length,
    names: names.slice(0, MAX_V2_NAMES).map((name) => visibleLine(name, 100)),
    moreNames: Math.max(names.length - MAX_V2_NAMES, 0),
  }
}

/**
 * Checks a raft snapshot for anything on which etcd 3.6 does not start: keys, directories, users and roles
 * (server/etcdserver/api/membership/storev2.go, IsMetaStoreOnly).
 */
export const hasV2Content = (file: Buffer): boolean =>
  ['/1/', '/2/users/', '/2/roles/'].some((path) => file.includes(`${NODE}${path}`))

/** Returns "3 keys of the v2 API (/coreos.com, /service)". */
export const describeV2Keys = ({ keys, names, moreNames }: V2Tally): string =>
  `${count(keys, 'key')} of the v2 API (${names.join(', ')}${moreNames > 0 ? ` and ${moreNames} more` : ''})`
