import { basename } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type Context, evaluate, workflowsIn } from './workflow.js'

const workflows = workflowsIn('.github/workflows/')

/** Returns the jobs that an event starts if all of them pass, each with the Node versions of its matrix. */
const jobsStartedBy = (event: string, context: Context): readonly string[] =>
  Object.entries(workflows).flatMap(([path, { on, jobs }]) => {
    if (!(event in (on as object))) return []
    const values: Record<string, string> = {
      'github.event_name': event,
      'github.ref': 'refs/heads/main',
      ...context,
    }
    const valueOf = (expression: string) =>
      evaluate(
        expression.replace(/^\$\{\{|\}\}$/g, '').replace('failure()', 'false'),
        (name) => values[name] ?? '',
      )
    return Object.entries(jobs).flatMap(([id, { needs = [], if: condition = 'true', strategy }]) => {
      const isReached =
        /always\(|cancelled\(/.test(condition) ||
        [needs].flat().every((need) => values[`needs.${need}.result`] === 'success')
      const runs = isReached && Boolean(valueOf(condition))
      values[`needs.${id}.result`] = runs ? 'success' : 'skipped'
      const node = String(strategy?.matrix['node'] ?? '')
      const versions = node.startsWith('$') ? String(valueOf(node)) : node
      return runs ? [`${basename(path, '.yml')}/${id} ${versions}`.trim()] : []
    })
  })

const DUE = { 'needs.due.outputs.tag': 'v1.0.0' }
const DEPENDABOT = { 'github.actor': 'dependabot[bot]' }
const FULL = { 'vars.FULL_CI': 'true' }
const FULL_CI = ['ci/lint', 'ci/test 20,24,26', 'ci/choose', 'ci/shard']
const SCANS = ['codeql/analyze', 'scorecard/scorecard']

describe.each(['private', 'internal'])('the CI jobs of a %s repository', (visibility) => {
  const started = (event: string, context: Context = {}) =>
    jobsStartedBy(event, { 'github.event.repository.visibility': visibility, ...context })

  it('start only for a push, a pull request or a manual run', () => {
    const events = new Set(Object.values(workflows).flatMap(({ on }) => Object.keys(on as object)))
    const others = [...events].filter(
      (event) => !/^(?:push|pull_request|workflow_(?:call|dispatch))$/.test(event),
    )
    expect(others).toContain('schedule')
    expect(others.flatMap((event) => [...started(event), ...started(event, FULL)])).toEqual([])
    expect(started('pull_request', DEPENDABOT)).toEqual([])
  })

  it('test a change in one job', () => {
    expect(started('pull_request')).toEqual(['ci/test 24'])
    expect(started('push')).toEqual(['ci/test 24', 'release/due'])
  })

  it('test a release on Node 20 and 24', () =>
    expect(started('push', DUE)).toEqual([
      'ci/test 24',
      'release/due',
      'release/test 20,24',
      'release/publish',
    ]))

  it('include the optional jobs that repository variables enable', () => {
    expect(started('pull_request', { ...FULL, ...DEPENDABOT })).toEqual(FULL_CI)
    expect(started('schedule', { 'vars.NIGHTLY_CAMPAIGN': 'true' })).toEqual([
      'campaign/play',
      'campaign/sum',
    ])
    expect(started('schedule', { 'vars.WEEKLY_JOBS': 'true' })).toEqual([
      'ci/test 24',
      'ci/choose',
      'ci/shard',
      'ci/kill-points',
      'ci/virtual',
      'ci/simulation',
      'etcd-releases/compare',
    ])
  })

  it('need no variable for a manual run', () =>
    expect(started('workflow_dispatch')).toEqual([
      'campaign/play',
      'campaign/sum',
      'etcd-releases/compare',
      'release/due',
    ]))
})

it('a public repository runs all tests for a push, and only the scans on a schedule', () => {
  const context = { 'github.event.repository.visibility': 'public', ...DUE }
  expect(jobsStartedBy('push', context)).toEqual(
    expect.arrayContaining([...FULL_CI, ...SCANS, 'release/bench']),
  )
  expect(jobsStartedBy('schedule', context)).toEqual(SCANS)
})
