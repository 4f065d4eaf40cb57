import type { RunningCluster } from '../support/running-cluster.js'

/** Makes systemd reread its own settings, and waits until it accepts requests again. */
const REEXEC =
  'systemctl daemon-reexec; timeout 60 sh -c "until systemctl show -P Version >/dev/null 2>&1; do sleep 0.1; done"'

const METRICS = "exec 3<>/dev/tcp/127.0.0.1/2381; printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"

/** Counts the peer links that etcd reports as up, in each direction: six for three connected members. */
export const linksUp = async ({ onAll }: RunningCluster): Promise<number> => {
  const told = await onAll(`bash -c "${METRICS}" | grep -c '^etcd_network_active_peers{.*} 1$' || true`)
  return told.reduce((sum, count) => sum + Number(count), 0)
}

/** Sets variables for every service on these hosts, as an administrator does for a host-wide proxy. */
export const giveAll = async (
  cluster: RunningCluster,
  hosts: readonly number[],
  variables: string,
): Promise<void> => {
  const dir = '/etc/systemd/system.conf.d'
  const lines = `[Manager]\\nDefaultEnvironment=${variables}\\n`
  for (const host of hosts) {
    await cluster.lab.on(host, `mkdir -p ${dir}; printf '${lines}' >${dir}/test.conf; ${REEXEC}`)
  }
}

/** Removes the variables that `giveAll` set. */
export const takeFromAll = async (cluster: RunningCluster): Promise<void> => {
  await cluster.onAll(`rm -f /etc/systemd/system.conf.d/test.conf; ${REEXEC}`)
}

export const DROP_IN = '/etc/systemd/system/etcd.service.d/50-test.conf'

/** Writes a drop-in for etcd's service and reloads systemd. `lines` is a printf format. */
export const dropIn = async (
  cluster: RunningCluster,
  host: number,
  lines: string,
  path: string = DROP_IN,
): Promise<void> => {
  await cluster.lab.on(
    host,
    `mkdir -p ${path.replace(/\/[^/]*$/, '')}; printf '[Service]\\n${lines}\\n' >${path}; systemctl daemon-reload`,
  )
}

/** Removes the tests' drop-ins and reloads systemd. */
export const removeDropIns = async (cluster: RunningCluster, ...paths: readonly string[]): Promise<void> => {
  await cluster.onAll(`rm -f ${[DROP_IN, ...paths].join(' ')}; systemctl daemon-reload`)
}

/**
 * Blocks new connections from `from` to the peer port of `to`. Open ones and the other direction still work.
 */
export const cutOneWay = async (cluster: RunningCluster, from: number, to: number): Promise<void> => {
  await cluster.lab.on(from, `ip rule add ${ruleTo(cluster, to)}`)
}

export const restoreOneWay = async (cluster: RunningCluster, from: number, to: number): Promise<void> => {
  await cluster.lab.on(from, `ip rule del ${ruleTo(cluster, to)}`)
}

/** Protocol 6 is TCP. The hosts have no /etc/protocols. */
const ruleTo = ({ addresses }: RunningCluster, to: number): string =>
  `to ${addresses[to - 1]} ipproto 6 dport 2380 blackhole`
