import { describe, expect, it } from 'vitest'
import { type DropInWish, planDropIn, startAfter } from '../../src/etcd/drop-in.js'
import { effectiveFlags, type ForeignStart } from '../../src/etcd/foreign-start.js'
import { SNAPSHOT_COUNT } from '../../src/etcd/upgrade-flags.js'
import { expectWording } from '../plan/findings.js'

const folder = '/etc/systemd/system/etcd.service.d'
type Texts = Record<string, string | undefined>
type Wish = Partial<DropInWish>

const unit = (line: string, path = '/lib/etcd.service') => ({ path, text: `[Service]\nExecStart=${line}\n` })
const started = (line: string, variables: Texts = {}, running?: string): ForeignStart => ({
  units: [unit(line)],
  variables: Object.entries(variables).map(([name, value]) => ({ name, value, source: '/etc/etcd.env' })),
  argv: running?.split(' '),
})
const configured = (text: string): ForeignStart => ({
  ...started('/bin/etcd --config-file /etc/etcd.yml'),
  configs: [{ path: '/etc/etcd.yml', text }],
})
const args = (flags: Record<string, string>): Wish => ({
  args: Object.entries(flags).map(([name, value]) => ({ name, value })),
})
const upgrade = (runs: string, version: string): Wish => ({ runs, version, program: '/opt/etcd' })
const [TO_36, TO_37] = [upgrade('3.5.30', '3.6.14'), upgrade('3.6.14', '3.7.1')]
const COUNT = args({ 'snapshot-count': '7' })

const plan = (start: ForeignStart, wish: Wish = {}) =>
  planDropIn(start, { folder, runs: '3.5.30', version: '3.5.30', ...wish })
const applied = (start: ForeignStart, wish: Wish): ForeignStart => {
  const { files, findings } = plan(start, wish)
  expect(findings).toEqual([])
  return startAfter(start, folder, files!)
}
const settings = (start: ForeignStart): Texts =>
  Object.fromEntries(effectiveFlags(start).map(({ name, value }) => [name, value]))
const expectEmpty = (start: ForeignStart, wish: Wish = {}): void => {
  const { files, findings, changes } = plan(start, wish)
  expect({ files, findings, changes }).toEqual({ findings: [], changes: [] })
}
/** Replaces the other tool's files, and keeps ours. */
const below = (start: ForeignStart, { units, configs = [] }: ForeignStart): ForeignStart => ({
  ...start,
  units: [...units, ...start.units.slice(1)],
  configs: [...configs, ...(start.configs?.slice(1) ?? [])],
})

describe.each([
  ['flags', started('/bin/etcd --name a --snapshot-count 5')],
  ['variables', started('/bin/etcd', { ETCD_NAME: 'a', ETCD_SNAPSHOT_COUNT: '5', ETCD_VERSION: '3' })],
  ['$ARGS', started('/bin/etcd $ARGS', {}, '/bin/etcd --name=a --snapshot-count=5')],
  [
    'expanded values',
    started('/bin/etcd --name %H --snapshot-count=${N}', {}, 'etcd --name a --snapshot-count=5'),
  ],
  ['YAML', configured('name: a\nSnapshot-Count: 5 # few\n')],
  ['JSON', configured('{"name": "a", "snapshot-count": 5}')],
])('a member with %s', (_, start) => {
  it('stays as it is unless something else is asked for', () => {
    expectEmpty(start)
    expectEmpty(start, args({ 'snapshot-count': '5' }))
  })

  it('gets a setting once, and keeps it and its program if they are left out', () => {
    expect(plan(start, COUNT).changes).toEqual(['--snapshot-count: 5 -> 7'])
    const after = applied(applied(start, COUNT), { program: '/opt/e%d/etcd' })
    expect(settings(after)).toEqual({ name: 'a', 'snapshot-count': '7' })
    expectEmpty(after, COUNT)
    expectEmpty(after)
    expect(plan(after)).toMatchObject({ program: '/opt/e%d/etcd', theirProgram: '/bin/etcd' })
  })

  it('returns to its own value if etcd-args no longer has the flag', () => {
    const after = applied(applied(start, COUNT), args({ 'auth-token': 'a "$b" %c\\' }))
    expect(settings(after)).toEqual({ name: 'a', 'snapshot-count': '5', 'auth-token': 'a "$b" %c\\' })
    expectEmpty(after)
  })

  it('does not keep the flag of one step of an upgrade', () => {
    const between = applied(applied(start, COUNT), { args: [SNAPSHOT_COUNT] })
    expect(plan(between).changes).toEqual(['--snapshot-count: 10 -> 7'])
  })
})

