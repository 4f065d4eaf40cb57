import { describe, expect, it } from 'vitest'
import { textOf, workflowsIn } from './workflow.js'

const workflows = Object.entries(workflowsIn('.github/workflows/'))
/** All files with steps: the workflows and their shared action. */
const paths = [...workflows.map(([path]) => path), '.github/actions/set-up/action.yml']
const jobs = workflows.flatMap(([path, { jobs: all }]) =>
  Object.entries(all).map(([id, job]) => [`${path} ${id}`, job] as const),
)

describe("the project's own workflows", () => {
  // The reusable workflow runs only with a caller's token. fleet.test.ts checks its permissions.
  const triggered = workflows.filter(([, { on }]) => Object.keys(on as object).join() !== 'workflow_call')

  it.each(triggered)('%s grants no permissions at the top level', (_, workflow) => {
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
})
