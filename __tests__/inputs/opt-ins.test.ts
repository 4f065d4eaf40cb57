/** Inputs that lift a safeguard, or that add one, from their text to the desired state. */
import { expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { deploy, healthByEndpoints, problemsIn, readWith, type Texts } from './setting.js'

const RESTORE = { operation: 'restore', 'restore-from': 'latest' }
const DESTROY = { operation: 'destroy', confirm: 'c1' }

it.each<readonly [string, Texts, (desired: Desired) => unknown]>([
  ['allow-downtime', {}, ({ roll }) => roll.allowDowntime],
  ['allow-downgrade', {}, ({ allowDowngrade }) => allowDowngrade],
  ['allow-v2-loss', {}, ({ allowV2Loss }) => allowV2Loss],
  ['cancel-restore', {}, ({ cancelRestore }) => cancelRestore],
  ['move-data', {}, ({ moveData }) => moveData],
  ['prune', {}, ({ prune }) => prune],
  ['recover-space', { operation: 'defrag' }, ({ defrag }) => defrag.recoverSpace],
  ['remove-data', DESTROY, ({ destroy }) => destroy?.removeData],
  ['allow-unhashed-snapshot', RESTORE, ({ restore }) => restore?.allowUnhashed],
  ['restore-overwrite', { ...RESTORE, 'restore-keys': '/a/' }, ({ restore }) => restore?.overwrite],
])('%s is off unless it is true', (input, texts, pick) => {
  const isOn = (more: Texts): boolean => Boolean(pick(readWith({ ...deploy, ...texts, ...more }).desired))
  expect([isOn({}), isOn({ [input]: 'false' }), isOn({ [input]: 'true' })]).toEqual([false, false, true])
})

it.each<readonly [Texts, object]>([
  [{ 'expect-plan': 'a'.repeat(64) }, { expectPlan: 'a'.repeat(64) }],
  [{ 'expect-cluster-id': 'c1' }, { health: { expectClusterId: 'c1' } }],
  [{ operation: 'health', 'fail-on': 'warning' }, { health: { failsOnWarning: true } }],
  [{ operation: 'health', 'max-snapshot-age': '1h' }, { maxSnapshotAgeMs: 3_600_000 }],
  [{ 'max-fsync': '20ms' }, { maxFsyncMs: 20 }],
  [DESTROY, { destroy: { confirm: 'c1' } }],
  [{ ...RESTORE, confirm: 'c1' }, { restore: { confirm: 'c1' } }],
  [{ operation: 'backup', 'remove-old-data': '1h' }, { removeOldDataMs: 3_600_000 }],
])('the inputs %j reach the run', (texts, expected) => {
  expect(readWith({ ...deploy, ...texts }).desired).toMatchObject(expected)
})

it.each<readonly [Texts, string]>([
  [{ operation: 'destroy' }, 'confirm is empty'],
  [{ operation: 'restore' }, 'restore-from is empty'],
  [{ ...RESTORE, 'restore-overwrite': 'true' }, 'restore-keys has no prefix'],
  [{ ...RESTORE, operation: 'restore-keys' }, 'restore-keys has no prefix'],
  [{ ...RESTORE, 'gone-members': 'etcd-192.168.1.1' }, 'is also listed in hosts'],
  [{ 'expect-plan': 'missing' }, 'is the fallback for an empty value'],
  [{ 'expect-cluster-id': 'missing' }, 'expect-cluster-id'],
  [{ 'snapshot-download': 'out', 'snapshot-encrypt-to': 'missing' }, 'is the fallback for an empty value'],
  [{ canary: 'false', 'max-write-gap': '1s' }, 'needs canary to be true'],
  [{ 'snapshot-keep': '0' }, 'snapshot-keep'],
  [{ ...healthByEndpoints, hosts: '', 'ca-key': '', operation: 'backup' }, 'snapshot-download is empty'],
])('invalid inputs are refused instead of lifting a safeguard (case %#)', (texts, problem) => {
  expect(problemsIn({ ...deploy, ...texts })).toEqual([expect.stringContaining(problem)])
})

it('the cluster file may not set any input that approves a single run', () => {
  const approvals = ['confirm', 'expect-plan', 'remove-data', 'force-new-cluster', 'operation']
  const text = JSON.stringify({ clusters: { a: Object.fromEntries(approvals.map((name) => [name, 'x'])) } })
  expect(parseClustersFile('f.yml', text).problems).toMatchObject(
    approvals.map((name) => ({ input: `f.yml:1: ${name}` })),
  )
})
