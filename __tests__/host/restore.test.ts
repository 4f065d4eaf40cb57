import { existsSync, rmSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { RestoreRecord } from '../../src/cluster/data/restore-record.js'
import {
  activateRestoredData,
  blockStartForRestore,
  buildRestoredData,
  discardUnrecordedData,
  moveOldDataAside,
  rollBackRestore,
  stopForRestore,
  writeRestoreRecord,
} from '../../src/host/restore.js'
import { SHELLS } from './local-session.js'
import { dataFiles, DROP_INS, lockDatabase, type Sandbox, sandbox, STATE } from './sandbox.js'

const BEGUN = { phase: 'begun', token: 'token', suffix: 'removed-1', wasRunning: true } as RestoreRecord
const COMMITTED = { ...BEGUN, phase: 'committed' } as const
const OPEN = { ...BEGUN, phase: 'open' } as const

const BLOCK = `${DROP_INS}/etcd-deploy-restore.conf`
const NEW_DATA = 'data/.etcd-deploy-restore'
const KEPT = dataFiles('.removed-1')

const STEPS = {
  build: ({ put }: Sandbox) => {
    put(`${NEW_DATA}/member/snap/db`, 'new')
    put(`${NEW_DATA}/token`)
    put('log/wal.etcd-deploy-restore/0.wal', 'new')
  },
  block: ({ site }: Sandbox) => blockStartForRestore(site, BEGUN),
  setAside: ({ site }: Sandbox) => moveOldDataAside(site, BEGUN),
  commit: ({ site }: Sandbox) => writeRestoreRecord(site, COMMITTED),
}

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('a restore on a host under $name', ({ argv }) => {
  /** Returns a host on which the restore has run up to and including this step. */
  const after = async (last: keyof typeof STEPS): Promise<Sandbox> => {
    const host = sandbox(argv)
    for (const [name, step] of Object.entries(STEPS)) {
      await step(host)
      if (name === last) break
    }
    return host
  }
  const traces = ({ path }: Sandbox) => [BLOCK, `${STATE}/restore`].filter((name) => existsSync(path(name)))

  it('blocks the start of the service before it stops it', async () => {
    const host = await after('block')
    await stopForRestore(host.site, 'wait')
    expect(host.read('loaded')).toContain(`\nAssertPathExists=!${host.path(BLOCK)}\n`)
    expect(host.calls()).toEqual(['stop'])
    host.put('fail-stop')
    await expect(stopForRestore(host.site, 'wait')).rejects.toThrow('cannot stop the old member')
  })

  it('does not stop, rename or commit anything unless the start is blocked', async () => {
    const host = await after('build')
    const before = host.data()
    for (const step of [() => stopForRestore(host.site, 'kill'), STEPS.setAside, STEPS.commit])
      await expect(step(host)).rejects.toThrow('etcd-deploy-restore.conf is missing')
    expect([host.data(), host.calls(), traces(host)]).toEqual([before, [], []])
  })

  it.each<[string, (host: Sandbox) => unknown, string]>([
    ['a process has its database open', lockDatabase, 'a process still has'],
    ['the new name is taken', ({ put }) => put('data/member.removed-1/snap/db'), 'already exists'],
  ])('does not rename the old data if %s', async (_, arrange, why) => {
    const host = await after('block')
    await arrange(host)
    await expect(STEPS.setAside(host)).rejects.toThrow(why)
    expect(host.data()).toMatchObject(dataFiles())
  })

  it.each([
    ['enable', { ...KEPT, ...dataFiles('', 'new') }, ['enable', 'start']],
    ['disable', KEPT, ['disable']],
  ] as const)('keeps the old data, and unblocks the service to %s it', async (mode, data, calls) => {
    const host = await after('commit')
    await activateRestoredData(host.site, OPEN, mode)
    expect([host.data(), host.calls(), traces(host)]).toEqual([data, calls, []])
    expect(host.read(`${STATE}/restored`)).toContain('"open"')
    expect(host.read('loaded')).toBe('')
  })

  it.each([
    ['is not the data that was verified', `${NEW_DATA}/token`],
    ['has no database', `${NEW_DATA}/member/snap/db`],
    ['has no WAL', 'log/wal.etcd-deploy-restore'],
  ])('does not start the member if the new data %s', async (_, missing) => {
    const host = await after('commit')
    rmSync(host.path(missing), { recursive: true })
    await expect(activateRestoredData(host.site, OPEN, 'start')).rejects.toThrow(
      'is missing, or is not the data',
    )
    expect([host.calls(), traces(host).length]).toEqual([[], 2])
  })

  it('activates nothing without a record', async () => {
    const host = await after('build')
    await activateRestoredData(host.site, OPEN, 'start')
    expect([host.data(), host.calls()]).toEqual([expect.objectContaining(dataFiles()), []])
  })

  it.each([
    ['and starts a member that ran', true, false, ['start'], []],
    [
      'but not its record if asked, and leaves a stopped member stopped',
      false,
      true,
      [],
      [`${STATE}/restore`],
    ],
  ])('is rolled back %s', async (_, wasRunning, keepsRecord, calls, left) => {
    const host = await after('setAside')
    await rollBackRestore(host.site, { ...BEGUN, wasRunning }, { keepsRecord })
    expect([host.data(), host.calls(), traces(host)]).toEqual([dataFiles(), calls, left])
    expect(host.read('loaded')).toBe('')
  })

  it('does not start a member without a WAL in a rollback, because it would form a new cluster', async () => {
    const host = await after('block')
    rmSync(host.path('log/wal'), { recursive: true })
    await rollBackRestore(host.site, BEGUN)
    expect(host.calls()).toEqual([])
  })

  it('keeps its new data once it is committed, whatever a later run asks for', async () => {
    const host = await after('commit')
    const before = host.data()
    const build = { file: host.path('a.db'), token: '', command: ['/usr/bin/true'], workMs: 0 }
    await expect(rollBackRestore(host.site, BEGUN)).rejects.toThrow('the restore is committed')
    await expect(buildRestoredData(host.site, { ...build, pems: () => ['a', 'b', 'c'] })).rejects.toThrow(
      'the restore is committed',
    )
    await discardUnrecordedData(host.site)
    expect([host.data(), traces(host).length]).toEqual([before, 2])
  })

  it('deletes only the new data of a restore that never began', async () => {
    const host = await after('build')
    await discardUnrecordedData(host.site)
    expect(host.data()).toEqual(dataFiles())
  })

  it('fails if the snapshot tool fails', async () => {
    const { site, put, path } = sandbox(argv)
    put('a.db')
    const build = { file: path('a.db'), token: 't', command: ['/usr/bin/false'], workMs: 0 }
    await expect(buildRestoredData(site, { ...build, pems: () => ['a', 'b', 'c'] })).rejects.toThrow('false')
  })
})
