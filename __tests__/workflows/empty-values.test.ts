/** CI systems pass an unset variable or a dropped output as an empty string. */
import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { newRepository } from '../init/setting.js'
import { deploy, problemsIn, problemsOfStep, setIn } from '../inputs/setting.js'
import { emptyValues, failsJob, isReached } from './empty-values.js'
import {
  environmentOf,
  expand,
  type Job,
  pathOf,
  type Step,
  textOf,
  type Workflow,
  workflowsIn,
} from './workflow.js'

const SAFEGUARDS = ['expect-plan', 'snapshot-encrypt-to']

type Check = readonly [subject: string, isSafe: boolean]

const checkInputs = (step: Step, job: Job): readonly Check[] =>
  Object.entries(step.with ?? {})
    // The fleet's read-only job shares its steps with the jobs that deploy.
    .filter(([input]) => SAFEGUARDS.includes(input) && job.env?.['STAGE'] !== 'read')
    .map(([input, text]) => {
      const inputs = { ...setIn(deploy), 'snapshot-download': 'out', [input]: expand(text, emptyValues(job)) }
      return [input, !isReached(step, job) || problemsOfStep(inputs).some((line) => line.startsWith(input))]
    })

const checkUpload = (step: Step, job: Job): readonly Check[] => {
  if (step.with?.['snapshot-download'] || step.run?.startsWith('rm ')) return []
  const paths = [
    'outputs.snapshot-file',
    ...job.steps.flatMap((each) => each.with?.['snapshot-download'] ?? []),
  ]
  const used = JSON.stringify([step.with, step.env, step.run])
  const matchesOnlyEncrypted = /^[\w-]+\/\*\.age$/.test(step.with?.['path'] ?? '')
  return paths.some((path) => used.includes(path))
    ? [['upload', matchesOnlyEncrypted || !isReached(step, job)]]
    : []
}

/** GitHub runs a job whose environment name is empty without asking any reviewer. */
const checkEnvironment = (job: Job, { jobs }: Workflow): readonly Check[] => {
  const environment = environmentOf(job) ?? ''
  if (!environment.startsWith('${{')) return []
  const first = Object.values(jobs)[0]!
  const guards = first.steps.filter(({ env = {} }) => Object.values(env).includes(environment))
  return [['environment', guards.some((step) => failsJob(step, first))]]
}

const checkWorkflow = (workflow: Workflow): readonly Check[] =>
  Object.values(workflow.jobs)
    .filter((job) => 'steps' in job)
    .flatMap((job) => [
      ...checkEnvironment(job, workflow),
      ...job.steps.flatMap((step) => [...checkInputs(step, job), ...checkUpload(step, job)]),
    ])

/** An empty flag is refused, whereas the component cannot tell an empty input from an omitted one. */
const checkPipeline = (text: string): readonly Check[] => [
  ...[...text.matchAll(/\S*(?:expect.plan|snapshot.encrypt.to)\b.*/gi)].map(([use]): Check => [
    'flag',
    /^--[a-z-]+[ =]"\$\w+"/.test(use),
  ]),
  ...[...text.matchAll(/.*snapshot.download.*/gi)].map(([line]): Check => [
    'download',
    line.includes('--snapshot-encrypt-to'),
  ]),
]

it('no workflow uploads an unencrypted snapshot or skips an approval because a value is empty', async () => {
  const generated = await newRepository().init(['production'])
  const files = [
    ...Object.entries({ ...workflowsIn('docs/examples/'), ...workflowsIn('.github/workflows/') }).map(
      ([path, workflow]) => ({ path, checks: checkWorkflow(workflow) }),
    ),
    ...generated.map(({ text }) => ({ path: 'init', checks: checkWorkflow(parse(text) as Workflow) })),
    ...readdirSync(pathOf('docs/examples/gitlab'))
      .map((name) => `docs/examples/gitlab/${name}`)
      .map((path) => ({ path, checks: checkPipeline(textOf(path)) })),
  ]
  const results = files.flatMap(({ path, checks }) =>
    checks.map(([subject, isSafe]) => ({ name: `${path} ${subject}`, isSafe })),
  )
  expect(results.filter(({ isSafe }) => !isSafe).map(({ name }) => name)).toEqual([])
  expect(results.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      'docs/examples/backup.yml snapshot-encrypt-to',
      'docs/examples/s3.yml upload',
      'docs/examples/gitlab/fleet.yml flag',
      '.github/workflows/fleet.yml environment',
      '.github/workflows/fleet.yml expect-plan',
      '.github/workflows/fleet.yml upload',
      'init expect-plan',
    ]),
  )
})

it.each(SAFEGUARDS)(
  'the error for the placeholder that a workflow passes for an empty %s explains where it comes from',
  (input) => {
    expect(problemsIn({ ...deploy, 'snapshot-download': 'out', [input]: 'missing' })).toEqual([
      expect.stringContaining('is the fallback for an empty value'),
    ])
  },
)
