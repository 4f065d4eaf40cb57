import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  endpointHashKv,
  moveLeader,
  snapshotSave,
  statusWithUnknownUser,
} from '../../src/etcd/api/etcdctl.js'
import { parseAuthenticationStatus, parseEndpointHashKv } from '../../src/etcd/api/replies.js'
import { exitReasonInJournal } from '../../src/etcd/exit-reason.js'
import {
  checkV2Store,
  computeClusterId,
  bootstrapMemberId,
  showsDamagedData,
  parseSnapshotStatus,
  parseV2Check,
  snapshotName,
  snapshotPrefix,
  snapshotStatus,
} from '../../src/etcd/storage/data.js'

describe('the log check for a damaged data directory', () => {
  it.each([
    'walpb: crc mismatch',
    'wal: file not found',
    'failed to read WAL, cannot be repaired',
    'panic: tocommit(18) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?',
    'database file (/var/lib/etcd/member/snap/db index 5) does not match with snapshot (index 9)',
    'database file (/var/lib/etcd/member/snap/db) of the backend is missing',
    'adjusted commit index 12 exceeds the last WAL entry index 9',
    'failed to unmarshal raft entry',
    'panic: freepages: failed to get all reachable pages (page 12: multiple references)',
  ])('detects damaged data from "%s"', (said) => expect(showsDamagedData(said)).toBe(true))

  it.each([
    'failed to open WAL: open /var/lib/etcd/member/wal/0.wal: permission denied',
    'failed to open WAL: fileutil: file already locked',
    'failed to read WAL: read /var/lib/etcd/member/wal/0.wal: input/output error',
    'wal: write 0.wal: no space left on device',
    'listen tcp 10.0.0.1:2380: bind: address already in use',
    '',
  ])('does not infer damaged data from "%s"', (said) => expect(showsDamagedData(said)).toBe(false))
})

it.each([
  // The well-known member ID of an etcd that was started without flags.
  [['http://localhost:2380'], 'etcd-cluster', '8e9e05c52164694d'],
  [['http://localhost:2380'], 'another', expect.not.stringMatching('8e9e05c52164694d')],
])('the ID of a bootstrap member at %j with token %s is %s', (urls, token, id) => {
  expect(bootstrapMemberId(urls, token)).toEqual(id)
})

it('a bootstrap member ID does not depend on the order of URLs, and has no leading zeros', () => {
  expect(bootstrapMemberId(['https://b:1', 'https://a:1'], 't')).toBe(
    bootstrapMemberId(['https://a:1', 'https://b:1'], 't'),
  )
  const ids = Array.from({ length: 200 }, (_, port) => bootstrapMemberId([`https://a:${port}`], 't'))
  expect(ids.some((id) => id.length === 15)).toBe(true)
  expect(ids.filter((id) => !/^[1-9a-f][0-9a-f]*$/.test(id))).toEqual([])
})

it.each([
  // The well-known cluster ID of a single etcd that was started without flags.
  [['8e9e05c52164694d'], 'cdf818194e3a8c32'],
  // Recorded from a three-member cluster of etcd 3.6.14 on real hosts.
  [['5a6ff40bff4a8256', 'ad2c7e56f17ba58c', '1d5f136eafd60b16'], '34ee2bbfb0397450'],
])('the ID of a cluster bootstrapped with %j is %s', (ids, id) => {
  expect(computeClusterId(ids)).toBe(id)
  expect(computeClusterId([...ids].reverse())).toBe(id)
})

const access = {
  etcdctl: 'etcdctl',
  endpoint: 'https://a:2379',
  caFile: 'ca',
  certFile: 'c',
  keyFile: 'k',
}
const u64 = fc.bigInt({ min: 0n, max: (1n << 64n) - 1n })
const i64 = fc.bigInt({ min: 1n, max: (1n << 63n) - 1n })

