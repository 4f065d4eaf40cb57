import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, vi } from 'vitest'
import { startNewCluster, requireWalOnceActive, prepareHosts } from '../../../src/apply/stages/bootstrap.js'
import type { Site } from '../../../src/host/site.js'
import { names } from '../../plan/fixtures.js'
import { hostsThat } from '../context.fixture.js'

const items = names.map((member) => ({ member, reason: 'all at once' }))

it('a bootstrap does not wait for audit entries to be written to the journal', async () => {
  const { context, ran } = hostsThat()
  const lines: string[] = []
  const audit = ({ member }: { readonly member: { readonly name: string } }): Promise<void> => {
    lines.push(member.name)
    return new Promise(() => undefined)
  }
  await startNewCluster(items, { ...context, audit })
  expect(ran).toHaveLength(names.length)
  expect(lines.sort()).toEqual([...names])
})

it('a bootstrap first starts the member with the lowest peer URL, and waits until it listens', async () => {
  const waits: string[] = []
  const { context, ran } = hostsThat((member, { args = [] }) => {
    if (args[1] !== undefined) waits.push(`${member} ${args[1]}`)
    return {}
  })
  const order = context.hosts.map(({ member }) => member)
  const first = order[1]!
  const hosts = context.hosts.map((host) =>
    host.member === first ? { ...host, member: { ...first, peerUrl: 'https://0.example:2380' } } : host,
  )
  await startNewCluster(items, { ...context, hosts })
  expect(waits).toEqual([`${first.name} ${context.desired.etcd.peerPort}`])
  expect(ran.filter((line) => !line.includes('audit'))[0]).toContain(first.name)
  expect(ran.filter((line) => !line.includes('audit'))).toHaveLength(names.length)
})

it('a bootstrap starts the other members and then fails if the first member cannot be started', async () => {
  const { context, ran } = hostsThat((member) => ({ code: member === names[0] ? 1 : 0 }))
  await expect(startNewCluster(items, context)).rejects.toThrow(names[0])
  expect(ran.filter((line) => !line.includes('audit'))).toHaveLength(names.length)
})

const [first, , last] = names

/** The first member is active, but its unit cannot be written. The last member fails after a few polls. */
const hosts = () => {
  let looks = 0
  return hostsThat((member, { label }) => {
    if (member === first && label.includes('have systemd read it')) return { code: 26, stderr: 'no space' }
    if (!label.startsWith('inspect')) return {}
    const state = member === last ? (++looks > 4 ? 'failed' : 'activating') : 'active'
    return { stdout: `LoadState=loaded\nActiveState=${state}\nSubState=x\nResult=exit-code\nMainPID=7\n` }
  })
}

it('a bootstrap reports a unit whose WAL assertion could not be added, even if another member fails', async () => {
  const { said, context } = hosts()
  const items = names.map((member) => ({ member, reason: '' }))
  await expect(requireWalOnceActive(items, context)).rejects.toThrow(
    `${last} (root@host:22): etcd did not start`,
  )
  expect(said.join('\n')).toContain(`${first}: its unit does not yet check that the data exists: `)
})

it("a bootstrap adds the WAL assertion to an active member's unit without waiting for a slow host", async () => {
  const { context, ran } = hostsThat(() => ({ stdout: 'ActiveState=active' }))
  const isGuarded = () => ran.some((line) => line.startsWith(`${first}: write`))
  const slow = (site: Site): Site => ({
    ...site,
    run: (command) => vi.waitUntil(isGuarded).then(() => site.run(command)),
  })
  const hosts = context.hosts.map((host) =>
    host.member.name === last ? { ...host, site: slow(host.site) } : host,
  )
  await requireWalOnceActive(items, { ...context, hosts })
  expect(ran.filter((line) => line.includes(': write'))).toHaveLength(names.length)
})

it('a bootstrap adds the WAL assertion to the other units before it fails for a lost host', async () => {
  const { context, ran } = hostsThat(() => ({ stdout: 'ActiveState=active' }))
  const run = (site: Site): Site['run'] =>
    site.member === first
      ? () => Promise.reject(new Error('lost'))
      : (command) => sleep(20).then(() => site.run(command))
  const hosts = context.hosts.map((host) => ({ ...host, site: { ...host.site, run: run(host.site) } }))
  await expect(requireWalOnceActive(items, { ...context, hosts })).rejects.toThrow('lost')
  expect(ran.filter((line) => line.includes(': write'))).toHaveLength(names.length - 1)
})

const ASKED = 'check how fast its disk is'

describe('the host of a new member', () => {
  it('gets no unit if its disk is too slow, so that the next run measures again', async () => {
    const written = async (seconds: string) => {
      const { context, ran } = hostsThat((_, { label }) =>
        label === ASKED ? { stdout: `8192 bytes (8.2 kB, 8.0 KiB) copied, ${seconds} s, 1 MB/s\n` } : {},
      )
      const [{ member }] = context.hosts as [(typeof context.hosts)[0]]
      const items = (['make-directories', 'write-unit'] as const).map((act) => ({ member: member.name, act }))
      const failure = await prepareHosts(items, {
        ...context,
        desired: { ...context.desired, maxFsyncMs: 5 },
      }).then(
        () => '',
        (error: Error) => error.message,
      )
      return { failure, last: ran.filter((line) => !line.includes('audit')).at(-1) }
    }
    const slow = await written('0.03')
    expect(slow.failure).toContain('max-fsync is 5 ms')
    expect(slow.last).toContain(ASKED)
    const quick = await written('0.0004')
    expect(quick.failure).toBe('')
    expect(quick.last).not.toContain(ASKED)
  })
})
