import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { FormName } from '../../../lab/layouts/lay-out.js'
import { adopt } from '../support/adopted.js'
import { diagnosisOf, lastingCausesIn } from '../support/diagnosis.js'
import { blankHosts, e2eLab } from '../support/lab.js'

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab()
})
afterAll(() => blankHosts(lab))

/** Diagnoses a cluster with authentication on, without a password. `timed` members must report disk speed. */
const expectDiagnosed = async (form: FormName, timed: number): Promise<void> => {
  const cluster = await adopt(lab, form)
  await cluster.etcdctl('put', '/service/shop/leader', 'pg-1')
  await cluster.etcdctl('user', 'add', 'root', '--new-user-password=not given to the action')
  await cluster.etcdctl('auth', 'enable')
  const diagnosis = diagnosisOf(await cluster.succeed('diagnose', { 'ca-cert': '', 'ca-key': '' }))
  expect(diagnosis.prefixes).toContainEqual(
    expect.objectContaining({ prefix: '/service/shop/', keys: 1, liveBytes: 24 }),
  )
  expect(diagnosis.members.filter(({ speed }) => speed)).toHaveLength(timed)
  expect(diagnosis.unchecked.some((text) => text.includes('disk speed'))).toBe(
    timed < diagnosis.members.length,
  )
  // These layouts have insecure settings, which `health` reports too.
  expect(lastingCausesIn(diagnosis).filter((kind) => kind !== 'settings')).toEqual([])
  await cluster.expectFilesUnchanged()
}

test('diagnose reports key prefixes and disk speed of a kubespray cluster, whose metrics are behind TLS', () =>
  expectDiagnosed('kubespray', 3))

test.for<[FormName, number]>([
  ['plain-http', 3],
  ['motley', 3],
  ['auto-tls', 3],
  ['static-pod', 3],
  ['docker', 0],
])(
  'diagnose reports the key prefixes of an adopted %s cluster without changing its files',
  { tags: ['long'] },
  ([form, timed]) => expectDiagnosed(form, timed),
)
