import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { HostSession } from '../../src/ssh/host-session.js'
import { failureOf, open, streamed } from './open.js'
import { parsed } from './keys.js'
import { startServer, userKey, type TestServerOptions } from './server.js'

let home: string
const cleanups: (() => Promise<unknown>)[] = []
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'noise-'))
})
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup()
  rmSync(home, { recursive: true })
})

/** Writes a file in the login user's home directory. */
const homeFile = (name: string, text: string, mode = 0o644): string => {
  const path = join(home, name)
  writeFileSync(path, text, { mode })
  return path
}

const session = async (options: TestServerOptions, user = 'root'): Promise<HostSession> => {
  const server = await startServer({ users: { [user]: parsed(userKey) }, ...options })
  cleanups.push(() => server.close())
  const opened = await open(server, {}, user)
  cleanups.push(() => opened.close())
  return opened
}

/** Returns a login shell that runs its own code before and after each command. */
const shellThat = (before: string, behind = ':'): readonly string[] => [
  homeFile(
    'shell',
    `#!/bin/bash\nshift $(($# - 1))\n${before}\nbash -c "$1"\nstatus=$?\n${behind}\nexit $status\n`,
    0o755,
  ),
]

const SCRIPT = 'echo reverted\necho word >&2\nexit 3 # !'
const RIGHT = { code: 3, stdout: 'reverted\n', stderr: 'word\n' }

const has = (shell: string): boolean => spawnSync(shell, ['-c', ':']).error === undefined

describe('command results on a host whose login prints extra output', () => {
  const noises: readonly [name: string, options: () => TestServerOptions][] = [
    ['a line from a startup file', () => ({ loginShell: shellThat('echo Welcome') })],
    [
      'lines on both streams, before and after the command',
      () => ({ loginShell: shellThat('echo a; echo b >&2', 'echo c; echo d >&2') }),
    ],
    ['an unterminated line', () => ({ loginShell: shellThat('printf "confirmed\\n0"', 'printf ready') })],
    ['binary output', () => ({ loginShell: shellThat('head -c 5000 /dev/urandom') })],
    ['200 kB', () => ({ loginShell: shellThat('head -c 200000 /dev/zero | tr "\\0" "\\n"') })],
    ['a shell with tracing enabled', () => ({ loginShell: shellThat('set -xv') })],
    [
      'a shell that echoes the command line',
      () => ({ loginShell: shellThat('printf "%s\\n" "$1"; printf "%s\\n" "$1" >&2') }),
    ],
    ['a shell that changes the exit status', () => ({ loginShell: shellThat(':', 'exit 0') })],
    [
      'BASH_ENV',
      () => ({ loginShell: ['/bin/bash'], env: { BASH_ENV: homeFile('env', 'echo noise; echo noise >&2') } }),
    ],
    [
      'exported functions',
      () => ({ env: { 'BASH_FUNC_echo%%': '() { printf hijacked; }', 'BASH_FUNC_head%%': '() { :; }' } }),
    ],
    ['a broken LD_PRELOAD', () => ({ env: { LD_PRELOAD: '/nonexistent.so' } })],
    [
      'unusual shell variables',
      () => ({
        env: {
          IFS: 'e',
          CDPATH: '/',
          POSIXLY_CORRECT: '1',
          ENV: '/nonexistent',
          PS4: '$(echo x)',
          SHELLOPTS: 'xtrace',
          TMPDIR: '/nonexistent',
        },
      }),
    ],
    ...['fish', 'tcsh', 'bsd-csh', 'zsh', 'ksh', 'rbash']
      .filter(has)
      .map((shell): [string, () => TestServerOptions] => [
        `the login shell ${shell}`,
        () => ({
          loginShell: [
            spawnSync('/bin/sh', ['-c', `command -v ${shell}`])
              .stdout.toString()
              .trim(),
          ],
          env: { HOME: home },
        }),
      ]),
  ]
  it.each(noises)('are correct despite %s', async (_name, options) => {
    const host = await session(options())
    expect(await host.run({ label: 'x', script: SCRIPT, timeoutMs: 20_000 })).toEqual(RIGHT)
    expect(await streamed(host, { label: 'x', script: SCRIPT, timeoutMs: 20_000 })).toEqual(RIGHT)
    const held = await host.hold({ label: 'x', script: 'echo ready; cat', timeoutMs: 20_000 })
    await held.release()
    const failure = await failureOf(
      host.hold({ label: 'x', script: 'echo locked-by me; exit 21', timeoutMs: 20_000 }),
    )
    expect(failure.facts.why).toBe('locked-by me')
  })

  it('are correct through sudo, and the noise is not treated as a sudo error', async () => {
    const sudo = homeFile('sudo', '#!/bin/sh\necho lecture; echo lecture >&2; shift 2; exec "$@"\n', 0o755)
    homeFile('id', '#!/bin/sh\necho 0\n', 0o755)
    const options = { path: home, loginShell: shellThat('echo noise; echo noise >&2') }
    const host = await session({ ...options }, 'ops')
    expect(sudo).toContain(home)
    expect(await host.run({ label: 'x', script: SCRIPT, timeoutMs: 20_000 })).toEqual(RIGHT)
  })

  it('are either correct or rejected if a background process prints continuously', async () => {
    const host = await session({
      loginShell: shellThat('( for i in $(seq 300); do printf "x\\n0"; printf y >&2; sleep 0.002; done ) &'),
    })
    const outcomes = await Promise.all(
      Array.from({ length: 6 }, () =>
        host.run({ label: 'x', script: 'seq 30000; sleep 0.1; seq 3 >&2', timeoutMs: 20_000 }).then(
          (result) => result,
          (error: Error) => error.message,
        ),
      ),
    )
    const right = { code: 0, stdout: spawnSync('seq', ['30000']).stdout.toString(), stderr: '1\n2\n3\n' }
    for (const outcome of outcomes) {
      if (typeof outcome === 'string') expect(outcome).toContain('its output was mixed with other output')
      else expect(outcome).toEqual(right)
    }
  })

  it('do not wait for a background process that the login started', async () => {
    const host = await session({ loginShell: shellThat('sleep 90 &') })
    expect(await host.run({ label: 'x', script: SCRIPT, timeoutMs: 20_000 })).toEqual(RIGHT)
  })

  it('do not count a long-running command as ready because a startup file prints "ready"', async () => {
    const host = await session({ loginShell: shellThat('printf "ready\\nready\\n"') })
    const failure = await failureOf(host.hold({ label: 'x', script: 'sleep 60', timeoutMs: 3000 }))
    expect(failure.facts.why).toBe('it was not ready within 3.0 s; the host printed: ready / ready')
  })

  it('cause a failure that quotes the host, with control characters escaped, if they never arrive', async () => {
    const flag = join(home, 'flag')
    const host = await session({
      loginShell: shellThat(`if [ -e ${flag} ]; then printf 'Disk\\r::error::\\033[2Jfull\\n'; exit 9; fi`),
    })
    writeFileSync(flag, '')
    const failure = await failureOf(host.run({ label: 'x', script: SCRIPT, timeoutMs: 20_000 }))
    expect(failure.facts.why).toBe(
      'its session ended with exit status 9 and no result; the host printed: Disk{U+000D}::error::{U+001B}[2Jfull',
    )
    expect(failure.facts.state).toBe('it is not known whether it took effect')
  })
})
