import { execFile } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { compareVersions, minorOf, parseVersion } from '../../src/cluster/version.js'
import { ARCHITECTURES, digestInSums, releaseArchive } from '../../src/etcd/releases/release.js'
import { BEST_PATCH } from '../../src/etcd/releases/upgrade-rules.js'

/** src/etcd/releases/release-digests.json */
export interface DigestTable {
  /** The date (YYYY-MM-DD) of the last comparison with upstream that added digests. */
  readonly checked: string
  readonly source: string
  /** By release, the newest first, then by architecture: SHA-256 in lower-case hexadecimal. */
  readonly sha256: Readonly<Record<string, Readonly<Record<string, string>>>>
}

/** Where etcd publishes its releases. */
export interface Publisher {
  /** A git repository whose tags `vX.Y.Z` are the releases. */
  readonly repository: string
  /** Has `vX.Y.Z/SHA256SUMS`. */
  readonly downloadBaseUrl: string
  /** The delay before a failed request is retried, in milliseconds. It doubles with each attempt. */
  readonly backoffMs: number
}

export const ETCD: Publisher = {
  repository: 'https://github.com/etcd-io/etcd.git',
  downloadBaseUrl: 'https://github.com/etcd-io/etcd/releases/download',
  backoffMs: 2000,
}

export interface Compared {
  /** The table with the new digests. Unchanged if there are none, or if a pinned digest no longer matches. */
  readonly table: DigestTable
  /** A summary in Markdown; empty if there is nothing to do. */
  readonly report: string
  /** True if a previously published digest has changed or disappeared. */
  readonly isRefused: boolean
}

const SOURCE =
  'SHA256SUMS of each release, as etcd publishes it at github.com/etcd-io/etcd/releases; script/generate digests compares all, and refuses a digest that has changed. Never computed from an archive here'

/**
 * Compares the pinned digests with those that etcd publishes, and adds new releases and architectures.
 * `today` is YYYY-MM-DD. Throws if anything cannot be read, so that a partial comparison never looks
 * complete.
 */
