import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { parseSyncTimes, measureSyncTimes } from '../../src/host/data.js'
import { sh } from '../../src/host/scripts.js'
import type { Command } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from './local-session.js'
import { siteOf } from './site.js'

const PATIENT_SECONDS = 25

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'measuring disk sync times under $name',
  ({ argv }) => {
    let dir = ''
    beforeEach(() => {
      dir = mkdtempSync('/var/lib/etcd-deploy-test-')
      mkdirSync(join(dir, 'data'))
    })
    afterEach(() => rmSync(dir, { recursive: true, force: true }))
    const layout = (walDir = '') => ({
      serviceUser: 'root',
      dataDir: join(dir, 'data'),
      walDir,
    })
    /** The script has a short time limit, so on a busy machine it might not write at all. */
    const patient = () => {
      const session = localSession(argv)
      const run = ({ args = [], ...rest }: Command) =>
        session.run({
          ...rest,
          args: args.map((arg, at) => (at === 3 ? String(PATIENT_SECONDS) : arg)),
        })
      return { ...session, run }
    }

    it('returns the duration of each write and leaves no file, not even that of a killed measurement', async () => {
      writeFileSync(join(dir, 'data/.etcd-deploy-sync'), 'left')
      const times = await measureSyncTimes(siteOf(patient(), layout()))
      expect(times.length).toBeGreaterThan(0)
      expect(times.every((ms) => ms > 0 && ms < PATIENT_SECONDS * 1000)).toBe(true)
      expect(readdirSync(join(dir, 'data'))).toEqual([])
    })

    it('writes to an unlinked file, which a power loss cannot leave behind', async () => {
      const { stdout } = await patient().run({
        label: 'check how fast its disk is',
        script: sh['sync-times'].replace('at=$((at + 1))', 'echo "files: [$(ls -A)]"; exit'),
        args: ['root', join(dir, 'data'), '3', '2'],
        timeoutMs: 55_000,
      })
      expect(parseSyncTimes(stdout)).toHaveLength(1)
      expect(stdout).toContain('files: []')
    })

    it('takes the requested number of samples', async () => {
      const { stdout } = await patient().run({
        label: 'check how fast its disk is',
        script: sh['sync-times'],
        args: ['root', join(dir, 'data'), '3', '2'],
        timeoutMs: 55_000,
      })
      expect(parseSyncTimes(stdout)).toHaveLength(3)
    })

    it('fails if it cannot write to the directory', async () => {
      const asked = measureSyncTimes(siteOf(localSession(argv), layout(join(dir, 'none'))))
      await expect(asked).rejects.toThrow('cannot measure the speed of its disk')
    })
  },
)

it('disk sync times are parsed from dd output, including scientific notation', () => {
  const said = [
    '1+0 records in',
    '1+0 records out',
    '8192 bytes (8.2 kB, 8.0 KiB) copied, 0.0041 s, 2.0 MB/s',
    '8192 bytes (8.2 kB, 8.0 KiB) copied, 6.9815e-05 s, 117 MB/s',
    "dd: error writing '/proc/self/fd/3': No space left on device",
  ]
  expect(parseSyncTimes(said.join('\n')).map((ms) => Number(ms.toFixed(4)))).toEqual([4.1, 0.0698])
})
