/** Ansible's YAML format (ansible/plugins/inventory/yaml.py). */
import { shell } from '../../advised-command.js'
import { type LineError, readYamlTree, type TreeEntry } from '../yaml-tree.js'
import { addHostEntry } from './host-pattern.js'
import {
  addChildGroup,
  emptyInventory,
  ensureGroup,
  type Group,
  type Inventory,
  isOverLimit,
  UNQUOTED_TEMPLATE,
  type Variables,
} from './model.js'

export const EXPORT_ADVICE = `use the output of: ${shell`ansible-inventory -i FILE --list --yaml`}`

export const parseYamlInventory = (text: string): Inventory => {
  const inventory = emptyInventory()
  const { tree, errors } = readYamlTree(text, { isLenient: true })
  if (tree === undefined || errors.length > 0)
    return { ...inventory, errors: explainTemplates(text, errors).toSorted((a, b) => a.line - b.line) }
  const groups = mappingEntries(inventory, { key: '', line: tree.line, value: tree })
  if (groups.some(({ key, value }) => key === '_meta' || (key === 'plugin' && value.kind === 'text')))
    return { ...inventory, errors: [{ line: 0, rule: `is a dynamic inventory; ${EXPORT_ADVICE}` }] }
  for (const entry of groups) addYamlGroup(inventory, entry)
  return inventory
}

/** YAML reads `{{ name }}` as a mapping whose key is a mapping, which its errors do not make clear. */
const explainTemplates = (text: string, errors: readonly LineError[]): readonly LineError[] => {
  const hasTemplate = text.split('\n').map((line) => /^ *(?:- |[\w.-]+ *: +)\{\{/.test(line))
  return errors.map(({ line, rule }) => ({ line, rule: hasTemplate[line - 1] ? UNQUOTED_TEMPLATE : rule }))
}

const mappingEntries = (inventory: Inventory, { line, value }: TreeEntry): readonly TreeEntry[] => {
  if (value.kind === 'mapping') return value.entries
  if (value.kind !== 'nothing')
    inventory.errors.push({ line, rule: 'must be a mapping, with "NAME:" on each line below it' })
  return []
}

/** Ansible reads `hosts: node1` as a mapping with that one key. */
const sectionEntries = (inventory: Inventory, section: TreeEntry): readonly TreeEntry[] => {
  const { line, value } = section
  return value.kind === 'text' && /^\S+$/.test(value.text)
    ? [{ key: value.text, line, value: { kind: 'nothing', line } }]
    : mappingEntries(inventory, section)
}

const yamlVariables = (entries: readonly TreeEntry[]): Variables =>
  new Map(
    entries.map(({ key: name, line, value }) => {
      const text = value.kind === 'text' ? value.text : value.kind === 'nothing' ? '' : undefined
      return [name, { name, text, line }]
    }),
  )

const addYamlGroup = (inventory: Inventory, entry: TreeEntry, parent?: Group): void => {
  // Ansible skips a top-level key whose value is not a mapping. Such a key often only holds a YAML anchor.
  const isSkipped = !parent && entry.key !== 'etcd' && ['text', 'list'].includes(entry.value.kind)
  if (isOverLimit(inventory) || isSkipped) return
  const group = ensureGroup(inventory, entry.key, entry.line)
  if (parent) addChildGroup(parent, group)
  for (const section of mappingEntries(inventory, entry)) {
    if (section.key === 'vars') {
      for (const [name, variable] of yamlVariables(sectionEntries(inventory, section)))
        group.variables.set(name, variable)
    } else if (section.key === 'children') {
      for (const child of sectionEntries(inventory, section)) addYamlGroup(inventory, child, group)
    } else if (section.key === 'hosts') {
      for (const host of sectionEntries(inventory, section)) {
        if (isOverLimit(inventory)) return
        const variables = yamlVariables(mappingEntries(inventory, host))
        addHostEntry(inventory, group, { pattern: host.key, line: host.line, variables })
      }
    } else group.skippedLine ??= section.line
  }
}
