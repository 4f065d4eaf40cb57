import { describe, expect, it } from 'vitest'
import { startStoppedMembers } from '../../../src/apply/stages/start.js'
import type { Observed, OfflineData } from '../../../src/cluster/observed.js'
import type { Command } from '../../../src/ssh/host-session.js'
import * as w from '../../plan/fixtures.js'
import { type Answer, hostsThat } from '../context.fixture.js'

const [one, two, three] = w.names as [string, string, string]
const stopped = w.but(
  w.butService(w.runningHost, { activeState: 'inactive', subState: 'dead', mainPid: 0 }),
  { process: undefined, listeners: [] },
)
const waits = w.butService(w.runningHost, { activeState: 'activating', subState: 'start' })
const { clusterId, members: rows } = w.cluster
const offlineData = w.names.map((member, index): OfflineData => ({
  member,
  of: { clusterId, memberId: rows[index]!.id },
  members: rows,
}))

/** How a member behaves once it is started. */
type Fate = 'serves' | 'waits' | 'ends' | 'is refused'
const SHOWN = {
  serves: 'LoadState=loaded\nActiveState=active\nSubState=running',
  waits: 'LoadState=loaded\nActiveState=activating\nSubState=start',
  ends: 'LoadState=loaded\nActiveState=activating\nSubState=auto-restart\nResult=exit-code',
  'is refused': 'LoadState=loaded\nActiveState=inactive\nSubState=dead',
} as const satisfies Readonly<Record<Fate, string>>

const answersOf =
  (fates: readonly Fate[]) =>
  (member: string, { label, args = [] }: Command): Answer => {
    const fate = fates[w.names.indexOf(member)]!
    if (label === 'start etcd again' && fate === 'is refused') return { code: 1, stderr: 'no such unit' }
    if (label === 'inspect etcd') return { stdout: SHOWN[fate] }
    const endpoint = args.flatMap((word) => /^--endpoints=(.*)/.exec(word)?.[1] ?? [])[0]
    return endpoint === undefined
      ? {}
      : { stdout: JSON.stringify([{ endpoint, health: fate === 'serves', took: '1ms' }]) }
  }

const started = async (
  fates: readonly Fate[],
  observed: Observed = w.observedState(w.hostsOf(stopped, stopped, stopped), { offlineData }),
) => {
  const { context, ran, said } = hostsThat(answersOf(fates))
  const desired = { ...context.desired, health: { ...context.desired.health, timeoutMs: 300 } }
  const items = observed.hosts
    .filter(({ process }) => process === undefined)
    .map(({ member }) => ({ member, reason: 'stopped' }))
  const error = await startStoppedMembers(items, { ...context, desired, observed }).then(
    () => undefined,
    (thrown: Error) => thrown.message,
  )
  return { error, said, starts: ran.filter((line) => line.endsWith('start etcd again')).length }
}

describe('starting stopped members', () => {
  it('starts them together and waits until they serve', async () => {
    expect(await started(['serves', 'serves', 'serves'])).toEqual({
      error: undefined,
      said: [`starting ${one}, ${two}, ${three}`, `${one}, ${two}, ${three} serve again`],
      starts: 3,
    })
  })

  it.each<Fate>(['ends', 'is refused', 'waits'])(
    'succeeds with a warning if there is a quorum without a member that %s',
    async (fate) => {
      const { error, said } = await started(['serves', fate, 'serves'])
      expect(error).toBeUndefined()
      expect(said.slice(1)).toEqual([
        `${one}, ${three} serve again`,
        `warning: ${two}: etcd was started and does not serve; the cluster has a quorum without it`,
      ])
    },
  )

  it.each<[string, readonly Fate[], string]>([
    [
      'exit',
      ['ends', 'ends', 'waits'],
      `${one}, ${two}: etcd did not start, and the cluster cannot serve without it: systemd reports activating/auto-restart, result exit-code; the members that were started keep running`,
    ],
    ['cannot be started', ['waits', 'is refused', 'is refused'], 'no such unit'],
    [
      'do not reach a quorum in time',
      ['waits', 'waits', 'waits'],
      `${one}, ${two}, ${three}: etcd was started but does not serve after`,
    ],
  ])('fails if the members %s', async (_, fates, words) => {
    expect((await started(fates)).error).toContain(words)
  })

  it('counts members that were already running toward the quorum', async () => {
    const hosts = w.hostsOf(stopped, waits, stopped)
    const { error, starts } = await started(
      ['serves', 'waits', 'ends'],
      w.observedState(hosts, { offlineData }),
    )
    expect([error, starts]).toEqual([undefined, 2])
  })

  it('requires every started member to serve if another member is replaced next', async () => {
    const observed = w.observedState(w.hostsOf(stopped, stopped, w.runningHost), { cluster: w.cluster })
    expect((await started(['serves', 'ends', 'serves'], observed)).error).toContain(`${two}: etcd did not`)
    expect((await started(['serves', 'serves', 'serves'], observed)).error).toBeUndefined()
  })
})
