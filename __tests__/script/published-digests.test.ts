import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  type Compared,
  compareWithPublished,
  type DigestTable,
  type Publisher,
  updateTable,
} from '../../script/generators/published-digests.js'
import { ARCHITECTURES } from '../../src/etcd/releases/release.js'
import { BEST_PATCH } from '../../src/etcd/releases/upgrade-rules.js'
import { type Handler, withTempDir, withServer } from '../runner/mirror.fixture.js'

const TABLE = 'src/etcd/releases/release-digests.json'
const TODAY = '2027-01-31'

const digestOf = (release: string, arch: string): string =>
  createHash('sha256').update(`${release} ${arch}`).digest('hex')

/** Returns a SHA256SUMS file like etcd's, which also lists archives for other systems. */
const sumsOf = (release: string, archs: readonly string[] = ARCHITECTURES): string =>
  [
    ...archs.map((arch) => [`linux-${arch}.tar.gz`, digestOf(release, arch)]),
    ['darwin-arm64.zip', 'f'.repeat(64)],
  ]
    .map(([name, digest]) => `${digest}  etcd-v${release}-${name}\n`)
    .join('')

const pinned = (releases: Readonly<Record<string, readonly string[]>>): DigestTable => ({
  checked: '2026-12-24',
  source: 'others',
  sha256: Object.fromEntries(
    Object.entries(releases).map(([release, archs]) => [
      release,
      Object.fromEntries(archs.map((arch) => [arch, digestOf(release, arch)])),
    ]),
  ),
})

type Sums = (release: string, count: number) => string | number | undefined

/**
 * Runs `work` against a fake etcd repository with these tags. `sums` returns each release's SHA256SUMS, or
 * undefined if there is none.
 */
const withEtcd = (
  tags: readonly string[],
  sums: Sums,
  work: (publisher: Publisher) => Promise<Compared>,
): Promise<Compared & { readonly requests: readonly string[] }> => {
  const handler: Handler = ({ url = '' }, response, count) => {
    const release = /^\/v([\d.]+)\/SHA256SUMS$/.exec(url)?.[1]
    const body = release === undefined ? undefined : sums(release, count)
    if (typeof body === 'string') response.end(body)
    else response.writeHead(body ?? 404).end()
  }
  return withTempDir((repository) => {
    const git = (...words: readonly string[]): void => {
      execFileSync('git', [
        '-c',
        'user.name=etcd',
        '-c',
        'user.email=etcd@example.com',
        '-C',
        repository,
        ...words,
      ])
    }
    git('init', '--quiet')
    git('commit', '--quiet', '--allow-empty', '--message', 'release')
    for (const tag of tags) git('tag', '--no-sign', tag)
    return withServer(handler, async ({ url, requests }) => ({
      ...(await work({ repository, downloadBaseUrl: url, backoffMs: 1 })),
      requests: [...requests],
    }))
  })
}

const compare = (
  table: DigestTable,
  tags: readonly string[],
  sums: Sums = (release) => sumsOf(release),
): ReturnType<typeof withEtcd> =>
  withEtcd(tags, sums, (publisher) => compareWithPublished(table, publisher, TODAY))

const ALL = ARCHITECTURES

