import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stringify } from 'yaml'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { NEW_CLUSTER } from '../../../src/init/survey.js'
import { textOf } from '../../docs/pages.js'
import { TOKEN } from '../../forge/github-server.js'
import type { Context } from '../../workflows/workflow.js'
import { clientCertificate } from './openssl.js'

/** The settings of a repository that uses the examples on these hosts, plus what only the lab needs. */
export interface ExampleSettings {
  readonly vars: Readonly<Record<string, string>>
  readonly secrets: Readonly<Record<string, string>>
  /** The cluster's inputs in etcd-clusters.yml, with the lab's mirror. */
  readonly described: Readonly<Record<string, string>>
}

export const exampleSettings = async (
  lab: Lab,
  hosts: readonly number[],
  version: string,
): Promise<ExampleSettings> => {
  const inputs = await lab.inputs(hosts, version)
  const of = (name: string): string => inputs[name] ?? ''
  const client = await clientCertificate(lab)
  const endpoints = hosts.map((host) => `https://${lab.hosts[host - 1]!.address}:2379`)
  return {
    vars: { ETCD_ENDPOINTS: endpoints.join(', ') },
    secrets: {
      SSH_PRIVATE_KEY: of('ssh-private-key'),
      HEALTH_SSH_PRIVATE_KEY: of('ssh-private-key'),
      CA_KEY: of('ca-key'),
      CLIENT_CERT: client['client-cert']!,
      CLIENT_KEY: client['client-key']!,
    },
    described: {
      ...NEW_CLUSTER,
      hosts: of('hosts'),
      version,
      'ssh-known-hosts': of('ssh-known-hosts'),
      'ca-cert': of('ca-cert'),
      'download-base-url': of('download-base-url'),
      'archive-sha256': of('archive-sha256'),
      soak: '1s',
    },
  }
}

/** Returns etcd-clusters.yml with one cluster that has these settings. */
export const clustersText = ({ described }: ExampleSettings, cluster = 'production'): string =>
  stringify({ clusters: { [cluster]: described } })

/** Runs the action with the inputs of an example's step, and a cluster file that describes their cluster. */
export const runDescribed = async (
  settings: ExampleSettings,
  inputs: Readonly<Record<string, string>>,
  options?: Parameters<typeof run>[1],
): Promise<RunResult> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-example-'))
  const config = join(dir, 'etcd-clusters.yml')
  await writeFile(config, clustersText(settings, inputs['cluster']))
  return run({ ...inputs, config }, options).finally(() => rm(dir, { recursive: true }))
}

/** Creates the user etcd-health with the commands in docs/least-privilege.md, for the lab's key. */
export const addHealthLogin = async (lab: Lab, hosts: readonly number[]): Promise<void> => {
  const [, commands = ''] = /^KEY=.*\n([^`]+)```/m.exec(textOf('docs/least-privilege.md')) ?? []
  for (const host of hosts)
    await lab.on(host, `set -e; KEY=$(head -n 1 /root/.ssh/authorized_keys)\n${commands}`)
}

/** The settings by the names that expressions use. */
export const contextOf = ({ vars, secrets }: ExampleSettings): Context => ({
  ...named('vars', vars),
  ...named('secrets', secrets),
  'github.token': TOKEN,
})

const named = (root: string, values: Readonly<Record<string, string>>): Context =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [`${root}.${name}`, value]))
