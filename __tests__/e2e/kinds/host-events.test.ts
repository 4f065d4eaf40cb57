/** Debian 13 has a systemd that sets NeedDaemonReload for all units at once. */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { adopt } from '../support/adopted.js'
import { kindsOf } from '../support/findings.js'
import { labOfKind, VERSION } from '../support/lab.js'
import { shownLog, succeeded } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>

const UNIT = '/etc/systemd/system/etcd.service'
const CA = '/etc/kubernetes/ssl/ca.pem'
const RECORD = '/var/lib/etcd-deploy/.etcd.loaded'
const ALL_FILES =
  'find /etc/systemd/system /etc/kubernetes /etc/etcd /opt /usr/local/bin ! -type l 2>/dev/null'

/** File times within two seconds of a member's start do not count as later. */
const outlastClockGrain = () => sleep(4000)

/** A step changes the boot time that the kernel reports. The lab's hosts share this machine's real clock. */
const stepClock = (seconds: number): string =>
  `umount /proc/stat 2>/dev/null; awk '$1 == "btime" { $2 = sprintf("%.0f", $2 + ${seconds}) } 1' /proc/stat >/run/stat
  mount --bind /run/stat /proc/stat`

const ENABLE_UNIT = `printf '[Service]\\nExecStart=/bin/true\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/other.service
  systemctl disable -q other; systemctl enable -q --no-reload other
  [ "$(systemctl show -P NeedDaemonReload ssh)" = yes ]`

/** Each version of the package has another drop-in for all services, as systemd's own packages may. */
const UPGRADE_PACKAGE = `set -e; for version in 1 2; do
    root=/root/package-$version; mkdir -p $root/DEBIAN $root/usr/lib/systemd/system/service.d
    printf 'Package: other\\nVersion: %s\\nArchitecture: all\\nMaintainer: none\\nDescription: test\\n' $version >$root/DEBIAN/control
    printf '[Service]\\nTimeoutAbortSec=9%s\\n' $version >$root/usr/lib/systemd/system/service.d/$version.conf
    dpkg-deb -b $root $root.deb; dpkg -i $root.deb
    [ $version = 2 ] || systemctl daemon-reexec
  done`

const CHANGE_CTIMES = `${ALL_FILES} | xargs chmod u+r`
const CHANGE_MTIMES = `${ALL_FILES} | xargs touch`

const EVENTS: Texts = {
  'a unit is enabled without a reload': ENABLE_UNIT,
  'a unit is masked without a reload':
    'systemctl daemon-reload; systemctl mask -q --no-reload absent.service',
  'a package is upgraded': UPGRADE_PACKAGE,
  'the journal is rotated and emptied': 'journalctl --rotate; journalctl -q --vacuum-time=1s',
  'the clock steps forward': stepClock(86_400),
  'the clock steps back': stepClock(-86_400),
  'all ctimes change': `umount /proc/stat; systemctl daemon-reload; ${CHANGE_CTIMES}`,
}

let lab: Lab

beforeAll(async () => {
  lab = await labOfKind('debian-13', 2)
}, 600_000)
afterAll(() => lab?.command('down'))

const reboot = async (host: number, service: string): Promise<void> => {
  await lab.command('reboot', String(host))
  await lab.on(host, `timeout 60 sh -c 'until systemctl is-active -q ${service}; do sleep 0.2; done'`)
  await outlastClockGrain()
}

/** Plans a change, and returns checks that nothing has come between that plan and its deploy. */
const approveChange = async (inputs: Texts, change: Texts) => {
  const plan = async (more: Texts = {}) => succeeded(await run({ ...inputs, ...more, operation: 'plan' }))
  const approved = (await plan(change)).outputs['plan-digest']!
  return {
    async expectSamePlans(after: string): Promise<void> {
      const [empty, pending] = await Promise.all([plan(), plan(change)])
      expect(empty.outputs['plan-kind'], `${after}\n${shownLog(empty)}`).toBe('none')
      expect(empty.warnings.join('\n'), after).not.toMatch(/after (it|etcd) started/)
      expect(pending.outputs['plan-digest'], `${after}\n${shownLog(pending)}`).toBe(approved)
    },
    deploy: async () => succeeded(await run({ ...inputs, ...change, 'expect-plan': approved })),
  }
}

const expectNoEffectOfEvents = async (host: number, service: string, inputs: Texts, change: Texts) => {
  const approval = await approveChange(inputs, change)
  await outlastClockGrain()
  for (const [event, script] of Object.entries({ ...EVENTS, 'all mtimes change': CHANGE_MTIMES })) {
    await lab.on(host, script)
    await approval.expectSamePlans(event)
  }
  await reboot(host, service)
  await approval.expectSamePlans('a reboot')
  await lab.on(host, `${CHANGE_MTIMES}; ${ENABLE_UNIT}`)
  await approval.expectSamePlans('new mtimes after a reboot')
  expect((await approval.deploy()).outputs['changed']).toBe('true')
}

