/** The README's first workflow as it is printed, with the secrets that its link describes. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { commandsOf, workflowsOn } from '../../docs/quick-start.js'
import { gitIn } from '../../workflows/git.js'
import type { Context, Workflow } from '../../workflows/workflow.js'
import { missingIn } from '../support/lab.js'
import { DEFAULT_RELEASE, newUser, type User } from './user.js'

const WORKFLOW = workflowsOn('README.md')[0]!
/** The choice that the README asks for in the first run. */
const FIRST_RUN = { 'cluster-state': 'new' }

let user: User

beforeEach(async ({ skip }) => {
  user = await newUser()
  skip(missingIn(user.lab, [DEFAULT_RELEASE]).length > 0, `the lab's mirror lacks ${DEFAULT_RELEASE}`)
  user.useOwnSshKey()
  expect(await user.paste(commandsOf('docs/manual-setup.md'))).toMatchObject({ failed: false })
  gitIn(user.repository)('commit', '--allow-empty', '--message', 'Add the workflow')
})
afterEach(() => user.leave())

const dispatch = (inputs: Context = {}, workflow = WORKFLOW) =>
  user.start(workflow, { name: 'workflow_dispatch', inputs })

const create = async () => {
  const run = await user.checker.check({ healthy: true }, () => dispatch(FIRST_RUN))
  await user.connectApplication()
  return run
}

const writeCaFile = (pem: string): string => `printf %s '${pem}' >/etc/kubernetes/ssl/ca.pem`

test('deploys the default release without a warning, and a second run changes nothing', async () => {
  await user.installHosts()
  expect((await create()).outputs).toMatchObject({ healthy: 'true', version: DEFAULT_RELEASE })
  const again = await user.checker.check({ healthy: true, looks: true }, dispatch)
  expect(again.outputs).toMatchObject({ healthy: 'true', changed: 'false' })
})

test("leaves the CA file of Kubernetes and its node's etcdctl alone, and succeeds with the advised inputs", async () => {
  const kubernetesCa = readFileSync(user.lab.ca.certFile, 'utf8')
  await user.installHosts(`${writeCaFile(kubernetesCa)}\ncp /opt/kube/bin/kubelet /opt/kube/bin/etcdctl`)
  const refused = await user.checker.check({}, () => dispatch(FIRST_RUN))
  expect(refused).toMatchObject({ failed: true, outputs: { changed: 'false' } })

  const advised = [...refused.log.matchAll(/\b(ca-dir|bin-dir) to (\/[\w/-]+)/g)].map(([, name, value]) => [
    name,
    value,
  ])
  const job = WORKFLOW.jobs['deploy']!
  const [step] = job.steps
  const steps = [{ ...step!, with: { ...step!.with, ...(Object.fromEntries(advised) as Context) } }]
  const edited: Workflow = { ...WORKFLOW, jobs: { deploy: { ...job, steps } } }
  await user.checker.check({ healthy: true }, () => dispatch(FIRST_RUN, edited))
})

test('shares a CA file that has the same CA, as on a kubeasz node', async () => {
  await user.installHosts(writeCaFile(readFileSync(join(user.keysDir, 'ca.pem'), 'utf8')))
  expect((await create()).outputs).toMatchObject({ healthy: 'true' })
})

test('repairs a stopped member without resetting the flags that it does not list', async () => {
  await user.installHosts()
  await create()
  const tune = `cd ${user.keysDir}
    etcd-deploy deploy --hosts 192.168.1.1,192.168.1.2,192.168.1.3 --ssh-known-hosts @known_hosts --ca-cert @ca.pem \\
      --ca-key @ca-key.pem --ssh-private-key @etcd-deploy --etcd-args=--auto-compaction-retention=72h --soak 0s`
  const tuned = await user.checker.check({ changesFlags: true }, () => user.paste(tune))
  expect(tuned.failed, tuned.log).toBe(false)
  await user.lab.on(3, 'systemctl stop etcd')
  expect((await user.checker.check({}, dispatch)).outputs).toMatchObject({ healthy: 'true' })
})

test('creates no empty cluster on reinstalled hosts, and points to restore', async () => {
  await user.installHosts()
  await create()
  await user.installHosts()
  const refused = await user.checker.check({}, dispatch)
  expect(refused).toMatchObject({ failed: true, log: expect.stringContaining('restore') as string })
})
