import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { type HeldLock, holdLock } from '../../src/host/lock.js'
import type { Command } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

const info = { run: 'https://ci/run "7"', actor: "o'neil", since: '2026-11-23T08:00:00Z' }
let tempDir: string

beforeEach(() => {
  tempDir = privateDirectory('locks-')
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

describe.each(SHELLS)('the run lock on a host under $name', ({ argv }) => {
  const session = () => localSession(argv)
  const take = (on = session(), serviceName = 'etcd'): Promise<HeldLock> =>
    holdLock(on, { serviceName, info, directory: tempDir })
  const content = (): string => readFileSync(join(tempDir, 'etcd-deploy/etcd.lock'), 'utf8')

  it('rejects a second run and reports which run holds the lock', async () => {
    const lock = await take()
    await expect(take()).rejects.toThrow(
      'etcd-local (root@localhost:22): another run is working on this host: https://ci/run "7", started by o\'neil, ' +
        'since 2026-11-23T08:00:00Z; wait for it to finish, then run again',
    )
    await lock.release()
  })

  it('names nobody if it is not known who started the run that holds the lock', async () => {
    const lock = await holdLock(session(), {
      serviceName: 'etcd',
      info: { ...info, actor: '' },
      directory: tempDir,
    })
    await expect(take()).rejects.toThrow('https://ci/run "7", since 2026-11-23T08:00:00Z;')
    await lock.release()
  })

  it("can be acquired again after release, which clears the holder's details", async () => {
    await (await take()).release()
    expect(content()).toBe('')
    await (await take()).release()
  })

  it('makes a second run wait if the first is about to release it', async () => {
    const ending = await take()
    const next = take()
    await sleep(200)
    void ending.release()
    await (await next).release()
  })

  it('is separate for each service on a host', async () => {
    const locks = [await take(), await take(session(), 'etcd-events')]
    await Promise.all(locks.map((lock) => lock.release()))
  })

  it('is released as soon as its shell is killed', async () => {
    const on = session()
    const lock = await take(on)
    for (const child of on.running) child.kill('SIGKILL')
    await lock.ended
    await (await take()).release()
  })

  it('is released when heartbeats stop, as in a network partition', async () => {
    const on = session()
    // The command reaches the host, but no heartbeat does.
    const cut = {
      ...on,
      hold: (command: Command) => on.hold({ ...command, stdin: new Readable({ read: () => {} }) }),
    }
    const lock = await holdLock(cut, { serviceName: 'etcd', info, directory: tempDir, heartbeatMs: 250 })
    await lock.ended
    await (await take()).release()
  })

  it('is kept while heartbeats arrive', async () => {
    const lock = await holdLock(session(), {
      serviceName: 'etcd',
      info,
      directory: tempDir,
      heartbeatMs: 1000,
    })
    let over = false
    void lock.ended.then(() => (over = true))
    await sleep(6000)
    expect(over).toBe(false)
    await lock.release()
  })
})
