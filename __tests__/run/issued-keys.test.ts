import { expect, it } from 'vitest'
import { clientTls } from '../../src/run/certificates/client-tls.js'
import { issuePair, type PairRequest } from '../../src/run/certificates/issue.js'
import type { Run } from '../../src/run/run.js'
import { ca, deploy, now, readWith, type Texts } from '../inputs/setting.js'

const TO_SIGN: PairRequest = {
  holder: { member: 'etcd-1' },
  request: {
    subject: [['CN', 'etcd']],
    sans: { dns: [], ips: [] },
    key: 'ecdsa-p256',
    usages: ['clientAuth'],
  },
}

const startRun = (texts: Texts = {}) => {
  const secrets: string[] = []
  const run: Partial<Run> = {
    inputs: readWith({ ...deploy, ...texts }),
    startedAt: now,
    signal: new AbortController().signal,
    keepSecret: (secret) => void secrets.push(secret),
  }
  return { run: run as Run, secrets }
}

it('the private key of a certificate that ca-key signs is masked', async () => {
  const { run, secrets } = startRun()
  const { privateKeyPem } = await issuePair(run, TO_SIGN)
  expect(secrets).toEqual([privateKeyPem()])
})

it('the private key of a certificate is masked even if ca-sign-command fails', async () => {
  const { run, secrets } = startRun({ 'ca-key': '', 'ca-sign-command': 'false' })
  await expect(issuePair(run, TO_SIGN)).rejects.toThrow('ca-sign-command')
  expect(secrets).toEqual([expect.stringContaining('PRIVATE KEY')])
})

it("the private key of the run's own client certificate is masked", async () => {
  const { run, secrets } = startRun()
  const tls = await clientTls(run, [ca.certPem], [])
  expect(secrets).toEqual([tls?.key])
})
