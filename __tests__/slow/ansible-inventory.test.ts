/** Compares the inventory parsers with Ansible's. Install it with: script/lib/tools install ansible-core */
import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { urlHost } from '../../src/cluster/addresses.js'
import { convertInventory } from '../../src/inputs/inventory/inventory.js'
import { findTool } from '../e2e/support/tools.js'
import { fixturePath, fixtureText, LOGINS, loginsIn } from '../inputs/inventory/fixtures.js'

type Listing = Record<string, { hosts?: string[]; children?: string[] }> & {
  _meta: { hostvars: Record<string, Record<string, string | number>> }
}

const ansible = findTool('ansible-core')

const ourLogins = (text: string): readonly string[] => loginsIn(convertInventory(text, () => '').text)

const listedLogins = (listing: Listing): readonly string[] => {
  const groups = new Set(['etcd'])
  for (const group of groups) for (const child of listing[group]?.children ?? []) groups.add(child)
  return [...new Set([...groups].flatMap((group) => listing[group]?.hosts ?? []))].map((name) => {
    const variables = listing._meta.hostvars[name] ?? {}
    const [user, host = name, port] = ['user', 'host', 'port'].map((key) =>
      (variables[`ansible_ssh_${key}`] ?? variables[`ansible_${key}`])?.toString(),
    )
    return `${user ? `${user}@` : ''}${(port ? `${urlHost(host)}:${port}` : host).toLowerCase()}`
  })
}

describe('ansible-inventory', { timeout: 300_000 }, () => {
  it.for(Object.keys(LOGINS))(
    'lists the same hosts as our parser for %s, and its YAML export can be read',
    (name, { skip }) => {
      if ('missing' in ansible) return skip(ansible.missing)
      const list = (...flags: string[]): string =>
        execFileSync(ansible.path, ['-i', fixturePath(name), '--list', ...flags], {
          encoding: 'utf8',
          stdio: ['ignore', 'pipe', 'pipe'],
          env: { ...process.env, LC_ALL: 'C.UTF-8', ANSIBLE_INVENTORY_UNPARSED_FAILED: 'true' },
        })
      const expected = listedLogins(JSON.parse(list()) as Listing)
      expect(ourLogins(fixtureText(name))).toEqual(expected)
      expect(ourLogins(list('--yaml')).toSorted()).toEqual(expected.toSorted())
    },
  )
})
