import { describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { FAILS_AT_START, START_FAILURE } from '../../../lab/start-failure.js'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { changedSince, reportedFailure } from './reported-failure.js'
import {
  atTurn,
  converges,
  etcdctl,
  goesOn,
  FROM,
  HOSTS,
  mainPids,
  type Rollable,
  rollable,
  servesOn,
} from '../support/roll-faults.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

let cluster: Rollable
let lab: Lab
let base: Record<string, string>

describe('a rolling change stops at the first failure, and leaves the remaining members alone', () => {
  shareUntilFailure(async () => {
    cluster = await rollable()
    lab = cluster.lab
    base = await cluster.inputs(FROM)
  })

  test("rolls back the first member if etcd rejects a flag's value", async () => {
    const before = await mainPids(lab)
    const result = failed(await run({ ...base, ...FAILS_AT_START }))
    const { member, what, why, state, rolled, reverted, untouched } = reportedFailure(cluster, result)
    expect(what).toContain('did not become healthy')
    expect(why).toContain('status 1')
    expect(why).toMatch(START_FAILURE)
    expect(reverted).toBe(member)
    expect(state).toContain(`is healthy with ${FROM}`)
    expect(rolled).toEqual([])
    expect(untouched).toEqual(HOSTS.filter((host) => host !== member))
    expect(await changedSince(lab, before)).toEqual([member])
    expect(result.outputs).toMatchObject({ changed: 'true', 'failed-writes': '0' })
    expect(Number(result.outputs['max-write-gap-ms'])).toBeGreaterThan(0)
    expect(result.log).toMatch(new RegExp(`^ {2}\\| .*${START_FAILURE.source}`, 'm'))
    await servesOn(lab, HOSTS)
    const again = await run(base)
    expect(again.outputs).toMatchObject({ changed: 'false', healthy: 'true' })
  })

  test('rolls back the last member if its binary was corrupted after the upload', async () => {
    const before = await mainPids(lab)
    const inputs = {
      ...(await cluster.inputs(VERSION)),
      'before-member': atTurn(
        lab,
        3,
        (host, command) =>
          `${command} exec ${host} -- sh -c 'truncate -s 1M /opt/kube/bin/.etcd/v${VERSION}-*/etcd'`,
      ),
    }
    const result = failed(await run(inputs))
    const { member, why, state, rolled, reverted, untouched } = reportedFailure(cluster, result)
    expect(why).toMatch(/release \S+ .*has changed since/)
    expect(reverted).toBe(member)
    expect(state).toContain(`is healthy with ${FROM}`)
    expect([rolled.length, untouched]).toEqual([2, []])
    expect(await changedSince(lab, before)).toEqual(HOSTS.filter((host) => host !== member))
    expect(result.outputs['snapshot']).toMatch(/^\/var\/backups\/etcd\/etcd-.*\.db$/)
    await servesOn(lab, HOSTS)
    const next = await goesOn(lab, inputs)
    expect(next.outputs['version']).toBe(VERSION)
  })

  test('stops if someone adds a member meanwhile', { tags: ['long'] }, async () => {
    const before = await mainPids(lab)
    const add = (host: number) =>
      `${etcdctl(lab, host)} member add other --learner --peer-urls=https://${lab.bridge}:2380`
    const inputs = {
      ...(await cluster.inputs(VERSION)),
      'etcd-args': '--heartbeat-interval=120',
      // etcd accepts no new member while one has been connected for less than 5 s.
      'before-member': atTurn(
        lab,
        2,
        (host, command) =>
          `${command} exec ${host} -- timeout 30 sh -c 'until ${add(host)} 2>/dev/null; do sleep 0.3; done'`,
      ),
    }
    const { what, why, rolled, untouched } = reportedFailure(cluster, failed(await run(inputs)))
    expect(what).toContain('was not touched')
    expect(why).toMatch(/is a learner|has never started/)
    expect(rolled).toHaveLength(1)
    expect(await changedSince(lab, before)).toEqual(rolled)
    expect(untouched).toEqual(HOSTS.filter((host) => !rolled.includes(host)))
    await lab.on(
      1,
      `${etcdctl(lab, 1)} member remove $(${etcdctl(lab, 1)} member list | sed -n 's/, unstarted.*//p')`,
    )
    await converges(lab, inputs)
  })
})
