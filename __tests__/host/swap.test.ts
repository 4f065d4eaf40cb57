import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { clearStaged, readMemberState, readUnconfirmedChange } from '../../src/host/staged-files.js'
import { SHELLS } from './local-session.js'
import { NEW, NEXT, oneMember, put } from './one-member.js'
import { siteOf } from './site.js'

let host: ReturnType<typeof oneMember>
afterEach(() => host.remove())

// Changing file owners requires root. The end-to-end tests always cover this on real hosts.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'staging and swapping files under $name',
  ({ argv }) => {
    beforeEach(() => {
      host = oneMember(argv)
    })

    test('stages only the given files, privately, and replaces previously staged files', async () => {
      await host.stage()
      const staged = join(host.state, 'next')
      expect(readdirSync(staged).sort()).toEqual(['ca.pem', 'etcd-key.pem', 'etcd.pem', 'release', 'unit'])
      expect((statSync(staged).mode & 0o777).toString(8)).toBe('700')
      for (const name of readdirSync(staged)) expect(statSync(join(staged, name)).mode & 0o777).toBe(0o600)
      expect(readFileSync(join(staged, 'release'), 'utf8')).toBe(`${NEW}\n`)
      await host.stage({ unit: 'another unit\n' })
      expect(readdirSync(staged)).toEqual(['unit'])
      await clearStaged(siteOf(host.session, host.layout), host.roots)
      await clearStaged(siteOf(host.session, host.layout), host.roots)
      expect(readdirSync(host.state)).toEqual([])
    })

    test('keeps staged files while their change is unconfirmed', async () => {
      await host.stage(NEXT)
      mkdirSync(join(host.state, 'previous'))
      await clearStaged(siteOf(host.session, host.layout), host.roots)
      expect(readdirSync(host.state)).toContain('next')
      rmSync(join(host.state, 'previous'), { recursive: true })
      await clearStaged(siteOf(host.session, host.layout), host.roots)
      expect(readdirSync(host.state)).not.toContain('next')
    })

    test('swaps in all files with their modes and owners, and cleans up after the confirmation', async () => {
      await host.change()
      expect(host.hostState()).toEqual({
        links: ['etcd', 'etcdctl', 'etcdutl'].map((tool) => `.etcd/${NEW}/${tool}`),
        files: [
          ['new unit\n', '644', 0],
          ['new ca\n', '644', 0],
          ['new key\n', '600', 1],
          ['new cert\n', '644', 0],
        ],
      })
      expect(host.restarts()).toBe(0)
      expect(await host.where()).toBe('unconfirmed')
      await host.confirm()
      expect(await host.where()).toBe('confirmed')
      expect(readdirSync(host.state)).toEqual(['outcome'])
      expect(host.leftovers()).toEqual([])
      expect(readdirSync(join(host.systemd.units, 'multi-user.target.wants'))).toEqual([])
      await host.confirm()
      await expect(host.revert()).rejects.toThrow(/cannot roll back the change: it was already confirmed/)
    })

    test.each([
      ['the release is missing', { release: { version: '3.6.0', sha256: 'c'.repeat(64) } }, /is missing/],
      ['no files are staged', undefined, /no files are staged on the host; the member was not touched/],
    ])('refuses to swap and changes nothing if %s', async (_name, files, message) => {
      const before = host.hostState()
      if (files) await host.stage({ ...files, unit: 'new unit\n' })
      await host.arm()
      await expect(host.swap()).rejects.toThrow(message)
      expect(host.hostState()).toEqual(before)
    })

    test('refuses to swap and changes nothing if the rollback timer has stopped', async () => {
      const before = host.hostState()
      await host.stage()
      await host.arm()
      execFileSync('systemctl', ['stop', '--', 'etcd-deploy-revert-etcd.timer'], { env: host.env })
      expect(await host.where()).toBe('unconfirmed')
      await expect(host.swap()).rejects.toThrow(/the rollback timer is not running/)
      expect(host.hostState()).toEqual(before)
    })

    test('refuses to swap while an earlier change is being rolled back', async () => {
      const before = host.hostState()
      await host.stage()
      await host.arm()
      put(join(host.state, 'outcome'), 'reverting\n')
      await expect(host.swap()).rejects.toThrow(/the rollback timer is not running/)
      expect(host.hostState()).toEqual(before)
    })

    test('refuses to swap in a release whose binary has changed since it was verified', async () => {
      const before = host.hostState()
      await host.stage()
      await host.arm()
      put(join(host.layout.binDir, '.etcd', NEW, 'etcd'), 'other', 0o755)
      await expect(host.swap()).rejects.toThrow(/has changed since it was verified/)
      expect(host.hostState()).toEqual(before)
    })

    test('has systemd read the unit after the swap, and again after the rollback, before the restart', async () => {
      await host.stage()
      await host.arm()
      for (const step of [host.swap, host.revert]) {
        put(host.systemd.log, '')
        await step()
        expect(readFileSync(host.systemd.log, 'utf8')).toMatch(/^daemon-reload\n/)
      }
    })

    test.each([
      ['before the swap', undefined, 'same-process'],
      ['while the old process runs', '100', 'same-process'],
      ['after a restart', '200', undefined],
    ])('reports whether etcd has run with an unconfirmed change %s', async (_, startedAt, expected) => {
      const started = join(host.systemd.units, 'started')
      put(started, '100')
      await host.stage({ unit: 'new unit\n' })
      await host.arm()
      if (startedAt) await host.swap()
      put(started, startedAt ?? '200')
      const site = siteOf(host.session, host.layout)
      expect(await readUnconfirmedChange(site, host.roots)).toBe(expected)
      expect((await readMemberState(site, 30_000, host.roots)).unconfirmed).toBe(true)
    })

    test('refuses to replace a directory with a file, and keeps the old key', async () => {
      rmSync(join(host.layout.caDir, 'etcd.pem'))
      mkdirSync(join(host.layout.caDir, 'etcd.pem'))
      await host.stage({ pair: NEXT.pair })
      await host.arm()
      await expect(host.swap()).rejects.toThrow(/etcd\.pem is a directory/)
      expect(readFileSync(join(host.layout.caDir, 'etcd-key.pem'), 'utf8')).toBe('old key\n')
      expect(readdirSync(host.layout.caDir).sort()).toEqual(['ca.pem', 'etcd-key.pem', 'etcd.pem'])
    })

    test('replaces files by renaming, and never makes a key readable by others', async () => {
      const inodes = host.places.map((path) => statSync(path).ino)
      const open = new Set<string>()
      let over = false
      const observe = async (): Promise<void> => {
        while (!over) {
          for (const place of [
            host.layout.caDir,
            join(host.state, 'next'),
            join(host.state, 'previous'),
            join(host.state, '.previous'),
          ]) {
            const names = existsSync(place)
              ? execFileSync('find', [place, '-name', '*key*', '-printf', '%m %p\\n'], {
                  encoding: 'utf8',
                  stdio: ['ignore', 'pipe', 'ignore'],
                })
              : ''
            for (const line of names.split('\n').filter((row) => row !== '')) {
              if (!/^[0-7]?00 |^[46]00 /.test(line)) open.add(line)
            }
          }
          await sleep(1)
        }
      }
      const looking = observe().catch(() => undefined)
      await host.change()
      host.places.forEach((path, index) => expect(statSync(path).ino).not.toBe(inodes[index]))
      await host.revert()
      over = true
      await looking
      expect([...open]).toEqual([])
    })
  },
)
