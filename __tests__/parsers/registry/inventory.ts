import { convertInventory, isAnsibleInventory } from '../../../src/inputs/inventory/inventory.js'
import { parseList } from '../../../src/inputs/list.js'
import { parseHostLine } from '../../../src/inputs/parse-host.js'
import { fixtureText } from '../../inputs/inventory/fixtures.js'
import { differs, type Parser } from '../parser.js'

const convert = (text: string) => convertInventory(text, () => '')

const read = (text: string): unknown => [isAnsibleInventory(text), convert(text)]

const invariant = (text: string): string | undefined => {
  const result = convert(text)
  // Only the lists of groups quote the inventory, and a mutation can turn any word into a group's name.
  const messages = [...result.errors, ...result.warnings].filter(
    ({ rule }) => !/no group etcd|cycle/.test(rule),
  )
  if (messages.some(({ rule }) => rule.includes('hunter2'))) return 'a message quotes the password'
  if ((result.text === '') === (result.errors.length === 0)) return 'it must give either hosts or faults'
  const { count, values } = parseList(result.text, parseHostLine)
  if (count > result.text.split('\n').length || values.some(({ leaves }) => leaves))
    return 'a value adds or removes a member'
  return differs('on Windows', convert(text.replace(/\r\n?|\n/g, '\r\n')), result)
}

export const INVENTORY: readonly Parser[] = [
  {
    name: 'isAnsibleInventory, convertInventory, parseInventory, parseIniInventory',
    read,
    invariant,
    samples: ['quoting.ini', 'ranges.ini', 'precedence.ini'].map(fixtureText),
    attacks: [
      ['[etcd]\n', 'a x=1\n', ''],
      ['[etcd]\na[1:99] ', 'x=1 ', ''],
      ['[etcd]\na\n[all:vars]\nansible_user=1', ' ', 'x'],
    ],
    share: 0.5,
  },
  {
    name: 'parseYamlInventory',
    read,
    invariant,
    samples: ['nested', 'flow.json'].map(fixtureText),
    attacks: [['etcd:\n hosts:\n', '  a:\n', '']],
    most: 64 * 1024,
    share: 0.2,
  },
]
