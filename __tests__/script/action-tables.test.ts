import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { readAction, readGroups, readTranslation, withTables } from '../../script/generators/action-tables.js'

const file = (name: string): string => readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8')
const yaml = file('action.yml')
const chinese = readTranslation(file('docs/action.zh-CN.yml'))
const SECTIONS = ['inputs', 'outputs'] as const

it.each(SECTIONS)('all %s in action.yml are under a heading, so that they appear in a table', (section) => {
  expect(Object.values(readGroups(yaml, section)).flat()).toEqual(Object.keys(readAction(yaml)[section]))
})

describe('docs/action.zh-CN.yml', () => {
  it.each(SECTIONS)('translates all %s and their headings', (section) => {
    const groups = readGroups(yaml, section)
    expect(Object.keys(groups).filter((title) => chinese.titles[title] === undefined)).toEqual([])
    expect(
      Object.values(groups)
        .flat()
        .filter((name) => !/[\u4e00-\u9fff]/.test(chinese[section][name] ?? '')),
    ).toEqual([])
  })

  it('has no space between Chinese characters, which a line break would insert', () => {
    const texts = SECTIONS.flatMap((section) => Object.values(chinese[section]))
    expect(
      texts.filter((text) => /[\u3000-\u9fff\uff00-\uffef] +[\u3000-\u9fff\uff00-\uffef]/.test(text)),
    ).toEqual([])
  })
})

describe('the generated input and output tables', () => {
  const page =
    '<!-- inputs: made from action.yml by script/generate -->\n<!-- /inputs -->\n<!-- outputs: made from action.yml by script/generate -->\n<!-- /outputs -->'
  const action = [
    'inputs:',
    '  # One',
    '  a:',
    '    description: >-',
    '      First | line',
    '      and more.',
    '    default: x',
    '  # Two',
    '  b: { description: B. }',
    'outputs:',
    '  # Three',
    '  c: { description: C. }',
  ].join('\n')

  it('have a row for each name under its heading', () => {
    const made = withTables(page, action)
    expect(made).toContain(
      '### One\n\n| Input | Default | Description |\n| --- | --- | --- |\n| `a` | `x` | First \\| line and more. |',
    )
    expect(made).toContain(
      '### Two\n\n| Input | Default | Description |\n| --- | --- | --- |\n| `b` |  | B. |',
    )
    expect(made).toContain('### Three\n\n| Output | Description |\n| --- | --- |\n| `c` | C. |')
    expect(withTables(made, action)).toBe(made)
  })

  it("move a new cluster's default from the description to the Default column", () => {
    const kept = 'B. If omitted, an existing cluster keeps its setting and a new one gets `y`.'
    expect(withTables(page, action.replace('B.', JSON.stringify(kept)))).toContain('| `b` | `y` † | B. |')
  })

  it('fall back to English if a translation is missing', () => {
    const made = withTables(page, action, {
      heads: { inputs: ['输入', '默认值', '说明'], outputs: ['输出', '内容'] },
      titles: { One: '一' },
      inputs: { a: '甲' },
      outputs: {},
    })
    expect(made).toContain('### 一\n\n| 输入 | 默认值 | 说明 |\n| --- | --- | --- |\n| `a` | `x` | 甲 |')
    expect(made).toContain('### Two\n\n| 输入 | 默认值 | 说明 |\n| --- | --- | --- |\n| `b` |  | B. |')
  })

  it('fail to generate without their markers or headings', () => {
    expect(() => withTables('', 'inputs:\n  # T\noutputs:\n')).toThrow('there is no <!-- inputs')
    expect(() => readGroups('inputs:\n  a: {}\n', 'inputs')).toThrow('a stands before the first title')
  })
})
