import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { SHELLS } from './local-session.js'

const CHECK = shellScript('. lib/close-streams.sh\nonly_streams_left " 127.0.0.1:41000 "\n')
const COMPARE = shellScript('. lib/close-streams.sh\nanswers_delivered "$1" "$2"\n')
const [IDLE, BUSY, UNKNOWN] = [0, 1, 2]

/** Returns a page in etcd's order. Each method has the numbers of started, successful and failed requests. */
const page = (
  methods: Record<string, readonly [string | number, string | number, number?]>,
  proposals = 0,
) => {
  const rows = Object.entries(methods)
  return [
    `etcd_server_proposals_pending ${proposals}`,
    '# HELP grpc_server_handled_total Total number of RPCs completed on the server, regardless of success.',
    ...rows.flatMap(([method, [, ok, failed = 0]]) => [
      `grpc_server_handled_total{grpc_code="OK",grpc_method="${method}"} ${ok}`,
      `grpc_server_handled_total{grpc_code="Unavailable",grpc_method="${method}"} ${failed}`,
    ]),
    ...rows.map(([method, [started]]) => `grpc_server_started_total{grpc_method="${method}"} ${started}`),
    'process_open_fds 20',
  ].join('\n')
}

interface Socket {
  readonly peer?: string
  readonly queued?: number
  readonly acked?: number
  readonly received?: number
}

/** Returns what `ss -i -Htn state established` prints for a connection. */
const socket = ({ peer = '10.0.0.9:50000', queued = 0, acked = 4000, received = 900 }: Socket = {}) =>
  `\n0      ${queued}      10.0.0.1:2379 ${peer}\n\t cubic wscale:7,7 rto:204 mss:1448 cwnd:10 ` +
  `bytes_sent:${acked} bytes_acked:${acked} bytes_received:${received} segs_out:9 lastsnd:40`

const WATCHING = page({ Put: [9, 9], Watch: [1, 0] })
const SECOND_CLIENT = socket({ peer: '10.0.0.8:50000' })

/** Returns the metrics for a release and its own total of requests. */
const release = (version: string, requests: number) =>
  `etcd_server_client_requests_total{client_api_version="3.6",type="unary"} ${requests}\n` +
  `etcd_server_version{server_version="${version}"} 1\n`

/** Returns the metrics after etcd has encoded this many further watch events. */
const events = (count: number, bytes = 0) =>
  `etcd_network_client_grpc_sent_bytes_total ${(5e9 + count * bytes).toExponential()}\n` +
  `grpc_server_msg_sent_total{grpc_method="Watch"} ${70 + count}`

describe.each(SHELLS)(
  'the client connections of a stopping etcd, under $name',
  ({ argv: [shell = '', ...options] }) => {
    it.each([
      [
        'are closed if only watches and lease renewals are open',
        page({ Put: [9, 7, 2], Watch: [3, 1], LeaseKeepAlive: [2, 0] }),
        IDLE,
      ],
      ['stay open while a write is unanswered', page({ Put: [9, 8], Watch: [3, 1] }), BUSY],
      [
        'stay open while one of a billion reads is unanswered',
        page({ Range: ['1.000000001e+09', '1e+09'] }),
        BUSY,
      ],
      ['stay open while a backup downloads a snapshot', page({ Put: [1, 1], Snapshot: [1, 0] }), BUSY],
      ['stay open while a write through the v2 API is pending', page({ Put: [1, 1] }, 1), BUSY],
      ['are closed if each one can have a watch', WATCHING + socket(), IDLE],
      ['stay open if there are more of them than streams', WATCHING + socket() + SECOND_CLIENT, BUSY],
      ['stay open if there is no stream for etcd to wait for', page({ Put: [1, 1] }) + socket(), BUSY],
      [
        "are counted without the gateway's connection to etcd",
        WATCHING + socket() + socket({ peer: '[::ffff:127.0.0.1]:41000' }),
        IDLE,
      ],
      [
        'are closed if only a watch of the v2 API is open',
        `etcd_debugging_store_watchers 1\n${page({ Put: [1, 1] })}${socket()}`,
        IDLE,
      ],
      ['stay open if 3.6.5 has requests on an uncounted listener', release('3.6.5', 11) + WATCHING, BUSY],
      ['are closed if 3.6.5 has counted all requests', release('3.6.5', 10) + WATCHING, IDLE],
      [
        'are closed if 3.6.15 has rejected a request before counting it',
        release('3.6.15', 11) + WATCHING,
        IDLE,
      ],
      ['stay open if the metrics are cut off', page({ Put: [1, 1] }).replace(/process_.*/, ''), UNKNOWN],
      ['stay open if the metrics count no requests', page({}), UNKNOWN],
      ['stay open if there are no metrics', '', UNKNOWN],
    ])('%s', (_, input, status) => {
      expect(spawnSync(shell, [...options, '-c', CHECK], { input }).status).toBe(status)
    })

    it.each<[string, Socket, string, Socket, boolean]>([
      ['are closed if nothing has moved', {}, events(0), {}, true],
      ['are closed despite a ping', {}, events(0), { acked: 4039, received: 939 }, true],
      [
        'are closed although a busy watch never has an empty send queue',
        { queued: 2200 },
        events(200, 1000),
        { acked: 212_000, queued: 3300, received: 3000 },
        true,
      ],
      ['are closed despite a busy watch through the gateway', {}, events(200, 60), { acked: 104_000 }, true],
      [
        'stay open while the end of an answer is unacknowledged',
        { queued: 300 },
        events(0),
        { queued: 300 },
        false,
      ],
      [
        'stay open while flow control releases an answer through an empty send queue',
        {},
        events(0),
        { acked: 69_536 },
        false,
      ],
      [
        'stay open while an answer fills the send queue beside a busy watch',
        { queued: 90_000 },
        events(200, 1000),
        { acked: 304_000, queued: 90_000 },
        false,
      ],
      ['stay open while a large request arrives', {}, events(0), { received: 500_000 }, false],
    ])('%s', (_, earlier, metrics, later, isDelivered) => {
      const samples = [events(0) + socket(earlier) + SECOND_CLIENT, metrics + socket(later) + SECOND_CLIENT]
      const { status, stderr } = spawnSync(shell, [...options, '-c', COMPARE, 'sh', ...samples])
      expect([status, String(stderr)]).toEqual([isDelivered ? 0 : 1, ''])
    })
  },
)
