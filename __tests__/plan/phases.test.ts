import { describe, expect, test } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import { remedyKindOf } from '../../src/plan/finding-kind.js'
import { makePlan, planRun } from '../../src/plan/make-plan.js'
import { targetFor } from '../../src/plan/phases/parts.js'
import { membersIn } from '../../src/plan/stage.js'
import { planJson } from '../../src/report/json.js'
import { memberAt } from '../pki/members.js'
import { blockedOf, readyOf } from './acts.js'
import { options, planOf, situation } from './adopted/plain-cluster.js'
import * as w from './fixtures.js'

describe('the intermediate target of one step of a multi-step run', () => {
  const [one, two, three] = w.members
  const request: Desired = {
    ...w.desired,
    members: [one!, two!, memberAt('10.0.0.4')],
    leaving: [three!],
    prune: true,
    release: { ...w.desired.release, version: '9.9.9' },
    layout: { ...w.desired.layout, dataDir: '/srv/new' },
    moveData: true,
  }
  const statuses = w.names.map((member) => ({
    member,
    version: '3.5.30',
    storageVersion: '',
    isLeader: false,
  }))
  const observed = w.observedState([...w.convergedState.hosts, w.bareHost(request.members[2]!)], {
    cluster: { ...w.cluster, statuses },
  })
  const current = { ...w.desired, release: { ...w.desired.release, version: '3.5.30' } }

  test('keeps the current value of everything that the step does not change', () =>
    expect(targetFor(() => false, request, observed)).toEqual(current))

  test.each([
    ['members', { members: request.members, leaving: request.leaving, prune: true }],
    ['release', { release: request.release }],
    ['directories', { layout: request.layout, moveData: true }],
  ] as const)('takes only the requested %s if the step changes that', (part, fields) =>
    expect(targetFor((one) => one === part, request, observed)).toEqual({ ...current, ...fields }),
  )
})

describe('the steps before layout: own is applied', () => {
  test('enable TLS without the release and flags that were requested in the same run', () => {
    const release = { ...w.desired.release, version: '3.5.33' }
    const etcd = { ...w.desired.etcd, args: [{ name: 'max-txn-ops', value: '256' }] }
    const { target } = planRun(...situation({ migrateLayout: true, tls: 'only', release, etcd }), options)
    expect(target).toMatchObject({ tlsStep: 'listen', release: { isRetained: true }, etcd: { args: [] } })
    expect(target.migrateLayout).toBeUndefined()
  })

  test('start a stopped member', () => {
    const [asked, seen] = situation({ migrateLayout: true }, { clients: 'https', peers: 'https' })
    const last = seen.hosts[2]!
    const service = { ...last.service, activeState: 'inactive', subState: 'dead', mainPid: 0 }
    const observed = {
      ...seen,
      hosts: seen.hosts.with(2, { ...last, process: undefined, listeners: [], service }),
      cluster: { ...seen.cluster!, statuses: seen.cluster!.statuses!.slice(0, 2) },
    }
    expect(membersIn(readyOf(makePlan(asked, observed, options)).stages, 'start')).toEqual([last.member])
  })
})

test('the JSON report says if a refusal is fixed by another run, by hand or by waiting', () => {
  const refusal = blockedOf(planOf({ migrateLayout: true }))
  expect(planJson(refusal).findings[0]).toMatchObject({ remedy: 'run', advice: { set: { layout: '' } } })
  expect(remedyKindOf({ kind: 'not-in-hosts' })).toBe('manual')
  expect(remedyKindOf({ kind: 'not-in-hosts', advice: { set: { prune: 'true' } } })).toBe('run')
  expect(remedyKindOf({ kind: 'host-shutting-down' })).toBe('wait')
})
