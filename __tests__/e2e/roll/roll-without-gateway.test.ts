/** @module-tag long */
import { describe, expect, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { etcdctl, FROM, mainPids, rollable, servesOn } from '../support/roll-faults.js'
import { passed } from '../support/shape.js'

const OFF = '--enable-grpc-gateway=false'
const ON = '--enable-grpc-gateway=true'

describe('a cluster whose JSON gateway is disabled', () => {
  test('is changed with etcdctl as the write probe, both when disabling and when enabling the gateway', async () => {
    const { lab, inputs } = await rollable()
    const rolls = async (version: string, flags: string): Promise<RunResult> => {
      const before = await mainPids(lab)
      const leader = await leaderOf()
      const result = await run({ ...(await inputs(version)), 'etcd-args': flags })
      passed(result)
      const rolled = reportOf(result).roll?.rolled
      expect(rolled).toHaveLength(3)
      expect(rolled?.at(-1)).toBe(leader)
      const after = await mainPids(lab)
      expect(after.filter((pid, index) => pid !== before[index])).toHaveLength(3)
      expect(result.outputs['failed-writes']).toBe('0')
      await servesOn(lab, [1, 2, 3])
      return result
    }
    const leaderOf = async (): Promise<string> => {
      const seen = await Promise.all(
        [1, 2, 3].map(async (host) => {
          const said = await lab.on(host, `${etcdctl(lab, host)} endpoint status`)
          return said.split(', ')[4] === 'true' ? `etcd-${lab.hosts[host - 1]!.address}` : ''
        }),
      )
      return seen.join('')
    }
    const off = await rolls(FROM, OFF)
    expect(off.log).toMatch(/write probe uses etcdctl.*inputs disable/)
    const on = await rolls(VERSION, ON)
    expect(on.log).toMatch(/write probe uses etcdctl.*is disabled/)
    const again = await run({ ...(await inputs(VERSION)), 'etcd-args': ON })
    passed(again)
    expect(again.outputs['changed']).toBe('false')
  })
})
