import { localRoutesTo, isLoopbackAddress } from '../cluster/addresses.js'
import type { Desired } from '../cluster/desired.js'
import { type Member, type SshTarget, faultTolerance } from '../cluster/member.js'
import { type OperationAndMode, operationNeeds } from '../cluster/operations.js'
import type { Form } from './form.js'
import { INVENTORY_LIMITS } from './inventory/model.js'
import { parseList, listRows, findNameColumn } from './list.js'
import { parseHostLine, type HostLine, type PartialTarget } from './parse-host.js'
import { hostForUrl, parseBoolean } from './parse.js'

export interface SshDefaults {
  readonly user: string | undefined
  readonly port: number | undefined
}

export interface Ports {
  readonly client: number | undefined
  readonly peer: number | undefined
}

export type ParsedHosts = Pick<Desired, 'members' | 'leaving'>

/**
 * Reads `hosts`, with one member per line. Operations that change membership also get the members marked
 * `leave`, and reject an even count without `allow-even-members`. Returns undefined if a line is invalid.
 */
export const readMembers = (
  form: Form,
  requested: OperationAndMode | undefined,
  ssh: SshDefaults,
  ports: Ports,
): ParsedHosts | undefined => {
  const allowsEven = form.parse('allow-even-members', parseBoolean)
  const tableError = findNameColumn(listRows(form.text('hosts')))
  if (tableError !== undefined) {
    form.reject('hosts', tableError)
    return undefined
  }
  const { values: lines, errors, count } = parseList(form.text('hosts'), parseHostLine)
  for (const error of errors) form.reject('hosts', error)
  // Only a warning, because a larger cluster works, and may already exist.
  if (count > INVENTORY_LIMITS.members)
    form.warn(`hosts has ${count} members, but etcd advises at most 7; check that this is the right list`)
  const hasNoClash = [
    checkClashes(form, lines, ssh),
    checkPeerAddresses(form, lines),
    checkListenLists(form),
  ].every(Boolean)
  const changesMembers = operationNeeds(requested)?.configuresMembers !== false
  const staying = lines.filter(({ leaves }) => !leaves)
  if (changesMembers && allowsEven === false)
    reportEvenMemberCount(form, count - (lines.length - staying.length))
  if (lines.length > 0 && staying.length + errors.length === 0) {
    const rule = 'has leave on every line, and the last member cannot be removed'
    form.reject('hosts', { value: '', rule, example: '' })
  }
  if (!hasNoClash || errors.length > 0) return undefined
  const members = toMembers(staying, ssh, ports)
  const leaving = changesMembers
    ? toMembers(
        lines.filter(({ leaves }) => leaves),
        ssh,
        ports,
      )
    : []
  return members && leaving && { members, ...(leaving.length === 0 ? {} : { leaving }) }
}

/** Returns undefined if a port or an SSH default is invalid. */
const toMembers = (
  lines: readonly HostLine[],
  ssh: SshDefaults,
  ports: Ports,
): readonly Member[] | undefined => {
  const members = lines.map((line) => toMember(line, ssh, ports))
  return members.includes(undefined) ? undefined : members.filter((member) => member !== undefined)
}

/** Completes a login with the default user and port. Returns undefined if a needed default is invalid. */
export const resolveTarget = (
  { user, host, port }: PartialTarget,
  defaults: SshDefaults,
): SshTarget | undefined => {
  const resolved = { user: user ?? defaults.user, host, port: port ?? defaults.port }
  return resolved.user === undefined || resolved.port === undefined
    ? undefined
    : { user: resolved.user, host, port: resolved.port }
}

/** Returns undefined if a port or an SSH default is invalid. */
const toMember = (line: HostLine, defaults: SshDefaults, ports: Ports): Member | undefined => {
  const ssh = resolveTarget(sshTarget(line), defaults)
  if (ssh === undefined || ports.client === undefined || ports.peer === undefined) return undefined
  const { address, listen, peer } = line
  return {
    name: line.name,
    address,
    clientUrl: `https://${hostForUrl(address)}:${ports.client}`,
    peerUrl: `https://${hostForUrl(peer ?? address)}:${ports.peer}`,
    ssh,
    ...(listen && { listen }),
    ...(peer !== undefined && { peer }),
    ...localRoutesTo(line),
  }
}

const sshTarget = ({ ssh, address }: HostLine): PartialTarget =>
  ssh ?? { user: undefined, host: address, port: undefined }

const EXAMPLE = '192.168.1.1, 192.168.1.2, 192.168.1.3'

