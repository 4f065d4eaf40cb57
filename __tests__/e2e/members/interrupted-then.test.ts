import { describe, expect, test } from 'vitest'
import { type RunResult, start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { keysOn, putKeys } from '../support/lost-disks.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

describe('a run with different inputs after an interrupted run', () => {
  let cluster: RunningCluster
  const [OLD, NEW] = ['/var/lib/etcd', '/var/lib/etcd-b']

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION, { snapshot: 'never', 'allow-even-members': 'true' })
    await putKeys(cluster, 'old/', 20)
    return () => cluster.leave()
  })

  const into = (dataDir: string) => ({ 'data-dir': dataDir, 'move-data': 'true' })
  const memberList = (): Promise<string> => cluster.lab.on(1, `${etcdctl(cluster.lab, 1)} member list`)
  const dirs = () => cluster.onAll('ls -d /var/lib/etcd*/member; systemctl is-active etcd; true')

  /**
   * Interrupts a move to NEW with a signal after the first member's data was renamed. Returns that member's
   * host.
   */
  const interrupt = async (signal: 'SIGINT' | 'SIGKILL'): Promise<number> => {
    // The rename lasts until the test ends it, as a copy to another disk would.
    const mv = `#!/bin/sh\n/usr/bin/mv "$@" || exit\ncase "$*" in *${NEW}/member) while [ -e /usr/local/bin/mv ]; do sleep 0.1; done ;; esac\n`
    await cluster.onAll(`printf %s '${mv}' >/usr/local/bin/mv; chmod 755 /usr/local/bin/mv`)
    // A killed run's canary key would stay until its lease expires.
    const inputs = await cluster.inputs(VERSION, { ...into(NEW), canary: 'false' })
    const run = await start(inputs, { ...cluster.options, post: false })
    const mover = async () => (await dirs()).findIndex((said) => said.includes(NEW)) + 1
    await expect.poll(mover, { timeout: 90_000, interval: 500 }).toBeGreaterThan(0)
    run.signal(signal)
    await run.done
    return mover()
  }

  const endsIn = async (dataDir: string, result: RunResult, members: string): Promise<void> => {
    passed(result)
    expect(await dirs()).toEqual(cluster.hosts.map(() => `${dataDir}/member\nactive`))
    expect(await memberList()).toBe(members)
    expect(await keysOn(cluster, 'old/')).toEqual([20, 20, 20])
    await cluster.expectClean()
  }

  test('the old inputs change nothing after a run was killed before its first restart, and remove its files', async () => {
    const dies = { 'etcd-args': '--max-txn-ops=256', 'before-member': 'kill -KILL $PPID', canary: 'false' }
    await (
      await start(await cluster.inputs(VERSION, dies), { ...cluster.options, post: false })
    ).done
    expect(await cluster.onAll('ls /var/lib/etcd-deploy/etcd/next')).toEqual(['unit', 'unit', 'unit'])
    // These are what a loss of power leaves.
    const temporary = '/var/lib/.etcd-deploy-scratch-0 /opt/kube/bin/.etcd/.upload-7'
    await cluster.lab.on(1, `rm -r /var/lib/etcd-deploy/etcd/next; mkdir ${temporary}`)
    expect((await cluster.go(VERSION)).outputs).toMatchObject({ healthy: 'true', changed: 'false' })
    expect(await cluster.lab.on(1, `ls -d ${temporary} 2>/dev/null; true`)).toBe('')
    await cluster.expectClean()
  })

  test('the host finishes a data move after the run was cancelled, and a deploy with the old data-dir moves it back', async () => {
    const members = await memberList()
    const host = await interrupt('SIGINT')
    await cluster.onAll('rm /usr/local/bin/mv')
    const outcome = () => cluster.lab.on(host, 'head -n 1 /var/lib/etcd-deploy/etcd/outcome; true')
    await expect.poll(outcome, { timeout: 60_000, interval: 500 }).toBe('confirmed\n')
    expect((await dirs())[host - 1]).toBe(`${NEW}/member\nactive`)
    await endsIn(OLD, await cluster.go(VERSION, into(OLD)), members)
  })

  test('the next run rolls back a data move that was killed on its host, and replaces no member', async () => {
    const members = await memberList()
    const host = await interrupt('SIGKILL')
    // The move's processes are those that hold the lock of the state directory.
    const holds = '[ $pid/fd/9 -ef /var/lib/etcd-deploy/.etcd.lock ]'
    await cluster.lab.on(
      host,
      `cd /proc; for pid in [0-9]*; do ${holds} && echo $pid; done | xargs kill -9; true`,
    )
    await cluster.onAll('rm /usr/local/bin/mv')
    expect(await cluster.lab.on(host, 'systemctl start etcd 2>/dev/null || echo refused')).toBe('refused\n')
    await endsIn(OLD, await cluster.go(VERSION, { 'data-dir': OLD }), members)
  })

  test('a host that loses power during a data move boots with its data in the old directory', async () => {
    const members = await memberList()
    const host = await interrupt('SIGKILL')
    await cluster.lab.command('kill', String(host))
    await cluster.lab.command('boot', String(host))
    await cluster.onAll('rm /usr/local/bin/mv')
    await expect.poll(async () => (await dirs())[host - 1], { timeout: 60_000 }).toBe(`${OLD}/member\nactive`)
    await endsIn(OLD, await cluster.go(VERSION), members)
  })

  test('a learner is promoted before a data move, and a host that left can rejoin after the move', async () => {
    const { lab, addresses, name } = cluster
    const fourth = lab.hosts[3]!.address
    const hosts = (suffix = '') => ({ hosts: [...addresses, `${fourth}${suffix}`].join('\n') })
    // The new member cannot start, so it stays a learner.
    const dropIn = '/etc/systemd/system/etcd.service.d'
    const breaks = `mkdir -p ${dropIn}; printf "[Service]\\nExecStartPre=/bin/false\\n" >${dropIn}/fail.conf`
    await lab.on(4, breaks)
    await cluster.go(VERSION, { ...hosts(), 'health-timeout': '10s' })
    expect(await memberList()).toMatch(/, true$/m)
    await lab.on(4, `systemctl stop etcd; rm -r ${dropIn}; systemctl daemon-reload`)

    await lab.on(2, `mkdir -p ${NEW}/member`)
    const warned = await cluster.go(VERSION, { ...hosts(), ...into(NEW) })
    expect(findingsOf(warned)).toEqual([finding('move-target-exists', name(2), `${NEW}/member`)])
    expect(await memberList()).not.toMatch(/, true$/m)
    await lab.on(2, `mv ${NEW}/member ${NEW}/member.kept-1`)

    passed(await cluster.go(VERSION, { ...hosts(' leave'), ...into(NEW) }))
    expect(await lab.on(4, `ls ${OLD}`)).toMatch(/^member\.removed-\S+\n$/)
    passed(await cluster.go(VERSION, hosts()))
    expect(await lab.on(4, `ls ${NEW}`)).toBe('member\n')
  })
})

