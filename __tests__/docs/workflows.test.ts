import { describe, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { readAction } from '../../script/generators/action-tables.js'
import { projectPages, textOf } from './pages.js'

const USES = 'your-org/etcd-deploy@v1'

/** Returns every step in a YAML value that uses this action. */
const stepsOf = (value: unknown): readonly Record<string, unknown>[] => {
  if (Array.isArray(value)) return value.flatMap(stepsOf)
  if (typeof value !== 'object' || value === null) return []
  const map = value as Record<string, unknown>
  const uses = String(map['uses'])
  const own = uses.includes('etcd-deploy') && !uses.includes('/.github/workflows/') ? [map] : []
  return [...own, ...Object.values(map).flatMap(stepsOf)]
}

/** Returns the problems of the steps in a YAML text that use this action. */
const problemsOf = (text: string, inputs: ReadonlySet<string>): readonly string[] => {
  const documents = parseAllDocuments(text)
  if ('empty' in documents) return ['holds nothing']
  return documents.flatMap((document) => [
    ...document.errors.map(({ message }) => message),
    ...stepsOf(document.toJS()).flatMap((step) => {
      const given = Object.keys((step['with'] ?? {}) as object)
      const operation = ((step['with'] ?? {}) as Record<string, unknown>)['operation'] ?? 'deploy'
      const known = given.includes('cluster') ? [...given, 'hosts', 'ca-cert'] : given
      const needed =
        operation === 'deploy'
          ? ['hosts', 'ca-cert', 'ca-key']
          : operation === 'plan'
            ? ['hosts', 'ca-cert']
            : []
      return [
        ...(/^your-org\/etcd-deploy(\/node24)?@v1$/.test(String(step['uses']))
          ? []
          : [`uses ${String(step['uses'])}, not ${USES}`]),
        ...given.filter((name) => !inputs.has(name)).map((name) => `${name} is no input`),
        ...needed.filter((name) => !known.includes(name)).map((name) => `${name} is missing`),
        ...(known.includes('hosts') || given.includes('endpoints') ? [] : ['neither hosts nor endpoints']),
      ]
    }),
  ])
}

const inputs = new Set(Object.keys(readAction(textOf('action.yml')).inputs))

describe('workflows in the documentation', () => {
  const blocks = [...projectPages()].flatMap(([path, page]) =>
    page.blocks.filter(({ language }) => /^ya?ml$/.test(language)).map(({ text }) => [path, text] as const),
  )

  it('are extracted from both READMEs for checking', () => {
    const withAction = blocks.filter(([, text]) => text.includes(USES)).map(([path]) => path)
    expect(withAction).toEqual(expect.arrayContaining(['README.md', 'README.zh-CN.md']))
  })

  it.each(blocks)('%s: parse, and pass valid inputs to this action', (_path, text) => {
    expect(problemsOf(text, inputs)).toEqual([])
  })
})

describe('the checker of documented workflows', () => {
  it.each([
    [
      'an unknown input',
      `- uses: ${USES}\n  with: { operation: health, hosts: a, host: b }`,
      'host is no input',
    ],
    ['a missing input', `- uses: ${USES}\n  with: { hosts: a, ca-cert: b }`, 'ca-key is missing'],
    [
      'a wrong action name',
      '- uses: me/etcd-deploy@v1\n  with: { operation: health, hosts: a }',
      'uses me/etcd-deploy@v1, not',
    ],
    [
      'a step without hosts or endpoints',
      `- uses: ${USES}\n  with: { operation: health }`,
      'neither hosts nor endpoints',
    ],
    ['broken YAML', '- uses: [\n', 'Flow sequence'],
  ])('detects %s', (_name, text, problem) => {
    expect(problemsOf(text, inputs).join()).toContain(problem)
  })
})
