import { describe, expect, it } from 'vitest'
import { applyStages, removeAbandonedFiles } from '../../src/apply/apply-stages.js'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import type { Stage } from '../../src/plan/stage.js'
import * as w from '../plan/fixtures.js'
import { ALL, answering, onAll, scriptedHosts } from './scripted-hosts.fixture.js'

describe('the files of an abandoned run', () => {
  it.each<[string, Partial<HostObserved>, Partial<HostObserved>, readonly string[]]>([
    ['are not looked for on clean hosts', {}, {}, []],
    [
      'are deleted only on the host that has them',
      { abandoned: true },
      {},
      ['1 remove the files staged for the member', '1 delete the temporary files of an earlier run'],
    ],
    [
      'include the new data of a restore that never began',
      { hasNewData: true },
      {},
      ['1 delete the new data of an abandoned restore', ...onAll('record the snapshot in use')],
    ],
    ['do not include new data while any host records a restore', { hasNewData: true }, { restoring: true }, []],
  ])('%s', async (_, first, second, calls) => {
    const { context, ran } = scriptedHosts([])
    const hosts = w.hostsOf(w.but(w.runningHost, first), w.but(w.runningHost, second), w.runningHost)
    await removeAbandonedFiles({ ...context, observed: w.observedState(hosts) })
    expect(ran()).toEqual(calls)
  })
})

it('a run fails if a dependent unit stays down on a host whose member it has started', async () => {
  const { context } = scriptedHosts([
    ({ args }) => (args.includes('kubelet.service') ? { stdout: 'kubelet.service\tfailed\n' } : undefined),
  ])
  const observed = w.observedState(w.hostsOf(w.butService(w.runningHost, { notedDependents: ['kubelet.service'] })))
  const stages: readonly Stage[] = [{ kind: 'resume', items: ALL.slice(0, 1) }]
  await expect(applyStages('deploy', stages, { ...context, observed, credentials: [] })).rejects.toThrow(
    'kubelet.service is failed',
  )
})

describe('a certificate that etcd rejects in a trial', () => {
  const REJECTS = answering(/^2 .*certificate/, { stderr: 'x509: certificate signed by unknown authority\n' })

  it.each<[Stage['kind'], object]>([
    ['prepare', { act: 'place-certificates' }],
    ['certificates', {}],
    ['staging', { parts: ['certificate'] }],
  ])('is never sent to its host by the step %s', async (kind, item) => {
    const { context, ran } = scriptedHosts([REJECTS])
    const certificateFor = () => Promise.resolve({ certificatePem: 'pem', privateKeyPem: () => 'key' })
    const applying = applyStages('deploy', [{ kind, items: [{ ...ALL[1]!, ...item }] } as Stage], {
      ...context,
      credentials: [],
      materials: { ...context.materials, certificateFor },
    })
    await expect(applying).rejects.toThrow('etcd rejects its new certificate')
    expect(ran(/^write/)).toEqual([])
  })
})
