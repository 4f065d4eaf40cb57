import type { ChildProcess } from 'node:child_process'
import { chmodSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { holdLock } from '../../src/host/lock.js'
import type { HeldCommand } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { OLDER_LOCK_SCRIPT } from '../host/older-lock-script.js'
import { privateDirectory } from '../host/private-directory.js'
import { processOf } from '../host/unprivileged-user.js'

const info = { run: 'https://ci/run/7', actor: 'octocat', since: '2026-11-23T08:00:00Z' }
let tempDir: string
let others: ChildProcess[]

beforeEach(() => {
  tempDir = privateDirectory('locks-')
  chmodSync(tempDir, 0o755)
  others = []
})
afterEach(() => {
  for (const child of others) child.kill('SIGKILL')
  rmSync(tempDir, { recursive: true, force: true })
})

const old = (): string => join(tempDir, 'etcd-deploy-etcd.lock')
const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)
const other = async (script: string, uid?: number): Promise<void> => {
  others.push(await processOf(script, uid))
}

// Starting processes as another user needs root.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'the host lock with other users and earlier releases, using $name',
  ({ argv }) => {
    const take = () => holdLock(localSession(argv), { serviceName: 'etcd', info, directory: tempDir })
    const heart = () => new Readable({ read: () => {} })
    const takeAsBefore = (): Promise<HeldCommand> =>
      localSession(argv).hold({
        label: 'lock etcd',
        script: OLDER_LOCK_SCRIPT,
        timeoutMs: 15_000,
        stdin: heart(),
        args: [
          tempDir,
          'etcd',
          Buffer.from(JSON.stringify({ ...info, run: 'older' })).toString('base64'),
          '60',
        ],
      })
    const refusedBy = (run: string) => expect.stringContaining(`another run is working on this host: ${run}`)
    const expectTaken = async (): Promise<void> => {
      const lock = await take()
      await expect(take()).rejects.toMatchObject({ message: refusedBy(info.run) })
      await expect(takeAsBefore()).rejects.toThrow(/: could not lock etcd: locked-by /)
      await lock.release()
    }

    test('is accessible only to root, as are its directory and the legacy lock file', async () => {
      const lock = await take()
      expect(
        [join(tempDir, 'etcd-deploy'), join(tempDir, 'etcd-deploy/etcd.lock'), old()].map(modeOf),
      ).toEqual(['700', '600', '600'])
      await lock.release()
    })

    test('tightens the permissions of an existing directory and legacy lock file', async () => {
      writeFileSync(old(), '', { mode: 0o644 })
      mkdirSync(join(tempDir, 'etcd-deploy'), { mode: 0o755 })
      await expectTaken()
      expect([join(tempDir, 'etcd-deploy'), old()].map(modeOf)).toEqual(['700', '600'])
    })

    test.each<[string, string, number | undefined]>([
      ['a local user holds an exclusive lock', 'exec 9<"$file"; flock 9', undefined],
      ['a local user holds a shared lock', 'exec 9<"$file"; flock -s 9', undefined],
      ['a root process holds an inherited read-only lock', 'exec 9<"$file"; flock 9', 0],
      [
        'a local user opens a similarly named file and holds a lock',
        'exec 9<"$file"; flock 9; cd "$mine"; ' +
          'mkdir -p "fake -> $folder"; exec 8<>"fake -> $folder/etcd-deploy-etcd.lock"',
        undefined,
      ],
    ])('is acquired even if %s on the legacy lock file', async (_name, script, uid) => {
      const mine = join(tempDir, 'mine')
      mkdirSync(mine)
      chmodSync(mine, 0o777)
      writeFileSync(old(), 'left by a run that was killed', { mode: 0o644 })
      await other(`file='${old()}' folder='${tempDir}' mine='${mine}'\n${script}`, uid)
      await expectTaken()
      // The other process now holds a lock on an unlinked file.
      await expectTaken()
      expect(modeOf(old())).toBe('600')
    })

    test('is refused while an earlier release holds it, even if a local user has the file open', async () => {
      const older = await takeAsBefore()
      await other(`exec 9<'${old()}'`)
      await expect(take()).rejects.toMatchObject({ message: refusedBy('older') })
      others[0]?.kill('SIGKILL')
      await expect(take()).rejects.toMatchObject({ message: refusedBy('older') })
      await older.release()
      await expectTaken()
    })

    test('cannot be opened by other users', async () => {
      const lock = await take()
      await expect(other(`exec 9<'${old()}'`)).rejects.toThrow(/ended/)
      await expect(other(`exec 9<'${join(tempDir, 'etcd-deploy/etcd.lock')}'`)).rejects.toThrow(/ended/)
      await lock.release()
    })
  },
)
