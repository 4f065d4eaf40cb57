import type { RunningCluster } from '../support/running-cluster.js'
import { UNGUARDED } from '../support/lost-disks.js'
import { etcdctl } from '../support/roll-faults.js'

/** Prints etcd's journal since its last start. */
const SINCE_START = 'journalctl -q -o cat _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID etcd)'
const UNIT = '/etc/systemd/system/etcd.service'
const until = (line: string): string => `timeout 60 sh -c 'until ${line}; do sleep 0.3; done' >/dev/null 2>&1`

/**
 * Makes the member on host 1 of three use an outdated member list, as etcd 3.6 can after restarts. That takes
 * an initial member that started late, more than 1 MB of writes, a replaced member, and two restarts.
 */
export const bringBackOldMembers = async (cluster: RunningCluster): Promise<void> => {
  const { lab, onAll, name } = cluster
  await onAll(`systemctl stop etcd; rm -rf /var/lib/etcd/member; ${UNGUARDED}`)
  for (const host of [1, 2]) await lab.on(host, 'systemctl start --no-block etcd')
  await lab.on(3, 'sleep 2.5; systemctl start etcd')
  // From then on the older version in the log looks like a downgrade.
  await onAll(until(`${SINCE_START} | grep -q "updated cluster version.*3[.]6"`))
  await lab.on(
    1,
    `for i in $(seq 30); do head -c 50000 /dev/zero | tr '\\0' x | ${etcdctl(lab, 1)} put big || exit; done`,
  )
  await replaceByHand(cluster, 3)
  for (let times = 0; times < 2; times++) {
    await lab.on(1, `systemctl restart etcd; ${until(`${etcdctl(lab, 1)} endpoint health`)}`)
  }
  await lab.on(1, until(`${etcdctl(lab, 1)} member list | grep -q ${name(3)}`))
}

/** Follows etcd's manual: removes the member, and adds a new one on the same host. */
const replaceByHand = async ({ lab, name, addresses }: RunningCluster, host: number): Promise<void> => {
  const ctl = etcdctl(lab, 1)
  const url = `https://${addresses[host - 1]}:2380`
  const idOf = `$(${ctl} member list | grep ${url} | cut -d, -f1)`
  await lab.on(host, 'systemctl stop etcd; rm -rf /var/lib/etcd/member')
  await lab.on(1, `id=${idOf}; ${until(`${ctl} member remove '$id'`)}`)
  await lab.on(1, until(`${ctl} member add ${name(host)} --learner --peer-urls=${url}`))
  await lab.on(
    host,
    `sed -i s/--initial-cluster-state=new/--initial-cluster-state=existing/ ${UNIT}; systemctl daemon-reload; systemctl start --no-block etcd`,
  )
  await lab.on(1, `id=${idOf}; ${until(`${ctl} member promote '$id'`)}`)
}

/** Returns the voters that each member's raft logged last since its start, as sorted decimal IDs. */
export const votersByRaft = async ({ onAll }: RunningCluster): Promise<readonly string[]> =>
  onAll(
    `${SINCE_START} | grep -o 'switched to configuration voters=([0-9 ]*)' | tail -1 | grep -o '[0-9]*' | sort | xargs`,
  )

/** Restarts all members, one after the other. */
export const restartInTurn = async ({ lab, hosts }: RunningCluster): Promise<void> => {
  for (const host of hosts) {
    await lab.on(host, `systemctl restart etcd; ${until(`${etcdctl(lab, host)} endpoint health`)}`)
  }
}
