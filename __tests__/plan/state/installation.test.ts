import { expect, it } from 'vitest'
import { installationOn, layoutOn } from '../../../src/plan/state/installation.js'
import { afterRun, situation } from '../adopted/plain-cluster.js'
import * as w from '../fixtures.js'

it("describes a member with etcd-deploy's unit, whose CA file also serves its peers", () => {
  const host = w.runningHost(w.members[0]!)
  const { unitText, peerCa, plainPorts, nextStart, foreignBinary } = installationOn(host)
  expect([unitText, peerCa?.pem]).toEqual([host.service.unit!.text, host.files.ca!.text])
  expect([plainPorts, foreignBinary]).toEqual([[], undefined])
  expect(nextStart?.value('name')).toBe(host.member)
  expect(layoutOn(host, w.desired.layout)).toBe(w.desired.layout)
})

it('describes an adopted member with plain HTTP, and the same member as a plan predicts it with TLS', () => {
  const plain = situation({ tls: 'only' })
  const [before, after] = [plain, afterRun(plain)].map(([, { hosts }]) => installationOn(hosts[0]!))
  expect(before).toMatchObject({ plainPorts: ['client', 'peer'], usesPeerPair: false, dropInText: undefined })
  expect([before!.peerCa, before!.acceptsCertificateLogin]).toEqual([undefined, false])
  expect(after).toMatchObject({ plainPorts: [], usesPeerPair: true, unitText: before!.unitText })
  expect(after!.peerCa?.pem).toBe(plain[0].certificates.caPem)
  expect(after!.dropInText).toContain('--peer-cert-file')
})
