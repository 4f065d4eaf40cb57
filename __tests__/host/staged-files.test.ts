import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { readUnconfirmedChange } from '../../src/host/staged-files.js'
import { SHELLS } from './local-session.js'
import { NEXT, oneMember } from './one-member.js'
import { siteOf } from './site.js'

let host: ReturnType<typeof oneMember>
afterEach(() => host.remove())

/** Simulates an etcd process that started at this time on the host's clock. Initially, none runs. */
const started = (at: number): void => writeFileSync(join(host.systemd.units, 'started'), `${at}\n`)
const asked = () => readUnconfirmedChange(siteOf(host.session, host.layout), host.roots)
const PAIR = { pair: NEXT.pair }

// Changing file owners requires root. The end-to-end tests always cover this on real hosts.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  "reading a member's pending (not yet confirmed) change under $name",
  ({ argv }) => {
    beforeEach(() => {
      host = oneMember(argv)
    })

    test('returns nothing before a change, after its confirmation and after its rollback', async () => {
      expect(await asked()).toBeUndefined()
      started(5)
      await host.change()
      await host.confirm()
      expect(await asked()).toBeUndefined()
      await host.change()
      await host.revert()
      expect(await asked()).toBeUndefined()
    })

    test('reports that a rollback needs no restart while no file is swapped', async () => {
      started(5)
      await host.stage()
      await host.arm()
      started(6)
      expect(await asked()).toBe('same-process')
    })

    test('reports that a rollback needs no restart only while the original process is running', async () => {
      started(5)
      await host.stage(PAIR)
      await host.arm()
      await host.swap()
      expect(await asked()).toBe('same-process')
      expect(await host.revert()).toBe('reverted')
      expect(host.restarts()).toBe(0)
      await host.stage(PAIR)
      await host.arm()
      await host.swap()
      started(6)
      expect(await asked()).toBeUndefined()
    })

    test.each([
      ['only a new certificate and key', PAIR, 'started'],
      ['a new certificate and unit', { ...PAIR, unit: NEXT.unit }, undefined],
      ['a new certificate and CA', { ...PAIR, ca: NEXT.ca }, undefined],
      ['a new certificate and release', { ...PAIR, release: NEXT.release }, undefined],
      ['only a new unit', { unit: NEXT.unit }, undefined],
    ] as const)(
      'detects that a stopped member was started only if the change is just a certificate and key: %s',
      async (_name, next, expected) => {
        await host.stage(next)
        await host.arm()
        await host.swap()
        started(7)
        expect(await asked()).toBe(expected)
      },
    )
  },
)
