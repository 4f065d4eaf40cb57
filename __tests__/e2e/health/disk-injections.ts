import { setTimeout as sleep } from 'node:timers/promises'
import { startWriter } from '../support/writers.js'
import type { Injected, Injections, Target } from './fault-suite.js'
import type { DISK_FAULTS } from './fault-table.js'

const DATA = '/var/lib/etcd'

/** Delays every sync while a client writes, and lets that go on for `forMs` before the checks. */
export const delaySyncs = async (
  { lab, addresses, leader, client }: Target,
  hosts: readonly number[],
  { byMs, forMs, answerMs }: { readonly byMs: number; readonly forMs: number; readonly answerMs?: number },
): Promise<Injected> => {
  const stall = (ms: number) =>
    Promise.all(hosts.map((host) => lab.command('stall', String(host), 'etcd', String(ms))))
  await stall(byMs)
  const writer = startWriter({
    prefix: '/w/',
    addresses: [addresses[leader - 1]!],
    tls: client,
    everyMs: 100,
    answerMs,
  })
  await sleep(forMs)
  return { hosts, fix: () => stall(0).finally(writer.stop) }
}

/** Moves the follower's data to a file system of its own, and then shrinks that with a mount option. */
const shrinkDisk = async ({ lab, follower, onFollower }: Target, option: string): Promise<Injected> => {
  await onFollower(`systemctl stop etcd; mv ${DATA} ${DATA}.moved`)
  // The lab's `tmpfs` cannot be resized.
  await onFollower(
    `mkdir -p ${DATA} /run/lab; mount -t tmpfs -o size=16G lab ${DATA}; echo ${DATA} >>/run/lab/mounts`,
  )
  await onFollower(`cp -a ${DATA}.moved/. ${DATA}; systemctl start etcd; mount -o remount,${option} ${DATA}`)
  return {
    fix: async () => {
      await onFollower(`systemctl stop etcd; rm -r ${DATA}.moved; cp -a ${DATA} ${DATA}.moved`)
      await lab.command('readwrite', String(follower), DATA)
      await onFollower(`mv -T ${DATA}.moved ${DATA}; systemctl start etcd`)
    },
  }
}

export const DISK_INJECTIONS: Injections<keyof typeof DISK_FAULTS> = {
  slowDisk: (target) => delaySyncs(target, [target.follower], { byMs: 120, forMs: 5000 }),

  stalledDisks: (target) => delaySyncs(target, target.hosts, { byMs: 8000, forMs: 10_000 }),

  hungDisk: (target) => delaySyncs(target, [target.follower], { byMs: 600_000, forMs: 2000 }),

  noSpace: (target) => shrinkDisk(target, `size=$(($(df -k --output=used ${DATA} | tail -n 1) + 1024))k`),

  noInodes: async (target) => ({
    ...(await shrinkDisk(target, `nr_inodes=$(($(df --output=iused ${DATA} | tail -n 1)))`)),
    says: /inode/,
  }),

  readOnly: async ({ lab, follower, onFollower }) => {
    await lab.command('readonly', String(follower), DATA)
    await onFollower('! systemctl restart etcd')
    return {
      says: /read-only/,
      fix: async () => {
        await lab.command('readwrite', String(follower), DATA)
        await onFollower('systemctl reset-failed etcd; systemctl restart etcd')
      },
    }
  },

  unlistedDisk: async ({ lab, follower, onFollower }) => {
    await onFollower(`mkdir -p /run/lab; mount --bind ${DATA} ${DATA}; echo ${DATA} >>/run/lab/mounts`)
    return {
      says: /add it to \/etc\/fstab/,
      fix: async () => {
        await onFollower('systemctl stop etcd')
        await lab.command('readwrite', String(follower), DATA)
        await onFollower('systemctl start etcd')
      },
    }
  },

  databaseDeleted: async ({ onFollower, operate }) => {
    await onFollower(`rm ${DATA}/member/snap/db`)
    return { says: /the defrag operation/, fix: () => operate('defrag') }
  },

  walDeleted: async ({ onFollower, operate }) => {
    await onFollower(`rm ${DATA}/member/wal/*.wal`)
    return {
      says: /systemctl stop etcd.*the deploy operation/,
      fix: () => onFollower('systemctl stop etcd').then(() => operate('deploy')),
    }
  },
}
