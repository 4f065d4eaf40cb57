/** What is known about etcd's releases: important fixes, rules for minor upgrades, and releases to avoid. */
import { compareVersions, minorOf, parseVersion } from '../../cluster/version.js'

/** A bug in etcd that affects data or access to it, and the releases that fix it. */
export interface Fix {
  /** The effect of the bug, as one clause. */
  readonly bug: string
  /** The first fixed patch of each minor. A missing minor never had the bug, or has no known fix. */
  readonly in: Readonly<Record<string, string>>
  readonly source: string
}

/** Known fixes, the most serious first. Bugs of `--force-new-cluster` are omitted: they need no upgrade. */
export const FIXES: readonly Fix[] = [
  {
    bug: 'members can end up with different data after a crash',
    in: { '3.5': '3.5.3' },
    source: 'etcd issue 13766; CHANGELOG-3.5, 3.5.3',
  },
  {
    bug: 'defragmenting a member while it receives a snapshot can damage its data',
    in: { '3.5': '3.5.23', '3.6': '3.6.5' },
    source: 'etcd pull requests 20653, 20650',
  },
  {
    bug: 'a part of a failed transaction can stay written',
    in: { '3.5': '3.5.17' },
    source: 'etcd pull request 18799',
  },
  {
    bug: 'a snapshot that a member has just received can be lost in a power failure',
    in: { '3.5': '3.5.35', '3.6': '3.6.15', '3.7': '3.7.2' },
    source: 'etcd pull request 22472',
  },
  {
    bug: 'a power failure after a defragmentation can bring the old database back',
    in: { '3.5': '3.5.37', '3.6': '3.6.18', '3.7': '3.7.5' },
    source: 'etcd pull requests 23096, 23097, 23098',
  },
  {
    bug: "etcd's own users can get around their permissions (CVE-2026-33413, CVE-2026-33343)",
    in: { '3.5': '3.5.30', '3.6': '3.6.11' },
    source: 'etcd CHANGELOG-3.5, 3.5.28 and 3.5.30; CHANGELOG-3.6, 3.6.9 and 3.6.11',
  },
  {
    bug: 'permissions are not checked while an alarm is raised',
    in: { '3.5': '3.5.36' },
    source: 'etcd pull request 22386',
  },
  {
    bug: 'a watch can show keys that its user may not read',
    in: { '3.5': '3.5.33', '3.6': '3.6.14', '3.7': '3.7.1' },
    source: 'GHSA-xg4h-6gfc-h4m8',
  },
  {
    bug: 'a read with an empty range end can show keys that its user may not read',
    in: { '3.5': '3.5.37', '3.6': '3.6.18', '3.7': '3.7.5' },
    source: 'etcd pull requests 23026, 22867, 23024',
  },
  {
    bug: 'reads can be stale after a change of the leader',
    in: { '3.5': '3.5.28', '3.6': '3.6.9' },
    source: 'etcd pull requests 21387, 21421, 21378, 21417',
  },
  {
    bug: 'members can take minutes to notice a peer that has gone silent',
    in: { '3.5': '3.5.37', '3.6': '3.6.18', '3.7': '3.7.5' },
    source: 'etcd pull requests 23081, 23080, 23079',
  },
]

/** Returns the fixes that a release lacks and a later patch of its minor has. */
export const missingFixes = (release: string): readonly Fix[] =>
  FIXES.filter((fix) => {
    const first = parseVersion(fix.in[minorOf(release)] ?? '')
    const version = parseVersion(release)
    return first !== undefined && version !== undefined && compareVersions(version, first) < 0
  })

/*
 * The upgrade rules below come from etcd's changelogs, upgrade guides and issues. Patches of one minor can
 * replace each other in both directions. Everything else goes one minor at a time.
 */

/**
 * The release of each minor that advice recommends, and that an upgrade over several minors passes through.
 * It must have all FIXES, and pinned digests (release-digests.json). 3.4 has none, and is only upgraded from.
 */
export const BEST_PATCH: Readonly<Record<string, string>> = {
  '3.4': '3.4.45',
  '3.5': '3.5.37',
  '3.6': '3.6.18',
  '3.7': '3.7.5',
}

