import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { Result } from '../../bench/result.js'
import { readAction } from '../../script/generators/action-tables.js'
import { withHeadline } from '../../script/generators/performance-page.js'

const file = (name: string): string => readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8')

describe('README.md', () => {
  it('shows a first workflow of less than 20 lines, with inputs that exist', () => {
    const workflow = /```yaml\n([\s\S]*?)```/.exec(file('README.md'))?.[1] ?? ''
    expect(workflow.trimEnd().split('\n').length).toBeLessThan(20)
    const given = [...workflow.matchAll(/^ {10}([a-z-]+):/gm)].map(([, name]) => name)
    expect(given).toContain('hosts')
    expect(Object.keys(readAction(file('action.yml')).inputs)).toEqual(expect.arrayContaining(given))
  })
})

describe('the headline figures', () => {
  const found = JSON.parse(file('docs/performance.json')) as Result

  it.each([
    ['README.md', 'en'],
    ['README.zh-CN.md', 'zh'],
  ] as const)('in %s are those of the last benchmark', (name, language) => {
    expect(withHeadline(file(name), found, language)).toBe(file(name))
  })

  it('need a benchmark with three members', () => {
    expect(() => withHeadline(file('README.md'), { ...found, measured: [] }, 'en')).toThrow(
      'nothing was measured of fresh with three members',
    )
  })
})
