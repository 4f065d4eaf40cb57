import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { withScratchDir } from '../../src/host/scratch-member.js'
import { removeTemporaryFiles } from '../../src/host/temporary.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

const TEMPORARY = [
  'var/.etcd-deploy-scratch-1/snapshot.db',
  'var/.etcd-deploy-judge-etcd/etcd-key.pem',
  'var/.etcd-deploy-judge-renamed/etcd-key.pem',
  'var/state/renamed/next/etcd-key.pem',
  'var/state/etcd/.done/etcd-key.pem',
  'opt/.etcd-deploy-scratch-2/etcd',
  'opt/bin/.etcd/.upload-7/archive',
  'pki/.etcd-key.pem.etcd-deploy-7',
  'var/state/etcd/.previous/etcd-key.pem',
  'var/state/etcd/turn.part',
  'var/state/etcd/.bootstrap.etcd-deploy-7',
  'var/state/etcd/authentication/timer',
  'var/state/.etcd.loaded.part',
  'units/.etcd.service.etcd-deploy-unit',
  'units/etcd.service.d/etcd-deploy-restore.conf.part',
  'data/.etcd-deploy-sync',
  'wal/.etcd-deploy-sync',
  'snapshots/.in-use.part',
  'snapshots/.etcd-deploy-snapshot-7/snapshot.db',
]
const LASTING = [
  'var/state/unconfirmed/next/unit',
  'var/state/unconfirmed/previous/unit',
  'var/state/unconfirmed/outcome.part',
  'var/state/unconfirmed/authentication/cluster',
  'var/state/etcd/turn',
  'var/state/.etcd.loaded',
  'units/etcd.service',
  'units/etcd.service.d/other.conf.part',
  'data/member/snap/db',
  'opt/bin/.etcd/v3.5.30-0123456789ab/etcd',
  'pki/etcd-key.pem',
  'snapshots/etcd-1-20261201T030000Z.db',
]

describe.each(SHELLS)('temporary files under $name', ({ argv }) => {
  const session = localSession(argv)
  let root: string
  beforeEach(() => {
    root = privateDirectory('temporary-')
    for (const path of [...TEMPORARY, ...LASTING, 'locks/etcd.lock', 'locks/events.lock']) {
      mkdirSync(dirname(`${root}/${path}`), { recursive: true, mode: 0o755 })
      writeFileSync(`${root}/${path}`, '')
    }
  })
  afterEach(() => rmSync(root, { recursive: true }))

  const leftAfterRemoval = async (): Promise<readonly string[]> => {
    const places = {
      binDir: `${root}/opt/bin`,
      caDir: `${root}/pki`,
      dataDir: `${root}/data`,
      walDir: `${root}/wal`,
    }
    await removeTemporaryFiles(siteOf(session, places), `${root}/snapshots`, {
      roots: { stateDir: `${root}/var/state`, unitDir: `${root}/units` },
      locks: `${root}/locks`,
    })
    return [...TEMPORARY, ...LASTING].filter((path) => existsSync(`${root}/${path}`))
  }

  const whileLocked = async <T>(service: string, work: () => Promise<T>): Promise<T> => {
    const holder = spawn('flock', [`${root}/locks/${service}.lock`, 'sh', '-c', 'echo; cat'])
    await once(holder.stdout, 'data')
    return work().finally(() => holder.stdin.end())
  }

  it('are deleted, even for a service name that only an aborted run used, and other files are kept', async () => {
    expect(await whileLocked('etcd', leftAfterRemoval)).toEqual(LASTING)
  })

  it('are kept while a run works on another cluster on the host', async () => {
    expect(await whileLocked('events', leftAfterRemoval)).toEqual([...TEMPORARY, ...LASTING])
  })

  it('are kept in a directory that other users can write to', async () => {
    chmodSync(`${root}/snapshots`, 0o777)
    expect(await leftAfterRemoval()).toEqual([
      ...TEMPORARY.filter((path) => path.startsWith('snapshots/')),
      ...LASTING,
    ])
  })

  it('are kept while a plan uses them, but an unused empty directory is deleted immediately', async () => {
    const unused = `${root}/var/.etcd-deploy-scratch-3`
    const left = async (dir: string) => {
      mkdirSync(unused)
      await leftAfterRemoval()
      return [dir, unused].map(existsSync)
    }
    expect(await withScratchDir(session, left, `${root}/var`)).toEqual([true, false])
  })
})
