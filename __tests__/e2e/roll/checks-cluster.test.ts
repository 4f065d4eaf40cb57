import { describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { finding, findingsOf, kindsOf, reportOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { failed, refused } from '../support/refusal.js'
import { etcdctl as etcdctlOf } from '../support/roll-faults.js'
import { shownLog, passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const OLD = '3.5.16'
const HOSTS = [1, 2, 3]
const QUOTA = 20 * 1024 * 1024

const WIDER = { 'etcd-args': `--quota-backend-bytes=${10 * QUOTA}` }

let lab: Lab
const etcdctl = (host: number): string => etcdctlOf(lab, host)
const inputs = async (more: Readonly<Record<string, string>> = {}) => ({
  ...(await lab.inputs(HOSTS, more['version'] ?? OLD)),
  'etcd-args': `--quota-backend-bytes=${QUOTA}`,
  'health-timeout': '10s',
  soak: '0s',
  ...more,
})
const go = async (more: Readonly<Record<string, string>> = {}): Promise<RunResult> => run(await inputs(more))
/** Writes until etcd raises the NOSPACE alarm. */
const fill = (): Promise<string> =>
  lab.on(
    1,
    `head -c 900000 /dev/zero | tr '\\0' x >/run/value; timeout 120 sh -c 'until ${etcdctl(1)} alarm list | grep NOSPACE; do ${etcdctl(1)} put k </run/value >/dev/null 2>&1 || true; done'`,
  )
/** Checks that plan and deploy are refused with the same message, and change nothing. */
const bothRefused = async (more: Readonly<Record<string, string>>) => {
  const deploy = await refused(lab, await inputs(more), HOSTS)
  const plan = await go({ ...more, operation: 'plan' })
  expect(plan).toMatchObject({ exitCode: 1, outputs: { failure: deploy.failure } })
  return deploy
}

describe("preflight checks of etcd's state", () => {
  shareUntilFailure(async () => {
    lab = await e2eLab()
    await resetHosts(lab)
    passed(await go())
  })

  test('plan, deploy and health advise compact, defrag and disarm for a full database, and that works', async () => {
    await fill()
    const roll = await bothRefused({ version: VERSION })
    expect(findingsOf(roll)).toContainEqual(finding('alarm', undefined, 'NOSPACE'))
    expect(roll.failure).toMatch(/compact.*defrag.*alarm disarm/)
    // Nothing needs a restart, so the plan is not blocked, but every operation still reports the alarm.
    const plan = await go({ operation: 'plan' })
    expect([plan.exitCode, reportOf(plan).plan?.kind, kindsOf(plan)]).toEqual([1, 'none', ['alarm']])
    expect(plan.outputs['failure']).toContain('NOSPACE')
    for (const operation of ['deploy', 'health']) {
      const result = failed(await go({ operation }))
      expect(kindsOf(result)).toContain('alarm')
      expect(result.failure).toMatch(/NOSPACE.*compact/s)
    }

    // A stopped cluster is started despite its alarm, and the run then fails for that alarm.
    await Promise.all(HOSTS.map((host) => lab.on(host, 'systemctl stop etcd')))
    const started = await go()
    expect([started.exitCode, kindsOf(started)], shownLog(started)).toEqual([
      1,
      expect.arrayContaining(['alarm']),
    ])
    expect(started.log).toContain('serve again')

    // Follow the advice in order.
    await lab.on(
      1,
      `rev=$(${etcdctl(1)} endpoint status -w json | grep -o '"revision":[0-9]*' | grep -o '[0-9]*'); ${etcdctl(1)} compact "$rev"`,
    )
    for (const host of HOSTS) await lab.on(host, `${etcdctl(host)} defrag`)
    await lab.on(1, `${etcdctl(1)} alarm disarm && ${etcdctl(1)} put k v`)
    expect((await go({ operation: 'plan' })).exitCode).toBe(0)
    passed(await go({ operation: 'health' }))
  })

  test(
    'a full database accepts writes again after a deploy raises its quota',
    { tags: ['long'] },
    async () => {
      await fill()
      // Each member raises its own alarm when it applies the write, on a busy machine even after the first
      // disarm.
      await lab.on(
        1,
        `timeout 60 sh -c 'until ${etcdctl(1)} alarm disarm >/dev/null && sleep 3 && [ -z "$(${etcdctl(1)} alarm list)" ]; do :; done'`,
      )
      passed(await go(WIDER))
      await lab.on(1, `${etcdctl(1)} put k v`)
    },
  )

  test(
    'with authentication, a rolling change is refused until the advised user and role exist',
    { tags: ['long'] },
    async () => {
      passed(await go(WIDER))
      await lab.on(
        1,
        `${etcdctl(1)} user add root:pw && ${etcdctl(1)} user grant-role root root && ${etcdctl(1)} auth enable`,
      )
      const unknown = await bothRefused({ ...WIDER, version: VERSION })
      expect(findingsOf(unknown)).toContainEqual(finding('authentication', undefined, 'user not found'))
      const none = unknown.failure
      const [, user = ''] = /rejects the user (\S+):/.exec(none) ?? []
      const [, add = ''] = /(etcdctl user add [^;]*);/.exec(none) ?? []
      const [, grant = ''] = /(etcdctl user grant-role [^)]*)\)/.exec(none) ?? []
      expect(none).not.toMatch(/disk|lsattr/)
      const said = (command: string): string => command.replace('etcdctl', `${etcdctl(1)} --user=root:pw`)
      await lab.on(1, said(add))
      // Runs that restart nothing do not need the role.
      passed(await go(WIDER))
      passed(await go({ operation: 'health' }))
      expect(findingsOf(await bothRefused({ ...WIDER, version: VERSION }))).toContainEqual(
        finding('authentication', undefined, `rejects the user ${user}:`, 'permission denied'),
      )
      await lab.on(1, said(grant))
      passed(await go({ ...WIDER, version: VERSION }))
      await lab.on(
        1,
        `${said('etcdctl auth disable')}; for user in $(${etcdctl(1)} user list); do ${etcdctl(1)} user delete $user; done`,
      )
    },
  )
})
