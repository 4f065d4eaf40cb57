import { execFileSync, spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, vi } from 'vitest'
import { base64, askOnce } from '../support/member-gateway.js'
import { SETTLE, type Target, testFaults } from './fault-suite.js'
import { DATABASE_FAULTS } from './fault-table.js'

const DATABASE = '/var/lib/etcd/member/snap/db'
const QUOTA = 16 * 2 ** 20
const VALUE = base64('x'.repeat(200_000))

const askLeader = ({ addresses, leader, client }: Target, path: string, body: object = {}) =>
  askOnce(addresses[leader - 1]!, client, `/v3/${path}`, body)

const fillTo = async (target: Target, shareOfQuota: number): Promise<void> => {
  const size = async () => Number((await askLeader(target, 'maintenance/status'))['dbSize'])
  for (let n = 0; (await size()) < shareOfQuota * QUOTA; n++) {
    await askLeader(target, 'kv/put', { key: base64(`/fill/${n}`), value: VALUE })
  }
}

const deleteAndCompact = async (target: Target): Promise<void> => {
  const { header } = JSON.parse(await target.etcdctl('del --prefix /fill/ -w json')) as {
    header: { revision: number }
  }
  await target.etcdctl(`compact --physical ${header.revision}`)
  // bbolt counts released pages as free only after later commits.
  for (const value of ['1', '2', '3'])
    await askLeader(target, 'kv/put', { key: base64('commit'), value: base64(value) })
}

/** Returns the learner's ID. etcd accepts a new member only after its peers have been connected for 5 s. */
const addLearner = async (target: Target): Promise<string> => {
  const learner = { peerURLs: [`https://${target.lab.hosts[3]!.address}:2380`], isLearner: true }
  const { member } = await vi.waitFor(() => askLeader(target, 'cluster/member/add', learner), SETTLE)
  return (member as { ID: string }).ID
}

testFaults(
  DATABASE_FAULTS,
  {
    diverged: async ({ etcdctl, onFollower, follower }) => {
      await etcdctl('put balance 1-in-the-account')
      // bbolt has no checksums of values, and etcd sees the change through its memory map.
      const overwrite = async (digit: number) => {
        await onFollower(`grep -q in-the-account ${DATABASE}
          for at in $(grep -abo '.-in-the-account' ${DATABASE} | cut -d: -f1); do
            printf ${digit} | dd of=${DATABASE} bs=1 seek=$at conv=notrunc
          done`)
        // Until its next commit, etcd may read a small bucket from a copy.
        await etcdctl('put commit now')
        expect(await etcdctl('get balance', follower)).toContain(`${digit}-in-the-account`)
      }
      await vi.waitFor(() => overwrite(2), SETTLE)
      // The majority can be wrong too, so the finding blames no member.
      return { hosts: [], says: /snapshot/, fix: () => overwrite(1) }
    },

    nearQuota: async (target) => {
      await fillTo(target, 0.86)
      return {
        hosts: target.hosts,
        fix: () => deleteAndCompact(target).then(() => target.etcdctl('defrag --cluster')),
      }
    },

    overQuota: async (target) => {
      await expect(fillTo(target, 2)).rejects.toThrow('database space exceeded')
      return {
        hosts: 'any',
        says: /recover-space/,
        fix: () => target.etcdctl('del --prefix /fill/'),
      }
    },

    orphanedAlarm: async (target) => {
      const ID = await addLearner(target)
      await askLeader(target, 'maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE', memberID: ID })
      await askLeader(target, 'cluster/member/remove', { ID })
      return {
        hosts: [],
        says: /removed member.*run etcdctl alarm disarm/,
        fix: () => target.etcdctl('alarm disarm'),
      }
    },

    fragmented: async (target) => {
      await fillTo(target, 0.6)
      await deleteAndCompact(target)
      return {
        hosts: target.hosts,
        says: /defrag-threshold: 10% 1MiB/,
      }
    },

    defragmenting: async ({ etcdctl, follower, name }) => {
      const pid = String(
        execFileSync('pgrep', ['-f', `^/opt/kube/bin/etcd --name=${name(follower)} `]),
      ).trim()
      // Holding the final rename makes it last as long as that of a large database.
      const delay = ['-e', 'trace=/^rename', '-e', 'inject=/^rename:delay_enter=600000000']
      const tracer = spawn('strace', ['-qq', '-f', '-p', pid, ...delay], { stdio: 'ignore' })
      await expect
        .poll(() => readFileSync(`/proc/${pid}/status`, 'utf8'), SETTLE)
        .toMatch(/TracerPid:\s[1-9]/)
      await expect(etcdctl('--command-timeout 3s defrag', follower)).rejects.toThrow()
      return { says: /being defragmented.*do not restart/, fix: async () => tracer.kill('SIGKILL') }
    },

    unstartedLearner: async (target) => {
      await addLearner(target)
      return { hosts: [], says: /never started/ }
    },
  },
  // With one commit for each write, the files of all members grow in the same small steps.
  { 'etcd-args': `--quota-backend-bytes=${QUOTA}\n--backend-batch-limit=1` },
)
