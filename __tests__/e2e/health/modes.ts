/** Runs every kind of health check on one cluster. */
import { delimiter } from 'node:path'
import { fetchBinaries } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import type { RunningCluster } from '../support/running-cluster.js'
import { waitForClusterVersion } from '../support/cluster-version.js'
import { endpointInputs } from '../support/endpoints.js'
import { addHealthLogin } from '../support/example-settings.js'
import { reportOf } from '../support/findings.js'
import { OLD, VERSION } from '../support/lab.js'
import { shownLog } from '../support/shape.js'

export const MODES = ['root', 'status', 'withoutRoot', 'endpoints', 'diagnose'] as const
export type Mode = (typeof MODES)[number]

export interface Reported {
  readonly kind: string
  readonly severity: string
  /** A member's name, also with `endpoints`. Empty for the whole cluster. */
  readonly member: string
  readonly message: string
}

export interface Checked {
  readonly mode: Mode
  readonly result: RunResult
  readonly findings: readonly Reported[]
  readonly unchecked: readonly string[]
}

export type Check = (mode: Mode, more?: Readonly<Record<string, string>>) => Promise<Checked>

/** Creates the logins that the modes need. No check gets the CA's key or the inputs of the deploy. */
export const prepareChecks = async (cluster: RunningCluster, version: string): Promise<Check> => {
  const { lab, hosts, addresses } = cluster
  await addHealthLogin(lab, hosts)
  await waitForClusterVersion(cluster)
  const ssh = { ...(await lab.inputs(hosts, '')), 'ca-cert': '', 'ca-key': '', 'download-base-url': '' }
  const health = { operation: 'health', 'health-timeout': '3s' }
  const inputs = {
    root: { ...ssh, ...health },
    status: { ...ssh, operation: 'status' },
    withoutRoot: { ...ssh, ...health, 'ssh-user': 'etcd-health' },
    endpoints: { ...(await endpointInputs(cluster, version)), ...health },
    diagnose: { ...ssh, operation: 'diagnose' },
  }
  // One table must hold for every etcdctl on the runner, so one release is checked with the oldest.
  const path = [fetchBinaries(version === VERSION ? OLD : version), process.env['PATH']].join(delimiter)
  const options = { ...cluster.options, env: { ...cluster.options.env, PATH: path }, post: false }
  const names = new Map(hosts.map((host) => [`https://${addresses[host - 1]}:2379`, cluster.name(host)]))
  return async (mode, more) => {
    const result = await run({ ...inputs[mode], ...more }, options)
    if (process.env['E2E_SAY']) console.log(`${mode}:\n${shownLog(result)}`)
    const findings = JSON.parse(result.outputs['findings']!) as readonly Reported[]
    return {
      mode,
      result,
      findings: findings.map((found) => ({ ...found, member: names.get(found.member) ?? found.member })),
      unchecked: (reportOf(result).verdict?.unchecked ?? []).map(({ kind }) => kind),
    }
  }
}
