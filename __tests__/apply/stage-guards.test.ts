import { describe, expect, it } from 'vitest'
import { applyStages, removeAbandonedFiles } from '../../src/apply/apply-stages.js'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import type { Stage } from '../../src/plan/stage.js'
import { type Situation, situation } from '../plan/adopted/plain-cluster.js'
import * as w from '../plan/fixtures.js'
import { ACTIVE, ALL, answering, onAll, scriptedHosts } from './scripted-hosts.fixture.js'
import { restoring } from './stages/restore.fixture.js'

describe('the files of an abandoned run', () => {
  it.each<[string, Partial<HostObserved>, Partial<HostObserved>, readonly string[]]>([
    ['are not looked for on clean hosts', {}, {}, []],
    [
      'are deleted only on the host that has them',
      { hasLeftoverFiles: true },
      {},
      ['1 remove the files staged for the member', '1 delete the temporary files of an earlier run'],
    ],
    [
      'include the new data of a restore that never began',
      { hasNewData: true },
      {},
      ['1 delete the new data of an abandoned restore', ...onAll('record the snapshot in use')],
    ],
    [
      'do not include new data while any host records a restore',
      { hasNewData: true },
      { restoring: true },
      [],
    ],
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
  const observed = w.observedState(
    w.hostsOf(w.butService(w.runningHost, { notedDependents: ['kubelet.service'] })),
  )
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
      fileProvider: { ...context.fileProvider, certificateFor },
    })
    await expect(applying).rejects.toThrow('etcd rejects its new certificate')
    expect(ran(/^write/)).toEqual([])
  })
})

describe('a private key', () => {
  const pair = { certificatePem: 'pem', privateKeyPem: () => 'SECRET' }
  const plain = situation({ tls: 'only' })

  it.each<[Stage['kind'], object, Situation]>([
    ['prepare', { act: 'place-certificates' }, [w.desired, w.freshState]],
    ['staging', { parts: ['certificate'] }, [w.desired, w.convergedState]],
    ['tls-files', {}, plain],
  ])(
    'is sent only on stdin by the step %s, to a file with mode 600',
    async (kind, item, [desired, observed]) => {
      const { context, calls } = scriptedHosts([])
      await applyStages('deploy', [{ kind, items: [{ ...ALL[1]!, ...item }] } as Stage], {
        ...context,
        desired,
        observed,
        credentials: [],
        fileProvider: { ...context.fileProvider, certificateFor: async () => pair, issue: async () => pair },
      })
      const { args } = calls.find(
        ({ what, stdin }) => what.startsWith('write') && String(stdin).includes('SECRET'),
      )!
      expect(args[args.findIndex((arg) => /key[^/]*$/.test(arg)) + 1]).toBe('600')
      expect(JSON.stringify(calls.map((call) => [call.what, call.args]))).not.toContain('SECRET')
    },
  )
})

it('a password is sent only on stdin, after the marker that makes the next run test the logins', async () => {
  const user = {
    ...ALL[0]!,
    user: 'app',
    account: 'password',
    grants: [],
    revokes: [],
    gains: [],
    loses: [],
  } as const
  const stages: readonly Stage[] = [{ kind: 'users', items: [user] }]
  const { context, calls, ran } = scriptedHosts([], [...stages, { kind: 'logins', items: ALL }])
  const applying = applyStages('deploy', stages, {
    ...context,
    observed: { ...context.observed, users: { isOn: true } as never },
    credentials: [{ user: { name: 'app' } as never, password: () => 'SECRET' }],
  })
  await expect(applying).rejects.toThrow('it did not run')
  expect(ran().slice(-2)).toEqual(['1 write /var/lib/etcd-deploy/etcd/users', '1 change the users'])
  expect(calls.at(-1)!.stdin).toContain(btoa('SECRET\n'))
  expect(JSON.stringify(calls.map(({ args }) => args))).not.toContain('SECRET')
})

it.each([
  ['finished', 'confirmed', []],
  ['rolled back', 'reverted', [w.names[1]]],
])('the data move of an earlier run is reported as %s', async (_, stdout, expected) => {
  const { context, ran } = scriptedHosts([
    answering(/the move of the data/, { stdout }),
    answering(/inspect/, ACTIVE),
  ])
  const rolledBack: string[] = []
  await applyStages('deploy', [{ kind: 'revert-leftovers', items: [ALL[1]!] }], {
    ...context,
    observed: w.observedState(w.hostsOf(w.runningHost, w.but(w.runningHost, { isMovingData: true }))),
    record: { ...context.record, rolledBack: (members) => void rolledBack.push(...members) },
    credentials: [],
  })
  expect([ran()[0], rolledBack]).toEqual(['2 finish or roll back the move of the data', expected])
})

it('a restore checks the flags on every host before it builds any data', async () => {
  const { context, ran } = restoring(answering(/^3 .*read its flags/))
  const stages = ['restore-prepare', 'restore-build'].map((kind) => ({ kind, items: ALL }) as Stage)
  await expect(applyStages('restore', stages, context)).rejects.toThrow('rejects the flags')
  expect(ran(/build/)).toEqual([])
})
