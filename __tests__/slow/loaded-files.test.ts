import { execFileSync, spawn } from 'node:child_process'
import { appendFileSync, existsSync, mkdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { parseFacts } from '../../src/host/parse-facts.js'
import { sh } from '../../src/host/scripts.js'
import { SHELLS } from '../host/local-session.js'
import { privateDirectory } from '../host/private-directory.js'
import { siteOf } from '../host/site.js'

let tempDir: string
let etcd: ReturnType<typeof spawn>
const at = (path: string): string => join(tempDir, path)
const [UNIT, DROP_IN, CA] = ['units/kv.service', 'units/kv.service.d/a.conf', 'ssl/ca.pem']

const [PAST, FUTURE] = ['Sat 2000-01-01 00:00:00.000000 UTC', 'Fri 2100-01-01 00:00:00.000000 UTC']

/** Sets what systemd reports. By default it asks for a reload, and its last one was long ago. */
const setSystemd = (changes: Readonly<Record<string, string>> = {}): void => {
  const { UnitsLoadTimestamp = PAST, ...service } = changes
  const properties = {
    LoadState: 'loaded',
    ActiveState: 'active',
    MainPID: String(etcd.pid),
    NeedDaemonReload: 'yes',
    FragmentPath: at(UNIT),
    DropInPaths: at(DROP_IN),
    InvocationID: 'first',
    ActiveExitTimestampMonotonic: '0',
    ...service,
  }
  const lines = Object.entries(properties).map(([name, value]) => `${name}=${value}\n`)
  writeFileSync(at('service'), lines.join(''))
  writeFileSync(at('manager'), `UnitsLoadTimestamp=${UnitsLoadTimestamp}\n`)
}

beforeEach(() => {
  tempDir = privateDirectory('loaded-')
  for (const path of ['stub', 'ssl', 'state', 'units/kv.service.d', 'units/service.d'])
    mkdirSync(at(path), { recursive: true })
  for (const path of [UNIT, DROP_IN, CA]) writeFileSync(at(path), `# ${path}\n`)
  const stub = `case $* in *UnitsLoad*) cat '${at('manager')}' ;; *LoadState,* | *Type,*) cat '${at('service')}' ;; esac`
  writeFileSync(at('stub/systemctl'), `#!/bin/sh\n${stub}\n`, { mode: 0o755 })
  etcd = spawn('sleep', ['60'])
})
afterEach(() => {
  etcd.kill()
  rmSync(tempDir, { recursive: true, force: true })
})

describe.each(SHELLS)(
  'detecting unit and CA changes that the running member has not loaded, under $name',
  ({ argv: [shell, ...options] }) => {
    const runScript = (script: string, ...args: readonly string[]): string =>
      execFileSync(shell!, [...options, '-c', script, 'sh', ...args], {
        encoding: 'utf8',
        // bash reads ~/.bashrc if its stdin is a socket.
        stdio: ['ignore', 'pipe', 'pipe'],
        env: { PATH: `${at('stub')}:${process.env['PATH']}` },
      })

    const record = (properties = {}): void => {
      setSystemd({ ...properties, NeedDaemonReload: 'no' })
      runScript(sh['record-loaded'], at('state/kv'), 'kv', at('units'), at(CA), at('absent'))
      setSystemd(properties)
    }

    const pending = () => {
      const { layout } = siteOf({}, { serviceName: 'kv', caDir: at('ssl') })
      const paths = [at('bin'), at('ssl'), at('data'), '']
      const text = runScript(
        sh.facts,
        'kv',
        ...paths,
        'root',
        '',
        at('state/kv/bootstrap'),
        at('units'),
        tempDir,
      )
      const host = parseFacts({
        member: 'kv',
        layout,
        tempDir,
        trip: { sentMs: 0, receivedMs: 0 },
        text,
      })
      return { unit: host.service.needsReload, ca: host.process?.caChangedSince }
    }

    it('ignores changed modification times and a drop-in for all services', () => {
      record()
      for (const path of [UNIT, DROP_IN, CA]) utimesSync(at(path), 2 ** 32, 2 ** 32)
      writeFileSync(at('units/service.d/all.conf'), '')
      expect(pending()).toEqual({ unit: false, ca: false })
      setSystemd({ InvocationID: 'after a reboot' })
      expect(pending()).toEqual({ unit: false, ca: false })
    })

    it.each<[string, () => void]>([
      ['an edited unit', () => appendFileSync(at(UNIT), 'Nice=1\n')],
      ['an edited drop-in', () => appendFileSync(at(DROP_IN), 'Nice=1\n')],
      ['a new drop-in', () => writeFileSync(at('units/kv.service.d/b.conf'), '')],
      ['a deleted drop-in', () => rmSync(at(DROP_IN))],
      ['a restart by hand', () => setSystemd({ InvocationID: 'second', ActiveExitTimestampMonotonic: '9' })],
    ])('trusts NeedDaemonReload after %s', (_, change) => {
      record()
      change()
      expect(pending().unit).toBe(true)
    })

    it('finds an edited CA file whatever its timestamps are, even after the loaded files are recorded again', () => {
      record()
      appendFileSync(at(CA), 'another CA\n')
      expect(pending().ca).toBe(true)
      record()
      expect(pending().ca).toBe(true)
    })

    it.each([
      ['just after', -2, true],
      ['just before', 2, false],
    ])(
      'decides whether a CA file is loaded that was written %s etcd became ready',
      (_, offsetMs, isPending) => {
        // The start is rounded down, so this write is within two seconds of it.
        execFileSync('sleep', ['0.05'])
        appendFileSync(at(CA), 'another CA\n')
        const ready = new Date(statSync(at(CA)).ctimeMs + offsetMs).toISOString()
        record({
          Type: 'notify',
          ActiveEnterTimestamp: `Sat ${ready.replace('T', ' ').replace('Z', '000 UTC')}`,
        })
        expect(pending().ca).toBe(isPending)
      },
    )

    describe('the script that finishes a bootstrap', () => {
      const MARKER = 'state/kv/bootstrap'
      const finish = () =>
        runScript(sh['finish-bootstrap'], at(MARKER), at('state/kv'), 'kv', at('units'), at(CA))
      beforeEach(() => {
        mkdirSync(at('state/kv'))
        setSystemd({ NeedDaemonReload: 'no' })
      })

      it('removes the marker and records the loaded files', () => {
        writeFileSync(at(MARKER), '')
        finish()
        expect(existsSync(at(MARKER))).toBe(false)
        setSystemd()
        expect(pending()).toEqual({ unit: false, ca: false })
      })

      it('succeeds if only the record cannot be written', () => {
        writeFileSync(at(MARKER), '')
        mkdirSync(at('state/.kv.loaded.part'))
        finish()
        expect([MARKER, 'state/.kv.loaded'].filter((path) => existsSync(at(path)))).toEqual([])
      })

      it('fails if the marker cannot be removed', () => {
        mkdirSync(at(MARKER))
        expect(finish).toThrow(/rm: .*bootstrap/)
      })
    })

    it('does not record a unit as loaded if systemd has not read it', () => {
      setSystemd()
      runScript(sh['record-loaded'], at('state/kv'), 'kv', at('units'))
      expect(pending().unit).toBe(true)
    })

    it.each([
      ['before the last reload', FUTURE, false],
      ['after the last reload', PAST, true],
      ['at an unknown time', '', true],
    ])(
      "falls back to systemd's reload time if nothing was recorded, for a unit written %s",
      (_, UnitsLoadTimestamp, expected) => {
        setSystemd({ UnitsLoadTimestamp })
        expect(pending().unit).toBe(expected)
      },
    )
  },
)
