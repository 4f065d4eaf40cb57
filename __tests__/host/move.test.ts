import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { SHELLS } from './local-session.js'
import { MOVED, movingMember } from './moving-member.js'
import { put } from './one-member.js'

let host: ReturnType<typeof movingMember>

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('moving member data under $name', ({ argv }) => {
  beforeEach(() => {
    host = movingMember(argv)
  })
  afterEach(() => host.remove())

  const toDisk = () => host.move('disk/wal', ['old/member', 'new/member'], ['new/member/wal', 'disk/wal'])

  it('is kept once the member is healthy, and preserves the original of copied data', async () => {
    expect(await toDisk()).toEqual([host.path(`new/member/wal.${MOVED}`)])
    expect(await host.settle()).toBe(true)
    expect(host.data()).toEqual({
      'new/member/snap/db': 'keys',
      [`new/member/wal.${MOVED}/0.wal`]: 'first',
      'disk/wal/0.wal': 'first start',
    })
    expect(host.leftovers()).toEqual([])
  })

  it('to a bind mount of the same disk uses a verified copy, because a rename is impossible', async (context) => {
    const target = host.path('new')
    context.skip(spawnSync('mount', ['--bind', target, target]).status !== 0, 'this machine allows no mounts')
    try {
      const originals = await host.move('new/member/wal', ['old/member', 'new/member'])
      expect(await host.settle()).toBe(true)
      expect(originals).toEqual([host.path(`old/member.${MOVED}`)])
    } finally {
      execFileSync('umount', ['--lazy', target])
    }
  })

  it('is rolled back completely if etcd has not written to the copy', async () => {
    const before = host.hostState()
    put(host.path('refuses'), '')
    await expect(toDisk()).rejects.toThrow('etcd did not start')
    expect(await host.settle()).toBe(false)
    expect(host.data()).toEqual({ 'old/member/snap/db': 'keys', 'old/member/wal/0.wal': 'first restart' })
    expect(host.hostState()).toEqual(before)
  })

  it('rolls back without losing what etcd has written to the copy', async () => {
    put(host.path('fails'), '')
    await expect(toDisk()).rejects.toThrow('etcd did not start')
    expect(await host.settle()).toBe(false)
    expect(host.data()['old/member/wal/0.wal']).toBe('first start restart')
  })

  it('does not stop the member if the target already exists', async () => {
    mkdirSync(host.path('disk/wal'))
    await expect(toDisk()).rejects.toThrow(`${host.path('disk/wal')} already exists`)
    expect(await host.settle()).toBe(false)
    expect(readFileSync(host.path('units/started'), 'utf8')).toBe('1')
  })

  it('keeps the original if the copy differs from it', async () => {
    const damaging = `#!/bin/sh\n/bin/cp "$@" || exit\nfor last; do :; done\n[ ! -d "$last" ] || echo x >"$last/0.wal"\n`
    put(host.path('front/cp'), damaging, 0o755)
    await expect(toDisk()).rejects.toThrow('differs from')
    expect(await host.settle()).toBe(false)
    expect(host.data()['old/member/wal/0.wal']).toBe('first restart')
  })

  it('does not stop the member unless the rollback timer is running', async () => {
    put(host.path('front/systemd-run'), '#!/bin/sh\n', 0o755)
    await expect(toDisk()).rejects.toThrow('the rollback timer is not running')
    expect(readFileSync(host.path('units/started'), 'utf8')).toBe('1')
  })

  it('completes a move that an older etcd-deploy left unfinished without a marker file', async () => {
    rmSync(host.path('units/started'))
    renameSync(host.path('old/member'), host.path('new/member'))
    await toDisk()
    expect(await host.settle()).toBe(true)
    expect(host.data()['disk/wal/0.wal']).toBe('first start')
  })
})
