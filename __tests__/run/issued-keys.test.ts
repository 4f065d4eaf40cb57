import { expect, it } from 'vitest'
import { NOTHING_CHANGED } from '../../src/failure.js'
import type { Stage } from '../../src/plan/stage.js'
import { clientTls } from '../../src/run/certificates/client-tls.js'
import { issuePair, type PairRequest } from '../../src/run/certificates/issue.js'
import { credentialsFor } from '../../src/run/deploy/credentials.js'
import type { Run } from '../../src/run/run.js'
import { ca, deploy, now, otherCa, readWith, type Texts } from '../inputs/setting.js'
import { fileWith } from '../pki/openssl.js'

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
  const { desired, ...inputs } = readWith({ ...deploy, ...texts })
  const run: Partial<Run> = {
    desired,
    inputs,
    startedAt: now,
    signal: new AbortController().signal,
    maskSecret: (secret) => void secrets.push(secret),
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

it("the private key that tests a user's login is masked", async () => {
  const { run, secrets } = startRun({ users: 'app: { read: /app/ }' })
  const logins = { kind: 'logins', items: [{ member: 'etcd-1', reason: '' }] } as Stage
  const [credential] = await credentialsFor(run, [logins], NOTHING_CHANGED)
  expect(secrets).toEqual([credential?.pair?.privateKeyPem()])
})

it('a certificate from ca-sign-command is not used unless it matches the request', async () => {
  const { run } = startRun({ 'ca-key': '', 'ca-sign-command': `cat ${fileWith(otherCa.certPem)}` })
  await expect(issuePair(run, TO_SIGN)).rejects.toThrow('does not match the key of the request')
})

it('no certificate is issued without ca-key and ca-sign-command', async () => {
  const { run } = startRun({ operation: 'plan', 'ca-key': '' })
  await expect(issuePair(run, TO_SIGN)).rejects.toThrow('cannot sign a certificate without the key of the CA')
})
