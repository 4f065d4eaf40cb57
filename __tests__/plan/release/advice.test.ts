/** These tests follow the advice that the plan of an upgrade gives. */
import { describe, expect, it } from 'vitest'
import type { Desired, EtcdFlag } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { type Plan, stepsIn } from '../../../src/plan/plan.js'
import { releaseFindings } from '../../../src/plan/restore/release.js'
import { settingWarnings } from '../../../src/plan/warnings/weak-settings.js'
import { findingsOf, readyOf } from '../acts.js'
import {
  afterRun,
  afterStep,
  firstMemberHas,
  options,
  type Situation,
  situation,
} from '../adopted/plain-cluster.js'
import { running } from '../change/fixtures.js'
import * as w from '../fixtures.js'

const IN_WAL = 'detected custom v2 content in WAL records'
const IN_BOTH = 'detected custom v2 content in both v2store and WAL records'
const IN_STORE = 'detected custom content in v2store'

const all = (version: string): Observed => running(version, version, version)
const withV2Data = (observed: Observed, reason: string): Observed => ({
  ...observed,
  upgrade: { v2: w.names.map((member) => ({ member, kind: 'found', reason })) },
})
const asking = (version: string, args: readonly EtcdFlag[] = [], base = w.desired): Desired => ({
  ...base,
  release: { ...base.release, version },
  etcd: { ...base.etcd, args },
})
const adviceOf = (plan: Plan): string => findingsOf(plan)[0]?.next ?? ''
const flagsIn = (advice: string): readonly EtcdFlag[] =>
  [...advice.matchAll(/--([a-z\d-]+)=([^\s;]+)/g)].map(([, name = '', value = '']) => ({ name, value }))
const versionsOf = (plan: Plan) => readyOf(plan).steps?.map(({ version }) => version)

describe('v2 API requests in the raft log that block an upgrade to 3.6', () => {
  it.each([IN_WAL, IN_BOTH])('are cleared first by a restart with a low snapshot-count (%s)', (reason) => {
    const plan = makePlan(asking('3.6.14'), withV2Data(all('3.5.33'), reason), options)
    expect(versionsOf(plan)).toEqual(['3.5.33', '3.6.14'])
    const [first, second] = stepsIn(readyOf(plan))
    expect(first?.files?.[0]?.diff).toContain('+  --snapshot-count=10 \\')
    expect(second?.files?.[0]?.diff).toContain('+  --snapshot-count=50000 \\')
    expect(first?.notes?.join()).toContain('the run stops before it installs 3.6.14')
    expect(plan.summary).toMatch(/restart 3 of 3 members, one at a time; then upgrade to 3\.6\.14/)
  })

  it('are also cleared before an upgrade to 3.7', () => {
    const plan = makePlan(asking('3.7.1'), withV2Data(all('3.5.33'), IN_WAL), options)
    expect(versionsOf(plan)).toEqual(['3.5.33', '3.6.18', '3.7.1'])
  })

  it('are cleared without an archive of the running release', () => {
    const asked = asking('3.6.14', [], {
      ...w.desired,
      release: { ...w.desired.release, archive: 'etcd.tar.gz' },
    })
    const { stages } = readyOf(makePlan(asked, withV2Data(all('3.5.33'), IN_WAL), options))
    const fetched = stages.flatMap((stage) => (stage.kind === 'fetch' ? stage.items : []))
    expect(new Set(fetched.map(({ version }) => version))).toEqual(new Set(['3.6.14']))
  })

  it('cause a refusal, not another restart, if clearing them saved no raft snapshot', () => {
    const [asked, observed] = afterStep([asking('3.6.14'), withV2Data(all('3.5.33'), IN_WAL)])
    expect(adviceOf(makePlan(asked, withV2Data(observed, IN_WAL), options))).toMatch(
      /^write more than 10 keys/,
    )
    expect(readyOf(makePlan(asked, observed, options)).upgrade?.to).toBe('3.6.14')
  })

  it('are cleared after the advised deploy rolls back a member that already runs 3.6', () => {
    const mixed = withV2Data(running('3.5.33', '3.6.14', '3.5.33'), IN_WAL)
    const [, version = ''] =
      /first deploy (\S+)$/.exec(adviceOf(makePlan(asking('3.6.14'), mixed, options))) ?? []
    const [, back] = afterRun([asking(version), mixed])
    expect(versionsOf(makePlan(asking('3.6.14'), back, options))).toEqual(['3.5.37', '3.6.14'])
  })
})

it('the advice for keys in the v2 store is to delete them, without a temporary flag', () => {
  const advice = adviceOf(makePlan(asking('3.6.14'), withV2Data(all('3.5.33'), IN_STORE), options))
  expect(advice).toMatch(/^delete the keys of the v2 API .*, then run again/)
  expect(advice).not.toContain('snapshot-count')
})

