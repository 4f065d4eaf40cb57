import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { adopt, underWrites } from '../support/adopted.js'
import { disturbed, killing, recorded } from '../support/kill-at.js'
import { e2eLab } from '../support/lab.js'
import { type KillPoint, oneOfEachKind, oneOfEachTurn } from '../support/roll-kill-points.js'
import { notReached, type Victims } from '../support/roll-kill.js'
import { caInputs, fireRollbackTimer, listedSchemes, overTls, plainAnswers } from '../support/to-tls.js'
import { tryAll, UNHURRIED } from './try-all.js'

const HOSTS = [1, 2, 3]
/**
 * Everything that enabling TLS modifies. Restoring these paths is much faster than creating a new cluster.
 */
const STATE = 'var/lib/etcd var/lib/etcd-deploy etc/etcd-deploy etc/systemd/system/etcd.service.d'
const STOP = 'systemctl kill -s KILL etcd; systemctl stop etcd; cd /'
const SAVE = `${STOP}; tar --ignore-failed-read --exclude='*.tmp' --sparse -cf /root/state.tar ${STATE}`
const RESTORE_STATE = `systemctl stop 'etcd-deploy-*'; ${STOP}; rm -rf ${STATE}; tar -xf /root/state.tar; systemctl daemon-reload; systemctl reset-failed`
const LEFT =
  "ls -A /var/lib/etcd-deploy/etcd 2>/dev/null | grep -vx outcome; systemctl list-units --all --no-legend 'etcd-deploy*'"

/** A cluster at the stage before `tls`, which is reset for each kill point. The next run requests `then`. */
const tlsVictims = async (
  lab: Lab,
  tls: 'both' | 'only',
  then: string,
): Promise<Pick<Victims, 'record' | 'kill' | 'close'>> => {
  const cluster = await adopt(lab, 'plain-http')
  // The canary's writes would make the number of kill points depend on timing.
  const inputs = (value: string, operation = 'deploy') => ({
    ...cluster.inputs,
    ...caInputs(cluster),
    operation,
    canary: 'false',
    'certificate-key': 'ecdsa-p256',
    tls: value,
  })
  if (tls === 'only') await cluster.succeed('deploy', inputs('both'))
  const client = tls === 'only' ? overTls(cluster) : cluster
  const onAll = (script: string) => Promise.all(HOSTS.map((host) => lab.on(host, script)))
  await onAll(SAVE)
  const gates = await openGates(lab, HOSTS)
  const reset = async (): Promise<void> => {
    await onAll(RESTORE_STATE)
    await cluster.start()
  }

  /**
   * Returns the problems after the next run, whose final check has compared the member list with the members.
   */
  const wrong = async (): Promise<readonly string[]> => {
    const again = await run(inputs(then))
    if (again.exitCode !== 0) return [`the next run failed: ${again.outputs['failure']}`]
    const plan = await run(inputs(then, 'plan'))
    const schemes = await listedSchemes(client)
    const isDone = schemes.every((one) => one === (tls === 'only' ? 'https https' : 'https http'))
    return [
      ...(plan.outputs['plan-kind'] === 'none' ? [] : ['the plan after the next run is not empty']),
      ...(then !== tls || isDone ? [] : [`listed with ${schemes.join(', ')}`]),
      ...(then === 'only' ? await plainAnswers(cluster) : []).map((url) => `${url} answers`),
      ...(await onAll(LEFT)).filter((said) => said !== '').map((said) => `left: ${said.trim()}`),
    ]
  }

  return {
    record: async () => {
      await reset()
      return recorded(gates, () => run(inputs(tls)))
    },
    kill: async (point) => {
      await reset()
      let [died, healedAfterS] = [false, undefined as number | undefined]
      const problems = await underWrites(client, async () => {
        const ended = await disturbed(gates, inputs(tls), { ...point, act: killing(point) }, { post: false })
        died = ended.signal === 'SIGKILL'
        gates.decide(() => 'run')
        if (point.next === 'healed') {
          const began = performance.now()
          // The command during which the run was killed may still be running.
          await sleep(1000)
          await Promise.all(HOSTS.map((host) => fireRollbackTimer(lab, host)))
          healedAfterS = (performance.now() - began) / 1000
        }
        return wrong()
      }).catch((error: unknown) => [`a write failed or was lost, or a member is down: ${String(error)}`])
      return died ? { healedAfterS, problems } : notReached(point, { healedAfterS, problems })
    },
    close: () => gates.close(),
  }
}

test.each([
  ['both', 'both'],
  ['both', ''],
  ['only', 'only'],
  ['only', 'both'],
] as const)(
  'after a run with tls: %s is killed at any of its changes, a run with tls: "%s" converges',
  UNHURRIED,
  async (tls, then) => {
    const victims = await tlsVictims(await e2eLab(), tls, then)
    const choose = (all: readonly KillPoint[]) =>
      then === tls ? oneOfEachTurn(all) : oneOfEachKind(oneOfEachTurn(all))
    try {
      expect(await tryAll({ clusters: [victims], choose, of: `${tls}, then ${then || 'omitted'}` })).toEqual(
        [],
      )
    } finally {
      await victims.close()
    }
  },
)
