import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { endpointInputs } from '../support/endpoints.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { inShell } from '../support/in-shell.js'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'

const QUOTA = 3 * 2 ** 30

let at: RunningCluster

beforeAll(async () => {
  at = await runningCluster(3, VERSION, { 'etcd-args': `--quota-backend-bytes=${QUOTA}` })
})
afterAll(() => at.leave())

describe('the status command', () => {
  const status = (more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
    at.go(VERSION, { operation: 'status', 'etcd-args': '', ...more })
  const membersIn = (result: RunResult) => reportOf(result).status?.members ?? []

  test("shows each member's state and the newest snapshot, as health does", async () => {
    const first = await status()
    passed(first)
    const leader = await at.leaderNow()
    expect(membersIn(first)).toMatchObject(
      at.hosts.map((host) => ({
        name: at.name(host),
        health: 'ok',
        role: host === leader ? 'leader' : 'follower',
        version: VERSION,
        quota: QUOTA,
        certificateDaysLeft: Number(first.outputs['certificate-days-left']),
      })),
    )
    expect(shownLog(first)).toContain('Newest snapshot  none in ')
    expect(shownLog(first)).not.toContain('is healthy')

    const backup = await at.go(VERSION, { operation: 'backup' })
    const health = await status({ operation: 'health' })
    passed(health)
    expect(reportOf(health).status?.snapshots?.newest?.path).toBe(backup.outputs['snapshot'])
    expect(shownLog(health).match(/is healthy: successfully committed proposal: took = /g)).toHaveLength(3)
    expect(shownLog(health)).toContain(`Cluster ID       ${health.outputs['cluster-id']}`)
  })

  test('marks values as unknown if it cannot read them through endpoints or without root', async () => {
    const remote = await run({ ...(await endpointInputs(at, VERSION)), operation: 'status' }, at.options)
    passed(remote)
    expect(membersIn(remote).map(({ certificateDaysLeft: days }) => days! > 0)).toEqual([true, true, true])
    expect(shownLog(remote)).toContain('Newest snapshot  ?')

    for (const host of at.hosts) await at.lab.command('user', String(host), 'plain')
    const plain = await status({ 'ssh-user': 'plain' })
    passed(plain)
    expect(membersIn(plain)[0]).toMatchObject({ health: 'ok', quota: QUOTA, certificateDaysLeft: null })
    expect(shownLog(plain)).toContain('need root.')
  })

  test('does not wait for a member that is down', async () => {
    onTestFinished(async () => void (await at.lab.on(1, 'systemctl start etcd')))
    await at.lab.on(1, 'systemctl stop etcd')
    const result = failed(await status({ 'health-timeout': '24h' }))
    expect(kindsOf(result)).toContain('down')
    expect(result.failure).toMatch(/he cluster is not healthy: /)
    expect(membersIn(result).map(({ health }) => health)).toEqual(['down', 'ok', 'ok'])
  })
})

describe('the etcdctl subcommand of the CLI', () => {
  const CTL = 'etcd-deploy etcdctl --'
  const typed = async (lines: string, more: Readonly<Record<string, string>> = {}) =>
    inShell(await at.inputs(VERSION, more), lines)
  const watchers = async (): Promise<string> =>
    (await at.onAll("grep -las 'watch.[q]uiet' /proc/[0-9]*/cmdline || true")).join('')

  test('passes arguments, binary data and the exit code through unchanged', async () => {
    const result = await typed(String.raw`key="it's \$(a) ä;!"; head -c 300000 /dev/urandom >value
      ${CTL} put "$key" <value
      { cat value; echo; } >expected
      ${CTL} get "$key" --print-value-only | cmp - expected
      ${CTL} get`)
    expect(result).toMatchObject({ code: 128, stdout: 'OK\n' })
    expect(result.stderr).toMatch(/^Error: get command needs one argument/m)
  })

  test('warns that a snapshot stays on the host', async () => {
    const result = await typed(`${CTL} snapshot save /tmp/typed.db`)
    expect(result.code).toBe(0)
    expect(result.stderr).toContain(
      `the snapshot is saved on ${at.name(1)}, and stays there; backup --snapshot-download DIR brings one here`,
    )
    await at.lab.on(1, 'rm /tmp/typed.db')
  })

  test('watch shows an event at once, and SIGINT ends it on the host too', async () => {
    const result = typed(`set -m; ${CTL} watch quiet --rev 1 >seen & pid=$!
      until grep -qx first seen; do kill -0 $pid; sleep 0.2; done
      kill -INT $pid; wait $pid`)
    await expect.poll(watchers, { timeout: 60_000, interval: 500 }).not.toBe('')
    await at.lab.on(1, `${etcdctl(at.lab, 1)} put quiet first`)
    expect((await result).code).toBe(130)
    await expect.poll(watchers, { timeout: 20_000 }).toBe('')
  })

  test('runs nothing if the cluster ID is not the expected one', async () => {
    const result = await typed(`${CTL} put wrong cluster`, { 'expect-cluster-id': 'abc' })
    expect(result).toMatchObject({ code: 255, stdout: '' })
    expect(result.stderr).toContain('expect-cluster-id is abc')
    expect(await at.lab.on(1, `${etcdctl(at.lab, 1)} get wrong`)).toBe('')
  })

  test('needs no flags for a cluster in the cluster file, and uses the keys in ~/.ssh', async () => {
    const { keyFile, knownHostsFile } = at.lab.ssh
    const { 'bin-dir': binDir, 'ca-dir': caDir } = await at.inputs(VERSION)
    const cluster = { hosts: at.addresses, 'bin-dir': binDir, 'ca-dir': caDir }
    const result = await inShell(
      {},
      `mkdir .ssh; cp ${keyFile} .ssh/id_ed25519; cp ${knownHostsFile} .ssh/known_hosts
      echo '${JSON.stringify({ clusters: { shop: cluster } })}' >etcd-clusters.yml
      etcd-deploy etcdctl shop -- put by name`,
    )
    expect(result).toEqual({ code: 0, stdout: 'OK\n', stderr: '' })
  })

  test('runs etcdctl locally if endpoints is set instead of hosts', async () => {
    const result = await inShell(await endpointInputs(at, VERSION), `echo here | ${CTL} put from`)
    expect(result).toMatchObject({ code: 0, stdout: 'OK\n' })
  })

  test('uses the next member if one is down, and keeps the password out of process arguments', async () => {
    const [ctl, password] = [etcdctl(at.lab, 2), 'the-password-of-root']
    await at.lab.on(
      2,
      `${ctl} user add root:${password}; ${ctl} user grant-role root root; ${ctl} auth enable`,
    )
    await at.lab.on(1, 'systemctl stop etcd')
    const login = { 'etcd-user': 'root', 'etcd-password': password }
    const result = await typed(
      `echo value | ${CTL} put secret
      ${CTL} lock a -- sh -c 'cat /proc/[0-9]*/cmdline 2>/dev/null; true'`,
      login,
    )
    expect(result.code).toBe(0)
    expect(result.stdout).toMatch(/^OK\n[^]*etcdctl\0--endpoints/)
    expect(result.stdout).not.toContain(password)
    expect(result.stderr).toContain(`${at.name(1)} cannot serve, so etcdctl runs on ${at.name(2)}`)
  })
})
