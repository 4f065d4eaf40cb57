import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import type { Observed } from '../../src/cluster/observed.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { planKind } from '../../src/plan/plan-kind.js'
import { type Plan } from '../../src/plan/plan.js'
import { recordFacts } from '../../src/plan/record.js'
import { renderReportJson } from '../../src/report/json.js'
import { planLines } from '../../src/report/lines.js'
import type { Outcome } from '../../src/report/outcome.js'
import { renderOutputs } from '../../src/report/outputs.js'
import { renderSummary } from '../../src/report/summary.js'
import { readyOf } from './acts.js'
import { changed, planOf } from './change/fixtures.js'
import * as w from './fixtures.js'

const SECRET = 'hunter2'

/** Ways in which people keep a secret in the unit of a service. */
const UNITS: Readonly<Record<string, string>> = {
  'in a variable': `[Service]\nUser=etcd\nGroup=etcd\nEnvironment=PASSWORD=${SECRET}\nExecStart=/usr/bin/etcd --name=a\n`,
  'in a variable on a later line': `[Service]\nUser=etcd\nGroup=etcd\nEnvironment="A=1" \\\n  "B=${SECRET}"\nExecStart=/usr/bin/etcd\n`,
  'in a commented-out variable': `[Service]\nUser=etcd\nGroup=etcd\n#Environment=PASSWORD=${SECRET}\nExecStart=/usr/bin/etcd\n`,
  'in a variable with spaces around the =': `[Service]\nUser=etcd\nGroup=etcd\nEnvironment = PASSWORD=${SECRET}\nExecStart=/usr/bin/etcd\n`,
  'in a credential': `[Service]\nUser=etcd\nGroup=etcd\nSetCredential=pw:${SECRET}\nExecStart=/usr/bin/etcd\n`,
  'in another command': `[Service]\nUser=etcd\nGroup=etcd\nExecStartPre=/usr/bin/login -p ${SECRET}\nExecStart=/usr/bin/etcd\n`,
  'in a flag': `[Service]\nUser=etcd\nGroup=etcd\nExecStart=/usr/bin/etcd --discovery-password=${SECRET}\n`,
  'in a shell command': `[Service]\nUser=etcd\nGroup=etcd\nExecStart=/bin/sh -c 'PASSWORD=${SECRET} exec etcd'\n`,
  'in an argument of env': `[Service]\nUser=etcd\nGroup=etcd\nExecStart=/usr/bin/env PASSWORD=${SECRET} /usr/bin/etcd\n`,
}

const withUnit =
  (text: string) =>
  (host: HostObserved): Partial<HostObserved> => ({
    service: { ...host.service, unit: { mode: '644', owner: 'root', text } },
  })

const everything = (plan: Plan, observed: Observed): string => {
  const outcome: Outcome = {
    ...({
      operation: 'plan',
      healthy: false,
      changed: false,
      plan,
      timings: [],
      commitLatencies: [],
    } as const),
    recorded: recordFacts(w.desired, observed, w.now),
    warnings: (plan.kind === 'ready' && plan.warnings) || [],
    startedAt: '2026-01-01T00:00:00.000Z',
  }
  return [
    ...planLines(plan),
    ...Object.values(renderOutputs(outcome)),
    renderReportJson(outcome),
    renderSummary(outcome),
  ].join('\n')
}

it.each([
  `{"name": "a", "discovery-token": "${SECRET}"}`,
  `"data-dir": "/srv", "discovery-token": "${SECRET}",`,
  `data-dir: /srv\ndiscovery: https://x/${SECRET}`,
  `listen-client-urls: https://me:${SECRET}@10.0.0.1:2379`,
  `advertise-client-urls: "${SECRET}`,
])('a secret in the config file of another etcd does not appear in the recorded host data: %s', (lines) => {
  const config = { path: '/etc/etcd.yml', lines }
  const other = { pid: 9, unit: 'etcd-main.service', argv: ['etcd', '--config-file=/etc/etcd.yml'], config }
  const observed = changed({ 0: () => ({ otherRunningEtcds: [other] }) })
  const { hides, ...record } = recordFacts(w.desired, observed, w.now)
  expect(JSON.stringify(record)).not.toContain(SECRET)
  expect(hides).toBe(true)
})

describe.each(Object.entries(UNITS))('a secret in a hand-written unit, %s', (_, text) => {
  it('does not appear in any output of a bootstrap plan', () => {
    const marked = w.but(w.waitingHost, { bootstrapMarker: w.marker })
    const written = w.but(marked, withUnit(text)(w.waitingHost(w.members[1]!)))
    const hosts = w.hostsOf(marked, written, marked)
    const observed = w.observedState(hosts)
    const plan = makePlan(w.desired, observed, { now: w.now })
    expect(planKind(plan)).toBe('bootstrap')
    expect(everything(plan, observed)).toContain('its unit differs')
    expect(everything(plan, observed)).not.toContain(SECRET)
  })

  it('does not appear in any output of a change plan', () => {
    const observed = changed({ 1: withUnit(text) })
    const plan = planOf(observed)
    expect(planKind(plan)).toBe('change')
    expect(readyOf(plan).files).toHaveLength(1)
    expect(everything(plan, observed)).not.toContain(SECRET)
  })

  it('does not appear in any output of a blocked plan if a process runs with it', () => {
    const argv = ['/usr/bin/etcd', `--discovery-password=${SECRET}`, SECRET]
    const running = w.runningHost(w.members[1]!)
    const host = { ...running, ...withUnit(text)(running), process: { ...running.process!, argv } }
    const hosts = w.hostsOf(w.waitingHost, () => ({ ...host, bootstrapMarker: w.marker }), w.waitingHost)
    const observed = w.observedState(hosts)
    expect(everything(makePlan(w.desired, observed, { now: w.now }), observed)).not.toContain(SECRET)
  })
})
