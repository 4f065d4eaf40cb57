import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { SHELLS } from './local-session.js'

const CHECK = shellScript('. lib/close-streams.sh\nonly_streams_left\n')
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
      ['stay open if the metrics are cut off', page({ Put: [1, 1] }).replace(/process_.*/, ''), UNKNOWN],
      ['stay open if the metrics count no requests', page({}), UNKNOWN],
      ['stay open if there are no metrics', '', UNKNOWN],
    ])('%s', (_, input, status) => {
      expect(spawnSync(shell, [...options, '-c', CHECK], { input }).status).toBe(status)
    })
  },
)
