import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { renderMessage } from '../../../src/message.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { restoreInputsDigest } from '../../../src/plan/steps/digest.js'
import { fillUnsetInputs, withInputsFixedForRun } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { deploy, readWith, type Texts } from '../../inputs/setting.js'
import * as w from '../fixtures.js'
import { stagesOf } from '../acts.js'

const HISTORY = '--auto-compaction-retention=72h'
const TXN = '--max-txn-ops=256'

/** Returns the inputs of the fixtures' cluster, with `etcd-args` as the real parser reads it. */
const asking = (text: string, more: Texts = {}): Desired => {
  const { etcd, release } = readWith({ ...deploy, 'etcd-args': text, ...more }).desired
  return {
    ...w.desired,
    ...(release.version && { release: { ...w.desired.release, version: release.version } }),
    etcd: { ...w.desired.etcd, args: etcd.args, ...(etcd.clearsArgs && { clearsArgs: etcd.clearsArgs }) },
  }
}

const withUnit = (host: HostObserved, unit: string): HostObserved => ({
  ...host,
  service: { ...host.service, unit: w.publicFile(unit) },
  process: { ...host.process!, argv: parseExecStart(unit)! },
})

/** Returns a running member for each value of `etcd-args`. */
const hostsWith = (...args: readonly string[]): HostObserved[] =>
  w.members.map((member, at) => withUnit(w.runningHost(member), wantedUnit(asking(args[at]!), member)))

const running = (hosts: readonly HostObserved[]): Observed => ({ ...w.convergedState, hosts })

const allWith = (args: string): Observed => running(hostsWith(args, args, args))

const edited = (hosts: readonly HostObserved[], before: string, after: string): Observed =>
  running(hosts.map((host) => withUnit(host, host.service.unit!.text.replace(before, after))))

const planOf = (observed: Observed, desired = asking('')) =>
  makePlan(fillUnsetInputs(desired, observed), observed, { now: w.now })

const retainedFrom = (observed: Observed, desired = asking('')): readonly string[] =>
  fillUnsetInputs(desired, observed).etcd.args.map(({ name, value }) => `--${name}=${value}`)

const changedMembers = (observed: Observed): readonly string[] => {
  const stages = stagesOf(planOf(observed)).filter(({ kind }) => kind !== 'verify')
  return [...new Set(stages.flatMap(({ items }) => items.map(({ member }) => member)))]
}

const warningsOf = (observed: Observed, desired = asking('')): readonly string[] => {
  const plan = planOf(observed, desired)
  return plan.kind === 'ready' ? (plan.warnings ?? []).map(renderMessage) : []
}

