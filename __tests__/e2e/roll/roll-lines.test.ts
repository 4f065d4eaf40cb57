/** @module-tag long */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { e2eLab, LATEST, missingIn } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { expectUndisturbed, watch } from '../support/roll-watch.js'
import { saidOf } from './roll-said.js'

const [V35, V36, V37] = LATEST

const missing = missingIn(await e2eLab(), LATEST)
const why = missing.length > 0 ? ` (skipped: this machine cannot have etcd ${missing.join(', ')})` : ''

describe.skipIf(missing.length > 0)(`three members on the lines of today${why}`, () => {
  let cluster: AtWork
  beforeAll(async () => {
    cluster = await clusterAtWork(3, V35)
  })
  afterAll(() => cluster?.leave())

  const rolled = async (what: string, version: string, more: Readonly<Record<string, string>> = {}) => {
    const watched = await watch(cluster, () => cluster.go(version, more))
    expectUndisturbed(what, watched)
    expect(watched.restarted).toHaveLength(3)
    expect(await cluster.versions()).toEqual(cluster.hosts.map(() => version))
    expect(watched.result.outputs).toMatchObject({ changed: 'true', healthy: 'true', version })
  }

  test(`are upgraded to ${V36}, are reverted where ${V37} dies of what ${V35} left, and get there after a raft snapshot`, async () => {
    await rolled(`${V35} -> ${V36}`, V36)

    const before = await cluster.starts()
    const result = failed(await cluster.go(V37))
    expect(result.log).toMatch(/not start on 3\.7.*raft snapshot/)
    expect(result.failure).toMatch(/unmarshal should never fail/)
    const { member, state, rolled: confirmed, reverted } = saidOf(cluster, result)
    expect([reverted, confirmed]).toEqual([member, []])
    expect(state).toContain(`is healthy with ${V36}`)
    const touched = (await cluster.starts()).filter((at, place) => at !== before[place])
    expect(touched).toHaveLength(1)
    expect(await cluster.versions()).toEqual([V36, V36, V36])

    const flags = { 'etcd-args': '--snapshot-count=100' }
    await rolled('a raft snapshot sooner', V36, flags)
    await rolled(`${V36} -> ${V37}`, V37, flags)
    const again = await cluster.go(V37, flags)
    expect(again.outputs).toMatchObject({ changed: 'false', healthy: 'true' })
    await cluster.expectClean()
  })
})
