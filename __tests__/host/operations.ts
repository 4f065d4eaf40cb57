import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmodSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Layout } from '../../src/cluster/desired.js'
import { correctKeyAndEnableService, ensureDirectories, putFiles, putUnit } from '../../src/host/files.js'
import { holdLock } from '../../src/host/lock.js'
import { activateRelease, pruneReleases, uploadArchive } from '../../src/host/release.js'
import { armRollbackTimer, disarmRollbackTimer, rollBackNow } from '../../src/host/rollback-timer.js'
import { clearStaged, stageNext, swapStaged } from '../../src/host/staged-files.js'
import { tryKeyAndCertificate } from '../../src/host/check-key-pair.js'
import { fetchFile, storeSnapshot, prepareSnapshot } from '../../src/host/snapshot.js'
import { NEXT, oneMember, put } from './one-member.js'
import { siteOf } from './site.js'

export type Host = ReturnType<typeof oneMember>

/** An operation that changes a host. */
export interface Work {
  /**
   * The directory that the operation works in and that a test may replace. The host has a deployed member
   * with a change in progress.
   */
  readonly where: (host: Host) => string
  readonly go: (host: Host) => Promise<unknown>
  /** The result of an operation that leaves no trace on the host. */
  readonly result?: string
}

const LAYOUT_DIRECTORIES = ['dataDir', 'walDir', 'binDir', 'caDir'] as const
export const withWal = ({ layout }: Host): Layout => ({
  ...layout,
  walDir: join(dirname(layout.dataDir), 'wal'),
})
export const snapshots = ({ layout }: Host): string => join(dirname(layout.dataDir), 'snapshots')
export const saved = (host: Host): string => join(snapshots(host), '.etcd-deploy-snapshot-1', 'snapshot.db')
const file = (path: string) => ({ path, mode: '600', owner: 'root', group: 'root', content: 'new' })
const release = ({ layout }: Host) => ({ binDir: layout.binDir, version: '3.5.30', sha256: 'b'.repeat(64) })
const checksumOf = (path: string) => ({
  sha256: createHash('sha256').update(readFileSync(path)).digest('hex'),
  size: statSync(path).size,
})

/** Packs a release whose binaries only print their version, and returns the path of the archive. */
const packRelease = ({ folder: dir }: Host): string => {
  mkdirSync(join(dir, 'release'))
  for (const tool of ['etcd', 'etcdctl'])
    put(join(dir, 'release', tool), '#!/bin/sh\necho etcd Version: 3.5.30\n')
  execFileSync('tar', ['-czf', 'release.tar.gz', 'release'], { cwd: dir })
  return join(dir, 'release.tar.gz')
}

/** The stand-in for etcd refuses every pair, so `refused` shows that the script has come as far as starting it. */
const tryPair = async ({ session, layout }: Host, scratch: string, key = {}): Promise<string> => {
  const pair = { etcd: '/bin/false', caPem: '', certificatePem: '', ...key }
  const check = await tryKeyAndCertificate(siteOf(session, layout), pair, scratch)
  if (check.kind === 'untried') throw new Error(check.why)
  return check.kind
}

