import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Lab } from '../lab/lab.js'
import {
  type Bundle,
  type Bundles,
  expectRolled,
  expectUnchanged,
  inTurn,
  type MeasuredRun,
} from './bundles.js'
import type { Doors } from './ssh-routes.js'
import type { Floor } from './floor.js'
import type { Case, Measured } from './result.js'
import { UPGRADES } from './versions.js'

/** The cluster size and the SSH route with which the cases are measured. */
export interface Setting {
  readonly lab: Lab
  readonly members: number
  readonly doors: Doors
  readonly bundles: Bundles
  /** Absent if the bare tools are not measured. They would bypass the delay proxy. */
  readonly floor?: Floor
  readonly rounds: number
  readonly cases: readonly Case[]
}

interface Script {
  readonly ours: (bundle: Bundle) => Promise<MeasuredRun>
  readonly floor: (floor: Floor) => Promise<unknown>
  /** Sets up the state before each measurement. */
  readonly before?: (bundle: Bundle) => Promise<unknown>
}

/** Deploys a new cluster and measures the cases in order. Calls `say` for each round. */
export const measureCases = async (setting: Setting, say: () => void): Promise<readonly Measured[]> => {
  const { lab, members, doors, bundles, floor, rounds, cases } = setting
  const [older, version] = UPGRADES.patch
  const inputs = async (to: string = version, more: Readonly<Record<string, string>> = {}) => ({
    ...(await doors.inputs(to)),
    'cluster-token': 'bench',
    'allow-downtime': String(members < 3),
    ...more,
  })
  const deploy = async (bundle: Bundle): Promise<MeasuredRun> => bundles.act(await inputs(), bundle)
  const archive = lab.mirror.archives[version]?.file ?? ''

  const scripts: Readonly<Record<Case, Script>> = {
    fresh: {
      before: () => lab.command('reset', 'all'),
      ours: deploy,
      floor: async (bare) => {
        await bare.upload(archive)
        await bare.start()
        await bare.health()
      },
    },
    nothing: {
      // Converge first, because one bundle may want to change what the other deployed.
      before: (bundle) => (bundles.measured.length === 1 ? Promise.resolve() : deploy(bundle)),
      ours: async (bundle) => {
        const result = await bundles.act(await inputs(), bundle)
        expectUnchanged(result)
        return result
      },
      floor: async (bare) => {
        await bare.login()
        await bare.health()
      },
    },
    health: {
      ours: async (bundle) =>
        bundles.act(await inputs(version, { operation: 'health', 'ca-key': '' }), bundle),
      floor: (bare) => bare.health(),
    },
    roll: {
      before: async (bundle) => {
        await bundles.act(await inputs(older, { soak: '0s', snapshot: 'never' }), bundle)
        // Hosts keep the previous release. It is removed, because the bare tools send theirs in every round.
        const remove = `rm -rf /opt/kube/bin/.etcd/v${version}-*`
        await Promise.all(lab.hosts.slice(0, members).map(({ number }) => lab.on(number, remove)))
      },
      ours: async (bundle) => {
        const result = await bundles.act(await inputs(version, { soak: '0s' }), bundle)
        expectRolled(result, members)
        return result
      },
      floor: async (bare) => {
        await bare.upload(archive, '/tmp/floor')
        await bare.restartInTurn()
        await bare.health()
      },
    },
  }

  // The first deploy is not measured. It fills the archive cache and provides the files for the bare tools.
  await lab.command('reset', 'all')
  await deploy('ours')
  await floor?.keep()
  const found: Measured[] = []
  for (const name of cases) {
    const { before, ours, floor: bare } = scripts[name]
    const times = { ours: [] as number[], against: [] as number[], floor: [] as number[] }
    const peakMib = { ours: [] as number[], against: [] as number[] }
    const gaps = { ours: [] as number[], against: [] as number[] }
    for (let round = 0; round < rounds; round++) {
      if (floor !== undefined) {
        await before?.('ours')
        times.floor.push(await timed(() => bare(floor)))
      }
      for (const bundle of inTurn(bundles.measured, round)) {
        await before?.(bundle)
        const result = await ours(bundle)
        times[bundle].push(result.tookMs)
        peakMib[bundle].push(result.peakMib)
        if (name === 'roll') gaps[bundle].push(Number(result.outputs['max-write-gap-ms']))
      }
      say()
    }
    found.push({ case: name, members, ...times, peakMib, gaps: gaps.ours, againstGaps: gaps.against })
  }
  return found
}

/**
 * Times `work` in whole milliseconds. Includes an empty Node.js start, which the action cannot avoid either.
 */
export const timed = async (work: () => Promise<unknown>): Promise<number> => {
  const start = performance.now()
  // The action gets none of our variables either. NODE_EXTRA_CA_CERTS, for one, slows every start.
  await promisify(execFile)(process.execPath, ['-e', '0'], { env: {} })
  await work()
  return Math.round(performance.now() - start)
}
