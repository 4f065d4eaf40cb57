import { execFileSync, spawnSync } from 'node:child_process'
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { armRollbackTimer } from '../../src/host/rollback-timer.js'
import { restartService } from '../../src/host/service.js'
import type { Command } from '../../src/ssh/host-session.js'
import { SHELLS } from '../host/local-session.js'
import { NEW, NEXT, oneMember, put } from '../host/one-member.js'
import { siteOf } from '../host/site.js'

let host: ReturnType<typeof oneMember>
afterEach(() => host.remove())

// Changing file owners requires root. The end-to-end tests always cover this on real hosts.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'a change to a member that the run has not confirmed as healthy, under $name',
  ({ argv }) => {
    beforeEach(() => {
      host = oneMember(argv)
    })

    test('is rolled back completely and only once, and a later confirmation reports the rollback', async () => {
      const before = host.hostState()
      await host.change()
      await host.swap()
      expect(await host.revert()).toBe('reverted')
      expect(host.hostState()).toEqual(before)
      expect(host.restarts()).toBe(1)
      expect(await host.revert()).toBe('reverted')
      expect(host.restarts()).toBe(1)
      expect(await host.where()).toBe('reverted')
      expect(readdirSync(host.state)).toEqual(['outcome'])
      expect(host.leftovers()).toEqual([])
      expect(await host.confirm()).toBe('reverted')
      await expect(host.swap()).rejects.toThrow(/the rollback timer is not running/)
    })

    test('is rolled back even if a power loss has emptied the rollback unit', async () => {
      const before = host.hostState()
      await host.change()
      await host.swap()
      writeFileSync(join(host.roots.unitDir, 'etcd-deploy-revert-etcd.service'), '')
      expect(await host.revert()).toBe('reverted')
      expect(host.hostState()).toEqual(before)
      expect(host.leftovers()).toEqual([])
    })

    test('is rolled back without rewriting unchanged files, because a rewritten CA would look unloaded', async () => {
      const before = host.hostState()
      // Compares ctimes, because inode numbers are reused.
      const changes = () => host.places.slice(0, 2).map((path) => statSync(path, { bigint: true }).ctimeNs)
      const untouched = changes()
      await host.stage({ pair: NEXT.pair })
      await host.arm()
      await host.swap()
      expect(await host.revert()).toBe('reverted')
      expect(host.hostState()).toEqual(before)
      expect(changes()).toEqual(untouched)
    })

    test('is rolled back even if the client disconnected before sending any input', async () => {
      const before = host.hostState()
      const dying = {
        ...host.session,
        run: (command: Command) => host.session.run({ ...command, stdin: '' }),
      }
      await host.stage()
      await armRollbackTimer(siteOf(dying, host.layout), 300, host.roots)
      await host.swap()
      expect(await host.revert()).toBe('reverted')
      expect(host.hostState()).toEqual(before)
    })

    test('is rolled back automatically when the timer expires', async () => {
      const before = host.hostState()
      await host.change(777)
      const timer = host.timer()
      expect(timer.seconds).toBe(777)
      await timer.runOut()
      expect(await host.where()).toBe('reverted')
      expect([host.hostState(), host.restarts()]).toEqual([before, 1])
    })

    test('is rolled back only once if the timer and a run trigger the rollback together', async () => {
      const before = host.hostState()
      await host.change()
      await Promise.all([host.timer().runOut(), host.revert(), host.revert()])
      expect([host.hostState(), host.restarts()]).toEqual([before, 1])
    })

    test.each([0, 15, 50])(
      'is either confirmed or rolled back, never both, if the timer expires %i ms after the confirmation is sent',
      async (afterMs) => {
        const before = host.hostState()
        await host.change()
        const after = host.hostState()
        const [confirmed] = await Promise.all([
          host.confirm().then(
            (outcome) => outcome === 'confirmed',
            () => false,
          ),
          sleep(afterMs).then(host.timer().runOut),
        ])
        expect(await host.where()).toBe(confirmed ? 'confirmed' : 'reverted')
        expect([host.hostState(), host.restarts()]).toEqual(confirmed ? [after, 0] : [before, 1])
      },
    )

    test('is rolled back without a restart if no file was swapped yet', async () => {
      const before = host.hostState()
      await host.stage()
      await host.arm()
      expect(await host.revert()).toBe('reverted')
      expect([host.hostState(), host.restarts()]).toEqual([before, 0])
      expect(readdirSync(host.state)).toEqual(['outcome'])
    })

    test('rolls back to the original files after a second unconfirmed change', async () => {
      const before = host.hostState()
      await host.change()
      await host.stage({ unit: 'a third unit\n' })
      await host.arm()
      await host.swap()
      expect(readFileSync(host.unit, 'utf8')).toBe('a third unit\n')
      expect(await host.revert()).toBe('reverted')
      expect(host.hostState()).toEqual(before)
    })

    test('completes an interrupted rollback, and cannot be confirmed in the meantime', async () => {
      const before = host.hostState()
      await host.change()
      writeFileSync(join(host.state, 'outcome'), 'reverting\n')
      put(host.unit, 'half\n')
      expect(await host.where()).toBe('reverting')
      await expect(host.confirm()).rejects.toThrow(/the host is already rolling it back/)
      await expect(host.arm()).rejects.toThrow(/still being rolled back/)
      expect(await host.revert()).toBe('reverted')
      expect(host.hostState()).toEqual(before)
    })

    test('is reported as not rolled back if the rollback script fails', async () => {
      await host.change()
      writeFileSync(join(host.roots.unitDir, 'etcd-deploy-revert-etcd.service'), '')
      writeFileSync(join(host.state, 'previous/revert'), 'exit 1\n')
      await expect(host.revert()).rejects.toThrow(/the host keeps retrying/)
    })

    test('cannot be confirmed after a rollback that failed halfway', async () => {
      await host.change()
      // A directory in the way makes the rollback fail after it has restored the binaries.
      rmSync(host.unit)
      mkdirSync(host.unit)
      expect(spawnSync('sh', [join(host.state, 'previous/revert')], { env: host.env }).status).toBe(1)
      await expect(host.confirm()).rejects.toThrow(/the host is already rolling it back/)
    })

    test('deletes newly created files on rollback', async () => {
      for (const path of host.places) rmSync(path)
      const before = host.hostState()
      await host.change()
      expect(host.hostState()).not.toEqual(before)
      await host.revert()
      expect(host.hostState()).toEqual(before)
    })

    test('restores a regular binary that a symlink replaced', async () => {
      rmSync(join(host.layout.binDir, 'etcd'))
      put(join(host.layout.binDir, 'etcd'), '#!/bin/sh\necho by hand\n', 0o755)
      await host.change()
      expect(execFileSync(join(host.layout.binDir, 'etcd'), { encoding: 'utf8' })).toBe(`${NEW}\n`)
      await host.revert()
      expect(execFileSync(join(host.layout.binDir, 'etcd'), { encoding: 'utf8' })).toBe('by hand\n')
    })

    test('leaves a regular binary in place if the change did not replace it', async () => {
      const binary = join(host.layout.binDir, 'etcd')
      rmSync(binary)
      put(binary, '#!/bin/sh\necho by hand\n', 0o755)
      await host.stage({ pair: NEXT.pair })
      await host.arm()
      await host.swap()
      expect(await host.revert()).toBe('reverted')
      expect(lstatSync(binary).isFile()).toBe(true)
    })

    test('is rolled back at boot after a reboot has lost the timer', async () => {
      const before = host.hostState()
      await host.change()
      const name = 'etcd-deploy-revert-etcd.service'
      expect(readlinkSync(join(host.systemd.units, 'multi-user.target.wants', name))).toBe(
        join(host.systemd.units, name),
      )
      expect(readFileSync(join(host.systemd.units, name), 'utf8')).toContain('\nBefore=etcd.service\n')
      process.kill(
        Number(readFileSync(join(host.systemd.units, 'etcd-deploy-revert-etcd.timer.pid'), 'utf8')),
      )
      execFileSync('systemctl', ['start', name], { env: { ...process.env, PATH: host.systemd.path } })
      expect(host.hostState()).toEqual(before)
      expect(await host.where()).toBe('reverted')
    })

    test('has nothing to roll back if the timer was never set', async () => {
      expect(await host.revert()).toBe('none')
      expect(await host.confirm()).toBe('confirmed')
      expect(await host.where()).toBe('none')
      expect(existsSync(host.state)).toBe(false)
    })

    test('leaves the host unchanged if the timer cannot be set', async () => {
      writeFileSync(join(host.systemd.units, 'fail-run'), '')
      const before = host.hostState()
      await host.stage()
      await expect(host.arm()).rejects.toThrow(
        /cannot set the rollback timer: .*Failed to start.*the member was not touched/,
      )
      expect(await host.where()).toBe('none')
      expect(host.hostState()).toEqual(before)
      await expect(host.swap()).rejects.toThrow(/the rollback timer is not running/)
      expect(existsSync(join(host.systemd.units, 'etcd-deploy-revert-etcd.service'))).toBe(false)
    })

    test('sets the timer even if systemd needs a reload to find the new unit', async () => {
      writeFileSync(join(host.systemd.units, 'coarse-times'), '')
      await host.stage()
      await host.arm()
      expect(existsSync(join(host.systemd.units, 'etcd-deploy-revert-etcd.timer.pid'))).toBe(true)
    })

    test('restarts etcd on rollback only if etcd was restarted after the change', async () => {
      put(join(host.systemd.units, 'started'), '100\n')
      const before = host.hostState()
      await host.change()
      expect(await host.revert()).toBe('reverted')
      expect([host.hostState(), host.restarts()]).toEqual([before, 0])
      await host.change()
      await restartService(siteOf(host.session, { serviceName: 'etcd' }))
      await host.arm()
      expect(await host.revert()).toBe('reverted')
      expect([host.hostState(), host.restarts()]).toEqual([before, 2])
    })
  },
)
