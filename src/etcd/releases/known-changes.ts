/** Changes in etcd's behavior that clients or operators notice after an upgrade with the same settings. */
import { compareMinors, isDowngrade, minorOf } from '../../cluster/version.js'
import { isGoFalse } from '../flags/catalogue.js'

/** The facts about a member that decide whether a change affects it. */
export interface MemberFacts {
  /** Undefined if it could not be read. */
  readonly authentication: boolean | undefined
  readonly usesConfigFile: boolean
  /** Returns the value of a setting after the run; undefined if it is left to etcd's default. */
  readonly setting: (name: string) => string | undefined
}

export interface KnownChange {
  /** The first release with the change in each minor, oldest first. All later minors have it too. */
  readonly since: readonly [string, ...string[]]
  /** The releases that took the change back, in the same form. */
  readonly until?: readonly [string, ...string[]]
  /** The part of the plan that shows it. */
  readonly shownIn: 'warnings' | 'clientEffects' | 'notes'
  /** One clause that follows "from etcd X.Y.Z on,". Backticks mark code in the manual. */
  readonly effect: string
  /** Absent if every cluster is affected. */
  readonly only?: { readonly clusters: string; readonly test: (member: MemberFacts) => boolean }
  readonly source: string
}

const ifUnset = (name: string): NonNullable<KnownChange['only']> => ({
  clusters: `\`--${name}\` is not set`,
  test: ({ setting }) => setting(name) === undefined,
})

const IF_AUTHENTICATED: NonNullable<KnownChange['only']> = {
  clusters: 'Authentication is enabled',
  test: ({ authentication }) => authentication !== false,
}

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    since: ['3.4.42', '3.5.28', '3.6.9'],
    shownIn: 'warnings',
    effect:
      'a cluster with authentication refuses the member list and lease renewals without a login, and compaction without the root role; this locks out Patroni before 4.1.1, so update such clients first',
    only: IF_AUTHENTICATED,
    source:
      'etcd CHANGELOG-3.4, -3.5 and -3.6 (CVE-2026-33413) and commit f936af2c0; Patroni release notes, 4.1.1',
  },
  {
    since: ['3.5.28', '3.6.0'],
    until: ['3.5.32', '3.6.12'],
    shownIn: 'warnings',
    effect: '`endpoint status` requires the root role; 3.5.32 and 3.6.12 allow it for every user again',
    only: IF_AUTHENTICATED,
    source: 'etcd issues 21466, 21663; CHANGELOG-3.5, 3.5.32; CHANGELOG-3.6, 3.6.12',
  },
  {
    since: ['3.5.0'],
    shownIn: 'clientEffects',
    effect:
      'the metrics `etcd_debugging_mvcc_db_total_size_in_bytes` and `etcd_debugging_mvcc_{put,delete,txn}_total` exist only without `_debugging`; update dashboards and alerts',
    source: 'etcd.io docs/v3.6/upgrades/upgrade_3_5; server/mvcc/metrics.go of 3.5.0',
  },
  {
    since: ['3.5.0'],
    shownIn: 'notes',
    effect: 'members write their log as JSON',
    only: { clusters: '`--logger` is not `zap`', test: ({ setting }) => setting('logger') !== 'zap' },
    source: 'etcd CHANGELOG-3.5, 3.5.0, Breaking Changes',
  },
  {
    since: ['3.5.0'],
    shownIn: 'notes',
    effect: '`--pre-vote` is on by default, so a member that reconnects no longer forces an election',
    only: ifUnset('pre-vote'),
    source: 'etcd CHANGELOG-3.5, 3.5.0, Breaking Changes',
  },
  {
    since: ['3.5.0'],
    shownIn: 'notes',
    effect:
      'the default of `--backend-bbolt-freelist-type` is `map` instead of `array`, with which the database file can grow larger',
    only: ifUnset('backend-bbolt-freelist-type'),
    source: 'etcd --help of 3.4.23 and 3.5.33; gardener/etcd-druid issue 1373',
  },
  {
    since: ['3.6.0'],
    shownIn: 'warnings',
    effect:
      '`auto-compaction-retention` in a configuration file takes effect without `auto-compaction-mode`, so members begin to discard old revisions, which cannot be undone; to keep them, add `--auto-compaction-retention=0` to `etcd-args`',
    only: {
      clusters: 'A configuration file has a retention and no mode',
      test: ({ usesConfigFile, setting }) =>
        usesConfigFile &&
        Number(setting('auto-compaction-retention')) > 0 &&
        setting('auto-compaction-mode') === undefined,
    },
    source: 'NewConfig and parseCompactionRetention in server/embed of 3.5 and 3.6',
  },
  {
    since: ['3.6.0'],
    shownIn: 'clientEffects',
    effect:
      'errors of the JSON gateway have a `message` field but no `error` field, which Patroni before 4.1.1 needs to recognize them',
    only: {
      clusters: 'The JSON gateway is enabled',
      test: ({ setting }) => !isGoFalse(setting('enable-grpc-gateway') ?? ''),
    },
    source:
      'grpc-gateway v2 in server/go.mod of 3.6; patroni/dcs/etcd3.py of 4.1.0; Patroni release notes, 4.1.1',
  },
  {
    since: ['3.6.0'],
    shownIn: 'clientEffects',
    effect:
      'scripts must use `etcdutl` for `snapshot status`, `snapshot restore` and `defrag --data-dir`; `etcdctl snapshot status` checks nothing and exits with 0',
    source: 'etcd CHANGELOG-3.6, 3.6.0-rc.0, Deprecations',
  },
  {
    since: ['3.6.0'],
    shownIn: 'notes',
    effect: 'the peer port no longer serves client requests',
    source: 'etcd CHANGELOG-3.6, 3.6.0-rc.0, Breaking Changes',
  },
  {
    since: ['3.6.0'],
    shownIn: 'notes',
    effect: 'the default of `--snapshot-count` is 10000 instead of 100000',
    only: ifUnset('snapshot-count'),
    source: 'etcd.io docs/v3.6/upgrades/upgrade_3_6',
  },
]

/** Returns the release that brought a change to this version; undefined if the version lacks the change. */
const introducedIn = ({ since, until }: KnownChange, version: string): string | undefined =>
  until && reachedRelease(until, version) ? undefined : reachedRelease(since, version)

const reachedRelease = (releases: readonly string[], version: string): string | undefined => {
  const first = releases.findLast((release) => compareMinors(release, version) <= 0)
  return first !== undefined && (minorOf(first) !== minorOf(version) || !isDowngrade([first], version))
    ? first
    : undefined
}

/** Returns the changes that affect a member when it goes from one release to another, a sentence each. */
export const knownChangesBetween = (
  from: string,
  to: string,
  member: MemberFacts,
): readonly { readonly shownIn: KnownChange['shownIn']; readonly text: string }[] =>
  KNOWN_CHANGES.flatMap((change) => {
    const { shownIn, effect, only } = change
    const release = introducedIn(change, to)
    return release === undefined || introducedIn(change, from) !== undefined || only?.test(member) === false
      ? []
      : [{ shownIn, text: `from etcd ${release} on, ${effect.replaceAll('`', '')}` }]
  })
