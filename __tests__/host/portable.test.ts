/**
 * The scripts for hosts use only options that all of these have: coreutils 8.22, util-linux 2.23 and systemd
 * 219 (CentOS 7), today's releases, and uutils. Check a new option against them before you add it here.
 */
import { describe, expect, it } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { sh } from '../../src/host/scripts.js'
import { localSession, SHELLS } from './local-session.js'

const OPTIONS: Readonly<Record<string, string>> = {
  base64: '-d -w -w0',
  chmod: '',
  chown: '-R -P -h --from',
  cp: '-a -p --reflink',
  df: '-P -k',
  du: '-s -k -x',
  env: '-i',
  flock: '-n -s -w',
  head: '-c -n -32',
  id: '-u -g -G -gn',
  ln: '-f -s -T',
  mkdir: '-m -p',
  mktemp: '-d',
  mv: '-f -n -T',
  readlink: '-f -m -n',
  rm: '-f -rf --one-file-system',
  setpriv: '--reuid --regid --groups --clear-groups --no-new-privs',
  sort: '-c -s -t -u -un',
  stat: '-c -f -L --printf',
  sync: '',
  tail: '-c -n',
  timeout: '-k',
}

/** Returns the options, as "PROGRAM OPTION", that a script uses and `OPTIONS` does not have. */
const unportable = (script: string): readonly string[] =>
  Object.entries(OPTIONS).flatMap(([program, allowed]) => {
    const calls = new RegExp(`(?<![\\w./$-])${program}((?: +-[^\\s;|)]+)+)`, 'g')
    const text = script.replace(/(--[\w-]+=)\$\([^)]*\)/g, '$1')
    return [...text.matchAll(calls)]
      .flatMap(([, words = '']) => words.split(' -- ')[0]!.match(/(?<= )-[\w-]+/g) ?? [])
      .filter((option) => option !== '--' && !allowed.split(' ').includes(option))
      .map((option) => `${program} ${option}`)
  })

const SCRIPTS = Object.entries(sh)
const scriptsWith = (pattern: RegExp) =>
  SCRIPTS.filter(([, text]) => pattern.test(text)).map(([name]) => name)

describe('host scripts', () => {
  it('use only portable options', () => {
    expect(SCRIPTS.flatMap(([name, text]) => unportable(text).map((use) => `${name}: ${use}`))).toEqual([])
  })

  it.each([
    ['x=$(df -P -m -- "$a")', 'df -m'],
    ['cp a b && sync -f -- b', 'sync -f'],
    ['setpriv --reuid=$(id -u -- "$1") --init-groups test', 'setpriv --init-groups'],
  ])('would fail the portability check with %s', (script, use) => {
    expect(unportable(script)).toEqual([use])
  })

  // bash writes it to a temporary file: always before 5.1, and later if it is larger than a pipe's buffer. On
  // a full disk, the script then skips the command and continues.
  it('use no here-document', () => {
    expect(scriptsWith(/<</)).toEqual([])
  })

  // Otherwise, the dd of uutils drops most of what follows the last newline of each block.
  it('give dd iflag=fullblock if it writes to stdout', () => {
    expect(scriptsWith(/\bdd (?![^|;\n]*(?:\bof=|iflag=fullblock))/)).toEqual([])
  })

  it('give chown an explicit group', () => {
    expect(scriptsWith(/chown [^;&|\n]*\w:["\s]|owner=\$\w+:\s/)).toEqual([])
  })

  it('give setpriv numeric IDs, not names', () => {
    expect(scriptsWith(/--re[ug]id="?\$(?:\d|user|\(id -\wn)/)).toEqual([])
  })

  it('let etcd 3.4 run on arm64', () => {
    const starting = scriptsWith(/--version [^|\n]*<\/dev\/null|--listen-client-urls=/)
    expect(starting).toContain('upload-release')
    expect(scriptsWith(/"\$allow_arm64"/)).toEqual(expect.arrayContaining(starting))
  })
})

describe.each(SHELLS)('portable shell functions under $name', ({ argv }) => {
  const run = (text: string) =>
    localSession(argv).run({ label: 'try a function', script: shellScript(text), timeoutMs: 10_000 })

  it.each(['', 'head\\n', 'head\\nnone - - - - /\\n'])('free_bytes fails if df prints %j', async (text) => {
    const result = await run(`. lib/free-bytes.sh\ndf() { printf '${text}'; }\nfree_bytes /`)
    expect(result).toMatchObject({ code: 1, stdout: '', stderr: 'df does not tell the free space in /\n' })
  })

  it('each_line passes on each line as it is, in the same shell', async () => {
    const { stdout } = await run(`. lib/each-line.sh
add() { seen="$seen[$1]"; }
seen=''
each_line "$(printf ' a  b \\n\\n/*\\nc\\\\')" add
echo "$seen"`)
    expect(stdout).toBe('[ a  b ][/*][c\\]\n')
  })

  it('each_line stops at the first failure and returns its status', async () => {
    const script = '. lib/each-line.sh\ntry() { echo "$1"; return "$1"; }\neach_line "$(seq 0 3 9)" try'
    expect(await run(script)).toMatchObject({ code: 3, stdout: '0\n3\n' })
  })

  it.each(['', 'a'])('each_line keeps word splitting and globbing for the text %j', async (text) => {
    const { stdout } = await run(`. lib/each-line.sh
words='/et[c] b'
count() { set -- $words; echo "$#$1"; }
each_line '${text}' count; count
set -f; each_line '${text}' count; count`)
    expect([...new Set(stdout.trim().split('\n'))]).toEqual(['2/etc', '2/et[c]'])
  })

  it('the architecture warning of etcd 3.4 on arm64 is not parsed as its version', async () => {
    const notice = 'running etcd on unsupported architecture "arm64" since ETCD_UNSUPPORTED_ARCH is set'
    const lines = `'${notice}' 'etcd Version: 3.4.45' 'Git SHA: 0'`
    const { stdout } = await run(`. lib/unsupported-arch.sh\nprintf '%s\\n' ${lines} | version_line`)
    expect(stdout).toBe('etcd Version: 3.4.45\n')
  })

  it('skips the protobuf warning of later 3.4 releases when it reads the version', async () => {
    const lines = `'WARNING: Package "generator" is deprecated.' '\tA future release' '' 'etcd Version: 3.4.45'`
    const { stdout } = await run(`. lib/unsupported-arch.sh\nprintf '%s\\n' ${lines} | version_line`)
    expect(stdout).toBe('etcd Version: 3.4.45\n')
  })
})
