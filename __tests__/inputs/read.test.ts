import { describe, expect, it } from 'vitest'
import { readAction } from '../../script/generators/action-tables.js'
import { OPERATION_VALUES } from '../../src/cluster/operations.js'
import { Failure } from '../../src/failure.js'
import { readInputs, wantsSummary } from '../../src/inputs/read.js'
import { inputReaderFor } from '../../src/inputs/source.js'
import { INPUT_NAMES, SECRET_INPUTS, NEW_CLUSTER_DEFAULTS } from '../../src/inputs/table.js'
import { OUTPUT_NAMES } from '../../src/report/outputs.js'
import {
  ACTION_YML,
  defaults,
  deploy,
  healthByEndpoints,
  now,
  problemsIn,
  readWith,
  type Texts,
} from './setting.js'

const { inputs, outputs } = readAction(ACTION_YML)

describe('action.yml', () => {
  it('declares exactly the inputs in INPUT_NAMES', () => {
    expect(Object.keys(inputs).sort()).toEqual([...INPUT_NAMES].sort())
  })

  it.each([
    ['deploy', deploy],
    ['health', healthByEndpoints],
  ])('has exactly the inputs that %s reads', (_, texts) => {
    const asked = new Set<string>()
    const read = inputReaderFor(texts)
    readInputs((name) => (asked.add(name), read(name)), {}, now)
    expect([...asked].sort()).toEqual(Object.keys(inputs).sort())
  })

  it('has exactly the outputs that are rendered', () => {
    expect(Object.keys(outputs).sort()).toEqual([...OUTPUT_NAMES].sort())
  })

  it('has valid defaults, and no default for a secret', () => {
    expect(problemsIn(deploy)).toEqual([])
    for (const input of SECRET_INPUTS) expect(defaults[input]).toBe('')
  })

  // Only `overview` reads `reports`.
  it.each(INPUT_NAMES.filter((name) => defaults[name] !== '' && name !== 'reports'))(
    'is the only source of the default of %s',
    (name) => {
      expect(problemsIn({ ...deploy, [name]: '' })).toEqual([
        `${name} is empty; omit the input to use its default (example: \${{ format('{0}', inputs.${name}) || '${defaults[name]}' }})`,
      ])
    },
  )

  it.each(Object.entries(NEW_CLUSTER_DEFAULTS))(
    'has no default for %s, and documents that a new cluster gets %s',
    (name, value) => {
      expect(defaults[name]).toBe('')
      expect(inputs[name]?.description).toContain(`a new one gets \`${value}\``)
    },
  )

  it('describes every input and output', () => {
    for (const [name, { description }] of [...Object.entries(inputs), ...Object.entries(outputs)]) {
      expect(`${name}: ${description}`).toMatch(/^[a-z0-9-]+: \S.{10,}\.$/s)
    }
  })
})

describe('the inputs of a run', () => {
  it('are deeply frozen', () => {
    const { request, warnings } = readWith(deploy)
    const frozen = (value: unknown): boolean =>
      typeof value !== 'object' ||
      value === null ||
      (Object.isFrozen(value) && Object.values(value).every(frozen))
    expect(frozen(request)).toBe(true)
    expect(frozen(warnings)).toBe(true)
  })

  it("default to kubeasz's settings", () => {
    const { desired } = readWith(deploy)
    expect(desired).toMatchObject({
      operation: 'deploy',
      layout: { binDir: '/opt/kube/bin', caDir: '/etc/kubernetes/ssl', dataDir: '/var/lib/etcd', walDir: '' },
      etcd: { clientPort: 2379, peerPort: 2380, clusterToken: '', args: [] },
      release: { version: '' },
      certificates: {
        mode: 'per-member',
        subject: [
          ['C', 'CN'],
          ['ST', 'HangZhou'],
          ['L', 'XS'],
          ['O', 'k8s'],
          ['OU', 'System'],
          ['CN', 'etcd'],
        ],
        days: 3650,
        renewBeforeMs: 30 * 86_400_000,
      },
    })
  })

  it('are reported as one failure that lists everything', () => {
    const texts = { ...deploy, hosts: 'a b', 'client-port': 'x', 'ca-key': '' }
    let failure: unknown
    try {
      readWith(texts)
    } catch (error) {
      failure = error
    }
    expect(failure).toBeInstanceOf(Failure)
    expect((failure as Failure).message).toBe(
      [
        '3 invalid inputs; no host was contacted and nothing was changed:',
        '- client-port "x" is not a port, a whole number from 1 to 65535 (example: 2379)',
        '- hosts "b" is not name=, ssh=, listen=, peer= or leave; separate hosts with line breaks or commas ' +
          '(example: 192.168.1.1 name=etcd-1 ssh=admin@10.0.0.1:22)',
        '- ca-key is empty: the secret it comes from is probably not set, or not visible to this workflow ' +
          '(forks and other environments do not see it) (example: ${{ secrets.CA_KEY }}).',
      ].join('\n'),
    )
  })

  it('are truncated and escaped in error messages', () => {
    const [line] = problemsIn({ ...deploy, version: `1\n\u001b[31m${'x'.repeat(300)}` })
    expect(line).toMatch(/^version "1\\n\\u001b\[31mx{70,74}\.\.\." is not a version/)
  })

  it('are rejected together with problems in the flags that supplied them', () => {
    const problems = [{ input: '--host', value: '', rule: 'is not an input', example: '' }]
    const read = inputReaderFor({ ...deploy, 'ssh-port': 'x' })
    expect(() => readInputs(read, {}, now, { problems })).toThrow(
      /^2 invalid .*\n- --host is not an input\n- ssh-port "x"/,
    )
    expect(() => readInputs(inputReaderFor(deploy), {}, now, { problems })).toThrow('--host is not an input')
  })
})

