import { expect, it } from 'vitest'
import { withoutSshAlias } from '../../src/init/aliases.js'
import { inputsForMembers } from '../../src/init/describe.js'
import type { ReadInput } from '../../src/inputs/source.js'
import { findRoute } from '../../src/terminal/ssh-route.js'
import { deploy, readWith } from '../inputs/setting.js'
import { homeWith } from '../terminal/home.js'

const CONFIG = 'Host stage1 stage2 10.0.0.1\n HostName 192.0.2.1\nHost vagrant\n HostName 127.0.0.1\n'

const linesFor = async (hosts: string) => {
  const env = { PATH: process.env['PATH'], HOME: homeWith({ '.ssh/config': CONFIG }).home }
  const around = {
    findRoute: (read: ReadInput) => findRoute(read, env),
    dialog: { print: () => undefined, prompt: undefined },
  }
  const { desired } = readWith({
    ...deploy,
    hosts,
    'allow-even-members': 'true',
    'ssh-host-key-checking': 'accept-new',
  })
  const members = await Promise.all(
    desired.members.map((one) => withoutSshAlias(one, desired.members, around)),
  )
  return inputsForMembers({ ...desired, members }, [], { user: 'root', port: 22 }).inputs.hosts
}

it.each([
  ['stage1 ssh=root@192.0.2.1:22', '192.0.2.1 name=stage1'],
  ['stage1 ssh=bob@192.0.2.1:22 name=one', '192.0.2.1 name=one ssh=bob@192.0.2.1:22'],
])('init resolves the SSH alias in %s to %s', async (hosts, written) =>
  expect(await linesFor(hosts)).toBe(written),
)

it.each([
  ['a DNS name', 'db1.test ssh=root@192.0.2.1:22'],
  ['an IP address', '10.0.0.1 ssh=root@192.0.2.1:22'],
  ['an alias for a local port', 'vagrant ssh=root@127.0.0.1:2222'],
  ['aliases for ports of one gateway', 'stage1 ssh=root@192.0.2.1:2201\nstage2 ssh=root@192.0.2.1:2202'],
])('init does not replace %s with the SSH host', async (_, hosts) =>
  expect(await linesFor(hosts)).toBe(hosts),
)
