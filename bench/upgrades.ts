/** Measures a snapshot and an upgrade of three members, while clients write, watch and hold leases. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Lab } from '../lab/lab.js'
import type { RunResult } from '../lab/runner.js'
import type { ReportDocument } from '../src/report/json.js'
import { type Bundle, type Bundles, expectRolled, inTurn } from './bundles.js'
import { timed } from './cases.js'
import { prepareClients, withClients } from './clients.js'
import { fillWithKeys } from './databases.js'
import { etcdctlFor, floorOf } from './floor.js'
import type { Upgrade, UpgradeCase } from './result.js'
import { stopsGracefully, UPGRADES, VERSION } from './versions.js'

const HOSTS = [1, 2, 3]

export interface UpgradeSetting {
  readonly lab: Lab
  readonly bundles: Bundles
  readonly rounds: number
}

export const measureUpgrades = async (
  { lab, bundles, rounds }: UpgradeSetting,
  upgrade: UpgradeCase,
  say: () => void,
): Promise<readonly Upgrade[]> => {
  const [from, to] = UPGRADES[upgrade.minor ? 'minor' : 'patch']
  const clients = {
    ...(await prepareClients(lab, HOSTS.length, VERSION)),
    withFastClient: true,
    watchRetries: stopsGracefully(upgrade) ? 0 : HOSTS.length,
  }
  const syncDisks = () => Promise.all(HOSTS.map((host) => lab.on(host, 'sync')))

  /** Each round gets a new cluster, because a downgrade would leave the data and the log of the last one. */
  const deploy = async (bundle: Bundle): Promise<void> => {
    await lab.command('reset', 'all')
    await bundles.act(await lab.inputs(HOSTS, from), bundle)
    await fillWithKeys(lab, upgrade.databaseMb)
    await syncDisks()
  }
  const byHand = async (): Promise<Upgrade> => {
    await deploy('ours')
    const { result: tookMs, felt } = await withClients(clients, () => timed(() => withBareTools(lab, to)))
    return { by: 'floor', ...upgrade, tookMs, ...felt }
  }
  const byBundle = async (by: Bundle): Promise<Upgrade> => {
    await deploy(by)
    const inputs = { ...(await lab.inputs(HOSTS, to)), soak: '0s', snapshot: 'always' }
    const { result, felt, fastGapAt } = await withClients(clients, () => bundles.act(inputs, by))
    expectRolled(result, HOSTS.length)
    const round = { by, ...upgrade, tookMs: result.tookMs, ...felt, gapStage: stageAt(result, fastGapAt) }
    if (by !== 'ours' || upgrade.databaseMb > 0) return round
    // The longest gap grows with the time observed, so the idle cluster gets as long as the upgrade took.
    await syncDisks()
    const idle = await withClients(clients, () => sleep(result.tookMs))
    return { ...round, idleGapMs: idle.felt.fast!.gapMs }
  }

  const found: Upgrade[] = []
  for (let round = 0; round < rounds; round++) {
    if (upgrade.databaseMb === 0) found.push(await byHand())
    for (const by of inTurn(bundles.measured, round)) found.push(await byBundle(by))
    say()
  }
  return found
}

/** Returns the label of the report's timing that was under way at a value of `Date.now()`. */
const stageAt = ({ report, endedAt, tookMs }: RunResult, at: number): string =>
  (report as ReportDocument).timings.findLast(({ from }) => endedAt - tookMs + from <= at)?.label ?? 'Start'

export const withBareTools = async (lab: Lab, version: string): Promise<void> => {
  const floor = floorOf(lab, HOSTS.length)
  const etcdctl = etcdctlFor([lab.hosts[0]?.address ?? ''])
  await floor.on(1, `mkdir -p /var/tmp/floor && ${etcdctl} snapshot save /var/tmp/floor/snapshot.db`)
  await floor.upload(lab.mirror.archives[version]?.file ?? '', '/var/tmp/floor')
  await floor.restartInTurn()
  await floor.health()
}
