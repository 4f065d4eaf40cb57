/**
 * Files that are stored on hosts, each in the shortest form that was ever written. They must stay readable, so
 * their text is literal here, and never comes from the code that writes them.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { dirname } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import { readFacts } from '../../src/host/facts.js'
import { loadBaseline } from '../../src/host/health-baseline.js'
import { readBootFacts } from '../../src/host/restarts.js'
import { readUnfinishedRestores } from '../../src/host/restore.js'
import type { Site } from '../../src/host/site.js'
import { listSnapshots } from '../../src/host/stored-snapshots.js'
import { backupsNewestFirst, storedSnapshot } from '../../src/plan/restore/choose-snapshot.js'
import { continuedIdentityFindings } from '../../src/plan/restore/old-cluster.js'
import type { Command } from '../../src/ssh/host-session.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import * as w from '../plan/fixtures.js'
import { situation } from '../plan/restore/fixtures.js'
import { localSession } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

const SNAPSHOT = 'etcd-c1-20261123T091500Z-rev42.db'
const SHA256 = 'ab'.repeat(32)

const RESTORE_RECORD = {
  phase: 'begun',
  token: '0123456789abcdef0123456789abcdef',
  clusterId: 'c2',
  oldClusterId: '',
  from: '{"kind":"latest"}',
  snapshot: {
    name: SNAPSHOT,
    member: 'etcd-1',
    path: `/var/backups/etcd/${SNAPSHOT}`,
    sha256: SHA256,
    size: 544,
    hasHash: true,
    minor: '3.5',
    release: '3.5.30',
    clusterId: 'c1',
    revision: '42',
    time: '2026-11-23T09:15:00Z',
  },
  digest: SHA256,
  version: '3.5.30',
  members: { 'etcd-1': 'https://10.0.0.1:2380' },
  revision: '42',
  oldRevision: '',
  suffix: 'removed-20261124T080000Z',
  wasRunning: false,
}

let root: string
let site: Site

const put = (path: string, text: string, mode = 0o600): void => {
  mkdirSync(dirname(`${root}/${path}`), { recursive: true, mode: 0o700 })
  writeFileSync(`${root}/${path}`, text, { mode })
}

beforeEach(() => {
  root = privateDirectory('formats-')
  put('bin/systemctl', '#!/bin/sh\necho LoadState=not-found\n', 0o755)
  const session = localSession(undefined, { PATH: `${root}/bin:${ENVIRONMENT.PATH}` })
  const moved = (text: string): string =>
    text.replaceAll(/\/(?:run\/etcd-deploy|var\/lib\/etcd-deploy|etc\/systemd\/system)/g, `${root}/state`)
  const run = (command: Command) =>
    session.run({ ...command, script: moved(command.script), args: (command.args ?? []).map(moved) })
  const paths = { binDir: `${root}/bin`, caDir: root, dataDir: `${root}/data` }
  site = siteOf({ ...session, run }, { ...paths, serviceUser: userInfo().username })
})
afterEach(() => rmSync(root, { recursive: true }))

describe('the state directory', () => {
  it.each<[string, string, string, Partial<HostObserved>]>([
    ['a change of users', 'users', '', { hasUnverifiedUsers: true }],
    ['a downgrade', 'downgrade', '', { hasDowngradeMarker: true }],
    ['a move of data', 'previous/moves', 'etcd\n20261123T091500Z\n', { isMovingData: true }],
    [
      'a destroyed member',
      'destroyed/member',
      '{"serviceName":"etcd","dataDir":"/srv/etcd","logDir":"","peerUrls":"","clientUrls":"","clusterId":"c1"}\n',
      { destroyed: { serviceName: 'etcd', clusterId: 'c1', dataDir: '/srv/etcd', unitText: '' } },
    ],
    [
      'a finished restore',
      'restored',
      JSON.stringify({ ...RESTORE_RECORD, phase: 'done', oldClusterId: 'c1' }),
      { restored: { clusterId: 'c2', oldClusterId: 'c1' } },
    ],
    [
      "a member's turn",
      'turn',
      '{"member":"etcd-1","act":"move","soak":"passed","hooks":"after"}',
      {
        unfinishedTurns: [
          { member: 'etcd-local', act: 'move', needsSoak: false, needsHook: true, mayBeDrained: false },
        ],
      },
    ],
  ])('has a readable marker file of %s', async (_, name, text, expected) => {
    put(`state/etcd/${name}`, text)
    expect((await readFacts(site, { ports: [] })).host).toMatchObject(expected)
  })

  it('has a readable health baseline', async () => {
    put('state/etcd/health-before', 'excused\tNOSPACE\nopen\t10.0.0.2:2379\n')
    expect(await loadBaseline(site)).toEqual({ knownErrors: ['NOSPACE'], openEndpoints: ['10.0.0.2:2379'] })
  })

  it('has a readable progress file of a reboot', async () => {
    put('state/etcd/reboot', 'an-earlier-boot-id\nopen\n')
    expect((await readBootFacts(site, 'reboot', [])).note).toMatchObject({ hadEffect: true, isOpen: true })
  })

  it('has a readable restore record without optional fields, which rules out no expect-cluster-id', async () => {
    put('state/etcd/restore', `${JSON.stringify(RESTORE_RECORD)}\n`)
    const records = await readUnfinishedRestores(site)
    expect(records).toEqual([RESTORE_RECORD])

    const expecting = situation({ desired: { health: { ...w.desired.health, expectClusterId: 'beef' } } })
    expect(continuedIdentityFindings(expecting, records[0]!)).toEqual([])
    expect(continuedIdentityFindings(expecting, { ...records[0]!, expectClusterId: '' })).toHaveLength(1)
  })
})

it.each([
  ['no record', undefined, { release: '', sha256: '', proven: false }],
  [
    'a record',
    `release=3.5.30 proven=true sha256=${SHA256} size=544 compared=true by=backup keep=7 given=2026-11-23T09:15:00Z\n`,
    {
      release: '3.5.30',
      proven: true,
      sha256: SHA256,
      compared: true,
      takenBy: 'backup',
      keep: { count: 7, time: '2026-11-23T09:15:00Z' },
    },
  ],
])('a snapshot with %s is listed as a complete backup', async (_, record, expected) => {
  put(`snapshots/${SNAPSHOT}`, 'x'.repeat(544))
  if (record !== undefined) put(`snapshots/.${SNAPSHOT}.info`, record)
  const files = await listSnapshots(site, `${root}/snapshots`)
  expect(backupsNewestFirst(files.map((file) => storedSnapshot('etcd-1', '/snapshots', file)))).toMatchObject(
    [{ name: SNAPSHOT, clusterId: 'c1', revision: '42', complete: true, ...expected }],
  )
})
