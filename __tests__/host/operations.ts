import { chmodSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Layout } from '../../src/cluster/desired.js'
import { correctKeyAndEnableService, ensureDirectories, putFiles, putUnit } from '../../src/host/files.js'
import { holdLock } from '../../src/host/lock.js'
import { activateRelease, pruneReleases, uploadArchive } from '../../src/host/release.js'
import { armRevert, disarmRevert, revertNow } from '../../src/host/revert.js'
import { clearStaged, stageNext, swapStaged } from '../../src/host/roll.js'
import { tryKeyAndCertificate } from '../../src/host/check-key-pair.js'
import { fetchFile, keepSnapshot, prepareSnapshot } from '../../src/host/snapshot.js'
import { NEXT, oneMember } from './one-member.js'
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
    go: (host) =>
      uploadArchive(host.session, {
        ...release(host),
        archive: '/dev/null',
        size: 0,
        arch: 'amd64',
        timeoutMs: 30_000,
      }),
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
      keepSnapshot(
        host.session,
        {
          dir: snapshots(host),
          saved: saved(host),
          name: 'x.db',
          deletes: [],
          record: { release: '3.6.15', proven: false, sha256: '', size: 9 },
        },
        '',
      ),
  },
  'copying a snapshot': {
    where: snapshots,
    go: (host) =>
      fetchFile(host.session, {
        path: join(snapshots(host), 'ca.pem'),
        to: join(host.folder, 'copy'),
        sha256: '',
        size: 9,
      }),
  },
  'verifying a certificate with the existing key': {
    where: ({ layout }) => layout.caDir,
    go: async ({ session, layout, folder }) => {
      const pair = { etcd: '/bin/false', caPem: '', certificatePem: '' }
      const judged = await tryKeyAndCertificate(siteOf(session, layout), pair, join(folder, 'scratch'))
      throw new Error(judged.kind === 'untried' ? judged.why : judged.kind)
    },
  },
  'verifying a certificate and key': {
    where: ({ folder }) => join(folder, 'scratches'),
    go: async ({ session, layout, folder }) => {
      const pair = { etcd: '/bin/false', caPem: '', certificatePem: '', privateKeyPem: () => '' }
      const judged = await tryKeyAndCertificate(
        siteOf(session, layout),
        pair,
        join(folder, 'scratches', 'next'),
      )
      throw new Error(judged.kind === 'untried' ? judged.why : judged.kind)
    },
  },
  'taking the lock of a service': {
    where: ({ folder }) => join(folder, 'run'),
    go: ({ session, folder }) =>
      holdLock(session, {
        serviceName: 'etcd',
        info: { run: '', actor: '', since: '' },
        folder: join(folder, 'run'),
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
          { where, go: ({ session, layout, roots }) => armRevert(siteOf(session, layout), 9, roots) },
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
                ? revertNow(siteOf(session, layout), roots)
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
    go: ({ session, layout, roots }) => disarmRevert(siteOf(session, layout), '', roots),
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
  if (work.startsWith('clearing')) await host.stage()
  if (/^(?:staging|arming|swapping|taking back|confirming)/.test(work)) await host.change()
  return host
}
