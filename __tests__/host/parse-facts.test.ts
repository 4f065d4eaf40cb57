import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import type { EnvironmentFact } from '../../src/cluster/facts/service.js'
import { environmentFile, nextStartVariables } from '../../src/etcd/settings/environment.js'
import { estimateClockSkew, parseEnvironment, parseFacts } from '../../src/host/parse-facts.js'
import { localSession, SHELLS } from './local-session.js'

let tempDir: string

beforeEach(() => {
  tempDir = mkdtempSync(join(tmpdir(), 'environment-'))
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const put = (path: string, ...lines: readonly string[]): string => {
  const file = join(tempDir, path)
  mkdirSync(join(file, '..'), { recursive: true })
  writeFileSync(file, lines.join('\n'))
  return file
}

describe.each(SHELLS)("reading the service's environment under $name", ({ argv }) => {
  const session = localSession(argv)
  const read = async (pid = 0, service = 'etcd'): Promise<EnvironmentFact> => {
    const { stdout, stderr } = await session.run({
      label: 'environment',
      script: shellScript('service=$1 unit_dir=$2 pid=$3 unit=$2/$1.service\n. facts/environment.sh'),
      args: [service, tempDir, String(pid)],
      timeoutMs: 30_000,
    })
    // Ignores the errors of systemctl on a machine without systemd.
    expect(
      stderr.replace(/^.*systemctl.*$|^System has not been booted.*$|^Failed to connect.*$/gim, '').trim(),
    ).toBe('')
    const rows = stdout.split('\n').map((line) => line.split('\t'))
    return parseEnvironment(rows.filter(([key]) => key === 'env').map((row) => row.slice(1)))
  }
  const ofFiles = ({ given }: EnvironmentFact) =>
    given.filter(({ kind }) => kind !== 'manager' && kind !== 'specifier')
  const textsIn = (fact: EnvironmentFact): readonly string[] => ofFiles(fact).map(({ text }) => text)

  it('returns nothing if no variable is set', async () => {
    expect(ofFiles(await read())).toEqual([])
  })

  it("ignores variables whose names only resemble etcd's", async () => {
    put(
      'etcd.service',
      '[Service]',
      'Environment=ETCD_=a=b ETCD_A.B=1 ETCD_x=2 MYETCD_A=3 GOGCX=4 HTTP_PROXYS=5',
    )
    expect(ofFiles(await read())).toEqual([])
  })

  it('reports the file and line of each variable, in the order in which systemd reads them', async () => {
    const unit = put(
      'etcd.service',
      '[Service]',
      'Environment=ETCD_A=1 "ETCD_B=x y"',
      'ExecStart=/opt/etcd --a=1',
    )
    const later = put(
      'etcd.service.d/20.conf',
      '[Service]',
      '# Environment=ETCD_X=1',
      'Environment = ETCD_C=3 \\',
      '  ETCD_D=4',
    )
    const file = put('etcd.env', '# ETCD_X=1', '', '  ETCD_E=5', 'export ETCD_X=1')
    const first = put('etcd.service.d/10.conf', '[Service]', `EnvironmentFile=-${file}`)
    const all = put('service.d/15.conf', '[Service]', 'Environment=GODEBUG=x509negativeserial=1')
    const at = (path: string, line: number, text: string, by = path, kind = 'unit') => ({
      kind,
      file: path,
      line,
      by,
      text,
      hidden: false,
    })
    expect(ofFiles(await read())).toEqual([
      at(unit, 2, 'ETCD_A=1'),
      at(unit, 2, '"ETCD_B=x y"'),
      at(file, 3, 'ETCD_E=5', first, 'file'),
      at(all, 2, 'GODEBUG=x509negativeserial=1'),
      at(later, 3, 'ETCD_C=3'),
      at(later, 4, 'ETCD_D=4'),
    ])
  })

  it("prefers a service's drop-in to a global drop-in with the same name", async () => {
    put('service.d/10.conf', '[Service]', 'Environment=ETCD_A=all')
    put('etcd.service.d/10.conf', '[Service]', 'Environment=ETCD_A=one')
    expect(textsIn(await read())).toEqual(['ETCD_A=one'])
  })

  it('reports resets, unset variables, ExecStart overrides and missing files', async () => {
    put(
      'etcd.service.d/10.conf',
      ...[
        '[Service]',
        'Environment=',
        'UnsetEnvironment=ETCD_A "ETCD_B" ETCD_C=5',
        'EnvironmentFile=/gone/%n.env',
      ],
      ...['EnvironmentFile=-/gone/too', 'ExecStart=', 'ExecStart=/opt/etcd \\', '  --name=a'],
    )
    const rows = ofFiles(await read()).map(({ kind, line, text, file }) => [
      kind,
      line,
      kind === 'missing' ? file : text,
    ])
    expect(rows).toEqual([
      ['reset', 2, 'Environment'],
      ['unset', 3, 'ETCD_A'],
      ['unset', 3, '"ETCD_B"'],
      ['missing', 4, '/gone/etcd.service.env'],
      ['start', 6, ''],
      ['start', 7, '/opt/etcd \\'],
      ['start', 8, '--name=a'],
    ])
  })

  const valuesIn = (variables: readonly { name: string; value: string | undefined }[]) =>
    Object.fromEntries(variables.map(({ name, value }) => [name, value]))
  const variablesOf = async (service?: string) =>
    valuesIn(
      nextStartVariables({ given: (await read(0, service)).given.filter(({ kind }) => kind !== 'manager') }),
    )

  it('returns complete assignments that parse to the same values as in their file', async () => {
    const lines = [
      'ETCD_A="x,\\',
      'y"',
      'ETCD_B = 2 ',
      'ETCD_C=x\\',
      'ETCD_X=y',
      'ETCD_D=\\',
      '  "x"',
      'ETCD_E=5\r',

      `ETCD_F= 'x\\' "\\"y" z`,
      'ETCD_G=x\\\\',
      "; it's a comment",
      'ETCD_H=x"y',
      'ETCD_I=',
      'ETCD_J=x#y',
    ]
    put('etcd.service', '[Service]', 'EnvironmentFile=\\', `  ${put('etcd.env', ...lines)}`)
    const variables = await variablesOf()
    expect(variables).toMatchObject({ ETCD_A: 'x,y', ETCD_B: '2', ETCD_C: 'xETCD_X=y', ETCD_D: '  "x"' })
    expect(variables).toEqual(valuesIn(environmentFile.read(lines.join('\n'), '')))
  })

  it('reads a quoted variable that continues on the next line of a unit', async () => {
    put('etcd.service', '[Service]', 'Environment="ETCD_A=x \\', ' y" "DB=a \\', 'ETCD_B=hush" ETCD_C=3')
    expect(await variablesOf()).toEqual({ ETCD_A: 'x   y', ETCD_C: '3' })
  })

  it('expands specifiers, and reads the drop-ins of a template and of a prefix', async () => {
    put(`${hostname()}/kv-etcd/100%i/one.env`, 'ETCD_A=%i')
    put('kv-etcd@.service.d/10.conf', '[Service]', `EnvironmentFile=${tempDir}/%H/%p/100%%i/%i.env`)
    put('kv-.service.d/20.conf', '[Service]', 'Environment=ETCD_B=%S/%j/%I ETCD_C=%%i%z')
    put('kv-etcd@.service.d/30.conf', '[Service]', 'Environment=ETCD_D=template')
    put('kv-etcd@one.service.d/30.conf', '[Service]', 'Environment=ETCD_E=%N')
    expect(await variablesOf('kv-etcd@one')).toEqual({
      ETCD_A: '%i',
      ETCD_B: '/var/lib/etcd/one',
      ETCD_C: '%i%z',
      ETCD_E: 'kv-etcd@one',
    })
  })

  it('sends no secret that continues on the next line or follows an unclosed quote', async () => {
    const file = put(
      'etcd.env',
      ...['KEY="a', 'ETCD_A=hush1"', 'OTHER=a\\', 'ETCD_B=hush2', 'ETCD_AUTH_TOKEN = a\\', 'hush3'],
      ...['HTTPS_PROXY=http:/\\', '/me:hush4\\', '@p:1', 'ETCD_NAME="a', 'PASSWORD=hush5'],
    )
    put('etcd.service', '[Service]', `EnvironmentFile=${file}`)
    expect(textsIn(await read())).toEqual(['ETCD_AUTH_TOKEN=', 'HTTPS_PROXY=http://p:1', 'ETCD_NAME="a'])
  })

  it('lets no secret leave the host', async () => {
    const file = put(
      'etcd.env',
      ...[
        'ETCD_ROOT_PASSWORD=hush1',
        'AWS_SECRET_ACCESS_KEY=hush2',
        'ETCDCTL_USER=root:hush3',
        'ETCD_INITIAL_CLUSTER_TOKEN=hush4',
      ],
    )
    put(
      'etcd.service.d/10.conf',
      ...[
        '[Service]',
        'Environment=PASSWORD=hush5 "DB=a ETCD_A=hush6" HTTPS_PROXY=http://me:hush7@p:1 http_proxy=me:hush8@p:1',
      ],
      ...[
        'Environment="HTTP_PROXY=http://me:hu@hush9@p:1" \'OTHER=hush10\'',
        `EnvironmentFile=${file}`,
        'LoadCredential=x:hush11',
      ],
    )
    const child = spawn('sleep', ['60'], {
      env: { ETCD_NAME: 'a', HTTPS_PROXY: 'http://me:hush12@p:1', KEY: 'hush13' },
    })
    try {
      const fact = await read(child.pid)
      expect(JSON.stringify(fact)).not.toContain('hush')
      expect(textsIn(fact)).toEqual(
        expect.arrayContaining(['HTTPS_PROXY=http://p:1', 'http_proxy=p:1', 'ETCD_INITIAL_CLUSTER_TOKEN=']),
      )
      expect(JSON.stringify(fact)).not.toMatch(/PASSWORD|AWS|ETCDCTL|OTHER/)
      expect(fact.process?.map(({ text }) => text).sort()).toEqual(['ETCD_NAME=a', 'HTTPS_PROXY=http://p:1'])
    } finally {
      child.kill()
    }
  })

  it('distinguishes an empty process environment from an unavailable one', async () => {
    const child = spawn('sleep', ['60'], { env: {} })
    try {
      expect((await read(child.pid)).process).toEqual([])
      expect((await read()).process).toBeUndefined()
    } finally {
      child.kill()
    }
  })
})

it('parseEnvironment keeps tabs in a value and ignores rows of an unknown kind', () => {
  expect(
    parseEnvironment([
      ['unit', '/a', '2', '/a', 'ETCD_A=x', 'y'],
      ['other', '', '', '', ''],
    ]),
  ).toEqual({ given: [{ kind: 'unit', file: '/a', line: 2, by: '/a', text: 'ETCD_A=x\ty', hidden: false }] })
})

const layout = {
  binDir: '/opt/kube/bin',
  caDir: '/etc/kubernetes/ssl',
  dataDir: '/var/lib/etcd',
  walDir: '',
  serviceName: 'etcd',
  serviceUser: 'etcd',
}
const trip = { sentMs: 1_000, receivedMs: 1_100 }
const coded = (text: string): string => Buffer.from(text).toString('base64')
const parse = (...rows: readonly (readonly string[])[]) =>
  parseFacts({
    member: 'etcd-1',
    layout,
    tempDir: '/tmp',
    trip,
    text: [...rows, ['end']].map((row) => row.join('\t')).join('\n') + '\n',
  })

describe("parsing a host's facts", () => {
  it('reads the service with its unit', () => {
    const { service } = parse(
      ['show', 'LoadState=loaded'],
      ['show', 'ActiveState=active'],
      ['show', 'SubState=running'],
      ['show', 'Result=success'],
      ['show', 'MainPID=77'],
      ['show', 'NRestarts=3'],
      ['show', 'UnitFileState=enabled'],
      ['show', 'NeedDaemonReload=yes'],
      [
        'show',
        'DropInPaths=/usr/lib/systemd/system/service.d/all.conf /etc/systemd/system/etcd.service.d/a.conf',
      ],
      ['stat', '644', 'root', 'regular file', '/etc/systemd/system/etcd.service'],
      ['text', 'unit', coded('[Unit]\nA=b=c\n')],
    )
    expect(service).toEqual({
      loadState: 'loaded',
      activeState: 'active',
      subState: 'running',
      result: 'success',
      mainPid: 77,
      restarts: 3,
      unitFileState: 'enabled',
      needsReload: true,
      dropIns: ['/etc/systemd/system/etcd.service.d/a.conf'],
      unit: { mode: '644', owner: 'root', text: '[Unit]\nA=b=c\n' },
    })
  })

  it.each([
    ['Assert', '7', { startRefused: 'assert' }],
    ['Condition', '7', { startRefused: 'condition' }],
    // systemd also reports "no" for a check that never ran.
    ['Assert', '0', {}],
  ])('detects whether a failed %s check with timestamp %s prevented the start', (kind, at, refused) => {
    const { service } = parse(
      ['show', `${kind}Result=no`],
      ['show', `${kind}TimestampMonotonic=${at}`],
      ['show', `${kind === 'Assert' ? 'Condition' : 'Assert'}Result=yes`],
    )
    expect(service.startRefused).toBe('startRefused' in refused ? refused.startRefused : undefined)
  })

  it.each([
    ['0000000000000002-00000000000186a4.snap', { term: '2', index: '100004' }],
    ['000000000000000a-ffffffffffffffff.snap', { term: '10', index: '18446744073709551615' }],
    ['*-*.snap', undefined],
    ['0000000000000002-00000000000186a4.snap.broken', undefined],
    ['', undefined],
  ])('reads term and index of the raft snapshot %s', (name, expected) => {
    expect(parse(['snap', name]).raftSnapshot).toEqual(expected)
  })

  it('takes the digest of the running process from the binary when it is the same file', () => {
    const binary = ['binary', 'etcd', 'abc', '3.5.16']
    const running = ['process', '77', coded('/opt/kube/bin/etcd\0--name=a b\0--wal-dir=\0')]
    expect(parse(binary, running, ['exe', 'same']).process).toEqual({
      pid: 77,
      exeSha256: 'abc',
      argv: ['/opt/kube/bin/etcd', '--name=a b', '--wal-dir='],
    })
    expect(parse(binary, running, ['exe', 'def']).process?.exeSha256).toBe('def')
    expect(parse(binary).process).toBeUndefined()
    expect(parse(binary, ['process', '77', '']).process).toBeUndefined()
  })

  it.each([
    ['before the process started', '990', '1000', false],
    ['just before the process had read it', '1002.4', '1002.5', false],
    ['just after the process had read it', '1002.6', '1002.5', true],
  ])('decides whether the process has a stale CA if the file changed %s', (_name, changed, time, since) => {
    const running = ['process', '77', coded('etcd')]
    const ca = ['stat', '644', 'root', 'regular file', `${layout.caDir}/ca.pem`, changed]
    expect(parse(running, ['loaded-by', time], ca).process?.caChangedSince).toBe(since)
    expect(parse(running, ca).process).not.toHaveProperty('caChangedSince')
    expect(parse(running, ['loaded-by', time]).process).not.toHaveProperty('caChangedSince')
  })

  it.each([
    ['X.Y.Z', '3.6.14', '3.6.14'],
    ['a pre-release', '3.8.0-alpha.0', '3.8.0-alpha.0'],
    ['other text', 'hello', ''],
    ['empty output', '', ''],
  ])('parses the etcd version from %s', (_name, printed, version) => {
    expect(parse(['binary', 'etcd', 'abc', printed]).binaries.etcd).toEqual({ sha256: 'abc', version })
  })

  it('gives each directory its own free space', () => {
    const facts = parse(
      ['stat', '700', 'etcd', 'directory', '/var/lib/etcd'],
      ['dir', 'data', 'yes', 'no'],
      ['dir', 'bin', 'no', 'yes'],
      ['storage', '0 0 9 10'],
      ['storage', '0 0 100 4'],
    )
    expect(facts.dataDir).toEqual({
      exists: true,
      empty: false,
      mode: '700',
      owner: 'etcd',
      writable: true,
      availableBytes: 90,
    })
    expect(facts.binDir).toMatchObject({ exists: false, empty: true, writable: false, availableBytes: 400 })
  })

  it('ignores another etcd process that is exiting', () => {
    expect(parse(['foreign', '9', coded('0::/etcd.service\n'), '']).otherRunningEtcds).toEqual([])
  })

  it('ignores the temporary etcd that etcd-deploy starts to verify a certificate', () => {
    const line = coded('etcd\0--data-dir=/var/lib/.etcd-deploy-judge-etcd/data\0')
    expect(parse(['foreign', '9', coded('0::/x.scope\n'), line]).otherRunningEtcds).toEqual([])
  })

  it.each([
    ['cgroup v2', '0::/system.slice/etcd.service\n', 'etcd.service'],
    [
      'cgroup v1',
      '4:memory:/x.scope\n1:name=systemd:/system.slice/my-etcd.service\n0::/\n',
      'my-etcd.service',
    ],
    ['the root cgroup', '0::/\n', ''],
  ])('reads the unit of another etcd from %s', (_name, cgroup, unit) => {
    expect(parse(['foreign', '9', coded(cgroup), coded('etcd\0--data-dir\0/x\0')]).otherRunningEtcds).toEqual(
      [{ pid: 9, unit, argv: ['etcd', '--data-dir', '/x'] }],
    )
  })

  it('lists a process that listens on two addresses of a port once', () => {
    expect(
      parse(
        ['listener', '2379', '5', 'etcd'],
        ['listener', '2379', '5', 'etcd'],
        ['listener', '2380', '0', ''],
      ).listeners,
    ).toEqual([
      { port: 2379, pid: 5, command: 'etcd' },
      { port: 2380, pid: 0, command: '' },
    ])
  })

  it('distinguishes an empty bootstrap marker from a missing one', () => {
    expect(parse(['text', 'marker', '']).bootstrapMarker).toBe('')
    expect(parse().bootstrapMarker).toBeUndefined()
  })
})

describe("estimating a host's clock skew", () => {
  const ns = (ms: number): string => `${String(ms).padStart(13, '0')}000000`
  const base = 1_700_000_000_000

  it.each([
    ['equal clocks', [base + 40, base + 60], { clockSkewMs: 0, clockErrorMs: 40 }],
    [
      'a host an hour ahead',
      [base + 3_600_040, base + 3_600_060],
      { clockSkewMs: 3_600_000, clockErrorMs: 40 },
    ],
    ['a host one second behind', [base - 960, base - 940], { clockSkewMs: -1000, clockErrorMs: 40 }],
    ['a round trip without network delay', [base, base + 100], { clockSkewMs: 0, clockErrorMs: 0 }],
  ])('gives the skew and its error margin for %s', (_name, [began, done], expected) => {
    expect(estimateClockSkew([ns(began!), ns(done!)], { sentMs: base, receivedMs: base + 100 })).toEqual(
      expected,
    )
  })

  it('falls back to seconds if date does not support nanoseconds', () => {
    const { clockSkewMs } = estimateClockSkew(['1700000000N', '1700000000N'], {
      sentMs: base,
      receivedMs: base + 100,
    })
    expect(Math.abs(clockSkewMs)).toBeLessThan(1000)
  })
})
