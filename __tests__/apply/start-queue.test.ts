import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { clearStagedOnFailure } from '../../src/apply/apply-stages.js'
import type { ApplyContext } from '../../src/apply/context.js'
import { waitUntilActive } from '../../src/apply/serving.js'
import { newStartQueue, timeToJoin } from '../../src/apply/start-queue.js'
import { siteOf } from '../host/site.js'
import { changed, unit } from '../plan/change/fixtures.js'
import { names } from '../plan/fixtures.js'
import { hostsThat } from './context.fixture.js'

const withFlag = (context: ApplyContext, flag: string): ApplyContext => {
  const change = unit('--name=', `${flag} --name=`)
  return { ...context, observed: changed({ 0: change, 1: change, 2: change }) }
}

describe('members that start together', () => {
  const order = async (flag: string, broken = -1, prepare = withFlag): Promise<string> => {
    const { context, ran } = hostsThat()
    const inTurn = newStartQueue(prepare(context, flag))
    const start = async (index: number): Promise<void> => {
      ran.push('start')
      await nextTurn()
      if (index === broken) throw new Error('no')
    }
    await Promise.allSettled(context.hosts.map(({ site }, index) => inTurn(site, () => start(index))))
    return ran.map((line) => (line === 'start' ? line : 'wait')).join(' ')
  }

  it.each([
    ['--experimental-initial-corrupt-check=true', 'start wait start wait start'],
    ['--experimental-initial-corrupt-check', 'start wait start wait start'],
    ['--feature-gates=A=false,InitialCorruptCheck=true', 'start wait start wait start'],
    ['--experimental-initial-corrupt-check=False', 'start start start'],
    ['--feature-gates=InitialCorruptCheck=false', 'start start start'],
  ])('with the flag %s do so in the order: %s', async (flag, expected) =>
    expect(await order(flag)).toBe(expected),
  )

  it('start one at a time if only one host has a unit with the corruption check, which the others copy', async () => {
    const onFirst = (context: ApplyContext, flag: string) => ({
      ...context,
      observed: changed({ 0: unit('--name=', `${flag} --name=`) }),
    })
    expect(await order('--experimental-initial-corrupt-check', -1, onFirst)).toBe(
      'start wait start wait start',
    )
  })

  it('use the flags that new units inherit from an adopted cluster, as in a restore after a destroy', async () => {
    const inheriting = (context: ApplyContext): ApplyContext => {
      const flags = [
        { name: 'experimental-initial-corrupt-check', value: 'True' },
        { name: 'election-timeout', value: '5000' },
      ]
      const inherited = names.map((member) => ({ member, flags, urls: [], lines: [] }))
      return { ...context, desired: { ...context.desired, etcd: { ...context.desired.etcd, inherited } } }
    }
    expect(await order('', -1, inheriting)).toBe('start wait start wait start')
    expect(timeToJoin(inheriting(hostsThat().context))).toBe(90_000)
  })

  it('continue to start after one of them fails', async () =>
    expect(await order('--experimental-initial-corrupt-check', 0)).toBe('start start wait start'))

  it('get one additional request timeout per peer with the initial corruption check', () => {
    const { context } = hostsThat()
    expect(timeToJoin(context)).toBe(60_000)
    expect(timeToJoin(withFlag(context, '--experimental-initial-corrupt-check'))).toBe(74_000)
  })
})

describe('members with different service names', () => {
  const asking = () => {
    const asked: string[] = []
    const { context } = hostsThat((member, { args = [] }) => {
      if (args[0]?.endsWith(`of-${member}`)) asked.push(member)
      return { stdout: 'ActiveState=active' }
    })
    const cleanupSites = context.cleanupSites.map((site) =>
      siteOf(site, { serviceName: `of-${site.member}` }),
    )
    const hosts = context.hosts.map((host, index) => ({ ...host, site: cleanupSites[index]! }))
    return { asked, context: { ...context, hosts, cleanupSites } }
  }

  it('are each polled under their own service name', async () => {
    const { asked, context } = asking()
    await waitUntilActive(context, () => {})
    expect(asked).toEqual(names)
  })

  it('each have their own staged files removed after a failure', async () => {
    const { asked, context } = asking()
    await expect(clearStagedOnFailure(context, () => Promise.reject(new Error('no')))).rejects.toThrow('no')
    expect(asked).toEqual(names)
  })
})