/** Every operation of the host scripts that changes a member's host, with the directory that it works in. */
export const WORKS: Readonly<Record<string, Work>> = {
  ...Object.fromEntries(
    LAYOUT_DIRECTORIES.map((name): [string, Work] => [
      `making ${name}`,
      {
        where: (host) => withWal(host)[name],
        go: (host) => ensureDirectories(siteOf(host.session, withWal(host))),
      },
    ]),
  ),
  'writing files': {
    where: ({ layout }) => layout.caDir,
    go: ({ session, layout }) => putFiles(session, [file(join(layout.caDir, 'ca.pem'))]),
  },
  'correcting modes': {
    where: ({ layout }) => layout.caDir,
    go: ({ session, layout }) => correctKeyAndEnableService(siteOf(session, layout)),
  },
  'writing the unit': {
    where: ({ roots }) => roots.unitDir,
    go: ({ session, roots }) => putUnit(siteOf(session, { serviceName: 'etcd' }), 'new', roots.unitDir),
  },
  'uploading a release': {
    where: ({ layout }) => join(layout.binDir, '.etcd'),
    go: (host) => {
      const archive = packRelease(host)
      const upload = { ...release(host), archive, ...checksumOf(archive), arch: 'amd64', timeoutMs: 30_000 }
      return uploadArchive(host.session, upload)
    },
  },
  'switching releases': {
    where: ({ layout }) => layout.binDir,
    go: (host) => activateRelease(host.session, release(host)),
  },
  'switching to a release in the release directory': {
    where: ({ layout }) => join(layout.binDir, '.etcd'),
    go: (host) => activateRelease(host.session, release(host)),
  },
  'deleting releases': {
    where: ({ layout }) => join(layout.binDir, '.etcd'),
    go: ({ session, layout }) =>
      pruneReleases(siteOf(session, { binDir: layout.binDir }), ['3.7.1'], '/nonexistent'),
  },
  'preparing a snapshot': {
    where: snapshots,
    go: (host) => prepareSnapshot(host.session, snapshots(host), 1, ''),
  },
  'keeping a snapshot': {
    where: snapshots,
    go: (host) =>
      storeSnapshot(
        host.session,
        {
          dir: snapshots(host),
          temporaryPath: saved(host),
          name: 'x.db',
          pathsToDelete: [],
          record: { release: '3.6.15', proven: false, sha256: '', size: 9 },
        },
        '',
      ),
  },
  'copying a snapshot': {
    where: snapshots,
    go: (host) =>
      fetchFile(host.session, {
        path: saved(host),
        to: join(host.folder, 'copy'),
        ...checksumOf(saved(host)),
      }),
  },
  'verifying a certificate with the existing key': {
    where: ({ layout }) => layout.caDir,
    go: (host) => tryPair(host, join(host.folder, 'scratch')),
    result: 'refused',
  },
  'verifying a certificate and key': {
    where: ({ folder: dir }) => join(dir, 'scratches'),
    go: (host) => tryPair(host, join(host.folder, 'scratches', 'next'), { privateKeyPem: () => '' }),
    result: 'refused',
  },
  'taking the lock of a service': {
    where: ({ folder: dir }) => join(dir, 'run'),
    go: ({ session, folder: dir }) =>
      holdLock(session, {
        serviceName: 'etcd',
        info: { run: '', actor: '', since: '' },
        directory: join(dir, 'run'),
      }),
  },
  'staging a change': {
    where: ({ roots }) => roots.stateDir,
    go: ({ session, layout, roots }) => stageNext(siteOf(session, layout), NEXT, roots),
  },
  'clearing what was staged': {
    where: ({ state }) => state,
    go: ({ session, layout, roots }) => clearStaged(siteOf(session, layout), roots),
  },
  ...Object.fromEntries(
    (['state', 'caDir', 'binDir', 'unitDir'] as const).flatMap((name): [string, Work][] => {
      const where = (host: Host): string =>
        ({ state: host.state, unitDir: host.roots.unitDir, ...host.layout })[name]
      return [
        [
          `arming (${name})`,
          { where, go: ({ session, layout, roots }) => armRollbackTimer(siteOf(session, layout), 9, roots) },
        ],
        [
          `swapping (${name})`,
          { where, go: ({ session, layout, roots }) => swapStaged(siteOf(session, layout), roots) },
        ],
        [
          `taking back (${name})`,
          {
            where,
            go: ({ session, layout, roots, state }) =>
              name === 'state'
                ? rollBackNow(siteOf(session, layout), roots)
                : session
                    .run({ label: 'revert', script: `sh '${state}/previous/revert'`, timeoutMs: 30_000 })
                    .then(({ code, stderr }) => {
                      if (code !== 0) throw new Error(stderr)
                    }),
          },
        ],
      ]
    }),
  ),
  'confirming a change': {
    where: ({ state }) => state,
    go: ({ session, layout, roots }) => disarmRollbackTimer(siteOf(session, layout), '', roots),
  },
}

/**
 * Creates a deployed member with the directories that the named operation needs, and with a change in
 * progress if the operation requires one.
 */
export const hostFor = async (shell: readonly string[], work: string): Promise<Host> => {
  const host = oneMember(shell)
  chmodSync(host.folder, 0o755)
  for (const path of [snapshots(host), withWal(host).walDir, host.layout.dataDir]) mkdirSync(path)
  for (const name of ['run', 'scratches']) mkdirSync(join(host.folder, name))
  mkdirSync(dirname(saved(host)))
  put(saved(host), 'snapshot')
  if (work.startsWith('clearing')) await host.stage()
  if (/^(?:staging|arming|swapping|taking back|confirming)/.test(work)) await host.change()
  return host
}
