import { expect } from 'vitest'
import { type Injections, SETTLE, type Target } from './fault-suite.js'
import type { SERVICE_FAULTS } from './fault-table.js'
import { addDropIn, connectClients, REMOVE_DROP_IN } from './unit-faults.js'

const unitProperty = async ({ onFollower }: Target, name: string): Promise<string> =>
  (await onFollower(`systemctl show -P ${name} etcd`)).trim()

export const SERVICE_INJECTIONS: Injections<keyof typeof SERVICE_FAULTS> = {
  stopped: async ({ onFollower }) => {
    await onFollower('systemctl stop etcd')
    return { says: /systemctl start etcd/, fix: () => onFollower('systemctl start etcd') }
  },

  stoppedAndUnlisted: async ({ onFollower, leader, otherFollower }) => {
    await onFollower('systemctl stop etcd')
    return { hosts: 'any', listed: [leader, otherFollower], fix: () => onFollower('systemctl start etcd') }
  },

  lostQuorum: async ({ lab, follower, otherFollower, leaderNow, onAll }) => {
    const hosts = [follower, otherFollower]
    for (const host of hosts) await lab.on(host, 'systemctl stop etcd')
    await expect.poll(leaderNow, SETTLE).toBe(0)
    return { hosts, says: /systemctl start etcd/, fix: () => onAll('systemctl start etcd') }
  },

  hostOff: async ({ lab, follower }) => {
    await lab.command('kill', String(follower))
    return { fix: () => lab.command('boot', String(follower)) }
  },

  pastQuorumLoss: async ({ lab, follower, otherFollower, leaderNow, onAll }) => {
    for (const host of [follower, otherFollower]) await lab.on(host, 'systemctl stop etcd')
    await expect.poll(leaderNow, SETTLE).toBe(0)
    await onAll('systemctl start etcd')
    return { hosts: 'any', says: /had no leader[^]*stopped from \d\d:/ }
  },

  pastPowerLoss: async ({ lab, hosts, onAll }) => {
    for (const command of ['kill', 'boot']) await lab.command(command, ...hosts.map(String))
    await onAll('systemctl start etcd')
    return { hosts: 'any', says: /had no leader[^]*down without a shutdown/ }
  },

  frozen: async ({ onFollower }) => {
    await onFollower('systemctl kill -s STOP etcd')
    return { says: /the restart operation/ }
  },

  crashes: async (target) => {
    const { onFollower } = target
    await onFollower(addDropIn('RestartSec=100ms'))
    for (const restarts of ['1', '2', '3']) {
      await onFollower('systemctl kill -s KILL etcd')
      await expect.poll(() => unitProperty(target, 'NRestarts'), SETTLE).toBe(restarts)
      await expect.poll(() => unitProperty(target, 'ActiveState'), SETTLE).toBe('active')
    }
    await onFollower(REMOVE_DROP_IN)
    return { says: /KILL/ }
  },

  cannotStart: async ({ lab, follower, onFollower }) => {
    await onFollower('systemctl stop etcd')
    await lab.command('occupy', String(follower), '2380')
    await onFollower('! systemctl start etcd')
    return {
      says: /2380.*reset-failed/,
      fix: async () => {
        await lab.command('free', String(follower), '2380')
        await onFollower('systemctl reset-failed etcd; systemctl restart etcd')
      },
    }
  },

  outsideUnit: async ({ onFollower }) => {
    await onFollower(`cat /proc/$(systemctl show -P MainPID etcd)/cmdline >/run/etcd.argv; systemctl stop etcd
      systemd-run --collect --unit=by-hand --uid=etcd -p Type=notify -p NotifyAccess=all xargs -0 -a /run/etcd.argv env`)
    return {
      says: /not run by etcd.service.*stop that process and run systemctl restart etcd/,
      fix: () => onFollower('systemctl stop by-hand; rm /run/etcd.argv; systemctl restart etcd'),
    }
  },

  disabled: async ({ onFollower }) => {
    await onFollower('systemctl disable etcd')
    return { says: /systemctl enable etcd/, fix: () => onFollower('systemctl enable etcd') }
  },

  clockSkew: async ({ lab, follower }) => {
    await lab.command('clock', String(follower), '+90s')
    return { fix: () => lab.command('clock', String(follower), '0') }
  },

  fewDescriptors: (target) => connectClients(target, 820),

  noDescriptors: (target) => connectClients(target, 900),
}
