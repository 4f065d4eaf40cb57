/** @module-tag long */
import { randomBytes } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { type ClientTls, memberGateway } from '../support/member-gateway.js'
import { OLD, VERSION } from '../support/lab.js'
import { outsideClient } from '../support/running-cluster.js'
import { failed } from '../support/refusal.js'
import { CAUSES, DIES_ONCE_READY, giveSmallDisks, type Cause, type Position } from './roll-causes.js'
import { atTurn, goesOn, HOSTS, mainPids, type Rollable, rollable, servesOn } from '../support/roll-faults.js'
import { changedSince, reportedFailure } from './reported-failure.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { passed, shownLog } from '../support/shape.js'
import { readBack, startWriter, type Acknowledged } from '../support/writers.js'

let cluster: Rollable
let lab: Lab
let tls: ClientTls
let base: Record<string, string>
const written: Acknowledged[] = []

const WRITTEN = 'outside/'
/**
 * etcdctl's --command-timeout. When disks fill up on a busy machine, a leader may miss its own heartbeats.
 */
const PATIENCE_MS = 5000
const addresses = (): readonly string[] => HOSTS.map((host) => lab.hosts[host - 1]!.address)

/** Runs `work` while a client writes through any member that accepts writes. */
const underWrites = async (work: () => Promise<RunResult>): Promise<RunResult> => {
  const prefix = `${WRITTEN}${Date.now()}/`
  const writer = startWriter({
    prefix,
    addresses: addresses(),
    tls,
    everyMs: 25,
    patienceMs: PATIENCE_MS,
  })
  try {
    return await work()
  } finally {
    const { acknowledged, failed: lost } = await writer.stop()
    written.push(...acknowledged)
    expect(lost).toEqual([])
    expect(acknowledged.length).toBeGreaterThan(20)
  }
}

/** Writes 2 MB per second and ignores failures, because a full disk shows only when something is written. */
const underLoad = async <T>(work: () => Promise<T>): Promise<T> => {
  const gateways = addresses().map((address) => memberGateway(address, tls))
  const key = Buffer.from('large').toString('base64')
  let current = 0
  const put = setInterval(() => {
    const { ask } = gateways[current % gateways.length]!
    ask('/v3/kv/put', { key, value: randomBytes(100_000).toString('base64') }).catch(() => current++)
  }, 50)
  try {
    return await work()
  } finally {
    clearInterval(put)
    for (const { close } of gateways) close()
  }
}

/** Checks that each member has every acknowledged write. */
const nothingIsLost = async (): Promise<void> => {
  for (const address of addresses()) {
    const has = await readBack(address, tls, WRITTEN)
    expect(written.filter(({ key, value }) => has.get(key)?.value !== value).map(({ key }) => key)).toEqual(
      [],
    )
  }
}

/** The turn of the run at which the member fails. Each run continues where the previous one stopped. */
const TURNS: Readonly<Record<Position, number>> = { first: 1, middle: 2, last: 2 }

/** Makes the rolling change fail at one member, and then removes the cause. */
const failsAt = async (cause: Cause, place: Position): Promise<void> => {
  const before = await mainPids(lab)
  const inputs = {
    ...base,
    ...cause.change,
    'before-member': atTurn(
      lab,
      TURNS[place],
      (host, command) => `${command} exec ${host} -- sh -c '${cause.breaks(place)}'`,
    ),
  }
  const rolls = (): Promise<RunResult> => underWrites(() => run(inputs))
  const result = failed(await (cause.stays ? underLoad(rolls) : rolls()))
  const { member, what, why, state, rolled, untouched } = reportedFailure(cluster, result)
  expect(what).toContain('did not become healthy')
  expect(why).toMatch(cause.says[place])
  expect([rolled.length, untouched.length]).toEqual([
    TURNS[place] - 1,
    { first: 2, middle: 1, last: 0 }[place],
  ])
  expect(await changedSince(lab, before)).toEqual([...rolled, member].sort())
  expect(result.outputs).toMatchObject({ changed: 'true', 'failed-writes': '0' })
  // The journal of the failed start is shown, and that of the rollback only if it failed too.
  expect(result.log.match(/^journalctl -u etcd on /gm)).toHaveLength(cause.stays ? 2 : 1)
  if (cause.stays) {
    // If the disk filled up in the middle of a WAL record, the next start fails earlier, at its repair.
    expect(state).toMatch(
      /was rolled back.*still not healthy.*(no space left on device|failed to repair WAL)/,
    )
    await servesOn(
      lab,
      HOSTS.filter((host) => host !== member),
    )
  } else {
    expect(state).toMatch(/was rolled back.*is healthy with/)
    await servesOn(lab, HOSTS)
    await nothingIsLost()
  }
  await Promise.all(HOSTS.map((host) => lab.on(host, cause.cure)))
}

/**
 * The last member cannot be rolled back once it has served the new minor. It is killed then, and systemd
 * restarts it.
 */
const diesPastReturn = async (cause: Cause): Promise<void> => {
  const before = await mainPids(lab)
  const inputs = { ...base, ...cause.change }
  const result = failed(
    await underWrites(() =>
      run({
        ...inputs,
        soak: '15s',
        'before-member': atTurn(
          lab,
          1,
          (host, command) => `${command} exec ${host} -- sh -c '${DIES_ONCE_READY}'`,
        ),
      }),
    ),
  )
  const { member, what, why, state, reverted } = reportedFailure(cluster, result)
  expect(what).toContain('did not stay healthy')
  expect(why).toContain('SIGKILL')
  expect(reverted).toBeUndefined()
  expect(state).toContain(`stays on ${VERSION}`)
  await lab.on(member, 'timeout 60 sh -c "until systemctl is-active -q etcd; do sleep 0.3; done"')
  const next = await run(inputs)
  // The only change is that the member's soak is repeated, which removes its turn marker.
  expect(next.log).toMatch(/the soak of \S+ is unfinished/)
  expect(next.outputs, shownLog(next)).toMatchObject({
    healthy: 'true',
    changed: 'true',
    failure: '',
    version: VERSION,
  })
  expect(await changedSince(lab, before)).toEqual([member])
  await servesOn(lab, HOSTS)
  await nothingIsLost()
}

describe('a member that fails to start is rolled back, and the remaining members are left alone', () => {
  shareUntilFailure(async () => {
    cluster = await rollable(OLD, giveSmallDisks)
    lab = cluster.lab
    tls = await outsideClient(lab)
    written.length = 0
    base = await cluster.inputs(VERSION)
  })

  const prepare = (cause: Cause): Promise<unknown> =>
    Promise.all(HOSTS.map(async (host) => cause.prepare?.(lab, host)))

  for (const [index, cause] of CAUSES.entries()) {
    test(`${cause.name}: at the first, middle and last member, after which the change completes`, async () => {
      const previous = CAUSES[index - 1]
      if (previous !== undefined) {
        await prepare(previous)
        passed(await run({ ...base, ...previous.change }))
      }
      await prepare(cause)
      for (const place of ['first', 'middle', 'last'] as const) await failsAt(cause, place)

      if (cause.change['version'] !== undefined) return diesPastReturn(cause)
      await goesOn(lab, { ...base, ...cause.change })
      await nothingIsLost()
    })
  }
})
