import { describe, expect, it } from 'vitest'
import { startAfterDropIn } from '../../src/etcd/drop-in/drop-in.js'
import { TEMPORARY_SNAPSHOT_COUNT } from '../../src/etcd/releases/upgrade-flags.js'
import { resolveSettings } from '../../src/etcd/settings/settings.js'
import type { StartConfig } from '../../src/etcd/unit/foreign-start.js'
import { expectWording } from '../plan/findings.js'
import {
  dropInDir,
  type Texts,
  type SpecOverrides,
  unit,
  started,
  configured,
  args,
  upgrade,
  TO_36,
  TO_37,
  COUNT,
  plan,
  applied,
  settings,
  expectEmpty,
  below,
} from './drop-in.fixture.js'

describe.each([
  ['flags', started('/bin/etcd --name a --snapshot-count 5')],
  [
    'environment variables',
    started('/bin/etcd', { ETCD_NAME: 'a', ETCD_SNAPSHOT_COUNT: '5', ETCD_VERSION: '3' }),
  ],
  ['$ARGS', started('/bin/etcd $ARGS', {}, '/bin/etcd --name=a --snapshot-count=5')],
  [
    'flags with expanded values',
    started('/bin/etcd --name %H --snapshot-count=${N}', {}, 'etcd --name a --snapshot-count=5'),
  ],
  [
    'a shell wrapper',
    started('/bin/bash -c "GOMAXPROCS=$(nproc) /bin/etcd"', { ETCD_NAME: 'a', ETCD_SNAPSHOT_COUNT: '5' }),
  ],
  [
    'flags in a shell wrapper',
    started(
      String.raw`/bin/sh -c "export A=\"b c\"; exec /bin/etcd --name=\"a\" $ARGS"`,
      {},
      '/bin/etcd --name=a --snapshot-count=5',
    ),
  ],
  ['an env wrapper', started('/usr/bin/env GOMAXPROCS=2 /bin/etcd --name a --snapshot-count 5')],
  ['a YAML config file', configured('name: a\nSnapshot-Count: 5 # few\n')],
  ['a JSON config file', configured('{"name": "a", "snapshot-count": 5}')],
])('an adopted member that is configured with %s', (_, start) => {
  it('is unchanged unless a different setting is requested', () => {
    expectEmpty(start)
    expectEmpty(start, args({ 'snapshot-count': '5' }))
  })

  it('gets a new setting once, and keeps it and its binary when the inputs omit them', () => {
    expect(plan(start, COUNT).changes).toEqual(['--snapshot-count: 5 -> 7'])
    const after = applied(applied(start, COUNT), { program: '/opt/e%d/etcd' })
    expect(settings(after)).toEqual({ name: 'a', 'snapshot-count': '7' })
    expectEmpty(after, COUNT)
    expectEmpty(after)
    expect(plan(after)).toMatchObject({ program: '/opt/e%d/etcd', originalProgram: '/bin/etcd' })
  })

  it('returns to its original value if etcd-args no longer has the flag', () => {
    const after = applied(applied(start, COUNT), args({ 'auth-token': 'simple,a= "$b" %c\\' }))
    expect(settings(after)).toEqual({ name: 'a', 'snapshot-count': '5', 'auth-token': 'simple,a= "$b" %c\\' })
    expectEmpty(after)
  })

  it('does not keep a temporary flag from an upgrade step', () => {
    const between = applied(applied(start, COUNT), { args: [TEMPORARY_SNAPSHOT_COUNT] })
    expect(plan(between).changes).toEqual(['--snapshot-count: 10 -> 7'])
  })
})

