import { readFile, writeFile } from 'node:fs/promises'
import { expect } from 'vitest'
import { askOnce, base64 } from '../support/member-gateway.js'
import { SETTLE, testFaults } from './fault-suite.js'
import { MISTAKES } from './fault-table.js'
import { addDropIn, REMOVE_DROP_IN } from './unit-faults.js'

const SNAP = '/var/lib/etcd/member/snap'
const KEY = '/etc/kubernetes/ssl/etcd-key.pem'
const UNIT = '/etc/systemd/system/etcd.service'

const restartWith = (flag: string, value: string): string =>
  `sed -i -E 's#--${flag}=[^ "]+#--${flag}=${value}#' ${UNIT}; systemctl daemon-reload; systemctl restart etcd`

testFaults(MISTAKES, {
  forcedStart: async ({ lab, hosts, onAll }) => {
    const settings = [
      'Environment=ETCD_FORCE_NEW_CLUSTER=true',
      'EnvironmentFile=/run/etcd.env',
      'ExecStart=\\nExecStart=/opt/kube/bin/etcd --force-new-cluster',
    ]
    await onAll(`echo 'ETCD_FORCE_NEW_CLUSTER="true"' >/run/etcd.env`)
    for (const host of hosts) await lab.on(host, addDropIn(settings[host - 1]!))
    return {
      hosts,
      says: /Environment.*etcd\.env.*ExecStart/s,
      fix: () => onAll(`rm /run/etcd.env; ${REMOVE_DROP_IN}`),
    }
  },

  wrongOwner: async ({ onFollower }) => {
    // etcd exits within 30 s if it cannot even list the directory.
    await onFollower(`chmod 755 ${SNAP}; chown root ${SNAP}`)
    return { says: /chown -R \d+/, fix: () => onFollower(`chown -R etcd ${SNAP}; chmod 700 ${SNAP}`) }
  },

  wrongScheme: async ({ onFollower, operate }) => {
    await onFollower(`sed -i 's/\\(advertise-client-urls=http\\)s/\\1/' /etc/systemd/system/etcd.service
      systemctl daemon-reload; systemctl restart etcd`)
    return { says: /only TLS.*deploy/, fix: () => operate('deploy') }
  },

  removed: async ({ onFollower, etcdctl, name, follower }) => {
    const state = () => onFollower('systemctl show -p NRestarts,SubState etcd')
    await onFollower(`${addDropIn('RestartSec=100ms')}; systemctl kill -s KILL etcd`)
    await expect.poll(state, SETTLE).toMatch(/NRestarts=1\sSubState=running/)
    await onFollower(addDropIn('RestartSec=300'))
    const row = (await etcdctl('member list')).split('\n').find((line) => line.includes(name(follower)))!
    // etcd refuses until the members have been connected for 5 s.
    await expect.poll(() => etcdctl(`member remove ${row.split(',')[0]}`), SETTLE).toContain('removed')
    await expect.poll(state, SETTLE).toContain('auto-restart')
    return {
      // The earlier crash is not why it is down.
      says: /^(?!.*SIGKILL).*the plan operation/s,
      fix: () => onFollower(REMOVE_DROP_IN),
    }
  },

  runningLearner: async ({ onFollower, etcdctl, name, follower, addresses }) => {
    await onFollower('systemctl stop etcd; rm -r /var/lib/etcd/member')
    const row = (await etcdctl('member list')).split('\n').find((line) => line.includes(name(follower)))!
    await expect.poll(() => etcdctl(`member remove ${row.split(',')[0]}`), SETTLE).toContain('removed')
    const add = `member add ${name(follower)} --learner --peer-urls https://${addresses[follower - 1]}:2380`
    await expect.poll(() => etcdctl(add), SETTLE).toContain('added')
    await onFollower(`sed -i -e s/state=new/state=existing/ -e /^AssertPath/d /etc/systemd/system/etcd.service
      systemctl daemon-reload; systemctl start etcd`)
    return {
      hosts: 'any',
      says: /^(?!.*journalctl).*learner.*the plan operation/s,
    }
  },

  stillDrained: async ({ onFollower, operate }) => {
    await onFollower(`echo '{"act":"roll","soak":"passed","hooks":"both"}' >/var/lib/etcd-deploy/etcd/turn`)
    return {
      says: /may still be drained.*true as after-member/,
      fix: () => operate('deploy', { 'after-member': 'true' }),
    }
  },

  lockedDatabase: async ({ onFollower }) => {
    await onFollower(`systemctl stop etcd; systemd-run --collect --unit=lock flock ${SNAP}/db sleep 300
      while flock -n ${SNAP}/db true; do sleep 0.1; done; systemctl start --no-block etcd`)
    return {
      says: /has not finished starting.*locked/,
      fix: () => onFollower('systemctl stop lock; systemctl start etcd'),
    }
  },

  wrongCertificate: async ({ lab, leader, follower, operate }) => {
    const path = (host: number, file: string) => `${lab.dir}/hosts/${host}/root/etc/kubernetes/ssl/${file}`
    for (const file of ['etcd.pem', 'etcd-key.pem'])
      await writeFile(path(follower, file), await readFile(path(leader, file)))
    return { says: /not valid for its address.*deploy/, fix: () => operate('deploy') }
  },

  unreadableKey: async ({ onFollower }) => {
    await onFollower(`chown root ${KEY}; chmod 600 ${KEY}`)
    return { says: /owns \S+etcd-key.pem.*chown \d+/, fix: () => onFollower(`chown etcd ${KEY}`) }
  },

  shadowedFlag: async ({ onFollower }) => {
    await onFollower(addDropIn('Environment=ETCD_NAME=other ETCD_LOG_OUTPUTS=stderr'))
    return { says: /^(?!.*LOG_OUTPUTS).*both ETCD_NAME and its flag/, fix: () => onFollower(REMOVE_DROP_IN) }
  },

  loopbackUrl: async ({ onFollower, operate }) => {
    await onFollower(restartWith('advertise-client-urls', 'https://127.0.0.1:2379'))
    return { says: /advertises only https:..127.*deploy/, fix: () => operate('deploy') }
  },

  smallQuota: async ({ onFollower, addresses, follower, client, etcdctl, operate }) => {
    const put = (key: string) =>
      askOnce(addresses[follower - 1]!, client, '/v3/kv/put', {
        key: base64(key),
        value: base64('x'.repeat(600_000)),
      })
    for (const key of ['/a', '/b', '/c']) await put(key)
    await onFollower(restartWith('quota-backend-bytes', '1048576'))
    await expect(put('/d')).rejects.toThrow('database space exceeded')
    return {
      hosts: 'any',
      says: /^(?!.*recover-space).*1(\.0)? MiB on.*alarm disarm.*--quota-backend-bytes=8589934592/s,
      fix: async () => {
        await etcdctl('alarm disarm')
        await operate('deploy', { 'etcd-args': '--quota-backend-bytes=8589934592' })
        await put('/d')
      },
    }
  },

  strayCluster: async ({ onFollower, name, follower, addresses }) => {
    await onFollower(`systemctl stop etcd; rm -r /var/lib/etcd/member
      sed -i -e s/state=existing/state=new/ -e /^AssertPath/d ${UNIT}
      ${restartWith('initial-cluster', `${name(follower)}=https://${addresses[follower - 1]}:2380`)}`)
    return {
      hosts: 'any',
      says: new RegExp(`^(?!.*firewall).*if ${name(follower)} should be.*move its data directory aside`, 's'),
      fix: () => onFollower('systemctl stop etcd; mv /var/lib/etcd /var/lib/etcd.stray'),
    }
  },

  clustersWithEqualIds: async ({ lab, hosts, name, onAll, etcdctl }) => {
    await onAll(`systemctl stop etcd; cp ${UNIT} /run/saved.service; mv /var/lib/etcd/member /var/lib/saved`)
    // etcd derives both IDs from the peer URL and the token, which are the same on every host by default.
    const peerUrl = 'https://localhost:2380'
    for (const host of hosts) {
      await lab.on(
        host,
        `set -e; sed -i -E -e s/state=existing/state=new/ -e /^AssertPath/d \
          -e 's#(--initial-cluster-token=)[^ "]+#\\1etcd-cluster#' \
          -e 's#(--initial-advertise-peer-urls=)[^ "]+#\\1${peerUrl}#' ${UNIT}
        ${restartWith('initial-cluster', `${name(host)}=${peerUrl}`)}`,
      )
      await etcdctl(`put owner host-${host}`, host)
    }
    return {
      hosts: 'any',
      says: /snapshot of each.*separate clusters with the same IDs/s,
      fix: () =>
        onAll(`systemctl stop etcd; rm -r /var/lib/etcd/member; mv /var/lib/saved /var/lib/etcd/member
          cp /run/saved.service ${UNIT}; systemctl daemon-reload; systemctl start etcd`),
    }
  },
})
