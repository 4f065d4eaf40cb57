import { describe, expect, it } from 'vitest'
import { applyStages } from '../../../src/apply/apply-stages.js'
import type { Stage } from '../../../src/plan/stage.js'
import { ALL, answering, onAll, type Script, scriptedHosts } from '../scripted-hosts.fixture.js'

const home = { serviceName: 'etcd', dataDir: '/data', logDir: '', peerUrls: '', clientUrls: '' }
const DISPOSAL = /^(?:delete|rename) the data/

const destroy = (confirm: string, act: 'set-aside' | 'delete', ...scripts: readonly Script[]) => {
  const items = ALL.map((item, index) => ({ ...item, home, act, isOurUnit: index === 0 }))
  const stages: readonly Stage[] = [
    { kind: 'shut-down', items },
    { kind: 'dispose', items },
  ]
  const hosts = scriptedHosts(scripts)
  const desired = { ...hosts.context.desired, destroy: { confirm } as never }
  return { ...hosts, done: applyStages('destroy', stages, { ...hosts.context, desired }) }
}

describe('destroying a cluster', () => {
  it.each([
    ['set-aside', 'rename the data directory'],
    ['delete', 'delete the data'],
  ] as const)('stops all members before the step %s, and removes only its own units', async (act, label) => {
    const { done, ran, argsOf } = destroy('c1', act)
    await done
    expect(ran(/^stop|the data/)).toEqual(onAll('stop and disable the member', label))
    expect(argsOf(DISPOSAL).map((args) => args.slice(-2))).toEqual(
      ['ours', '', ''].map((unit) => [act, unit]),
    )
  })

  it('touches no host without a confirmation', async () => {
    const { done, ran } = destroy('', 'delete')
    await expect(done).rejects.toThrow('not confirmed')
    expect(ran()).toEqual([])
  })

  it('touches no data if one member cannot be stopped', async () => {
    const { done, ran } = destroy('c1', 'delete', answering(/^3 stop/))
    await expect(done).rejects.toThrow('has not touched any data')
    expect(ran(DISPOSAL)).toEqual([])
  })
})
