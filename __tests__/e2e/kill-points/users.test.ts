import { randomUUID } from 'node:crypto'
import { expect, onTestFinished, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { run } from '../../../lab/runner.js'
import { runningCluster } from '../support/running-cluster.js'
import { disturbed, killing, recorded } from '../support/kill-at.js'
import { VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { atChanges, type KillPoint } from '../support/roll-kill-points.js'
import { notReached, type Victims } from '../support/roll-kill.js'
import { passed } from '../support/shape.js'
import { authenticationIsOn, LEFT_OF_SWITCH, newPassword } from '../support/users.js'
import { tryAll, UNHURRIED } from './try-all.js'

type Texts = Readonly<Record<string, string>>

const usersFor = (prefix: string): Texts => ({
  users: `app: { login: password, readwrite: ${prefix} }\napi: { read: ${prefix} }`,
  'user-passwords': `app=${newPassword()}`,
  authentication: 'true',
})

/** The rollback timer runs for this long plus ten seconds. */
const QUICK = { 'health-timeout': '10s' }

test(
  'a change of users is killed at every command, and the next run finishes or undoes it',
  UNHURRIED,
  async () => {
    const login = { 'etcd-user': 'root', 'etcd-password': randomUUID() }
    const cluster = await runningCluster(3, VERSION, { ...QUICK, ...login })
    const { lab } = cluster
    const gates = await openGates(lab, cluster.hosts)
    onTestFinished(() => gates.close().then(cluster.leave))
    const ctl = etcdctl(lab, 1)
    const isOn = () => authenticationIsOn(lab, ctl)
    const [first, second] = [usersFor('/first/'), usersFor('/second/')]
    const succeed = async (requested: Texts) => {
      const result = await cluster.go(VERSION, requested)
      passed(result)
      return result
    }
    const blank = () =>
      lab.on(
        1,
        `${ctl} --dial-timeout=10s --user=root:${login['etcd-password']} auth disable; for user in $(${ctl} user list); do ${ctl} user delete $user; done; ` +
          `for role in $(${ctl} role list); do ${ctl} role delete $role; done`,
      )

    /** Runs `wish` after `prepare`, kills it, and then runs `next`. */
    const victims = (
      prepare: () => Promise<unknown>,
      requested: Texts,
      next: Texts,
    ): Pick<Victims, 'record' | 'kill'> => ({
      record: async () => {
        await prepare()
        return recorded(gates, () => cluster.go(VERSION, requested))
      },
      kill: async (point: KillPoint) => {
        await prepare()
        const wasOn = await isOn()
        const options = { ...cluster.options, post: false }
        const inputs = await cluster.inputs(VERSION, requested)
        const ended = await disturbed(gates, inputs, { ...point, act: killing(point) }, options)
        gates.decide(() => 'run')
        const began = performance.now()
        const waits = point.next === 'healed' && !wasOn
        if (waits) {
          // The command during which the run was killed may not have started yet.
          await lab.on(1, 'sleep 1')
          await expect.poll(() => lab.on(1, LEFT_OF_SWITCH), { timeout: 60_000, interval: 1000 }).toBe('')
        }
        const healedAfterS = waits ? (performance.now() - began) / 1000 : undefined
        const isProven = ended.log.includes('logins and permissions are as declared')
        if (waits && !isProven) expect(await isOn()).toBe(false)
        await succeed(next)
        if (next['authentication'] || !isProven) expect(await isOn()).toBe(next['authentication'] === 'true')
        const plan = await run(await cluster.inputs(VERSION, { ...next, operation: 'plan' }), cluster.options)
        expect(plan.outputs['plan-kind']).toBe('none')
        await expect.poll(() => cluster.onAll(LEFT_OF_SWITCH), { timeout: 5000 }).toEqual(['', '', ''])
        const endured = { healedAfterS, problems: [] }
        return ended.signal === 'SIGKILL' ? endured : notReached(point, endured)
      },
    })

    const changing = () => succeed(first)
    const cases = {
      'switch on': victims(blank, first, first),
      'switch on, then the earlier inputs': victims(blank, first, {}),
      'change users': victims(changing, second, second),
      'change users, then the earlier inputs': victims(changing, second, first),
      'switch off': victims(
        changing,
        { ...first, authentication: 'false' },
        { ...first, authentication: 'false' },
      ),
    }
    const bad: string[] = []
    for (const [of, one] of Object.entries(cases))
      bad.push(...(await tryAll({ clusters: [one], of, ...(of !== 'switch on' && { choose: atChanges }) })))
    expect(bad).toEqual([])
  },
)
