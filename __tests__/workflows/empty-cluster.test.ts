/** Hosts without data may have lost it, so a workflow creates a cluster only if a person asks for one. */
import { describe, expect, it } from 'vitest'
import {
  calledBy,
  cases,
  changesOf,
  generated,
  isOurs,
  lookup,
  stepsOf,
  subjects,
  triggersOf,
} from './subjects.js'
import { type Context, expand, type Step, type Workflow } from './workflow.js'

interface Field {
  readonly default?: string
  readonly options?: readonly string[]
}

/** A form starts with each field's default, or else its first option. */
const defaultInputs = (trigger: object | null): Context =>
  Object.fromEntries(
    Object.entries((trigger as { inputs?: Record<string, Field> } | null)?.inputs ?? {}).map(
      ([name, field]) => [`inputs.${name}`, field.default ?? field.options?.[0] ?? ''],
    ),
  )

/**
 * The steps that can deploy or plan a deploy. The fleet's drift check approves nothing, and a step that has
 * downloaded a snapshot only restores.
 */
const deploySteps = ({ jobs }: Workflow): readonly Step[] =>
  Object.values(jobs)
    .flatMap(stepsOf)
    .filter((step) => isOurs(step) && step.id !== 'drift')
    .filter((step) => /^(?:deploy$|plan$|\$\{\{)/.test(step.with?.['operation'] ?? 'deploy'))
    .filter((step) => step.with?.['restore-from'] !== 'etcd-backup')

const statesIn = (workflow: Workflow, context: Context): readonly string[] => [
  ...new Set(
    [...deploySteps(workflow), ...Object.values(workflow.jobs).filter(calledBy)].map((user) =>
      expand((user as Step).with?.['cluster-state'] ?? '', lookup(context)),
    ),
  ),
]

const deploying = subjects.filter(({ workflow }) => statesIn(workflow, {}).length > 0)

describe('an empty cluster', () => {
  it.each(cases(deploying))(
    'is neither planned nor created by any event with its defaults: %s',
    (_, { workflow }) => {
      for (const [event, trigger] of Object.entries(triggersOf(workflow)))
        expect(statesIn(workflow, defaultInputs(trigger)), event).toEqual(['existing'])
    },
  )

  const generatedDeploys = generated.filter(({ name }) => name.includes('deploy'))

  it.each(cases(generatedDeploys))(
    'is planned and created if a manual run asks for it: %s',
    (_, { workflow }) => {
      const asked = { 'inputs.cluster-state': 'new' }
      const planned = { 'needs.plan.outputs.kind': 'bootstrap', 'needs.plan.outputs.digest': 'digest' }
      expect(triggersOf(workflow)['workflow_dispatch']).toMatchObject({
        inputs: { 'cluster-state': { options: ['existing', 'new'] } },
      })
      expect(statesIn(workflow, asked)).toEqual(['new'])
      expect(workflow.jobs['plan']!.outputs).toHaveProperty('digest')
      const expected = changesOf(workflow)[0]!.step.with!['expect-plan']!
      expect(expand(expected, lookup({ ...asked, ...planned }))).toBe('digest')
    },
  )

  it.each([
    ['new', 'change', 'digest'],
    ['new', 'bootstrap', ''],
    ['existing', 'bootstrap', 'digest'],
    ['', 'change', 'digest'],
  ])(
    'is the only plan that needs no review: not cluster-state "%s", kind %s, digest "%s"',
    (state, kind, digest) => {
      const values = lookup({
        'inputs.cluster-state': state,
        'needs.plan.outputs.kind': kind,
        'needs.plan.outputs.digest': digest,
      })
      const expected = generatedDeploys
        .filter(({ name }) => name.includes('github-review'))
        .map(({ workflow }) => expand(changesOf(workflow)[0]!.step.with!['expect-plan']!, values))
      expect(expected).toEqual(['pull-request', 'pull-request', 'pull-request'])
    },
  )
})
