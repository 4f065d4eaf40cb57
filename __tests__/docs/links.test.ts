import { posix } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readPage, slugOf, type Page } from './markdown.js'
import { projectFiles, projectPages, textOf } from './pages.js'

/** Returns the links of a page whose target file or heading does not exist. */
const brokenLinks = (
  path: string,
  pages: ReadonlyMap<string, Page>,
  files: ReadonlySet<string>,
): readonly string[] =>
  (pages.get(path)?.links ?? []).filter((link) => {
    if (/^(?:https?|mailto):/.test(link)) return false
    const [target = '', anchor = ''] = decodeURI(link).split('#')
    const to = target === '' ? path : posix.join(posix.dirname(path), target).replace(/\/$/, '')
    const there = files.has(to) || [...files].some((file) => file.startsWith(`${to}/`))
    return !there || (anchor !== '' && pages.get(to)?.anchors.has(anchor) !== true)
  })

/** Matches `PATH`, `PATH#ANCHOR`, `"SECTION" in PATH` and `PATH, "SECTION"`. */
const REFERENCE =
  /(?:"([^"\n]+)" in )?(?<![\w./])(docs\/(?:develop\/|examples\/)?[\w.-]+\.(?:md|json|yml))(?:#([\w-]+))?(?:, "([^"\n]+)")?/g

/** Returns the references to files in docs/ that a text contains, as `PATH` or `PATH#ANCHOR`. */
const referencesIn = (text: string): readonly string[] =>
  [...text.matchAll(REFERENCE)].map(([, before, path = '', anchor, after]) => {
    const section = anchor ?? before ?? after
    return section === undefined ? path : `${path}#${slugOf(section)}`
  })

/** Returns the pages that `init` passes to `manualPageUrl`, which are relative to docs/. */
const pagesOfInit = (source: string): readonly string[] =>
  source.includes('manualPageUrl(')
    ? [...source.matchAll(/'([\w-]+\.md(?:#[\w-]+)?|examples\/[\w./-]+)'/g)].map(([, page]) => `docs/${page}`)
    : []

/** The pages and sections that released versions print, or have written into users' workflows. */
const RELEASED_REFERENCES = [
  'authentication.md#a-lost-password',
  'backup.md#keys-of-the-v2-api',
  'ca-rotation.md',
  'cli.md#commands',
  'defragmentation.md',
  'diagnose.md',
  'enable-tls.md',
  'existing-clusters.md#if-the-tls-migration-fails',
  'existing-clusters.md#rebuild-from-one-member',
  'fleets.md',
  'health-rules.md',
  'health.md',
  'hosts.md',
  'inputs.md',
  'least-privilege.md',
  'lost-quorum.md',
  'manual-setup.md',
  'members.md#replace-a-member',
  'other-ci.md',
  'prometheus.md',
  'restore.md#an-interrupted-restore',
  'restore.md#kubernetes',
  'restore.md#patroni',
  'secrets.md',
  'ssh.md#log-in-without-a-key',
  'troubleshooting.md#a-bootstrap-with-other-inputs',
  'troubleshooting.md#conflicting-data-or-services',
  'troubleshooting.md#the-members-hold-different-data',
  'upgrading.md#before-36',
  'upgrading.md#before-37',
  'upgrading.md#downgrade',
  'workflows.md',
].map((page) => `docs/${page}`)

describe('the documentation', () => {
  const pages = projectPages()
  const files = new Set(projectFiles())

  it.each([...pages.keys()])('%s: every relative link and anchor resolves', (path) => {
    expect(brokenLinks(path, pages, files)).toEqual([])
  })

  it('has a path of links from README.md to every page in docs/', () => {
    const reached = new Set(['README.md'])
    for (const path of reached) {
      for (const link of pages.get(path)?.links ?? []) {
        const to = posix.join(posix.dirname(path), link.split('#')[0] ?? '')
        if (pages.has(to)) reached.add(to)
      }
    }
    const all = [...pages.keys()].filter((path) => path.startsWith('docs/'))
    expect(all.filter((path) => !reached.has(path))).toEqual([])
  })
})

describe('file paths in the developer documentation', () => {
  const files = new Set(projectFiles())
  const matches = (text: string, pattern: RegExp): readonly string[] =>
    [...text.matchAll(pattern)].map(([, found = '']) => found)

  /** Returns the tests in a table's last column, "Tests", which omits their directory and extension. */
  const testsShownIn = (text: string): readonly string[] =>
    matches(text, /\| Tests \|\n((?:\|.*\n)+)/g)
      .flatMap((rows) => matches(rows, /\|([^|\n]*)\|$/gm))
      .flatMap((cell) => matches(cell, /`([^`]+)`/g))
      .map((name) => (name.startsWith('script/') ? name.split(' ')[0]! : `__tests__/${name}.test.ts`))

  it.each(['architecture', 'decisions', 'threats'])('exist for docs/develop/%s.md', (name) => {
    const text = textOf(`docs/develop/${name}.md`)
    const named = [...testsShownIn(text), ...matches(text, /`((?:[\w.-]+\/)+[\w.-]+\.(?:ts|sh|json|mjs))`/g)]
    expect(named.length).toBeGreaterThan(5)
    expect(named.filter((path) => !files.has(path) && !files.has(`src/${path}`))).toEqual([])
  })
})

describe('references to the documentation in messages, inputs and workflows', () => {
  const pages = projectPages()
  const files = new Set(projectFiles())
  const resolves = (reference: string): boolean => {
    const [path = '', anchor] = reference.split('#')
    return files.has(path) && (anchor === undefined || pages.get(path)?.anchors.has(anchor) === true)
  }
  const current = new Set(
    [...files]
      .filter((path) => /^src\/.*\.(?:ts|sh)$|\.yml$/.test(path) && !path.startsWith('__tests__/'))
      .map(textOf)
      .flatMap((text) => [...referencesIn(text), ...pagesOfInit(text)]),
  )

  it('are extracted from the source and the example workflows for checking', () => {
    expect([...current]).toEqual(
      expect.arrayContaining([
        'docs/members.md#replace-a-member',
        'docs/examples/fleet.yml',
        'docs/workflows.md#choose-an-approval-gate',
      ]),
    )
  })

  it('point to pages and headings that exist', () => {
    expect([...current].filter((reference) => !resolves(reference))).toEqual([])
  })

  it('still resolve for released versions', () => {
    expect(RELEASED_REFERENCES.filter((reference) => !resolves(reference))).toEqual([])
  })
})

describe('the link checker', () => {
  const of = (texts: Readonly<Record<string, string>>): readonly string[] => {
    const pages = new Map(Object.entries(texts).map(([path, text]) => [path, readPage(text)]))
    return brokenLinks('docs/a.md', pages, new Set(['docs/a.md', 'docs/b.md', 'docs/c/x.yml', 'README.md']))
  }

  it('finds a missing file, a missing heading, and a missing picture', () => {
    const links = '[x](gone.md) [y](b.md#gone) [z](#gone) ![p](pictures/p.png) <img src="q.png">'
    expect(of({ 'docs/a.md': links, 'docs/b.md': '# There' })).toEqual([
      'gone.md',
      'b.md#gone',
      '#gone',
      'pictures/p.png',
      'q.png',
    ])
  })

  it('accepts files, directories, headings and URLs, and ignores code', () => {
    const links =
      '# Up\n[x](b.md) [y](b.md#what-it-does-1) [z](#up) [f](c) [g](../README.md) [h](https://example.org/#x)\n`[no](gone)`\n```\n[no](gone)\n# no\n```\n'
    const other = '## What it does\n## What it does\n'
    expect(of({ 'docs/a.md': links, 'docs/b.md': other })).toEqual([])
  })

  it.each([
    ['see docs/a.md.', 'docs/a.md'],
    ['(docs/a.md#b-c)', 'docs/a.md#b-c'],
    ['see "Before 3.6" in docs/a.md', 'docs/a.md#before-36'],
    ['docs/a.md, "Lost data", shows how', 'docs/a.md#lost-data'],
    ['# docs/examples/a.yml calls it', 'docs/examples/a.yml'],
  ])('extracts the referenced page from the text: %s', (text, reference) => {
    expect(referencesIn(text)).toEqual([reference])
  })

  it.each([
    ['When a run stops, and how it goes on', 'when-a-run-stops-and-how-it-goes-on'],
    ['`deploy` & [links](x.md)', 'deploy--links'],
    ['从文档到输入（对照表）', '从文档到输入对照表'],
  ])('computes the anchor of "%s"', (heading, anchor) => {
    expect(slugOf(heading)).toBe(anchor)
  })
})
