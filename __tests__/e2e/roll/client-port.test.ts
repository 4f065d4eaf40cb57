/** Client ports that close to the other hosts during a restart or a reboot. */
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { SSHD_ANEW } from '../access/sshd.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { BOOT_ID } from '../support/restarting.js'
import { passed, shownLog } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>

const SHORT = { 'health-timeout': '8s' }

let cluster: RunningCluster

const firewall = (host: number, ...how: readonly string[]) =>
  cluster.lab.command('firewall', String(host), ...how)
const openAll = async () => void (await Promise.all(cluster.hosts.map((host) => firewall(host, 'off'))))

const operate = async (operation: string, more: Texts = {}): Promise<RunResult> => {
  const login = Object.entries(await cluster.inputs(VERSION)).filter(([name]) =>
    /^(?:hosts|ssh-|soak)/.test(name),
  )
  const result = await run({ ...Object.fromEntries(login), operation, ...more })
  if (process.env['E2E_SAY']) console.log(shownLog(result))
  return result
}

/** Closes the client port of each host that gets a matching command, and returns those hosts. */
const closingPortsAt = async (command: RegExp, start: () => Promise<RunResult>) => {
  const gates = await openGates(cluster.lab, cluster.hosts)
  const closed: number[] = []
  gates.decide(async ({ name, host }) => {
    if (command.test(name)) {
      closed.push(host)
      await firewall(host, 'reject', '2379')
    }
    return 'run' as const
  })
  return { result: await start().finally(() => gates.close()), closed }
}

const portFindings = ({ outputs }: RunResult) =>
  (JSON.parse(outputs['findings']!) as { kind: string }[]).filter(({ kind }) => kind === 'client-port')

beforeAll(async () => {
  cluster = await runningCluster(3, VERSION)
})
beforeEach(openAll)
afterAll(async () => {
  await openAll()
  await cluster.leave()
})

test('a reboot stops at the first host whose client port is closed afterwards, until it is open again', async () => {
  const always = { 'reboot-when': 'always' }
  const { result, closed } = await closingPortsAt(/^reboot/, () => operate('reboot', { ...always, ...SHORT }))
  expect(closed).toHaveLength(1)
  expect(kindsOf(result)).toEqual(['client-port'])
  expect(portFindings(await operate('health'))).toMatchObject([
    { severity: 'warning', member: cluster.name(closed[0]!) },
  ])

  const boots = await cluster.onAll(BOOT_ID)
  expect(kindsOf(await operate('reboot', { ...always, 'health-timeout': '3s' }))).toEqual(['client-port'])
  expect(await cluster.onAll(BOOT_ID)).toEqual(boots)

  await openAll()
  expect(portFindings(await operate('health'))).toEqual([])
  passed(await operate('reboot', always))
  await cluster.expectClean()
})

test('client ports that drop packets on every host block nothing, and health reports them as not checked', async () => {
  await Promise.all(cluster.hosts.map((host) => firewall(host, 'drop', '2379')))
  const health = await operate('health')
  expect(portFindings(health)).toEqual([])
  expect(shownLog(health)).toMatch(/not checked.*client port is reachable/i)
  passed(await operate('restart'))
})

test('a deploy rolls back a member whose client port becomes unreachable, even without SSH forwarding, and the advice unblocks the next run', async () => {
  const config = '/etc/ssh/sshd_config.d/00-no-forwarding.conf'
  await cluster.onAll(`echo 'AllowTcpForwarding no' >${config} && ${SSHD_ANEW}`)
  onTestFinished(async () => void (await cluster.onAll(`rm ${config} && ${SSHD_ANEW}`)))
  const change = { 'etcd-args': '--log-level=warn' }
  const { result, closed } = await closingPortsAt(/^restart etcd/, () =>
    cluster.go(VERSION, { ...change, ...SHORT }),
  )
  expect(kindsOf(result)).toEqual(['client-port'])
  expect(reportOf(result).roll).toMatchObject({ rolled: [], reverted: cluster.name(closed[0]!) })

  await cluster.lab.on(closed[0]!, /rm \S+health-before/.exec(failed(result).failure)![0])
  passed(await cluster.go(VERSION, change))
  await cluster.expectClean()
})
