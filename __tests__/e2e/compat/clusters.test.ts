import { describe, expect, test } from 'vitest'
import { adopt } from '../support/adopted.js'
import { VERSION } from '../support/lab.js'
import { expectNothingToDo, newClusterInputs, runReleased, THREE, useReleases } from './releases.js'

/** None of these inputs has its default. */
const SETTINGS = {
  'etcd-args': '--heartbeat-interval=200\n--snapshot-count=20000',
  'certificate-mode': 'shared',
  'certificate-sans': 'etcd.example.com',
  'certificate-subject': 'O=example,CN=etcd',
  'wal-dir': '/var/lib/etcd-wal',
  'service-name': 'etcd-main',
  'client-port': '12379',
  'peer-port': '12380',
  'cluster-token': 'main',
  'local-http-listener': 'true',
}

const releases = useReleases()

describe('the current action has nothing to change in a cluster', () => {
  test('that 1.3.0 created, or then upgraded', async () => {
    const inputs = await newClusterInputs(releases.lab, THREE)
    await runReleased(releases, inputs)
    await expectNothingToDo(releases, THREE, inputs)

    const upgraded = { ...inputs, version: VERSION }
    await runReleased(releases, upgraded)
    await expectNothingToDo(releases, THREE, upgraded)
  })

  test('that 1.3.0 created with etcd-args and many other settings', async () => {
    const inputs = { ...(await newClusterInputs(releases.lab, [1])), ...SETTINGS }
    await runReleased(releases, inputs)
    await expectNothingToDo(releases, [1], inputs)
  })

  // kubeasz has its files at the default paths of the action, and kubespray has them elsewhere.
  test.each([
    ['kubeasz', 'upgraded and gave etcd-args', { version: VERSION }],
    ['kubespray', 'gave etcd-args', {}],
  ] as const)('of %s that 1.3.0 adopted, or then %s', async (form, _, change) => {
    const { inputs } = await adopt(releases.lab, form)
    await runReleased(releases, inputs)
    await expectNothingToDo(releases, THREE, inputs)

    const changed = { ...inputs, ...change, 'etcd-args': '--max-txn-ops=200' }
    expect((await runReleased(releases, changed)).outputs['changed']).toBe('true')
    await expectNothingToDo(releases, THREE, changed)
  })
})
