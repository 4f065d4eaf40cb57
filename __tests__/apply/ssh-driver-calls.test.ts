import { describe, expect, it } from 'vitest'
import { sshDriver } from '../../src/apply/ssh-driver.js'
import type { ClusterDriver, TurnMarkers } from '../../src/engine/driver.js'
import { members, names } from '../plan/fixtures.js'
import { answering, json, type Script, scriptedHosts, statusReply } from './scripted-hosts.fixture.js'

const [first, second, third] = names as [string, string, string]
const { signal } = new AbortController()

const driverOn = (...scripts: readonly Script[]) => {
  const hosts = scriptedHosts(scripts)
  const driver = sshDriver({
    members,
    sites: hosts.context.cleanupSites,
    requestMs: 7000,
    run: { url: '', actor: '' },
    runHook: () => Promise.resolve(false),
    turnMarkers: {} as TurnMarkers,
    writeGap: () => undefined,
    say: () => undefined,
  })
  return { ...hosts, driver }
}

const status =
  (fields: object): Script =>
  (call) =>
    call.what === 'endpoint status' ? statusReply(call, fields) : undefined

describe('the SSH driver', () => {
  it.each<[string, (driver: ClusterDriver) => Promise<unknown>]>([
    ['set the rollback timer', (driver) => driver.startRollbackTimer(second, 90)],
    ['put the new files of the member in place', (driver) => driver.swapFiles(second)],
    ['restart etcd', (driver) => driver.restart(second)],
    ['confirm the change', (driver) => driver.confirmChange(second)],
    ['roll back the change', (driver) => driver.rollBack(second)],
    ['read the state of an unconfirmed change', (driver) => driver.inspectUnconfirmed!(second)],
    ['start etcd', (driver) => driver.startNewMember(second)],
    ['defrag', (driver) => driver.defragment(second, 1000, signal)],
    ['move-leader 3', (driver) => driver.moveLeader(second, { name: third, id: '3' })],
    ['member remove 3', (driver) => driver.remove('3', second)],
    ['member promote 3', (driver) => driver.promote(third, '3', second)],
  ])('runs "%s" on the right host, and reports its failure', async (what, call) => {
    const { driver, ran } = driverOn(answering(/./))
    await expect(call(driver)).rejects.toThrow('it failed')
    expect(ran()[0]).toBe(`2 ${what}`)
  })

  it('passes on the duration of the rollback timer, and returns the process that ran before', async () => {
    const { driver, calls } = driverOn(answering(/timer/, { stdout: '4711\n' }))
    expect([await driver.startRollbackTimer(second, 90), calls[0]!.args[3]]).toEqual([4711, '90'])
  })

  it.each(['confirmed', 'reverted'])('reports a change that its host has %s', async (outcome) => {
    const { driver, calls } = driverOn(answering(/confirm/, { stdout: `${outcome}\n` }))
    const turn = {
      member: second,
      act: 'roll',
      needsSoak: true,
      needsHook: false,
      mayBeDrained: false,
    } as const
    expect(await driver.confirmChange(second, 'rolled', turn)).toBe(outcome)
    expect(calls[0]!.args.slice(-2)).toEqual([
      expect.stringContaining('rolled'),
      expect.stringContaining('roll'),
    ])
  })

  it.each([
    [3, true],
    [2, false],
  ])(
    'accepts a failed transfer to member 3 only if that member leads (leader: %i)',
    async (leader, isAccepted) => {
      const { driver } = driverOn(answering(/move-leader/), status({ leader }))
      const moved = driver.moveLeader(second, { name: third, id: '3' })
      expect(
        await moved.then(
          () => true,
          () => false,
        ),
      ).toBe(isAccepted)
    },
  )

  it('refuses a defragmentation unless the disk has room for a second copy of the data', async () => {
    const withFree = (bytes: number) =>
      driverOn(status({ dbSizeInUse: 2 ** 30 }), answering(/free space/, { stdout: `${bytes}\n` })).driver
    await withFree(2 ** 32).requireRoomToDefragment(second)
    await expect(withFree(2 ** 29).requireRoomToDefragment(second)).rejects.toThrow('are needed')
  })

  it('reads the health baselines that an earlier run saved, and fails if one host does not answer', async () => {
    const saved = answering(/^2 read the health/, { stdout: 'excused\tterm *\nopen\ta:2379\n' })
    expect([...(await driverOn(saved).driver.health!.load())]).toEqual([
      [second, { knownErrors: ['term *'], openEndpoints: ['a:2379'] }],
    ])
    await expect(driverOn(answering(/^3 read the health/)).driver.health!.load()).rejects.toThrow('it failed')
  })

  it('reports a host that cannot be read as an unexpected gap, which excuses no later problem', async () => {
    const { readings: signals } = await driverOn(answering(/./)).driver.health!.read(second)
    expect(signals.host).toMatchObject({ ok: false, isUnexpected: true })
  })

  it('syncs the database after a defragmentation', async () => {
    const { driver, ran } = driverOn()
    await driver.defragment(second, 1000, signal)
    expect(ran()).toEqual(['2 defrag', expect.stringMatching(/^2 .*(?:sync|durable)/)])
  })

  it.each<[string, (driver: ClusterDriver) => Promise<unknown>]>([
    ['a removed member is still listed', (driver) => driver.remove('3', first)],
    ['a member keeps its old peer URL', (driver) => driver.updatePeerUrls('3', 'https://new:2380', first)],
    ['an added member is not listed', (driver) => driver.addLearner(second, first)],
  ])('fails although etcdctl succeeded if %s', async (_, call) => {
    const listed = json({ members: [{ ID: 3, peerURLs: ['https://old:2380'] }] })
    await expect(call(driverOn(answering(/member list/, listed)).driver)).rejects.toThrow('did not change')
  })
})
