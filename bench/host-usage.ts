/** Measures the CPU time and disk space that work takes on the lab's hosts and on the runner. */
import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Lab } from '../lab/lab.js'

const CGROUPS = existsSync('/sys/fs/cgroup/unified') ? '/sys/fs/cgroup/unified' : '/sys/fs/cgroup'
const SAMPLE_EVERY_MS = 100
const IDLE_MS = 5000

/** The kernel counts each host's cgroup by itself, so other work on the machine is not included. */
const cpuSecondsOfHost = (lab: Lab, host: number): number => {
  const stat = readFileSync(join(CGROUPS, lab.interface, `host-${host}`, 'cpu.stat'), 'utf8')
  return Number(/^usage_usec (\d+)/m.exec(stat)![1]) / 1e6
}

/** Returns `cutime` plus `cstime` of proc(5): the time of all child processes that have ended. */
const cpuSecondsOfChildren = (): number => {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ')
  return (Number(fields[13]) + Number(fields[14])) / 100
}

/** Hard links count once. A file that is deleted during the walk counts as empty. */
const bytesBelow = (path: string, seen = new Set<number>()): number => {
  try {
    const stats = lstatSync(path)
    if (seen.has(stats.ino)) return 0
    seen.add(stats.ino)
    const names = stats.isDirectory() ? readdirSync(path) : []
    return names.reduce((sum, name) => sum + bytesBelow(join(path, name), seen), stats.blocks * 512)
  } catch {
    return 0
  }
}

/** The hosts share the machine's file system, so the files that each has written are added up instead. */
const bytesOnHost = (lab: Lab, host: number): number => {
  const [written, seen] = [join(lab.dir, 'hosts', String(host), 'upper'), new Set<number>()]
  return ['var/lib', 'var/backups', 'root'].reduce(
    (sum, dir) => sum + bytesBelow(join(written, dir), seen),
    0,
  )
}

export interface Usage {
  readonly hostsCpuS: number
  /** The part of it that the hosts would have used anyway, at their rate just before the work. */
  readonly idleCpuS: number
  /** The CPU time of the processes that the work started on this machine. */
  readonly runnerCpuS: number
  /** The largest growth on any one host. */
  readonly peakDiskBytes: number
  /** Returns the hosts' CPU time between two values of `Date.now()`. */
  readonly hostsCpuBetween: (from: number, to: number) => number
}

export const usageDuring = async <T>(
  lab: Lab,
  hosts: readonly number[],
  work: () => Promise<T>,
): Promise<Usage & { readonly result: T }> => {
  const sample = () => ({
    at: Date.now(),
    cpuS: hosts.reduce((sum, host) => sum + cpuSecondsOfHost(lab, host), 0),
    bytes: hosts.map((host) => bytesOnHost(lab, host)),
  })
  const idle = sample()
  await sleep(IDLE_MS)
  const [samples, runnerBefore] = [[sample()], cpuSecondsOfChildren()]
  const timer = setInterval(() => samples.push(sample()), SAMPLE_EVERY_MS)
  const result = await work().finally(() => clearInterval(timer))
  samples.push(sample())
  const cpuAt = (time: number): number => (samples.find(({ at }) => at >= time) ?? samples.at(-1)!).cpuS
  const growths = samples.map(({ bytes }) =>
    Math.max(...bytes.map((now, at) => now - samples[0]!.bytes[at]!)),
  )
  return {
    result,
    hostsCpuS: cpuAt(Infinity) - cpuAt(0),
    idleCpuS: ((cpuAt(0) - idle.cpuS) * (Date.now() - samples[0]!.at)) / (samples[0]!.at - idle.at),
    runnerCpuS: cpuSecondsOfChildren() - runnerBefore,
    peakDiskBytes: growths.reduce((most, growth) => Math.max(most, growth)),
    hostsCpuBetween: (from, to) => cpuAt(to) - cpuAt(from),
  }
}
