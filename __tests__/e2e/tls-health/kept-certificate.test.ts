import { expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { fileWith, makeCa, openssl } from '../../pki/openssl.js'
import { reportOf } from '../support/findings.js'
import { e2eLab, OLD, resetHosts, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const HOSTS = [1, 2, 3]
const CERTIFICATE = '/etc/kubernetes/ssl/etcd.pem'

const ca = makeCa()
let lab: Lab
let inputs: Record<string, string>

const inputsFor = async (version: string) => ({
  ...(await lab.inputs(HOSTS, version)),
  'ca-cert': ca.certPem,
  'ca-key': ca.keyPem,
})

/** Signs the certificate of host 3 again, with two oddities that the old release and the CA accept. */
const installOddCertificate = async (): Promise<void> => {
  const extensions = [
    `subjectAltName=IP:${lab.hosts[2]!.address},IP:127.0.0.1,DNS:localhost,email:etcd@old.test`,
    // Go rejects a repeated policy from 1.24 on (crypto/x509/parser.go).
    'certificatePolicies=1.2.3.4,1.2.3.4',
  ]
  const signer = ['-CA', fileWith(ca.certPem), '-CAkey', fileWith(ca.keyPem), '-set_serial', '4711']
  const key = fileWith(await lab.on(3, 'cat /etc/kubernetes/ssl/etcd-key.pem'))
  const request = openssl(['x509', '-x509toreq', '-signkey', key], await lab.on(3, `cat ${CERTIFICATE}`))
  const odd = openssl(
    ['x509', '-req', ...signer, '-days', '365', '-extfile', fileWith(extensions.join('\n'))],
    request,
  )
  await lab.on(3, `echo '${odd}' >${CERTIFICATE}`)
}

/** Returns the etcd processes, certificates and active release of every host. */
const running = (): Promise<readonly string[]> =>
  Promise.all(
    HOSTS.map((host) =>
      lab.on(host, 'pidof etcd; sha256sum /etc/kubernetes/ssl/*.pem; readlink -f /opt/kube/bin/etcd'),
    ),
  )

/** Runs a deploy that must fail at the certificate of host 3 and restart nothing. Returns its failure. */
const rejected = async (change: Record<string, string>): Promise<string> => {
  const before = await running()
  const result = failed(await run({ ...inputs, ...change }))
  expect(await running()).toEqual(before)
  expect(reportOf(result).failed).toMatchObject({
    what: expect.stringMatching(/rejects .*current certificate/),
    where: expect.stringContaining(lab.hosts[2]!.address),
  })
  return result.failure
}

shareUntilFailure(async () => {
  lab = await e2eLab()
  await resetHosts(lab)
  inputs = await inputsFor(OLD)
  passed(await run(inputs))
  await installOddCertificate()
  return () => resetHosts(lab)
})

test('a certificate that only the new CA file rejects stops the run before any restart', async () => {
  const { certPem } = makeCa({
    keyPem: ca.keyPem,
    extensions: [
      'basicConstraints=critical,CA:TRUE',
      'keyUsage=critical,keyCertSign',
      'nameConstraints=critical,excluded;email:old.test',
    ],
  })
  expect(await rejected({ 'ca-cert': certPem })).toContain('with the new ca-cert')
})

test('a certificate that only the new release rejects stops the upgrade before any restart, and the advice works', async () => {
  const upgrade = await inputsFor(VERSION)
  const failure = await rejected(upgrade)
  expect(failure).toContain('x509: invalid certificate policies')
  expect(failure).toContain('another certificate-key')

  const reissued = { 'certificate-key': 'ecdsa-p384' }
  passed(await run({ ...inputs, ...reissued }))
  const upgraded = await run({ ...upgrade, ...reissued }, { env: { RUNNER_DEBUG: '1' } })
  passed(upgraded)
  expect(upgraded.log.match(/accepts .*current certificate, checked/g)).toHaveLength(HOSTS.length)
})
