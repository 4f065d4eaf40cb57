import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { textOf, workflowsIn } from './workflow.js'

const workflows = Object.entries(workflowsIn('.github/workflows/'))
/** All files with steps: the workflows and their shared action. */
const paths = [...workflows.map(([path]) => path), '.github/actions/set-up/action.yml']
const jobs = workflows.flatMap(([path, { jobs: all }]) =>
  Object.entries(all).map(([id, job]) => [`${path} ${id}`, job] as const),
)

describe("the project's own workflows", () => {
  it.each(workflows)('%s grants no permissions at the top level', (_, workflow) => {
    expect(workflow.permissions).toEqual({})
  })

  it.each(paths)('%s pins each action by commit, with its version in a comment', (path) => {
    const uses = textOf(path)
      .split('\n')
      .filter((line) => /^\s*(- )?uses: (?!\.\/)/.test(line))
    expect(uses.length).toBeGreaterThan(0)
    for (const line of uses) expect(line).toMatch(/uses: [\w-]+\/[\w/-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/)
  })

  it('pin each action to the same commit everywhere', () => {
    const pins = paths.flatMap(
      (path) => textOf(path).match(/[\w-]+\/[\w-]+(?:\/[\w-]+)?@[0-9a-f]{40}/g) ?? [],
    )
    const commits = pins.map((pin) =>
      [pin.split('/').slice(0, 2).join('/').split('@')[0], pin.split('@')[1]].join(' '),
    )
    expect(new Set(commits).size).toBe(new Set(commits.map((line) => line.split(' ')[0])).size)
  })

  it.each(jobs)('%s has a timeout, and does not persist credentials in the checkout', (_, job) => {
    expect(job['timeout-minutes']).toBeTruthy()
    for (const step of job.steps.filter(({ uses }) => uses?.startsWith('actions/checkout@')))
      expect(step.with?.['persist-credentials']).toBe(false)
  })

  it.each(jobs.filter(([, { steps }]) => steps.some(({ run }) => run?.includes('script/test'))))(
    '%s checks out the full history, which contains the older releases',
    (_, { steps }) => {
      expect(steps.find(({ uses }) => uses?.startsWith('actions/checkout@'))?.with?.['fetch-depth']).toBe(0)
    },
  )

  it('grant write access to contents only to jobs that can require a review or that run no project code', () => {
    const writers = jobs.filter(([, job]) => job.permissions?.['contents'] === 'write')
    expect(writers.map(([name, { environment }]) => [name, environment])).toEqual([
      ['.github/workflows/etcd-releases.yml propose', undefined],
      ['.github/workflows/release.yml publish', 'release'],
    ])
    expect(JSON.stringify(writers[0]?.[1].steps)).not.toMatch(/script\/|\bnp[mx] |\bnode |"\.\//)
  })

  it('let Dependabot wait at least a week before updating a dependency', () => {
    const { updates } = parse(textOf('.github/dependabot.yml')) as {
      updates: readonly {
        readonly 'package-ecosystem': string
        readonly cooldown: { 'default-days': number }
      }[]
    }
    expect(updates.map((update) => update['package-ecosystem'])).toEqual([
      'npm',
      'github-actions',
      'pip',
      'gomod',
    ])
    for (const { cooldown } of updates) expect(cooldown['default-days']).toBeGreaterThanOrEqual(7)
  })
})

interface Form {
  readonly name: string
  readonly description: string
  readonly body: readonly {
    readonly type: string
    readonly id?: string
    readonly attributes: {
      readonly label?: string
      readonly options?: readonly { readonly required?: boolean }[]
    }
    readonly validations?: { readonly required: boolean }
  }[]
}

describe('the bug report form', () => {
  const form = parse(textOf('.github/ISSUE_TEMPLATE/bug.yml')) as Form
  const field = (id: string) => form.body.find((part) => part.id === id)

  it('requires the error message, the versions and the workflow step', () => {
    const required = form.body.filter(({ validations }) => validations?.required).map(({ id }) => id)
    expect(required).toEqual(['failure', 'action', 'etcd', 'system', 'step'])
  })

  it('has a field for the report, and requires a check for secrets', () => {
    expect(field('report')?.type).toBe('textarea')
    expect(field('secrets')?.attributes.options).toEqual([expect.objectContaining({ required: true })])
  })
})
