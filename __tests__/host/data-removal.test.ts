import { existsSync, readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { forceNewCluster, retireRemovedMember } from '../../src/host/data.js'
import { type Disposal, disposeOfData, shutDownMember } from '../../src/host/destroy.js'
import { SHELLS } from './local-session.js'
import { dataFiles, DROP_INS, lockDatabase, type Sandbox, sandbox, STATE } from './sandbox.js'

const at = new Date('2026-12-19T00:50:07Z')
const TIME = '20261219T005007Z'
const UNIT = 'etc/systemd/system/etcd.service'

const asRoot = describe.skipIf(process.getuid?.() !== 0).each(SHELLS)

asRoot('destroying a member under $name', ({ argv }) => {
  const homeOf = ({ path }: Sandbox) => ({
    serviceName: 'etcd',
    dataDir: path('data'),
    logDir: path('log/wal'),
    peerUrls: '',
    clientUrls: '',
  })
  const dispose = (host: Sandbox, act: Disposal['act'], isOurUnit = false) => {
    host.put(`${STATE}/destroyed/unfinished`)
    return disposeOfData(host.site, { home: homeOf(host), clusterId: 'c1', act, isOurUnit, at })
  }

  it('disables and stops the service, and blocks a start that would form an empty cluster', async () => {
    const host = sandbox(argv)
    host.put('active')
    await shutDownMember(host.site, homeOf(host), 'c1', '50')
    const block = `${DROP_INS}/etcd-deploy-destroyed.conf`
    expect(host.read('loaded')).toContain(`\nAssertPathExists=!${host.path(block)}\n`)
    expect([host.calls(), host.data()]).toEqual([['disable', 'stop'], dataFiles()])
  })

  it.each(['disable', 'stop'])('fails if systemd cannot %s the service', async (verb) => {
    const host = sandbox(argv)
    for (const name of ['active', `fail-${verb}`]) host.put(name)
    await expect(shutDownMember(host.site, homeOf(host), 'c1', '50')).rejects.toThrow(
      'cannot stop and disable',
    )
  })

  it('only renames the data, and keeps a unit that it did not write and the block on its start', async () => {
    const host = sandbox(argv)
    const kept = [UNIT, `${DROP_INS}/etcd-deploy-destroyed.conf`]
    for (const name of kept) host.put(name)
    await dispose(host, 'set-aside')
    expect(host.data()).toEqual(dataFiles(`.removed-c1-${TIME}`))
    expect(kept.filter((name) => existsSync(host.path(name)))).toEqual(kept)
  })

  it('deletes the data of this cluster only, and keeps a copy of its own unit', async () => {
    const host = sandbox(argv)
    const others = { 'data/member.removed-c2-1/snap/db': 'other', 'data/notes': 'mine' }
    for (const [name, text] of Object.entries({ ...others, [UNIT]: 'unit' })) host.put(name, text)
    await dispose(host, 'delete', true)
    expect([host.data(), existsSync(host.path(UNIT))]).toEqual([others, false])
    expect(host.read(`${STATE}/destroyed/etcd.service`)).toBe('unit')
  })

  it.each<[string, (host: Sandbox) => unknown]>([
    ['the service runs again', ({ put }) => put('active')],
    ['a process has the database open', lockDatabase],
  ])('touches no data if %s', async (_, arrange) => {
    const host = sandbox(argv)
    await arrange(host)
    await expect(dispose(host, 'delete')).rejects.toThrow('a process uses')
    expect(host.data()).toEqual(dataFiles())
  })
})

asRoot('retiring a removed member under $name', ({ argv }) => {
  it('disables and stops the service, and renames its data and its WAL', async () => {
    const host = sandbox(argv)
    await retireRemovedMember(host.site, { id: 'b1', at })
    expect([host.calls(), host.data()]).toEqual([['disable', 'stop'], dataFiles(`.removed-b1-${TIME}`)])
  })

  it.each([
    ['the service cannot be disabled', 'fail-disable', 'cannot rename'],
    ['the service cannot be stopped', 'fail-stop', 'cannot rename'],
    ['the new name is taken', `data/member.removed-b1-${TIME}`, 'already exists'],
  ])('leaves the data in place if %s', async (_, file, why) => {
    const host = sandbox(argv)
    host.put(file)
    await expect(retireRemovedMember(host.site, { id: 'b1', at })).rejects.toThrow(why)
    expect(host.data()).toMatchObject(dataFiles())
  })
})

asRoot('forcing a new cluster from one member under $name', ({ argv }) => {
  const force = ({ site }: Sandbox, more = {}) =>
    forceNewCluster(site, { id: 'a1', at, timeoutMs: 30_000, ...more })
  const forceFiles = ({ path }: Sandbox) =>
    readdirSync(path('run'), { recursive: true, encoding: 'utf8' }).filter((name) =>
      /\.(?:env|conf)$/.test(name),
    )

  it('copies the data first, and uses the flag for exactly one start', async () => {
    const host = sandbox(argv)
    await force(host)
    expect(host.data()).toEqual({ ...dataFiles(), ...dataFiles(`.kept-a1-${TIME}`) })
    expect(host.calls()).toEqual(['stop', 'start', 'enable', 'restart'])
    expect([host.read('start-env'), forceFiles(host)]).toEqual(['ETCD_FORCE_NEW_CLUSTER=true\nplain\n', []])
  })

  it('starts the member unchanged if its data cannot be copied', async () => {
    const host = sandbox(argv)
    host.stub('cp', 'exit 1')
    await expect(force(host)).rejects.toThrow('could not be copied first')
    expect([host.data(), host.read('start-env')]).toEqual([dataFiles(), 'plain\n'])
  })

  it('does nothing if the member cannot be stopped', async () => {
    const host = sandbox(argv)
    host.put('fail-stop')
    await expect(force(host)).rejects.toThrow('cannot rebuild')
    expect([host.data(), host.calls()]).toEqual([dataFiles(), ['stop']])
  })

  it('removes the flag and puts the raft snapshot back if the start fails', async () => {
    const host = sandbox(argv)
    for (const name of ['fail-start', 'data/member/snap/1-2.snap']) host.put(name)
    await expect(force(host, { members: 'old' })).rejects.toThrow('did not start as a single-member cluster')
    expect([forceFiles(host), readdirSync(host.path('data/member/snap'))]).toEqual([[], ['1-2.snap', 'db']])
  })

  it('never overwrites log entries with the commit mark', async () => {
    const host = sandbox(argv)
    await expect(force(host, { commitRecord: { offset: 0, record: Buffer.from('x') } })).rejects.toThrow(
      'log has changed',
    )
    expect([host.read('log/wal/0.wal'), host.calls()]).toEqual(['old', ['stop']])
  })
})
