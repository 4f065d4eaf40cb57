import { chmodSync, chownSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, test } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

/** A user that every system has and that is not root. */
const SOMEBODY = 1
let tempDir: string

beforeEach(() => {
  tempDir = privateDirectory('ways of ')
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const at = (...names: readonly string[]): string => join(tempDir, ...names)
const make = (name: string, mode = 0o755, owner?: number): string => {
  mkdirSync(at(name), { recursive: true })
  chmodSync(at(name), mode)
  if (owner !== undefined) chownSync(at(name), owner, owner)
  return at(name)
}

const SCRIPT = shellScript(`set -e
. lib/path-checks.sh
ended=0
"$1" "$2" || ended=$?
printf '%s %s %s' "$ended" "$PWD" "$([ "$ended" -eq 29 ] && echo "$unsafe_dir $unsafe_permissions" || echo "\${base_name-}")"
`)

describe.each(SHELLS)('the path safety check under $name', ({ argv }) => {
  const go = async (how: 'enter_private_parent' | 'enter_private', path: string): Promise<string> => {
    const { stdout, stderr } = await localSession(argv).run({
      label: how,
      script: SCRIPT,
      args: [how, path],
      timeoutMs: 20_000,
    })
    return (stdout + stderr).replaceAll(tempDir, '~')
  }

  test.skipIf(process.getuid?.() !== 0)('caches as safe only the exact paths that it verified', async () => {
    for (const name of ['a/b', 'blank ', 'a/blank', 'open', 'open/in'])
      make(name, name === 'open' ? 0o777 : 0o755)
    make('theirs', 0o755, SOMEBODY)
    symlinkSync(at('a'), at('link'))
    const { stdout } = await localSession(argv).run({
      label: 'cache private directories',
      script: shellScript(
        `set -e\n. lib/path-checks.sh\ncache_private_dirs "$@"\nprintf '%s\\n' "$private_dirs"`,
      ),
      args: [
        at('a/b'),
        at('blank '),
        at('link'),
        at('open/in'),
        at('theirs'),
        '/x///etc',
        `${at('a')}///blank`,
        at('none'),
      ],
      timeoutMs: 20_000,
    })
    const isMarked = (way: string): boolean => stdout.includes(`//${way}//`)
    expect(['a', 'a/b', 'blank ', 'open/in'].filter((name) => !isMarked(at(name)))).toEqual([])
    expect(['blank', 'link', 'open', 'theirs', 'none'].filter((name) => isMarked(at(name)))).toEqual([])
    expect(stdout).not.toContain('///etc//')
    expect(stdout).not.toContain('///blank//')
  })

  test.skipIf(process.getuid?.() !== 0)(
    'checks / itself, even if the directories below it are safe',
    async () => {
      for (const name of ['a', 'b']) make(name)
      const { stdout } = await localSession(argv).run({
        label: 'cache private directories',
        // Simulates a world-writable / with safe directories below it.
        script: shellScript(`set -e
stat() { command stat "$@" | sed 's,^\\(0 d[^ ]* \\)[0-9]* //$,\\1777 //,; s,^0 755$,0 777,'; }
. lib/path-checks.sh
cd /
cache_private_dirs "$@"
check_cwd_private && echo private || echo exposed $unsafe_dir`),
        args: [at('a'), at('b')],
        timeoutMs: 20_000,
      })
      expect(stdout).toBe('exposed /\n')
    },
  )

  test('changes into a safe directory, or into its parent if asked to', async () => {
    make('a/b')
    expect(await go('enter_private', at('a/b'))).toBe('0 ~/a/b b')
    expect(await go('enter_private_parent', at('a/b'))).toBe('0 ~/a b')
    expect(await go('enter_private_parent', at('a/b/'))).toBe('0 ~/a b')
    expect(await go('enter_private_parent', at('a/b/new'))).toBe('0 ~/a/b new')
    expect(await go('enter_private', '/')).toBe('0 / .')
  })

  test.each([
    ['to a sibling', 'b'],
    ['with dots in its target', '.././a/../a//b'],
    ['to another symlink', 'again'],
  ])('follows a symlink %s', async (_name, target) => {
    make('a/b')
    symlinkSync('./b/', at('a/again'))
    symlinkSync(target, at('a/link'))
    expect(await go('enter_private', at('a/link'))).toBe('0 ~/a/b b')
    expect(await go('enter_private_parent', at('a/link'))).toBe('0 ~/a b')
    expect(await go('enter_private_parent', at('a/link/new'))).toBe('0 ~/a/b new')
  })

  test('follows an absolute symlink', async () => {
    make('a/b')
    symlinkSync(at('a'), at('link'))
    expect(await go('enter_private', at('link/b'))).toBe('0 ~/a/b b')
  })

  test.each([
    ['a missing directory', 'gone/x'],
    ['a file in place of a directory', 'file/x'],
    ['a symlink loop', 'circle/x'],
    ['a dangling symlink', 'nowhere/x'],
  ])('exits with status 28 if the path contains %s', async (_name, path) => {
    writeFileSync(at('file'), '')
    symlinkSync('circle', at('circle'))
    symlinkSync('nothing', at('nowhere'))
    expect(await go('enter_private_parent', at(path))).toMatch(/^28 /)
  })

  test.each<[string, number]>([
    ['its group', 0o775],
    ['everyone', 0o757],
    ['everyone, with the sticky bit', 0o1777],
    ['its group, with the setgid bit', 0o2775],
    ['its group, with no access for others', 0o720],
  ])('rejects a directory that is writable by %s', async (_name, mode) => {
    make('a/b/c')
    make('a', mode)
    expect(await go('enter_private', at('a/b/c'))).toMatch(/^29 ~\/a ~\/a d[rwxsStT-]{9}, owner \S+$/)
    expect(await go('enter_private_parent', at('a/b'))).toMatch(/^29 ~\/a ~\/a /)
    expect(await go('enter_private', at('a'))).toMatch(/^29 ~\/a ~\/a /)
    // Who can replace a directory depends on its parent's mode, not on its own.
    expect(await go('enter_private_parent', at('a'))).toBe('0 ~ a')
  })

  describe.skipIf(process.getuid?.() !== 0)('with a directory that another user owns', () => {
    it('rejects the directory, however strict its mode is', async () => {
      make('a/b')
      make('a', 0o500, SOMEBODY)
      expect(await go('enter_private', at('a/b'))).toMatch(/^29 ~\/a ~\/a dr-x------, owner daemon$/)
    })

    it('rejects the directory before following a symlink in it', async () => {
      make('mine/b')
      make('a', 0o755, SOMEBODY)
      symlinkSync('../mine', at('a/link'))
      expect(await go('enter_private', at('a/link/b'))).toMatch(/^29 ~\/a /)
      expect(await go('enter_private_parent', at('a/link'))).toMatch(/^29 ~\/a /)
    })

    it('rejects the directory behind a symlink that root owns', async () => {
      make('a/b')
      make('a', 0o755, SOMEBODY)
      symlinkSync('a/b', at('link'))
      expect(await go('enter_private', at('link'))).toMatch(/^29 ~\/a /)
    })

    it('rejects a symlink that passes through the directory and leaves it again', async () => {
      make('mine')
      make('a', 0o755, SOMEBODY)
      symlinkSync('a/../mine', at('link'))
      expect(await go('enter_private', at('link'))).toMatch(/^29 ~\/a /)
    })
  })
})
