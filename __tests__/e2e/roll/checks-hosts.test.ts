import { beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { refused } from '../support/refusal.js'
import { passed } from '../support/shape.js'

const OLD = '3.5.16'
const HOSTS = [1, 2, 3]

let lab: Lab
const member = (host: number): string => `etcd-${lab.hosts[host - 1]?.address ?? ''}`
const inputs = async (more: Readonly<Record<string, string>> = {}) => ({
  ...(await lab.inputs(HOSTS, more['version'] ?? OLD)),
  soak: '0s',
  ...more,
})
/** Checks that plan and deploy are refused with the same message, apart from times and free space. */
const bothRefused = async (more: Readonly<Record<string, string>>): Promise<RunResult> => {
  const deploy = await refused(lab, await inputs(more), HOSTS)
  const plan = await run(await inputs({ ...more, operation: 'plan' }))
  expect(plan.exitCode).toBe(1)
  const timeless = (text: string): string => text.replace(/\d+ min \d+ s|\d+ h [\d msin]*|\d+ MiB free/g, '#')
  expect(timeless(plan.outputs['failure'] ?? '')).toBe(timeless(deploy.failure))
  return deploy
}
const noexec = (host: number): Promise<string> =>
  lab.on(
    host,
    'mkdir -p /opt/kube/bin /run/lab && mount --bind /opt/kube/bin /opt/kube/bin && mount -o remount,bind,noexec /opt/kube/bin && echo /opt/kube/bin >>/run/lab/mounts',
  )

describe("preflight checks of a running cluster's hosts", () => {
  beforeAll(async () => {
    lab = await e2eLab()
    await resetHosts(lab)
    await lab.command('tmpfs', '2', '/var/lib/etcd', '700M')
    passed(await run(await inputs()))
  })

  test('refuse an upgrade or renewal while a member could not restart, and allow it after the fix', async () => {
    await Promise.all([
      noexec(1),
      lab.on(
        2,
        'free=$(df -P -k /var/lib/etcd | tail -n 1 | tr -s " " | cut -d" " -f4); head -c "$((free - 3072))K" /dev/zero >/var/lib/etcd/ballast',
      ),
      lab.on(2, 'sed -i /^etcd:/d /etc/group /etc/gshadow'),
      lab.command('clock', '3', '+3h'),
    ])
    const roll = await bothRefused({ version: VERSION })
    expect(findingsOf(roll)).toEqual(
      expect.arrayContaining([
        finding('noexec', member(1), '/opt/kube/bin'),
        finding('group-missing', member(2), 'groupadd --system etcd'),
        finding('no-space', member(2), '/var/lib/etcd', '192 MiB'),
        finding('clock-skew', member(3), 'ahead'),
      ]),
    )
    expect(roll.outputs['failure']).toMatch(/\/var\/lib\/etcd has [23] MiB/)
    expect(roll.outputs['failure']).not.toMatch(/architecture|permission denied, even/)

    // A run with nothing to change passes, and warns about what would block a restart. The noexec mount is
    // removed first, because with it the run would try to reinstall the release and fail.
    await lab.on(1, 'umount /opt/kube/bin')
    const result = await run(await inputs())
    passed(result)
    expect(reportOf(result).plan?.kind).toBe('none')
    expect(result.log).toContain(`${member(2)}: /var/lib/etcd has`)
    expect(result.log).toMatch(/would block a restart/)

    // No certificate is issued for a host whose clock is wrong.
    const names = { 'certificate-sans': 'etcd.example' }
    expect(findingsOf(await bothRefused(names))).toContainEqual(finding('clock-skew', member(3)))

    await lab.on(2, 'rm /var/lib/etcd/ballast && groupadd --system etcd')
    await lab.command('clock', '3', '+0s')
    passed(await run(await inputs({ version: VERSION })))
  })
})

describe('preflight checks of blank hosts', () => {
  test('report noexec, a missing group and a shared UID before anything is uploaded', async () => {
    lab = await e2eLab()
    await blankHosts(lab)
    await noexec(1)
    await lab.on(2, 'useradd --system --no-user-group --gid nogroup etcd')
    await lab.on(
      3,
      'useradd --system --user-group owner && useradd --system --user-group --non-unique --uid "$(id -u owner)" etcd',
    )
    expect(findingsOf(await bothRefused({}))).toEqual(
      expect.arrayContaining([
        finding('noexec', member(1), '/opt/kube/bin'),
        finding('group-missing', member(2), 'groupadd --system etcd'),
        finding('uid-shared', member(3), 'etcd and owner'),
      ]),
    )
    await blankHosts(lab)
  })
})