describe('the summary input', () => {
  it('is read independently of other inputs, and is reported if it is not a boolean', () => {
    expect(['true', 'false', 'False', 'no'].map((text) => wantsSummary(() => text))).toEqual([
      true,
      false,
      false,
      true,
    ])
    expect(problemsIn({ ...deploy, summary: 'no' })).toEqual([
      expect.stringMatching(/^summary .*is neither true nor false/),
    ])
  })
})

const member = 'etcd-192.168.1.1'
const force: Texts = { ...deploy, 'force-new-cluster': member, confirm: 'cdf818194e3a8c32' }

describe('force-new-cluster', () => {
  it('is off by default', () => expect(readWith(deploy).desired.forceNewCluster).toBeUndefined())

  it('is read with the confirmed cluster ID and gone-members', () => {
    const { desired } = readWith({
      ...force,
      confirm: '0xCDF818194E3A8C32',
      'gone-members': 'etcd-4, etcd-5',
    })
    expect(desired.forceNewCluster).toEqual({
      member,
      clusterId: 'cdf818194e3a8c32',
      gone: ['etcd-4', 'etcd-5'],
    })
  })

  it.each<[string, Texts, string]>([
    [
      'without confirm',
      { ...force, confirm: '' },
      'confirm is empty, and force-new-cluster needs the ID of the cluster; the plan operation shows it (example: cdf818194e3a8c32)',
    ],
    [
      'for a member that is not in hosts',
      { ...force, hosts: '192.168.1.1 name=infra1', 'force-new-cluster': 'infra9' },
      'force-new-cluster "infra9" is not the name of a member in hosts: did you mean infra1? (example: infra1)',
    ],
    [
      'if a member is in both hosts and gone-members',
      { ...force, 'gone-members': 'etcd-192.168.1.2' },
      'gone-members "etcd-192.168.1.2" is also listed in hosts; remove that line if the host is gone',
    ],
  ])('is refused %s', (_, texts, problem) => expect(problemsIn(texts)).toEqual([problem]))

  it('accepts an unknown member name if hosts does not set the names', () => {
    expect(readWith({ ...force, 'force-new-cluster': 'infra1' }).desired.forceNewCluster?.member).toBe(
      'infra1',
    )
  })

  it('is ignored with a warning by a health check', () => {
    const { desired, warnings } = readWith({ ...force, operation: 'health' })
    expect(desired.forceNewCluster).toBeUndefined()
    expect(warnings.join()).toContain('force-new-cluster does nothing here')
  })
})

describe('max-fsync', () => {
  it('has no default, and requires a unit', () => {
    expect(readWith(deploy).desired.maxFsyncMs).toBeUndefined()
    expect(readWith({ ...deploy, 'max-fsync': '20ms' }).desired.maxFsyncMs).toBe(20)
    expect(problemsIn({ ...deploy, 'max-fsync': '20' })).toEqual([
      'max-fsync "20" has no unit: ms, s, m, h or d (example: 20ms)',
    ])
  })
})

const LIST = '(example: 192.168.1.1, 192.168.1.2, 192.168.1.3)'
const URL = '(example: https://192.168.1.1:2379)'