describe('etcdutl snapshot status', () => {
  it.each([
    ['3.4.23', 'etcdctl'],
    ['3.5.0', 'etcdutl'],
    ['3.6.14', 'etcdutl'],
    ['4.0.0', 'etcdutl'],
  ])('uses the right tool for etcd %s', (version, tool) => {
    expect(snapshotStatus(version, '/s.db').argv).toEqual([
      tool,
      '--write-out=json',
      'snapshot',
      'status',
      '/s.db',
    ])
  })

  it('parses the output of etcdutl 3.6', () => {
    expect(
      parseSnapshotStatus(
        '{"hash":3478065163,"revision":9,"totalKey":14,"totalSize":24576,"version":"3.6.0"}\n',
      ),
    ).toEqual({ hash: 'cf4f100b', revision: '9', totalKeys: 14, totalSize: 24576 })
  })

  it('parses 64-bit numbers without losing precision', async () => {
    await fc.assert(
      fc.property(fc.nat({ max: 0xffffffff }), i64, (hash, revision) => {
        const text = `{"hash":${hash},"revision":${revision},"totalKey":1,"totalSize":20480}`
        const status = parseSnapshotStatus(text)
        expect([status.hash, status.revision]).toEqual([hash.toString(16), String(revision)])
      }),
    )
  })

  it.each(['', 'null', '[]', '{}', '{"hash":1}', 'Error: no such file'])(
    'fails to parse the output %j',
    (text) => {
      expect(() => parseSnapshotStatus(text)).toThrow(/cannot read the answer of etcdctl snapshot status/)
    },
  )
})

describe('snapshot names', () => {
  it('contain the cluster ID, time and revision', () => {
    const at = new Date(Date.UTC(2026, 10, 23, 9, 15, 1, 999))
    expect(snapshotName('cdf818194e3a8c32', at, '42')).toBe('etcd-cdf818194e3a8c32-20261123T091501Z-rev42.db')
  })

  it('sort chronologically', async () => {
    const time = fc.date({ min: new Date('2020-01-01'), max: new Date('2099-01-01'), noInvalidDate: true })
    await fc.assert(
      fc.property(time, time, i64, i64, (a, b, revisionA, revisionB) => {
        fc.pre(Math.floor(a.getTime() / 1000) < Math.floor(b.getTime() / 1000))
        const [first, second] = [
          snapshotName('c', a, String(revisionA)),
          snapshotName('c', b, String(revisionB)),
        ]
        expect(first < second).toBe(true)
        expect(first.startsWith(snapshotPrefix('c'))).toBe(true)
      }),
    )
  })
})

describe('etcdctl commands of a rolling change', () => {
  it.each([
    ['endpoint hashkv', endpointHashKv(access, '12'), ['endpoint', 'hashkv', '--rev=12']],
    ['move-leader', moveLeader(access, '8e9e05c52164694d'), ['move-leader', '8e9e05c52164694d']],
    ['snapshot save', snapshotSave(access, '/s.db'), ['snapshot', 'save', '/s.db']],
  ])('%s has one endpoint and the expected arguments', (_name, { argv, timeoutMs }, words) => {
    expect(argv.slice(-words.length)).toEqual(words)
    expect(argv.filter((word) => word.startsWith('--endpoints='))).toEqual(['--endpoints=https://a:2379'])
    expect(timeoutMs).toBeGreaterThan(Number(/--command-timeout=(\d+)ms/.exec(argv.join(' '))?.[1]))
  })
})

describe('endpoint hashkv', () => {
  it('parses the output of 3.4 and 3.6 without losing precision', async () => {
    await fc.assert(
      fc.property(u64, i64, i64, fc.option(i64), (member, revision, compact, hashed) => {
        const hashRevision = hashed === null ? '' : `,"hash_revision":${hashed}`
        const text = `[{"Endpoint":"https://a:2379","HashKV":{"header":{"cluster_id":1,"member_id":${member},"revision":${revision},"raft_term":2},"hash":4294967295,"compact_revision":${compact}${hashRevision}}}]\n`
        expect(parseEndpointHashKv(text)).toEqual([
          {
            endpoint: 'https://a:2379',
            memberId: BigInt(member) === 0n ? '' : BigInt.asUintN(64, BigInt(member)).toString(16),
            revision: String(revision),
            hash: '4294967295',
            compactRevision: String(compact),
            hashRevision: String(hashed ?? 0),
          },
        ])
      }),
    )
  })
})

