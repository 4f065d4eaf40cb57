import { expect, it, onTestFinished, vi } from 'vitest'
import type { Site } from '../../src/host/site.js'
import * as observation from '../../src/observe/observe.js'
import { type HealthCollector, requireHealthy } from '../../src/run/health/check.js'
import { lostQuorumAdvice } from '../../src/run/health/recovery-advice.js'
import { good, unhealthy } from '../cluster/answers.fixture.js'
import * as w from '../plan/fixtures.js'
import { healthRun } from './health-run.fixture.js'

const [one, two, three] = w.names as [string, string, string]

const adviceWith = (refusingHosts: readonly string[]) => {
  const { clusterId, members } = w.cluster
  const data = { member: one, of: { clusterId, memberId: members[0]!.id }, members }
  const offlineData = [{ ...data, last: { term: '3', index: '9' } }]
  const spy = vi.spyOn(observation, 'observe')
  spy.mockResolvedValue(w.observedState(w.hostsOf(w.waitingHost).slice(0, 1), { offlineData }))
  onTestFinished(() => spy.mockRestore())
  const run = healthRun({})
  run.progress.hostsDenyingLogin = refusingHosts
  const inputs = { ...run.inputs, desired: w.desired }
  return lostQuorumAdvice({ ...run, inputs }, [{ member: one }] as Site[], { what: 'not healthy' })
}

it('health advises gone-members after a quorum loss only if the missing hosts do not answer', async () => {
  expect((await adviceWith([])).each?.join()).toContain(`gone-members: ${two}, ${three}`)
  expect(await adviceWith([two])).toEqual({
    next: `restore the SSH login on ${two}, and run again: a host that answers may still have its data, so do not treat it as lost; see docs/lost-quorum.md`,
    nextRun: undefined,
  })
})

it.each([
  ['it is stopped', 0],
  ['most of its members are not running', 1],
])('health fails at once "because %s" if %i of three members run', async (reason, running) => {
  const endpoints = good.endpoints.map((answers, index) => ({
    ...unhealthy(answers, 'context deadline exceeded'),
    status: index < running ? answers.status : ({ ok: false, reason: 'connection refused' } as const),
  }))
  const collector: HealthCollector = {
    from: 'hosts',
    everyMs: 1,
    probe: () => Promise.resolve({ answers: { ...good, endpoints } }),
    readDetails: () => Promise.resolve({}),
    isStopped: () => Promise.resolve(true),
  }
  await expect(requireHealthy(healthRun({}), collector)).rejects.toMatchObject({
    facts: { what: `the cluster is not healthy, because ${reason}` },
  })
})
