import type { Desired } from '../cluster/desired.js'
import { bareHost, isAddress } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import { unitSettings, settingOf } from '../etcd/settings.js'
import { blocked } from './blocked.js'
import { standingOf } from './lost-quorum.js'
import { waitingElsewhere } from './members/start-elsewhere.js'
import { aboutMembers, type Finding, type Plan } from './plan.js'

/**
 * The refusal where members have their data and cannot start, for something on their hosts that only a person can mend. It comes before every other
 * judgement: such members look as if they were lost, and nothing of them is. undefined where all can start, or run. Pure.
 */
export const refusalOfThoseStuck = (desired: Desired, observed: Observed): Plan | undefined => {
  const hosts = observed.hosts.filter(({ member }) => desired.members.some(({ name }) => name === member))
  const isLost = observed.cluster === undefined && !comesBackElsewhere(desired, observed)
  const findings = hosts.flatMap((host): readonly Finding[] => [
    ...lockedFindings(desired.layout, host),
    // Where there is a quorum, or will be one, the others can be told of the new address.
    ...(isLost ? addressFindings(host) : []),
  ])
  return findings.length === 0
    ? undefined
    : blocked('members still have their data, but a problem on their hosts keeps them from starting', {
        findings,
      })
}

/** Is there a quorum again once one member is started at its new address? All others have to have theirs. */
const comesBackElsewhere = (desired: Desired, observed: Observed): boolean => {
  const standing = standingOf(desired, observed)
  const there = standing?.holders.filter(({ member }) => {
    const host = observed.hosts.find((of) => of.member === member)
    return host !== undefined && missingAddresses(host).length === 0
  })
  return (
    standing !== undefined &&
    (there ?? []).length + 1 >= standing.quorum &&
    waitingElsewhere(desired, observed).length > 0
  )
}

const lockedFindings = (
  { dataDir, walDir }: Desired['layout'],
  { member, locked }: HostObserved,
): readonly Finding[] => {
  if (locked === undefined) return []
  const { path, user, owner } = locked
  const folders = [dataDir, ...(walDir === '' ? [] : [walDir])].join(' ')
  return [
    {
      kind: 'data-not-writable',
      about: aboutMembers(member),
      problem: `${path} belongs to ${owner}, and etcd runs as ${user}, who cannot write there`,
      next: `run chown -R ${user}: ${folders} there`,
    },
  ]
}

const addressFindings = (host: HostObserved): readonly Finding[] => {
  const missing = missingAddresses(host)
  return missing.length === 0
    ? []
    : [
        {
          kind: 'address-lost',
          about: aboutMembers(host.member),
          problem: `its member listens on ${missing.join(' and ')}, which its host does not have any more (it has ${ownAddresses(host).join(', ')}), and without a quorum no member can be given another address`,
          next: `add the old one back as a second address (ip address add ${missing[0]}/PREFIX dev DEVICE), make it the host's source address, because its certificate covers no other (ip route replace NETWORK dev DEVICE src ${missing[0]}), and start etcd; then run again with the old and the new addresses of all members in certificate-sans: the members then move to the new ones, one at a time`,
        },
      ]
}

/** Addresses that etcd is to listen on and its host does not have; none where it serves, or nobody can tell. */
const missingAddresses = (host: HostObserved): readonly string[] => {
  const settings = host.addresses === undefined ? undefined : unitSettings(host)
  if (settings === undefined) return []
  const urls = ['listen-peer-urls', 'listen-client-urls'].flatMap(
    (name) => settingOf(name, settings).value?.split(',') ?? [],
  )
  const listened = urls.flatMap((url) => (URL.canParse(url) ? [bareHost(new URL(url).hostname)] : []))
  const own = (host.addresses ?? []).map(canonical)
  return [...new Set(listened)].filter(
    (address) => isAddress(address) && !EVERY.includes(address) && !own.includes(canonical(address)),
  )
}

const EVERY = ['0.0.0.0', '::']

/** Addresses by which others may reach the host. */
const ownAddresses = ({ addresses = [] }: HostObserved): readonly string[] =>
  addresses.filter((address) => !/^(?:127\.|::1$|fe80:)/.test(address))

/** IPv6 addresses have several spellings. */
const canonical = (address: string): string => {
  const url = `http://[${address}]`
  return URL.canParse(url) ? bareHost(new URL(url).hostname) : address
}
