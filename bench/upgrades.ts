/** Measures a snapshot and a patch upgrade of three members, while clients write, watch and hold leases. */
import { fill } from '../__tests__/e2e/support/fill.js'
import type { Lab } from '../lab/lab.js'
import { type Bundle, type Bundles, expectRolled, inTurn } from './bundles.js'
import { timed } from './cases.js'
import { prepareClients, withClients } from './clients.js'
import { etcdctlFor, floorOf } from './floor.js'
import type { Upgrade } from './result.js'

const HOSTS = [1, 2, 3]

export interface UpgradeSetting {
  readonly lab: Lab
  readonly bundles: Bundles
  readonly versions: readonly [string, string]
  readonly rounds: number
  readonly databaseMb: number
}

export const measureUpgrades = async (
  setting: UpgradeSetting,
  say: () => void,
): Promise<readonly Upgrade[]> => {
  const { lab, bundles, versions, rounds, databaseMb } = setting
  const [version, other] = versions
  const clients = await prepareClients(lab, HOSTS.length, version)
  await lab.command('reset', 'all')
  await bundles.act(await lab.inputs(HOSTS, version), 'ours')
  await fill(clients.addresses[0] ?? '', clients.tls, databaseMb)
  say()

  const changeTo = async (target: string, bundle: Bundle, snapshot: string): Promise<number> => {
    const result = await bundles.act({ ...(await lab.inputs(HOSTS, target)), soak: '0s', snapshot }, bundle)
    expectRolled(result, HOSTS.length)
    return result.tookMs
  }
  const found: Upgrade[] = []
  for (let round = 0; round < rounds; round++) {
    for (const by of ['floor' as const, ...inTurn(bundles.measured, round)]) {
      await removeEarlierFiles(lab, other)
      const { result: tookMs, felt } = await withClients(clients, () =>
        by === 'floor' ? timed(() => withBareTools(lab, other)) : changeTo(other, by, 'always'),
      )
      found.push({ by, databaseMb, tookMs, ...felt })
      // Every measurement stops the same release: 3.5.30 waits for open watches, and 3.5.16 does not.
      if (by !== 'floor') await changeTo(version, by, 'never')
      say()
    }
  }
  return found
}

/** Makes every round upload its release, and start without unwritten data from the round before. */
const removeEarlierFiles = async (lab: Lab, version: string): Promise<void> => {
  const remove = `rm -rf /opt/kube/bin/.etcd/v${version}-* /var/tmp/floor /var/backups/etcd/*; sync`
  for (const host of HOSTS) await lab.on(host, remove)
}

const withBareTools = async (lab: Lab, version: string): Promise<void> => {
  const floor = floorOf(lab, HOSTS.length)
  const etcdctl = etcdctlFor([lab.hosts[0]?.address ?? ''])
  await floor.on(1, `mkdir /var/tmp/floor && ${etcdctl} snapshot save /var/tmp/floor/snapshot.db`)
  await floor.upload(lab.mirror.archives[version]?.file ?? '', '/var/tmp/floor')
  await floor.restartInTurn()
  await floor.health()
}
