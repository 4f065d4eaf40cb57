import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { finding, findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { refused } from '../support/refusal.js'
import { shownLog } from '../support/shape.js'

const INSTALL = `mkdir -p /usr/local/bin /srv
tar -xzf /root/etcd.tar.gz -C /usr/local/bin --strip-components=1 --no-same-owner --wildcards '*/etcd' '*/etcdctl'`

/** Creates the data of a member that once ran on the default ports. */
const DATA = `systemd-run --quiet --unit=was-here /usr/local/bin/etcd --data-dir=/srv/was-here
timeout 60 sh -c 'until /usr/local/bin/etcdctl put a b; do sleep 0.2; done' && systemctl stop was-here`

/** Writes Docker's record of a container, reduced to the fields that identify an etcd, in Docker's order. */
const dockers = (
  id: string,
  name: string,
  source: string,
): string => `mkdir -p /var/lib/docker/containers/${id}
cat >/var/lib/docker/containers/${id}/config.v2.json <<'END'
{"State":{"Running":false,"Pid":0,"ExitCode":0},"ID":"${id}","Path":"/opt/bitnami/scripts/etcd/entrypoint.sh","Args":["/opt/bitnami/scripts/etcd/run.sh"],"Config":{"Hostname":"a","Env":["ETCD_NAME=a","ETCD_DATA_DIR=/bitnami/etcd/data","ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379","ETCD_ROOT_PASSWORD=secret"],"Image":"bitnami/etcd:3.5"},"Name":"/${name}","MountPoints":{"/bitnami/etcd":{"Source":"${source}","Destination":"/bitnami/etcd","RW":true,"Name":"etcd_data"}}}
END`

const ID = '4f1c9a'.repeat(10)

/** Starts a single member that is configured only by a file and listens on unusual ports. */
const byFile = (address: string): string => `cat >/etc/kv.yml <<END
name: db-1
data-dir: /srv/kv
listen-peer-urls: http://${address}:12380
initial-advertise-peer-urls: http://${address}:12380
listen-client-urls: http://${address}:12379
advertise-client-urls: http://${address}:12379
initial-cluster: db-1=http://${address}:12380
END
cat >/etc/systemd/system/etcd-prod.service <<END
[Service]
Type=notify
ExecStart=/usr/local/bin/etcd --config-file /etc/kv.yml
END
systemctl daemon-reload && systemctl start etcd-prod`

describe('a deploy that would create a cluster on a host with another etcd', () => {
  let lab: Lab
  let inputs: Record<string, string>
  let address: string
  const on = (line: string): Promise<string> => lab.on(1, line)
  const otherEtcd = (...facts: readonly string[]) => finding('other-etcd', `etcd-${address}`, ...facts)

  beforeAll(async () => {
    lab = await e2eLab()
    await blankHosts(lab, [1])
    inputs = await lab.inputs([1], VERSION)
    address = lab.hosts[0]!.address
  })
  beforeEach(async () => {
    await resetHosts(lab, [1])
    await copyFile(lab.mirror.archives[VERSION]!.file, join(lab.dir, 'hosts/1/root/root/etcd.tar.gz'))
    await on(INSTALL)
  })
  afterAll(() => blankHosts(lab, [1]))

  test.each([
    ['a volume', '/var/lib/docker/volumes/etcd_data/_data', '/data'],
    ['a host directory', '/home/db/etcd', ''],
  ])('refuses if a stopped Docker container has data in %s', async (_, source, below) => {
    await on(
      `${DATA}\nmkdir -p ${source} && cp -aT /srv/was-here ${source}${below} && rm -r /srv/was-here\n${dockers(ID, 'etcd1', source)}`,
    )
    const result = await refused(lab, inputs, [1])
    expect(findingsOf(result)).toContainEqual(
      otherEtcd(
        '(etcd1)',
        `data in ${source}${below},`,
        "a member's data",
        'keep its data',
        'start its container',
      ),
    )
    expect(result.log).not.toContain('secret')
  })

  test('refuses if a stopped Podman container has data', async () => {
    const config = '/var/lib/containers/storage/overlay-containers/77ab/userdata'
    await on(`${DATA}\nmkdir -p ${config} && mv /srv/was-here /home/pod-data
echo '{"process":{"args":["/usr/local/bin/etcd","--data-dir=/data"]},"mounts":[{"destination":"/data","type":"bind","source":"/home/pod-data"}]}' >${config}/config.json`)
    expect(findingsOf(await refused(lab, inputs, [1]))).toContainEqual(
      otherEtcd('container', '(77ab)', 'data in /home/pod-data,'),
    )
  })

  test('refuses if an etcd uses the same address with other ports, running or stopped', async () => {
    await on(byFile(address))
    const named = { ...inputs, 'service-name': 'etcd' }
    const runs = await refused(lab, named, [1])
    const facts = ["this member's address", 'etcd-prod.service', '/srv/kv,', '/etc/kv.yml']
    expect(findingsOf(runs)).toContainEqual(otherEtcd(...facts, 'leave it running'))
    await on('systemctl stop etcd-prod')
    const stopped = await refused(lab, named, [1])
    expect(findingsOf(stopped)).toContainEqual(otherEtcd(...facts, 'inactive', "a member's data"))
    // An explicit service name and ports allow a second cluster on the host.
    const beside = { 'service-name': 'etcd-two', 'client-port': '22379', 'peer-port': '22380' }
    const plan = await run({ ...inputs, ...beside, operation: 'plan' })
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    expect(shownLog(plan)).toContain('also on this host: etcd-prod.service')
  })

  test('refuses if a static pod uses other ports and its kubelet is stopped', async () => {
    await on(`${DATA}\nmkdir -p /etc/kubernetes/manifests && mv /srv/was-here /home/pod-etcd
cat >/etc/kubernetes/manifests/etcd.yaml <<END
spec:
  containers:
  - command:
    - etcd
    - --data-dir=/home/pod-etcd
    - --listen-client-urls=https://${address}:4001
    - --initial-advertise-peer-urls=https://${address}:7001
END`)
    expect(findingsOf(await refused(lab, inputs, [1]))).toContainEqual(
      finding('container-stopped', undefined, '/etc/kubernetes/manifests/etcd.yaml', 'keep its data'),
    )
  })

  test("reads the config file of a user's process only with that user's permissions", async () => {
    const etcd = '/usr/local/bin/etcd --config-file /tmp/mine.yml'
    await on(`echo 'data-dir: /tmp/mine' >/tmp/mine.yml && echo '${etcd}; true' >/tmp/work && chmod 644 /tmp/mine.yml /tmp/work
systemd-run --quiet --unit=somebody --uid=daemon sh /tmp/work
timeout 60 sh -c 'until [ -f /tmp/mine/member/snap/db ]; do sleep 0.1; done'`)
    const planned = async () => (await run({ ...inputs, operation: 'plan' })).log
    expect(await planned()).toContain('with data in /tmp/mine,')
    await on("echo 'data-dir: /only-for-root' >/tmp/mine.yml && chmod 600 /tmp/mine.yml")
    const log = await planned()
    expect(log).toMatch(/its default directory.*\/tmp\/mine\.yml/)
    expect(log).not.toContain('/only-for-root')
  })

  test('is not blocked by an etcd gateway, or by the static pod of a gRPC proxy', async () => {
    await on(`mkdir -p /etc/kubernetes/manifests && cat >/etc/kubernetes/manifests/proxy.yaml <<END
spec:
  containers:
  - command:
    - etcd
    - grpc-proxy
    - start
END
systemd-run --quiet --unit=gateway /usr/local/bin/etcd gateway start --endpoints=127.0.0.1:2379
timeout 60 sh -c 'until ss -Htln | grep -q :23790; do sleep 0.1; done'`)
    const plan = await run({ ...inputs, operation: 'plan' })
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    expect(plan.outputs['plan-kind']).toBe('bootstrap')
  })

  test("is not blocked by a user's process that is merely named etcd", async () => {
    await on(`cp /bin/sleep /tmp/etcd && echo '/tmp/etcd 600' >/tmp/work && chmod 755 /tmp/etcd /tmp/work
systemd-run --quiet --unit=somebody --uid=daemon sh /tmp/work && timeout 20 sh -c 'until pgrep -x etcd; do sleep 0.1; done'`)
    const plan = await run({ ...inputs, operation: 'plan' })
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    expect(plan.outputs['plan-kind']).toBe('bootstrap')
    expect(await on('systemctl is-active somebody')).toBe('active\n')
  })
})
