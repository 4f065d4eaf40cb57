import { describe, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { textOf } from '../workflows/workflow.js'
import { deploy, readWith, type Texts } from './setting.js'

const warningsFor = (env: Texts, more: Texts = {}): readonly string[] =>
  readWith({ ...deploy, ...more }, env).warnings.filter((warning) => warning.includes('but empty'))

describe('a guard whose variable is empty', () => {
  it('causes a warning that names the variable and the risk', () => {
    expect(warningsFor({ PLUGIN_EXPECT_PLAN: '' })).toEqual([
      'expect-plan (PLUGIN_EXPECT_PLAN) is given, but empty, so any plan would be applied; if that is what you want, omit it',
    ])
  })

  it.each<readonly [string, string, Texts]>([
    ['PLUGIN_EXPECT-PLAN', '', {}],
    ['ETCD_DEPLOY_EXPECT_PLAN', ' \n', {}],
    ['PLUGIN_EXPECT_CLUSTER_ID', '', { operation: 'health' }],
    ['PLUGIN_SNAPSHOT_ENCRYPT_TO', '', { operation: 'backup', 'snapshot-download': 'copies' }],
    ['ETCD_DEPLOY_RESTORE_KEYS', '', { operation: 'restore', 'restore-from': 'latest' }],
  ])('causes a warning for %s=%j', (variable, value, inputs) => {
    expect(warningsFor({ [variable]: value }, inputs)).toEqual([expect.stringContaining(`(${variable})`)])
  })

  it.each<readonly [string, string, Texts]>([
    ['the run only plans', 'PLUGIN_EXPECT_PLAN', { operation: 'plan' }],
    ['the operation has no plan', 'PLUGIN_EXPECT_PLAN', { operation: 'health' }],
    ['no snapshot is downloaded', 'PLUGIN_SNAPSHOT_ENCRYPT_TO', { operation: 'backup' }],
    [
      'a flag or the cluster file sets it',
      'PLUGIN_EXPECT_CLUSTER_ID',
      { 'expect-cluster-id': 'cdf818194e3a8c32' },
    ],
    ['the runner sets it for an omitted input', 'INPUT_EXPECT-PLAN', {}],
  ])('causes no warning if %s', (_, variable, inputs) => {
    expect(warningsFor({ [variable]: '' }, inputs)).toEqual([])
  })
})

describe('a guard of the GitLab component', () => {
  const [, jobs] = parseAllDocuments(textOf('templates/etcd-deploy.yml'))
  const [job] = Object.values(
    jobs!.toJS() as Record<string, { variables: Record<string, string | { value: string }> }>,
  )

  /** Returns the job's variables for these inputs, in a pipeline where every `$NAME` is unset. */
  const variablesFor = (inputs: Texts): Texts => {
    const interpolate = (text: string): string =>
      text.replace(/\$\[\[ inputs\.(\S+) ]]/, (_, name: string) => inputs[name] ?? '')
    return Object.fromEntries(
      Object.entries(job!.variables).map(([name, value]) => [
        name,
        typeof value === 'string' ? interpolate(value).replace(/\$\w+/g, '') : interpolate(value.value),
      ]),
    )
  }

  it('causes a warning if it is set to a variable that is empty', () => {
    expect(warningsFor(variablesFor({ 'expect-plan': '$DIGEST' }))).toEqual([
      expect.stringContaining('(ETCD_DEPLOY_EXPECT_PLAN)'),
    ])
  })

  it('causes no warning if it is omitted, also with a component that passes no unexpanded values', () => {
    const variables = variablesFor({})
    const older = Object.entries(variables).filter(([name]) => name.startsWith('ETCD_DEPLOY_'))
    expect([warningsFor(variables), warningsFor(Object.fromEntries(older))]).toEqual([[], []])
  })
})
