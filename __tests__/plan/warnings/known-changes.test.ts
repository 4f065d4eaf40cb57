import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { knownChangesBetween, type MemberFacts } from '../../../src/etcd/releases/known-changes.js'
import { makePlan, planRun } from '../../../src/plan/make-plan.js'
import { stepsIn } from '../../../src/plan/plan.js'
import { readyOf } from '../acts.js'
import { type Made, planOf } from '../adopted/plain-cluster.js'
import { running } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import * as w from '../fixtures.js'

const to = (version: string) => ({ release: { ...w.desired.release, version } })
const LOGIN = /refuses the member list and lease renewals without a login.*Patroni before 4\.1\.1/

describe('the releases that an upgrade crosses', () => {
  const member: MemberFacts = { authentication: true, usesConfigFile: false, setting: () => undefined }
  const loginNeededSince = (from: string, target: string) =>
    knownChangesBetween(from, target, member)
      .find(({ text }) => LOGIN.test(text))
      ?.text.split(' ')[2]

  it.each([
    ['3.5.27', '3.5.28', '3.5.28'],
    ['3.5.16', '3.5.27', undefined],
    ['3.5.28', '3.5.33', undefined],
    ['3.4.23', '3.4.45', '3.4.42'],
    ['3.4.45', '3.5.33', undefined],
    ['3.5.26', '3.6.8', undefined],
    ['3.5.26', '3.6.15', '3.6.9'],
    ['3.5.33', '3.6.15', undefined],
    ['3.6.15', '3.7.1', undefined],
    ['3.6.8', '3.5.33', '3.5.28'],
    ['3.5.33', '3.5.16', undefined],
  ])('from %s to %s include stricter authentication, introduced in: %s', (from, target, since) => {
    expect(loginNeededSince(from, target)).toBe(since)
  })

  it.each([
    ['3.5.16', '3.5.30', true],
    ['3.5.16', '3.5.32', false],
    ['3.5.28', '3.5.30', false],
    ['3.5.33', '3.6.11', true],
    ['3.5.33', '3.6.12', false],
    ['3.5.33', '3.7.0', false],
  ])('from %s to %s take endpoint status from ordinary users: %s', (from, target, expected) => {
    const changes = knownChangesBetween(from, target, member)
    expect(changes.some(({ text }) => text.includes('endpoint status'))).toBe(expected)
  })

  it.each([
    ['3.6.14', '3.6.15'],
    ['3.6.15', '3.5.33'],
  ])('include no known change from %s to %s', (from, target) => {
    expect(knownChangesBetween(from, target, member)).toEqual([])
  })
})

describe('a patch upgrade that makes authentication stricter', () => {
  const old = running('3.5.16', '3.5.16', '3.5.16')
  const withMetrics = {
    ...old,
    hosts: old.hosts.map((host) => ({ ...host, connectedPeerIds: w.cluster.members.map(({ id }) => id) })),
  }
  const withoutMetrics = { ...old, hosts: old.hosts.map(({ connectedPeerIds, ...host }) => host) }
  const users = (isOn: boolean) => ({
    isOn,
    names: ['etcd', 'root'],
    users: [],
    roles: [],
    withOtherPair: [],
  })
  const run = (observed: Observed) => planRun({ ...w.desired, ...to('3.5.33') }, observed, { now: w.now })

  it.each<[string, Observed, number]>([
    ['warns once if authentication is enabled', { ...withMetrics, users: users(true) }, 1],
    ['warns if the users cannot be read', { ...withMetrics, usersUnread: 'timed out' }, 1],
    ['warns if no metrics show whether there are users', withoutMetrics, 1],
    ['does not warn if authentication is disabled', { ...withMetrics, users: users(false) }, 0],
    ['does not warn if the cluster never had users', withMetrics, 0],
  ])('%s', (_, observed, times) => {
    const { warnings = [] } = readyOf(run(observed).plan)
    expect(warnings.filter((warning) => LOGIN.test(warning))).toHaveLength(times)
  })

  it('has the same digest with and without the warning', () => {
    const [warned, quiet] = [withoutMetrics, withMetrics]
      .map(run)
      .map(({ plan, target }) => digestFor(plan, target))
    expect(warned).toBe(quiet)
  })
})

it('an upgrade plan lists the behavior changes of each release in the step that installs it', () => {
  const plan = readyOf(makePlan(w.desired, running('3.4.23', '3.4.23', '3.4.23'), { now: w.now }))
  expect(stepsIn(plan).map(({ clientEffects }) => clientEffects)).toEqual([
    [expect.stringContaining('etcd_debugging_mvcc_db_total_size_in_bytes')],
    [
      expect.stringContaining('JSON gateway'),
      expect.stringContaining('etcdctl snapshot status checks nothing'),
    ],
  ])
})

describe('an upgrade of an adopted cluster to 3.6', () => {
  const RETENTION = { 'auto-compaction-retention': '"1"' }
  const remarks = (made: Made, inputs: Partial<Desired> = {}): string => {
    const {
      warnings = [],
      notes = [],
      clientEffects = [],
    } = readyOf(planOf({ ...to('3.6.14'), ...inputs }, made))
    return [...warnings, ...notes, ...clientEffects].join('\n')
  }
  const COMPACTS = 'members begin to discard old revisions'

  it('warns that a retention without a mode in a configuration file takes effect', () => {
    expect(remarks({ form: 'config file', more: RETENTION })).toContain(COMPACTS)
  })

  it.each<[string, Made]>([
    [
      'the file has a mode',
      { form: 'config file', more: { ...RETENTION, 'auto-compaction-mode': 'periodic' } },
    ],
    ['the file has no retention', { form: 'config file' }],
    ['the retention is a flag', { more: { 'auto-compaction-retention': '1' } }],
  ])('does not warn about compaction if %s', (_, made) => {
    expect(remarks(made)).not.toContain(COMPACTS)
  })

  it('keeps the history with the flag that the warning advises', () => {
    const made: Made = { form: 'config file', more: RETENTION }
    const [, name = '', value = ''] = /add --(\S+)=(\S+) to etcd-args/.exec(remarks(made)) ?? []
    const etcd = { ...w.desired.etcd, args: [{ name, value }] }
    expect(remarks(made, { etcd })).not.toContain(COMPACTS)
    const { units } = readyOf(planOf({ ...to('3.6.14'), etcd }, made))
    expect(units[0]?.config).toMatch(/^auto-compaction-retention: ["']0["']$/m)
  })

  it.each([
    ['JSON gateway', 'enable-grpc-gateway', 'false'],
    ['the default of --snapshot-count', 'snapshot-count', '5000'],
  ])('mentions %s unless --%s is %s', (text, name, value) => {
    expect(remarks({})).toContain(text)
    expect(remarks({ more: { [name]: value } })).not.toContain(text)
  })
})
