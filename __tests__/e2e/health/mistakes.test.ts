import { readFile, writeFile } from 'node:fs/promises'
import { expect } from 'vitest'
import { SETTLE, testFaults } from './fault-suite.js'
import { MISTAKES } from './fault-table.js'
import { addDropIn, REMOVE_DROP_IN } from './unit-faults.js'

const SNAP = '/var/lib/etcd/member/snap'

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

  removed: async ({ onFollower, etcdctl, name, follower, operate }) => {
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
      fix: () => onFollower(REMOVE_DROP_IN).then(() => operate('deploy')),
    }
  },

  runningLearner: async ({ onFollower, etcdctl, name, follower, addresses, operate }) => {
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
      fix: () => operate('deploy'),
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
})
