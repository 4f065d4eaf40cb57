import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { withUpgradePaths, withUpgradeRules } from '../../script/generators/upgrade-tables.js'
import { HOPS, BEST_PATCH } from '../../src/etcd/upgrade-rules.js'

const text = (path: string): string => readFileSync(new URL(`../../docs/${path}`, import.meta.url), 'utf8')

describe.each([
  ['upgrading.md', withUpgradePaths, 'paths'],
  ['develop/upgrade-rules.md', withUpgradeRules, 'hops'],
])('docs/%s', (path, make, first) => {
  const page = text(path)

  it('has the rules that the action follows', () => {
    expect(make(page)).toBe(page)
  })

  it('is out of date as soon as a rule is another one', () => {
    const old = page.replaceAll(BEST_PATCH['3.6'] ?? '', '3.6.999')
    expect(old).not.toBe(page)
    expect(make(old)).not.toBe(old)
  })

  it('needs its markers', () => {
    expect(() => make('')).toThrow(`there is no <!-- ${first}`)
  })
})

describe('the rules for developers', () => {
  const page = text('develop/upgrade-rules.md')

  it('name the least release of each hop, and no issue numbers', () => {
    for (const { minimumFrom } of HOPS) expect(page).toContain(minimumFrom)
    expect(page).not.toMatch(/issue|pull request/)
  })

  it('name no flag that only a later minor than the newest one removes', () => {
    expect(page).not.toContain('--max-snapshots')
  })
})
