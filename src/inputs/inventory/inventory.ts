/** Recognizes an Ansible inventory, and converts its group `etcd` to lines of `hosts`. */
import { hasTooManyItems, parseList, withoutComment } from '../list.js'
import { parseHostLine } from '../parse-host.js'
import type { LineError } from '../yaml-tree.js'
import {
  ignoredVariableWarnings,
  type InventoryFile,
  overriddenInputWarnings,
  variableFileWarnings,
} from './ignored.js'
import { parseIniInventory } from './ini.js'
import { findHostVariable, type ReadExplicitInput, inventoryMemberLine, SETTINGS } from './member-line.js'
import { emptyInventory, type Inventory, INVENTORY_LIMITS } from './model.js'
import { type EtcdHost, resolveEtcdHosts } from './resolve.js'
import { EXPORT_ADVICE, parseYamlInventory } from './yaml.js'

/** Signs of an inventory, even a broken one. Parsed as a list, its lines and passwords would be quoted. */
const INVENTORY_SIGNS: readonly RegExp[] = [
  /^\[ ?[\p{L}_][\p{L}\d_-]*(?:[:：]\w+)? ?(?:\]|$)/u,
  /^etcd(?::\w+)?\]$/,
  /^["']?(?:all|children|vars|plugin)["']? *:(?:\s|$)/,
  /[{,] ?["']?(?:hosts|children|_meta)["']?: ?\{|^"(?:all|etcd|_meta)": ?\{/,
  /\bansible_\w{1,40}["']? ?[=:]|(?:pass|secret|token)\w{0,40} ?(?:=|: )/i,
  /^\$ANSIBLE_VAULT;/,
]

/** A valid list is never an inventory: `[etcd]` on its own is a YAML list with one host. */
export const isAnsibleInventory = (text: string): boolean =>
  hasInventorySign(text) && (hasTooManyItems(text) || parseList(text, parseHostLine).errors.length > 0)

const hasInventorySign = (text: string): boolean => {
  if (text.startsWith('#!/')) return true
  let first = ''
  for (const [line] of text.matchAll(/[^\r\n]+/g)) {
    const content = withoutComment(line)
    if (INVENTORY_SIGNS.some((sign) => sign.test(content))) return true
    // On the first line, `hosts:` or `etcd:` can be the title of a pasted list.
    if (first !== '' && /^["']?hosts["']? *:/.test(content)) return true
    if (/^["']?etcd["']? ?:$/.test(first) && /^[^\s:]+ *:(?:\s|$)/.test(content)) return true
    if (first === '' && content !== '---') first = content
  }
  return false
}

export const parseInventory = (given: string): Inventory => {
  const refuse = (rule: string): Inventory => ({ ...emptyInventory(), errors: [{ line: 0, rule }] })
  if (Buffer.byteLength(given) > INVENTORY_LIMITS.bytes)
    return refuse('is larger than 1 MiB, the limit for an inventory')
  // As in a list, the fences of a pasted Markdown block are ignored.
  const text = given.replace(/\r\n?/g, '\n').replace(/^```\w*$/gm, '')
  const first =
    text
      .split('\n')
      .map((line) => line.trim())
      .find((line) => /^[^#;]/.test(line)) ?? ''
  if (first.startsWith('$ANSIBLE_VAULT;')) return refuse(`is encrypted with Ansible Vault; ${EXPORT_ADVICE}`)
  const isYaml = /^(?:---|%YAML|\{|[^\s:=]+ *:(?:\s|$))/.test(first)
  const inventory = isYaml ? parseYamlInventory(text) : parseIniInventory(text)
  return text.startsWith('#!/') && inventory.errors.length > 0
    ? refuse(`is a script, which etcd-deploy does not run; ${EXPORT_ADVICE}`)
    : inventory
}

export interface ConvertedInventory {
  /** One line of `hosts` for each member. Empty if there are errors. */
  readonly text: string
  readonly errors: readonly LineError[]
  readonly warnings: readonly LineError[]
}

export const convertInventory = (
  text: string,
  given: ReadExplicitInput,
  file?: InventoryFile,
): ConvertedInventory => {
  const inventory = parseInventory(text)
  const hosts = inventory.errors.length === 0 ? resolveEtcdHosts(inventory) : []
  const members = hosts.map((host) => inventoryMemberLine(host, given))
  const errors = [...inventory.errors, ...members.flatMap((member) => member.errors)]
  const warnings = [
    ...structureWarnings(inventory, hosts, given),
    ...members.flatMap((member) => member.warnings),
    ...ignoredVariableWarnings(hosts, given),
    ...overriddenInputWarnings(hosts, given),
    ...(file ? variableFileWarnings(hosts, given, file) : []),
  ]
  return {
    text: errors.length > 0 ? '' : members.map((member) => member.text).join('\n'),
    errors: firstDistinctErrors(errors),
    warnings: firstDistinctErrors(warnings),
  }
}

const structureWarnings = (
  inventory: Inventory,
  hosts: readonly EtcdHost[],
  given: ReadExplicitInput,
): readonly LineError[] => {
  const warnings = [...new Set(hosts.flatMap(({ groups }) => groups))].flatMap(({ skippedLine: line }) =>
    line
      ? { line, rule: 'is ignored, because a group has only hosts, children and vars; check its indentation' }
      : [],
  )
  for (const host of hosts.filter((one) => isGroupListedAsHost(inventory, one)))
    warnings.push({
      line: host.line,
      rule: "lists a group as a host; to include the group's hosts, list it under [etcd:children], or children: in YAML",
    })
  // kubespray connects through the host with this name (roles/bastion-ssh-config).
  const bastion = inventory.hosts.get('bastion')
  if (bastion && given('ssh-jump') + given('ssh-proxy-command') === '')
    warnings.push({
      line: bastion.line,
      rule: 'has a bastion host, which is ignored; to use it, set ssh-jump',
    })
  return warnings
}

/** Ansible also reads such an entry as a host, and warns (inventory/data.py, reconcile_inventory). */
const isGroupListedAsHost = (inventory: Inventory, host: EtcdHost): boolean => {
  const group = inventory.groups.get(host.name)
  return (
    group !== undefined && !host.groups.includes(group) && !findHostVariable(host, SETTINGS.sshHost.variables)
  )
}

const MAX_ERRORS = 20

/** A group variable or a range causes the same error for each of its hosts. */
const firstDistinctErrors = (errors: readonly LineError[]): readonly LineError[] => {
  const distinct = new Map<string, LineError>()
  for (const error of errors) {
    const key = `${error.line} ${error.rule}`
    if (distinct.size === MAX_ERRORS && !distinct.has(key))
      return [...distinct.values(), { line: 0, rule: `has more problems than these ${MAX_ERRORS}` }]
    distinct.set(key, error)
  }
  return [...distinct.values()]
}
