/** Fills in unset certificate inputs with the most common values in the members' current certificates. */
import { type Addressing, allAddressesOf } from '../../cluster/addresses.js'
import { type CertificateKey, type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { bareHost } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { type CertificateFacts, readCertificate } from '../../pki/certificate.js'
import { checkSubject, splitSansByKind } from '../../pki/der.js'
import { isSharedModeCertificate } from '../../pki/issue.js'
import { isTrustedBy, otherCasInAll } from '../../pki/trust.js'
import { unsetInputResolver, type PresentMember } from '../state/present-members.js'

const KEYS: readonly CertificateKey[] = ['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384']

/**
 * Returns the members' server or peer certificates that were issued by `ca-cert`, or by a CA that all members
 * trust. Others are ignored, or a host could get any subject and name signed by putting them into a
 * certificate of its own.
 */
const trustedCertificates = (
  { certificates: { caPem } }: Desired,
  present: readonly PresentMember[],
  role: 'serverCertificate' | 'peerCertificate',
): readonly CertificateFacts[] => {
  const bundles = present.map(({ host }) => host.files.ca?.text ?? '')
  const trusted = [caPem, ...otherCasInAll(bundles, caPem).map(({ pem }) => pem)].join('\n')
  return present
    .map(({ host }) => host.files[role]?.text ?? '')
    .filter((pem) => isTrustedBy(pem, trusted))
    .flatMap((pem) => readCertificate(pem) ?? [])
}

/**
 * Returns the certificate settings with mode, subject, key type and extra names as the members' present
 * certificates have them, unless an input sets them.
 */
export const retainedCertificateSettings = (
  inputs: Desired,
  observed: Observed,
  present: readonly PresentMember[],
): Desired['certificates'] => {
  const setOrMostCommon = unsetInputResolver(inputs)
  const { certificates } = inputs
  // etcd's authentication and `--peer-cert-allowed-cn` identify a member by its peer certificate.
  const certs = trustedCertificates(inputs, present, 'peerCertificate')
  // Equal certificates mean the mode `shared` only if they cover both hosts. Otherwise one is a stray copy.
  const coveringOwnHost = present.flatMap(({ host, address = '' }) => {
    const leaf = readCertificate(host.files.peerCertificate?.text ?? '')
    return leaf && sansIn(leaf).includes(canonicalSans([address])[0] ?? '') ? { pem: leaf.pem, address } : []
  })
  const isShared =
    2 * certs.filter(isSharedModeCertificate).length >= Math.max(certs.length, 1) ||
    coveringOwnHost.some((one) =>
      coveringOwnHost.some(({ pem, address }) => pem === one.pem && address !== one.address),
    )
  const subjects = certs
    .map(({ subject }) => subject)
    .filter((subject) => subject.length > 0 && checkSubject(subject).length === 0)
  const hasForeignUnit = present.some(({ hasOurUnit }) => !hasOurUnit)
  const mode = setOrMostCommon('certificate-mode', certificates.mode, isShared ? (['shared'] as const) : [])
  const mayNameOtherMembers =
    hasForeignUnit ||
    isShared ||
    mode === 'shared' ||
    new Set(certs.map(({ pem }) => pem)).size < certs.length
  // `sansOfMajority` drops a member's own addresses by itself, unless there is only one certificate.
  const ownAddresses =
    certs.length < 2
      ? [...present.flatMap(({ address }) => address ?? []), ...inputs.members.flatMap(otherAddressesOf)]
      : []
  // New certificates get these names anyway if they need them.
  const sansNotToRetain = [
    '127.0.0.1',
    'localhost',
    ...(mayNameOtherMembers ? memberAddresses(inputs, observed, present) : ownAddresses),
    // Hosts behind NAT may all have the same private address.
    ...present.flatMap(({ address = '', addressOptions }) =>
      otherAddressesOf({ address, ...addressOptions }),
    ),
  ]
  const names = hasForeignUnit
    ? sansOfAny([...trustedCertificates(inputs, present, 'serverCertificate'), ...certs])
    : sansOfMajority(certs)
  const extraSans = names.filter((name) => !canonicalSans(sansNotToRetain).includes(name))
  const keyTypes = certs.map(({ key }) => KEYS.find((known) => known === key))
  return {
    ...certificates,
    mode,
    subject: setOrMostCommon('certificate-subject', certificates.subject, subjects),
    key: setOrMostCommon('certificate-key', certificates.key, keyTypes),
    sans: setOrMostCommon('certificate-sans', certificates.sans, [extraSans]),
  }
}

/** Returns a member's bind, peer and source addresses, without the one that it advertises to clients. */
const otherAddressesOf = (member: Addressing): readonly string[] => allAddressesOf(member).slice(1)

/**
 * Returns DNS names (lower case, no final dot) and then IP addresses, each once and in the form in which they
 * are compared.
 */
const canonicalSans = (names: readonly string[]): readonly string[] => {
  const { dns, ips } = splitSansByKind(names)
  return [...dns, ...ips]
}

const sansIn = ({ sans }: CertificateFacts): readonly string[] => canonicalSans([...sans.dns, ...sans.ips])

const sansOfMajority = (certs: readonly CertificateFacts[]): readonly string[] => {
  const all = certs.flatMap(sansIn)
  return canonicalSans(all).filter((name) => 2 * all.filter((other) => other === name).length > certs.length)
}

/** Clients may connect by any name or address that one of the certificates covers. */
const sansOfAny = (certs: readonly CertificateFacts[]): readonly string[] =>
  canonicalSans(certs.flatMap(sansIn))

/**
 * Returns the addresses of present and removed members, which are not retained as extra names in new
 * certificates. The old address of a member that has moved and stays is not returned: its host still
 * connects from there, so certificates must keep it.
 */
const memberAddresses = (
  inputs: Desired,
  { cluster, hosts }: Observed,
  present: readonly PresentMember[],
): readonly string[] => {
  // `hosts` has the staying members first, then the leaving ones.
  const staying = present.filter(({ host }) => hosts.indexOf(host) < inputs.members.length)
  const urls = [
    ...(cluster?.members ?? []).flatMap(({ peerUrls }) => peerUrls),
    ...present
      .flatMap(({ settings }) => settings.value('initial-cluster').split(','))
      .map((entry) => entry.split('='))
      .flatMap(([name, url = '']) => (staying.some((one) => one.name === name) ? [] : url)),
  ]
  return [
    ...stayingAndLeavingMembers(inputs).flatMap(allAddressesOf),
    ...present.flatMap(({ address }) => address ?? []),
    ...urls
      .filter((url) => url.startsWith('http') && URL.canParse(url))
      .map((url) => bareHost(new URL(url).hostname)),
  ]
}
