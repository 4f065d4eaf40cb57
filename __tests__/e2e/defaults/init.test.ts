/** The README's steps with `init`, whose defaults are all accepted, and then the workflows that it has written. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { blocksOf, workflowsOn } from '../../docs/quick-start.js'
import { LATEST, missingIn } from '../support/lab.js'
import type { Intent } from './checker.js'
import { DEFAULT_RELEASE, HOSTS, newUser, type User } from './user.js'
import type { Event } from './workflow-run.js'

const [INIT = '', CREATE = ''] = blocksOf('README.md', 'sh').filter((text) => text.startsWith('etcd-deploy '))
const [, , NEWER] = LATEST
const HEALTHY: Intent = { healthy: true }
const LOOKS: Intent = { healthy: true, looks: true }

let user: User

const inTerminal = (intent: Intent, commands: string) =>
  user.checker.check(intent, () => user.paste(commands))
const openIssues = (): readonly string[] =>
  user.github.issues.filter(({ state }) => state === 'open').map(({ title }) => title)

const start = (intent: Intent, operation: string, event: Event) =>
  user.checker.check(intent, () => user.start(user.workflowFor(operation), event))

const onSchedule = (intent: Intent, operation: string) => start(intent, operation, { name: 'schedule' })

const followReadme = async (): Promise<void> => {
  await inTerminal(HEALTHY, CREATE)
  await user.connectApplication(join(user.repository, 'production/ca.pem'))
  await user.setUpGitHub()
}

beforeEach(async ({ skip }) => {
  user = await newUser()
  skip(missingIn(user.lab, [DEFAULT_RELEASE]).length > 0, `the lab's mirror lacks ${DEFAULT_RELEASE}`)
  // Every kubeasz node has these two files.
  await user.installHosts(`cp /opt/kube/bin/kubelet /opt/kube/bin/etcdctl
    printf %s '${readFileSync(user.lab.ca.certFile, 'utf8')}' >/etc/kubernetes/ssl/ca.pem`)
  await user.checker.check(HEALTHY, () => user.init(INIT))
  user.useOwnSshKey()
})
afterEach(() => user.leave())

test('the workflows back up and check a healthy cluster unnoticed, and report a stopped member', async () => {
  await followReadme()
  const pushed = await start(LOOKS, 'deploy', { name: 'push' })
  expect(pushed.outputs).toMatchObject({ 'plan-kind': 'none' })
  await onSchedule(LOOKS, 'backup')
  expect((await onSchedule(LOOKS, 'health')).outputs).toMatchObject({ version: DEFAULT_RELEASE })
  expect(user.github.issues).toEqual([])

  await user.lab.on(2, 'systemctl stop etcd')
  await onSchedule({}, 'health')
  expect(openIssues()).toEqual(['etcd production health check failed'])
  expect(await inTerminal({}, 'etcd-deploy deploy')).toMatchObject({ failed: false })
  await onSchedule({}, 'health')
  expect(openIssues()).toEqual([])
})

const mergeUnapproved = (edit: string) => user.mergeUnapproved(edit, (event) => start(LOOKS, 'plan', event))

test('the deploy workflow applies a merged change only after a second person has approved it', async () => {
  await followReadme()
  const approve = await mergeUnapproved('$a\\    etcd-args: --auto-compaction-retention=72h')
  expect(await start({ looks: true }, 'deploy', { name: 'push' })).toMatchObject({ failed: true })
  expect(openIssues()).toEqual(['etcd production deploy failed'])

  approve()
  const applied = await start({ ...HEALTHY, changesFlags: true }, 'deploy', { name: 'push' })
  expect(applied.outputs).toMatchObject({ changed: 'true', healthy: 'true' })
  expect(openIssues()).toEqual([])
})

test("the README's upgrade workflow upgrades only after a second person has approved it", async ({
  skip,
}) => {
  skip(missingIn(user.lab, [NEWER]).length > 0, `the lab's mirror lacks ${NEWER}`)
  await followReadme()
  const approve = await mergeUnapproved(`s/version: .*/version: ${NEWER}/`)
  const upgrade = () => user.start(workflowsOn('README.md').at(-1)!, { name: 'push' })
  expect(await user.checker.check({ looks: true }, upgrade)).toMatchObject({ failed: true })

  approve()
  const upgraded = await user.checker.check({}, upgrade)
  expect(upgraded.outputs, upgraded.log).toMatchObject({ healthy: 'true', version: NEWER })
})

test('no deploy creates an empty cluster on reinstalled hosts, and a restore brings the data back', async () => {
  await followReadme()
  const forgetLaterWrites = user.checker.markBackup()
  await inTerminal(LOOKS, 'etcd-deploy backup --snapshot-download ~/backups')
  await user.installHosts()

  const refusal = { failed: true, log: expect.stringContaining('restore') as string }
  expect(await inTerminal({}, 'etcd-deploy deploy')).toMatchObject(refusal)
  for (const name of ['push', 'workflow_dispatch'] as const)
    expect(await start({}, 'deploy', { name })).toMatchObject(refusal)
  expect(openIssues()).toHaveLength(1)

  forgetLaterWrites()
  const plan = await inTerminal({}, 'etcd-deploy plan-restore --restore-from ~/backups')
  const [confirm = ''] = /--confirm \w+/.exec(plan.log) ?? []
  const restored = await inTerminal({}, `etcd-deploy restore --restore-from ~/backups ${confirm}`)
  expect(restored.failed, restored.log).toBe(false)
  await inTerminal(LOOKS, 'etcd-deploy status')
})

test('a push creates no cluster if the user has skipped the first deploy', async () => {
  await user.setUpGitHub()
  expect(await start({}, 'deploy', { name: 'push' })).toMatchObject({ failed: true })
  for (const host of HOSTS) expect(await user.lab.on(host, 'pgrep -x etcd || :')).toBe('')
})
