import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { sh } from '../../src/host/scripts.js'
import { ENVIRONMENT } from '../../src/ssh/shell.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

/** A stub systemctl. The file `UNIT` holds the unit's state, and a start copies `UNIT.next` over it. */
const SYSTEMCTL = `#!/bin/sh
cd "\${0%/*}/../units"
for unit; do :; done
case $1 in
  start) cp "$unit.next" "$unit" ;;
  show) case $3 in *LoadState*) echo "LoadState=$(cat "$unit.load" 2>/dev/null || echo loaded)" ;; esac
    case $3 in *ActiveState*) echo "ActiveState=$(cat "$unit")" ;; esac ;;
esac
`

const [DB, POOL] = ['db.service', 'pool-a\\x2db.service']

describe.each(SHELLS)(
  'systemd units that depend on etcd and fail to start after its restart, under $name',
  ({ argv }) => {
    let root: string
    const put = (path: string, text: string): void =>
      writeFileSync(`${root}/${path}`, `${text}\n`, { mode: 0o755 })
    const resume = async (...units: readonly string[]): Promise<string> => {
      const session = localSession(argv, { PATH: `${root}/bin:${ENVIRONMENT.PATH}` })
      const args = [`${root}/state`, 'etcd', '0', ...units]
      const result = await session.run({
        label: 'resume',
        script: sh['resume-dependents'],
        args,
        timeoutMs: 9000,
      })
      expect(result).toMatchObject({ code: 0, stderr: '' })
      return result.stdout
    }
    const hasNote = (): boolean => existsSync(`${root}/state/dependents-down`)
    /** Simulates the run that stopped both units, after which `POOL` stays in the given state. */
    const firstRun = async (state: string): Promise<void> => {
      put('state/dependents', `${DB}\n${POOL}`)
      put(`units/${DB}.next`, 'active')
      put(`units/${POOL}.next`, state)
      expect(await resume(DB, POOL)).toBe(`${DB}\tactive\n${POOL}\t${state}\n`)
    }
    beforeEach(() => {
      root = privateDirectory('dependents-')
      for (const dir of ['bin', 'units', 'state']) mkdirSync(`${root}/${dir}`, { mode: 0o700 })
      put('bin/systemctl', SYSTEMCTL)
      put('bin/systemd-run', '#!/bin/sh')
      put('units/etcd.service', 'active')
    })
    afterEach(() => rmSync(root, { recursive: true }))

    it.each(['failed', 'activating', 'inactive'])(
      'are retried by every run until they are active, if their state is %s',
      async (state) => {
        await firstRun(state)
        expect(await resume(DB, POOL)).toBe(`${POOL}\t${state}\n`)
        put(`units/${POOL}.next`, 'active')
        expect(await resume(DB, POOL)).toBe(`${POOL}\tactive\n`)
        expect(hasNote()).toBe(false)
      },
    )

    it('stay recorded for a retry during a run that does not list them, such as a repair', async () => {
      await firstRun('failed')
      put(`units/${POOL}.next`, 'active')
      expect(await resume(DB)).toBe('')
      expect(await resume(POOL)).toBe(`${POOL}\tactive\n`)
    })

    it.each([
      ['started', '', 'active'],
      ['stopped on purpose', '', 'inactive'],
      ['masked', '.load', 'masked'],
      ['deleted', '.load', 'not-found'],
    ])('are no longer recorded for a retry once they are %s', async (_, file, text) => {
      await firstRun('failed')
      put(`units/${POOL}${file}`, text)
      expect([await resume(DB, POOL), hasNote()]).toEqual(['', false])
    })
  },
)
