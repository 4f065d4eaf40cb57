import { readFileSync } from 'node:fs'
import { Ajv } from 'ajv'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { FILE_KEYS, parseClustersFile } from '../../src/inputs/clusters-file.js'
import { choicesOf } from '../../src/inputs/table.js'
import { deploy, problemsIn } from '../inputs/setting.js'

const schema = JSON.parse(readFileSync('docs/clusters.schema.json', 'utf8')) as object
const validate = new Ajv({ allowUnionTypes: true }).compile(schema)

describe('the schema of etcd-clusters.yml', () => {
  const [, example = ''] = /```yaml\n([^]*?)```/.exec(readFileSync('docs/clusters.md', 'utf8')) ?? []

  it.each<readonly [boolean, string]>([
    [true, example],
    [true, 'x-a: &a [--pre-vote]\nclusters: { a: { version: 3.6, ssh-port: 22, etcd-args: [*a, --b] } }'],
    [true, "defaults: { canary: false, wave: 2 }\nclusters: { a: { canary: '', snapshot: always } }"],
    [false, 'defaults: {}'],
    [false, 'clusters: {}'],
    [false, 'clusters: { a b: {} }'],
    [false, 'soak: 1s\nclusters: { a: {} }'],
    ...['sok: 1s', 'ca-key: a', 'confirm: a', 'wave: 0', 'soak: ~', 'hosts: { a: b }'].map(
      (line) => [false, `clusters: { a: { ${line} } }`] as const,
    ),
  ])('and the parser both give valid=%s for the file %j', (isValid, text) => {
    expect([validate(parse(text)), parseClustersFile('f', text).problems.length === 0]).toEqual([
      isValid,
      isValid,
    ])
  })

  it('lists the allowed values of exactly the inputs that are enumerations', () => {
    const restore = { ...deploy, operation: 'restore', 'restore-from': 'latest' }
    const offered = FILE_KEYS.flatMap((name) => {
      const problems = problemsIn({ ...restore, [name]: 'zzzzzz' }).join('\n')
      const [, words] = /"zzzzzz" is not one of (.*?) \(example/.exec(problems) ?? []
      return words === undefined ? [] : [[name, words.split(', ')]]
    })
    expect(Object.fromEntries(offered)).toEqual(
      Object.fromEntries(FILE_KEYS.map((name) => [name, choicesOf(name)])),
    )
  })
})
