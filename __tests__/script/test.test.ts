import { spawnSync } from 'node:child_process'
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { pathOf } from '../workflows/workflow.js'

/** A copy of script/test whose parts are all stubs: what it runs is in `calls`, and vitest's counts are those of `counts`. */
let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'etcd-deploy script-'))
  const stub = (path: string, body: string): void => {
    mkdirSync(join(folder, path, '..'), { recursive: true })
    writeFileSync(join(folder, path), `#!/bin/bash\n${body}\n`, { mode: 0o755 })
  }
  mkdirSync(join(folder, 'script'))
  copyFileSync(pathOf('script/test'), join(folder, 'script/test'))
  chmodSync(join(folder, 'script/test'), 0o755)
  stub('script/setup', 'exit 0')
  stub('script/lint-with', 'exit 77')
  stub('lab/selftest', 'exit 0')
  for (const name of ['kill-points', 'simulate'])
    stub(`script/${name}`, `echo "${name} $*, long: $E2E_LONG" >>"${folder}/calls"`)
  stub('script/as-root', `echo "as root: $*" >>"${folder}/calls"; "$@"`)
  stub('bin/id', 'echo "$STUB_UID"')
  stub(
    'bin/npm',
    [
      `echo "npm $*" >>"${folder}/calls"`,
      'for word; do case $word in --outputFile.json=*)',
      '  case "$*" in *e2e*) p=7 f=${STUB_FAILED:-0} s=0 ;; *" __tests__/host"*) p=5 f=0 s=0 ;; *) p=10 f=0 s=${STUB_SKIPPED:-5} ;; esac',
      '  echo "{\\"testResults\\":[{\\"name\\":\\"$PWD/slow.test.ts\\",\\"startTime\\":1000,\\"endTime\\":62000,\\"assertionResults\\":[]}],\\"numPassedTests\\":$p,\\"numFailedTests\\":$f,\\"numPendingTests\\":$s,\\"numTodoTests\\":0}" >"${word#*=}"',
      '  exit $((f > 0)) ;; esac; done',
    ].join('\n'),
  )
  mkdirSync(join(folder, '__tests__/host'), { recursive: true })
  writeFileSync(join(folder, '__tests__/host/one.test.ts'), 'describe.skipIf(process.getuid?.() !== 0)')
  writeFileSync(join(folder, '__tests__/other.test.ts'), 'nothing')
})
afterEach(() => rmSync(folder, { recursive: true }))

const runAs = (uid: number, env: Readonly<Record<string, string>> = {}, args: readonly string[] = []) => {
  const PATH = `${join(folder, 'bin')}:${process.env['PATH'] ?? ''}`
  const { status, stdout, stderr } = spawnSync(join(folder, 'script/test'), args, {
    env: { PATH, STUB_UID: String(uid), ...env },
  })
  expect(stderr.toString()).toBe('')
  return { status, out: stdout.toString(), calls: readFileSync(join(folder, 'calls'), 'utf8') }
}

it('runs what needs root as root where the rest was not, and shows what each suite came to', () => {
  const { status, out, calls } = runAs(1000)
  expect(status).toBe(0)
  expect(calls).toMatch(
    /^npm run --silent unit -- --exclude=__tests__\/host\/one\.test\.ts --reporter=default/m,
  )
  expect(calls).not.toMatch(/kill-points|simulate/)
  expect(calls).toMatch(
    /^as root: npm run --silent unit -- __tests__\/host\/one\.test\.ts --reporter=default/m,
  )
  expect(out).toMatch(/^unit +\d+ s {2}ok {2}10 passed, 0 failed, 5 skipped$/m)
  expect(out).toMatch(/^unit, as root +\d+ s {2}ok {2}5 passed, 0 failed, 0 skipped$/m)
  expect(out).toMatch(/^end-to-end +\d+ s {2}ok {2}7 passed, 0 failed, 0 skipped$/m)
  // The suites' own, seven parts that count as one test each, and three of 77.
  expect(out.trim().split('\n').at(-1)).toBe('29 passed, 0 failed, 8 skipped')
})

it('runs nothing twice as root, and ends as it failed', () => {
  const { status, out, calls } = runAs(0, { STUB_FAILED: '2', HOME: folder })
  expect(status).toBe(1)
  expect(calls).not.toMatch(/host\/one/)
  expect(out).toMatch(/^end-to-end +\d+ s {2}FAILED {2}7 passed, 2 failed, 0 skipped$/m)
  expect(out.trim().split('\n').at(-1)).toBe('24 passed, 2 failed, 8 skipped')
})

it('tries every case and every kill point, and plays more rolls, where it may take long', () => {
  const { status, out, calls } = runAs(0, {}, ['--long'])
  expect(status).toBe(0)
  expect(calls).toMatch(
    /^kill-points roll, long: 1\nkill-points members, long: 1\nkill-points restore, long: 1\nsimulate 100000, long: 1$/m,
  )
  expect(out.trim().split('\n').at(-1)).toBe('28 passed, 0 failed, 8 skipped')
})

it('shows the files that took longest', () => {
  expect(runAs(0).out).toMatch(/^end-to-end .*\n {5}61 s {2}slow\.test\.ts$/m)
})

it('shows what went on beside others where it is waited for, and fails with it', () => {
  writeFileSync(join(folder, 'lab/selftest'), '#!/bin/sh\necho "not ok 1 - up 2"\nexit 1\n')
  const { status, out } = runAs(0)
  expect(status).toBe(1)
  expect(out).toMatch(/^== lab selftest\nnot ok 1 - up 2$/m)
  expect(out).toMatch(/^lab selftest +\d+ s {2}FAILED$/m)
})

it('fails where many tests were skipped, as nobody would run them', () => {
  const { status, out } = runAs(0, { STUB_SKIPPED: '18' })
  expect(status).toBe(1)
  expect(out).toMatch(/^21 tests were skipped, which is more than 20/m)
  expect(out.trim().split('\n').at(-1)).toBe('24 passed, 1 failed, 21 skipped')
})

it('knows no other word', () => {
  expect(spawnSync(join(folder, 'script/test'), ['--all']).status).toBe(2)
})