describe('a deploy that omits etcd-args', () => {
  it.each([
    HISTORY,
    `${TXN}\n${HISTORY}\n--heartbeat-interval=200\n--election-timeout=2000`,
    '--snapshot-count=50000',
    '--unsafe-no-fsync=true',
  ])('changes no member that has %j', (args) => expect(changedMembers(allWith(args))).toEqual([]))

  it('says that the flags stay, and how to remove them', () =>
    expect(warningsOf(allWith(`${HISTORY}\n${TXN}`))).toEqual([
      `etcd-args is not set, so the members keep ${HISTORY} and ${TXN}; list the flags that you want there, or set it to none to remove them`,
    ]))

  it('has no warning if the members have no such flags', () => expect(warningsOf(allWith(''))).toEqual([]))

  it('gives the flags to a member whose host is blank', () => {
    const hosts = hostsWith(HISTORY, HISTORY, HISTORY).with(2, w.bareHost(w.members[2]!))
    expect(wantedUnit(fillUnsetInputs(asking(''), running(hosts)), w.members[2]!)).toContain(HISTORY)
  })

  it('corrects only a member that was edited by hand', () => {
    expect(changedMembers(running(hostsWith(TXN, HISTORY, HISTORY)))).toEqual([w.names[0]])
    expect(changedMembers(running(hostsWith('', TXN, '')))).toEqual([w.names[1]])
  })

  it('keeps the flags for the whole run, although an upgrade overrides one temporarily', () => {
    const args = '--snapshot-count=20000'
    const fixed = withInputsFixedForRun(asking(''), fillUnsetInputs(asking(''), allWith(args)), allWith(args))
    expect(retainedFrom(allWith('--snapshot-count=10'), fixed)).toEqual([args])
  })

  it("does not keep an interrupted upgrade's temporary flag", () =>
    expect(retainedFrom(allWith('--snapshot-count=10'))).toEqual([]))

  it.each(['--force-new-cluster=true', '--max-txn-opz=256'])('does not keep %s from an edit', (flag) =>
    expect(retainedFrom(edited(hostsWith(TXN, TXN, TXN), TXN, flag))).toEqual([]),
  )

  it('does not spread an unsafe flag', () => {
    const flag = '--unsafe-no-fsync=true'
    expect(retainedFrom(running(hostsWith(flag, flag, '')))).toEqual([])
  })

  it('keeps a list of allowed names, unless certificate-subject may change the name', () => {
    const flag = '--peer-cert-allowed-cn=etcd,other'
    const omitting = { ...asking(''), unsetInputs: ['certificate-subject'] as const }
    expect([retainedFrom(allWith(flag), omitting), retainedFrom(allWith(flag))]).toEqual([[flag], []])
  })

  it('is refused if the requested release has removed a flag, and lists the flags to keep', () => {
    const observed = allWith(`${HISTORY}\n--experimental-corrupt-check-time=90m`)
    expect(planOf(observed, asking('', { version: '3.7.1' }))).toMatchObject({
      findings: [{ kind: 'flag-unknown-to-release', next: expect.stringMatching(`also list ${HISTORY}$`) }],
    })
  })

  it.each([
    [TXN, '', ''],
    [TXN, TXN, ''],
  ])('neither finishes nor undoes a paused rollout: %j, %j, %j', (...args) => {
    const settingsHistories = w.names.map((member, at) => ({
      member,
      version: '',
      state: args[at] === '' ? ('settled' as const) : ('staged' as const),
      crashes: 0,
    }))
    const observed = { ...running(hostsWith(...args)), settingsHistories }
    expect(planOf(observed)).toMatchObject({ findings: [{ kind: 'flags-ambiguous' }] })
    expect(planOf(observed, { ...asking(''), stopAfter: 0 })).toMatchObject({ stages: [] })
  })

  it('does not hold on to the flags of a killed run, which the next observation finds rolled back', () => {
    const killed = running(
      hostsWith(TXN, TXN, TXN)
        .slice(0, 1)
        .map((host) => ({ ...host, unconfirmed: true })),
    )
    const fixed = withInputsFixedForRun(asking(''), fillUnsetInputs(asking(''), killed), killed)
    expect(retainedFrom(allWith(HISTORY), fixed)).toEqual([HISTORY])
  })

  it("resolves a killed run's change before it compares the members' flags", () => {
    const hosts = hostsWith(TXN, HISTORY, '').map((host, at) => ({ ...host, unconfirmed: at === 0 }))
    expect(stagesOf(planOf(running(hosts)))[0]?.kind).toBe('revert-leftovers')
  })

  it('is refused if most members do not agree on their flags', () =>
    expect(planOf(running(hostsWith(TXN, HISTORY, '')))).toMatchObject({
      findings: [
        { kind: 'flags-ambiguous', problem: expect.stringContaining(`${w.names[1]} has ${HISTORY}`) },
      ],
    }))
})

it.each([
  ['none', [HISTORY, TXN]],
  [HISTORY, [TXN]],
])('etcd-args %s removes %j, and the plan shows it', (args, removed) => {
  const plan = planOf(allWith(`${HISTORY}\n${TXN}`), asking(args))
  const shown = [HISTORY, TXN].filter((flag) => JSON.stringify(stagesOf(plan)).includes(flag.split('=')[0]!))
  expect(shown).toEqual(removed)
})

it('retained flags do not keep an interrupted restore from being resumed', () =>
  expect(restoreInputsDigest(fillUnsetInputs(asking(''), allWith(HISTORY)))).toBe(
    restoreInputsDigest(fillUnsetInputs(asking(''), allWith(''))),
  ))
