import * as fc from 'fast-check'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { Failure } from '../../src/failure.js'
import { frameReader, newMark, streamReader } from '../../src/ssh/frame.js'
import type { Command } from '../../src/ssh/host-session.js'
import {
  WRAPPERS,
  commandLine,
  type FrameKind,
  packShellWords,
  quote,
  unpackShellWords,
} from '../../src/ssh/shell.js'

const argument = fc.string({ unit: 'binary', maxLength: 40 }).filter((text) => !text.includes('\0'))
const nasty = fc.constantFrom(
  "'",
  '"',
  '$(id)',
  '`id`',
  '\\',
  '\\0041',
  '\n',
  ' ',
  '*',
  '~',
  '-n',
  '',
  ';',
  '&&',
  '!',
  '!!',
  '%s',
  '\r\n',
  'ü',
  '😀',
)
const any = fc.oneof(
  argument,
  fc.array(nasty, { maxLength: 6 }).map((parts) => parts.join('')),
)

const installed = (shell: string): boolean => spawnSync(shell, ['-c', ':']).error === undefined

/** The login shells on this machine, followed by the shells that a host may use as `sh`. */
const LOGIN_SHELLS = ['dash', 'bash', 'rbash', 'zsh', 'ksh', 'fish', 'tcsh', 'bsd-csh', 'busybox'].filter(
  installed,
)
const HOST_SHELLS = ['dash', 'bash --posix', 'busybox sh', 'ksh'].filter((shell) =>
  installed(shell.split(' ')[0] ?? ''),
)

/** Runs a command through a login shell and returns its unframed stdout. `sh` replaces the host's shell. */
const through = (
  login: string,
  command: Pick<Command, 'script' | 'args'>,
  kind: FrameKind = 'answer',
  sh = 'sh',
): string => {
  const mark = newMark()
  const line = commandLine({ label: 'x', ...command }, { sudo: false, mark, kind }).replace(
    ' sh -c ',
    ` ${sh} -c `,
  )
  const flags = login === 'busybox' ? ['sh', '-c', line] : ['-c', line]
  // Avoids the user's startup files, which may be slow. Bash reads them if stdin is a socket, as Node's pipes
  // are.
  const { stdout, stderr } = spawnSync(login, flags, {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, BASH_ENV: '' },
  })
  const texts: string[] = []
  const take = (text: Buffer): void => void texts.push(text.toString('utf8'))
  const reader = kind === 'stream' ? streamReader(mark, take, take) : frameReader(mark, 1 << 20, take)
  reader.take(stdout)
  if (reader.state() !== 'whole')
    throw new Error(`${reader.state()}: ${stdout.toString()}${stderr.toString()}`)
  return texts.map((text) => (kind === 'lines' ? `${text}\n` : text.replace(/:0$/, ''))).join('')
}

const PRINT = String.raw`for arg; do printf '%s\001' "$arg"; done`

