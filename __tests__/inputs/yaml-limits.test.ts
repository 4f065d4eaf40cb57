import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { yaml } from '../../src/etcd/settings/yaml.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { renderProblem } from '../../src/inputs/table.js'

const problemsOf = (text: string): readonly string[] =>
  parseClustersFile('f', text).problems.map(renderProblem)

const withHosts = (value: string): string => `clusters:\n  a:\n    hosts: ${value}\n`

describe('the limits of the cluster file', () => {
  it.each([
    ['a huge list', `[${'a,'.repeat(310_000)}]`, 'exceeds the limit of 600000 keys, values and separators'],
    ['runaway nesting', '['.repeat(1000), 'is nested more than 20 deep'],
  ])('reject %s before the parser builds anything in memory', (_, value, rule) => {
    const parse = vi.spyOn(yaml().Parser.prototype, 'parse')
    onTestFinished(() => parse.mockRestore())
    expect(problemsOf(withHosts(value))).toEqual([expect.stringContaining(`f:3 ${rule}`)])
    expect(parse).not.toHaveBeenCalled()
  })

  it('report the expanded size if a value after the last alias exceeds it', () => {
    const value = 'v'.repeat(1_000_000)
    const text = `x-a: &a ${value}\nx-b: [${'*a,'.repeat(15)}]\nx-c: ${value}\n${withHosts('a')}`
    expect(problemsOf(text)).toEqual([expect.stringContaining('expands to more than 16 MiB')])
  })
})
