import { expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { SSHD_ANEW } from './sshd.js'

// ssh2 2.1.0 rejects the generator of every group in OpenSSH's moduli file.
test('a run connects to a host that allows only the Diffie-Hellman group exchange', async () => {
  const lab = await e2eLab()
  await resetHosts(lab, [1])
  const file = '/etc/ssh/sshd_config.d/00-exchange.conf'
  onTestFinished(async () => void (await lab.on(1, `rm -f ${file} && ${SSHD_ANEW}`)))
  await lab.on(1, `echo 'KexAlgorithms diffie-hellman-group-exchange-sha256' >${file} && ${SSHD_ANEW}`)
  const result = await run({ ...(await lab.inputs([1], VERSION)), operation: 'plan' })
  expect(result.outputs['failure']).toBe('')
})
