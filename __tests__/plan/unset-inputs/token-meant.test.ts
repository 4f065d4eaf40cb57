import { describe, expect, it } from 'vitest'
import type { Desired, EtcdFlag } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { memberFlags } from '../../../src/etcd/flags/flags.js'
import { planRun } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { bootstrapMarker } from '../../../src/plan/state/bootstrap-marker.js'
import {
  TOKEN_PLACEHOLDER,
  withRetainedFlags,
  withToken,
} from '../../../src/plan/unset-inputs/release-and-token.js'
import { actsOf, findingsOf, readyOf } from '../acts.js'
import { type Change, changed, unit } from '../change/fixtures.js'
import { advice, finding } from '../findings.js'
import * as w from '../fixtures.js'

const leftOut = withToken(w.desired, '')
const planned = (observed: Observed, desired: Desired = leftOut) => planRun(desired, observed, { now: w.now })
const tokensOf = (desired: Desired): readonly (string | undefined)[] =>
  desired.members.map(
    (member) => memberFlags(desired, member).find(({ name }) => name === 'initial-cluster-token')?.value,
  )
const token = (to: string): Change => unit('--initial-cluster-token=etcd-cluster-0', to)
const anotherArgument = (value: string): EtcdFlag => ({ name: 'heartbeat-interval', value })
const withArgs = (desired: Desired, args: readonly EtcdFlag[]): Desired => ({
  ...desired,
  etcd: { ...desired.etcd, args },
})

describe('an omitted cluster-token', () => {
  const marker = bootstrapMarker(withToken(w.desired, 'begun'))
  const marked = w.but(w.bareHost, { bootstrapMarker: marker })
  const waiting = w.but(w.waitingHost, { bootstrapMarker: marker })
  it.each<[string, Observed, string]>([
    ['becomes a unique token at a bootstrap', w.freshState, TOKEN_PLACEHOLDER],
    [
      'comes from the marker file of an unfinished bootstrap without members',
      w.observedState(w.hostsOf(marked, w.bareHost, w.bareHost)),
      'begun',
    ],
    [
      'comes from the marker file of an unfinished bootstrap with waiting members',
      w.observedState(w.hostsOf(waiting, waiting, marked)),
      'begun',
    ],
    [
      'becomes a unique token if the marker file lists other members',
      w.observedState(w.hostsOf(w.but(w.bareHost, { bootstrapMarker: w.otherMarker }))),
      TOKEN_PLACEHOLDER,
    ],
  ])('%s', (_, observed, expected) => {
    const { plan, target: desired } = planned(observed)
    expect(planKind(plan)).toBe('bootstrap')
    expect(tokensOf(desired)).toEqual([expected, expected, expected])
  })

  it('makes a bootstrap rewrite the unit of an earlier cluster', () => {
    const steps = actsOf(planned(w.observedState(w.hostsOf(w.readyHost, w.readyHost, w.readyHost))).plan)
    expect(steps.filter(({ kind }) => kind === 'write-unit').map(({ reason }) => reason)).toEqual(
      w.members.map(
        () => expect.stringContaining('--initial-cluster-token: etcd-cluster-0 -> (unique)') as unknown,
      ),
    )
  })

  it('refuses data from a bootstrap with another token than the first host with data', () => {
    const other = w.but(w.waitingHost, { bootstrapMarker: bootstrapMarker(withToken(w.desired, 'x')) })
    const { plan } = planned(w.observedState(w.hostsOf(waiting, other, marked)))
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)[1]).toEqual(
      finding('data-of-other-bootstrap', w.names[1]!, 'initial-cluster-token=x'),
    )
  })

  it('does not change the advice for a given token that differs from the marker file', () => {
    const { plan } = planned(
      w.observedState(w.hostsOf(waiting, waiting, marked)),
      withToken(w.desired, 'other'),
    )
    expect(findingsOf(plan)[0]).toEqual(advice('data-of-other-bootstrap', w.names[0]!, 'cluster-token'))
  })
})

