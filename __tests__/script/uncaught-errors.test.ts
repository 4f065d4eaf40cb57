import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { projectFiles, textOf } from '../docs/pages.js'

const run = (...args: string[]) =>
  spawnSync(process.execPath, ['--import', 'tsx', ...args], { encoding: 'utf8' })

test.each([
  ['bench/bench.mts --write', /^Error: --write needs --long.*\n +at readOptions \(.*\/bench\/options\.ts/m],
  ['campaign/campaign.mts --sum package.json', /^ +at tally \(.*\/campaign\/tally\.ts/m],
])(
  '%s prints its stack without transpiled source',
  (command, frame) => {
    const { status, stderr } = run(...command.split(' '))
    expect(status).toBe(1)
    expect(stderr).toMatch(frame)
    expect(stderr).not.toContain('data:text')
  },
  60_000,
)

test('an unhandled rejection fails the program and prints its cause', () => {
  const program = "Promise.reject(new Error('no lab', { cause: new Error('disk full') }))"
  const { status, stderr } = run('--import', './script/lib/uncaught-errors.ts', '-e', program)
  expect(status).toBe(1)
  expect(stderr).toMatch(/^Error: no lab.*disk full/s)
}, 60_000)

test('every development program installs the handler for uncaught errors', () => {
  const programs = projectFiles().filter((file) => file.endsWith('.mts'))
  expect(programs).toContain('bench/bench.mts')
  expect(programs.filter((file) => !textOf(file).includes("/uncaught-errors.js'"))).toEqual([])
})
