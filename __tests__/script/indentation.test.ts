import { expect, it } from 'vitest'
import { withTabs } from '../../script/lib/indentation.js'

it("the bundle's code is indented with tabs", () => {
  expect(withTabs('if (a)\n    f(\n        "    ",\n      1)')).toBe('if (a)\n\tf(\n\t\t"    ",\n\t  1)')
})

it.each([
  ['a template', 'f(`a:\n    b`)'],
  ['every part of a template with values', 'f(`\n    ${a}\n    ${`\n    b`}\n    `)'],
  ['a continued string', 'f("a\\\n    b")'],
])('the bundle keeps the indentation in %s', (_, code) => {
  expect(withTabs(`    ${code}`)).toBe(`\t${code}`)
})