describe('cluster-token on an existing cluster', () => {
  const observed = changed({
    0: token('--initial-cluster-token=one'),
    1: token('--initial-cluster-token=two'),
  })

  it.each(['', 'etcd-cluster-0', 'another'])('causes no change if it is %j', (asked) =>
    expect(planned(observed, withToken(w.desired, asked)).plan).toMatchObject({ kind: 'ready', stages: [] }),
  )

  it('stays unchanged in each unit that is rewritten for another reason', () => {
    const more = withArgs(leftOut, [anotherArgument('200')])
    const { plan, target: desired } = planned(observed, more)
    expect(planKind(plan)).toBe('change')
    expect(tokensOf(desired)).toEqual(['one', 'two', 'etcd-cluster-0'])
    for (const { diff } of readyOf(plan).files ?? [])
      expect(diff.join('\n')).not.toMatch(/^[-+].*cluster-token/m)
  })

  it('is copied from the other members for a missing unit, and omitted if no member has one', () => {
    const gone: Change = (host) => ({ service: { ...host.service, unit: undefined }, process: undefined })
    const without: Change = (host) => ({
      ...token('')(host),
      process: undefined,
    })
    expect(tokensOf(planned(changed({ 2: gone })).target)).toEqual(Array(3).fill('etcd-cluster-0'))
    const { target: desired } = planned(changed({ 0: without, 1: without, 2: without }))
    expect(tokensOf(desired)).toEqual([undefined, undefined, undefined])
  })

  it('comes from the running process if a member has no unit', () => {
    const gone: Change = (host) => ({ service: { ...host.service, unit: undefined } })
    expect(tokensOf(planned(changed({ 0: gone, 1: gone, 2: gone })).target)).toEqual(
      Array(3).fill('etcd-cluster-0'),
    )
  })

  it('takes the given value once the unit is rewritten', () => {
    const { target: desired } = planned(
      observed,
      withArgs(withToken(w.desired, 'given'), [anotherArgument('200')]),
    )
    expect(tokensOf(desired)).toEqual(['given', 'given', 'given'])
  })
})

describe('a tuning value that was a default in an earlier release of this action', () => {
  const table = (before: readonly string[]) => [
    { name: 'snapshot-count', value: '99', formerDefaults: before },
  ]
  const countIn = (
    host: Change,
    args: readonly EtcdFlag[],
    before: readonly string[],
  ): string | undefined => {
    const observed = changed({ 0: host })
    const desired = withRetainedFlags(withArgs(leftOut, args), leftOut, observed, table(before))
    return desired.etcd.retainedFlags
      ?.find(({ member }) => member === w.names[0])
      ?.flags.find(({ name }) => name === 'snapshot-count')?.value
  }
  const count = (value: string): Change => unit('--snapshot-count=50000', `--snapshot-count=${value}`)
  const asIs: Change = (host: HostObserved) => host

  it.each<[string, Change, readonly string[], string | undefined]>([
    ['is kept', asIs, ['50000'], '50000'],
    ['is kept after the default changed twice', asIs, ['10000', '50000'], '50000'],
    ['is reset if it was set by hand', count('7'), ['50000'], undefined],
    ['is reset if it never was a default', asIs, [], undefined],
  ])('%s', (_, host, before, kept) => expect(countIn(host, [], before)).toBe(kept))

  it('is not kept if etcd-args sets the flag', () => {
    const args = [{ name: 'snapshot-count', value: '50000' }]
    const desired = withRetainedFlags(
      withArgs(leftOut, args),
      withArgs(leftOut, args),
      changed({}),
      table(['50000']),
    )
    expect(desired.etcd.retainedFlags?.flatMap(({ flags }) => flags.map(({ name }) => name))).not.toContain(
      'snapshot-count',
    )
  })

  it('appears in the flags of the member that keeps it', () => {
    const [first, second] = w.members
    const kept = [{ member: first!.name, flags: [{ name: 'snapshot-count', value: '10000' }] }]
    const desired = { ...w.desired, etcd: { ...w.desired.etcd, retainedFlags: kept } }
    const flag = (member = first!) =>
      memberFlags(desired, member).find(({ name }) => name === 'snapshot-count')
    expect(flag()?.value).toBe('10000')
    expect(flag(second)?.value).toBe('50000')
  })
})
