import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { putUnit } from '../../src/host/files.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

let tempDir: string
let units: string

beforeEach(() => {
  tempDir = privateDirectory('put unit ')
  units = join(tempDir, 'units')
  mkdirSync(units)
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

/** A stub `systemctl` that logs its arguments and the unit's content at the time of the call. */
const withSystemctl = (argv: readonly string[], script = 'exit 0'): HostSession => {
  const stub = join(tempDir, 'stub')
  mkdirSync(stub)
  const noted = `echo "$* $(cat '${units}/etcd.service')" >>'${tempDir}/log'`
  writeFileSync(join(stub, 'systemctl'), `#!/bin/sh\n${noted}\n${script}\n`, { mode: 0o755 })
  return localSession(argv, { ...process.env, PATH: `${stub}:${process.env['PATH']}` })
}
const log = (): string => readFileSync(join(tempDir, 'log'), 'utf8')
const unit = (): string => join(units, 'etcd.service')

// Changing file owners requires root. The end-to-end tests always cover this on real hosts.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('writing a systemd unit under $name', ({ argv }) => {
  test('replaces the unit and reloads systemd in the same command', async () => {
    writeFileSync(unit(), 'old\n', { mode: 0o600 })
    await putUnit(siteOf(withSystemctl(argv), { serviceName: 'etcd' }), 'new % $ "\\\n', units)
    expect(readFileSync(unit(), 'utf8')).toBe('new % $ "\\\n')
    expect((statSync(unit()).mode & 0o777).toString(8)).toBe('644')
    expect(log()).toBe('daemon-reload new % $ "\\\n')
    expect(readdirSync(units)).toEqual(['etcd.service'])
  })

  test('does not rewrite an unchanged unit', async () => {
    writeFileSync(unit(), 'same\n')
    const before = statSync(unit())
    await putUnit(siteOf(withSystemctl(argv), { serviceName: 'etcd' }), 'same\n', units)
    expect(statSync(unit())).toMatchObject({ ino: before.ino, mtimeMs: before.mtimeMs })
    expect(readdirSync(units)).toEqual(['etcd.service'])
  })

  test('keeps the old unit if the transfer is truncated', async () => {
    writeFileSync(unit(), 'old\n')
    const session = withSystemctl(argv)
    const cut: HostSession = { ...session, run: (command) => session.run({ ...command, stdin: 'ne' }) }
    await expect(putUnit(siteOf(cut, { serviceName: 'etcd' }), 'new\n', units)).rejects.toThrow(
      /cut off.*the old unit is untouched/,
    )
    expect(readdirSync(units)).toEqual(['etcd.service'])
    expect(readFileSync(unit(), 'utf8')).toBe('old\n')
  })

  test('reports a failed daemon-reload', async () => {
    const session = withSystemctl(argv, 'echo "Failed to reload daemon" >&2; exit 1')
    await expect(putUnit(siteOf(session, { serviceName: 'etcd' }), 'new\n', units)).rejects.toThrow(
      /systemctl daemon-reload failed.*no service was restarted; run systemctl daemon-reload there/s,
    )
  })
})