describe('a cluster whose systemd service was renamed on only some members', () => {
  let cluster: RunningCluster

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION, { snapshot: 'never', 'allow-even-members': 'true' })
    return () => cluster.leave()
  })

  const servicesRunning = async (name: string): Promise<number> =>
    (await cluster.onAll(`systemctl is-active ${name}; true`)).filter((state) => state === 'active').length

  /** Renames one member's service, and returns the advice with which `more` is then refused. */
  const adviceOn = async (name: string, more: Readonly<Record<string, string>>) => {
    await cluster.go(VERSION, { 'service-name': name, 'after-member': 'false' })
    expect(await servicesRunning(name)).toBe(1)
    return reportOf(await cluster.go(VERSION, { 'service-name': name, ...more })).failed?.advice
  }

  test('refuses a port change, and accepts it after the rename is finished as advised', async () => {
    const port = { 'client-port': '2479' }
    expect(await adviceOn('second', port)).toEqual([
      { asBefore: ['hosts', 'client-port', 'peer-port'], isFirst: true },
    ])
    passed(await cluster.go(VERSION, { 'service-name': 'second' }))
    passed(await cluster.go(VERSION, { 'service-name': 'second', ...port }))
    expect(await servicesRunning('second')).toBe(3)
  })

  test('refuses a member removal, and accepts it after the advice is followed', async () => {
    const fewer = { hosts: `${cluster.addresses.join('\n')} leave` }
    expect(await adviceOn('third', fewer)).toEqual([{ onlyHosts: cluster.addresses, isFirst: true }])
    passed(await cluster.go(VERSION, { 'service-name': 'third' }))
    passed(await cluster.go(VERSION, { 'service-name': 'third', ...fewer }))
    expect(await servicesRunning('third')).toBe(2)
  })
})
