import { describe, expect, it } from 'vitest'
import { withContents } from '../../script/generators/contents-table.js'
import { STAGES } from '../../src/plan/stages/planners.js'
import { claimsOf, testsIn } from './claims.js'
import { projectFiles, textOf } from './pages.js'

const PAGE = 'docs/develop/architecture.md'
const files = new Set(projectFiles())

describe('the table of contents of the program', () => {
  const stages = Object.values(STAGES)

  it('is the one that the program follows', () => {
    expect(withContents(textOf(PAGE))).toBe(textOf(PAGE))
    expect(stages.filter(({ kind }) => !textOf(PAGE).includes(`| \`${kind}\` |`))).toEqual([])
  })

  it('says of each stage what is done', () => {
    expect(stages.filter(({ description }) => description.length < 20)).toEqual([])
  })
})

describe('the laws', () => {
  const laws = claimsOf(PAGE)

  it('have the numbers by which tests and simulations name them', () => {
    const numbers = laws.map(([law]) => parseInt(law!, 10))
    expect(numbers).toEqual(Array.from({ length: 20 }, (_, at) => at + 1))
  })

  it.each(laws)('%s: has tests that are there, or says why it has none', (...cells) => {
    expect(cells).toHaveLength(2)
    const named = testsIn(cells[1]!)
    expect(named.filter((path) => !files.has(path))).toEqual([])
    expect(named.length > 0 || cells[1]!.startsWith('none: ')).toBe(true)
  })

  it('name every test that is of a law by its title', () => {
    const named = new Set(laws.flatMap((cells) => testsIn(cells[1]!)))
    const titled = [...files].filter(
      (path) => path.endsWith('.test.ts') && /describe[^\n]*'law \d+:/.test(textOf(path)),
    )
    expect(titled.length).toBeGreaterThan(3)
    expect(titled.filter((path) => !named.has(path))).toEqual([])
  })
})

it.each([PAGE, 'docs/develop/decisions.md'])('%s speaks of files that are there', (page) => {
  const paths = [...textOf(page).matchAll(/`((?:[\w.-]+\/)+[\w.-]+\.(?:ts|sh|json|mjs))`/g)].map(
    ([, path]) => path!,
  )
  expect(paths.length).toBeGreaterThan(5)
  expect(paths.filter((path) => !files.has(path) && !files.has(`src/${path}`))).toEqual([])
})
