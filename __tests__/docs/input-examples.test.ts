/** A YAML example of inputs says where it belongs. These tests put it there, and read it as a run would. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { DISCOURAGED_IN_FILE, parseClustersFile } from '../../src/inputs/clusters-file.js'
import { isInputName } from '../../src/inputs/table.js'
import { deploy, problemsIn, type Texts } from '../inputs/setting.js'
import { projectPages } from './pages.js'

const IN_FILE = "# In etcd-clusters.yml, under the cluster's name"
const IN_STEP = '# In the workflow step, under with'
const LOCATIONS: Readonly<Record<string, 'file' | 'step'>> = {
  [IN_FILE]: 'file',
  [IN_STEP]: 'step',
  '# 写在 etcd-clusters.yml 中的集群名称之下': 'file',
}

/** What GitHub replaces each expression of the examples with. */
const EXPRESSIONS: Texts = {
  'runner.temp': '/tmp',
  'secrets.ETCD_PASSWORD': 'root-password',
  'secrets.MIRROR_TOKEN': 'token',
  'secrets.SUDO_PASSWORD': 'sudo-password',
  'needs.plan.outputs.digest': 'a'.repeat(64),
  'vars.SNAPSHOT_ENCRYPT_TO': 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p',
}

/** Replaces /opt/packages, where the examples expect a release archive. */
const packages = mkdtempSync(join(tmpdir(), 'etcd-deploy-packages-'))
writeFileSync(join(packages, 'etcd-v3.6.18-linux-amd64.tar.gz'), 'archive')
afterAll(() => rmSync(packages, { recursive: true }))

interface Reading {
  readonly inputs: Texts
  readonly problems: readonly string[]
}

/** Reads a whole cluster file as the plan of a pull request does, which accepts the least. */
const readFile = (text: string): Reading => {
  const { clusters, problems } = parseClustersFile('etcd-clusters.yml', text, { isPullRequest: true })
  const values = clusters.flatMap((cluster) => [...cluster.values])
  return {
    inputs: Object.fromEntries(values.map(([name, value]) => [name, value.text])),
    problems: [
      ...problems.map(({ input, rule }) => `${input} ${rule}`),
      ...values.filter(([name]) => DISCOURAGED_IN_FILE.has(name)).map(([name]) => `${name} is for one run`),
      ...(text.includes('${{') ? ['GitHub expands no expressions in the file'] : []),
    ],
  }
}

const readStep = (text: string): Reading => {
  const entries = Object.entries(parse(text) as Record<string, unknown>)
  const expand = (value: unknown): string =>
    String(value).replace(/\$\{\{ (.+?) \}\}/g, (all, expression: string) => EXPRESSIONS[expression] ?? all)
  return {
    inputs: Object.fromEntries(entries.map(([name, value]) => [name, expand(value)])),
    problems: entries.flatMap(([name, value]) => [
      ...(isInputName(name) ? [] : [`${name} is no input`]),
      ...(typeof value === 'object' ? [`${name} must be a string in a workflow`] : []),
    ]),
  }
}

const readSection = (section: string): Reading => {
  const place = LOCATIONS[section.split('\n')[0]!]
  if (place === undefined) return { inputs: {}, problems: ['does not say where it belongs'] }
  if (place === 'step') return readStep(section)
  const hosts = /^hosts:/m.test(section) ? '' : `hosts: ${JSON.stringify(deploy['hosts'])}\n`
  return readFile(`clusters:\n  production:\n${`${hosts}${section}`.replace(/^/gm, '    ')}`)
}

/** Returns the secret that a reader would store for the example's users. */
const passwordsFor = (example: string): string =>
  [...example.matchAll(/(\w+): \{ login: password/g)]
    .map(([, user]) => `${user}=secret-of-${user}`)
    .join('\n')

/** Returns the problems of an example, whose sections each begin with the comment that names their place. */
const problemsOf = (example: string): readonly string[] => {
  const indent = /^ */.exec(example)![0]
  const lines = example
    .replaceAll('/opt/packages', packages)
    .split('\n')
    .map((line) => line.slice(indent.length))
  const starts = lines.flatMap((line, at) => (at === 0 || line in LOCATIONS ? [at] : []))
  const readings = starts.map((start, at) => readSection(lines.slice(start, starts[at + 1]).join('\n')))
  const problems = readings.flatMap((reading) => reading.problems)
  if (problems.length > 0) return problems
  const inputs = Object.fromEntries(readings.flatMap((reading) => Object.entries(reading.inputs)))
  return problemsIn({
    ...deploy,
    ...inputs,
    ...('ca-sign-command' in inputs && { 'ca-key': '' }),
    ...('user-passwords' in inputs && { 'user-passwords': passwordsFor(example) }),
  })
}

const examples = [...projectPages()].flatMap(([path, { blocks }]) =>
  blocks
    .filter(({ language }) => language === 'yaml')
    .map(({ text }) => ({ path, text, keys: Object.keys(parse(text) as object) })),
)

describe('YAML examples in the documentation', () => {
  const ofInputs = examples.filter(({ keys }) => keys.some(isInputName))
  const ofFiles = examples.filter(({ keys }) => keys.includes('clusters'))

  it('are extracted for checking', () => {
    expect(ofInputs.map(({ path }) => path)).toContain('docs/settings.md')
    expect(ofFiles.map(({ path }) => path)).toContain('docs/clusters.md')
  })

  it.each(ofInputs)('$path: $keys work where the example says to put them', ({ text }) => {
    expect(problemsOf(text)).toEqual([])
  })

  it.each(ofFiles)('$path: the cluster file is valid', ({ text }) => {
    expect(readFile(text).problems).toEqual([])
  })
})

describe('the checker of YAML examples', () => {
  it.each([
    ['an example without a place', 'prune: true', 'does not say where'],
    ['an input that the file rejects', `${IN_FILE}\nallow-downgrade: true`, 'allow-downgrade'],
    ['an input that the file warns about', `${IN_FILE}\ngone-members: a`, 'is for one run'],
    ['a hook in the file', `${IN_FILE}\nbefore-member: ./drain.sh`, 'before-member'],
    ['an expression in the file', `${IN_FILE}\nssh-user: \${{ vars.USER }}`, 'no expressions'],
    ['a list in a step', `${IN_STEP}\netcd-args: [--max-txn-ops=256]`, 'must be a string'],
    ['an invalid value in a second section', `${IN_FILE}\nprune: true\n${IN_STEP}\nsoak: soon`, 'soak'],
  ])('detects %s', (_what, example, problem) => {
    expect(problemsOf(example).join()).toContain(problem)
  })
})
