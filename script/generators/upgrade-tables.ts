import { FLAG_CATALOGUE } from '../../src/etcd/flags/catalogue.js'
import { findRemoval } from '../../src/etcd/flags/check-flag.js'
import { KNOWN_CHANGES } from '../../src/etcd/releases/known-changes.js'
import { pinnedDigest } from '../../src/etcd/releases/release.js'
import {
  BAD_RELEASES,
  FIXES,
  MINOR_UPGRADES,
  type OldWalRule,
  BEST_PATCH,
} from '../../src/etcd/releases/upgrade-rules.js'
import { pathBetween } from '../../src/etcd/releases/upgrade.js'
import { between, table } from './between.js'

const MADE = 'made from src/etcd/releases/upgrade-rules.ts by script/generate'

const filled = (page: string, contents: Readonly<Record<string, () => string>>): string =>
  Object.entries(contents).reduce((text, [name, content]) => between(text, name, MADE, content()), page)

/** Regenerates the path in the upgrade guide from the rules that the action itself uses. */
export const withUpgradePaths = (page: string): string => filled(page, { paths })

export const withFixes = (page: string): string => filled(page, { fixes })

/** Regenerates the developer page that lists the upgrade rules. */
export const withUpgradeRules = (page: string): string =>
  between(
    filled(page, { hops, releases, flags }),
    'changes',
    MADE.replace('upgrade-rules', 'known-changes'),
    changes(),
  )

const hops = (): string =>
  table(
    [
      'From',
      'To',
      'Minimum version',
      'Recommended version',
      'Rejected targets',
      'Raft snapshot required',
      'Source',
    ],
    MINOR_UPGRADES.map(
      ({ from, to, minimumFrom, why, recommendedFrom, advice, minimumTo, minimumToWhy, oldWal }) => [
        from,
        to,
        reasoned(minimumFrom, why),
        advice === '' ? '' : reasoned(recommendedFrom, advice),
        minimumToWhy === '' ? '' : `before ${reasoned(minimumTo, minimumToWhy)}`,
        snapshotFirst(oldWal),
        `[upgrade guide](https://etcd.io/docs/v${to}/upgrades/upgrade_${to.replace('.', '_')}/)`,
      ],
    ),
  )

/** Describes which target releases cannot start with log entries that older minor versions may have left. */
const snapshotFirst = (oldLog: OldWalRule | undefined): string =>
  oldLog === undefined ? '' : oldLog.readSince === undefined ? 'all targets' : `before ${oldLog.readSince}`

const reasoned = (release: string, why: string): string =>
  why === '' ? release : `${release}: ${withoutIssues(why)}`

/** Removes the etcd issue numbers, which messages cite but the manual does not. */
const withoutIssues = (why: string): string =>
  why.replace(/(?: \(|\()etcd issue \d+(?:, )?([^)]*)\)/, ' ($1)').replace(' ()', '')

/** The longest path, which has every intermediate release. */
const paths = (): string => pathBetween('3.4.23', BEST_PATCH['3.7'] ?? '').join(' → ')

const changes = (): string =>
  table(
    ['Since', 'Applies if', 'Change'],
    KNOWN_CHANGES.map(({ since, only, effect }) => [
      since.join(', '),
      only?.clusters ?? 'Always',
      `${effect.charAt(0).toUpperCase()}${effect.slice(1)}.`,
    ]),
  )

const releases = (): string =>
  table(
    ['Releases', 'Treatment', 'Reason'],
    [
      ...BAD_RELEASES.map(({ first, last, why, refused }) => [
        `${first} to ${last}`,
        refused ? 'rejected as a target' : 'allowed, with a note',
        withoutIssues(why),
      ]),
      ...Object.entries(BEST_PATCH)
        .filter(([, release]) => pinnedDigest(release, 'amd64') !== undefined)
        .map(([minor, release]) => [
          release,
          `used for upgrades through ${minor}`,
          'has every known fix, and built-in checksums for amd64, arm64 and ppc64le',
        ]),
    ],
  )

const fixes = (): string => {
  const minors = Object.keys(BEST_PATCH).filter((minor) => FIXES.some((fix) => minor in fix.in))
  return table(
    ['Bug', ...minors],
    FIXES.map((fix) => [fix.bug, ...minors.map((minor) => fix.in[minor] ?? '')]),
  )
}

/** The newest supported minor version. Flags that later versions remove are not listed yet. */
const NEWEST = Math.max(...Object.keys(BEST_PATCH).map((minor) => Number(minor.split('.')[1])))

/** Returns every flag that etcd has removed, in the order of the minors. */
const removedFlags = () =>
  [...FLAG_CATALOGUE.keys()]
    .flatMap((name) => {
      const removal = findRemoval(name)
      return removal === undefined ? [] : [{ name, ...removal }]
    })
    .sort((a, b) => a.since.localeCompare(b.since, 'en', { numeric: true }))

const flags = (): string =>
  table(
    ['Flag', 'Removed in', 'Replacement'],
    removedFlags()
      .filter(({ since }) => Number(since.split('.')[1]) <= NEWEST)
      .map(({ name, value, since, instead }) => [
        `\`--${name}${value === undefined ? '' : `=${value}`}\``,
        since,
        instead === '' ? 'none' : instead.startsWith('-') ? `\`${instead}\`` : instead,
      ]),
  )
