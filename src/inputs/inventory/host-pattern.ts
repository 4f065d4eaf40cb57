/** Host entries such as `node[01:03]:2222` (ansible/plugins/inventory/__init__.py, expand_hostname_range). */
import { type Group, type Inventory, INVENTORY_LIMITS, type Variables } from './model.js'

/** A piece of a host pattern. Its size is known before any name is built. */
interface Segment {
  readonly size: number
  readonly at: (index: number) => string
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'
const BRACKETS = /(\[[^[\]]*\])/
const RANGE = /^\[(?:(\d*):(\d+)|([a-z]):([a-z]))(?::(\d+))?\]$/i

/** Returns undefined for an invalid range. */
const patternSegment = (text: string): Segment | undefined => {
  if (!/[[\]]/.test(text)) return { size: 1, at: () => text }
  const match = RANGE.exec(text)
  if (!match) return undefined
  const [, from = '', to = '', fromLetter, toLetter, stepText = '1'] = match
  const first = fromLetter ? LETTERS.indexOf(fromLetter) : Number(from)
  const last = toLetter ? LETTERS.indexOf(toLetter) : Number(to)
  const step = Number(stepText)
  const width = /^0\d/.test(from) ? from.length : 0
  if (step === 0 || first > last || (width > 0 && to.length !== width)) return undefined
  const format = (value: number): string =>
    fromLetter ? LETTERS.charAt(value) : String(value).padStart(width, '0')
  return { size: Math.floor((last - first) / step) + 1, at: (index) => format(first + index * step) }
}

/** Splits `HOST:PORT` and `[IPv6]:PORT`. The colons of a range or a bare IPv6 address do not start a port. */
const splitPatternPort = (pattern: string): readonly [host: string, port?: string] => {
  const [, host, port] =
    /^\[(.+)\]:(\d+)$/.exec(pattern) ?? /^((?:[^:[\]]|\[[^\]]*\])+):(\d+)$/.exec(pattern) ?? []
  return host === undefined || port === undefined ? [pattern] : [host, port]
}

interface HostEntry {
  readonly pattern: string
  readonly line: number
  readonly variables: Variables
}

export const addHostEntry = (
  inventory: Inventory,
  group: Group,
  { pattern, line, variables }: HostEntry,
): void => {
  const refuse = (rule: string): void => void inventory.errors.push({ line, rule })
  const { nameLength, entries } = INVENTORY_LIMITS
  if (pattern.length > nameLength) return refuse(`has a host name of more than ${nameLength} characters`)
  const [hostPattern, port] = splitPatternPort(pattern)
  const segments = hostPattern.split(BRACKETS).map(patternSegment)
  if (!segments.every((segment) => segment !== undefined))
    return refuse('has an invalid range; write it like [1:3], [01:10], [a:c] or [1:9:2]')
  inventory.entryCount += segments.reduce((product, { size }) => product * size, 1)
  if (inventory.entryCount > entries)
    return refuse(`exceeds the limit of ${entries} host entries, with ranges expanded`)

  let names = ['']
  for (const { size, at } of segments)
    names = names.flatMap((start) => Array.from({ length: size }, (_, index) => start + at(index)))
  const portVariables: Variables[] = port
    ? [new Map([['ansible_port', { name: 'ansible_port', text: port, line }]])]
    : []
  for (const name of names) {
    // Ansible uses a port after the name only in a host's first entry (inventory/data.py, add_host).
    const host = inventory.hosts.get(name) ?? { name, line, entries: [...portVariables] }
    inventory.hosts.set(name, host)
    if (variables.size > 0) host.entries.push(variables)
    group.hosts.add(host)
  }
}
