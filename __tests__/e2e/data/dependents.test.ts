import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { kindsOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts } from '../support/lab.js'
import { keysOn, processes, putKeys } from '../support/lost-disks.js'
import { failed } from '../support/refusal.js'
import { type Restorable, restorable } from '../support/restoring.js'
import { passed } from '../support/shape.js'

/** `idle` is never started, and `db` does not start while /run/broken exists. */
const UNITS = {
  db: 'Requires=etcd.service\nAfter=etcd.service\n[Service]\nExecStartPre=/bin/test ! -e /run/broken',
  'pool-a\\x2db': 'PartOf=db.service\nAfter=db.service\n[Service]',
  bound: 'BindsTo=etcd.service\nAfter=etcd.service\n[Service]',
  idle: 'Requires=etcd.service\n[Service]',
}
const NAMES = Object.keys(UNITS).map((name) => `'${name}.service'`)
const LISTED = 'bound.service, db.service, pool-a\\x2db.service'
const AS_BEFORE = 'active active active inactive'
const MARKER = '/var/lib/etcd-deploy/etcd/dependents'
const STOPPED = 'inactive inactive inactive inactive'

describe('systemd units that depend on etcd', () => {
  let cluster: Restorable
  beforeAll(async () => {
    cluster = await restorable(undefined, { snapshot: 'never' })
    const files = Object.entries(UNITS).map(
      ([name, text]) =>
        `printf '%s\\n' '[Unit]\n${text}\nExecStart=/bin/sleep infinity' >'/etc/systemd/system/${name}.service'`,
    )
    await cluster.onAll(`${files.join('\n')}\nsystemctl start ${NAMES.slice(0, 3).join(' ')}`)
  })
  afterAll(async () => {
    await cluster?.onAll(`systemctl stop ${NAMES.join(' ')}; cd /etc/systemd/system; rm ${NAMES.join(' ')}`)
    await cluster?.leave()
    if (cluster) await blankHosts(cluster.lab, cluster.hosts)
  })

  const states = () => cluster.onAll(`systemctl is-active ${NAMES.join(' ')} | xargs`)
  const notes = () => cluster.onAll(`cat ${MARKER} 2>/dev/null; true`)
  const expectRunning = async (): Promise<void> => {
    await expect.poll(states, { timeout: 30_000 }).toEqual([AS_BEFORE, AS_BEFORE, AS_BEFORE])
    await expect.poll(notes, { timeout: 10_000 }).toEqual(['', '', ''])
  }
  const disturb = async (inputs: Record<string, string>, point: Parameters<typeof disturbed>[2]) => {
    const gates = await openGates(cluster.lab, cluster.hosts)
    const options = { ...cluster.options, post: false }
    return disturbed(gates, await cluster.inputs('', inputs), point, options).finally(() => gates.close())
  }
  const KILL = killing({ fate: 'drop' })

  test('are running after a restore that has to kill a member', async () => {
    // etcd ignores this signal, so it behaves like one that waits for a peer that is gone.
    const deaf = '/run/systemd/system/etcd.service.d'
    await cluster.lab.on(
      2,
      `mkdir -p ${deaf}; printf '[Service]\\nKillSignal=SIGWINCH\\n' >${deaf}/deaf.conf; systemctl daemon-reload`,
    )
    const result = await cluster.go('', cluster.asking())
    await cluster.lab.on(2, `rm -r ${deaf}; systemctl daemon-reload`)
    passed(result)
    cluster.state.id = result.outputs['cluster-id']!
    expect(await states()).toEqual([AS_BEFORE, AS_BEFORE, AS_BEFORE])
    expect(result.log).toContain(`${LISTED} will be stopped with etcd, and started again`)
    expect(result.log).toContain('no member served for')
    expect(Number(result.outputs['downtime-ms'])).toBeLessThan(60_000)
    await cluster.expectRestored()
    await expectRunning()
  })

  test('are not stopped if before-member fails, and after-member runs only where before-member passed', async () => {
    const before = await processes(cluster)
    const hooks = {
      'before-member': `test "$ETCD_DEPLOY_MEMBER" != ${cluster.name(2)}`,
      'after-member': 'echo "resumed $ETCD_DEPLOY_MEMBER"',
    }
    const result = failed(await cluster.go('', cluster.asking(hooks)))
    expect(result.failure).toContain('no member was stopped')
    expect(result.log.match(/(?<=\| resumed )\S+/g)).toEqual([cluster.name(1)])
    expect(await processes(cluster)).toEqual(before)
    await cluster.expectNothingLeft()
  })

  test('are running after a restore is rolled back, which keeps all writes of killed members', async () => {
    await putKeys(cluster, 'later/', 3)
    const act = async () => {
      // Another member may have stopped by now, and has no process to kill.
      await cluster.onAll('systemctl kill -s KILL etcd; true')
      await cluster.lab.on(3, 'rm /var/lib/etcd/.etcd-deploy-restore/key.pem')
      return 'run' as const
    }
    const result = await disturb(cluster.asking(), { command: 'stop the old member', turn: 1, act })
    expect(failed(result).failure).toContain('back in place, and')
    await expectRunning()
    expect(await keysOn(cluster, 'later/')).toEqual([3, 3, 3])
  })

  test('are running after the next run finishes an interrupted restore', { tags: ['long'] }, async () => {
    await disturb(cluster.asking(), { command: 'rename the old data directory', turn: 1, act: KILL })
    expect(await states()).toEqual([STOPPED, STOPPED, STOPPED])
    expect((await cluster.succeed(cluster.asking())).log).toContain(`${LISTED}, which an earlier run stopped`)
    expect(await states()).toEqual([AS_BEFORE, AS_BEFORE, AS_BEFORE])
  })

  test('are running after the host rolls back a member that crashed', async () => {
    let host = 0
    const act: typeof KILL = (started, at) => KILL(started, (host = at))
    await disturb(
      { 'etcd-args': '--heartbeat-interval=120' },
      { command: 'confirm the change', turn: 1, act },
    )
    await cluster.lab.on(
      host,
      'systemctl kill -s KILL etcd; while systemctl -q is-active bound; do sleep 0.1; done; systemctl start etcd-deploy-revert-etcd',
    )
    await expectRunning()
  })

  test('are started by the next deploy after an interrupted run, and that deploy fails if one does not start', async () => {
    await cluster.lab.on(
      1,
      `printf '%s\\n' db.service bound.service >${MARKER}; systemctl stop db bound; touch /run/broken`,
    )
    const result = failed(await cluster.go(''))
    expect(kindsOf(result)).toEqual(['dependent-unit-down'])
    expect(result.failure).toContain(`${cluster.name(1)}: db.service is failed`)
    await cluster.lab.on(1, `rm /run/broken; systemctl start ${NAMES.slice(0, 2).join(' ')}`)
    expect((await cluster.succeed({})).outputs['changed']).toBe('false')
    await expectRunning()
  })

  test.each([
    ['an earlier start has just renamed it', `mv ${MARKER} ${MARKER}-started; /usr/bin/systemd-run "$@"`],
    [
      'systemd reloads while the rename waits',
      `/usr/bin/systemd-run --no-block --unit=delay --property=Type=oneshot sleep 2
      /usr/bin/systemd-run --property=After=delay.service "$@"; systemctl daemon-reload`,
    ],
  ])('have their marker file renamed without a failed unit if %s', async (_, start) => {
    const shim = '/usr/local/sbin/systemd-run'
    const script = `#!/bin/sh
      ${start}
      while [ -n "$(systemctl list-jobs --no-legend delay.service etcd-deploy-resume-etcd.service)" ]; do sleep 0.1; done
      while systemctl -q is-active etcd-deploy-resume-etcd; do sleep 0.1; done
      ls ${MARKER} ${MARKER}-started >/run/markers; rm ${shim}`
    await cluster.lab.on(1, `echo db.service >${MARKER}; echo '${script}' >${shim}; chmod +x ${shim}`)
    await cluster.succeed({})
    expect(await cluster.lab.on(1, 'cat /run/markers; rm /run/markers')).toBe(`${MARKER}-started\n`)
    expect(await cluster.lab.on(1, "systemctl list-units --all --no-legend 'etcd-deploy-*'")).toBe('')
    await expectRunning()
  })

  test('stop a rolling restart at the first host where one fails to start, and block the next run too', async () => {
    await cluster.onAll('touch /run/broken')
    for (const advice of ['journalctl -u UNIT', 'rm /var/lib/etcd-deploy/etcd/dependents-down']) {
      const result = failed(await cluster.go('', { 'etcd-args': '--heartbeat-interval=130' }))
      expect([kindsOf(result), result.failure]).toEqual([
        ['dependent-unit-down'],
        expect.stringContaining(advice),
      ])
      expect((await states()).filter((units) => units === AS_BEFORE)).toHaveLength(2)
    }
    await cluster.onAll(`rm /run/broken; systemctl start ${NAMES.slice(0, 2).join(' ')}`)
    await expectRunning()
  })

  test('are running after a rolling restart and a data move', { tags: ['long'] }, async () => {
    const { log } = await cluster.succeed({ 'etcd-args': '--heartbeat-interval=120' })
    expect(log).toContain(`${LISTED} will be restarted with etcd`)
    await cluster.succeed({ 'data-dir': '/srv/etcd', 'move-data': 'true' })
    expect(await states()).toEqual([AS_BEFORE, AS_BEFORE, AS_BEFORE])
    await expectRunning()
  })

  test('stay stopped when a destroyed cluster is restored, and a warning lists the enabled ones', async () => {
    const link = '/etc/systemd/system/multi-user.target.wants/db.service'
    await cluster.lab.on(2, `ln -s ../db.service ${link}; systemctl daemon-reload`)
    const { outputs } = await cluster.go('', { operation: 'destroy', confirm: cluster.state.id })
    expect(outputs['failure']).toBe('')
    const { warnings } = await cluster.succeed(cluster.asking({ confirm: '' }))
    expect(await states()).toEqual([STOPPED, STOPPED, STOPPED])
    expect(warnings.filter((one) => one.includes('.service'))).toEqual([
      expect.stringMatching(new RegExp(`${cluster.name(2)}: .* systemctl start db.service$`)),
    ])
  })
})