describe('validation of the inputs for the operation, its targets and its limits', () => {
  it.each<[string, Texts, string[]]>([
    [
      'an unknown operation',
      { ...deploy, operation: 'upgrade' },
      [`operation "upgrade" is not one of ${OPERATION_VALUES.join(', ')} (example: deploy)`],
    ],
    [
      'a deploy without hosts',
      { ...deploy, hosts: '# none yet' },
      [`hosts contains only comments: deploy needs the hosts that become the members, one per line ${LIST}`],
    ],
    [
      'a deploy with endpoints',
      { ...deploy, endpoints: 'https://10.0.0.1:2379' },
      ['endpoints "https://10.0.0.1:2379" is for health and backup without SSH; deploy works on hosts'],
    ],
    [
      'a health check without hosts or endpoints',
      { ...healthByEndpoints, endpoints: '' },
      [`hosts is empty, and so is endpoints: health needs one of them ${LIST}`],
    ],
    [
      'a health check with both hosts and endpoints',
      { ...deploy, operation: 'health', endpoints: 'https://192.168.1.1:2379' },
      [
        'endpoints "https://192.168.1.1:2379" is set together with hosts; set either hosts (checked over SSH) or endpoints ' +
          '(checked from this machine)',
      ],
    ],
    [
      'endpoints that contain a password',
      {
        ...healthByEndpoints,
        endpoints: '10.0.0.1:2379\nhttps://10.0.0.2\nhttps://u:secret@h:1\nhttps://h:2379/v3\nhttps://h:0',
      },
      [
        `endpoints (secret) contains what looks like a key, a certificate or a password, which does not belong here`,
        `endpoints (secret) contains a user name or password, which logs would show ${URL}`,
      ],
    ],
    [
      'endpoints without scheme, port, or with a path',
      {
        ...healthByEndpoints,
        endpoints: '10.0.0.1:2379\nhttps://10.0.0.2\nhttps://h:2379/v3\nhttps://h:0\nhttps://h:00',
      },
      [
        `endpoints "10.0.0.1:2379" is not a URL that begins with https:// or http:// ${URL}`,
        `endpoints "https://10.0.0.2" does not end in a port; add etcd's client port ${URL}`,
        `endpoints "https://h:2379/v3" does not end in a port; add etcd's client port ${URL}`,
        `endpoints "https://h:0" has the port 0, which no member can have ${URL}`,
        `endpoints "https://h:00" has the port 0, which no member can have ${URL}`,
      ],
    ],
    [
      'an endpoint twice',
      { ...healthByEndpoints, endpoints: 'https://h:2379, https://H:2379/' },
      [
        'endpoints "https://h:2379" is listed more than once (example: https://192.168.1.1:2379, ' +
          'https://192.168.1.2:2379, https://192.168.1.3:2379)',
      ],
    ],
    [
      'invalid health limits',
      {
        ...deploy,
        'health-timeout': '0s',
        'max-latency': '100',
        'commit-probe': 'some',
        'expect-cluster-id': '0',
      },
      [
        'max-latency "100" has no unit: ms, s, m, h or d (example: 100ms)',
        'health-timeout "0s" is too short (example: 60s)',
        'commit-probe "some" is not a whole number from 0 to 10000 (example: 100)',
        'expect-cluster-id "0" is not a cluster ID: 1 to 16 hexadecimal digits, as in the output cluster-id ' +
          'and in the plan ' +
          '(example: cdf818194e3a8c32)',
      ],
    ],
    [
      'a max-latency above one hour',
      { ...deploy, 'max-latency': '2h' },
      ['max-latency "2h" is longer than an hour (example: 100ms)'],
    ],
    [
      'a health-timeout above 24 hours',
      { ...deploy, 'health-timeout': '2d' },
      ['health-timeout "2d" is longer than 24 hours (example: 60s)'],
    ],
  ])('rejects %s', (_, texts, problems) => {
    expect(problemsIn(texts)).toEqual(problems)
  })

  it('normalizes endpoints', () => {
    const { desired } = readWith({ ...healthByEndpoints, endpoints: 'https://[FD00::1]:443/\nhttp://h:80' })
    expect(desired.endpoints).toEqual(['https://[fd00::1]:443', 'http://h:80'])
    expect(desired.members).toEqual([])
  })

  it('expects no cluster ID, without a warning, if expect-cluster-id is none', () => {
    const { desired, warnings } = readWith({ ...deploy, operation: 'health', 'expect-cluster-id': 'none' })
    expect(desired.health.expectClusterId).toBe('')
    expect(warnings.join()).not.toContain('expect-cluster-id')
  })

  it('reads the health limits', () => {
    const limits = { 'max-latency': '250ms', 'health-timeout': '1m30s', 'expect-cluster-id': '0x00CDF8' }
    expect(readWith({ ...deploy, ...limits, 'commit-probe': '50' }).desired.health).toEqual({
      maxLatencyMs: 250,
      timeoutMs: 90_000,
      commitProbe: 50,
      expectClusterId: 'cdf8',
    })
    expect(readWith(deploy).desired.health.maxLatencyMs).toBeUndefined()
    expect(readWith(deploy).desired.health).toMatchObject({ timeoutMs: 60_000, isTimeoutOmitted: true })
  })
})
