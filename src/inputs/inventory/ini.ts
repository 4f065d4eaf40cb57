/**
 * Ansible's INI format (ansible/plugins/inventory/ini.py). INI libraries cannot read it, because host lines
 * are split as in a shell and values are Python literals.
 */
import { addHostEntry } from './host-pattern.js'
import {
  addChildGroup,
  emptyInventory,
  ensureGroup,
  type Group,
  type Inventory,
  isOverLimit,
  UNQUOTED_TEMPLATE,
  type Variable,
} from './model.js'

const SECTION = /^\[([^:\]\s]+)(?::(hosts|vars|children))?\]\s*(?:#.*)?$/s
const CHILD = /^([^:\]\s#]+)\s*(?:#.*)?$/s

export const parseIniInventory = (text: string): Inventory => {
  const inventory = emptyInventory()
  const defined = new Set(inventory.groups.values())
  let group = ensureGroup(inventory, 'ungrouped', 0)
  let addLine: LineReader | undefined = addHostLine
  for (const [index, untrimmed] of text.split('\n').entries()) {
    const [content, line] = [untrimmed.trim(), index + 1]
    if (content === '' || /^[#;]/.test(content)) continue
    const [, name, kind] = SECTION.exec(content) ?? []
    if (name !== undefined) {
      group = ensureGroup(inventory, name, line)
      addLine = kind === 'vars' ? addVariableLine : kind === 'children' ? addChildLine : addHostLine
      if (kind !== 'vars' && !defined.has(group)) {
        defined.add(group)
        // Ansible attaches a child only once it is defined, which determines the order of the hosts.
        for (const { children } of group.parents) {
          children.delete(group)
          children.add(group)
        }
      }
    } else if (isBrokenSection(content)) {
      inventory.errors.push({ line, rule: 'is not [GROUP], [GROUP:vars] or [GROUP:children]' })
      addLine = undefined
    } else {
      const rule = addLine?.(inventory, group, content, line)
      if (rule !== undefined) inventory.errors.push({ line, rule })
    }
    if (isOverLimit(inventory)) return inventory
  }
  for (const { line } of [...inventory.groups.values()].filter((used) => !defined.has(used)))
    inventory.errors.push({ line, rule: 'refers to a group that has no [GROUP] or [GROUP:children] section' })
  return inventory
}

const isBrokenSection = (content: string): boolean =>
  content.startsWith('[') ? content.endsWith(']') || !content.includes(']') : /^[\w:-]+\]$/.test(content)

/** Adds one line of a section to the inventory. Returns the rule that the line breaks, if any. */
type LineReader = (inventory: Inventory, group: Group, content: string, line: number) => string | undefined

const addHostLine: LineReader = (inventory, group, content, line) => {
  const words = shlexSplit(content)
  if (words === undefined) return 'has an unclosed quote, or ends with a backslash'
  const [pattern = '', ...assignments] = words
  if (pattern.includes('=')) return 'has a variable where a host belongs; move it to a [GROUP:vars] section'
  const stray = assignments.findIndex((word) => !word.includes('='))
  if (stray >= 0) return strayWordRule(words.slice(stray))
  const variables = assignments.map((word) => iniVariable(word, line))
  addHostEntry(inventory, group, {
    pattern,
    line,
    variables: new Map(variables.map((one) => [one.name, one])),
  })
  return undefined
}

const strayWordRule = ([before = '', word = '', after = '']: readonly string[]): string => {
  if (word.startsWith(';'))
    return 'has a ; comment, which Ansible accepts only on its own line; write # instead'
  if (/\{[{%]/.test(before)) return UNQUOTED_TEMPLATE
  if (before.endsWith('=') || after.startsWith('=')) return 'has a space next to =; write NAME=VALUE'
  return 'must be one host, followed only by NAME=VALUE; put quotes around a value that contains spaces'
}

const addVariableLine: LineReader = (_inventory, group, content, line) => {
  if (!content.includes('=')) return 'must be NAME=VALUE, because it is in a [GROUP:vars] section'
  const variable = iniVariable(content, line)
  group.variables.set(variable.name, variable)
  return undefined
}

const addChildLine: LineReader = (inventory, group, content, line) => {
  const name = CHILD.exec(content)?.[1]
  if (name === undefined) return 'must be one group name, because it is in a [GROUP:children] section'
  addChildGroup(group, ensureGroup(inventory, name, line))
  return undefined
}

/** Only a Python literal can be followed by a comment. In any other value, Ansible keeps the `#`. */
const LITERAL = /^(?:'([^']*)'|"([^"]*)"|(-?\d+|True|False)|None)\s*(?:#.*)?$/s

const iniVariable = (assignment: string, line: number): Variable => {
  const equals = assignment.indexOf('=')
  const value = assignment.slice(equals + 1).trim()
  const literal = LITERAL.exec(value)
  const text = literal ? (literal[1] ?? literal[2] ?? literal[3] ?? '').replaceAll('\\\\', '\\') : value
  return { name: assignment.slice(0, equals).trim(), text, line }
}

/** Python's `shlex.split(text, comments=True)`. Returns undefined where that raises an error. */
const shlexSplit = (text: string): readonly string[] | undefined => {
  const words: string[] = []
  let word: string | undefined
  let quote = ''
  for (let at = 0; at < text.length; at++) {
    const character = text.charAt(at)
    if (character === '\\' && quote !== "'") {
      const next = text.charAt(++at)
      if (next === '') return undefined
      word = (word ?? '') + (quote === '' || '"\\'.includes(next) ? next : `\\${next}`)
    } else if (character === quote) quote = ''
    else if (quote !== '' || !/[\s#'"]/.test(character)) word = (word ?? '') + character
    else if (character === '#') break
    else if (`'"`.includes(character)) [quote, word] = [character, word ?? '']
    else if (word !== undefined) {
      words.push(word)
      word = undefined
    }
  }
  if (word !== undefined) words.push(word)
  return quote === '' ? words : undefined
}