/**
 * Reports each address, name and SSH host:port that lines of `hosts` share, and a loopback address among
 * several hosts. Returns true if there is nothing to report.
 */
const checkClashes = (form: Form, lines: readonly HostLine[], defaults: SshDefaults): boolean => {
  const addresses = duplicates(lines.map(({ address }) => address))
  const names = duplicates(lines.map(({ name }) => name)).filter(
    (name) => !isDueToSameAddress(lines, name, addresses),
  )
  const logins = duplicates(
    lines.map((line) => {
      const { host, port } = sshTarget(line)
      return `${hostForUrl(host)}:${port ?? defaults.port ?? 'ssh-port'}`
    }),
  )
  const sshClashes = logins.filter(
    (login) => !addresses.some((address) => login.startsWith(`${hostForUrl(address)}:`)),
  )
  const loopback = lines.length > 1 ? lines.filter((line) => line.loopback) : []
  const reject = (values: readonly string[], rule: string): void =>
    values.forEach((value) => form.reject('hosts', { value, rule, example: EXAMPLE }))
  reject(addresses, 'is the address of more than one member')
  reject(names, 'is the name of more than one member')
  reject(sshClashes, 'is the SSH login of more than one member, but each member needs its own host')
  reject(
    loopback.map(({ address }) => address),
    'is a loopback address, so the other members cannot reach it',
  )
  return addresses.length + names.length + sshClashes.length + loopback.length === 0
}

/** Reports each `peer=` that is loopback or also another member's address. Returns true if all are valid. */
const checkPeerAddresses = (form: Form, lines: readonly HostLine[]): boolean => {
  const shared = duplicates(lines.flatMap(({ address, peer = address }) => [...new Set([address, peer])]))
  const errors = [
    ...new Set(lines.flatMap(({ address, peer = address }) => (peer === address ? [] : peer))),
  ].flatMap((peer) => {
    const isLoopback = lines.length > 1 && isLoopbackAddress(peer)
    const rule = isLoopback
      ? 'is a loopback address, so the other members cannot reach it'
      : 'is the address of more than one member'
    return isLoopback || shared.includes(peer)
      ? { value: `peer=${peer}`, rule, example: '192.168.1.1 peer=10.0.0.1' }
      : []
  })
  for (const error of errors) form.reject('hosts', error)
  return errors.length === 0
}

/**
 * Reports an address that follows `listen=` or `peer=` after a comma, which would silently become another
 * member. Returns true if there is none.
 */
const checkListenLists = (form: Form): boolean => {
  const errors = listRows(form.text('hosts')).flatMap((row) =>
    row.slice(1).flatMap((next, index) => {
      const word = row[index]!.split(/\s/).at(-1) ?? ''
      const key = ['listen=', 'peer='].find((one) => word.startsWith(one))
      if (key === undefined || next.includes(key)) return []
      const [joinAdvice, example] =
        key === 'listen='
          ? [', or join the addresses of one member with +', '192.168.1.1 listen=192.168.1.1+10.0.0.1']
          : ['', '192.168.1.1 peer=10.0.0.1,192.168.1.2 peer=10.0.0.2']
      const rule = `has a comma after ${key}, where a second address would be taken for another member; give that member a line or a ${key} of its own${joinAdvice}`
      return { value: `${word},${next}`, rule, example }
    }),
  )
  for (const error of errors) form.reject('hosts', error)
  return errors.length === 0
}

/** Checks whether lines share a name only because they share an address, which is reported already. */
const isDueToSameAddress = (
  lines: readonly HostLine[],
  name: string,
  addresses: readonly string[],
): boolean =>
  new Set(lines.filter((line) => line.name === name).map(({ address }) => address)).size === 1 &&
  lines.some((line) => line.name === name && addresses.includes(line.address))

const duplicates = (texts: readonly string[]): readonly string[] => {
  const seen = new Set<string>()
  return [...new Set(texts.filter((text) => seen.size === seen.add(text).size))]
}

const reportEvenMemberCount = (form: Form, count: number): void => {
  if (count === 0 || count % 2 === 1) return
  const fewer = count - 1
  form.reject('hosts', {
    value: '',
    rule:
      `has an even number of hosts: ${count} members tolerate ${formatFailureCount(faultTolerance(count))}, ` +
      `no more than ${fewer} ${fewer === 1 ? 'does' : 'do'}; use ${fewer} or ${count + 1}, ` +
      'or set allow-even-members to true',
    example: '',
  })
}

const formatFailureCount = (count: number): string =>
  count === 0 ? 'no failure' : count === 1 ? 'one failure' : `${count} failures`