const ended = (code: number, stdout: string, stderr = '') => ({ code, stdout, stderr })

describe('etcdutl check v2store', () => {
  it('gets --wal-dir only if a WAL directory is configured', () => {
    const places = { dataDir: '/var/lib/etcd', walDir: '' }
    expect(checkV2Store(places).argv.join(' ')).toBe('etcdutl check v2store --data-dir=/var/lib/etcd')
    expect(checkV2Store({ ...places, walDir: '/wal/wal' }).argv).toContain('--wal-dir=/wal/wal')
  })

  // Recorded from etcdutl 3.5.16, 3.5.30 and 3.5.33.
  it.each([
    [ended(0, 'No custom content found in both v2store and WAL records.\n'), { kind: 'none', reason: '' }],
    [
      ended(0, 'No custom content found in v2store.\n'),
      { kind: 'unread-log', reason: 'its etcdutl checks only the store, not the log' },
    ],
    [
      ended(1, '', 'Error: detected custom v2 content in WAL records\n'),
      { kind: 'found', reason: 'detected custom v2 content in WAL records' },
    ],
    [
      ended(1, '', 'Error: detected custom content in v2store\n'),
      { kind: 'found', reason: 'detected custom content in v2store' },
    ],
    [
      ended(1, '', 'Error: unknown command "check" for "etcdutl"\nRun \'etcdutl --help\' for usage.\n'),
      { kind: 'unknown', reason: 'its etcdutl has no check v2store' },
    ],
    [
      ended(1, '', 'Error: open /var/lib/etcd/member/wal: no such file or directory\n'),
      { kind: 'unknown', reason: 'open /var/lib/etcd/member/wal: no such file or directory' },
    ],
    [ended(0, ''), { kind: 'unknown', reason: 'its etcdutl printed nothing' }],
  ])('output is classified correctly: %j', (result, fact) => {
    expect(parseV2Check(result)).toEqual(fact)
  })
})

describe('detecting whether authentication is enabled', () => {
  it('queries the status as a nonexistent user', () => {
    const { argv } = statusWithUnknownUser({ endpoint: 'https://h:2379' })
    expect(argv.slice(-3)).toEqual(['--user=etcd-deploy-nobody:nothing', 'endpoint', 'status'])
  })

  // Recorded from etcdctl 3.4.23.
  it.each([
    [ended(0, '[{}]'), false],
    [ended(2, '', 'Error: etcdserver: authentication failed, invalid user ID or password\n'), true],
    [ended(1, '', 'Error: context deadline exceeded\n'), undefined],
    [ended(127, '', 'not found'), undefined],
  ])('gives the right answer for the etcdctl result %j', (result, on) => {
    expect(parseAuthenticationStatus(result)).toBe(on)
  })
})

it('recognizes a truncated database by the exit reason that is taken from the journal', () => {
  const journal = [
    'etcd[71]: unexpected fault address 0x7f3c1c0ca000',
    'etcd[71]: fatal error: fault',
    'etcd[71]: [signal SIGBUS: bus error code=0x2 addr=0x7f3c1c0ca000 pc=0x9c5d0e]',
    'systemd[1]: etcd.service: Main process exited, code=exited, status=2/INVALIDARGUMENT',
  ].map((line) => `2026-11-24T21:15:57+0000 host ${line}`)
  expect(showsDamagedData(exitReasonInJournal(journal.join('\n')).fatalMessage)).toBe(true)
})
