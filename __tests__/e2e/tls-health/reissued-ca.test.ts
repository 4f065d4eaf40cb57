/** An adopted cluster whose CA file is older than `ca-cert`. Each test follows the advice of the refusal. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { fileWith, openssl, removeFiles } from '../../pki/openssl.js'
import { HOSTS, onAll } from '../smoke/runs.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { finding, findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab } from '../support/lab.js'

const CA_FILE = '/etc/etcd/pki/ca.crt'

let lab: Lab
let cluster: Adopted

beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
  cluster = await adopt(lab, 'etcdadm')
})
afterAll(async () => {
  removeFiles()
  await blankHosts(lab, HOSTS)
})

const install = (pem: string) => onAll(lab, `echo '${pem}' >${CA_FILE}`)
const caFor = (days: number): string =>
  openssl(['x509', '-signkey', fileWith(cluster.ca.key), '-days', `${days}`], cluster.ca.certificate)

const expectRecovered = async (): Promise<void> => {
  const { outputs, log } = await cluster.succeed('deploy')
  expect(Number(outputs['certificate-days-left'])).toBeGreaterThan(30)
  expect(log).not.toMatch(/CA of the members|CA file changed|not loaded its CA/)
}

test('a CA that expires soon is reported, and replaced without downtime', async () => {
  await install(caFor(5))
  const status = await cluster.succeed('status')
  expect(status.outputs['certificate-days-left']).toBe('4')
  expect(status.log.match(/ 4 d$/gm)).toHaveLength(3)
  expect(status.log).toContain('the CA of the members expires in 4 days')

  const notDue = await cluster.succeed('plan', { 'renew-before': '1d' })
  expect(notDue.outputs['plan-kind']).toBe('none')
  expect(notDue.log).toContain('does not install the reissued one')
  expect(findingsOf(await cluster.refusal('plan'))).toContainEqual(
    finding('adopted-ca-differs', undefined, CA_FILE, 'the restart operation'),
  )

  await install(cluster.ca.certificate)
  await cluster.underWrites(() => cluster.succeed('restart'))
  await expectRecovered()
})

test('an expired CA is reported, and replaced while the members are stopped', async () => {
  await install(caFor(0))
  const health = await cluster.refusal('status')
  expect(health.failure).toMatch(/CA of the members expired at .*run plan/)
  expect(health.outputs['certificate-days-left']).toBe('-1')

  const expired = finding('issuer-not-trusted', undefined, CA_FILE, 'stop etcd on all hosts')
  expect(findingsOf(await cluster.refusal('plan', { layout: 'own' }))).toContainEqual(expired)
  await cluster.stop()
  expect(findingsOf(await cluster.refusal('deploy'))).toContainEqual(expired)

  await install(cluster.ca.certificate)
  await expectRecovered()
})
