/** Finds the hosts of the group `etcd`, and applies Ansible's variable precedence to them. */
import { looksSecret } from '../looks-secret.js'
import {
  addChildGroup,
  type Group,
  IMPLICIT_GROUPS,
  type Inventory,
  INVENTORY_LIMITS,
  type Variable,
} from './model.js'

export interface EtcdHost {
  readonly name: string
  readonly line: number
  /** Every group that the host belongs to, directly or through a child group. */
  readonly groups: readonly Group[]
  readonly variable: (name: string) => Variable | undefined
}

/** Returns the hosts in Ansible's order. Returns none after recording an error in the inventory. */
export const resolveEtcdHosts = (inventory: Inventory): readonly EtcdHost[] => {
  const refuse = (line: number, rule: string): readonly EtcdHost[] => {
    inventory.errors.push({ line, rule })
    return []
  }
  const groups = [...inventory.groups.values()]
  const all = inventory.groups.get('all')!
  for (const group of groups) if (group !== all && group.parents.size === 0) addChildGroup(all, group)
  const depths = groupDepths(groups, all)
  const cycle = findGroupInCycle(groups, depths)
  if (cycle) return refuse(cycle.line, `has a cycle: the group ${printableGroupName(cycle)} contains itself`)
  const etcd = inventory.groups.get('etcd')
  if (etcd === undefined) return refuse(0, missingGroupRule(groups))
  const hosts = new Set([...reachableGroups([etcd], 'children')].flatMap((group) => [...group.hosts]))
  if (hosts.size === 0) return refuse(etcd.line, 'has no hosts in the group etcd')
  const limit = INVENTORY_LIMITS.members
  if (hosts.size > limit)
    return refuse(etcd.line, `has ${hosts.size} hosts in the group etcd, and the limit is ${limit}`)

  // The last group takes precedence (ansible/inventory/helpers.py, sort_groups).
  const ranked = groups.toSorted(
    (a, b) =>
      depths.get(a)! - depths.get(b)! || groupPriority(a) - groupPriority(b) || (a.name < b.name ? -1 : 1),
  )
  return [...hosts].map((host) => {
    const direct = groups.filter((group) => group.hosts.has(host) && group.name !== 'ungrouped')
    const inherited = reachableGroups(direct, 'parents')
    const hostGroups = ranked.filter((group) => inherited.has(group))
    const scopes = [...hostGroups.map(({ variables }) => variables), ...host.entries]
    return {
      name: host.name,
      line: host.line,
      groups: hostGroups,
      variable: (name) => scopes.findLast((scope) => scope.has(name))?.get(name),
    }
  })
}

const groupPriority = ({ variables }: Group): number =>
  Number(variables.get('ansible_group_priority')?.text ?? 1)

/** Searches breadth first: iterating over a Set also visits the items that are added meanwhile. */
const reachableGroups = (start: readonly Group[], direction: 'children' | 'parents'): ReadonlySet<Group> => {
  const found = new Set(start)
  for (const group of found) for (const next of group[direction]) found.add(next)
  return found
}

/** Returns each group's longest distance from `all`. Groups in or below a cycle are missing. */
const groupDepths = (groups: readonly Group[], all: Group): ReadonlyMap<Group, number> => {
  const parentsLeft = new Map(groups.map((group) => [group, group.parents.size]))
  const depths = new Map<Group, number>(all.parents.size === 0 ? [[all, 0]] : [])
  for (const [group, depth] of depths)
    for (const child of group.children) {
      parentsLeft.set(child, parentsLeft.get(child)! - 1)
      if (parentsLeft.get(child) === 0) depths.set(child, depth + 1)
    }
  return depths
}

const findGroupInCycle = (
  groups: readonly Group[],
  depths: ReadonlyMap<Group, number>,
): Group | undefined => {
  const seen = new Set<Group>()
  let group = groups.find((one) => !depths.has(one))
  while (group && !seen.has(group)) {
    seen.add(group)
    group = [...group.parents].find((parent) => !depths.has(parent))
  }
  return group
}

const printableGroupName = ({ name }: Group): string =>
  /^[\p{L}\d_.-]{1,63}$/u.test(name) && !looksSecret(name) ? name : '(invalid name)'

const MAX_LISTED_GROUPS = 20

const missingGroupRule = (groups: readonly Group[]): string => {
  const names = groups.filter(({ name }) => !IMPLICIT_GROUPS.includes(name)).map(printableGroupName)
  if (names.length === 0) return 'has no groups; put the members in a group named etcd'
  const more = names.length > MAX_LISTED_GROUPS ? ` and ${names.length - MAX_LISTED_GROUPS} more` : ''
  const child = names.find((name) => /etcd/i.test(name)) ?? 'one of them'
  const listed = names.slice(0, MAX_LISTED_GROUPS).join(', ')
  return `has no group etcd, only ${listed}${more}; add a group etcd with ${child} as its child`
}
