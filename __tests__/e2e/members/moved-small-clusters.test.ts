import { describe, expect, test } from 'vitest'
import { type Fate, type Gates, openGates } from '../../../lab/gate.js'
import { run, type RunResult, start } from '../../../lab/runner.js'
import { longUnless } from '../../long.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { putKeys } from '../support/lost-disks.js'
import { secondAddress } from '../support/second-address.js'
import { etcdctl, passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const KEYS = 20

/** Where the first member can be: at its host's own or second address, and on which peer port. */
const LOCATIONS = {
  home: { isSecond: false, port: '2380' },
  'another port': { isSecond: false, port: '2390' },
  'another address': { isSecond: true, port: '2380' },
} as const
type PeerLocation = keyof typeof LOCATIONS

const DOWNTIME = { 'allow-downtime': 'true' }

/** The command at which a run is killed, and whether that command still runs. */
const MOMENTS: readonly (readonly [command: string, fate: Fate])[] = [
  ['run etcdctl member update', 'orphan'],
  ['restart etcd', 'drop'],
  ['restart etcd', 'orphan'],
  ['confirm the change', 'drop'],
  ['run etcdctl member update', 'drop'],
  ['set the rollback timer', 'orphan'],
]

let cluster: RunningCluster
let gates: Gates
/** Where the first member is now. */
let current: PeerLocation

const addressAt = (place: PeerLocation): string => {
  const own = cluster.addresses[0]!
  return LOCATIONS[place].isSecond ? secondAddress(own) : own
}

/** Returns the inputs with the first member at `place`, or at `address` with the port of that place. */
const inputsFor = (place: PeerLocation, address = addressAt(place)): Promise<Record<string, string>> => {
  const [own, ...others] = cluster.addresses
  return cluster.inputs(VERSION, {
    hosts: [`${address} name=${cluster.name(1)} ssh=${own}`, ...others].join('\n'),
    'certificate-sans': `${own}\n${addressAt('another address')}`,
    'peer-port': LOCATIONS[place].port,
  })
}

const go = async (to: PeerLocation, more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  run({ ...(await inputsFor(to)), ...more }, cluster.options)

const ask = (address: string): string => etcdctl({ url: `https://${address}:2379` })

const addSecondAddress = (): Promise<string> =>
  cluster.lab.on(1, `ip addr replace ${addressAt('another address')}/24 dev eth0`)

/** Moves the first member to `place`, unless it is there. */
const beginAt = async (place: PeerLocation): Promise<void> => {
  if (current !== place) passed(await go(place, DOWNTIME))
  current = place
}

/**
 * Checks that the run passed, the next one changes nothing, and all members serve the old keys at their
 * listed addresses.
 */
const expectAt = async (place: PeerLocation, result: RunResult): Promise<void> => {
  passed(result)
  current = place
  expect((await go(place)).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
  const addresses = [addressAt(place), ...cluster.addresses.slice(1)]
  const rows = (await cluster.lab.on(1, `${ask(addressAt(place))} member list`)).trim().split('\n')
  expect(rows.map((row) => row.split(', ').slice(1)).sort()).toEqual(
    addresses
      .map((address, index) => [
        'started',
        cluster.name(index + 1),
        `https://${address}:${LOCATIONS[place].port}`,
        `https://${address}:2379`,
        'false',
      ])
      .sort(),
  )
  for (const address of addresses) {
    const found = await cluster.lab.on(1, `${ask(address)} get old/ --prefix --keys-only | grep -c old/`)
    expect(found.trim()).toBe(String(KEYS))
  }
}

// With so few members, stopping one loses the quorum that a change of the member list needs. So a run must
// not depend on such a change while a member is stopped.
for (const size of [1, 2]) {
  describe(`moving a member to another address in a cluster of ${size}`, longUnless(size === 2), () => {
    shareUntilFailure(async () => {
      cluster = await runningCluster(size, VERSION, { 'allow-even-members': 'true' })
      current = 'home'
      await addSecondAddress()
      await putKeys(cluster, 'old/', KEYS)
      gates = await openGates(cluster.lab, cluster.hosts)
      return async () => {
        await gates.close()
        await cluster.leave()
      }
    })

    for (const [from, to] of [
      ['home', 'another port'],
      ['another port', 'home'],
    ] as const) {
      test(
        `moves from ${from} to ${to} in one run, only with allow-downtime`,
        longUnless(from === 'home'),
        async () => {
          await beginAt(from)
          expect(kindsOf(await go(to))).toContain('downtime-not-allowed')
          await expectAt(to, await go(to, DOWNTIME))
        },
      )
    }

    for (const [from, to] of [
      ['home', 'another port'],
      ['another port', 'another address'],
      ['another address', 'home'],
    ] as const) {
      const title = `starts a member at its listed URL if it was left stopped during a move from ${from} to ${to}`
      test(title, longUnless(to === 'another address'), async () => {
        await beginAt(from)
        const at = ask(addressAt(from))
        const url = `https://${addressAt(to)}:${LOCATIONS[to].port}`
        const id = `$(${at} member list | grep ' ${cluster.name(1)},' | cut -d, -f1)`
        await cluster.lab.on(1, `${at} member update ${id} --peer-urls=${url} && systemctl stop etcd`)
        await expectAt(to, await go(to, DOWNTIME))
      })
    }

    test('starts the member at the new address if its host has lost the old one', async () => {
      await beginAt('another address')
      await cluster.lab.on(
        1,
        `systemctl stop etcd; ip addr del ${addressAt('another address')}/24 dev eth0; systemctl start --no-block etcd`,
      )
      await expectAt('home', await go('home'))
      await addSecondAddress()
    })

    test('rolls back the member and the member list if it cannot start at the new address', async () => {
      await beginAt('home')
      // No host has this address.
      const nowhere = addressAt('home').replace(/\d+$/, '250')
      const inputs = { ...(await inputsFor('home', nowhere)), ...DOWNTIME, 'health-timeout': '20s' }
      expect(kindsOf(await run(inputs, cluster.options))).toEqual(['address-not-on-host'])
      // Without `ip`, the plan cannot detect that.
      const ip = (await cluster.lab.on(1, 'readlink -f "$(command -v ip)"')).trim()
      await cluster.lab.on(1, `chmod a-x ${ip}`)
      const result = await run(inputs, cluster.options).finally(() => cluster.lab.on(1, `chmod a+x ${ip}`))
      expect(result.exitCode).toBe(1)
      expect(result.outputs['failure'], shownLog(result)).toContain('rolled back and is healthy')
      await expectAt('home', await go('home'))
    })

    for (const [from, to] of [
      ['home', 'another address'],
      ['another address', 'home'],
    ] as const) {
      test(`moves from ${from} to ${to} in one run`, longUnless(from === 'home'), async () => {
        await beginAt(from)
        await expectAt(to, await go(to, DOWNTIME))
      })
    }

    for (const [command, fate] of MOMENTS) {
      const isUsual = command === 'restart etcd' && fate === 'orphan'
      test(
        `is finished by the next run after a kill at the command "${command}" (${fate})`,
        longUnless(isUsual),
        async () => {
          await beginAt('home')
          const inputs = { ...(await inputsFor('another address')), ...DOWNTIME }
          const started = await start(inputs, { ...cluster.options, post: false })
          gates.decide(async ({ name }) => {
            if (!name.startsWith(command)) return 'run'
            gates.decide(() => 'run')
            started.signal('SIGKILL')
            await started.done
            return fate
          })
          const killed = await started.done
          expect(killed.signal, shownLog(killed)).toBe('SIGKILL')
          await expectAt('another address', await run(inputs, cluster.options))
        },
      )
    }
  })
}
