import { spawnSync } from 'node:child_process'
import { closeSync, fdatasyncSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs'
import { availableParallelism, cpus, totalmem } from 'node:os'
import { join } from 'node:path'
import { median } from './figures.js'
import type { Result } from './result.js'

/** Returns the properties of this machine that do not vary between runs. */
export const machineSpecs = (): Pick<Result['machine'], 'processor' | 'cores' | 'memoryGib' | 'node'> => ({
  processor: cpus()[0]?.model.trim() ?? process.arch,
  cores: availableParallelism(),
  memoryGib: Math.round(totalmem() / 2 ** 30),
  node: process.version.slice(1),
})

/** Describes this machine, with the disk that holds `folder`. `load` is its load average before the run. */
export const describeMachine = (dir: string, load: number): Result['machine'] => ({
  ...machineSpecs(),
  disk: describeDisk(dir),
  load: Math.round(load * 10) / 10,
})

/** Processor time that this machine used, and that the hypervisor gave to others instead. */
export interface Ticks {
  readonly used: number
  readonly stolen: number
}

/** Returns a function that gives the ticks since now. */
export const watchTicks = (): (() => Ticks) => {
  const before = processorTimes()
  return () => {
    const { used, stolen } = processorTimes()
    return { used: used - before.used, stolen: stolen - before.stolen }
  }
}

/** Returns the percentage of the wanted processor time that was stolen in these periods. */
export const stolenPercent = (periods: readonly Ticks[]): number => {
  const total = (kind: keyof Ticks): number => periods.reduce((sum, ticks) => sum + ticks[kind], 0)
  return Math.round((100 * total('stolen')) / Math.max(1, total('used') + total('stolen')))
}

/** Reads the ticks of all processors since boot (proc(5), /proc/stat). */
const processorTimes = (): Ticks => {
  const fields = readFileSync('/proc/stat', 'utf8').split(/\s+/, 9).map(Number)
  const [, user = 0, nice = 0, system = 0, , , irq = 0, softirq = 0, stolen = 0] = fields
  return { used: user + nice + system + irq + softirq, stolen }
}

const output = (program: string, ...args: readonly string[]): string =>
  spawnSync(program, args, { encoding: 'utf8' }).stdout.trim()

/** Names a disk and its file system. The time of a write is added, because virtual disks have no model. */
const describeDisk = (dir: string): string => {
  const [device = '', fileSystem] = output('findmnt', '-nvro', 'SOURCE,FSTYPE', '-T', dir).split(/\s/)
  const [model] = output('lsblk', '-nso', 'MODEL', device).split('\n')
  return `${model || 'virtual or unnamed'}, ${fileSystem}, ${syncMs(dir).toPrecision(2)} ms for a synced write of 8 KiB`
}

/** Returns the median time of a write like those of etcd's WAL. */
const syncMs = (dir: string): number => {
  const path = join(dir, 'sync-times')
  const file = openSync(path, 'w')
  const times = Array.from({ length: 100 }, () => {
    const start = performance.now()
    writeSync(file, Buffer.alloc(8192))
    fdatasyncSync(file)
    return performance.now() - start
  })
  closeSync(file)
  rmSync(path)
  return median(times)
}