describe.each([undefined, 'false'])(
  'an adopted cluster whose unit has enable-v2 %s, with v2 keys',
  (value) => {
    const [inputs, found] = situation(
      {},
      { form: 'variables', runs: '3.5.33', ...(value && { more: { 'enable-v2': value } }) },
    )
    const advice = adviceOf(makePlan(asking('3.6.14', [], inputs), withV2Data(found, IN_STORE), options))
    const [, enabled] = afterRun([asking('3.5.33', flagsIn(advice), inputs), found])

    it('is told at once to remove the flag that enables the API for the deletion', () =>
      expect(advice).toContain('for the upgrade set etcd-args without that flag, or to none'))

    it('is upgraded without another restart once the keys are deleted', () => {
      const upgrade = asking('3.6.14', [], inputs)
      expect(adviceOf(makePlan(upgrade, enabled, options))).toBe(
        'set etcd-args without that flag, or to none if there is no other',
      )
      const plan = makePlan({ ...upgrade, etcd: { ...upgrade.etcd, clearsArgs: true } }, enabled, options)
      expect(stepsIn(readyOf(plan)).map((step) => step.upgrade?.to)).toEqual(['3.6.14'])
    })
  },
)

it('etcd-args: none removes a flag that repeats a dropped setting of the unit, so the advice moves on', () => {
  const [inputs, found] = situation({}, { form: 'variables', runs: '3.5.33', more: { 'enable-v2': 'true' } })
  const flags = [
    { name: 'enable-v2', value: 'true' },
    { name: 'quota-backend-bytes', value: '4294967296' },
  ]
  const [, repeated] = afterRun([asking('3.5.33', flags, inputs), found])
  const upgrade = asking('3.6.14', [], inputs)
  const plan = makePlan({ ...upgrade, etcd: { ...upgrade.etcd, clearsArgs: true } }, repeated, options)
  expect(adviceOf(plan)).toContain('first deploy 3.5.33 with --enable-v2=false')
})

it('a staged upgrade from 3.4 with authentication is told at once that it cannot pause', () => {
  const staged = { ...asking('3.5.33'), stopAfter: 1, authentication: true }
  const users = { isOn: false, names: [], users: [], roles: [], withOtherPair: [] }
  const with34 = (authentication: boolean): Observed => ({
    ...all('3.4.23'),
    upgrade: { authentication },
    users: { ...users, isOn: authentication },
  })
  expect(adviceOf(makePlan(staged, with34(false), options))).toContain('without stop-after')
  expect(adviceOf(makePlan(staged, with34(true), options))).toContain(
    'authentication: true and without stop-after',
  )
})

it('a plan warns if the drop-in hides new values for variables that an upgrade has translated', () => {
  const more = { 'experimental-compaction-batch-limit': '500' }
  const [inputs, found] = situation({}, { form: 'variables', runs: '3.6.14', more })
  const [, upgraded] = afterRun([asking('3.7.5', [], inputs), found])
  const rename = (text: string): string => text.replace(/^ETCD_EXPERIMENTAL_(.*)=500$/, 'ETCD_$1=700')
  const hosts = upgraded.hosts.map((host) => ({
    ...host,
    environment: { given: host.environment!.given.map((row) => ({ ...row, text: rename(row.text) })) },
  }))
  const { stages, warnings } = readyOf(makePlan(asking('3.7.5', [], inputs), { ...upgraded, hosts }, options))
  expect([stages, warnings?.join()]).toEqual([
    [],
    expect.stringContaining('--compaction-batch-limit: 500 -> 700'),
  ])
})

