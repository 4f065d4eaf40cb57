/** Members with a history of changes in memory, which answer the requests of a data comparison. */
import { createHash } from 'node:crypto'
import type { StatusEntry } from '../../src/cluster/status/answers.js'
import type { EtcdctlResult, RunEtcdctl } from '../../src/etcd/api/etcdctl.js'
import type { DataMember } from '../../src/observe/data.js'
import { statusOf } from '../engine/views.fixture.js'

type Put = readonly [key: string, value: string]

export const COMPACTED = 'etcdserver: mvcc: required revision has been compacted'
export const FUTURE = 'etcdserver: mvcc: required revision is a future revision'

/** The output of digest-keys.sh. */
export const digestOutput = (memberId: string, revision: number, keys: readonly Put[]): EtcdctlResult => {
  const sha256 = createHash('sha256').update(JSON.stringify(keys)).digest('hex')
  const fields = [0, BigInt(`0x${memberId}`), revision, keys.length, btoa(keys.at(-1)?.[0] ?? '')]
  return { code: 0, stdout: `${sha256}  -\ndigest ${fields.join(' ')}\n`, stderr: '' }
}

export const errorOutput = (error: string): EtcdctlResult => ({
  code: 0,
  stdout: `${'0'.repeat(64)}  -\ndigest 1 0 0 0 \n`,
  stderr: `Error: ${error}\n`,
})

export const puts = (count: number, prefix = 'key'): Put[] =>
  Array.from({ length: count }, (_, index) => [`${prefix}${String(index).padStart(6, '0')}`, 'value'])

export interface FakeMember extends DataMember {
  /** Each put has a revision of its own, from 2. */
  readonly history: Put[]
  /** Such as `get FROM..TO at REVISION`, `watch REVISION` or `status`. */
  readonly requests: string[]
  compacted: number
  /** Called before each read of keys. It may change the member, or return an error. */
  onRead: (request: string) => string | void
}

export const fakeMember = (name: string, history: Put[], changed: Partial<StatusEntry> = {}): FakeMember => {
  const newest = (): number => history.length + 1
  // By default, the statuses hide any difference: each member seems to have applied what fits its revision.
  const status = statusOf(name, {
    revision: String(newest()),
    raftAppliedIndex: String(newest()),
    raftIndex: '999999',
    ...changed,
  })
  const answerId = statusOf(name).memberId
  const run: RunEtcdctl = async (_, __, digest) => {
    if (!digest) {
      member.requests.push('status')
      const { memberId, leader, revision, ...rest } = status
      const ids = [memberId, status.clusterId, leader].map((id) => Number.parseInt(id || '0', 16))
      const header = { member_id: ids[0], cluster_id: ids[1], revision }
      const row = { Endpoint: status.endpoint, Status: { ...rest, header, leader: ids[2] } }
      return { code: 0, stdout: JSON.stringify([row]), stderr: '' }
    }
    const page = /--limit=(\d+) --rev=(\d+) .*-- "(.*)" "(.*)"/.exec(digest.stdin) ?? []
    const [, limit, at = digest.watched, from = '', to = ''] = page.map((text) =>
      text.replaceAll('\\x00', '\0'),
    )
    const request = limit ? `get ${from}..${to} at ${at}`.replaceAll('\0', '~') : `watch ${at}`
    member.requests.push(request)
    const error = member.onRead(request)
    const revision = Number(at) || newest()
    if (error) return errorOutput(error)
    if (revision > newest()) return errorOutput(FUTURE)
    if (revision < member.compacted) return errorOutput(COMPACTED)
    if (!limit) return digestOutput(answerId, newest(), [history[revision - 2]!])
    const keys = [...new Map(history.slice(0, revision - 1))]
      .filter(([key]) => key >= from && (to === '\0' || key < to))
      .sort(([a], [b]) => (a < b ? -1 : 1))
    return digestOutput(answerId, newest(), keys.slice(0, Number(limit)))
  }
  const member: FakeMember = {
    name,
    status,
    route: { run, access: { endpoint: status.endpoint } },
    sample: async () => history.map(([key]) => key),
    history,
    requests: [],
    compacted: 0,
    onRead: () => undefined,
  }
  return member
}
