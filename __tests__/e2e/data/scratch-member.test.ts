import { readFile, stat } from 'node:fs/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { ALL_KEYS, lossLines } from '../../../src/cluster/keys/keys.js'
import { parseWritten, putTransaction } from '../../../src/etcd/api/transactions.js'
import {
  type ScratchRequest,
  unprivilegedTools,
  withScratchEtcd,
  withScratchRelease,
} from '../../../src/host/scratch-member.js'
import { countRestoreLoss } from '../../../src/observe/compare-keys.js'
import { clusterKeys, examineSnapshotEtcd, scanKeys, type SnapshotServer } from '../../../src/observe/keys.js'
import { createCa } from '../../../src/pki/new-ca.js'
import type { HostSession } from '../../../src/ssh/host-session.js'
import { openSession } from '../../../src/ssh/session.js'
import { siteOf } from '../../host/site.js'
import { longUnless } from '../../long.js'
import { blankHosts, e2eLab, LATEST, missingIn, OLD, VERSION } from '../support/lab.js'

const EVERY_BYTE = String.fromCharCode(...Array.from({ length: 256 }, (_, byte) => byte))
const ACCESS = { endpoint: 'http://127.0.0.1:2379' }

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab(1)
})
afterAll(() => blankHosts(lab, [1]))

const connect = async (): Promise<HostSession> =>
  openSession({
    member: 'one',
    target: { user: 'root', host: lab.hosts[0]!.address, port: 22 },
    auth: { privateKey: await readFile(lab.ssh.keyFile, 'utf8') },
    knownHosts: await readFile(lab.ssh.knownHostsFile, 'utf8'),
    hostKeyChecking: 'strict',
    jumps: [],
  })
const onHost = (lines: string) => lab.on(1, `set -e; PATH=/srv/bin:$PATH; ${lines}`)
const leftovers = () => lab.on(1, `ls -A /var/lib /opt | grep etcd-deploy; pgrep -a -u 65533; true`)

const open = async <T>(
  session: HostSession,
  more: Partial<ScratchRequest>,
  work: (member: SnapshotServer) => T | Promise<T>,
): Promise<T> => {
  const { certificatePem, privateKeyPem } = await createCa(new Date(), 'root', 'ecdsa-p256')
  const pair = () => certificatePem + privateKeyPem()
  const request = {
    path: '/root/good.db',
    clientTools: unprivilegedTools('/srv/bin'),
    tlsPair: pair,
    ...more,
  }
  return withScratchEtcd(session, request, async (etcd) => work(await examineSnapshotEtcd(session, etcd)))
}

for (const version of [VERSION, OLD, '3.5.16', LATEST[1], LATEST[2]]) {
  test(
    `etcd ${version}: a temporary etcd reads a snapshot with authentication on a blank host, opens no port, and leaves nothing behind`,
    longUnless(version === VERSION),
    async ({ skip, onTestFinished }) => {
      if (missingIn(lab, [version]).length > 0) skip()
      await blankHosts(lab, [1])
      const session = await connect()
      onTestFinished(() => session.close())
      const { file: archive, sha256 } = lab.mirror.archives[version]!
      const { size } = await stat(archive)
      const release = {
        binDir: '/opt/new/bin',
        version,
        sha256,
        archive,
        size,
        arch: 'amd64',
        timeoutMs: 120_000,
      }
      await withScratchRelease(session, release, (dir) => onHost(`cp -a ${dir} /srv/bin`))
      await onHost(
        `systemd-run -q --unit=source -p Type=notify /srv/bin/etcd --data-dir=/srv/data --heartbeat-interval=10 --election-timeout=50`,
      )
      const saved = [
        [EVERY_BYTE, EVERY_BYTE],
        ['--flag', ''],
        ...Array.from({ length: 100 }, (_, n) => [`/registry/pods/${100 + n}`, 'old']),
      ] as [string, string][]
      const puts = saved.map(([key, value]) => ({ key, value, lease: '', ifRevision: '0' }))
      const put = async () =>
        parseWritten(
          (
            await clusterKeys(siteOf(session, { binDir: '/srv/bin' }), ACCESS).etcdctl(
              ['txn'],
              putTransaction(puts),
            )
          ).stdout,
        )
      expect([await put(), await put()]).toEqual([true, false])
      const hashed = await onHost(`etcdctl lease grant 600; etcdctl endpoint hashkv -w json
etcdctl user add root:word; etcdctl auth enable; etcdctl --user root:word snapshot save /root/good.db
etcdctl --user root:word auth disable
etcdctl del --prefix /registry/pods/19; etcdctl put /registry/pods/100 new; etcdctl put /registry/secrets/a/b new`)

      const listening = () => onHost(`cat /proc/net/tcp /proc/net/tcp6 | grep -c ' 0A '`)
      const ports = await listening()
      await open(session, {}, async (member) => {
        expect(member.contents).toMatchObject({
          revision: '2',
          keys: 102,
          hash: /"hash":(\d+)/.exec(hashed)?.[1],
          release: version.slice(0, 3),
          alarms: [],
          authState: { isOn: true },
          leases: 1,
          members: [{ id: '8e9e05c52164694d' }],
        })
        const found = []
        for await (const { key, value } of scanKeys(member.keys, { ranges: [ALL_KEYS], withValues: true }))
          found.push([key, value])
        expect(found).toEqual(saved)
        const loss = await countRestoreLoss(member, siteOf(session, { binDir: '/srv/bin' }), ACCESS.endpoint)
        expect(loss.ok ? [loss.value.liveRevision, ...lossLines(loss.value)] : loss).toEqual([
          '5',
          '/registry/pods: the restore sets 1 key back to an older value, brings back 10 deleted keys',
          '/registry/secrets: the restore deletes 1 newer key',
        ])
        expect(await listening()).toBe(ports)
        expect(
          await onHost(`stat -c '%U %a' /var/lib/.etcd-deploy-scratch-*; pgrep -c -u 65533 -x etcd`),
        ).toBe('root 700\n1\n')
      })
      expect(await leftovers()).toBe('')

      // The last two directories are what a power loss leaves.
      await onHost(`cd /root; head -c 9000 good.db >cut.db; head -c -32 good.db >bare.db; : >empty.db
sed s/pods/pads/ good.db >altered.db
mkdir /var/lib/.etcd-deploy-scratch-0
mkdir /var/lib/.etcd-deploy-scratch-1; cp good.db /var/lib/.etcd-deploy-scratch-1`)
      for (const name of ['cut', 'bare', 'empty', 'altered'])
        await expect(open(session, { path: `/root/${name}.db` }, () => name)).rejects.toThrow(
          'etcd rejects it',
        )
      expect(await leftovers()).toBe('')

      const bump = version === OLD ? 0 : 1000
      await open(
        session,
        { path: '/root/bare.db', skipHash: true, bumpRevisionBy: String(bump) },
        async ({ contents, keys }) => {
          expect([contents.revision, contents.keys, keys.revision]).toEqual(['2', 102, String(2 + bump)])
          await session.close()
          await expect.poll(leftovers, { timeout: 30_000 }).toBe('')
        },
      )
    },
  )
}
