import { rmSync, writeFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { storeSnapshot, prepareSnapshot } from '../../src/host/snapshot.js'
import { snapshotsForPlan } from '../../src/run/backup/snapshots.js'
import type { Run } from '../../src/run/run.js'
import { localSession } from '../host/local-session.js'
import { privateDirectory } from '../host/private-directory.js'
import * as w from '../plan/fixtures.js'

it.skipIf(process.getuid?.() !== 0)(
  'a deploy marks only the snapshots that the same run took as in use',
  async () => {
    const [session, dir] = [localSession(), privateDirectory('own-snapshots-')]
    onTestFinished(() => rmSync(dir, { recursive: true }))
    const record = {
      release: '3.5.30',
      sha256: '',
      size: 0,
      proven: false,
      compared: true,
      takenBy: 'deploy',
    }
    for (const name of ['etcd-c1-20260101T120000Z-rev5.db', 'etcd-c1-20260101T120001Z-rev9.db']) {
      const saved = await prepareSnapshot(session, dir, 1, '')
      writeFileSync(saved, '')
      await storeSnapshot(session, { dir, temporaryPath: saved, name, pathsToDelete: [], record }, '')
    }
    const run = {
      desired: { ...w.desired, snapshot: { ...w.desired.snapshot, dir } },
      signal: new AbortController().signal,
      startedAt: new Date('2026-01-01T12:00:01.750Z'),
    } as unknown as Run

    const { found } = await snapshotsForPlan(run, [session])
    expect(found.map(({ revision, inUse }) => [revision, inUse])).toEqual([
      ['9', true],
      ['5', undefined],
    ])
  },
)
