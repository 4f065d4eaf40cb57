import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { VERSION } from '../support/lab.js'
import { moveLeaderTo } from '../support/leader.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed } from '../support/shape.js'

test("health reports a missing peer connection, but not a working one that etcd's metrics show as inactive", async () => {
  const cluster = await runningCluster(3, VERSION)
  onTestFinished(cluster.leave)
  const { lab, addresses, name } = cluster
  const ask = (words: string, host = 1) => lab.on(host, `${etcdctl(lab, host)} ${words}`)
  const idOf = async (host: number) => (await ask(`member list | grep ${name(host)} | cut -d, -f1`)).trim()
  const second = await idOf(2)
  const listSecondAt = (port: number) =>
    ask(`member update ${second} --peer-urls=https://${addresses[1]}:${port}`)
  const metrics = () =>
    lab.on(
      1,
      `bash -c 'exec 3<>/dev/tcp/127.0.0.1/2381; printf "GET /metrics HTTP/1.0\\r\\n\\r\\n" >&3; grep active_peers <&3'`,
    )

  // The second member cannot dial the first, which must then open a connection for its messages.
  const rule = `to ${addresses[0]} dport 2380 prohibit`
  await lab.on(2, `systemctl stop etcd && ip rule add ${rule} && systemctl start etcd`)
  onTestFinished(() => lab.on(2, `ip rule del ${rule}`).then(() => undefined))
  await moveLeaderTo(cluster, 1)
  await listSecondAt(2999)
  await expect.poll(metrics).toContain(`Remote="${second}"} 0`)
  await moveLeaderTo(cluster, 3)
  await listSecondAt(2380)
  expect(await metrics()).toContain(`Remote="${second}"} 0`)

  const result = await cluster.go(VERSION, { operation: 'health' })
  passed(result)
  expect([...new Set(result.log.match(/etcd-\S+ has no outgoing connection to [^:]+/g))]).toEqual([
    `${name(2)} has no outgoing connection to ${name(1)}`,
  ])
})
