/*
 * The certificate names that the peer port accepts. etcd reads them once, at its start, and checks them on
 * both incoming and outgoing connections (client/pkg/transport/listener.go, baseConfig).
 */
import type { RequestedClient, DesiredCertificates } from '../../cluster/desired.js'
import { isDowngrade } from '../../cluster/version.js'

export const ALLOWED_CN = 'peer-cert-allowed-cn'

/** etcd does not start with both this flag and `ALLOWED_CN`. */
export const ALLOWED_HOSTNAME = 'peer-cert-allowed-hostname'

/** The first release that reads `ALLOWED_CN` as a list (etcd pull request 18160). */
export const NAME_LISTS_SINCE = '3.5.15'

/** Checks whether a release splits `ALLOWED_CN` at commas. An older one reads the whole value as one name. */
export const supportsAllowedCnList = (version: string): boolean => !isDowngrade([NAME_LISTS_SINCE], version)

/** Returns the common name in a subject as Go reads it, which is the last one; empty if it has none. */
export const commonNameIn = (subject: DesiredCertificates['subject']): string =>
  subject.findLast(([attribute]) => attribute === 'CN')?.[1] ?? ''

/** Checks whether `ALLOWED_CN` can have this common name in every release. */
export const isValidAllowedCn = (name: string): boolean => name !== '' && !name.includes(',')

/** Checks whether this value of `ALLOWED_CN` admits a common name. An empty value admits every name. */
export const admitsName = (allowed: string, name: string): boolean =>
  allowed === '' || allowed === name || allowed.split(',').includes(name)

/** Checks whether this value of `ALLOWED_CN` restricts the names, and admits this one. */
export const admitsNameExplicitly = (allowed: string, name: string): boolean =>
  allowed !== '' && admitsName(allowed, name)

/** Returns the value of `ALLOWED_CN` for these names. It is sorted, so their order causes no restart. */
export const allowedCnValue = (names: readonly string[]): string => [...new Set(names)].sort().join(',')

/** Why a client should not have the members' common name, as a clause that follows the name. */
export const IMPERSONATES_MEMBER =
  "is the common name of the members' certificates, so that client would impersonate a member at the peer port"

/** Returns the clients whose certificate would have one of these common names. */
export const clientsNamed = (
  clients: readonly RequestedClient[],
  names: readonly (string | undefined)[],
): readonly RequestedClient[] =>
  clients.filter(({ name, usesPassword }) => !usesPassword && names.includes(name))