it('repeats the line as it is written, and unsets the variable of each flag that it adds', () => {
  const start = started('-/bin/ionice -c2 /bin/etcd --name "%H" --pre-vote $ARGS --snapshot-count 5')
  expect(plan(start, { ...COUNT, program: '/opt/etcd' }).files?.dropIn).toMatchInlineSnapshot(`
    "# Written by etcd-deploy, which replaces changes made here: change its inputs instead.
    # program: /opt/etcd
    # etcd-args: --snapshot-count=7
    [Service]
    UnsetEnvironment=ETCD_SNAPSHOT_COUNT
    ExecStart=
    ExecStart=-/bin/ionice -c2 /opt/etcd \\
      --name "%H" \\
      --pre-vote \\
      $ARGS \\
      --snapshot-count=7
    "
  `)
})

it('copies a config file only for a setting, and keeps its secrets out of all else', () => {
  const start = configured('initial-cluster-token: hush\nenable-v2: no\nproxy: "off"\nwal-dir:\n')
  expect(Object.keys(plan(start, TO_36).files!)).toEqual(['dropIn'])
  const wish = args({ 'auto-compaction-retention': '8', 'grpc-keepalive-timeout': '1m30s' })
  const { files, ...rest } = plan(start, wish)
  expect(JSON.stringify([rest, files?.dropIn])).not.toContain('hush')
  expect(files?.config).toMatchInlineSnapshot(`
    "# Copy of /etc/etcd.yml
    # Written by etcd-deploy, which replaces changes made here: change its inputs instead.
    initial-cluster-token: hush
    enable-v2: no
    proxy: "off"
    wal-dir:
    auto-compaction-retention: "8"
    grpc-keepalive-timeout: 90000000000
    "
  `)
})

it.each<[string, ForeignStart, Wish, Texts]>([
  [
    'flags without effect',
    started('/bin/etcd --enable-v2=false --proxy off --proxy-read-timeout 5'),
    TO_36,
    {},
  ],
  [
    'a removed value',
    started('/bin/etcd --debug', { ETCD_LOGGER: 'capnslog' }),
    upgrade('3.4.23', '3.5.30'),
    { logger: 'zap', 'log-level': 'debug' },
  ],
  [
    'variables',
    started('/bin/etcd --feature-gates=A=true', {
      ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK: 'True',
      ETCD_EXPERIMENTAL_TXN_MODE_WRITE_WITH_SHARED_BUFFER: '0',
    }),
    TO_37,
    { 'feature-gates': 'A=true,InitialCorruptCheck=true,TxnModeWriteWithSharedBuffer=false' },
  ],
  [
    'keys',
    configured('experimental-corrupt-check-time: 60000000000\nexperimental-snapshot-catch-up-entries: 9'),
    TO_37,
    { 'corrupt-check-time': '1m', 'snapshot-catchup-entries': '9' },
  ],
  [
    'the old name of a requested flag',
    started('/bin/etcd --experimental-memory-mlock'),
    { ...TO_36, ...args({ 'memory-mlock': 'false' }) },
    { 'memory-mlock': 'false' },
  ],
  [
    'a switch that etcd-args has turned off',
    applied(started('/bin/etcd', { ETCD_ENABLE_V2: 'true' }), args({ 'enable-v2': 'false' })),
    TO_36,
    {},
  ],
])('translates %s, and keeps that afterwards', (_, start, wish, expected) => {
  const after = applied(start, wish)
  expect(settings(after)).toEqual(expected)
  expectEmpty(after, { runs: wish.version!, version: wish.version! })
})

