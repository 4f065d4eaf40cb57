import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { parseAuditLine, readServiceState, writeAuditEntry } from '../../src/host/service.js'
import type { Site } from '../../src/host/site.js'
import { localSession, SHELLS } from './local-session.js'
import { siteOf } from './site.js'

let tempDir: string
beforeEach(() => {
  tempDir = mkdtempSync(join(tmpdir(), 'audit-'))
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

describe.each(SHELLS)('writing an audit entry to the journal under $name', ({ argv }) => {
  const session = () =>
    ({
      ...localSession(argv, { ...process.env, PATH: `${tempDir}:${process.env['PATH']}` }),
      layout: { serviceName: 'events' },
    }) as unknown as Site
  const program = (text: string): void =>
    writeFileSync(join(tempDir, 'systemd-cat'), `#!/bin/sh\n${text}\n`, { mode: 0o755 })

  it.each([
    [
      'the action, the run and the actor',
      { what: 'restarting', run: 'https://ci/1', actor: 'me' },
      'etcd-local: restarting service=events run=https://ci/1 actor=me\n',
    ],
    [
      'only the action and the service, with shell characters unchanged',
      { what: '%s $(id) `id` \'"', run: '', actor: '' },
      'etcd-local: %s $(id) `id` \'" service=events\n',
    ],
    [
      'multi-line text as one line',
      { what: 'a\nb\tc', run: '', actor: '' },
      'etcd-local: a b c service=events\n',
    ],
  ])('logs %s', async (_name, entry, line) => {
    program(`echo "$*" >'${tempDir}/words'; cat >'${tempDir}/line'`)
    await writeAuditEntry(session(), entry)
    expect(readFileSync(join(tempDir, 'line'), 'utf8')).toBe(line)
    expect(readFileSync(join(tempDir, 'words'), 'utf8')).toBe('-t etcd-deploy -p notice\n')
  })

  it('fails if the journal cannot be written', async () => {
    program('echo no journal >&2; exit 1')
    await expect(writeAuditEntry(session(), { what: 'x', run: '', actor: '' })).rejects.toThrow(
      /cannot write into the journal: no journal/,
    )
  })
})

describe.each(SHELLS)('reading the state of the etcd service under $name', ({ argv }) => {
  /** Queries a stub systemd that reports `start` for the first `starting` calls, and then `next`. */
  const asked = async (starting: number, next: string, options?: { awaitsStart: boolean }, first = '') => {
    const count = join(tempDir, 'count')
    const shown = `[ "$(wc -l <'${count}')" -le ${starting} ] && echo SubState=start || echo SubState=${next}`
    writeFileSync(join(tempDir, 'systemctl'), `#!/bin/sh\n${first}\necho >>'${count}'\n${shown}\n`, {
      mode: 0o755,
    })
    const session = localSession(argv, { ...process.env, PATH: `${tempDir}:${process.env['PATH']}` })
    const { subState } = await readServiceState(siteOf(session), options)
    return [subState, readFileSync(count).length]
  }

  it('does not wait for a starting service by default', async () =>
    expect(await asked(2, 'running')).toEqual(['start', 1]))

  it.each(['running', 'auto-restart'])('can wait for a start that ends in %s', async (next) =>
    expect(await asked(1, next, { awaitsStart: true })).toEqual([next, 2]),
  )

  it('does not extend the wait if systemd responds slowly', async () =>
    expect(await asked(100, 'running', { awaitsStart: true }, 'sleep 1.1')).toEqual(['start', 1]))
})

it.each([
  ['etcd-1: reverted service=events run=https://ci/1 actor=me', 'events'],
  ['etcd-1: reverted run=https://ci/1 actor=my service=desk', undefined],
])('parses the audit line "%s"', (line, service) => {
  expect(parseAuditLine(line)).toEqual({ member: 'etcd-1', what: 'reverted', service })
})
