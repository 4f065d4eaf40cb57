import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { sshTurnMarkers } from '../../src/apply/turn-markers.js'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import type { UnfinishedTurn } from '../../src/cluster/roll/turn.js'
import { disarmRollbackTimer } from '../../src/host/rollback-timer.js'
import { sh } from '../../src/host/scripts.js'
import type { Site } from '../../src/host/site.js'
import { parseTurnMarkers, turnMarkerText } from '../../src/host/turn-marker.js'
import type { Command } from '../../src/ssh/host-session.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import { changed } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { localSession, SHELLS } from './local-session.js'
import { oneMember } from './one-member.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

const USER = userInfo().username
const [one, two] = w.names as [string, string]
const TURN: UnfinishedTurn = {
  member: one,
  act: 'move',
  needsSoak: true,
  needsHook: true,
  mayBeDrained: false,
}

let root: string

beforeEach(() => {
  root = privateDirectory('turn-')
  for (const directory of ['bin', ...w.names]) mkdirSync(`${root}/${directory}`, { mode: 0o700 })
  writeFileSync(`${root}/bin/systemctl`, '#!/bin/sh\necho LoadState=not-found\n', { mode: 0o755 })
})
afterEach(() => rmSync(root, { recursive: true }))

/** Runs a command with the host's system directories redirected to the member's test directory. */
const runOn = (member: string, command: Command) => {
  const moved = (text: string): string =>
    text.replaceAll(/\/(?:run\/etcd-deploy|var\/lib\/etcd-deploy|etc\/systemd\/system)/g, `${root}/${member}`)
  const session = localSession(undefined, { PATH: `${root}/bin:${ENVIRONMENT.PATH}` })
  return session.run({ ...command, script: moved(command.script), args: (command.args ?? []).map(moved) })
}

const runScriptOn = async (member: string, script: string, args: readonly string[]): Promise<string> => {
  const result = await runOn(member, { label: 'test', script, args, timeoutMs: 30_000 })
  expect(result).toMatchObject({ code: 0 })
  return result.stdout
}

const markersOn = async (member: string, service = 'etcd') => {
  const marker = `/var/lib/etcd-deploy/${service}/bootstrap`
  const args = [service, `${root}/bin`, root, `${root}/data`, '', USER, '', marker, root, root]
  const rows = (await runScriptOn(member, sh.facts, args)).split('\n').map((row) => row.split('\t'))
  return parseTurnMarkers(
    member,
    rows.flatMap(([key, ...fields]) => (key === 'turn' ? [fields] : [])),
  )
}

const markerFiles = (leaves?: string, first: Partial<HostObserved> = {}) => {
  const sites = w.names.map((member): Site => ({
    ...siteOf(localSession(), w.desired.layout),
    member,
    run: (command) => runOn(member, command),
  }))
  const task = {
    members: [
      { name: one, isVoter: true, version: '', needsChange: true, ...(leaves && { leavingId: leaves }) },
    ],
  }
  const observed = changed({ 0: () => first })
  return sshTurnMarkers({ desired: w.desired, observed, sites })({ task, members: w.members })
}

it("host facts include a member's unfinished rolling step until its marker file is deleted", async () => {
  const turns = markerFiles()
  await turns.save(TURN)
  expect(await markersOn(one)).toEqual([TURN])
  const soaked = { ...TURN, needsSoak: false, mayBeDrained: true }
  await turns.save(soaked)
  expect(await markersOn(one)).toEqual([soaked])
  await turns.delete(one)
  expect([readdirSync(`${root}/${one}/etcd`), turns.unfinished.size]).toEqual([[], 0])
})

it('the unfinished removal of a member is recorded on a remaining host', async () => {
  await markerFiles('a1').save({ ...TURN, act: 'remove' })
  expect(await markersOn(one)).toEqual([])
  expect(await markersOn(two)).toEqual([
    { ...TURN, act: 'remove', removal: { id: 'a1', endpoint: w.members[0]!.clientUrl } },
  ])
})

it('a rolling step that renames the service is recorded under both service names', async () => {
  const adopted: HostObserved['adopted'] = {
    layout: { ...w.desired.layout, serviceName: 'former' },
    units: [],
    program: { path: '/usr/bin/etcd', version: '3.6.14' },
    override: {},
    peerCaPem: '',
  }
  await markerFiles(undefined, { adopted }).save(TURN)
  expect([await markersOn(one, 'former'), await markersOn(one)]).toEqual([[TURN], [TURN]])
})

it('a damaged marker file of a rolling step means that all its work is pending, and a temporary one is ignored', async () => {
  mkdirSync(`${root}/${one}/etcd`)
  for (const file of ['turn', 'turn-a1.part']) writeFileSync(`${root}/${one}/etcd/${file}`, '{"mem')
  expect(await markersOn(one)).toEqual([{ ...TURN, act: 'roll', mayBeDrained: true }])
})

it.each([
  ['replacing the member', () => [sh['set-aside'], 'etcd', `${root}/data`, '', 'a1', '20260101T000000Z']],
  [
    'a restore',
    () => [
      sh['restore-activate'],
      '/var/lib/etcd-deploy/etcd',
      'etcd',
      USER,
      `${root}/data`,
      '',
      '{}',
      'disable',
      '',
    ],
  ],
])("%s deletes the marker file of a member's unfinished rolling step", async (_, command) => {
  await markerFiles().save(TURN)
  writeFileSync(`${root}/${one}/etcd/restore`, '')
  const [script, ...args] = command()
  await runScriptOn(one, script!, args)
  expect(await markersOn(one)).toEqual([])
})

it.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'confirming a change records that the soak period is pending, unless the change was rolled back, under $name',
  async ({ argv }) => {
    const host = oneMember(argv)
    onTestFinished(() => host.remove())
    const confirm = () => disarmRollbackTimer(siteOf(host.session, host.layout), '', host.roots, TURN)
    await host.change()
    await host.revert()
    expect([await confirm(), existsSync(`${host.state}/turn`)]).toEqual(['reverted', false])
    await host.change()
    expect(await confirm()).toBe('confirmed')
    expect(readFileSync(`${host.state}/turn`, 'utf8')).toBe(`${turnMarkerText(TURN)}\n`)
  },
)
