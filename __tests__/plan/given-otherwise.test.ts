import { describe, expect, it } from 'vitest'
import type { EnvironmentRow } from '../../src/cluster/facts/service.js'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import { memberFlags } from '../../src/etcd/flags/flags.js'
import { variableForFlag } from '../../src/etcd/settings/environment.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { planKind } from '../../src/plan/plan-kind.js'
import { actsOf, findingsOf, shortly } from './acts.js'
import { changed, planOf } from './change/fixtures.js'
import { finding } from './findings.js'
import * as w from './fixtures.js'

const UNIT = '/etc/systemd/system/etcd.service'
const second = w.members[1]!

/** The second host, with a hand-written unit that sets everything by variables. `others` overrides values. */
const byVariables =
  (others: Readonly<Record<string, string>> = {}, flags: readonly string[] = []) =>
  (host: HostObserved): Partial<HostObserved> => {
    const settings = {
      ...Object.fromEntries(memberFlags(w.desired, second).map(({ name, value }) => [name, value])),
      ...others,
    }
    const texts = Object.entries(settings).map(([flag, value]) => `${variableForFlag(flag)}=${value}`)
    const text = [
      '[Service]',
      'User=etcd',
      ...texts.map((one) => `Environment="${one}"`),
      'ExecStart=/opt/kube/bin/etcd',
    ]
    const rows = (more: Pick<EnvironmentRow, 'kind' | 'file' | 'by'>): readonly EnvironmentRow[] =>
      texts.map((one, line) => ({
        ...more,
        line,
        text: more.kind === 'unit' ? `"${one}"` : one,
        hidden: false,
      }))
    return {
      service: { ...host.service, unit: w.publicFile([...text, ''].join('\n')) },
      process: { ...host.process!, argv: ['/opt/kube/bin/etcd', ...flags] },
      environment: {
        given: rows({ kind: 'unit', file: UNIT, by: UNIT }),
        process: rows({ kind: 'process' }),
      },
    }
  }

describe('a member that is configured by environment variables', () => {
  it('is accepted, and gets a unit with the equivalent flags', () => {
    const plan = planOf(changed({ 1: byVariables() }))
    expect(findingsOf(plan)).toEqual([])
    expect(actsOf(plan).map(shortly)).toEqual([`staging ${second.name}`, `roll ${second.name} unit`])
  })

  it.each([
    ['data-dir', '/data', ['/var/lib/etcd', '(data-dir)']],
    ['wal-dir', '/wal', ['none', '(wal-dir)']],
    ['name', 'old', [second.name, 'name=']],
  ])('is refused if it runs with another %s', (flag, value, facts) => {
    const plan = planOf(changed({ 1: byVariables({ [flag]: value }) }))
    expect(findingsOf(plan)).toContainEqual(
      finding('identity-flag-differs', second.name, `--${flag}=${value}`, ...facts),
    )
  })

  it('is refused if it uses --config-file, whatever other flags it has', () => {
    const flags = memberFlags(w.desired, second).map(({ name, value }) => `--${name}=${value}`)
    const plan = planOf(changed({ 1: byVariables({}, [...flags, '--config-file=/etc/etcd.yml']) }))
    expect(findingsOf(plan)).toContainEqual(finding('config-file', second.name, '/etc/etcd.yml'))
  })
})

it('a bootstrap is refused if a unit without data sets the same directories by variables', () => {
  const lost = (host: HostObserved): HostObserved => ({
    ...host,
    ...byVariables()(host),
    process: undefined,
    hasMemberData: false,
  })
  const ready = w.observedState(w.hostsOf(w.bareHost, (member) => lost(w.runningHost(member)), w.bareHost))
  const plan = makePlan(w.desired, ready, { now: w.now })
  expect(planKind(plan)).toBe('blocked')
  expect(findingsOf(plan)).toContainEqual(finding('other-etcd', second.name, 'etcd.service', '/var/lib/etcd'))
})
