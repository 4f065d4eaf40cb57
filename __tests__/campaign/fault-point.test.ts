import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { faultPointChooser, JOINING, TURN } from '../../campaign/fault-point.js'
import { seededRandom } from '../../campaign/random.js'
import type { Desired } from '../../src/cluster/desired.js'
import { makePlan } from '../../src/plan/make-plan.js'
import * as w from '../plan/fixtures.js'

const onEachHost = (...commands: string[]) => commands.flatMap((command) => [command, command, command])

/** The commands of a patch upgrade of three members with authentication, without most repeated reads. */
const PREPARATION = [
  ...onEachHost('create directories', 'look for etcd', 'send etcd', 'send a part of etcd'),
  'run etcdctl endpoint health',
  'prepare a snapshot',
  'run etcdctl snapshot save',
  'check the snapshot',
  'run etcdutl snapshot status',
  'keep the snapshot',
  ...onEachHost('check the key and certificate with etcd', 'have etcd read its flags'),
  ...onEachHost('prepare the change of the member', 'write release', 'inspect etcd'),
  ...onEachHost('read a digest of the keys', 'read the health baseline'),
]
const ONE_TURN = [
  'set the rollback timer',
  'run etcdctl put',
  'put the new files of the member in place',
  'inspect etcd',
  'run etcdctl put',
  'restart etcd',
  'run etcdctl put',
  'inspect etcd',
  'read what runs',
  'confirm the change',
  'start the units that depend on etcd',
]
const END = onEachHost('delete older releases', 'record the checksums of the loaded files')

const SEEDS = 1000

/** Returns, for each seed, the index of the command that gets the fault; -1 if none does. */
const chosenIndexes = (commands: readonly string[], plan: string, operation = 'deploy') =>
  Array.from({ length: SEEDS }, (_, seed) => {
    const random = seededRandom(String(seed))
    const isChosen = faultPointChooser({ operation, hostCount: 3, random, log: () => plan })
    return commands.findIndex((command, at) =>
      isChosen(command, commands.slice(0, at + 1).filter((earlier) => earlier === command).length),
    )
  })

const shareWithin = (indexes: readonly number[], from: number, length: number) =>
  indexes.filter((index) => index >= from && index < from + length).length / SEEDS

/** The planner's own summary, so that a change of its wording cannot turn the aim off unnoticed. */
const upgradeSummary = (more: Partial<Desired>): string => {
  const desired = { ...w.desired, release: { ...w.desired.release, version: '3.6.15' }, ...more }
  return makePlan(desired, w.convergedState, { now: w.now }).summary
}

describe.for([
  { turns: 3, plan: upgradeSummary({}) },
  { turns: 1, plan: upgradeSummary({ stopAfter: 1 }) },
])('the faults of an upgrade with $turns restarts', ({ turns, plan }) => {
  const commands = [...PREPARATION, ...Array.from({ length: turns }, () => ONE_TURN).flat(), ...END]
  const indexes = chosenIndexes(commands, plan)

  it('hit the preparation and the restarts about equally often', () => {
    expect(shareWithin(indexes, 0, PREPARATION.length)).toBeGreaterThan(1 / 3)
    expect(shareWithin(indexes, PREPARATION.length, turns * ONE_TURN.length)).toBeGreaterThan(1 / 3)
  })

  it('reach each modifying command of each turn', () => {
    const rarelyHit = commands.filter(
      (command, at) =>
        ONE_TURN.includes(command) &&
        !/^(inspect|read|run)/.test(command) &&
        shareWithin(indexes, at, 1) < 0.01,
    )
    expect(rarelyHit).toEqual([])
  })
})

it.for([
  { operation: 'deploy', plan: 'change cluster f97d: correct 3 hosts, without a restart' },
  { operation: 'restart', plan: 'restart 3 of 3 members of cluster f97d, one at a time' },
])('a fault does not wait for a rollback timer that $plan never sets', ({ operation, plan }) =>
  expect(shareWithin(chosenIndexes(PREPARATION, plan, operation), -1, 1)).toBeLessThan(0.2),
)

it.for([
  { text: TURN.firstCommand, file: 'src/host/rollback-timer.ts' },
  { text: JOINING.planText, file: 'src/plan/members/membership-change.ts' },
])('$file has the text by which the campaign aims its faults', ({ text, file }) =>
  expect(readFileSync(file, 'utf8')).toContain(text),
)
