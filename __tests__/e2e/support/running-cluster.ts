import { readFile } from 'node:fs/promises'
import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult, type StartOptions } from '../../../lab/runner.js'
import { e2eLab, resetHosts } from './lab.js'
import { LIST_STATE_LEFTOVERS } from './leftovers.js'
import { type ClientTls, memberGateway } from './member-gateway.js'
import { clientCertificate } from './openssl.js'
import { queryStatus } from './sampler.js'
import { makeToolCache, passed } from './shape.js'

/** A cluster that the action deployed, for tests that change it and observe it from outside. */
export interface RunningCluster {
  readonly lab: Lab
  /** Numbers from 1. */
  readonly hosts: readonly number[]
  /** In the order of `hosts`. */
  readonly addresses: readonly string[]
  /** Has a certificate that the action did not issue. */
  readonly client: ClientTls
  /** A shared tool cache, so that the action downloads each release once. */
  readonly options: StartOptions
  inputs(version: string, more?: Readonly<Record<string, string>>): Promise<Record<string, string>>
  go(version: string, more?: Readonly<Record<string, string>>): Promise<RunResult>
  name(host: number): string
  /** What a shell line prints on each host, trimmed. */
  onAll(line: string): Promise<readonly string[]>
  /** The version that each member serves. */
  versions(): Promise<readonly string[]>
  /** Returns the leader's host number, or 0 if there is no leader. */
  leaderNow(): Promise<number>
  /** When each member's etcd was started; hosts of one machine share that clock. */
  starts(): Promise<readonly number[]>
  /** Checks that a rolling change left no temporary files, units, keys or leases. */
  expectClean(): Promise<void>
  leave(): Promise<void>
}

/** Lists leftovers on a host. The releases may stay. */
const LEFT_OVER =
  `${LIST_STATE_LEFTOVERS}; ls -A /etc/systemd/system /etc/systemd/system/*.wants /run/systemd/system /etc/kubernetes/ssl /opt/kube/bin | grep -i deploy; ` +
  'systemctl list-units --all --no-legend "etcd-deploy*"; systemctl list-timers --all --no-legend "*etcd*"; true'

/** Returns a client that trusts the lab's CA, with a certificate that the action did not issue. */
export const outsideClient = async (lab: Lab): Promise<ClientTls> => {
  const { 'client-cert': cert = '', 'client-key': key = '' } = await clientCertificate(lab)
  return { ca: await readFile(lab.ca.certFile, 'utf8'), cert, key }
}

/**
 * Resets the lab and deploys `version` to its first `size` hosts. All runs get the inputs in `always`. The
 * first `founders` hosts bootstrap the cluster, and the others join in a second run. `action`
 * selects another release for those runs.
 */
export const runningCluster = async (
  size: number,
  version: string,
  always: Readonly<Record<string, string>> = {},
  founders = size,
  action: StartOptions = {},
): Promise<RunningCluster> => {
  const lab = await e2eLab()
  await resetHosts(lab)
  const hosts = Array.from({ length: size }, (_, index) => index + 1)
  const addresses = lab.hosts.slice(0, size).map(({ address }) => address)
  const client = await outsideClient(lab)
  const cache = await makeToolCache()
  const inputs: RunningCluster['inputs'] = async (version, more = {}) => ({
    ...(await lab.inputs(hosts, version)),
    soak: '0s',
    ...always,
    ...more,
  })
  const go: RunningCluster['go'] = async (version, more) => run(await inputs(version, more), cache.options)
  const onAll: RunningCluster['onAll'] = (line) =>
    Promise.all(hosts.map(async (host) => (await lab.on(host, line)).trim()))
  const askAll = () =>
    Promise.all(
      addresses.map(async (address) => {
        const { ask, close } = memberGateway(address, client)
        const said = await queryStatus(ask).catch(() => undefined)
        close()
        return said
      }),
    )
  const keysOfCanary = async (): Promise<unknown> => {
    const { ask, close } = memberGateway(addresses[0]!, client)
    const to64 = (text: string): string => Buffer.from(text).toString('base64')
    const range = { key: to64('etcd-deploy/'), range_end: to64('etcd-deploy0'), count_only: true }
    const keys = await ask('/v3/kv/range', range)
    const leases = await ask('/v3/lease/leases', {})
    close()
    return [keys['count'], leases['leases']]
  }
  const deploy = async (more = {}) =>
    passed(await run(await inputs(version, more), { ...cache.options, ...action }))
  if (founders < size) await deploy({ hosts: addresses.slice(0, founders).join('\n') })
  await deploy()
  return {
    lab,
    hosts,
    addresses,
    client,
    options: cache.options,
    inputs,
    go,
    onAll,
    name: (host) => `etcd-${addresses[host - 1]}`,
    versions: async () => (await askAll()).map((said) => said?.version ?? ''),
    leaderNow: async () => (await askAll()).findIndex((said) => said && said.id === said.leader) + 1,
    starts: async () =>
      (await onAll('systemctl show -p ExecMainStartTimestampMonotonic --value etcd')).map(Number),
    expectClean: async () => {
      await expect.poll(() => onAll(LEFT_OVER), { timeout: 5000 }).toEqual(hosts.map(() => ''))
      expect(await keysOfCanary()).toEqual([undefined, undefined])
    },
    leave: cache.remove,
  }
}
