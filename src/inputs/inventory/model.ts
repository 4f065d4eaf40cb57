/** The groups, hosts and variables of an Ansible inventory, independent of its format. */
import type { LineError } from '../yaml-tree.js'

export interface Variable {
  readonly name: string
  /** Empty for a null value. Undefined for a list or a mapping. */
  readonly text: string | undefined
  readonly line: number
}

export type Variables = ReadonlyMap<string, Variable>

export interface InventoryHost {
  readonly name: string
  readonly line: number
  /** The variables of each entry for this host, in file order. The hosts of a range share one map. */
  readonly entries: Variables[]
}

export interface Group {
  readonly name: string
  readonly line: number
  readonly hosts: Set<InventoryHost>
  readonly children: Set<Group>
  readonly parents: Set<Group>
  readonly variables: Map<string, Variable>
  /** The line of the first YAML key that Ansible skips, because it is not hosts, children or vars. */
  skippedLine?: number
}

export interface Inventory {
  readonly groups: Map<string, Group>
  readonly hosts: Map<string, InventoryHost>
  /** Any line may hold a password, so an error never quotes a line. Line 0 means the whole inventory. */
  readonly errors: LineError[]
  /** The number of host entries so far, with ranges expanded. */
  entryCount: number
}

export const INVENTORY_LIMITS = {
  bytes: 1024 * 1024,
  groups: 10_000,
  entries: 100_000,
  members: 100,
  nameLength: 255,
} as const

export const UNQUOTED_TEMPLATE = 'has a template without quotes; write the plain value, or put it in quotes'

/** Ansible defines these groups in every inventory. */
export const IMPLICIT_GROUPS: readonly string[] = ['all', 'ungrouped']

export const emptyInventory = (): Inventory => {
  const inventory: Inventory = { groups: new Map(), hosts: new Map(), errors: [], entryCount: 0 }
  for (const name of IMPLICIT_GROUPS) ensureGroup(inventory, name, 0)
  return inventory
}

const hasTooManyGroups = ({ groups }: Inventory): boolean =>
  groups.size - IMPLICIT_GROUPS.length > INVENTORY_LIMITS.groups

/** Parsers stop once this is true. The error has already been recorded. */
export const isOverLimit = (inventory: Inventory): boolean =>
  hasTooManyGroups(inventory) || inventory.entryCount > INVENTORY_LIMITS.entries

export const ensureGroup = (inventory: Inventory, name: string, line: number): Group => {
  const known = inventory.groups.get(name)
  if (known) return known
  const group: Group = {
    name,
    line,
    hosts: new Set(),
    children: new Set(),
    parents: new Set(),
    variables: new Map(),
  }
  inventory.groups.set(name, group)
  if (hasTooManyGroups(inventory))
    inventory.errors.push({ line, rule: `exceeds the limit of ${INVENTORY_LIMITS.groups} groups` })
  return group
}

export const addChildGroup = (parent: Group, child: Group): void => {
  parent.children.add(child)
  child.parents.add(parent)
}
