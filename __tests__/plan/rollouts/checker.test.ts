/** Shows the checker runs that no correct planner makes, so that a passing search means something. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { checkAcceptance, checkEvidence, checkRun, type Crashes, type Rule } from './checker.js'
import { type Cluster, hostAt, restarted, stopped, withClusterVersionUpdated, withHost } from './cluster.js'
import type { Action, RunRecord } from './record.js'
import { adoptedCluster, CHANGES } from './rollouts.js'

const change = CHANGES['3.5 to 3.6']!
const old = adoptedCluster({ change, size: 3, layout: 'adopted', stopAfter: '1' })

const roll = (before: Cluster, host: number, version = change.new): Action => ({
  stage: 'roll',
  host,
  before,
  after: withClusterVersionUpdated(withHost(before, restarted({ ...hostAt(before, host), version }))),
})

const second = roll(roll(old, 1).after, 2)
const last = roll(second.after, 3)

const ANNOUNCED = {
  firstScreen: 'Cluster version: etcd no longer accepts members on 3.5',
  isOpenEnded: false,
  foreseesRefusal: false,
  firstAction: 0,
}

const runOf = (action: Action, more: Partial<RunRecord> = {}): RunRecord => ({
  inputs: { version: change.new },
  before: action.before,
  after: action.after,
  actions: [action],
  plans: [ANNOUNCED],
  messages: [],
  end: 'passed',
  ...more,
})

const limited = (stopAfter: string) => ({ inputs: { version: change.new, 'stop-after': stopAfter } })

const CASES: readonly (readonly [string, RunRecord, readonly Rule[], Crashes?])[] = [
  ['an announced last stage', runOf(last), []],
  ['a stage within its limit', runOf(second, limited('all-but-one')), []],
  ['a stage beyond its limit', runOf(second, limited('1')), ['limit-exceeded']],
  ['a last stage with a limit', runOf(last, limited('2')), ['final-despite-limit', 'limit-exceeded']],
  [
    'an unannounced last stage',
    runOf(last, { plans: [{ ...ANNOUNCED, firstScreen: '' }] }),
    ['final-unannounced'],
  ],
  [
    'an announcement that the run does not print',
    runOf(last, { plans: [{ ...ANNOUNCED, firstScreen: '' }, ANNOUNCED] }),
    ['final-unannounced'],
  ],
  ['a refusal after a stage', runOf(second, { end: 'refused' }), ['unforeseen-refusal']],
  [
    'a last stage before a foreseen refusal',
    runOf(last, { plans: [{ ...ANNOUNCED, isOpenEnded: true, foreseesRefusal: true }] }),
    ['final-before-refusal'],
  ],
  ['an upgrade without a version', runOf(second, { inputs: {} }), ['unrequested-upgrade']],
  ['a stage after a crash', runOf(second), ['crash-passed'], { 1: 'recorded' }],
  [
    'a refusal for a crash that did not happen',
    runOf(second, { messages: [{ kind: 'crashed-since-change', text: '' }] }),
    ['crash-invented'],
  ],
  [
    'a restart while a member is down',
    runOf(roll(withHost(old, stopped(hostAt(old, 3))), 1)),
    ['quorum-lost'],
  ],
  ['a rollback after the last stage', runOf(roll(last.after, 1, change.old)), ['cannot-start']],
  [
    'an upgrade of a crashed member that was rolled back by hand',
    runOf(roll(old, 1)),
    ['crash-passed'],
    { 1: 'undone' },
  ],
  [
    'a deploy that leaves a member stopped',
    runOf(roll(withHost(old, stopped(hostAt(old, 3))), 1), {
      inputs: { operation: 'deploy', version: change.new, 'allow-downtime': 'true' },
    }),
    ['left-broken'],
  ],
  ['a run without an end', runOf(second, { end: 'endless' }), ['endless']],
]

it.for(CASES)('reports the violated rules of %s', ([, run, rules, crashes = {}]) => {
  expect(checkRun(change, crashes, run)).toEqual(rules)
})

it('reports "no crash" only for a member whose crash is not accepted', () => {
  const evidence = new Map([[1, 'no crash']])
  expect(checkEvidence({ 1: 'lost' }, evidence)).toEqual(['crash-denied'])
  expect(checkEvidence({ 2: 'recorded' }, evidence)).toEqual([])
})

it('lets the acceptance of a crash restart only the crashed member', () => {
  const restart = runOf({ ...second, stage: 'restart' })
  expect(checkAcceptance({ 1: 'recorded' }, restart)).toEqual(['needless-restart'])
  expect(checkAcceptance({ 2: 'recorded' }, restart)).toEqual([])
})

it.each(['checker', 'advice', 'cluster', 'foreign-events', 'inputs', 'record', 'rollouts'])(
  '%s.ts imports nothing from src/',
  (file) => {
    expect(readFileSync(new URL(`${file}.ts`, import.meta.url), 'utf8')).not.toMatch(/from '.*\/src\//)
  },
)
