import { execFile } from 'node:child_process'
import { mkdtemp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect } from 'vitest'
import { fetchBinaries, type Lab, mirrorDigests } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import type { Texts } from '../smoke/runs.js'
import { VERSION } from '../support/lab.js'
import { clientCertificate } from '../support/openssl.js'
import { succeeded } from '../support/shape.js'
import { expectDurable } from './disks.js'

/** The inputs that enable authentication, with a user for the certificate of the tests. */
export const AUTHENTICATION = { users: 'monitor: { root: true }', authentication: 'true' }

export type PowerCluster = Awaited<ReturnType<typeof powerCluster>>

/** Describes a cluster on blank hosts. Nothing is deployed yet. Its files are removed with the lab. */
export const powerCluster = async (lab: Lab, hosts: readonly number[], given: Texts = {}) => {
  const directory = await mkdtemp(join(lab.dir, 'client-'))
  const [certificate, key] = [join(directory, 'client.pem'), join(directory, 'client-key.pem')]
  const client = await clientCertificate(lab)
  await writeFile(certificate, client['client-cert']!)
  await writeFile(key, client['client-key']!)
  const program = join(fetchBinaries(VERSION), 'etcdctl')
  const address = (host: number): string => lab.hosts[host - 1]!.address
  let members = hosts
  let inputs: Texts = {
    ...(await lab.inputs(hosts, '3.5.16')),
    'archive-sha256': mirrorDigests(lab),
    'certificate-key': 'ecdsa-p256',
    'allow-downtime': 'true',
    soak: '0s',
    ...given,
  }
  let writes = 0

  const etcdctl = async (host: number, ...args: readonly string[]): Promise<string> => {
    const flags = [`--endpoints=https://${address(host)}:2379`, `--cacert=${lab.ca.certFile}`]
    const login = [`--cert=${certificate}`, `--key=${key}`, '--command-timeout=30s']
    return (await promisify(execFile)(program, [...flags, ...login, ...args])).stdout.trim()
  }
  const options = { env: { RUNNER_TOOL_CACHE: join(lab.dir, 'tool-cache') } }
  const inputsFor = (operation: string, more: Texts = {}): Texts => ({
    ...inputs,
    hosts: members.map(address).join('\n'),
    operation,
    ...more,
  })
  const go = async (operation: string, more?: Texts): Promise<RunResult> =>
    succeeded(await run(inputsFor(operation, more), options))
  /** Checks that each member serves, and has the last write or the given one. */
  const expectServing = async (value = String(writes)): Promise<void> => {
    for (const host of members)
      expect(await etcdctl(host, 'get', '--print-value-only', 'written'), `host ${host}`).toBe(value)
  }
  const write = async (): Promise<string> => {
    await etcdctl(members[0]!, 'put', 'written', String(++writes))
    return String(writes)
  }

  return {
    options,
    inputsFor,
    go,
    write,
    expectServing,
    name: (host: number): string => `etcd-${address(host)}`,
    /** Changes inputs for all later runs, as a commit to the workflow would. */
    edit: (more: Texts): void => void (inputs = { ...inputs, ...more }),
    setMembers: (numbers: readonly number[]): void => void (members = numbers),
    /** Runs an operation, and cuts the power of all hosts. The cluster must come back with all its writes. */
    survive: async (operation: string, more: Texts = {}): Promise<RunResult> => {
      const result = await go(operation, more)
      await write()
      await expectDurable(lab, hosts)
      await expectServing()
      return result
    },
  }
}