/** Log entries of older minors that keep a release from starting until a newer raft snapshot exists. */
export interface OldWalRule {
  /** The first patch that can read these entries. Absent if none can. */
  readonly readSince?: string
  /** The note in a plan that cannot make members save a raft snapshot. Absent if it can check the WAL. */
  readonly warning?: string
}

/** The rules for an upgrade from one minor version to the next. */
export interface MinorUpgrade {
  /** Minors, X.Y. */
  readonly from: string
  readonly to: string
  /** Oldest patch that a member may be upgraded from. */
  readonly minimumFrom: string
  /** The reason for `minimumFrom`. */
  readonly why: string
  /** Oldest patch that may be upgraded from without a note. Equal to `minimumFrom` if there is no advice. */
  readonly recommendedFrom: string
  readonly advice: string
  /** Oldest patch that may be upgraded to. */
  readonly minimumTo: string
  readonly minimumToWhy: string
  readonly oldWal?: OldWalRule
  readonly source: string
}

export const MINOR_UPGRADES: readonly MinorUpgrade[] = [
  {
    from: '3.4',
    to: '3.5',
    minimumFrom: '3.4.0',
    why: '',
    recommendedFrom: '3.4.22',
    advice: 'etcd advises 3.4.22 or later in production',
    minimumTo: '3.5.3',
    minimumToWhy: 'can end up with different data on its members after a crash (etcd issue 13766)',
    source: 'etcd.io docs/v3.5/upgrades/upgrade_3_5; etcd CHANGELOG-3.4, CHANGELOG-3.5',
  },
  {
    from: '3.5',
    to: '3.6',
    minimumFrom: '3.5.26',
    why: 'members that were removed long ago can reappear in 3.6 (etcd issue 20967, repaired by 3.5.26)',
    recommendedFrom: '3.5.32',
    advice: `the upgrade guide of etcd 3.6 asks for 3.5.32 or later on all members, such as ${BEST_PATCH['3.5']}`,
    minimumTo: '3.6.5',
    minimumToWhy:
      'may not start on the log of a member that was promoted from a learner (fixed in 3.6.1 to 3.6.5)',
    oldWal: {},
    source: 'etcd.io docs/v3.6/upgrades/upgrade_3_6; etcd issues 19557, 20793, 20967; CHANGELOG-3.6',
  },
  {
    from: '3.6',
    to: '3.7',
    minimumFrom: '3.6.11',
    why: 'earlier releases of 3.6 may not be compatible with 3.7',
    recommendedFrom: '3.6.11',
    advice: '',
    minimumTo: '3.7.0',
    minimumToWhy: '',
    oldWal: {
      readSince: '3.7.4',
      warning:
        'a member that has saved no raft snapshot since it ran 3.5 does not start on 3.7.0 to 3.7.3, and is rolled back: see docs/upgrading.md#before-37',
    },
    source:
      'etcd.io docs/v3.7/upgrades/upgrade_3_7; etcd pull requests 16966, 21263; seen with 3.5.33, 3.6.14, 3.7.1; server/internal/legacyv2 of 3.7.4',
  },
]

/** A range of releases that a running cluster should not move to. Both ends are included. */
export interface BadReleases {
  readonly first: string
  readonly last: string
  readonly why: string
  /** True if the run is refused, false if it only gets a note. */
  readonly refused: boolean
  readonly source: string
}

export const BAD_RELEASES: readonly BadReleases[] = [
  {
    first: '3.5.0',
    last: '3.5.2',
    why: 'can end up with different data on its members after a crash (etcd issue 13766)',
    refused: true,
    source: 'etcd issue 13766; CHANGELOG-3.5, 3.5.3',
  },
  {
    first: '3.5.3',
    last: '3.5.5',
    why: 'has authentication and defragmentation bugs that are fixed in 3.5.6',
    refused: false,
    source: 'etcd CHANGELOG-3.5, 3.5.4 and 3.5.6; README: 3.5.6 or later in production',
  },
]

/**
 * Returns the rule about WAL entries from an older minor that can keep `release` from starting after this
 * upgrade. Undefined if the upgrade has no such rule, or the release can read those entries.
 */
export const oldWalObstacle = ({ oldWal }: MinorUpgrade, release: string): OldWalRule | undefined => {
  const [version, firstReader] = [release, oldWal?.readSince ?? ''].map(parseVersion)
  return version !== undefined && firstReader !== undefined && compareVersions(version, firstReader) >= 0
    ? undefined
    : oldWal
}