describe('an adopted cluster with the v2 API and earlier etcd-args', () => {
  const QUOTA = { name: 'quota-backend-bytes', value: '4294967296' }
  const [inputs, found] = situation({}, { form: 'variables', runs: '3.5.33', more: { 'enable-v2': 'true' } })
  const run = (observed: Observed, version: string, args?: readonly EtcdFlag[]): Situation =>
    afterRun([asking(version, args, inputs), observed])
  const [, tuned] = run(withV2Data(found, IN_WAL), '3.5.33', [QUOTA])
  const advice = adviceOf(makePlan(asking('3.6.14', [], inputs), tuned, options))

  it('loses those flags with etcd-args: none', () => {
    const omitting = asking('3.5.33', [], inputs)
    const clearing = { ...omitting, etcd: { ...omitting.etcd, clearsArgs: true as const } }
    const hasQuota = (desired: typeof omitting): boolean[] =>
      afterRun([desired, tuned])[1].hosts.map((host) => JSON.stringify(host.adopted).includes(QUOTA.value))
    expect(hasQuota(omitting)).not.toContain(false)
    expect(hasQuota(clearing)).not.toContain(true)
  })

  it('gets advice that lists the flags currently in effect', () => {
    expect(advice).toBe(
      'if nothing needs it, first deploy 3.5.33 with --enable-v2=false in etcd-args, then repeat this run without that flag; etcd-args replaces the flags of the earlier run, so also list --quota-backend-bytes=4294967296',
    )
  })

  it.each([
    ['omits etcd-args', []],
    ['repeats its other flags', [QUOTA]],
  ])('reaches 3.6 with its flags and no temporary one if the upgrade %s', (_, args) => {
    const [, prepared] = run(tuned, '3.5.33', flagsIn(advice))
    const upgraded = run(prepared, '3.6.14', args)
    expect(upgraded[1].cluster?.statuses?.map(({ version }) => version)).toEqual(Array(3).fill('3.6.14'))
    expect(firstMemberHas(upgraded)).toMatchObject({ [QUOTA.name]: QUOTA.value })
    expect(firstMemberHas(upgraded)).not.toHaveProperty('snapshot-count')
  })

  it('loses the temporary flag of a stopped upgrade when the running version is set again', () => {
    const [, prepared] = run(tuned, '3.5.33', flagsIn(advice))
    const stopped = afterStep([asking('3.6.14', [], inputs), prepared])
    expect(firstMemberHas(stopped)).toMatchObject({ 'snapshot-count': '10' })
    const { stages, warnings } = readyOf(makePlan(inputs, stopped[1], options))
    expect([stages, warnings?.join()]).toEqual([
      [],
      expect.stringContaining('--snapshot-count=10 makes etcd'),
    ])
    expect(firstMemberHas(run(stopped[1], '3.5.33'))).not.toHaveProperty('snapshot-count')
  })

  it('gets a warning about a remaining --snapshot-count=1 until the advice is followed', () => {
    const warningsOf = (observed: Observed): string =>
      readyOf(makePlan(asking('3.5.33', [], inputs), observed, options)).warnings?.filter((text) =>
        text.includes('--snapshot-count'),
      )[0] ?? ''
    const [, kept] = run(tuned, '3.5.33', [QUOTA, { name: 'snapshot-count', value: '1' }])
    expect(warningsOf(kept)).toMatch(
      /=1 makes etcd .* set it to 10000 or more in etcd-args; .* also list --quota/,
    )
    expect(warningsOf(run(kept, '3.5.33', [QUOTA, { name: 'snapshot-count', value: '10000' }])[1])).toBe('')
  })
})

it.each([
  ['1', 1],
  ['99', 1],
  ['100', 0],
  // etcd uses its default for 0.
  ['0', 0],
])('--snapshot-count=%s causes %i warnings about a low value', (value, times) => {
  expect(settingWarnings([{ name: 'snapshot-count', value }])).toHaveLength(times)
})

it('a plan for 3.7.1 advises a later release that can read the log of 3.5', () => {
  const notesFor = (version: string) =>
    readyOf(makePlan(asking(version), all('3.6.14'), options)).notes?.join('\n') ?? ''
  const [, version = ''] = /set version to (\S+) or later/.exec(notesFor('3.7.1')) ?? []
  expect(notesFor('3.7.1')).not.toContain('etcd-args')
  expect(notesFor(version)).not.toContain('does not start')
})

describe('the advice for returning to 3.4', () => {
  it.each([
    ['plan of the upgrade', () => readyOf(makePlan(asking('3.5.33'), all('3.4.23'), options)).notes?.join()],
    ['refusal of the downgrade', () => adviceOf(makePlan(asking('3.4.23'), all('3.5.33'), options))],
  ])('in the %s gives a release that a restore accepts', (_, advice) => {
    const [, version = ''] = /restore a snapshot .* with version (3\.4\.\d+)/.exec(advice() ?? '') ?? []
    expect(version).toBe('3.4.27')
    expect(releaseFindings(version, { minor: '3.4' })).toEqual([])
  })

  it('is also offered when a restore with an older 3.4 release is refused', () => {
    expect(releaseFindings('3.4.23', { minor: '3.4' })[0]?.next).toContain('3.4.45')
  })
})

it('a flag that replaces an experimental one is advised for after a stop at 3.6, which has both', () => {
  const [old, gate] = [
    { name: 'experimental-initial-corrupt-check', value: 'true' },
    { name: 'feature-gates', value: 'InitialCorruptCheck=true' },
  ]
  const [refusal, ...others] = findingsOf(makePlan(asking('3.7.1', [gate]), all('3.5.16'), options))
  expect([refusal?.advice, others]).toEqual([
    { set: { version: '3.6.18' }, asBefore: ['etcd-args'], isFirst: true },
    [],
  ])
  expect(refusal?.next).not.toContain('leave it out')
  expect(makePlan(asking('3.6.18', [old]), all('3.5.16'), options).kind).toBe('ready')
  expect(makePlan(asking('3.7.1', [gate]), all('3.6.18'), options).kind).toBe('ready')
})

it('an upgrade to 3.5 mentions the new freelist type, unless etcd-args sets one', () => {
  const notesWith = (...args: EtcdFlag[]) =>
    readyOf(makePlan(asking('3.5.33', args), all('3.4.23'), options)).notes
  const freelist = expect.stringContaining('freelist')
  expect(notesWith()).toContainEqual(freelist)
  expect(notesWith({ name: 'backend-bbolt-freelist-type', value: 'array' })).not.toContainEqual(freelist)
})
