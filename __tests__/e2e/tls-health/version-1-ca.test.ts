import { expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { asVersion1, makeCa } from '../../pki/openssl.js'
import { e2eLab, LATEST, resetHosts, VERSION } from '../support/lab.js'
import { succeeded } from '../support/shape.js'

test('a cluster with a self-signed CA of X.509 version 1 is created and upgraded', async () => {
  const lab = await e2eLab()
  await resetHosts(lab)
  onTestFinished(() => resetHosts(lab))
  const { certPem, keyPem } = asVersion1(makeCa())
  for (const version of [VERSION, LATEST[1]]) {
    const inputs = { ...(await lab.inputs([1, 2, 3], version)), 'ca-cert': certPem, 'ca-key': keyPem }
    const { outputs } = succeeded(await run({ ...inputs, soak: '0s' }))
    expect(outputs).toMatchObject({ changed: 'true', healthy: 'true' })
    expect(await lab.on(1, '/opt/kube/bin/etcd --version')).toContain(`etcd Version: ${version}`)
  }
}, 600_000)
