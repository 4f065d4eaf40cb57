import { describe, expect, it } from 'vitest'
import { makePlan } from '../../../src/plan/make-plan.js'
import { findingsOf, readyOf } from '../acts.js'
import { options, situation } from '../adopted/plain-cluster.js'
import { changed } from '../change/fixtures.js'
import { finding } from '../findings.js'
import * as w from '../fixtures.js'

const etcd = { ...w.desired.etcd, args: [{ name: 'heartbeat-interval', value: '500' }] }
const forAll = (...facts: string[]) => w.names.map((name) => finding('flag-value-rejected', name, ...facts))

describe("the check of flag values in this action's own layout", () => {
  it.each([
    ['a bootstrap', w.observedState(w.hostsOf(w.bareHost, w.bareHost, w.bareHost))],
    ['a restart', changed({})],
  ])("refuses %s with a flag that conflicts with etcd's default", (_, observed) =>
    expect(findingsOf(makePlan({ ...w.desired, etcd }, observed, options))).toEqual(
      forAll('=500', '1000 ms'),
    ),
  )

  it('takes the ETCD_* variables of each host into account', () => {
    const timeout = (ms: number) => () => ({
      environment: {
        given: [{ kind: 'manager' as const, text: `ETCD_ELECTION_TIMEOUT=${ms}`, hidden: false }],
        process: [],
      },
    })
    const observed = changed({ 0: timeout(2500), 1: timeout(2499), 2: timeout(5000) })
    expect(findingsOf(makePlan({ ...w.desired, etcd }, observed, options))).toEqual([
      finding('flag-value-rejected', w.names[1]!, '2499 ms', 'environment of systemd'),
    ])
  })
})

describe.each(['flags', 'variables', 'config file'] as const)(
  'the check of flag values for an adopted cluster with %s',
  (form) => {
    const planWith = (more: Record<string, string>) =>
      makePlan(...situation({ etcd }, { form, more }), options)

    it('refuses a flag that conflicts with an existing setting', () =>
      expect(findingsOf(planWith({ 'election-timeout': '2000' }))).toEqual(forAll('2000 ms')))

    it('accepts a flag that an existing setting allows', () =>
      expect(readyOf(planWith({ 'election-timeout': '5000' })).stages).not.toEqual([]))

    it('does not object to a value with which the members are running', () =>
      expect(readyOf(planWith({ 'election-timeout': '5000', 'log-level': 'custom' })).stages).not.toEqual([]))

    it('refuses an upgrade only if the new release rejects an existing value', () => {
      const { release } = w.desired
      const plan = makePlan(
        ...situation({ release }, { form, more: { 'v2-deprecation': 'not-yet' } }),
        options,
      )
      expect(findingsOf(plan).filter(({ kind }) => kind === 'flag-value-rejected')).toEqual(
        form === 'config file' ? [] : forAll('not-yet', 'removed'),
      )
    })
  },
)
