import { mkdtemp, readFile, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type RunResult, start } from '../../../lab/runner.js'
import { brokenSafety } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import type { ClientTls } from '../support/member-gateway.js'
import { failed } from '../support/refusal.js'
import { attend, expectUndisturbed, watch } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { leaveUnusedSpace } from '../support/unused-space.js'
import { startWriter, type Writer } from '../support/writers.js'

const CA_FILE = '/etc/kubernetes/ssl/ca.pem'
/** On a busy machine, a slow answer does not mean that a member is down. */
const PATIENCE = { answerMs: 4000 }
const FINISH = { 'ca-rotation': 'finish' }
/** Printed by a hook that runs only in rolling restarts, once the first member is confirmed. */
const ONE_ROLLED = 'one member is rolled'

let cluster: RunningCluster
let tempDir: string
/** PEM. */
let old = ''
let young = ''
let asked: Readonly<Record<string, string>>

const go = (more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  cluster.go(VERSION, { ...asked, ...more })

/** Kills a run as soon as it has printed `text`. */
const killedAt = async (text: string, more: Readonly<Record<string, string>> = {}): Promise<void> => {
  const inputs = await cluster.inputs(VERSION, { ...asked, 'after-member': `echo ${ONE_ROLLED}`, ...more })
  const started = await start(inputs, { ...cluster.options, post: false })
  await started.sees(text)
  started.signal('SIGKILL')
  expect((await started.done).signal).toBe('SIGKILL')
}

const writes = (name: string, tls: ClientTls): Writer =>
  startWriter({ ...PATIENCE, prefix: `clients/${name}/`, addresses: cluster.addresses, tls, everyMs: 100 })

/** Returns, for each host, the number of CAs in its CA file and the issuer of its certificate. */
const authorities = (): Promise<readonly string[]> =>
  cluster.onAll(
    `n=$(grep -c BEGIN ${CA_FILE}); openssl x509 -in /etc/kubernetes/ssl/etcd.pem -noout -issuer | sed "s/^.*CN *= */$n /"`,
  )

shareUntilFailure(async () => {
  cluster = await runningCluster(3, VERSION)
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-clients-'))
  const { ca } = cluster.lab
  old = await readFile(ca.certFile, 'utf8')
  young = await readFile(ca.ecdsaCertFile, 'utf8')
  asked = { 'ca-cert': young, 'ca-key': await readFile(ca.ecdsaKeyFile, 'utf8') }
  return async () => {
    await rm(tempDir, { recursive: true, force: true })
    await cluster.leave()
  }
})

test('a deploy refuses to finish a CA rotation in one step if a host trusts only the new CA', async () => {
  const place = (pem: string): Promise<string> =>
    cluster.lab.on(1, `echo ${Buffer.from(pem).toString('base64')} | base64 -d >${CA_FILE}`)
  await place(young)
  expect(kindsOf(failed(await go(FINISH)))).toContain('ca-still-in-use')
  await place(old)
})

/**
 * Makes the members trust both CAs, in two runs because the first is killed, without disturbing clients of
 * the old CA. Returns the client certificate that the action issues, with both CAs.
 */
const trustBoth = async (): Promise<ClientTls> => {
  const watched = await watch(
    cluster,
    async () => {
      await killedAt(ONE_ROLLED)
      return go({ 'client-certificates': `backup=${join(tempDir, 'backup')}` })
    },
    PATIENCE,
  )
  // The leader between the two runs is unknown.
  expectUndisturbed('both CAs trusted', { ...watched, leader: -1 })
  const { result } = watched
  expect(result.warnings.join('\n')).toMatch(/pauses .*ca-rotation to finish/)
  // The writers of this test.
  expect(result.log).toMatch(/^Clients connected now.*\n {2}etcd-\S+: 10\.231\.\d+\.1$/m)
  expect(await authorities()).toEqual(cluster.hosts.map(() => expect.stringMatching(/^2 lab \S+$/)))

  const [ca, cert, key] = await Promise.all(
    ['ca.crt', 'client.crt', 'client.key'].map(async (file) => {
      const path = join(tempDir, 'backup', file)
      expect((await stat(path)).mode & 0o777).toBe(0o600)
      return readFile(path, 'utf8')
    }),
  )
  expect(shownLog(result)).not.toContain(key!.split('\n')[2])
  expect(ca).toBe(young + old)
  return { ca: ca!, cert: cert!, key: key! }
}

/** While the rotation is paused, a deploy changes nothing, and health and defrag work with the new CA. */
const expectPause = async (): Promise<void> => {
  const before = await cluster.starts()
  const again = await go()
  passed(again)
  expect(again.outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
  const health = await go({ operation: 'health', 'commit-probe': '3' })
  passed(health)
  expect(health.log).not.toContain('measured with etcdctl')
  await leaveUnusedSpace(cluster.addresses[0]!, cluster.client)
  const defragmented = await go({ operation: 'defrag', 'defrag-threshold': '0% 0MiB' })
  passed(defragmented)
  expect(defragmented.outputs['changed']).toBe('true')
  expect(defragmented.log).not.toContain('write probe uses etcdctl')
  expect(await cluster.starts()).toEqual(before)
}

/** Finishes the rotation under load, with a kill in both steps. The client `issued` must always be served. */
const finishUnderLoad = async (issued: ClientTls): Promise<void> => {
  const [ofOld, ofNew] = [writes('old', cluster.client), writes('new', { ...issued, ca: young })]
  const work = async (): Promise<RunResult> => {
    await killedAt('accepted and confirmed', FINISH)
    const planned = await go({ ...FINISH, operation: 'plan' })
    expect(reportOf(planned).plan?.steps?.slice(1)).toContainEqual(
      expect.objectContaining({ caStep: 'drop' }),
    )
    await killedAt(ONE_ROLLED, { ...FINISH, 'expect-plan': planned.outputs['plan-digest'] ?? '' })
    return go(FINISH)
  }
  const attended = await attend({ addresses: cluster.addresses, client: issued }, work, PATIENCE)
  const [withOld, withNew] = [await ofOld.stop(), await ofNew.stop()]
  passed(attended.result)
  expect(attended.free.failed).toEqual([])
  expect(attended.free.acknowledged.length).toBeGreaterThan(50)
  expect(brokenSafety(attended)).toEqual([])
  // The old client works until its CA is dropped, and the new one once the members have certificates from its
  // CA.
  expect(withOld.acknowledged.length).toBeGreaterThan(0)
  expect(withOld.failed.at(-1)).toMatch(/certificate/i)
  expect(withNew.failed[0]).toMatch(/certificate/i)
  expect(withNew.acknowledged.length).toBeGreaterThan(0)
  expect(await authorities()).toEqual(cluster.hosts.map(() => expect.stringMatching(/^1 lab \S+ ecdsa$/)))
  expect((await go()).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
}

test('a CA rotation pauses and then finishes under load despite killed runs, without disturbing clients that trust both CAs', async () => {
  const issued = await trustBoth()
  await expectPause()
  await finishUnderLoad(issued)
})

test('a rotation pauses with both CAs in ca-cert, and finishes in another ca-dir once Kubernetes shares its CA file', async () => {
  passed(await go(FINISH))
  // The rotation goes back to the first CA.
  const back = { 'ca-cert': old, 'ca-key': await readFile(cluster.lab.ca.keyFile, 'utf8') }
  const withBoth = { ...back, 'ca-cert': old + young }
  passed(await go(withBoth))
  const again = await go(withBoth)
  passed(again)
  expect(again.outputs['changed']).toBe('false')
  expect(again.warnings.join('\n')).toMatch(/pauses.*ca-rotation to finish/)

  await cluster.lab.on(2, 'touch /etc/kubernetes/ssl/kubelet.pem')
  const shared = await cluster.onAll(`cat ${CA_FILE}`)
  const refused = failed(await go({ ...back, ...FINISH }))
  expect(kindsOf(refused)).toEqual(['ca-file-shared'])
  const caDir = /such as (\S+);/.exec(refused.failure)![1]!
  const moved = { ...back, 'ca-dir': caDir }
  expect(kindsOf(failed(await go(moved)))).toContain('layout-with-other-ca')
  passed(await go({ ...moved, ...FINISH }))

  expect(await cluster.onAll(`cat ${CA_FILE}`)).toEqual(shared)
  const inUse = await cluster.onAll(`cd ${caDir} && openssl verify -CAfile ca.pem etcd.pem && cat ca.pem`)
  expect(inUse.map((text) => text.trim())).toEqual(cluster.hosts.map(() => `etcd.pem: OK\n${old.trim()}`))
  expect((await go(moved)).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
})
