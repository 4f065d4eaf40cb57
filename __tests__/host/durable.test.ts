/** The order of changes and syncs in lib/durable.sh. The shard `power` tests the effect on real file systems. */
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { shellScript } from '../../script/generators/shell-json.js'
import { localSession, SHELLS, SYNC } from './local-session.js'
import { privateDirectory } from './private-directory.js'

describe.each(SHELLS)('crash-safe file changes under $name', ({ argv }) => {
  let root: string
  beforeEach(() => {
    root = privateDirectory('durable-')
    for (const name of ['bin', 'a', 'b c']) mkdirSync(`${root}/${name}`)
    for (const name of ['a/one', 'a/two']) writeFileSync(`${root}/${name}`, name)
    // Each wrapper prints its arguments and runs the real program. The file `broken` makes every sync fail.
    for (const name of ['sync', 'mv', 'rm', 'mkdir']) {
      const fault = name === 'sync' ? `[ ! -e '${root}/broken' ] || exit 1` : ''
      const print = `call=${name}; for word; do case $word in -*) ;; *) call="$call $word" ;; esac; done; echo "$call"`
      const text = `#!/bin/sh\n${print}\n${fault}\nPATH=\${PATH#*:} exec ${name} "$@"\n`
      writeFileSync(`${root}/bin/${name === 'sync' ? SYNC : name}`, text, { mode: 0o755 })
    }
  })
  afterEach(() => rmSync(root, { recursive: true }))

  const run = (line: string) =>
    localSession(argv).run({
      label: 'try a function',
      script: shellScript(`cd "$1" && PATH=$1/bin:$PATH\n. lib/durable.sh\n${line}`),
      args: [root],
      timeoutMs: 10_000,
    })

  it.each([
    ['echo new | durable_write a/one', ['sync a/one.part', 'mv a/one.part a/one', 'sync a/']],
    [
      'echo new | durable_write a/one a/two a/three',
      ['sync a/one.part', 'mv a/one.part a/one', 'mv a/two a/three', 'sync a/'],
    ],
    [
      'durable_install a/one "b c/one" a/two "b c/two"',
      ['sync a/one a/two', 'mv a/one b c/one', 'mv a/two b c/two', 'sync a/ b c/'],
    ],
    ['durable_remove a/one a/missing a/two', ['rm a/one a/two', 'sync a/']],
    ['durable_remove -r a', ['rm a', 'sync ./']],
    ['durable_mkdir a/x/y', ['mkdir a/x/y', 'sync a/x/y/ a/x/ a/']],
    ['durable_rmdir a; durable_rmdir "./b c"', ['sync ./']],
    ['sync_data_dir .//a', ['sync .//a/one .//a/two .//a/']],
    // Without a path, sync would sync every file system.
    ['sync_paths missing && durable_remove missing && durable_rename && durable_mkdir a', []],
  ])('data is synced to disk in the right order for: %s', async (line, calls) => {
    const { code, stdout } = await run(line)
    expect([code, stdout.split('\n').filter(Boolean)]).toEqual([0, calls])
  })

  it('a write whose sync fails keeps the old file and leaves no temporary file', async () => {
    writeFileSync(`${root}/broken`, '')
    expect((await run('echo new | durable_write a/one')).code).toBe(1)
    expect(readdirSync(`${root}/a`)).toEqual(['one', 'two'])
    expect(readFileSync(`${root}/a/one`, 'utf8')).toBe('a/one')
  })

  it('GNU sync is preferred, which Ubuntu installs next to the uutils version', async () => {
    writeFileSync(`${root}/bin/gnusync`, '#!/bin/sh\necho gnusync "$@"\n', { mode: 0o755 })
    const { stdout } = await run('sync_paths a/one && sync_data_dir "./b c"')
    expect(stdout).toBe('gnusync -- a/one\ngnusync -- ./b c/\n')
  })

  it('durable_remove deletes a dangling symlink, and deletes a directory only with -r', async () => {
    symlinkSync('missing', `${root}/a/link`)
    expect((await run('durable_remove a/link')).code).toBe(0)
    expect((await run('durable_remove a')).code).not.toBe(0)
    expect(readdirSync(`${root}/a`)).toEqual(['one', 'two'])
  })
})
