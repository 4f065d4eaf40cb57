import { describe, expect, it } from 'vitest'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Stage } from '../../../src/plan/stage.js'
import { healthBaselineWarnings, withHostNotices } from '../../../src/plan/warnings/host-notices.js'
import { readyOf } from '../acts.js'
import { running, service } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'

describe("a host's health from before a restart, saved by an interrupted run,", () => {
  const healthBaselineFile = '/var/lib/etcd-deploy/etcd/health-before'
  const plain = running('3.6.13', '3.6.13', '3.6.13')
  const host = plain.hosts[1]!
  const marked = {
    ...plain,
    hosts: plain.hosts.with(1, { ...host, ...service({ healthBaselineFile })(host) }),
  }
  const planFor = (observed: Observed) =>
    readyOf(withHostNotices(makePlan(w.desired, observed, { now: w.now }), w.desired, observed))

  it('adds a warning to an upgrade, and does not change its digest', () => {
    const [before, after] = [planFor(plain), planFor(marked)]
    expect(after.warnings).toEqual([
      ...(before.warnings ?? []),
      mentioning(host.member, `rm ${healthBaselineFile}`),
    ])
    expect(digestFor(after, w.desired)).toBe(digestFor(before, w.desired))
  })

  it.each([
    ['restart', 1],
    ['reboot', 1],
    ['finish-turns', 1],
    ['relocate', 1],
    ['roll remove', 1],
    ['remove roll', 0],
    ['join roll', 0],
    ['certificates defragment start', 0],
  ])('causes, in a plan with the steps "%s", %i warnings', (kinds, count) => {
    const stages = kinds
      .split(' ')
      .map((kind) => ({ kind, items: [{ member: host.member, reason: '' }] }) as Stage)
    expect(healthBaselineWarnings(stages, marked.hosts)).toHaveLength(count)
  })
})
