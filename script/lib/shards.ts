/** The tests that script/test leaves out are in shards. This file says which there are, and which a change needs. */

/** Each is a folder of `__tests__/e2e/`, but for `slow`, which needs no hosts. */
export const SHARDS = [
  'access',
  'adopted',
  'bootstrap',
  'compat',
  'data',
  'defaults',
  'fleet',
  'gitea',
  'gitlab',
  'health',
  'hosts',
  'kinds',
  'lab',
  'members',
  'power',
  'recovery',
  'roll',
  'slow',
  'tls-health',
  'upgrade',
] as const
export type Shard = (typeof SHARDS)[number]

/** The shards that parse diagrams. script/test installs mermaid only for these. */
export const MERMAID_SHARDS: readonly Shard[] = ['roll', 'slow']

/** These shards allow no warning, and a second lab makes the disk slow enough to cause one. */
export const SERIAL_SHARDS: readonly Shard[] = ['defaults']

export const shardDirectory = (shard: Shard): string =>
  shard === 'slow' ? '__tests__/slow/' : `__tests__/e2e/${shard}/`

/**
 * Paths, and the shards that a change to them needs. Rows add up, and a path without a row needs all shards.
 * vitest cannot work this out from imports, because these tests run the bundle.
 */
export const ROWS: readonly (readonly [paths: RegExp, shards: readonly Shard[]])[] = [
  // What every run goes through. Its own row keeps a narrower one from matching alone.
  [/^src\/(engine|ssh|host\/sh\/(lib|facts))\//, SHARDS],
  [/^src\/.*(restore|snapshot|keys|scratch|destroy|defrag|backup)/, ['data']],
  [
    /^src\/(plan\/(adopted|new-layout|unset-inputs|locate)\/|.*(cluster\/paths|stages\/new-layout|old-data-paths|etcds)|etcd\/(drop-in\/|.*-start|settings\/config-))/,
    ['adopted', 'data'],
  ],
  [/^src\/(plan\/members\/|apply\/stages\/members\.ts)/, ['members', 'recovery', 'adopted']],
  [/^src\/(plan\/(recovery\/|bootstrap\/(evidence|situation))|apply\/stages\/start\.ts)/, ['recovery']],
  [
    /^src\/(plan\/(change|certificates|release)\/|(host\/(staged-files|rollback-timer)|apply\/stages\/change)\.ts)/,
    ['roll', 'upgrade', 'tls-health'],
  ],
  [/^src\/(.*(raft|save-snapshots)|etcd\/releases\/upgrade)/, ['upgrade']],
  [/^src\/(pki\/|observe\/|health\/|run\/(health\/|deploy\/(verify|final-checks)))/, ['tls-health']],
  [/^src\/(observe|health|run\/health)\//, ['health']],
  [
    /^(src\/(inputs|command-line|ci|init|report)\/|action\.yml|node24\/|templates\/)/,
    ['bootstrap', 'compat', 'defaults', 'fleet'],
  ],
  [/^src\/(fleet\/|terminal\/|.*clusters-file)|^(\.github\/workflows|docs\/examples)\/fleet\.yml/, ['fleet']],
  [/^src\/(terminal|forge)\//, ['defaults']],
  [/^src\/runner\//, ['access']],
  [/^src\/(forge\/|init\/workflow|.*(forge|notification|run-url)\.ts)/, ['gitea']],
  [/^(src\/(inputs|command-line|ci)|templates|script\/gitlab)\//, ['gitlab']],
  [/^src\/host\/sh\/(data|etcdctl|install|restore|roll|service|snapshots)\//, ['power']],

  [/^lab\/(kinds\/|lib\/virtual)/, ['kinds']],
  [/^lab\/kinds\/power/, ['power']],
  [/^campaign\/(client-experience|etcd|protobuf)\.ts/, ['health']],
  [/^(lab|script)\/demo/, ['lab']],
  [/^(script\/mermaid\/|__tests__\/report\/mermaid-parser\.ts)/, MERMAID_SHARDS],
  [
    /^__tests__\/e2e\/smoke\/(own-cluster|runs|served|story)\.ts/,
    ['adopted', 'hosts', 'kinds', 'power', 'tls-health'],
  ],

  // Pages and examples whose commands are run on hosts.
  [
    /^(README\.md|docs\/(manual-setup|secrets)\.md|docs\/examples\/|__tests__\/(docs|workflows)\/)/,
    ['bootstrap', 'defaults'],
  ],
  [/^(docs\/(other-ci\.md|examples\/gitlab\/)|__tests__\/workflows\/other-ci\.ts)/, ['gitlab']],
  [/^docs\/certificates\.md/, ['tls-health']],
  [/^docs\/examples\//, ['data']],
  [/^docs\/least-privilege\.md/, ['bootstrap', 'health', 'tls-health']],
  [/^(docs\/prometheus\.md|src\/report\/prometheus\.ts)/, ['health']],
  [/^docs\/authentication\.md/, ['tls-health']],
  [/^docs\/enable-tls\.md/, ['adopted']],

  ...SHARDS.map((shard) => [new RegExp(`^${shardDirectory(shard)}`), [shard]] as const),
  // The slow tests share the fixtures of the unit tests, and repeat those of the scripts for hosts under bash.
  [/^__tests__\/(?!e2e\/|invariants\/).*\/.*(?<!\.test\.ts)$/, ['slow']],
  [/^__tests__\/host\//, ['slow']],
  [/^__tests__\/plan\/rollouts\/.*(?<!\.test\.ts)$/, ['upgrade']],
  // What script/test checks by itself, or no test runs. The bundle and sh.json follow their sources.
  [/^__tests__\/((?!e2e\/).*\.test\.ts|e2e\/(smoke|kill-points)\/.*|seconds\.json)$/, []],
  [
    /^(dist|docs|bench|campaign|script\/generators|\.github)\/|^script\/campaign$|^src\/host\/sh\.json$|\.md$/,
    [],
  ],
]

/** Returns the shards that a change to these files needs. Every change to the source needs `slow`. */
export const shardsFor = (paths: readonly string[]): readonly Shard[] => {
  const needed = paths.flatMap((path) => {
    const rows = ROWS.filter(([pattern]) => pattern.test(path))
    if (rows.length === 0) return SHARDS
    return [...rows.flatMap(([, shards]) => shards), ...(path.startsWith('src/') ? ['slow'] : [])]
  })
  return SHARDS.filter((shard) => needed.includes(shard))
}
