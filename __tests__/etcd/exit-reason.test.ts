import { describe, expect, it } from 'vitest'
import { exitReasonInJournal, whyKeyPairRejected, rejectedPeers } from '../../src/etcd/exit-reason.js'
import { RECORDED_COMPLAINTS, RECORDED_ENDS } from './exit-reason.fixture.js'

const AT = '2026-11-24T21:15:57+0000 node-1'
const byEtcd = (lines: readonly string[]) => lines.map((line) => `${AT} etcd[812]: ${line}`)
const bySystemd = (lines: readonly string[]) => lines.map((line) => `${AT} systemd[1]: ${line}`)
const exited = (status: string) => [
  `etcd.service: Main process exited, code=exited, status=${status}`,
  "etcd.service: Failed with result 'exit-code'.",
]
const STARTING = bySystemd(['Starting etcd.service - Etcd Server...'])
const FAILED = bySystemd(['Failed to start etcd.service - Etcd Server.'])
const read = (etcd: readonly string[], systemd: readonly string[]) =>
  exitReasonInJournal([...STARTING, ...byEtcd(etcd), ...bySystemd(systemd), ...FAILED].join('\n'))

describe('finding why etcd exited in its journal', () => {
  it.each([
    // The messages of 3.6 for v2 data in the store, in the WAL, and at run time.
    [
      '{"level":"error","msg":"illegal v2store content","error":"detected disallowed custom content in v2store for stage --v2-deprecation=write-only"}',
      '{"level":"fatal","msg":"discovery failed","error":"detected disallowed custom content in v2store for stage --v2-deprecation=write-only"}',
    ],
    [
      '{"level":"panic","msg":"detected disallowed v2 WAL for stage --v2-deprecation=write-only","method":"PUT"}',
    ],
    [
      '{"level":"panic","msg":"illegal v2store content","error":"detected disallowed custom content in v2store for stage --v2-deprecation=write-only"}',
    ],
  ])('explains an exit caused by v2 API data: %s', (...lines) => {
    expect(read(lines, exited('1/FAILURE')).fatalMessage).toMatch(
      /^(?:illegal v2store content: )?detected disallowed .*: this is data of the old v2 API, see "Before 3\.6" in docs\/upgrading\.md$/,
    )
  })

  const recorded: readonly [keyof typeof RECORDED_ENDS, fatalMessage: string][] = [
    ['3.4.23 flag value', 'panic: unknown level "loud"'],
    ['3.4.23 unknown flag', 'flag provided but not defined: -no-such-flag'],
    ['3.4.23 port (capnslog)', 'listen tcp 127.0.0.1:24790: bind: address already in use'],
    [
      '3.4.23 flags that contradict each other (capnslog)',
      "error verifying flags, --election-timeout[600ms] should be at least as 5 times as --heartbeat-interval[500ms]. See 'etcd --help'.",
    ],
    [
      '3.4.23 jwt (capnslog)',
      'problem loading JWT options: open /nonexistent/p.pem: no such file or directory / auth: invalid auth options',
    ],
    [
      '3.4.23 downgrade (zap)',
      'invalid downgrade, server version is lower than determined cluster version: current-server-version 3.4.23, determined-cluster-version 3.5',
    ],
    [
      '3.4.23 full disk (capnslog)',
      'cannot commit tx (write /var/lib/etcd/member/snap/db: no space left on device)',
    ],
    ['3.5.30 full disk', 'failed to commit tx: write /var/lib/etcd/member/snap/db: no space left on device'],
    ['3.6.14 full disk', 'failed to commit tx: write /var/lib/etcd/member/snap/db: no space left on device'],
    ['3.5.30 flag value', 'panic: unrecognized level: "loud"'],
    ['3.5.30 no number', 'invalid value "many" for flag -snapshot-count: parse error'],
    [
      '3.5.30 flags that contradict each other',
      '--election-timeout[600ms] should be at least as 5 times as --heartbeat-interval[500ms]',
    ],
    ['3.5.30 port', 'listen tcp 127.0.0.1:24790: bind: address already in use'],
    ['3.5.30 key and certificate', 'tls: private key does not match public key'],
    [
      '3.5.30 jwt',
      'problem loading JWT options: open /nonexistent/p.pem: no such file or directory / auth: invalid auth options',
    ],
    [
      '3.5.30 downgrade',
      'invalid downgrade, server version is lower than determined cluster version: current-server-version 3.5.30, determined-cluster-version 3.6',
    ],
    ['3.5.30 database', 'failed to open database: invalid database'],
    ['3.6.14 port', 'listen tcp 127.0.0.1:24790: bind: address already in use'],
    ['3.6.14 peer port', 'listen tcp 127.0.0.1:24790: bind: address already in use'],
    ['3.6.14 no certificate', 'open /nonexistent.pem: no such file or directory'],
    [
      '3.6.14 jwt',
      'problem loading JWT options: open /nonexistent/p.pem: no such file or directory / auth: invalid auth options',
    ],
  ]
  it.each(recorded)('finds the exit reason in the recorded log: %s', (name, fatalMessage) => {
    expect(read(RECORDED_ENDS[name], exited('1/FAILURE'))).toEqual({
      ended: 'exited with status 1',
      fatalMessage,
    })
  })

  it('has a case for each recording', () => {
    expect(recorded.map(([name]) => name).sort()).toEqual(Object.keys(RECORDED_ENDS).sort())
  })

  const ends: readonly [name: string, systemd: readonly string[], ended: string, fatalMessage: string][] = [
    ['an exit status', exited('2/INVALIDARGUMENT'), 'exited with status 2', ''],
    [
      'a signal',
      [
        'etcd.service: Main process exited, code=killed, status=9/KILL',
        "etcd.service: Failed with result 'signal'.",
      ],
      'was killed by SIGKILL',
      '',
    ],
    [
      'a core dump',
      [
        'etcd.service: Main process exited, code=dumped, status=11/SEGV',
        "etcd.service: Failed with result 'core-dump'.",
      ],
      'was killed by SIGSEGV',
      '',
    ],
    [
      'the OOM killer',
      [
        'etcd.service: A process of this unit has been killed by the OOM killer.',
        'etcd.service: Main process exited, code=killed, status=9/KILL',
        "etcd.service: Failed with result 'oom-kill'.",
      ],
      'was killed by SIGKILL, because memory had run out',
      '',
    ],
    [
      'a missing binary',
      [
        'etcd.service: Failed to locate executable /opt/kube/bin/etcd: No such file or directory',
        'etcd.service: Failed at step EXEC spawning /opt/kube/bin/etcd: No such file or directory',
        ...exited('203/EXEC'),
      ],
      'could not be started by systemd (203/EXEC: its binary is missing or may not be executed: is it in bin-dir, on a file system without noexec, allowed by SELinux, and made for this machine)',
      'Failed to locate executable /opt/kube/bin/etcd: No such file or directory',
    ],
    [
      'a missing user',
      [
        'etcd.service: Failed to determine user credentials: No such process',
        'etcd.service: Failed at step USER spawning /opt/kube/bin/etcd: No such process',
        ...exited('217/USER'),
      ],
      'could not be started by systemd (217/USER: its user could not be set: does the user of User= exist)',
      'Failed to determine user credentials: No such process',
    ],
    [
      'a missing ExecStartPre command',
      ['etcd.service: Control process exited, code=exited, status=203/EXEC'],
      'could not be started by systemd (203/EXEC: its binary is missing or may not be executed: is it in bin-dir, on a file system without noexec, allowed by SELinux, and made for this machine)',
      '',
    ],
    [
      'a successful exit before readiness',
      ["etcd.service: Failed with result 'protocol'."],
      'exited with status 0 before it was ready',
      '',
    ],
    ['no exit', [], '', ''],
  ]
  it.each(ends)("reads %s from systemd's messages", (_, systemd, ended, fatalMessage) => {
    expect(read([], systemd)).toEqual({ ended, fatalMessage })
  })

  // capnslog writes to the journal directly, without a time or a level.
  const BY_3_4 = [
    'restarting member 7bfeb5ebe3e8cd4a in cluster dca9ebe7b1b19368 at commit index 551',
    'raft2026/11/24 21:56:55 INFO: 7bfeb5ebe3e8cd4a became follower at term 2',
    'cannot commit tx (write /var/lib/etcd/member/snap/db: no space left on device)',
  ]
  it('falls back to the last line without a log level', () => {
    const loader = "/opt/kube/bin/etcd: /lib/x86_64-linux-gnu/libc.so.6: version `GLIBC_2.38' not found"
    expect(read([loader], exited('1/FAILURE')).fatalMessage).toBe(loader)
    expect(read(BY_3_4, exited('1/FAILURE')).fatalMessage).toBe(BY_3_4[2])
    expect(read([BY_3_4[2]!, BY_3_4[1]!], exited('1/FAILURE')).fatalMessage).toBe(BY_3_4[2])
  })

  it('does not use a line without a log level if the process was killed', () => {
    const killed = ['etcd.service: Main process exited, code=killed, status=9/KILL']
    expect(read(BY_3_4, killed)).toEqual({ ended: 'was killed by SIGKILL', fatalMessage: '' })
  })

  it.each([
    ['warn', ''],
    ['error', ''],
    ['fatal', 'refused: tls: unsupported SSLv2 handshake received'],
  ])("uses a killed process's log line as the reason only if it is fatal: %s", (level, fatalMessage) => {
    const line = JSON.stringify({ level, msg: 'refused', error: 'tls: unsupported SSLv2 handshake received' })
    const killed = ['etcd.service: Main process exited, code=killed, status=9/KILL']
    expect(read([line], killed).fatalMessage).toBe(fatalMessage)
  })

  it.each([
    [
      '3.4.23',
      'health check for peer fafd82087893bc42 could not connect: remote error: tls: bad certificate',
    ],
    ['3.5.30', 'rejected connection on peer endpoint: remote error: tls: bad certificate'],
    ['3.6.14', 'rejected connection on peer endpoint: remote error: tls: bad certificate'],
  ] as const)('reports the last warning of an etcd %s that is still running', (version, lastWarning) => {
    expect(read([...RECORDED_COMPLAINTS[version], 'plain'], [])).toEqual({
      ended: '',
      fatalMessage: '',
      lastWarning,
    })
  })

  const NOISE = [
    ...Object.values(RECORDED_COMPLAINTS).flat(),
    '{"level":"error","msg":"failed to reach a peer","error":"x509: certificate has expired"}',
  ]
  const REMOVED = 'the member has been permanently removed from the cluster'

  it('finds no reason in warnings, errors, or routine lines without a level', () => {
    const rejected = 'rejected connection from "10.0.0.9:4711" (error "tls: oversized record received")'
    for (const line of [...NOISE, rejected, '{"level":"info","msg":"closed etcd server"}'])
      expect(read(['starting etcd', line], exited('1/FAILURE')).fatalMessage, line).toBe('')
    expect(read(['stopped peer 3e63'], ["etcd.service: Failed with result 'protocol'."]).fatalMessage).toBe(
      '',
    )
  })

  // The log formats of etcd 3.4 to 3.6. journalctl replaces a tab with eight spaces.
  it.each([
    [`2026-12-30 08:17:05.992049 E | etcdserver: ${REMOVED}`, REMOVED],
    [REMOVED, REMOVED],
    [`{"level":"warn","msg":"server error","error":"${REMOVED}"}`, `server error: ${REMOVED}`],
    ['{"level":"fatal","msg":"failed to commit tx","error":"disk full"}', 'failed to commit tx: disk full'],
    ['2026-12-30T08:17:45.835816Z\tfatal\tetcdmain/etcd.go:183\tdiscovery failed\t{"error": "no"}', 'no'],
    [
      '2026-12-30T08:17:45.252173Z        warn        etcdmain/etcd.go:66        failed to verify flags        {"error": "no"}',
      'no',
    ],
  ])(
    'finds the fatal line among unrelated errors, with or without an exit status: %s',
    (line, fatalMessage) => {
      for (const end of [exited('1/FAILURE'), []])
        expect(read([...NOISE, line, ...NOISE], end).fatalMessage).toBe(fatalMessage)
    },
  )

  it.each([
    ['an empty journal', ''],
    ['a journal that could not be read', '(the journal of etcd could not be read: timeout)'],
    ['a truncated line', `${AT} etcd[812]: {"level":"fatal","msg":"cut in the mid`],
    ['malformed lines', `${AT} etcd[812]: {"level":7}\n${AT} etcd[812]: null\n-- Boot 1 --`],
  ])('finds nothing in %s', (_, journal) => {
    expect(exitReasonInJournal(journal)).toEqual({ ended: '', fatalMessage: '' })
  })

  it('returns one short line without semicolons, control characters or workflow commands', () => {
    const error = `a; b\u001b[1m\n##[add-mask]c ${'x'.repeat(1000)}`
    const { fatalMessage } = read(
      [JSON.stringify({ level: 'fatal', msg: 'died', error })],
      exited('1/FAILURE'),
    )
    expect(fatalMessage).toMatch(/^died: a, b \[1m ## \[add-mask\]c x+…$/)
    expect(fatalMessage).toHaveLength(300)
  })
})

const CONSTRAINT =
  "x509: a root or intermediate certificate is not authorized to sign for this name: IP address '192.168.1.1' is not permitted by any constraint"

describe('finding why etcd rejected its key and certificate', () => {
  // Recorded from the real binaries.
  it.each([
    [
      'the server log of 3.4.23',
      '2026-11-26 01:21:55.816592 I | embed: rejected connection from "127.0.0.1:47776" (error "tls: failed to verify client certificate: x509: a root or intermediate certificate is not authorized to sign for this name: IP address \\"192.168.1.1\\" is not permitted by any constraint", ServerName "")',
      CONSTRAINT,
    ],
    [
      'the server log of 3.5.16',
      '{"level":"warn","caller":"embed/config_logging.go:170","msg":"rejected connection on client endpoint","remote-addr":"127.0.0.1:47830","server-name":"","error":"tls: failed to verify certificate: x509: a root or intermediate certificate is not authorized to sign for this name: IP address \\"192.168.1.1\\" is not permitted by any constraint"}',
      CONSTRAINT,
    ],
    [
      'the client log of 3.7.1',
      '{"level":"warn","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \\"transport: authentication handshake failed: tls: failed to verify certificate: x509: a root or intermediate certificate is not authorized to sign for this name: IP address \\\\\\"192.168.1.1\\\\\\" is not permitted by any constraint\\""}\nError: context deadline exceeded',
      CONSTRAINT,
    ],
    [
      'a client log about an expired certificate',
      '{"error":"desc = \\"transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-26T01:24:05Z is after 2021-01-01T00:00:00Z\\""}',
      'x509: certificate has expired or is not yet valid: current time 2026-11-26T01:24:05Z is after 2021-01-01T00:00:00Z',
    ],
    [
      'a log about a mismatched key',
      '{"level":"fatal","msg":"discovery failed","error":"tls: private key does not match public key","stacktrace":"go.etcd.io"}',
      'tls: private key does not match public key',
    ],
    [
      'a 3.4.23 log about a mismatched key',
      '2026-11-26 01:24:00.1 C | etcdmain: tls: private key does not match public key',
      'tls: private key does not match public key',
    ],
    [
      'the output of etcdctl 3.4.23, which gives no details',
      '2026-11-26 01:21:56.757021 I | embed: rejected connection from "127.0.0.1:47786" (error "remote error: tls: bad certificate", ServerName "")\nError: context deadline exceeded',
      'etcdctl rejects it as a server certificate',
    ],
  ])('finds the reason in %s', (_name, text, reason) => expect(whyKeyPairRejected(text)).toBe(reason))

  it("prefers the actual cause to the peer's generic TLS alert, in either order", () => {
    const echo = '{"error":"remote error: tls: bad certificate"}'
    const real = '{"error":"x509: certificate specifies an incompatible key usage"}'
    for (const text of [`${echo}\n${real}`, `${real}\n${echo}`])
      expect(whyKeyPairRejected(text)).toBe('x509: certificate specifies an incompatible key usage')
  })

  it.each(['', 'listen tcp 127.0.0.1:4: bind: address already in use', 'panic: no space left on device'])(
    'finds no reason in %j',
    (text) => expect(whyKeyPairRejected(text)).toBe(''),
  )

  it('handles very long input, and returns one line of bounded length', () => {
    for (const piece of ['"', '\\', '\\"', 'x509: ', 'a']) {
      const reason = whyKeyPairRejected(`"x509: ${piece.repeat(200_000)}`)
      expect(reason.length).toBeLessThanOrEqual(300)
      expect(reason).not.toMatch(/\p{Cc}/u)
    }
  })
})

/** Recorded log lines. The certificates contain the member's own address and 127.0.0.1. */
const LINES = {
  'of 3.5.30':
    '{"level":"warn","ts":"2026-12-24T16:52:44.807122Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.0.0.150:48658","server-name":"","ip-addresses":["10.0.0.1","127.0.0.1"],"dns-names":["localhost"],"error":"tls: \\"10.0.0.150\\" does not match any of DNSNames [\\"localhost\\"] (lookup 150.0.0.10.in-addr.arpa.: i/o timeout)"}',
  'of 3.5, with a certificate without DNS names':
    '{"level":"warn","ts":"2026-12-24T16:52:44.807122Z","caller":"embed/config_logging.go:168","msg":"rejected connection","remote-addr":"10.0.0.150:48658","server-name":"","ip-addresses":["10.0.0.1","127.0.0.1"],"dns-names":[],"error":"x509: certificate is valid for 10.0.0.1, 127.0.0.1, not 10.0.0.150"}',
  'of 3.4 with the capnslog logger':
    'rejected connection from "10.0.0.150:48658" (error "tls: \\"10.0.0.150\\" does not match any of DNSNames [\\"localhost\\"]", ServerName "", IPAddresses ["10.0.0.1" "127.0.0.1"], DNSNames ["localhost"])',
} as const

describe("finding rejected peers in etcd's log", () => {
  it.each(Object.entries(LINES))(
    "finds the address that a certificate lacks, and the certificate's holder, in a log line %s",
    (_, line) => {
      const [found, ...others] = rejectedPeers(`something else\n${line}\n${line}\n`)
      expect(others).toEqual([])
      expect(found?.from).toBe('10.0.0.150')
      expect(found?.certificateNames).toContain('10.0.0.1')
    },
  )

  it('ignores connections that were rejected for another reason', () => {
    const line = LINES['of 3.5.30'].replace(/"error":.*/, '"error":"remote error: tls: bad certificate"}')
    expect(rejectedPeers(line)).toEqual([])
  })
})

it("a non-TLS connection to a starting member's peer port is reported with a link to the manual", () => {
  const error = 'tls: first record does not look like a TLS handshake'
  const said = (port: string) =>
    read([JSON.stringify({ level: 'warn', msg: `rejected connection on ${port} endpoint`, error })], [])
      .lastWarning
  expect(said('peer')).toContain('"If the TLS migration fails" in docs/existing-clusters.md')
  expect(said('client')).not.toContain('docs/')
})

it.each([
  'rejected connection',
  'rejected connection on client endpoint',
  'rejected connection on peer endpoint',
])("a port probe in etcd's log does not hide the last real warning: %s", (msg) => {
  const lines = [
    { level: 'warn', msg: 'failed to publish', error: 'timed out' },
    { level: 'warn', msg, error: 'EOF' },
  ].map((line) => JSON.stringify(line))
  expect(read(lines, []).lastWarning).toBe('failed to publish: timed out')
})
