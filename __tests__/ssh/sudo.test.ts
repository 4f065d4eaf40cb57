import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import type { OpenOptions } from '../../src/ssh/session.js'
import { parsed } from './keys.js'
import { failureOf, open } from './open.js'
import { startServer, type TestServer, type TestServerOptions, userKey } from './server.js'

const cleanups: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup()
})

const serve = async (options?: TestServerOptions): Promise<TestServer> => {
  const server = await startServer(options)
  cleanups.push(() => server.close())
  return server
}

const opened = async (server: TestServer, more: Partial<OpenOptions> = {}, user?: string) => {
  const session = await open(server, more, user)
  cleanups.push(() => session.close())
  return session
}

describe('sudo', () => {
  it.each([
    ['requires a password', 'echo "sudo: a password is required" >&2; exit 1', /asks for a password/],
    [
      'does not list the user in sudoers',
      'echo "ops is not in the sudoers file." >&2; exit 1',
      /does not allow it/,
    ],
    [
      'requires a terminal',
      'echo "sudo: sorry, you must have a tty to run sudo" >&2; exit 1',
      /requires a terminal/,
    ],
    ['prints an unknown error', 'echo "sudo: Ein Fehler" >&2; exit 1', /sudo failed \(sudo: Ein Fehler\)/],
    ['switches to a user other than root', 'echo 1000', /sudo failed \(1000\)/],
  ])('fails the login with an explanation if it %s', async (_name, script, why) => {
    const server = await serve({ users: { ops: parsed(userKey) }, path: fakeSudo(script) })
    const failure = await failureOf(open(server, {}, 'ops'))
    expect(failure.message).toContain('ops cannot become root with sudo')
    expect(failure.facts.why).toMatch(why)
    expect(failure.facts.next).toMatch(/NOPASSWD|requiretty/)
  })

  it('is used for every command of a login that is not root', async () => {
    const sudo = 'if [ "$1 $2" = "-n --" ]; then shift 2; exec "$@"; fi; exit 9'
    const server = await serve({ users: { ops: parsed(userKey) }, path: fakeSudo(sudo) })
    const session = await opened(server, {}, 'ops')
    const result = await session.run({ label: 'x', script: 'echo "$1"', args: ['a  b'], timeoutMs: 20_000 })
    expect(result).toEqual({ code: 0, stdout: 'a  b\n', stderr: '' })
    expect(server.commands.every((line) => line.startsWith('sudo -n -- timeout '))).toBe(true)
  })

  it.each([
    ['none', '"$@"', undefined],
    ['input', 'cat | "$@"', ['input']],
    ['output', '"$@" | cat', ['output']],
    ['input and output', 'cat | "$@" | cat', ['input', 'output']],
  ])('I/O logging is detected from the pipes that sudo inserts: %s', async (_name, line, records) => {
    const server = await serve({ users: { ops: parsed(userKey) }, path: fakeSudo(`shift 2; ${line}; exit`) })
    const firstCommand = { label: 'x', script: 'echo 0 input', timeoutMs: 20_000 }
    const session = await opened(server, { firstCommand }, 'ops')
    expect(session.sudoRecords).toEqual(records)
    expect(await session.run(firstCommand)).toMatchObject({ stdout: '0 input\n' })
    expect(server.commands).toHaveLength(1)
  })

  it('may fail if root is optional, in which case the session runs no commands', async () => {
    const path = fakeSudo('echo "sudo: a password is required" >&2; exit 1')
    const server = await serve({ users: { ops: parsed(userKey) }, path })
    const session = await opened(server, { mayLackRoot: true }, 'ops')
    expect(session.whyNotRoot?.facts.what).toBe('ops cannot become root with sudo')
    const sent = server.commands.length
    await expect(session.run({ label: 'x', script: 'true', timeoutMs: 20_000 })).rejects.toBe(
      session.whyNotRoot,
    )
    expect(server.commands).toHaveLength(sent)
  })

  it('is not used for root', async () => {
    const server = await serve({ path: fakeSudo('exit 9') })
    await (await opened(server)).run({ label: 'x', script: 'true', timeoutMs: 20_000 })
    expect(server.commands).toHaveLength(2)
    expect(server.commands.every((line) => line.startsWith('timeout '))).toBe(true)
  })
})

/** Returns a directory for PATH with a stub sudo that runs `script`, and a stub `id` that reports root. */
const fakeSudo = (script: string): string => {
  const dir = mkdtempSync(join(tmpdir(), 'fake-sudo-'))
  cleanups.unshift(async () => rmSync(dir, { recursive: true }))
  writeFileSync(join(dir, 'sudo'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  writeFileSync(join(dir, 'id'), '#!/bin/sh\necho 0\n', { mode: 0o755 })
  return dir
}