describe('updating the table of published etcd digests', () => {
  it('adds new releases and new architectures', async () => {
    const table = pinned({ '3.6.15': ['amd64', 'arm64'], '3.5.33': ALL })
    const tags = ['v3.4.45', 'v3.5.33', 'v3.5.100', 'v3.6.15', 'v3.6.100', 'v3.7.0-rc.0', 'api/v3.6.100']
    const { table: now, report, isRefused } = await compare(table, tags)
    expect(isRefused).toBe(false)
    expect(now).toEqual({
      ...pinned({ '3.6.100': ALL, '3.6.15': ALL, '3.5.100': ALL, '3.5.33': ALL }),
      checked: TODAY,
      source: expect.stringContaining('SHA256SUMS of each release'),
    })
    expect(Object.keys(now.sha256)).toEqual(['3.6.100', '3.6.15', '3.5.100', '3.5.33'])
    expect(Object.keys(now.sha256['3.6.15'] ?? {})).toEqual(ALL)
    expect(report).toContain(`3.6.100 arm64 ${digestOf('3.6.100', 'arm64')}\n`)
    expect(report).toContain(`3.6.15 ppc64le ${digestOf('3.6.15', 'ppc64le')}\n`)
    expect(report).not.toContain(digestOf('3.6.15', 'amd64'))
    expect(report).toContain(
      `changelogs up to 3.5.100 (now ${BEST_PATCH['3.5']}), 3.6.100 (now ${BEST_PATCH['3.6']})`,
    )
  })

  it('leaves the table and its date unchanged if nothing is new', async () => {
    const table = pinned({ '3.6.15': ALL, '3.5.33': ALL })
    const same = await compare(table, ['v3.5.33', 'v3.6.15'])
    expect(same).toMatchObject({ report: '', isRefused: false })
    expect(same.table).toBe(table)
  })

  it('skips a tag that has no digests yet', async () => {
    const table = pinned({ '3.6.15': ALL })
    const found = await compare(table, ['v3.6.15', 'v3.6.16'], (release) =>
      release === '3.6.16' ? undefined : sumsOf(release),
    )
    expect(found.table).toBe(table)
    expect(found.report).toBe('')
  })

  it('reports a minor version that has no upgrade rule', async () => {
    const { report } = await compare(pinned({ '3.6.15': ALL }), ['v3.6.15', 'v3.99.0'])
    expect(report).toContain('No upgrade rule is known yet for 3.99.0')
  })

  it.each<[string, (release: string) => string | undefined, string]>([
    [
      'differs from the published one',
      (release) => sumsOf(release).replace(digestOf('3.6.15', 'arm64'), 'a'.repeat(64)),
      `etcd 3.6.15 for arm64: pinned is \`${digestOf('3.6.15', 'arm64')}\`, published \`${'a'.repeat(64)}\``,
    ],
    [
      'is no longer listed',
      (release) => sumsOf(release, release === '3.6.15' ? ['amd64'] : ALL),
      'etcd 3.6.15 for arm64: pinned is',
    ],
    [
      'has lost its SHA256SUMS file',
      (release) => (release === '3.6.15' ? undefined : sumsOf(release)),
      'etcd 3.6.15 for amd64: pinned is',
    ],
  ])('refuses all updates if a pinned digest %s', async (_, sums, said) => {
    const table = pinned({ '3.6.15': ['amd64', 'arm64'], '3.5.33': ALL })
    const found = await compare(table, ['v3.5.33', 'v3.6.15', 'v3.6.16'], sums)
    expect(found.isRefused).toBe(true)
    expect(found.table).toBe(table)
    expect(found.report).toContain('Do not update the table')
    expect(found.report).toContain(said)
  })

  it('retries after server errors, and fails if they persist', async () => {
    const table = pinned({ '3.6.15': ALL })
    const recovers = await compare(table, ['v3.6.15'], (release, count) =>
      count < 3 ? 503 : sumsOf(release),
    )
    expect(recovers.requests).toHaveLength(3)
    expect(recovers.table).toBe(table)
    await expect(compare(table, ['v3.6.15'], () => 503)).rejects.toThrow(
      /v3\.6\.15\/SHA256SUMS cannot be read: status 503/,
    )
    await expect(compare(table, ['v3.6.15'], () => 403)).rejects.toThrow(/status 403/)
    await expect(compare(table, ['other'])).rejects.toThrow(/has no tag of a release/)
  })

  it("writes the table in the repository's format, and not at all after a mismatch", () =>
    withTempDir(async (dir) => {
      const path = join(dir, 'table.json')
      const text = (table: unknown): string => `${JSON.stringify(table, undefined, 2)}\n`
      const own = readFileSync(TABLE, 'utf8')
      expect(text(JSON.parse(own))).toBe(own)
      const before = text(pinned({ '3.6.15': ALL }))
      writeFileSync(path, before)
      await withEtcd(
        ['v3.6.15'],
        () => 'other',
        (publisher) => updateTable(path, publisher, TODAY),
      )
      expect(readFileSync(path, 'utf8')).toBe(before)
      const { table } = await withEtcd(
        ['v3.6.15', 'v3.6.16'],
        (release) => sumsOf(release),
        (publisher) => updateTable(path, publisher, TODAY),
      )
      expect(readFileSync(path, 'utf8')).toBe(text(table))
      expect(table.checked).toBe(TODAY)
    }))
})
