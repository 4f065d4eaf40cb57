import { expect, it } from 'vitest'
import type { RolloutTask } from '../../src/engine/driver.js'
import { turnVariables } from '../../src/run/context/hooks.js'
import { changed, runs } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'

const name = w.names[0]!
// The member runs 3.6.14, and somebody has installed a later binary since.
const observed = changed({ 0: runs('3.6.15') })

it.each<[string, NonNullable<RolloutTask['kind']>, { version: string; needsChange: boolean }, string]>([
  ['the target of this step in an upgrade', 'roll', { version: '3.7.0', needsChange: true }, '3.7.0'],
  [
    'the running version when finishing a member from an earlier run',
    'roll',
    { version: '3.7.0', needsChange: false },
    '3.6.14',
  ],
  ['the installed version in a restart', 'restart', { version: '', needsChange: true }, '3.6.15'],
  ['the running version in a defragmentation', 'defragment', { version: '', needsChange: true }, '3.6.14'],
  ['empty for a member that is removed', 'remove', { version: '3.6.14', needsChange: true }, ''],
])("a hook's ETCD_DEPLOY_VERSION is %s", (_, act, member, version) => {
  const task = {
    kind: act,
    members: [{ name, isVoter: true, ...member }],
    clusterId: '',
    minorUpgrade: false,
  }
  expect(turnVariables(name, { observed, task, unfinished: new Map() }).version).toBe(version)
})

it.each([
  ["the earlier run's step if only the hook is left", false, 'reboot'],
  ['the current step if the member is processed again', true, 'defrag'],
])("a hook's ETCD_DEPLOY_STEP is %s", (_, needsChange, step) => {
  const members = [{ name, isVoter: true, version: '', needsChange }]
  const task: RolloutTask = { kind: 'defragment', members, clusterId: '', minorUpgrade: false }
  const turn = { member: name, act: 'reboot', needsSoak: true, needsHook: true, mayBeDrained: true } as const
  expect(turnVariables(name, { observed, task, unfinished: new Map([[name, turn]]) }).step).toBe(step)
})
