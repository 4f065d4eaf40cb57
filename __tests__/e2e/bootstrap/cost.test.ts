/**
 * Counts the work of the most frequent runs on three hosts. Every user pays for a further round trip, process
 * or file, so raise a limit only for a good reason.
 */
import { statSync } from 'node:fs'
import { expect, test } from 'vitest'
import { COUNTING_DELAYS_MS } from '../../../bench/delay-proxy.js'
import { delayed } from '../../../bench/ssh-routes.js'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'

const runThroughProxy = async (operation: string, delayMs: number) => {
  const [lab, trips] = [await e2eLab(), { count: 0 }]
  const doors = await delayed(lab, 3, delayMs, trips)
  const pieces: { text: string; count: number }[] = []
  const { log, errors } = await run(
    { ...(await doors.inputs(VERSION)), operation },
    {
      env: { RUNNER_DEBUG: '1', NODE_DEBUG: 'module' },
      onText: (text) => pieces.push({ text, ...trips }),
    },
  ).finally(doors.close)
  expect(errors).toEqual([])
  const commands = log.split('\n').filter((line) => /^::debug::etcd-.*: (exit \d+ after .*|held)$/.test(line))
  const files = [...log.matchAll(/^MODULE \d+: load "(.+\.js)" for module/gm)].map(([, path = '']) => path)
  return {
    trips: trips.count,
    /** The round trips up to the last line with this text. */
    until: (text: string) => pieces.findLast((piece) => piece.text.includes(text))?.count ?? NaN,
    // The service is polled, and the first command comes with the login.
    commands: commands.filter((line) => !/: (inspect etcd|look for etcdctl)/.test(line)),
    // Each call of etcdctl is in the arguments of a command, with one endpoint.
    etcdctls: commands.join().split('--endpoints=').length - 1,
    kilobytes: files.reduce((sum, path) => sum + statSync(path).size, 0) / 1000,
  }
}

test('a fresh deploy takes 18 round trips, besides the upload and the wait for the members', async () => {
  const fixedTrips: number[] = []
  for (const delayMs of COUNTING_DELAYS_MS) {
    await blankHosts(await e2eLab())
    const { trips, until, commands } = await runThroughProxy('deploy', delayMs)
    // A disk that looks slow during the upload is measured once more, so that count depends on the machine.
    const repeats = commands.filter((line) => line.includes('check how fast its disk is')).length - 3
    expect(repeats).toBeOneOf([0, 1, 2, 3])
    expect(commands.length - repeats, commands.join('\n')).toBeLessThanOrEqual(3 * 25)
    const beforeUpload = until('::group::Bootstrap the cluster')
    const beforeStart = until('starting etcd-') - until(`${VERSION} sent`) - Math.sign(repeats)
    fixedTrips.push(beforeUpload + beforeStart + trips - until('::group::Health of every endpoint'))
    if (fixedTrips.at(-1)! <= 18) break
  }
  expect(Math.min(...fixedTrips), fixedTrips.join()).toBeLessThanOrEqual(18)
})

/** Every member that has run for a while has had some. */
const leaveSlowSyncs = async (lab: Lab): Promise<void> => {
  const write = (times: number) =>
    lab.on(1, `for n in $(seq ${times}); do ${etcdctl(lab, 1)} put key $n; done`)
  await lab.command('stall', '1', 'etcd', '40')
  await write(6).finally(() => lab.command('stall', '1', 'etcd', '0'))
  await write(20)
}

/** Each host lists its snapshots, reads its journal and its process, and runs the probe and the hash. */
const HEALTH_LIMITS = { trips: 10, commands: 15, etcdctls: 10, kilobytes: 3950 }

test.each<[string, string, typeof HEALTH_LIMITS, prepare?: typeof leaveSlowSyncs]>([
  ['a deploy with nothing to change', 'deploy', { trips: 13, commands: 12, etcdctls: 16, kilobytes: 4950 }],
  ['health', 'health', HEALTH_LIMITS],
  ['health on a member with earlier slow syncs', 'health', HEALTH_LIMITS, leaveSlowSyncs],
])(
  '%s stays within its limits for round trips, commands and loaded code',
  async (_, operation, limits, prepare = undefined) => {
    const lab = await e2eLab()
    // Creates the cluster, unless the first test already has.
    expect((await run(await lab.inputs([1, 2, 3], VERSION))).errors).toEqual([])
    await prepare?.(lab)
    const runs: Awaited<ReturnType<typeof runThroughProxy>>[] = []
    for (const delayMs of COUNTING_DELAYS_MS) {
      runs.push(await runThroughProxy(operation, delayMs))
      if (runs.at(-1)!.trips <= limits.trips) break
    }
    const { commands, etcdctls, kilobytes } = runs[0]!
    const trips = Math.min(...runs.map((one) => one.trips))
    const counts = { trips, commands: commands.length, etcdctls, kilobytes }
    // A check that meets trouble repeats its reads, which only the list of commands shows.
    const ran = commands.map((line) => line.replace(/ with .*?( \S+ \S+: exit)/, ' …$1')).join('\n')
    for (const [what, limit] of Object.entries(limits)) {
      const found = counts[what as keyof typeof counts]
      // Half the limit would mean that the log has changed, and this test no longer sees the work.
      expect.soft(found, what).toBeGreaterThan(limit / 2)
      expect.soft(found, `${what}, after:\n${ran}\n`).toBeLessThanOrEqual(limit)
    }
  },
)
