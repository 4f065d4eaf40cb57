import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult, shownLog, type StartOptions } from '../../../lab/runner.js'
import { resetHosts } from './lab.js'
import { type DeployPaths, hostState } from './host-state.js'

export { shownLog }

/** Creates a tool cache directory, so that only the first run of a test file downloads an archive. */
export const makeToolCache = async (): Promise<{
  readonly options: StartOptions
  readonly remove: () => Promise<void>
}> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-cache-'))
  return {
    options: { env: { RUNNER_TOOL_CACHE: dir } },
    remove: () => rm(dir, { recursive: true, force: true }),
  }
}

/** Checks that a run succeeded, and shows its log if it did not. */
export const succeeded = (result: RunResult): RunResult => {
  const end = { exitCode: result.exitCode, failure: result.outputs['failure'] }
  expect(end, `${end.failure}\n${shownLog(result)}`).toEqual({ exitCode: 0, failure: '' })
  return result
}

/** Checks that a run succeeded and found the cluster healthy. */
export const passed = (result: RunResult): void => {
  expect(succeeded(result).outputs['healthy']).toBe('true')
}

export interface Shape {
  readonly lab: Lab
  readonly hosts: readonly number[]
  readonly inputs: Readonly<Record<string, string>>
  readonly options: StartOptions
  readonly places?: DeployPaths
  /** `false` if the test has already prepared the hosts. */
  readonly reset?: false
}

/** Deploys twice to blank hosts, and returns the first run. The second must change nothing. */
export const deployTwice = async (shape: Shape): Promise<RunResult> => {
  const { lab, hosts, inputs, options, places, reset } = shape
  if (reset !== false) await resetHosts(lab, hosts)
  const first = await run(inputs, options)
  passed(first)
  expect(first.outputs['changed']).toBe('true')
  await settled(shape, await hostState(lab, hosts, places))
  return first
}

/** A further run with the same inputs finds nothing to do, and leaves files and processes as they are. */
export const settled = async (
  { lab, hosts, inputs, options, places }: Shape,
  before: readonly string[],
): Promise<void> => {
  const again = await run({ ...inputs, 'commit-probe': '0' }, options)
  passed(again)
  expect(again.outputs['changed']).toBe('false')
  expect(await hostState(lab, hosts, places)).toEqual(before)
}

export interface EtcdctlAt {
  readonly binDir?: string
  readonly caDir?: string
  readonly url: string
}

/** etcdctl as an operator would call it on the host, over TLS with the member's own certificate. */
export const etcdctl = ({
  binDir = '/opt/kube/bin',
  caDir = '/etc/kubernetes/ssl',
  url,
}: EtcdctlAt): string =>
  `ETCDCTL_API=3 ${binDir}/etcdctl --endpoints=${url} --cacert=${caDir}/ca.pem --cert=${caDir}/etcd.pem --key=${caDir}/etcd-key.pem`

/** The command line of a host's etcd, as it runs. */
export const runningArgv = async (lab: Lab, host: number): Promise<readonly string[]> =>
  (await lab.on(host, "tr '\\0' '\\n' </proc/$(pidof etcd)/cmdline")).trim().split('\n')
