/** Runs release 1.3.0 and the current action on the same hosts. */
import { afterAll, beforeAll, expect } from 'vitest'
import { type Lab, mirrorDigests } from '../../../lab/lab.js'
import { run, type RunResult, type StartOptions } from '../../../lab/runner.js'
import { hostState } from '../support/host-state.js'
import { e2eLab, resetHosts } from '../support/lab.js'
import { olderAction } from '../support/older-action.js'
import { makeToolCache, passed, shownLog, succeeded } from '../support/shape.js'

export type Inputs = Readonly<Record<string, string>>

/** The etcd release that clusters start with. They are upgraded to `VERSION`. */
export const INITIAL_VERSION = '3.5.16'

export const THREE = [1, 2, 3]

export interface Releases {
  readonly lab: Lab
  /** The options that start each release. They share a tool cache. */
  readonly released: StartOptions & { readonly dist: string }
  readonly current: StartOptions
}

/** Sets up both releases for the tests of a file. The result has its fields once the tests run. */
export const useReleases = (): Releases => {
  const releases = {}
  const cleanUps: (() => Promise<void>)[] = []
  beforeAll(async () => {
    const [action, cache] = [await olderAction('1.3.0'), await makeToolCache()]
    cleanUps.push(action.remove, cache.remove)
    Object.assign(releases, {
      lab: await e2eLab(),
      released: { ...cache.options, ...action.options },
      current: cache.options,
    } satisfies Releases)
  })
  afterAll(() => Promise.all(cleanUps.map((cleanUp) => cleanUp())))
  return releases as Releases
}

/** Resets the hosts, and returns the inputs for a new cluster on them. */
export const newClusterInputs = async (lab: Lab, hosts: readonly number[]): Promise<Inputs> => {
  await resetHosts(lab)
  return { ...(await lab.inputs(hosts, INITIAL_VERSION)), 'archive-sha256': mirrorDigests(lab), soak: '0s' }
}

/** Runs 1.3.0, which must succeed. */
export const runReleased = async ({ released }: Releases, inputs: Inputs): Promise<RunResult> =>
  succeeded(await run(inputs, released))

/** Checks that the current action plans nothing, and that its deploy changes no file and no process. */
export const expectNothingToDo = async (
  { lab, current }: Releases,
  hosts: readonly number[],
  inputs: Inputs,
): Promise<void> => {
  const state = () => hostState(lab, hosts, { service: inputs['service-name'] ?? 'etcd' })
  const before = await state()
  expect(before).toEqual(hosts.map(() => expect.stringContaining('ActiveState=active')))

  // Without `version`, a new default release must not reach a running cluster.
  const plan = succeeded(await run({ ...inputs, operation: 'plan', version: '' }, current))
  expect(plan.outputs['plan-kind'], shownLog(plan)).toBe('none')
  const deploy = await run(inputs, current)
  passed(deploy)
  expect(deploy.outputs['changed'], shownLog(deploy)).toBe('false')
  expect(await state()).toEqual(before)
}
