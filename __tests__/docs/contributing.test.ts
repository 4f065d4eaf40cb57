import { expect, it } from 'vitest'
import { textOf } from './pages.js'

const EXAMPLE = /\]\((__tests__\/\S+)\)\n\n<!-- prettier-ignore -->\n```ts\n([^]*?)```/g

const withoutIndentation = (code: string): string => code.replace(/^ +/gm, '')

it('each example in CONTRIBUTING.md is a test in the file that it links to', () => {
  const examples = [...textOf('CONTRIBUTING.md').matchAll(EXAMPLE)]
  expect(examples).toHaveLength(3)
  for (const [, path, code] of examples) {
    expect(withoutIndentation(textOf(path!)), path).toContain(withoutIndentation(code!))
  }
})