export const compareWithPublished = async (
  table: DigestTable,
  publisher: Publisher,
  today: string,
): Promise<Compared> => {
  const pinned = Object.keys(table.sha256)
  const oldest = newestFirst(pinned).at(-1) ?? '3.5.0'
  const listed = (await listReleases(publisher)).filter((release) => order(release, oldest) >= 0)
  const changed: string[] = []
  const added: [release: string, digests: Readonly<Record<string, string>>][] = []
  for (const release of newestFirst(new Set([...pinned, ...listed]))) {
    const known = table.sha256[release] ?? {}
    const published = await publishedDigests(publisher, release)
    for (const [arch, digest] of Object.entries(known))
      if (published[arch] !== digest)
        changed.push(
          `etcd ${release} for ${arch}: pinned is \`${digest}\`, published ${published[arch] === undefined ? 'is none' : `\`${published[arch]}\``}`,
        )
    const fresh = Object.entries(published).filter(([arch]) => known[arch] === undefined)
    if (fresh.length > 0) added.push([release, Object.fromEntries(fresh)])
  }
  if (changed.length > 0) return { table, report: refusal(changed), isRefused: true }
  if (added.length === 0) return { table, report: '', isRefused: false }
  const sha256: Record<string, Readonly<Record<string, string>>> = {}
  for (const release of newestFirst(new Set([...pinned, ...added.map(([name]) => name)]))) {
    const all = { ...table.sha256[release], ...added.find(([name]) => name === release)?.[1] }
    sha256[release] = Object.fromEntries(
      ARCHITECTURES.flatMap((arch) => (all[arch] ? [[arch, all[arch]]] : [])),
    )
  }
  return { table: { checked: today, source: SOURCE, sha256 }, report: proposal(added), isRefused: false }
}

/** Compares the table in a file with the published digests, and rewrites the file if there are new ones. */
export const updateTable = async (path: string, publisher: Publisher, today: string): Promise<Compared> => {
  const before = JSON.parse(await readFile(path, 'utf8')) as DigestTable
  const compared = await compareWithPublished(before, publisher, today)
  if (compared.table !== before) await writeFile(path, `${JSON.stringify(compared.table, undefined, 2)}\n`)
  return compared
}

const order = (a: string, b: string): number => {
  const [left, right] = [parseVersion(a), parseVersion(b)]
  if (left === undefined || right === undefined) throw new Error(`${a} or ${b} is no release`)
  return compareVersions(left, right)
}

const newestFirst = (releases: Iterable<string>): readonly string[] =>
  [...releases].sort((a, b) => order(b, a))

/**
 * Lists releases, without pre-releases, from git tags. Unlike GitHub's API, git needs no token or rate limit.
 */
const listReleases = async ({ repository }: Publisher): Promise<readonly string[]> => {
  const { stdout } = await promisify(execFile)('git', ['ls-remote', '--tags', '--refs', repository, 'v*'], {
    timeout: 60_000,
    env: { ...process.env, GIT_TERMINAL_PROMPT: '0' },
  })
  const releases = [...stdout.matchAll(/\trefs\/tags\/v(\S+)$/gm)].flatMap(([, name = '']) =>
    parseVersion(name) === undefined ? [] : [name],
  )
  if (releases.length === 0) throw new Error(`${repository} has no tag of a release`)
  return releases
}

/** Returns a release's digests by architecture, or none if it has no SHA256SUMS yet. */
const publishedDigests = async (
  { downloadBaseUrl, backoffMs }: Publisher,
  release: string,
): Promise<Readonly<Record<string, string>>> => {
  const sums = await read(releaseArchive(downloadBaseUrl, release, 'amd64').sumsUrl, backoffMs)
  return Object.fromEntries(
    ARCHITECTURES.flatMap((arch) => {
      const digest = digestInSums(sums ?? '', releaseArchive(downloadBaseUrl, release, arch).fileName)
      return digest === undefined ? [] : [[arch, digest]]
    }),
  )
}

const ATTEMPTS = 4

/** Returns the text at a URL, or undefined if it does not exist. */
const read = async (url: string, backoffMs: number): Promise<string | undefined> => {
  for (let attempt = 1; ; attempt++) {
    const answer = await fetch(url, { signal: AbortSignal.timeout(30_000) })
      .then(async (response) => ({ status: response.status, text: await response.text() }))
      .catch((error: unknown) => ({ status: 0, text: String((error as Error).cause ?? error) }))
    if (answer.status === 200) return answer.text
    if (answer.status === 404) return undefined
    if (attempt === ATTEMPTS || (answer.status >= 400 && answer.status < 500 && answer.status !== 429))
      throw new Error(
        `${url} cannot be read: ${answer.status === 0 ? answer.text : `status ${answer.status}`}`,
      )
    await sleep(backoffMs * 2 ** (attempt - 1))
  }
}

const refusal = (changed: readonly string[]): string =>
  `**Published digests are no longer the pinned ones. Do not update the table, and do not deploy these releases from GitHub** until etcd's maintainers have said why.

${changed.map((line) => `- ${line}`).join('\n')}

Whoever deploys them with this action is refused the changed archive.
`

const proposal = (added: readonly (readonly [string, Readonly<Record<string, string>>])[]): string =>
  `etcd publishes digests that src/etcd/releases/release-digests.json did not have. All that it had are still the published ones.

1. Check out this change, and run \`script/generate digests\` on your own machine. It reads them once more, over another network, and fails if one differs. The new ones are:

   \`\`\`
${added.flatMap(([release, digests]) => Object.entries(digests).map(([arch, digest]) => `   ${release} ${arch} ${digest}`)).join('\n')}
   \`\`\`

2. ${advance(added.map(([release]) => release))}
3. After a change of your own, run \`script/generate\` and \`script/build\`.
4. CI does not start by itself on a pull request that a workflow has opened: approve its run, or close and reopen the pull request.
`

/**
 * Returns a reminder for each minor version that has a newer patch release than the action's recommended one.
 */
const advance = (releases: readonly string[]): string => {
  const newer = Object.entries(BEST_PATCH).flatMap(([minor, sound]) => {
    const newest = newestFirst(releases.filter((release) => minorOf(release) === minor))[0]
    return newest !== undefined && order(newest, sound) > 0 ? [`${newest} (now ${sound})`] : []
  })
  const unknown = releases.filter((release) => BEST_PATCH[minorOf(release)] === undefined)
  return [
    newer.length === 0
      ? 'No release is newer than those in `BEST_PATCH`, which stay.'
      : `Read etcd's changelogs up to ${newer.join(', ')}. Enter what they repair in src/etcd/releases/upgrade-rules.ts, and raise \`BEST_PATCH\` and \`RECOMMENDED_VERSION\`.`,
    ...(unknown.length === 0
      ? []
      : [`No upgrade rule is known yet for ${unknown.join(', ')}: see src/etcd/releases/upgrade-rules.ts.`]),
  ].join(' ')
}
