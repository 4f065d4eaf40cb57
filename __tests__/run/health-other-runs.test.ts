import { expect, it } from 'vitest'
import { withLayouts } from '../../src/cluster/request.js'
import type { RunLock } from '../../src/host/lock.js'
import { inspectRunningMembers } from '../../src/run/health/running-members.js'
import { makeSite } from '../../src/run/locate/sites.js'
import type { Command, HostSession } from '../../src/ssh/host-session.js'
import { healthRun } from './health-run.fixture.js'

const LOCKED = `locked\t${btoa('{"operation":"reboot"}')}`
const turnWith = (hooks: string): string => `turn\tturn\t${btoa(JSON.stringify({ act: 'roll', hooks }))}`

/** Inspects one host, whose script prints `rows`. */
const inspect = async (rows: readonly string[], run = healthRun({ hosts: '10.0.0.1' })) => {
  const commands: Command[] = []
  const session = {
    member: 'etcd-10.0.0.1',
    run: async (command: Command) => (
      commands.push(command),
      { code: 0, stdout: rows.join('\n'), stderr: '' }
    ),
  } as unknown as HostSession
  const { members, lockHolder } = await inspectRunningMembers(run, [
    makeSite(session, withLayouts(run.desired)),
  ])
  const risks = members[0]!.settingRisks
  const warnings = risks?.ok ? risks.value : []
  const isDrained = warnings.join().includes('drained')
  return { commands, otherRun: lockHolder, isDrained, warnings, advice: members[0]!.settingAdvice }
}

it('a health check reads the run lock in the same SSH command that inspects the host', async () => {
  const { commands, otherRun } = await inspect([LOCKED])
  expect(commands).toMatchObject([
    { args: expect.arrayContaining(['/run/etcd-deploy/etcd.lock']) },
    { label: 'read the last hour of the journal' },
  ])
  expect(otherRun).toEqual({ operation: 'reboot' })
})

it('a run that holds the lock does not take itself for another run', async () => {
  const run = healthRun({ hosts: '10.0.0.1' })
  run.locks.add({} as RunLock)
  expect((await inspect([], run)).commands[0]!.args).not.toContain('/run/etcd-deploy/etcd.lock')
})

it.each([
  ['warns of a member whose before-member ran without after-member', [turnWith('both')], true],
  ['does not warn of a member that no hook has drained', [turnWith('after')], false],
  ['does not warn of a drained member while a run is working', [turnWith('both'), LOCKED], false],
])('a health check %s', async (_, rows, isDrained) => {
  expect((await inspect(rows)).isDrained).toBe(isDrained)
})

it.each([
  ['--force-new-cluster=true', 'warnings'],
  ['--unsafe-no-fsync=true', 'warnings'],
  ['--listen-client-http-urls=https://10.0.0.1:2382', 'advice'],
  ['--listen-client-urls=http://10.0.0.1:2379', 'advice'],
  ['--enable-pprof=true', 'advice'],
] as const)(
  'a health check warns only of settings that can lose data: %s is among its %s',
  async (flag, list) => {
    const { warnings, advice } = await inspect([`process\t${btoa(`etcd\0${flag}\0`)}`])
    expect({ warnings, advice }).toEqual({ warnings: [], advice: [], [list]: [expect.any(String)] })
  },
)

const MUTUAL_TLS =
  '--cert-file=/a.pem --peer-cert-file=/a.pem --trusted-ca-file=/ca.pem --listen-client-urls=https://10.0.0.1:2379'
const TLS_ADVERTISED = '--advertise-client-urls=https://10.0.0.1:2379'

it.each([
  ['another client port', `${TLS_ADVERTISED} ${MUTUAL_TLS},http://10.0.0.1:2389`, 'http://10.0.0.1:2389'],
  ['the same port', `${TLS_ADVERTISED} ${MUTUAL_TLS},http://10.0.0.1:2379`, 'http://10.0.0.1:2379'],
  [
    'the peer port',
    `${TLS_ADVERTISED} ${MUTUAL_TLS} --listen-peer-urls=http://[::]:2380`,
    'http://[::]:2380',
  ],
  ['loopback', `${TLS_ADVERTISED} ${MUTUAL_TLS},http://127.0.0.1:2379`, undefined],
  [
    'the same port during tls: both',
    `--advertise-client-urls=http://10.0.0.1:2379 ${MUTUAL_TLS},http://10.0.0.1:2379`,
    undefined,
  ],
])('a listener without TLS beside mutual TLS is a warning only if unintended: %s', async (_, flags, url) => {
  const { warnings, advice } = await inspect([`process\t${btoa(`etcd ${flags} `.replaceAll(' ', '\0'))}`])
  expect(warnings).toEqual(url ? [expect.stringContaining(`also listens without TLS at ${url},`)] : [])
  expect(advice).toHaveLength(url ? 0 : 1)
})
