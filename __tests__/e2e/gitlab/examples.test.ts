/** gitlab-ci-local ignores `hooks`, and waits for no manual job. workflows/safety.test.ts covers both. */
import { beforeAll, beforeEach, expect, test } from 'vitest'
import { stringify } from 'yaml'
import type { Lab } from '../../../lab/lab.js'
import { otherCiBlock } from '../../workflows/other-ci.js'
import { textOf } from '../../workflows/workflow.js'
import { exampleSettings } from '../support/example-settings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { createProject, type FileVariables, whyNoGitLab } from './project.js'

/** Each cluster has one member. */
const HOST_OF = { canary: 1, staging: 2, production: 3 } as const
const NAMES = Object.keys(HOST_OF) as (keyof typeof HOST_OF)[]
const PLANNED = Object.fromEntries(NAMES.map((name) => [`plan: [${name}]`, 'PASS']))
const FLAG = '--snapshot-count=20000'
const obstacle = whyNoGitLab()

let lab: Lab
let keys: Readonly<Record<string, string>>

beforeAll(async () => {
  if (obstacle) return
  lab = await e2eLab(3)
  keys = (await exampleSettings(lab, [1], VERSION)).secrets
})

beforeEach(async ({ skip }) => {
  if (obstacle) return skip(obstacle)
  await resetHosts(lab, Object.values(HOST_OF))
})

const clusterFile = async (more: object = {}): Promise<Record<string, string>> => {
  const clusters = NAMES.map(async (name) => {
    const { described } = await exampleSettings(lab, [HOST_OF[name]], VERSION)
    return [name, { ...described, 'allow-downtime': true, ...more }] as const
  })
  return { 'etcd-clusters.yml': stringify({ clusters: Object.fromEntries(await Promise.all(clusters)) }) }
}

/** Returns the command line of the cluster's running member, or an empty string. */
const etcdOf = (name: keyof typeof HOST_OF): Promise<string> =>
  lab.on(HOST_OF[name], 'pgrep -ax etcd || true')

test('the GitLab example deploys the plan of the default branch, and nothing without a digest or from another branch', async () => {
  const variables: FileVariables = {
    ETCD_DEPLOY_SSH_PRIVATE_KEY: { '*': keys['SSH_PRIVATE_KEY']! },
    ETCD_DEPLOY_CA_KEY: { '*': keys['CA_KEY']! },
  }
  const project = await createProject({
    '.gitlab-ci.yml': otherCiBlock('GitLab').text,
    ...(await clusterFile()),
  })
  // Each job gets its own directory, so the digest can only arrive as an artifact.
  const run = (...jobs: readonly string[]) => project.run(variables, '--shell-isolation', ...jobs)

  const unprotected = await project.run({}, '--shell-isolation')
  expect(unprotected.jobs, unprotected.log).toEqual({ 'etcd-plan': 'FAIL' })
  expect(unprotected.log).toMatch(/variable\s[^]*ETCD_DEPLOY_SSH_PRIVATE_KEY[^]*protected/)

  const unasked = await run()
  expect(unasked.jobs, unasked.log).toEqual({ 'etcd-plan': 'FAIL' })

  const asNew = '--variable=ETCD_DEPLOY_CLUSTER_STATE=new'
  const withoutCaKey = await project.run({ ...variables, ETCD_DEPLOY_CA_KEY: {} }, '--shell-isolation', asNew)
  expect(withoutCaKey.jobs, withoutCaKey.log).toEqual({ 'etcd-plan': 'PASS', 'etcd-deploy': 'FAIL' })
  expect(withoutCaKey.log).toMatch(/ca-key is empty[^]*protected[^]*ETCD_DEPLOY_CA_KEY/)

  const withoutPlan = await run('etcd-deploy')
  expect(withoutPlan.jobs, withoutPlan.log).toEqual({ 'etcd-deploy': 'FAIL' })
  expect(withoutPlan.log).toContain('expect-plan is given, but empty')
  expect(await etcdOf('production')).toBe('')

  const created = await run(asNew)
  expect(created.jobs, created.log).toEqual({ 'etcd-plan': 'PASS', 'etcd-deploy': 'PASS' })
  expect(created.log).not.toContain('but empty')
  const running = await etcdOf('production')
  expect(running).not.toBe('')

  await project.commit('try-something', await clusterFile({ 'etcd-args': FLAG }))
  const onBranch = await run()
  expect(onBranch, onBranch.log).toMatchObject({ passed: true })
  expect(onBranch.jobs).toEqual({})
  expect(await etcdOf('production')).toBe(running)

  await project.commit('main')
  const merged = await run()
  expect(merged.jobs, merged.log).toEqual({ 'etcd-plan': 'PASS', 'etcd-deploy': 'PASS' })
  expect(await etcdOf('production')).toContain(FLAG)
})

test('the GitLab fleet example deploys its plans in waves, but only on the default branch', async () => {
  const inEach = (suffixes: readonly string[], value: string) =>
    Object.fromEntries(NAMES.flatMap((name) => suffixes.map((suffix) => [`etcd-${name}${suffix}`, value])))
  const variables: FileVariables = {
    ETCD_DEPLOY_SSH_PRIVATE_KEY: inEach(['', '-read'], keys['SSH_PRIVATE_KEY']!),
    ETCD_DEPLOY_CA_KEY: inEach([''], keys['CA_KEY']!),
  }
  const project = await createProject({
    '.gitlab-ci.yml': textOf('docs/examples/gitlab/fleet.yml'),
    ...(await clusterFile()),
  })

  const options = ['--manual=approve', `--variable=NEW_CLUSTERS=${NAMES.join(' ')}`]

  await project.commit('try-something')
  const onBranch = await project.run(variables, ...options)
  // gitlab-ci-local ignores the rules of `workflow`, so it still plans here. The overview finds no clusters.
  expect(onBranch.jobs, onBranch.log).toEqual({ ...PLANNED, overview: 'FAIL' })
  expect(await Promise.all(NAMES.map(etcdOf))).toEqual(['', '', ''])

  await project.commit('main')
  const { jobs, log } = await project.run(variables, ...options)
  expect(jobs, log).toEqual({
    ...PLANNED,
    approve: 'PASS',
    'wave-1: [canary]': 'PASS',
    'wave-1: [staging]': 'PASS',
    'wave-2: [production]': 'PASS',
    overview: 'PASS',
  })
  expect(await Promise.all(NAMES.map(etcdOf))).not.toContain('')

  const nightly = await project.run(
    variables,
    '--variable=CI_PIPELINE_SOURCE=schedule',
    '--variable=BACKUP=true',
  )
  const backups = Object.fromEntries(NAMES.map((name) => [`backup: [${name}]`, 'PASS']))
  expect(nightly.jobs, nightly.log).toEqual({ ...PLANNED, ...backups, overview: 'PASS' })
})
