import { describe, expect, it } from 'vitest'
import { withoutDocComments } from '../../script/lib/doc-comments.js'

describe('removing doc comments from the bundle', () => {
  it('removes the lines of the comments on declarations and properties', () => {
    const code = '/**\n * One.\n */\nconst a = {\n    /** Two. */\n    b: 1,\n};\n'
    expect(withoutDocComments(code)).toBe('const a = {\n    b: 1,\n};\n')
  })

  it.each([
    ['a copyright notice', '/**\n * Copyright 2020 The Authors\n */\nrun();\n'],
    ['a license', '/** @license MIT */\nrun();\n'],
    ['other comments', '// One.\n/* Two. */\n/***/ run();\n/******/\nrun();\n'],
    ['a comment that shares its line with code', '/** One. */ run(); /** Two. */\nrun();\n'],
    ['the text of a template literal', 'run(`\n/** One. */\n${a}\n/** Two. */\n`);\n'],
    ['the end of another comment', '/*\n/** One. */\nrun();\n'],
  ])('keeps %s', (_, code) => {
    expect(withoutDocComments(code)).toBe(code)
  })
})
