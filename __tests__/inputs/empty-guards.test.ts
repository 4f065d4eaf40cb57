import { describe, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { Failure } from '../../src/failure.js'
import { readInputs } from '../../src/inputs/read.js'
import { collectInputTexts } from '../../src/inputs/source.js'
import { variableOf } from '../../src/inputs/table.js'
import { textOf } from '../workflows/workflow.js'
import { asActionInputs, deploy, now, setIn, type Texts } from './setting.js'

const RECIPIENT = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'
const RESTORE = { operation: 'restore', 'restore-from': 'latest' }
const DOWNLOAD = { operation: 'backup', 'snapshot-download': 'copies' }

interface Invocation {
  readonly env: Texts
  readonly args?: readonly string[]
  /** The only cluster of the cluster file. */
  readonly cluster?: Texts
}

const readFrom = ({ env, args = [], cluster }: Invocation) => {
  const files: Texts = { 'clusters.yml': JSON.stringify({ clusters: { a: cluster } }), empty: '\n' }
  const source = collectInputTexts({
    env,
    commandLine: parseProgramArguments([...args, ...(cluster ? ['--config=clusters.yml'] : [])]),
    plugin: true,
    readFile: (path) => files[path] ?? '',
    where: 'ci',
  })
  return readInputs(source.read, {}, now, source)
}

const problemsOf = (invocation: Invocation): readonly string[] => {
  try {
    readFrom(invocation)
    return []
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    return error.facts.whatInParts?.items ?? [error.message]
  }
}

const variablesFor = (inputs: Texts, prefix?: string): Texts =>
  Object.fromEntries(
    Object.entries({ ...setIn(deploy), ...inputs }).map(([name, text]) => [variableOf(name, prefix), text]),
  )

const action = (inputs: Texts): Invocation => ({ env: asActionInputs({ ...setIn(deploy), ...inputs }) })

/** Returns the variables of the GitLab component's job, in a pipeline where every `$NAME` is unset. */
const gitlab = (inputs: Texts): Invocation => {
  const [spec, jobs] = parseAllDocuments(textOf('templates/etcd-deploy.yml'))
  const declared = (spec!.toJS() as { spec: { inputs: Record<string, { default: string }> } }).spec.inputs
  const [job] = Object.values(
    jobs!.toJS() as Record<string, { variables: Record<string, string | { value: string }> }>,
  )
  const interpolate = (text: string): string =>
    text.replace(/\$\[\[ inputs\.(\S+) ]]/, (_, name: string) => inputs[name] ?? declared[name]!.default)
  const variables = Object.entries(job!.variables).map(([name, value]): [string, string] => [
    name,
    typeof value === 'string' ? interpolate(value).replace(/\$\w+/g, '') : interpolate(value.value),
  ])
  return { env: { ...Object.fromEntries(variables), ...variablesFor({}) } }
}

/** Each guard, a run that it protects, and the value that does without it on purpose. */
const GUARDS: readonly (readonly [guard: string, run: Texts, optOut: string])[] = [
  ['expect-plan', {}, 'none'],
  ['expect-plan', { operation: 'backup', 'snapshot-keep': '1' }, 'none'],
  ['expect-cluster-id', { operation: 'health' }, 'none'],
  ['snapshot-encrypt-to', DOWNLOAD, 'none'],
  ['restore-keys', RESTORE, '(omitted)'],
  ['cluster-state', {}, 'auto'],
  ['cluster-state', { operation: 'plan' }, 'auto'],
  ['stop-after', { operation: 'plan' }, 'none'],
  ['archive-sha256', { version: '3.6.99' }, 'none'],
  ['max-write-gap', { operation: 'restart' }, 'none'],
  ['max-latency', { operation: 'health' }, 'none'],
  ['max-fsync', {}, 'none'],
  ['max-snapshot-age', { operation: 'health' }, 'none'],
]

describe.each(GUARDS)('%s in the run %j', (guard, run, optOut) => {
  const withFlag = (value: string): Invocation => ({ env: variablesFor(run), args: [`--${guard}=${value}`] })
  const refusal = [expect.stringMatching(`^${guard} .*is (given, but )?empty`)]

  it.each<readonly [string, Invocation]>([
    ['an input of the action', action({ ...run, [guard]: '' })],
    ['a blank input of the action', action({ ...run, [guard]: ' \n' })],
    ['a flag', withFlag('')],
    ['a file', withFlag('@empty')],
    ['a variable', { env: variablesFor({ ...run, [guard]: '' }) }],
    ['a setting of the Woodpecker plugin', { env: variablesFor({ ...run, [guard]: '' }, 'PLUGIN_') }],
    [
      'a setting of the Drone plugin',
      { env: { ...variablesFor(run), [`PLUGIN_${guard.toUpperCase()}`]: '' } },
    ],
  ])('is refused if it is empty, as %s', (_, invocation) => expect(problemsOf(invocation)).toEqual(refusal))

  // The component does not expand variables in key prefixes.
  if (guard !== 'restore-keys')
    it('is refused if the GitLab component gets an unset variable', () =>
      expect(problemsOf(gitlab({ ...run, [guard]: '$UNSET' }))).toEqual(refusal))

  it(`is the same if omitted or ${optOut}`, () => {
    const { request: desired } = readFrom({ env: variablesFor(run) })
    const invocations = [action(run), gitlab(run), action({ ...run, [guard]: optOut }), withFlag(optOut)]
    for (const invocation of invocations) expect(readFrom(invocation).request).toEqual(desired)
  })
})

it('the refusal of an empty guard names its variable, the risk and the way to do without it', () => {
  expect(problemsOf({ env: variablesFor({ 'expect-plan': '' }, 'PLUGIN_') })).toEqual([
    'expect-plan (PLUGIN_EXPECT_PLAN) is given, but empty, so any plan would be applied; check the variable or output that it comes from, or set it to none if you want that',
  ])
})

it.each<readonly [string, Texts]>([
  ['snapshot-encrypt-to', { ...DOWNLOAD, 'snapshot-encrypt-to': '[]' }],
  ['snapshot-encrypt-to', { ...DOWNLOAD, 'snapshot-encrypt-to': '[""]' }],
  ['snapshot-encrypt-to', { ...DOWNLOAD, 'snapshot-encrypt-to': `# ${RECIPIENT}` }],
  ['archive-sha256', { version: '3.6.99', 'archive-sha256': ',' }],
])('%s is refused if its list has no item: %j', (guard, inputs) =>
  expect(problemsOf(action(inputs))).toEqual([expect.stringContaining(`${guard} is given, but empty`)]),
)

it.each<readonly [string, Texts]>([
  ['the run only plans', { operation: 'plan', 'expect-plan': '' }],
  ['the operation has no plan', { operation: 'health', 'expect-plan': '' }],
  ['a backup deletes only what every backup does', { operation: 'backup', 'expect-plan': '' }],
  ['no snapshot is downloaded', { operation: 'backup', 'snapshot-encrypt-to': '' }],
  ['the run restarts every member anyway', { operation: 'restart', 'stop-after': '' }],
  ['the run restores nothing', { 'restore-keys': '' }],
  ['the operation creates no cluster', { operation: 'health', 'cluster-state': '', 'stop-after': '' }],
  ['the checksums of the release are built in', { version: '3.6.15', 'archive-sha256': '' }],
])('an empty guard is accepted if %s', (_, inputs) => expect(problemsOf(action(inputs))).toEqual([]))

it('a flag takes precedence over an empty variable', () =>
  expect(problemsOf({ env: variablesFor({ 'expect-plan': '' }), args: ['--expect-plan=none'] })).toEqual([]))

it('none is a key prefix in restore-keys, and never selects a restore of the whole cluster', () =>
  expect(readFrom(action({ ...RESTORE, 'restore-keys': 'none' })).request).toMatchObject({
    operation: 'restore-keys',
    restore: { keys: ['none'] },
  }))

it('a GitLab component that passes no unexpanded values still works', () => {
  const older = Object.entries(gitlab({}).env).filter(([name]) => name.startsWith('ETCD_DEPLOY_'))
  expect(problemsOf({ env: Object.fromEntries(older) })).toEqual([])
})

describe('a guard in the cluster file', () => {
  const cluster = { 'cluster-state': 'existing', 'expect-cluster-id': 'c1', 'stop-after': '1' }
  const all = (text: string): Texts => Object.fromEntries(Object.keys(cluster).map((name) => [name, text]))

  it.each([{}, all('(omitted)'), all('')])('applies to the action with the inputs %j', (inputs) =>
    expect(readFrom({ ...action(inputs), cluster }).request).toMatchObject({
      etcd: { clusterState: 'existing' },
      health: { expectClusterId: 'c1' },
      stopAfter: 1,
    }),
  )

  it('is overridden by none', () => {
    const { request: desired } = readFrom({ ...action({ ...all('none'), 'cluster-state': 'auto' }), cluster })
    expect([desired.health.expectClusterId, desired.stopAfter]).toEqual(['', undefined])
  })

  it('does not excuse an empty input if it protects nothing', () => {
    const invocation = { ...action(all('')), cluster: { ...all('none'), 'cluster-state': 'auto' } }
    expect(problemsOf(invocation)).toHaveLength(3)
  })

  it("is cleared by '', which no variable can have produced", () =>
    expect(problemsOf({ ...action({}), cluster: all('') })).toEqual([]))

  it('is refused if it refers to an empty file', () =>
    expect(problemsOf({ ...action(DOWNLOAD), cluster: { 'snapshot-encrypt-to': '@empty' } })).toEqual([
      expect.stringContaining('clusters.yml:1: snapshot-encrypt-to is given, but empty'),
    ]))
})
