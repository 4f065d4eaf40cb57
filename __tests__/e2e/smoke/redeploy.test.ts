/**
 * `deploy` on an existing cluster: renewal, rollback and repair. It runs beside life.test.ts, in the second
 * lab.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { FAILS_AT_START } from '../../../lab/start-failure.js'
import { run } from '../../../lab/runner.js'
import { BOT, TOKEN } from '../../forge/github-server.js'
import { HEAD, MERGE, PULL, releasedComment, startJob } from '../../forge/job.fixture.js'
import { finding, findingsOf, kindsOf, reportOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { turnsIn } from '../support/readable-log.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'
import { commandLines, expectNothingLeft, expectThreeVoters, memberIds, pids, WIPE } from './members.js'
import { BASE_INPUTS, initCluster, type OwnCluster, release } from './own-cluster.js'
import { changingNothing, expectNoSecretIn, HOSTS, onAll } from './runs.js'
import { servedCertificates } from './served.js'
import { story } from './story.js'

let lab: Lab
let tempDir: string
let cluster: OwnCluster

beforeAll(async () => {
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-redeploy-'))
  const blank = await e2eLab(HOSTS.length)
  await blankHosts(blank, HOSTS)
  cluster = await initCluster(blank, tempDir, { ...release(blank, VERSION), ...BASE_INPUTS })
  lab = cluster.lab
  passed(await cluster.go('deploy'))
})
afterAll(() => rm(tempDir, { recursive: true, force: true }))

const step = story()

step('certificates are renewed without a restart', async () => {
  // The renewal replaces the keys that this looks for.
  await expectNoSecretIn(lab, cluster.published)
  const before = await pids(lab)
  cluster.edit({ 'certificate-sans': 'etcd.example.com' })
  const renewed = await cluster.underWrites(() => cluster.go('deploy'))
  passed(renewed)
  for (const key of await onAll(lab, `sed -n 2p ${BASE_INPUTS['ca-dir']}/etcd-key.pem`))
    expect(renewed.masked).toContain(key.trim())
  for (const { subjectAltName } of await servedCertificates(cluster.addresses, cluster.client))
    expect(subjectAltName).toContain('DNS:etcd.example.com')
  expect(await pids(lab)).toEqual(before)
})

step("a deploy refuses other work than the plan that a pull request's reviewer approved", async () => {
  const { github, env } = await startJob()
  const { outputs } = await cluster.go('plan', { 'certificate-sans': 'approved.example.com' })
  const inputs = { ...cluster.inputs(), 'github-token': TOKEN, 'certificate-sans': 'other.example.com' }
  github.pulls.push({ number: PULL, author: 'ada', head: HEAD, commit: MERGE })
  github.permissions = { bob: 'write' }
  const config = join(tempDir, 'etcd-clusters.yml')
  github.addComment(PULL, BOT, releasedComment(HEAD, outputs['plan-digest']!).replace('production', 'main'))
  github.addReview('bob', 'APPROVED', HEAD)
  const options = { env: { ...cluster.options.env, ...env } }
  const result = await changingNothing(lab, () =>
    run({ ...inputs, config, 'expect-plan': 'pull-request' }, options),
  )
  expect(shownLog(result)).toContain('bob approved the plan')
  expect(kindsOf(failed(result))).toEqual(['plan-not-approved'])
})

step('a flag that etcd rejects is rolled back on the first member, and reaches no other', async () => {
  const units = () => onAll(lab, 'systemctl cat etcd')
  const [pidsBefore, unitsBefore] = await Promise.all([pids(lab), units()])
  const result = failed(await cluster.underWrites(() => cluster.go('deploy', FAILS_AT_START)))
  const restarted = (await pids(lab)).flatMap((pid, at) =>
    pid === pidsBefore[at] ? [] : cluster.name(at + 1),
  )
  expect(restarted, shownLog(result)).toHaveLength(1)
  expect(reportOf(result).roll).toMatchObject({ rolled: [], reverted: restarted[0] })
  expect(turnsIn(result)[0]?.said).toMatch(
    /^stopped at .* not seen healthy, rolled back at .* seen healthy at /,
  )
  expect(await units()).toEqual(unitsBefore)
  await expectNothingLeft(lab)
})

step('a rolling change whose runner is killed is finished by the next run', async () => {
  const flag = '--snapshot-count=20000'
  const haveFlag = async () => (await commandLines(lab)).filter((line) => line.includes(flag)).length
  cluster.edit({ 'etcd-args': flag })
  await cluster.underWrites(async () => {
    // At this point the second member has its new unit, and its rollback timer is set.
    const point = { command: 'restart etcd', turn: 2, act: killing({ fate: 'drop' }) }
    const gates = await openGates(lab, HOSTS)
    const options = { ...cluster.options, post: false }
    const killed = await disturbed(gates, cluster.inputs(), point, options).finally(() => gates.close())
    cluster.published.push(killed.log)
    expect([killed.signal, await haveFlag()], shownLog(killed)).toEqual(['SIGKILL', 1])
    passed(await cluster.go('deploy'))
  })
  expect(await haveFlag()).toBe(HOSTS.length)
  await expectNothingLeft(lab)
})

step('a member whose data is wiped is replaced, once its host reaches the others', async () => {
  const [first, second, third] = await memberIds(cluster)
  await lab.on(3, `${WIPE}; ip route add blackhole ${cluster.addresses[1]}`)
  const refused = await cluster.go('plan')
  expect(findingsOf(refused)).toContainEqual(finding('peer-unreachable', cluster.name(3), cluster.name(2)))
  await lab.on(3, 'ip route flush type blackhole')
  passed(await cluster.underWrites(() => cluster.go('deploy'), [1, 2]))
  expect(await memberIds(cluster)).toEqual([first, second, expect.not.stringMatching(`^${third}$`)])
  await expectThreeVoters(cluster)
})

step('a stopped cluster is unhealthy, and deploy starts it', async () => {
  const before = await memberIds(cluster)
  // A leader would wait for seconds to transfer leadership to a member that is stopping too.
  await onAll(lab, 'systemctl kill -s KILL etcd; systemctl stop etcd')
  const health = failed(await changingNothing(lab, () => cluster.go('health')))
  expect(kindsOf(health)).toContain('down')
  passed(await cluster.go('deploy'))
  expect(await memberIds(cluster)).toEqual(before)
  await cluster.expectNoWriteLost()
})

step('no run has leaked a secret', () => expectNoSecretIn(lab, cluster.published))
