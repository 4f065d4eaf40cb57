import { readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { variableOf } from '../../../src/inputs/table.js'
import { withoutInternalFields } from '../../../src/report/publish.js'
import { longUnless } from '../../long.js'
import { asGitlab, bySourcing, type ElsewhereResult, startElsewhere } from '../support/elsewhere.js'
import { fieldsIn } from '../support/json-fields.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { olderAction, RELEASED, releasedSince } from '../support/older-action.js'
import { expectReplayable } from '../support/replay.js'

// One pipeline runs twice on a blank host: with the release that it was written for, and with today's.

const TODAY = resolve(import.meta.dirname, '../../..')
const HOST = 4
const SECRETS = ['ssh-private-key', 'ssh-known-hosts', 'ca-cert', 'ca-key']

type Texts = Readonly<Record<string, string>>

interface Result {
  readonly exitCode: number | null
  readonly outputs: Texts
  readonly report: unknown
}

const asVariables = (inputs: Texts): Texts =>
  Object.fromEntries(SECRETS.map((name) => [variableOf(name), inputs[name] ?? '']))

const withoutSecrets = (inputs: Texts) => Object.entries(inputs).filter(([name]) => !SECRETS.includes(name))

const withResults = async (ended: ElsewhereResult, readOutputs: typeof asGitlab): Promise<Result> => ({
  ...ended,
  outputs: await readOutputs(ended),
  report: JSON.parse(ended.files['report'] ?? 'null'),
})

/** Returns the variables that GitLab makes of a release's component and the inputs of a job. */
const componentVariables = async (release: string, inputs: Texts): Promise<Texts> => {
  const text = await readFile(join(release, 'templates/etcd-deploy.yml'), 'utf8')
  const [{ spec }, jobs] = parseAllDocuments(text).map((document) => document.toJS() as unknown) as [
    { spec: { inputs: Record<string, { default?: string }> } },
    Record<string, { variables: Record<string, string | { value: string }> }>,
  ]
  expect(withoutSecrets(inputs).filter(([name]) => !(name in spec.inputs))).toEqual([])
  const fill = (_: string, name: string) => inputs[name] ?? spec.inputs[name]?.default ?? ''
  return Object.fromEntries(
    Object.entries(Object.values(jobs)[0]!.variables)
      .filter(([name]) => name.startsWith('ETCD_DEPLOY_'))
      .map(([name, value]) => [
        name,
        (typeof value === 'string' ? value : value.value).replace(/\$\[\[ inputs\.(\S+) \]\]/, fill),
      ]),
  )
}

/** How each system runs one job with the release in a folder. */
const SYSTEMS: Readonly<Record<string, (release: string, inputs: Texts) => Promise<Result>>> = {
  workflow: (release, inputs) => run(inputs, { action: join(release, 'action.yml') }),
  'command line': async (release, inputs) => {
    const words = withoutSecrets(inputs).map(([name, text]) => `--${name}=${text}`)
    const bundle = join(release, 'dist/index.js')
    return withResults(await startElsewhere({ bundle, words, env: asVariables(inputs) }), bySourcing)
  },
  'GitLab job': async (release, inputs) => {
    const env = { GITLAB_CI: 'true', ...(await componentVariables(release, inputs)), ...asVariables(inputs) }
    return withResults(await startElsewhere({ bundle: join(release, 'dist/index.js'), env }), asGitlab)
  },
}

/** Runs all jobs on a blank host. Only the job that creates the cluster gets the inputs in `founding`. */
const runPipeline = async (lab: Lab, runJob: (inputs: Texts) => Promise<Result>, founding: Texts = {}) => {
  await resetHosts(lab, [HOST])
  const given = await lab.inputs([HOST], VERSION)
  const job = (more: Texts) =>
    runJob({ ...given, 'cluster-token': 'main', 'allow-downtime': 'true', soak: '0s', ...more })
  const setting = { 'etcd-args': '--snapshot-count=20000' }
  const bootstrap = await job(founding)
  const again = await job({})
  const plan = await job({ ...setting, operation: 'plan' })
  const unapproved = await job({ ...setting, 'expect-plan': 'a'.repeat(64) })
  const approved = await job({ ...setting, 'expect-plan': plan.outputs['plan-digest'] ?? '' })
  const healthy = await job({ operation: 'health' })
  const invalid = await job({ soak: 'soon' })
  await lab.on(HOST, 'systemctl stop etcd')
  const unhealthy = await job({ operation: 'health', 'health-timeout': '1s' })
  return Object.entries({ bootstrap, again, plan, unapproved, approved, healthy, invalid, unhealthy })
}

/** Outputs that hold no time, path or sentence. GitLab's later jobs read a missing one as empty. */
const STEADY = ['healthy', 'changed', 'cluster-id', 'leader', 'version', 'members']

const outcome = ({ exitCode, outputs }: Result, names: readonly string[]) => ({
  exitCode,
  ...Object.fromEntries(names.map((name) => [name, outputs[name] ?? ''])),
})

/** The first 40 digits of a digest identify the work. The others differ between releases. */
const workOf = ({ outputs }: Result): string => (outputs['plan-digest'] ?? '').slice(0, 40)

/** Before 1.0.0, a new cluster's peer port was open to clients. Only equal units give equal digests. */
const OPEN_PEER_PORT = { 'etcd-args': '--peer-cert-allowed-cn=' }

/**
 * A report has this field only if a member's responses happened to arrive together, so two runs can differ.
 * It counts as kept if today's report would publish it.
 */
const TIMING_DEPENDENT = { status: { members: [{ isLatencyUpperBound: true }] } }

const resultsToday = new Map<string, ReadonlyMap<string, Result>>()

/**
 * Runs the pipeline with today's release, once for each system: all older releases are compared with that.
 */
const runToday = async (lab: Lab, system: string): Promise<ReadonlyMap<string, Result>> => {
  const results =
    resultsToday.get(system) ??
    new Map(await runPipeline(lab, (inputs) => SYSTEMS[system]!(TODAY, inputs), OPEN_PEER_PORT))
  resultsToday.set(system, results)
  return results
}

const CASES = RELEASED.flatMap((revision) => Object.keys(SYSTEMS).map((system) => ({ revision, system })))

for (const { revision, system } of CASES) {
  // The report's schema and the digests of plans are promised from the second release on.
  const isPromised = revision !== '0.1.0+69df501'
  const options = longUnless(isPromised && system === 'workflow')

  test(
    `a ${system} written for release ${revision} has the same results with the current action`,
    options,
    async () => {
      const lab = await e2eLab()
      const older = await olderAction(revision)
      onTestFinished(older.remove)
      const founding = releasedSince('1.0.0').includes(revision) ? OPEN_PEER_PORT : {}
      const before = await runPipeline(lab, (inputs) => SYSTEMS[system]!(older.folder, inputs), founding)
      const today = await runToday(lab, system)

      const failed = before.filter(([, { exitCode }]) => exitCode !== 0).map(([job]) => job)
      expect(failed).toEqual(['unapproved', 'invalid', 'unhealthy'])
      const compared = isPromised ? [...STEADY, 'plan-kind'] : STEADY
      for (const [job, then] of before) {
        const now = today.get(job)!
        expect.soft(outcome(now, compared), job).toEqual(outcome(then, compared))
        const emptied = Object.keys(then.outputs).filter((name) => then.outputs[name] && !now.outputs[name])
        expect.soft(emptied, `outputs of ${job}`).toEqual([])
        if (!isPromised) continue
        // Before 1.1.0, digests did not cover the certificates that a bootstrap issues.
        const hasNewDigest = job === 'bootstrap' && !releasedSince('1.1.0').includes(revision)
        expect.soft(workOf(now) === workOf(then), `same work in the digest of ${job}`).toBe(!hasNewDigest)
        expect.soft(now.outputs['plan-digest'] ?? '').toMatch(workOf(then) ? /^[0-9a-f]{64}$/ : /^$/)
        if (['bootstrap', 'plan'].includes(job)) await expectReplayable(JSON.stringify(then.report))
        const fields = new Set([
          ...fieldsIn(now.report),
          ...fieldsIn(withoutInternalFields('Report', TIMING_DEPENDENT)),
        ])
        // Up to 1.2.0, a healthy check warned of a newer etcd release. That is a note, so the list is empty.
        if (job === 'healthy') {
          expect.soft(now.report).toHaveProperty('warnings', [])
          fields.add('.warnings[]')
        }
        const lost = fieldsIn(then.report).filter((field) => !fields.has(field))
        expect.soft(lost, `report of ${job}`).toEqual([])
      }
    },
  )
}
