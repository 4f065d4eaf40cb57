import { describe, expect, it } from 'vitest'
import { defragmentEngine, DEFRAGMENT_RULES } from '../../src/engine/defragment.js'
import type { ClusterDriver } from '../../src/engine/driver.js'
import { RENEW_RULES, createRenewalEngine } from '../../src/engine/renew.js'
import { mentioning } from '../plan/findings.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

describe('an unexpected restart of a member right after its change', () => {
  it.each([
    { act: 'defragment', during: 'defragment', engine: defragmentEngine, rules: DEFRAGMENT_RULES },
    {
      act: 'renew',
      during: 'swap',
      engine: createRenewalEngine(() => Promise.resolve()),
      rules: RENEW_RULES,
    },
  ] as const)('stops the $act operation at that member', async ({ act, during, engine, rules }) => {
    const { run, task, calls } = setUp(['good', 'good', 'good'], '')
    // The second member is changed after an observation that queried no host.
    const observe: ClusterDriver['observe'] = async (queryHosts) => {
      const view = await run.driver.observe(queryHosts)
      if (!calls().includes(`${during} etcd-3`)) return view
      const members = view.members.map((member) =>
        member.name === 'etcd-3' ? { ...member, mainPid: member.mainPid + 1 } : member,
      )
      return { ...view, members }
    }
    const { facts, result } = await failureOf(
      engine({ ...task, kind: act }, POLICY, { ...run.driver, observe }, run.signal, rules),
    )
    expect(facts).toMatchObject({ where: 'etcd-3', why: mentioning('has restarted') })
    expect(result).toMatchObject({ rolled: ['etcd-2'], untouched: ['etcd-1'] })
  })
})
