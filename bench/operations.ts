/** Measures the operations of docs/performance.json, in parts that each start from blank hosts. */
import type { Lab } from '../lab/lab.js'
import { formatDuration } from '../src/time/format.js'
import { type Bundles, bundlesOf } from './bundles.js'
import { measureCases } from './cases.js'
import { measureChanges } from './changes.js'
import type { Checkpoint } from './checkpoint.js'
import { PARTS } from './comparisons.js'
import { delayed, straight } from './ssh-routes.js'
import { floorOf } from './floor.js'
import { describeMachine, stolenPercent, type Ticks, watchTicks } from './machine.js'
import { measureRestore } from './restore.js'
import type { Measured, Result, Upgrade } from './result.js'
import { measureUpgrades } from './upgrades.js'
import { type BenchOptions, roundsFor } from './options.js'
import { VERSION } from './versions.js'

export interface Setting {
  readonly lab: Lab
  /** The load average before this run. */
  readonly load: number
  /** The bundle to measure in turn with ours. */
  readonly otherDist: string | undefined
}

/** Saved with each part, so that a resumed run also reports the conditions of its earlier parts. */
interface Observations {
  readonly load: number
  readonly ticks: Ticks
}

const say = (text = '.'): void => void process.stderr.write(text)

export const measureOperations = async (
  options: BenchOptions,
  { lab, load, otherDist }: Setting,
  checkpoint: Checkpoint,
): Promise<Omit<Result, 'date' | 'versions' | 'minorVersions' | 'rounds' | 'against'>> => {
  const machine = describeMachine(lab.dir, load)
  const common = { ...options, lab, version: VERSION }
  const observed: Observations[] = []
  const part = async <T>(
    name: string,
    measure: (bundles: Bundles) => Promise<T>,
    isCompared = true,
  ): Promise<T> => {
    say(`${name} `)
    const began = performance.now()
    const { figures, ...observations } = await checkpoint(name, async () => {
      const [bundles, ticks] = [bundlesOf(isCompared ? otherDist : undefined), watchTicks()]
      return { figures: await measure(bundles), load: machine.load, ticks: ticks() }
    })
    say(` ${formatDuration(performance.now() - began)}\n`)
    observed.push(observations)
    return figures
  }

  const measured: Measured[] = []
  for (const members of options.cases.length > 0 ? options.members : []) {
    const isCompared = options.comparesAll || members === 3
    const direct = {
      ...common,
      members,
      doors: straight(lab, members),
      ...(isCompared && { floor: floorOf(lab, members) }),
    }
    const found = await part(
      PARTS.members(members),
      (bundles) => measureCases({ ...direct, bundles }, say),
      isCompared,
    )
    measured.push(...found)
  }
  const changes = await part(PARTS.changes, (bundles) => measureChanges({ ...common, bundles }, say))
  const restores = options.restore && {
    restore: await part('restore', (bundles) => measureRestore({ ...common, bundles }, say)),
  }
  for (const rttMs of options.rtts) {
    const measure = async (bundles: Bundles) => {
      const doors = await delayed(lab, 3, rttMs)
      return measureCases({ ...common, bundles, members: 3, doors }, say).finally(() => doors.close())
    }
    const found = await part(PARTS.delay(rttMs), measure, options.comparesAll)
    measured.push(...found.map((one) => ({ ...one, rttMs })))
  }
  const upgrades: Upgrade[] = []
  for (const upgrade of options.upgrades) {
    const rounds = roundsFor(options, upgrade.databaseMb)
    const measure = (bundles: Bundles) => measureUpgrades({ lab, bundles, rounds }, upgrade, say)
    upgrades.push(...(await part(PARTS.clients(upgrade), measure)))
  }

  return {
    machine: {
      ...machine,
      load: Math.max(...observed.map((one) => one.load)),
      stolen: stolenPercent(observed.map(({ ticks }) => ticks)),
    },
    measured,
    upgrades,
    changes,
    ...restores,
  }
}