it('a drop-in repeats the original ExecStart line, and unsets the variable of each added flag', () => {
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

it('a config file is copied only to change a setting, and its secrets stay out of drop-in and plan', () => {
  const start = configured('initial-cluster-token: hush\nenable-v2: no\nproxy: "off"\nwal-dir:\n')
  expect(Object.keys(plan(start, TO_36).files!)).toEqual(['dropIn'])
  const requested = args({ 'auto-compaction-retention': '8', 'grpc-keepalive-timeout': '1m30s' })
  const { files, ...rest } = plan(start, requested)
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
    auto-compaction-mode: "periodic"
    "
  `)
})

it.each<[string, StartConfig, SpecOverrides, Texts]>([
  [
    'removed flags that had no effect',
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
    'environment variables',
    started('/bin/etcd --feature-gates=CompactHashCheck=true', {
      ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK: 'True',
      ETCD_EXPERIMENTAL_TXN_MODE_WRITE_WITH_SHARED_BUFFER: '0',
    }),
    TO_37,
    { 'feature-gates': 'CompactHashCheck=true,InitialCorruptCheck=true,TxnModeWriteWithSharedBuffer=false' },
  ],
  [
    'config file keys',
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
    'a boolean setting that etcd-args has disabled',
    applied(started('/bin/etcd', { ETCD_ENABLE_V2: 'true' }), args({ 'enable-v2': 'false' })),
    TO_36,
    {},
  ],
])(
  'the drop-in for an upgrade translates %s, and the next plan is empty',
  (_, start, requested, expected) => {
    const after = applied(start, requested)
    expect(settings(after)).toEqual(expected)
    expectEmpty(after, { runningVersion: requested.version!, version: requested.version! })
  },
)

it('a drop-in does not revive a variable that the running release already ignores', () =>
  expectEmpty(started('/bin/etcd', { ETCD_DEBUG: 'true' })))

it('a drop-in adds and removes listeners only if their inputs are set', () => {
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
])('a change to the files that a drop-in overrides is detected (%#)', (before, after, changes) =>
  expect(plan(below(applied(before, COUNT), after)).changes).toEqual(changes),
)

const [TLS, PLAIN, METRICS] = ['https://10.0.0.1:9', 'http://127.0.0.1:9', 'http://127.0.0.1:2381']
const CLOSE: SpecOverrides = { localHttpListener: false }

/** Returns a member with a drop-in from an older release of the action, which only appended its flags. */
const withOlderDropIn = (start: StartConfig, requested: SpecOverrides): StartConfig => {
  const { dropIn, config } = plan(start, requested).files!
  return startAfterDropIn(start, dropInDir, {
    dropIn: dropIn.replace(/.*replaced\.invalid.*\n/, ''),
    ...(config && { config: config.replace(/auto-compaction-mode.*\n/, '') }),
  })
}

describe.each<[string, string, string, SpecOverrides, string, string]>([
  [
    'a variable',
    '--listen-client-urls https://${IP}:9,' + PLAIN,
    `--listen-client-urls ${TLS},${PLAIN}`,
    CLOSE,
    TLS,
    'local-http-listener',
  ],
  ['$ARGS', '$ARGS', `--listen-client-urls=${TLS},${PLAIN}`, CLOSE, TLS, 'local-http-listener'],
  [
    '$ARGS, for metrics',
    '$ARGS',
    `--listen-metrics-urls=${METRICS},http://10.0.0.1:2381`,
    { metricsUrls: METRICS },
    METRICS,
    'metrics-urls',
  ],
  [
    '$ARGS, for CORS origins',
    '$ARGS',
    '--cors=http://a:1,http://b:1',
    args({ cors: 'http://a:1' }),
    'http://a:1',
    'etcd-args',
  ],
])('a drop-in that keeps one URL of a list from %s', (_, line, running, requested, expected, input) => {
  const start = started(`/bin/etcd ${line}`, {}, `/bin/etcd ${running}`)
  const name = /[a-z-]+/.exec(running.slice(2))![0]
  const inProcess = ({ argv = [] }: StartConfig) => resolveSettings({ argv }).get(name).value

  it('replaces the list, although etcd ignores a URL that is already in it', () => {
    const after = applied(start, requested)
    expect(after.argv?.slice(-2)).toEqual([`--${name}=http://replaced.invalid:1`, `--${name}=${expected}`])
    expect([inProcess(after), settings(after)[name]]).toEqual([expected, expected])
    expectEmpty(after, requested)
    expectEmpty(after)
  })

  it('detects that an older drop-in had no effect, and replaces it', () => {
    const older = withOlderDropIn(start, requested)
    expect(inProcess(older)).toBe(inProcess(start))
    expect(plan(older).unappliedInputs).toEqual([input])
    expect(inProcess(applied(older, requested))).toBe(expected)
  })
})

it('an older drop-in whose URL list is in effect is kept', () => {
  const start = started(
    '/bin/etcd $ARGS',
    {},
    `/bin/etcd --listen-client-urls=${TLS},https://[::1]:9,${PLAIN}`,
  )
  expectEmpty(withOlderDropIn(start, CLOSE), CLOSE)
})

it('a drop-in lets $ARGS override earlier flags, and merges feature gates', () => {
  const running = '/bin/etcd --max-wals 3 --max-wals 4 --feature-gates=CompactHashCheck=true'
  const start = started('/bin/etcd --max-wals 3 $ARGS', {}, running)
  const requested = {
    runningVersion: '3.6.14',
    version: '3.6.14',
    ...args({ 'max-wals': '3', 'feature-gates': 'LeaseCheckpoint=true' }),
  }
  expect(plan(start, requested).changes).toEqual([
    '--max-wals: 4 -> 3',
    '--feature-gates: CompactHashCheck=true -> CompactHashCheck=true,LeaseCheckpoint=true',
  ])
  expectEmpty(applied(start, requested), requested)
})

describe('a setting in a copied config file', () => {
  const RETENTION = args({ 'auto-compaction-retention': '1' })
  const ON_36 = { ...RETENTION, runningVersion: '3.6.14', version: '3.6.14' }

  it.each<[string, SpecOverrides, Texts]>([
    ['name: a', RETENTION, { 'auto-compaction-mode': 'periodic' }],
    ['auto-compaction-mode: ""', RETENTION, { 'auto-compaction-mode': 'periodic' }],
    ['auto-compaction-mode: revision', RETENTION, { 'auto-compaction-mode': 'revision' }],
    [
      'name: a',
      args({ 'experimental-enable-distributed-tracing': 'true' }),
      { 'experimental-distributed-tracing-address': 'localhost:4317' },
    ],
  ])('gets the same defaults as the equivalent flag (%#)', (text, requested, expected) => {
    const after = applied(configured(text), requested)
    expect(settings(after)).toMatchObject(expected)
    expectEmpty(after, requested)
  })

  it('is corrected under an older drop-in only where etcd ignores it', () => {
    expect(plan(withOlderDropIn(configured('name: a'), RETENTION)).unappliedInputs).toEqual(['etcd-args'])
    expectEmpty(withOlderDropIn(configured('name: a'), ON_36), ON_36)
  })
})

it("a drop-in keeps a shell wrapper's variables, and passes the binary and flags as arguments", () => {
  const { files } = plan(started('-/bin/bash -c "GOMAXPROCS=$(nproc) /bin/etcd ${MORE}"'), TO_36)
  expect(files?.dropIn.split('ExecStart=').at(-1)).toBe(
    '-/bin/bash -c "GOMAXPROCS=$(nproc) exec \\"$$0\\" \\"$$@\\"" /opt/etcd \\\n  $MORE\n',
  )
})

it.each([
  '/bin/sh -c "ETCD_NAME=$(hostname) /bin/etcd"',
  '/bin/sh -c ". /etc/etcd.sh; /bin/etcd"',
  '/bin/sh -c "/bin/etcd --name=$(hostname)"',
  '/bin/sh -c "/bin/etcd --name=$HOSTNAME"',
  '/bin/sh -c "/bin/etcd | logger"',
  '/bin/sh -c "/bin/etcd; true"',
  '/bin/sh -c "/bin/etcd $1" sh --name=a',
  '/usr/bin/env ETCD_NAME=a /bin/etcd',
  '/usr/bin/env -i /bin/etcd',
])('no drop-in can replace the command %s', (line) => {
  expect(plan(started(line), COUNT).findings).toMatchObject([{ kind: 'start-wrapped' }])
})

it('peer-cert-allowed-cn is written to a config file as a list', () => {
  const requested = { ...args({ 'peer-cert-allowed-cn': 'a,b' }), version: '3.5.15' }
  const start = applied(configured('name: a'), requested)
  expect(start.configs?.at(-1)?.text).toMatch(/peer-transport-security:\s+allowed-cn:\s+- "a"\s+- "b"/)
  expectEmpty(start, requested)
})

const REFUSED: [string, StartConfig, SpecOverrides][] = [
  ['setting-dropped', started('/bin/etcd', { ETCD_ENABLE_V2: 'true' }), TO_36],
  ['setting-dropped', configured('experimental-enable-v2v3: /a'), TO_36],
  ['flag-from-variable', started('/bin/etcd $ARGS', {}, '/bin/etcd --enable-v2=false'), TO_36],
  ['start-wrapped', started('/bin/bash -c "/bin/etcd 2>>/var/log/etcd"'), COUNT],
  [
    'drop-in-overridden',
    { variables: [], units: [unit('/bin/etcd'), unit('/bin/etcd', `${dropInDir}/zzz.conf`)] },
    COUNT,
  ],
  ['flag-has-no-key', configured('name: a'), args({ 'raft-read-timeout': '5s' })],
  ['flag-has-no-key', configured('name: a'), { ...args({ 'peer-cert-allowed-cn': 'a' }), version: '3.5.14' }],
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

it.each(REFUSED)('a drop-in is refused as %s (%#)', (kind, start, requested) => {
  const { findings, files } = plan(start, requested)
  expect([findings.map((one) => one.kind), files]).toEqual([[kind], undefined])
  if (kind !== 'changed-below-drop-in') expectEmpty(start)
})

it('every drop-in refusal has the expected wording', () =>
  expectWording(
    'drop-in',
    REFUSED.flatMap(([, start, requested]) => plan(start, requested).findings),
  ))

describe('the drop-in for a downgrade', () => {
  const [TO_35, ON_35] = [upgrade('3.6.14', '3.5.33'), { runningVersion: '3.5.33', version: '3.5.33' }]
  const OLDER = { 'experimental-initial-corrupt-check': 'true', 'experimental-corrupt-check-time': '5m' }

  it.each([
    ['flags', started('/bin/etcd --feature-gates=InitialCorruptCheck=true --corrupt-check-time=5m')],
    [
      'environment variables',
      started('/bin/etcd', { ETCD_FEATURE_GATES: 'InitialCorruptCheck=true', ETCD_CORRUPT_CHECK_TIME: '5m' }),
    ],
    [
      'config file keys',
      configured('feature-gates: InitialCorruptCheck=true\ncorrupt-check-time: 300000000000\n'),
    ],
    [
      'recorded etcd-args',
      applied(started('/bin/etcd'), {
        runningVersion: '3.6.14',
        version: '3.6.14',
        ...args({ 'feature-gates': 'InitialCorruptCheck=true', 'corrupt-check-time': '5m' }),
      }),
    ],
  ])('translates %s, keeps the translation, and reverses it on the next upgrade', (_, start) => {
    const older = applied(start, TO_35)
    expect(settings(older)).toEqual(OLDER)
    expectEmpty(older, ON_35)
    expect(settings(applied(older, upgrade('3.5.33', '3.6.14')))).toEqual(settings(start))
  })

  it('keeps the feature gates that 3.6 supports', () => {
    const start = started('/bin/etcd', { ETCD_FEATURE_GATES: 'PriorityRequest=false,CompactHashCheck=true' })
    const older = applied(start, upgrade('3.7.1', '3.6.14'))
    expect(settings(older)).toEqual({ 'feature-gates': 'CompactHashCheck=true' })
    expectEmpty(older, { runningVersion: '3.6.14', version: '3.6.14' })
  })

  it('adds auto-compaction-mode to a config file, because 3.5 exits without it', () => {
    const older = applied(configured('auto-compaction-retention: 1h\n'), TO_35)
    expect(settings(older)).toEqual({ 'auto-compaction-retention': '1h', 'auto-compaction-mode': 'periodic' })
    expectEmpty(older, ON_35)
  })

  it('does not activate settings that 3.5 has always ignored', () => {
    expectEmpty(started('/bin/etcd', { ETCD_CORRUPT_CHECK_TIME: '5m', ETCD_LOG_FORMAT: 'console' }))
    expectEmpty(configured('auto-compaction-retention: "1"\n'))
  })

  it('refuses a setting that cannot be translated', () =>
    expect(plan(started('/bin/etcd', { ETCD_LOG_FORMAT: 'console' }), TO_35).findings).toEqual([
      {
        kind: 'setting-dropped',
        problem:
          'it runs with --log-format (/etc/etcd.env), which etcd 3.5.33 does not have in that form, and which cannot be translated',
        next: 'if nothing needs it, remove it there and restart the member',
      },
    ]))
})
