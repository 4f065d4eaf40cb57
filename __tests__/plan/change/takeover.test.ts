import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { documentUnit } from '../../e2e/support/document.js'
import { issueForMembers } from '../../pki/issue-for-members.js'
import { authorityOf } from '../../pki/members.js'
import { actsOf, findingsOf, shortly } from '../acts.js'
import { finding } from '../findings.js'
import * as w from '../fixtures.js'
import { changed, planOf } from './fixtures.js'

/** kubeasz's settings, which the inputs can ask for. */
const asTheDocument: Desired = {
  ...w.desired,
  layout: { ...w.desired.layout, serviceUser: 'root' },
  etcd: { ...w.desired.etcd, localHttpListener: true, hardening: false },
  certificates: { ...w.desired.certificates, mode: 'shared' },
}

const unitText = (address: string): string =>
  documentUnit(address, w.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(','))
    .join('\n')
    .replace(/\n--/g, ' \\\n  --')

const shared = await issueForMembers({
  authority: authorityOf(w.testCa, w.now),
  receivers: w.members.slice(0, 1),
  members: w.members,
  certificates: asTheDocument.certificates,
  now: w.now,
})

/** A host as kubeasz's playbook leaves it: run by root, one shared certificate, a readable key. */
const made =
  (index: number) =>
  (host: HostObserved): Partial<HostObserved> => {
    const text = unitText(w.members[index]!.address)
    return {
      userExists: false,
      service: { ...host.service, unit: { ...host.service.unit!, text } },
      process: { ...host.process!, argv: parseExecStart(text)! },
      ...w.files({
        certificate: w.publicFile([...shared.values()][0]!.certificatePem),
        key: w.publicFile(''),
      })(host),
      dataDir: { ...host.dataDir, owner: 'root' },
    }
  }

const observed = changed({ 0: made(0), 1: made(1), 2: made(2) })

const rolls = ['roll 2 unit', 'roll 3 unit', 'roll 1 unit']
const each = (kind: string): readonly string[] => [1, 2, 3].map((number) => `${kind} ${number}`)
const stepsOf = (desired: Desired): readonly string[] =>
  actsOf(planOf(observed, desired)).map((step) => shortly(step).replace('etcd-10.0.0.', ''))

/** The first plan of a takeover by inputs, without `layout: own`. */
describe('a cluster that kubeasz installed', () => {
  it("is restarted once, with six new unit lines, if the inputs match kubeasz's settings", () => {
    expect(stepsOf(asTheDocument)).toEqual([...each('correct'), ...each('staging'), ...rolls])
    const plan = planOf(observed, asTheDocument)
    expect(actsOf(plan)[0]?.reason).toContain('etcd-key.pem has mode 0644, expected 0600')
    expect(actsOf(plan).at(-1)).toMatchObject({ turn: 'last' })
    expect(actsOf(plan).at(-1)?.reason).toBe(
      'its unit differs: [Unit] AssertPathExists: (none) -> /var/lib/etcd/member/wal, TimeoutStartSec: (none) -> infinity, UnsetEnvironment: (none) -> HTTP_PROXY HTTPS_PROXY ALL_PROXY http_proxy https_proxy all_proxy, --client-cert-auth: (none) -> true, ' +
        '--peer-client-cert-auth: (none) -> true, --listen-metrics-urls: (none) -> http://127.0.0.1:2381',
    )
  })

  it('can get the secure defaults while it keeps root as the service user', () => {
    const safe = { ...w.desired, layout: asTheDocument.layout }
    expect(stepsOf(safe)).toEqual([
      ...each('correct'),
      ...[2, 3, 1].map((number) => `certificates ${number}`),
      ...each('staging'),
      ...rolls,
    ])
  })

  it('is refused if another service user is requested', () => {
    const plan = planOf(observed)
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)).toEqual(
      w.names.map((name) => finding('service-user-differs', name, 'root', 'etcd')),
    )
  })
})