describe('the command line that is sent over SSH', () => {
  it.each(LOGIN_SHELLS)('passes arguments through %s byte for byte', async (shell) => {
    await fc.assert(
      fc.property(fc.array(any, { maxLength: 4 }), (args) => {
        const whole = args.map((arg) => arg.replaceAll('\x01', ''))
        expect(through(shell, { script: PRINT, args: whole }).split('\x01').slice(0, -1)).toEqual(whole)
      }),
      { numRuns: 12 },
    )
  })

  it.each(LOGIN_SHELLS)('relays a password for sudo, and then the input, through %s', (shell) => {
    const command = { label: 'x', script: 'cat' }
    const line = commandLine(command, { sudo: 'password', mark: newMark(), kind: 'answer' })
    const flags = [...(shell === 'busybox' ? ['sh'] : []), '-c', line.replace(/sudo --stdin .*? -- /, '')]
    const options = { input: ' a\\b\n\nc\n\nd', env: { PATH: process.env['PATH'], SHLVL: '1' } }
    expect(spawnSync(shell, flags, options).stdout.toString()).toContain(' a\\b\nc\n\nd:0')
  })

  it.each(HOST_SHELLS)('passes arguments byte for byte if sh is %s', async (sh) => {
    await fc.assert(
      fc.property(fc.array(any, { maxLength: 4 }), (args) => {
        const whole = args.map((arg) => arg.replaceAll('\x01', ''))
        expect(
          through('dash', { script: PRINT, args: whole }, 'answer', sh).split('\x01').slice(0, -1),
        ).toEqual(whole)
      }),
      { numRuns: 12 },
    )
  })

  it.each(LOGIN_SHELLS)('passes the script through %s byte for byte', async (shell) => {
    await fc.assert(
      fc.property(any, (text) => {
        const script = `cat <<'END-OF-TEXT'\n${text}\nEND-OF-TEXT\n`
        expect(through(shell, { script })).toBe(`${text}\n`)
      }),
      { numRuns: 8 },
    )
  })

  it.each(LOGIN_SHELLS)('passes long arguments through %s', (shell) => {
    const args = [`${'\\'.repeat(901)}'${'x'.repeat(20_000)}`, '\n'.repeat(2000)]
    expect(through(shell, { script: PRINT, args })).toBe(`${args.join('\x01')}\x01`)
  })

  it.each(HOST_SHELLS)('delimits every kind of output if sh is %s', (sh) => {
    const script = 'printf "%s\\n" one two; printf %s three'
    expect(through('dash', { script }, 'answer', sh)).toBe('one\ntwo\nthree')
    expect(through('dash', { script }, 'stream', sh)).toBe('one\ntwo\nthree')
    expect(through('dash', { script }, 'lines', sh)).toMatch(/^one\ntwo\nthree[0-9a-f]{32}=0\n$/)
  })

  it('runs the script in a clean environment', () => {
    const seen = through('bash', { script: 'env' })
      .split('\n')
      .filter((line) => !/^(_|PWD|SHLVL|OLDPWD)=/.test(line))
    expect(seen.sort()).toEqual([
      '',
      'HOME=/root',
      'LC_ALL=C',
      'LOGNAME=root',
      'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
      'SHELL=/bin/sh',
      'SYSTEMD_COLORS=0',
      'SYSTEMD_PAGER=',
      'USER=root',
    ])
  })

  it('keeps a bash that the script starts from reading .bashrc', () => {
    const home = mkdtempSync(join(tmpdir(), 'home-'))
    writeFileSync(join(home, '.bashrc'), 'echo noise\n')
    try {
      const script = 'HOME=$1 bash -c "echo clean"'
      expect(through('dash', { script, args: [home] })).toBe('clean\n')
    } finally {
      rmSync(home, { recursive: true })
    }
  })

  it("puts the tool's name and the command's label in $0, without shell metacharacters", () => {
    const mark = newMark()
    const line = commandLine(
      { label: "look at what's\nthere!", script: 'id' },
      { sudo: true, mark, kind: 'answer' },
    )
    expect(line).toMatch(
      /^sudo -n -- env -i PATH=\S+ .* sh -c '[^'\\!\n]+' 'etcd-deploy: look at what\?s\?there\?' '/,
    )
  })

  it('uses a new delimiter each time, which never appears whole in the command line', () => {
    const mark = newMark()
    expect(mark.text).toHaveLength(32)
    const line = commandLine({ label: 'x', script: 'id' }, { sudo: false, mark, kind: 'answer' })
    expect(line).not.toContain(mark.text)
    expect(newMark().text).not.toBe(mark.text)
  })

  it('has the host terminate a command that exceeds its time limit, with or without sudo', () => {
    const mark = newMark()
    expect(
      commandLine({ label: 'x', script: 'id' }, { sudo: true, mark, kind: 'answer', limitMs: 1500 }),
    ).toMatch(/^sudo -n -- timeout -k 5 4 env -i /)
    const line = commandLine(
      { label: 'x', script: 'trap "exit 5" TERM; sleep 60 & wait' },
      { sudo: false, mark, kind: 'answer', limitMs: 0 },
    )
    expect(spawnSync('/bin/sh', ['-c', line]).status).toBe(124)
  })

  it('rejects NUL bytes and oversized arguments', () => {
    expect(() => quote('a\0b')).toThrow(Failure)
    expect(() =>
      commandLine(
        { label: 'x', script: 'cat', args: ['x'.repeat(130_000)] },
        { sudo: false, mark: newMark(), kind: 'answer' },
      ),
    ).toThrow(/a Linux host accepts at most/)
  })
})

describe('the encoded arguments of a command line', () => {
  it('are safe inside single quotes in any shell, and short enough for csh', async () => {
    for (const word of Object.values(WRAPPERS)) {
      expect(word).toMatch(/^[\x20-\x7e]+$/)
      expect(word).not.toMatch(/['\\!]/)
      expect(word.length).toBeLessThan(1000)
    }
    await fc.assert(
      fc.property(fc.array(any, { maxLength: 200 }), (parts) => {
        const text = parts.join('')
        const pieces = packShellWords(text)
        for (const piece of pieces) expect(piece).toMatch(/^[\x20-\x26\x28-\x7e]{1,900}$/)
        for (const piece of pieces) expect(piece).not.toMatch(/!|\\$|\\[^0]/)
        expect(unpackShellWords(pieces)).toBe(Buffer.from(text).toString('utf8'))
      }),
    )
  })

  it('never look like an option, wherever the text is split', () => {
    for (let offset = 0; offset <= 1800; offset++) {
      const text = `${'x'.repeat(offset)}-u a='b' -S c --split-string -1${'-'.repeat(1000)}`
      const pieces = packShellWords(text)
      expect(pieces.filter((piece) => piece.startsWith('-') || piece.length > 900)).toEqual([])
      expect(unpackShellWords(pieces)).toBe(text)
    }
  })

  it.each(HOST_SHELLS)('keep a leading dash if sh is %s', (sh) => {
    const text = '-1-'.repeat(1500)
    expect(through('dash', { script: PRINT, args: [text] }, 'answer', sh)).toBe(`${text}\x01`)
  })
})
