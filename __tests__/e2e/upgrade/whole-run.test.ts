import { describe, expect, test } from 'vitest'
import { mirrorDigests } from '../../../lab/lab.js'
import { type RunResult, start } from '../../../lab/runner.js'
import type { PlanDocument } from '../../../src/report/json.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { passed, shownLog } from '../support/shape.js'

const BEFORE = '3.5.16'
const THREE = [1, 2, 3]
const OTHER_PORT = { 'peer-port': '2390' }

let cluster: RunningCluster

type Inputs = Readonly<Record<string, string>>

/** Three members with their data in `directory`. */
const inputsWithDataIn = (directory: string, more: Inputs = {}): Inputs => ({
  hosts: cluster.lab.hosts
    .slice(0, 3)
    .map(({ address }) => address)
    .join('\n'),
  'data-dir': directory,
  'move-data': 'true',
  'allow-downtime': 'true',
  'archive-sha256': mirrorDigests(cluster.lab),
  ...more,
})

const plan = async (inputs: Inputs): Promise<RunResult> => {
  const result = await cluster.go(VERSION, { ...inputs, operation: 'plan' })
  expect(result.exitCode, shownLog(result)).toBe(0)
  return result
}

const approval = ({ outputs }: RunResult): Inputs => ({ 'expect-plan': outputs['plan-digest']! })

/** Returns the main stage of each step. */
const stepsOf = ({ outputs }: RunResult): readonly string[] => {
  const document = JSON.parse(outputs['plan']!) as PlanDocument
  return (document.steps ?? [document]).flatMap(({ stages }) =>
    stages.map(({ kind }) => kind).filter((kind) => ['relocate', 'join', 'remove', 'roll'].includes(kind)),
  )
}

/** Returns the program and the arguments of the etcd on each host. */
const running = (): Promise<readonly string[]> =>
  Promise.all(
    THREE.map((host) => cluster.lab.on(host, 'cd /proc/$(pidof etcd) && readlink exe && xargs -0 <cmdline')),
  )

/**
 * Grows the cluster to three members with the new release and then applies `more`, unless it already has
 * three.
 */
const beThree = async (more?: Inputs): Promise<void> => {
  if ((await cluster.lab.on(3, 'pidof etcd || true')).trim() !== '') return
  passed(await cluster.go(VERSION, inputsWithDataIn('/srv/a')))
  if (more) passed(await cluster.go(VERSION, inputsWithDataIn('/srv/a', more)))
}

describe('one run that grows a single member to three, upgrades it and moves its data', () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(1, BEFORE)
    return () => cluster.leave()
  })

  test.each(['plan', 'deploy'])(
    '%s refuses a release that the mirror lacks, before any change',
    async (operation) => {
      const before = await cluster.starts()
      const { exitCode, outputs } = await cluster.go(
        VERSION,
        inputsWithDataIn('/srv/a', { operation, version: '3.5.31' }),
      )
      expect(exitCode).toBe(1)
      expect(outputs['failure']).toMatch(/3\.5\.31.*404/s)
      expect(outputs['changed']).toBe('false')
      expect(await cluster.starts()).toEqual(before)
      for (const host of THREE)
        expect(await cluster.lab.on(host, 'test -e /srv/a || echo absent')).toBe('absent\n')
    },
  )

  test('is planned in full, approved by one digest, and applied in full', async () => {
    const planned = await plan(inputsWithDataIn('/srv/a'))
    expect(stepsOf(planned)).toEqual(['relocate', 'join', 'roll'])
    expect(planned.log).toContain(`Restarts in all 3 steps: ${cluster.name(1)} (2 times), `)
    expect(planned.outputs['plan-markdown']).toContain('#### Step 3: upgrade')
    const done = await cluster.go(VERSION, inputsWithDataIn('/srv/a', approval(planned)))
    passed(done)
    expect(done.outputs).toMatchObject({ version: VERSION, plan: planned.outputs['plan'] })
    for (const process of await running()) {
      expect(process).toContain(`/v${VERSION}-`)
      expect(process).toContain('--data-dir=/srv/a ')
    }
    expect((await plan(inputsWithDataIn('/srv/a'))).outputs['plan-kind']).toBe('none')
  })

  test('is completed by the next run after a kill between two steps', async () => {
    await beThree()
    const inputs = inputsWithDataIn('/srv/b', OTHER_PORT)
    const planned = await plan(inputs)
    expect(stepsOf(planned)).toEqual(['relocate', 'roll'])
    const approved = await cluster.inputs(VERSION, { ...inputs, ...approval(planned) })
    const killed = await start(approved, { ...cluster.options, post: false })
    await killed.sees('continuing as planned')
    killed.signal('SIGKILL')
    await killed.done
    const next = await cluster.go(VERSION, inputs)
    passed(next)
    expect(stepsOf(next)).toEqual(['roll'])
    for (const process of await running()) expect(process).toMatch(/--listen-peer-urls=\S+:2390 /)
  })

  test('stops before a step that is no longer the approved one, and shows the difference', async () => {
    await beThree(OTHER_PORT)
    const inputs = inputsWithDataIn('/srv/c', { ...OTHER_PORT, version: BEFORE })
    const approved = await cluster.inputs(VERSION, { ...inputs, ...approval(await plan(inputs)) })
    const started = await start(approved, cluster.options)
    await started.sees('plan digest')
    await cluster.lab.on(2, 'chmod 644 /etc/kubernetes/ssl/etcd-key.pem')
    const { failure } = failed(await started.done)
    expect(failure).toContain('not in the plan')
    expect(failure).toMatch(new RegExp(`${cluster.lab.hosts[1]!.address}: .*etcd-key.pem has mode 0644`))
    for (const process of await running()) {
      expect(process).toContain(`/v${VERSION}-`)
      expect(process).toContain('--data-dir=/srv/c ')
    }
  })

  test('shrinks to one again in the run that moves its data', async () => {
    await beThree(OTHER_PORT)
    const [stays, ...others] = cluster.lab.hosts.slice(0, 3).map(({ address }) => address)
    const hosts = [stays, ...others.map((address) => `${address} leave`)].join('\n')
    const inputs = inputsWithDataIn('/srv/d', { ...OTHER_PORT, hosts })
    const done = await cluster.go(VERSION, { ...inputs, ...approval(await plan(inputs)) })
    passed(done)
    expect(stepsOf(done)).toEqual(['relocate', 'remove'])
    expect(JSON.parse(done.outputs['members']!)).toHaveLength(1)
  })
})
