import type { ChildProcess } from 'node:child_process'
import { chmodSync, mkdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { SHELLS } from './local-session.js'
import { oneMember } from './one-member.js'
import { processOf } from './unprivileged-user.js'

let host: ReturnType<typeof oneMember>
let other: ChildProcess

const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

// Starting a process as another user requires root.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'a change while a local user holds a lock on the formerly readable state directory, under $name',
  ({ argv }) => {
    beforeEach(async () => {
      host = oneMember(argv)
      chmodSync(host.folder, 0o755)
      mkdirSync(host.state, { recursive: true })
      other = await processOf(`exec 9<'${host.state}'; flock 9`)
    })
    afterEach(() => {
      other.kill('SIGKILL')
      host.remove()
    })

    test('is applied and confirmed, and makes the directory private', async () => {
      await host.change()
      expect([dirname(host.state), host.state].map(modeOf)).toEqual(['700', '700'])
      expect(await host.confirm()).toBe('confirmed')
    })

    test('can be rolled back', async () => {
      const before = host.hostState()
      await host.change()
      expect(await host.revert()).toBe('reverted')
      expect(host.hostState()).toEqual(before)
    })
  },
)
