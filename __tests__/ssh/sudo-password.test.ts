/** The real sudo and sudo-rs need root to set up, and are tested in e2e/kinds. */
import { createHash, randomBytes } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough, Readable } from 'node:stream'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { OpenOptions } from '../../src/ssh/session.js'
import { isSudoPasswordRejected } from '../../src/ssh/sudo-failure.js'
import { createSudoLogins } from '../../src/ssh/sudo-password.js'
import { parsed } from './keys.js'
import { failureOf, open, streamed } from './open.js'
import { startServer, type TestServerOptions, userKey } from './server.js'

const PASSWORD = `-n pä$s\\n 'w"%s*`
const CAT = { label: 'copy the input', script: 'exec cat', timeoutMs: 20_000 }

/** A stub sudo that prompts for a password. Like sudo-rs 0.2.5, it treats EOF as an empty password. */
const asking = (tries = '1 2 3', then = 'exec "$@"', account = 'ops'): string => `for _ in ${tries}; do
  printf '[sudo: %s] Password: ' "$(echo "$prompt" | sed 's/%p/${account}/; s/%%/%/')" >&2
  IFS= read -r given
  if [ "$given" = "$(cat password)" ]; then ${then}; fi
  echo failure >>failures
done
echo "sudo-rs: PAM error: Permission denied" >&2; exit 1`

const hostWith = async (sudo: string, options: TestServerOptions = {}) => {
  const path = mkdtempSync(join(tmpdir(), 'sudo-password-'))
  const write = (name: string, text: string): void => writeFileSync(join(path, name), text, { mode: 0o755 })
  const lines = (name: string): string[] => readFileSync(join(path, name), 'utf8').split('\n').slice(0, -1)
  write('sudo', `#!/bin/sh\ncd '${path}'; echo $$ >>pids; prompt=$4; shift 5\n${sudo}\n`)
  write('password', PASSWORD)
  write('failures', '')
  const server = await startServer({
    users: { ops: parsed(userKey), root: parsed(userKey) },
    path,
    ...options,
  })
  onTestFinished(async () => {
    await server.close()
    rmSync(path, { recursive: true })
  })
  return {
    server,
    changePassword: () => write('password', 'another'),
    logIn: async (more: Partial<OpenOptions> = {}, user = 'ops') => {
      const session = await open(server, { sudoLogins: createSudoLogins(PASSWORD), ...more }, user)
      onTestFinished(() => session.close())
      return session
    },
    failedAttempts: async (): Promise<number> => {
      await expect.poll(() => lines('pids').filter(isRunning), { timeout: 20_000 }).toEqual([])
      return lines('failures').length
    },
  }
}

const isRunning = (pid: string): boolean => {
  try {
    return process.kill(Number(pid), 0)
  } catch {
    return false
  }
}

describe('sudo-password', () => {
  it.each([
    ['sudo asks for it', asking(), 'ops'],
    ['sudo does not ask', 'exec "$@"', 'ops'],
    ['the user is root', 'exit 9', 'root'],
  ])('reaches no command and no command line if %s', async (_name, sudo, user) => {
    const host = await hostWith(sudo)
    const session = await host.logIn({}, user)
    const stdin = '\nfirst\n\nlast'
    const large = randomBytes(3_000_000)
    const results = await Promise.all([
      session.run(CAT),
      session.run({ ...CAT, stdin }),
      streamed(session, { ...CAT, stdin }),
      streamed(session, { ...CAT, stdin, stderr: new PassThrough() }),
      session.run({ ...CAT, script: 'sha256sum', stdin: Readable.from([large]) }),
    ])
    const outputs = ['', stdin, stdin, stdin, `${createHash('sha256').update(large).digest('hex')}  -\n`]
    expect(results).toEqual(outputs.map((stdout) => ({ code: 0, stdout, stderr: '' })))
    const held = await session.hold({ ...CAT, script: 'read -r line; echo "$line"', stdin: 'ready\n' })
    await held.release()
    await session.reconnect?.()
    expect(await session.run({ ...CAT, script: 'echo é >&2; exit 3' })).toEqual({
      code: 3,
      stdout: '',
      stderr: 'é\n',
    })
    expect(host.server.commands.join()).not.toContain('w"%s*')
  })

  it.each([asking(), 'exec "$@"'])(
    'is not sent in reply to an echo of the command line (%#)',
    async (sudo) => {
      const host = await hostWith(sudo, { loginShell: ['bash', '-xv'] })
      expect(await (await host.logIn()).run(CAT)).toEqual({ code: 0, stdout: '', stderr: '' })
    },
  )

  it('is not blamed if sudoers forbids the command', async () => {
    const host = await hostWith(asking('1', 'echo "ops is not in the sudoers file." >&2; exit 1'))
    const { why, next } = (await failureOf(host.logIn())).facts
    expect(why).toMatch(/^sudo does not allow .*ops is not in the sudoers file/)
    expect(next).toContain('"ops ALL=(root) ALL"')
  })

  it.each(['sudo: a password is required', 'sudo-rs: interactive authentication is required'])(
    'is suggested in the advice after "%s"',
    async (message) => {
      const host = await hostWith(`echo "${message}" >&2; exit 1`)
      const { why, next } = (await failureOf(host.logIn({ sudoLogins: createSudoLogins('') }))).facts
      expect(why).toBe(`sudo asks for a password (${message})`)
      expect(next).toMatch(/^set sudo-password, or /)
      expect(host.server.commands[0]).toMatch(/^sudo -n -- timeout /)
    },
  )
})

describe('a wrong sudo-password', () => {
  it.each(['1 2 3', '1'])(
    'is tried only once across two logins, if sudo offers the attempts %s',
    async (tries) => {
      const host = await hostWith(asking(tries))
      const options = { sudoLogins: createSudoLogins('wrong'), mayLackRoot: true }
      const failure = await failureOf(host.logIn(options))
      expect(failure.facts).toMatchObject({
        what: 'ops cannot become root with sudo',
        why: 'sudo rejected sudo-password, which was tried only once to avoid locking the account',
      })
      expect((await failureOf(host.logIn(options))).message).toBe(failure.message)
      expect(await host.failedAttempts()).toBe(1)
    },
  )

  it.each(['ops', 'root'])('is reported with the account whose password sudo wants: %s', async (account) => {
    const host = await hostWith(asking('1 2 3', undefined, account))
    const options = { sudoLogins: createSudoLogins('wrong') }
    const { next } = (await failureOf(host.logIn(options))).facts
    expect(next).toMatch(
      new RegExp(`^set sudo-password to the password of ${account}\\b.*--user ${account}$`),
    )
    expect((await failureOf(host.logIn(options))).facts.next).toBe(next)
  })

  it('is tried once by parallel commands and after a reconnect, if it changes during the run', async () => {
    const host = await hostWith(asking())
    const session = await host.logIn()
    host.changePassword()
    const commands = [
      session.hold(CAT),
      ...Array.from({ length: 10 }, () => session.run({ ...CAT, stdin: 'a\nb\n' })),
    ]
    const failures = await Promise.all(commands.map(failureOf))
    await session.reconnect?.()
    failures.push(await failureOf(session.run(CAT)))
    expect(failures.filter((failure) => !isSudoPasswordRejected(failure))).toEqual([])
    expect(await host.failedAttempts()).toBe(1)
  })
})
