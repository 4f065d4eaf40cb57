import { expect } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import type { RunningCluster } from './running-cluster.js'
import { base64, memberGateway } from './member-gateway.js'
import { refused, tracesOf } from './refusal.js'
import { etcdctl } from './roll-faults.js'
import { readBack } from './writers.js'

/** Turns a unit into one without the WAL assertion, as written by an older release or by hand. */
export const UNGUARDED =
  'sed -i /^AssertPathExists=/d /etc/systemd/system/etcd.service && systemctl daemon-reload'

export const guardOf = (cluster: RunningCluster): Promise<readonly string[]> =>
  cluster.onAll('grep ^AssertPathExists= /etc/systemd/system/etcd.service || true')

export const GUARD = 'AssertPathExists=/var/lib/etcd/member/wal'

/** Returns the PID and start time of each member, to detect restarts. */
export const processes = (cluster: RunningCluster): Promise<readonly string[]> =>
  cluster.onAll('systemctl show -p MainPID,ExecMainStartTimestampMonotonic etcd')

/** Writes keys `prefix`1 to `prefix`N through host 1. */
export const putKeys = async (
  cluster: RunningCluster,
  prefix: string,
  count: number,
  host = 1,
): Promise<void> => {
  const { ask, close } = memberGateway(cluster.addresses[host - 1]!, cluster.client, { timeoutMs: 20_000 })
  for (let number = 1; number <= count; number++) {
    await ask('/v3/kv/put', { key: base64(`${prefix}${number}`), value: base64('kept') })
  }
  close()
}

/** Returns how many keys under `prefix` each member has locally. */
export const keysOn = (cluster: RunningCluster, prefix: string): Promise<readonly number[]> =>
  Promise.all(
    cluster.addresses.map(async (address) => (await readBack(address, cluster.client, prefix)).size),
  )

/**
 * Stops all members, replaces the disks of the `lost` hosts with empty ones, and reboots those while the
 * others are still stopped, so that they cannot learn about the old cluster. Then starts the others.
 */
export const loseDisks = async ({ lab, onAll }: RunningCluster, lost: readonly number[]): Promise<void> => {
  await onAll('systemctl stop etcd')
  for (const host of lost) await lab.on(host, 'mkdir -p /root/disk && mv /var/lib/etcd/member /root/disk/')
  await lab.command('reboot', ...lost.map(String))
  await onAll('systemctl start --no-block etcd || true')
}

/** Puts the removed disks back, and starts the services as the refusal advises. */
export const bringBack = async ({ lab, onAll }: RunningCluster, lost: readonly number[]): Promise<void> => {
  for (const host of lost)
    await lab.on(host, 'rm -rf /var/lib/etcd/member && mv /root/disk/member /var/lib/etcd/')
  await onAll('systemctl start --no-block etcd')
  await onAll('timeout 60 sh -c "until systemctl is-active -q etcd; do sleep 0.2; done"')
}

/**
 * Waits until etcd listens for peers on the `waiting` hosts, and until systemd has evaluated the unit's
 * assertion on the `lost` ones.
 */
export const settledDown = async (
  { lab }: RunningCluster,
  waiting: readonly number[],
  lost: readonly number[],
): Promise<void> => {
  const until = (line: string): string => `timeout 60 sh -c 'until ${line}; do sleep 0.2; done'`
  for (const host of waiting) await lab.on(host, until('ss -Hltn | grep -q ":2380 "'))
  for (const host of lost)
    await lab.on(host, until('[ "$(systemctl show -P AssertTimestampMonotonic etcd)" != 0 ]'))
}

/** Returns systemd's state of a service that it refuses to start, and the content of the data directory. */
export const refusedStart = (cluster: RunningCluster, host: number): Promise<string> =>
  cluster.lab.on(
    host,
    'for of in ActiveState AssertResult MainPID; do systemctl show -P $of etcd; done | tr "\\n" " "; ls /var/lib/etcd',
  )

/** Runs a deploy that must be refused and touch nothing. A plan must be refused with the same message. */
export const refusedAlike = async (cluster: RunningCluster, version: string): Promise<RunResult> => {
  const inputs = await cluster.inputs(version)
  const before = await tracesOf(cluster.lab, cluster.hosts)
  const plan = await run({ ...inputs, operation: 'plan' }, cluster.options)
  expect(await tracesOf(cluster.lab, cluster.hosts)).toEqual(before)
  const deployed = await refused(cluster.lab, inputs, cluster.hosts)
  expect([plan.exitCode, plan.outputs['failure']]).toEqual([1, deployed.failure])
  return deployed
}

export const health = async (cluster: RunningCluster, version: string): Promise<RunResult> =>
  run(await cluster.inputs(version, { operation: 'health', 'health-timeout': '10s' }), cluster.options)

/**
 * Recreates the cluster by growing it from one member with `etcdctl member add`. Afterwards, all units list
 * the full cluster, as after a bootstrap, but lack the WAL assertion.
 */
export const growByHand = async (cluster: RunningCluster): Promise<void> => {
  const { lab, hosts, addresses, onAll, name } = cluster
  const unit = '/etc/systemd/system/etcd.service'
  await onAll(`systemctl stop etcd; rm -rf /var/lib/etcd/member; cp ${unit} /root/full.service; ${UNGUARDED}`)
  for (const host of hosts) {
    const list = addresses
      .slice(0, host)
      .map((address) => `etcd-${address}=https://${address}:2380`)
      .join(',')
    if (host > 1) {
      const add = `${etcdctl(lab, 1)} member add ${name(host)} --peer-urls=https://${addresses[host - 1]}:2380`
      // etcd accepts no new member within five seconds of another one's start.
      await lab.on(1, `timeout 60 sh -c 'until ${add}; do sleep 0.5; done' >/dev/null`)
    }
    const state = host > 1 ? 'existing' : 'new'
    await lab.on(
      host,
      `sed -i 's|--initial-cluster=[^ ]*|--initial-cluster=${list}|; s|--initial-cluster-state=new|--initial-cluster-state=${state}|' ${unit}; systemctl daemon-reload; systemctl start etcd`,
    )
  }
  await onAll(
    `grep -v ^AssertPathExists= /root/full.service >${unit}; systemctl daemon-reload; rm /root/full.service`,
  )
}