it('does not revive a variable that the running release already ignores', () =>
  expectEmpty(started('/bin/etcd', { ETCD_DEBUG: 'true' })))

it('adds and removes listeners only if their inputs are set', () => {
  const start = started('/bin/etcd --listen-client-urls=https://10.0.0.1:9,http://127.0.0.1:9')
  expectEmpty(start, { localHttpListener: true })
  const metricsUrls = 'http://127.0.0.1:2381'
  const after = applied(start, { localHttpListener: false, metricsUrls })
  expect(settings(after)).toEqual({
    'listen-client-urls': 'https://10.0.0.1:9',
    'listen-metrics-urls': metricsUrls,
  })
  expectEmpty(after)
  expect(settings(applied(after, { localHttpListener: true }))).toMatchObject(settings(start))
})

it.each([
  [started('/bin/etcd'), started('/bin/etcd --max-wals 3'), ['--max-wals: (none) -> 3']],
  [started('/bin/etcd'), started('/bin/etcd $MORE'), ['ExecStart= in /lib/etcd.service has changed']],
  [configured('max-wals: 2'), configured('max-wals: 3'), ['--max-wals: 2 -> 3']],
  [configured('initial-cluster: a'), configured('# grown\ninitial-cluster: a,b'), []],
])('notices a change below the drop-in (%#)', (before, after, changes) =>
  expect(plan(below(applied(before, COUNT), after)).changes).toEqual(changes),
)

const REFUSED: [string, ForeignStart, Wish][] = [
  ['setting-dropped', started('/bin/etcd', { ETCD_ENABLE_V2: 'true' }), TO_36],
  ['setting-dropped', configured('experimental-enable-v2v3: /a'), TO_36],
  ['flag-from-variable', started('/bin/etcd $ARGS', {}, '/bin/etcd --enable-v2=false'), TO_36],
  ['start-wrapped', started('/bin/bash -c "GOMAXPROCS=$(nproc) /bin/etcd"'), COUNT],
  [
    'drop-in-overridden',
    { variables: [], units: [unit('/bin/etcd'), unit('/bin/etcd', `${folder}/zzz.conf`)] },
    COUNT,
  ],
  ['flag-has-no-key', configured('name: a'), args({ 'raft-read-timeout': '5s' })],
  ['flag-has-no-key', configured('name: a'), args({ 'peer-cert-allowed-cn': 'a' })],
  ['flag-has-no-key', configured('name: a'), args({ 'max-wals': 'many' })],
  ['flag-unknown-to-release', configured('name: a'), args({ 'max-learners': '2' })],
  ['config-file-unreadable', configured('snapshot-count: &n 5\nmax-wals: *n'), COUNT],
  [
    'listener-taken',
    started('/bin/etcd --listen-client-urls=https://0.0.0.0:9'),
    { localHttpListener: true },
  ],
  [
    'changed-below-drop-in',
    below(applied(configured('data-dir: /a'), COUNT), configured('data-dir: /b')),
    {},
  ],
]

it.each(REFUSED)('refuses with %s (%#)', (kind, start, wish) => {
  const { findings, files } = plan(start, wish)
  expect([findings.map((one) => one.kind), files]).toEqual([[kind], undefined])
  if (kind !== 'changed-below-drop-in') expectEmpty(start)
})

it('words each refusal', () =>
  expectWording(
    'drop-in',
    REFUSED.flatMap(([, start, wish]) => plan(start, wish).findings),
  ))
