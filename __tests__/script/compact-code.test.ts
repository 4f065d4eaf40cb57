import { describe, expect, it } from 'vitest'
import { compactCode } from '../../script/lib/compact-code.js'

describe('removing doc comments from the bundle', () => {
  it('removes the lines of the comments on declarations and properties', () => {
    const code = '/**\n * One.\n */\nconst a = {\n    /** Two. */\n    b: 1,\n};\n'
    expect(compactCode(code)).toBe('const a = {\n\tb: 1,\n};\n')
  })

  it.each([
    ['a copyright notice', '/**\n * Copyright 2020 The Authors\n */\nrun();\n'],
    ['a license', '/** @license MIT */\nrun();\n'],
    ['other comments', '// One.\n/* Two. */\n/***/ run();\n/******/\nrun();\n'],
    ['a comment that shares its line with code', '/** One. */ run(); /** Two. */\nrun();\n'],
    ['the text of a template literal', 'run(`\n/** One. */\n${a}\n/** Two. */\n`);\n'],
    ['the end of another comment', '/*\n/** One. */\nrun();\n'],
  ])('keeps %s', (_, code) => {
    expect(compactCode(code)).toBe(code)
  })
})

it("removes the bundler's labels of imports and exports, except in a literal", () => {
  const code =
    '// EXTERNAL MODULE: ./a.ts\n/* harmony import */ var a = f({\n/* harmony export */   b: 1 });\n'
  expect(compactCode(code)).toBe('var a = f({\nb: 1 });\n')
  expect(compactCode(`f(\`\n${code}\`)`)).toBe(`f(\`\n${code}\`)`)
})

describe('indenting the bundle', () => {
  it('replaces four spaces with a tab', () => {
    expect(compactCode('if (a)\n    f(\n        "    ",\n      1)')).toBe('if (a)\n\tf(\n\t\t"    ",\n\t  1)')
  })

  it.each([
    ['a template', 'f(`a:\n    b`)'],
    ['every part of a template with values', 'f(`\n    ${a}\n    ${`\n    b`}\n    `)'],
    ['a continued string', 'f("a\\\n    b")'],
  ])('keeps the spaces in %s, also after a removed comment', (_, code) => {
    expect(compactCode(`    ${code}`)).toBe(`\t${code}`)
    expect(compactCode(`/** A comment that is longer than the code. */\n    ${code}`)).toBe(`\t${code}`)
  })
})
