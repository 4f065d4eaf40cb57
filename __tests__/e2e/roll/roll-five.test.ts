/** @module-tag long */
import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { OLD, VERSION } from '../support/lab.js'
import { expectUndisturbed, watch } from '../support/roll-watch.js'
import { runningArgv } from '../support/shape.js'

const MIDDLE = '3.5.16'
/** On a busy machine, a slow answer does not mean that a member is down. */
const PATIENCE = { answerMs: 4000 }
const FLAGS = { 'etcd-args': '--snapshot-count=40000' }

let cluster: RunningCluster

/** Applies a rolling change to all five members while clients write. */
const rolled = async (what: string, version: string, more: Readonly<Record<string, string>> = {}) => {
  const watched = await watch(cluster, () => cluster.go(version, more), PATIENCE)
  expectUndisturbed(`5 members, ${what}`, watched)
  expect(watched.restarted).toHaveLength(5)
  expect(await cluster.versions()).toEqual(cluster.hosts.map(() => version))
  expect(watched.result.outputs).toMatchObject({ changed: 'true', healthy: 'true', version })
  return watched
}

describe('five members under writes', () => {
  beforeAll(async () => {
    cluster = await runningCluster(5, OLD)
  })
  afterAll(() => cluster?.leave())

  test('get a minor and a patch upgrade, a new flag and a second trusted CA', async () => {
    const minor = await rolled(`${OLD} -> ${MIDDLE}`, MIDDLE)
    expect(minor.result.log).toMatch(/5 voters, 1 down.*quorum 3/)

    await rolled(`${MIDDLE} -> ${VERSION}`, VERSION)

    const { result } = await rolled('a flag', VERSION, FLAGS)
    expect(result.outputs['snapshot']).toBe('')
    for (const host of cluster.hosts)
      expect(await runningArgv(cluster.lab, host)).toContain(FLAGS['etcd-args'])

    const { certFile, ecdsaCertFile } = cluster.lab.ca
    const bundle = await Promise.all([certFile, ecdsaCertFile].map((file) => readFile(file, 'utf8')))
    await rolled('a CA bundle', VERSION, { ...FLAGS, 'ca-cert': bundle.join('') })
    expect(await cluster.onAll('grep -c BEGIN /etc/kubernetes/ssl/ca.pem')).toEqual(
      cluster.hosts.map(() => '2'),
    )
    await cluster.expectClean()
  })
})