const LONG = { timeout: 600_000 }
const QUICK = { 'allow-downtime': 'true', soak: '0s' }
const CHANGE = { 'etcd-args': '--snapshot-count=20000' }

describe('a member that this action installed', () => {
  const deployed = async (): Promise<Texts> => {
    await lab.command('reset', '--keep', '/opt/kube/bin/.etcd', '1')
    const inputs = { ...(await lab.inputs([1], '3.5.16')), 'certificate-key': 'ecdsa-p256', ...QUICK }
    succeeded(await run(inputs))
    return inputs
  }

  test(
    'keeps an empty plan and a valid upgrade approval through package upgrades, clock steps and other host events',
    LONG,
    async () => {
      const upgrade = { ...(await lab.inputs([1], VERSION)), ...CHANGE }
      await expectNoEffectOfEvents(1, 'etcd', await deployed(), upgrade)
    },
  )

  test(
    'is not restarted after host events even without the .etcd.loaded state file, which older releases did not write',
    LONG,
    async () => {
      const approval = await approveChange(await deployed(), CHANGE)
      await lab.on(1, `rm -f ${RECORD}`)
      await outlastClockGrain()
      for (const [event, script] of Object.entries(EVENTS)) {
        await lab.on(1, script)
        await approval.expectSamePlans(event)
      }
      await reboot(1, 'etcd')
      await lab.on(1, ENABLE_UNIT)
      await approval.expectSamePlans('a reboot')
    },
  )

  const UNREAD_UNIT = 'systemd has not read the latest etcd.service'
  const UNREAD_CA = 'runs with the CA it read before ca.pem was last changed'
  const withEdit = (file: string, edit: string): string =>
    `cp -p ${file} /root/before; ${edit}; systemctl daemon-reload; systemctl restart etcd; sleep 4`
  const OTHER_CA = withEdit(CA, `cat /etc/kubernetes/ssl/etcd.pem >>${CA}`)
  const EDITS: readonly (readonly [name: string, script: string, reason: string])[] = [
    ['a new drop-in', `mkdir -p ${UNIT}.d; printf '[Service]\\nNice=1\\n' >${UNIT}.d/nice.conf`, UNREAD_UNIT],
    ['a deleted drop-in', `rm ${UNIT}.d/nice.conf`, UNREAD_UNIT],
    [
      'a unit that was put back',
      `${withEdit(UNIT, `sed -i s/LimitNOFILE=65536/LimitNOFILE=4096/ ${UNIT}`)}; cp /root/before ${UNIT}`,
      UNREAD_UNIT,
    ],
    ['a CA file that was copied back with its old mtime', `${OTHER_CA}; cp -p /root/before ${CA}`, UNREAD_CA],
    ['a CA file that was moved back', `${OTHER_CA}; mv /root/before ${CA}`, UNREAD_CA],
  ]

  test.each(['with', 'without'])(
    'is restarted for each real edit of its files, %s the .etcd.loaded state file',
    LONG,
    async (record) => {
      const inputs = await deployed()
      for (const [name, script, reason] of EDITS) {
        if (record === 'without') await lab.on(1, `rm -f ${RECORD}`)
        await lab.on(1, `${ENABLE_UNIT}; ${script}`)
        const result = succeeded(await run(inputs))
        expect(result.outputs['plan'], `${name}\n${shownLog(result)}`).toContain(reason)
      }
      expect(succeeded(await run({ ...inputs, operation: 'plan' })).outputs['plan-kind']).toBe('none')
    },
  )
})

test(
  "an adopted member's plan ignores package upgrades and clock steps, but detects an edited config file",
  LONG,
  async () => {
    const cluster = await adopt(lab, 'config-file', [2])
    const service = cluster.form.placesOn(2).service!
    const inputs = { ...cluster.inputs, ...QUICK }
    await cluster.succeed('restart', QUICK)
    await expectNoEffectOfEvents(2, service, inputs, { version: VERSION })

    // The mtime stays, so only the checksum shows this edit.
    const config = '/etc/etcd/prod.yml'
    await lab.on(2, `echo 'snapshot-count: 777' >>${config}; touch -d '1 day ago' ${config}`)
    const refusal = await cluster.refusal('plan', { ...QUICK, 'etcd-args': '--max-wals=7' })
    expect(kindsOf(refusal)).toEqual(['edited-since-start'])
  },
)
