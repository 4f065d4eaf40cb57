/**
 * Warns if the peer port accepts a client's certificate as a member's. That matters only with etcd's users
 * and roles: without them, such a certificate may do everything at the client port too.
 */
import { type Desired, desiredFor, lastFlag } from '../../cluster/desired.js'
import { clusterPolicy } from '../../cluster/layout-policy.js'
import type { Observed } from '../../cluster/observed.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import {
  ALLOWED_CN,
  ALLOWED_HOSTNAME,
  isValidAllowedCn,
  commonNameIn,
  supportsAllowedCnList,
} from '../../etcd/settings/peer-names.js'
import { serviceSettings } from '../../etcd/settings/settings.js'
import type { Message } from '../../message.js'
import { peerNameOn } from '../certificates/common-name.js'
import { when } from '../findings.js'
import { needsTlsFiles, withAddedTlsFiles } from '../state/added-tls.js'
import { canMigrateLayout } from '../state/adopted.js'

const RESTRICTING_FLAGS = [ALLOWED_CN, ALLOWED_HOSTNAME]

/**
 * Returns the warning for a cluster with users whose peer port stays open to clients. There is none if
 * `etcd-args` has decided that, or cannot change it.
 */
export const openPeerPortWarnings = (desired: Desired, observed: Observed): readonly Message[] => {
  const hasUsers = observed.hasUsers === true || desired.etcdUser !== undefined || desired.users !== undefined
  if (!hasUsers || desired.etcd.args.some(({ name }) => RESTRICTING_FLAGS.includes(name))) return []
  const name = nameToAllow(desired, observed)
  // `etcd-args` accepts no whitespace in a value.
  return when(isValidAllowedCn(name) && !/\s/.test(name), {
    text: `a client's certificate is accepted as a member's at the peer port, where etcd's users and roles do not apply; add --${ALLOWED_CN}=${name} to etcd-args, which restarts the members one at a time`,
    advisedFlags: [ALLOWED_CN],
  })
}

/**
 * Returns the one common name that all members have, or get with `tls`; empty if there is none, or the flag
 * would not help.
 */
const nameToAllow = (desired: Desired, { hosts }: Observed): string => {
  const members = hosts
    .filter(({ hasMemberData }) => hasMemberData)
    .map((host) => (desired.tls && needsTlsFiles(host) ? withAddedTlsFiles(host, desired) : host))
  if (hosts.some(({ container }) => container !== undefined)) return ''
  if (clusterPolicy(desired).setsAllFlags) {
    const [first] = desired.members
    const flags = memberFlags(desiredFor(desired, first!), first!)
    const isFlagSet = (flag: string): boolean =>
      lastFlag(flags, flag) !== undefined ||
      members.some((host) => serviceSettings(host)?.get(flag).from === 'variable')
    return RESTRICTING_FLAGS.some(isFlagSet) ? '' : commonNameIn(desired.certificates.subject)
  }
  // The releases that accept a list of names are also the first to read this setting from a config file.
  const worksInConfigFile = supportsAllowedCnList(desired.release.version)
  // A separate peer client certificate may have another common name.
  const canBeRestricted = members.every((host) => {
    const settings = serviceSettings(host)
    const hasNoConflictingFlag = [...RESTRICTING_FLAGS, 'peer-client-cert-file'].every(
      (flag) => settings?.value(flag) === '',
    )
    // A layout can be migrated if clients and peers share their CAs, which is also what exposes the port.
    const sharesCa = canMigrateLayout(host)
    return hasNoConflictingFlag && (worksInConfigFile || settings?.configFile === undefined) && sharesCa
  })
  const [name = '', ...others] = new Set(members.map(peerNameOn))
  return canBeRestricted && others.length === 0 ? name : ''
}
