import { expect, it, onTestFinished, vi } from 'vitest'
import type { Member } from '../../src/cluster/member.js'
import type { EtcdCandidate } from '../../src/cluster/observed-host.js'
import * as connection from '../../src/run/first-connection.js'
import * as search from '../../src/run/locate/search.js'
import { printLogs } from '../../src/run/logs/logs.js'
import type { DiscoveryContext, Run } from '../../src/run/run.js'
import * as sessions from '../../src/run/sessions.js'
import type { HostSession } from '../../src/ssh/host-session.js'

const session = { member: 'n1', run: async () => ({ code: 0 }), close: () => {} } as unknown as HostSession
const member = {
  name: 'n1',
  address: '10.0.0.1',
  peerUrl: 'http://10.0.0.1:2380',
  clientUrl: 'http://10.0.0.1:2379',
  ssh: { host: '10.0.0.1' },
} as Member
const warning = vi.fn()
const run = {
  desired: { members: [member], operation: 'status' },
  inputs: { explicitLayout: {} },
  ci: { warning, notice: () => {} },
  signal: new AbortController().signal,
} as unknown as Run & DiscoveryContext

const stoppedEtcd = (logOutputs: string): EtcdCandidate => ({
  owner: 'etcd.service',
  serviceName: 'etcd',
  argv: [],
  unitText: `[Service]\nExecStart=/bin/etcd --listen-peer-urls ${member.peerUrl} --advertise-client-urls ${member.clientUrl} --listen-client-urls ${member.clientUrl} --log-outputs ${logOutputs}`,
  variables: { ETCD_DATA_DIR: '/data/etcd' },
})

it.each([
  [
    '/var/log/etcd.log',
    [['n1 logs to /var/log/etcd.log instead of the journal; read that file on its host']],
  ],
  ['stderr,/var/log/etcd.log', []],
])('logs tells whether the journal lacks the lines of --log-outputs %s', async (outputs, warnings) => {
  warning.mockClear()
  const etcds = [stoppedEtcd(outputs)]
  onTestFinished(() => void vi.restoreAllMocks())
  vi.spyOn(sessions, 'sshOptions').mockReturnValue({} as never)
  vi.spyOn(connection, 'retryingOpener').mockReturnValue(async () => ({ sessions: [session], failures: [] }))
  vi.spyOn(search, 'searchHost').mockResolvedValue({ session, member, etcds, destroyed: [], aliases: [] })
  await printLogs(run, { since: undefined, lines: 1, follow: false, members: [] }, async () => {})
  expect(warning.mock.calls).toEqual(warnings)
})

it("the search keeps a stopped member's log file and data directory for the health check", async () =>
  expect((await search.discoverMember(run, session, member, stoppedEtcd('/e.log'))).pathFlags).toEqual([
    { name: 'data-dir', value: '/data/etcd' },
    { name: 'log-outputs', value: '/e.log' },
  ]))
