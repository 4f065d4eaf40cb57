import { expect, it } from 'vitest'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import { assumedState } from '../../src/cluster/request.js'
import { renderUnit } from '../../src/etcd/unit/unit.js'
import type { InputTexts } from '../../src/init/types.js'
import { inputsForMembers, otherEtcdServices } from '../../src/init/describe.js'
import { parseForSurvey } from '../../src/init/request.js'
import { checkAuthority } from '../../src/pki/authority.js'
import { issueForRequest, memberCertificateRequest } from '../../src/pki/issue.js'
import { createCa } from '../../src/pki/new-ca.js'
import { bareHost, publicFile } from '../plan/fixtures.js'
import { userKey } from '../ssh/server.js'

const now = new Date()
const ca = await createCa(now)
const { authority } = checkAuthority(ca.certificatePem, ca.privateKeyPem(), now)
const desiredFor = (texts: InputTexts) =>
  assumedState(
    parseForSurvey(
      {
        hosts: '10.0.0.1,10.0.0.2,10.0.0.3',
        'ssh-private-key': userKey,
        'certificate-key': 'ecdsa-p256',
        ...texts,
      },
      {},
    ).request,
  )

/** Derives inputs from hosts that have the units and certificates for `texts`. `edit` changes the units. */
const describeDeployed = async (
  texts: InputTexts,
  edit: (unit: string, index: number) => string = (unit) => unit,
) => {
  const desired = desiredFor(texts)
  const { members, certificates } = desired
  const hosts = members.map(async (member, index): Promise<HostObserved> => {
    const host = bareHost(member)
    const issued = await issueForRequest(
      authority!,
      memberCertificateRequest({ member, members, certificates }),
      {
        days: certificates.days,
        now,
      },
    )
    const placed = (text: string) => ({ ...publicFile(text), path: '' })
    return {
      ...host,
      service: {
        ...host.service,
        unit: publicFile(edit(renderUnit(desired, member, { requiresWal: true }), index)),
      },
      files: {
        ...host.files,
        ca: placed(ca.certificatePem),
        serverCertificate: placed(issued.certificatePem),
      },
    }
  })
  const seen = await Promise.all(hosts)
  const observe = (known: InputTexts) => inputsForMembers(desiredFor(known), seen, { user: 'root', port: 22 })
  // As in init, the second observation uses the addresses that the first one found.
  return observe({ hosts: observe({}).inputs.hosts! })
}

it.each<InputTexts>([
  { hosts: '10.0.0.1\n10.0.0.2 name=b\nfd00::3 ssh=root@10.0.0.3:22' },
  { 'keep-proxy': 'true' },
  { 'keep-proxy': 'false', 'etcd-args': '' },
  { 'etcd-args': '--quota-backend-bytes=4294967296\n--log-level=warn' },
  { 'systemd-settings': 'Environment=GOGC=50\nNice=-5' },
  { 'certificate-days': '3', 'renew-before': '24h' },
])('init recovers the inputs %j from a deployed cluster', async (inputs) => {
  expect(await describeDeployed(inputs)).toMatchObject({ inputs, inexpressibleFacts: [] })
})

it.each([
  ['--config-file=/etc/etcd.yml', 'does not accept --config-file'],
  ['--force-new-cluster=true', 'does not accept'],
  ['--discovery-password=hunter22', 'may contain a secret'],
])('init reports that no input can express the flag %s of an existing member', async (flag, gap) => {
  const found = await describeDeployed({}, (unit) => unit.replace('\nRestart=', () => ` ${flag}\nRestart=`))
  expect(found.inexpressibleFacts.join()).toContain(gap)
  expect(JSON.stringify(found)).not.toContain('hunter22')
})

it('init follows the majority of the members, and reports the one that differs', async () => {
  const found = await describeDeployed({}, (unit, index) =>
    index === 0 ? unit.replace(/UnsetEnvironment.*/, '') : unit,
  )
  expect(found.inputs['keep-proxy']).toBe('false')
  expect(found.inexpressibleFacts).toEqual([
    'etcd-10.0.0.1: keep-proxy differs from that of the other members',
  ])
})

it('init counts an etcd as a service only if systemd started it directly', () => {
  const foreignEtcd = [
    { unit: 'kv.service' },
    { unit: 'ssh.service', byHand: true },
    { unit: 'docker.service', container: 'c' },
    { unit: 'session-1.scope' },
  ].map((etcd) => ({ pid: 7, argv: ['etcd'], ...etcd }))
  expect(
    otherEtcdServices(
      desiredFor({}).members.map((member) => ({ ...bareHost(member), otherRunningEtcds: foreignEtcd })),
    ),
  ).toEqual(['kv'])
})
