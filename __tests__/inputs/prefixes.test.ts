import { describe, expect, it } from 'vitest'
import { resolvePrefixes } from '../../src/cluster/keys/prefixes.js'
import { parsePrefixes } from '../../src/inputs/prefixes.js'

/** Resolves a list of prefixes against a snapshot that contains the keys in `stored`. */
const settled = (text: string, stored: readonly string[]) => {
  const list = parsePrefixes(text)
  if (!list.ok) throw new Error(list.errors[0]!.rule)
  const { keys, unclear } = list.value
  return resolvePrefixes(keys, unclear, (prefix) => stored.some((key) => key.startsWith(prefix)))
}

describe('the list of key prefixes to restore', () => {
  it.each([
    '/a/\n/b/',
    '\ufeff/a/ \r\n\r\n/b/\r\n/a/',
    '/a/, /b/',
    '/a/,/b/',
    '/a/; /b/;',
    '/a/，/b/',
    '/a/,\n/b/,\n,',
    '"/a/, /b/"',
    '"/a/", \'/b/\'',
    '“/a/”\n`/b/`',
    '- /a/\n- "/b/" # lost',
    '# lost\n/a/ # on 24.12.\n/b/ #too',
    '["/a/", "/b/", ""]',
    '["/a/"]\n["/b/"]',
    '["/a/", "/b/"] # lost',
    '```json\n[\n  "/a/",\n  "/b/"\n]\n```',
    '# lost\n[\n  "/a/",\n  "/b/"\n]',
    'tolist([\n  "/a/",\n  "/b/",\n])',
    '[/a/, /b/]',
    "['/a/', '/b/']",
    '[\n  /a/,\n  /b/\n]',
  ])('is parsed from %j, even if a prefix matches no key', (text) => {
    for (const stored of [['/a/1', '/b/1'], ['/a/1'], []]) {
      const { prefixes, unresolvedLines } = settled(text, stored)
      expect([prefixes.toSorted(), unresolvedLines]).toEqual([['/a/', '/b/'], []])
    }
  })

  it.each([
    ['/a,/b', ['/a', '/b']],
    ['a,b', ['a', 'b']],
    ['[a, b]', ['a', 'b']],
    ['/a/, b/', ['/a/', 'b/']],
    ['- /a,b/ # lost', ['/a,b/']],
    ['"/a,b/", "/c #1"', ['/a,b/', '/c #1']],
    ['nodes\nname\n//x/\n[acme]', ['nodes', 'name', '//x/', '[acme]']],
    ['["/a/, /b/", " c ", "#d", "e\\nf", "g*"]', ['/a/, /b/', ' c ', '#d', 'e\nf', 'g*']],
  ])('parses %j as %j if those prefixes match keys', (text, prefixes) =>
    expect(settled(text, prefixes)).toEqual({ prefixes, unresolvedLines: [] }),
  )

  it.each(['/k,/j', '/k;/j', '[/k,/j]'])('reads %s as a list if only one item has keys', (text) => {
    for (const key of ['/k1', '/j1'])
      expect(settled(text, [key])).toEqual({ prefixes: ['/k', '/j'], unresolvedLines: [] })
  })

  it('reads /k,/j as one prefix if that has keys and /j has none', () =>
    expect(settled('/k,/j', ['/k,/j1', '/k1'])).toEqual({ prefixes: ['/k,/j'], unresolvedLines: [] }))

  describe.each([
    '/odd/a,b/',
    '/odd/a;b/',
    '/odd/a、b/',
    '/odd/a, b/',
    '/odd/a,',
    '/odd/a,/',
    '/odd/a/,/',
    '/odd/a,/x/',
    '/odd/a,/odd',
    '/odd/a #1/',
    '/odd/ #1/',
    '/odd/a #blue',
    'cn=bob, ou=shop/',
    '[acme]',
  ])('with the ambiguous line %s', (line) => {
    const others = ['/odd/a2', '/odd/a/2', 'cn=bobby', 'acme/1']

    it('uses the whole line as one prefix if it matches keys in the snapshot', () =>
      expect(settled(line, line === '[acme]' ? [line] : [...others, `${line}1`])).toEqual({
        prefixes: [line],
        unresolvedLines: [],
      }))

    it('does not fall back to a shorter prefix if the whole line matches no key', () =>
      expect(settled(line, others)).toMatchObject({
        prefixes: [],
        unresolvedLines: [{ bothMatch: false, narrow: [line] }],
      }))
  })

  it.each([
    ['/a/, /b/', ['/a/, /b/1', '/b/1'], ['/a/', '/b/']],
    ['/odd/a,b/', ['/odd/a,b/1', 'b/1'], ['/odd/a', 'b/']],
    ['/k,/j', ['/k,/j1', '/j1'], ['/k', '/j']],
    ['[acme]', ['[acme]1', 'acme1'], ['acme']],
  ])(
    'reports %s as ambiguous if both readings match, and accepts either one as JSON',
    (line, stored, wide) => {
      expect(settled(line, stored).unresolvedLines).toEqual([{ line, bothMatch: true, narrow: [line], wide }])
      for (const answer of [[line], wide])
        expect(settled(`/c/\n${JSON.stringify(answer)}`, stored)).toEqual({
          prefixes: ['/c/', ...answer],
          unresolvedLines: [],
        })
    },
  )

  it.each([
    ['Array', 'toJSON'],
    ['{"a": "/a/"}', 'not a list of strings'],
    ['/a/*, /b/', 'ends with a star'],
    ['a,'.repeat(10_001), 'at most 10000'],
  ])('is rejected if it is invalid (case %#)', (text, rule) =>
    expect(parsePrefixes(text)).toMatchObject({
      errors: [{ rule: expect.stringContaining(rule) as unknown }],
    }),
  )
})
