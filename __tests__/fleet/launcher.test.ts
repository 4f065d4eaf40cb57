import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { plainLog } from '../../src/ci/log.js'
import { type Concurrency, openLauncher } from '../../src/fleet/launcher.js'

/** Runs each script in its own Node process. `mark` creates a file, and `after` waits for one. */
const launch = async (
  scripts: readonly string[],
  concurrency: Partial<Concurrency>,
  onLine?: (line: string) => void,
) => {
  const dir = mkdtempSync(join(tmpdir(), 'side-by-side-'))
  const lines: string[] = []
  const print = (line: string): void => {
    lines.push(line)
    onLine?.(line)
  }
  const launcher = openLauncher(plainLog({ print, redact: String, debugging: false }), { FOLDER: dir })
  onTestFinished(() => {
    launcher.close()
    rmSync(dir, { recursive: true })
  })
  const tools = `process.chdir(process.env.FOLDER); const say = console.error, mark = (n) => fs.writeFileSync(n, '')
    const after = (n, act) => fs.existsSync(n) ? act() : setTimeout(after, 20, n, act);`
  const calls = scripts.map((script, n) => ({ title: `run ${n}`, args: ['-e', tools + script] }))
  const ends = await launcher.run(calls, { limit: 2, stopsAtFailure: false, isQuiet: false, ...concurrency })
  return { lines, ends }
}

it('a run for several clusters starts them in parallel, and prints their logs one after the other', async () => {
  const { lines, ends } = await launch(
    [
      "say('a1'); mark('a'); after('b', () => say('a2'))",
      "after('a', () => { say('b1'); console.log('report'); mark('b'); process.exitCode = 3 })",
      "say('c1')",
    ],
    {},
  )
  expect(lines).toEqual(['== run 0', 'a1', 'a2', '== run 1', 'b1', '== run 2', 'c1'])
  expect(ends[1]).toEqual({ stdout: 'report\n', exitProblem: 'ended with status 3', log: [] })
})

it('a run for several clusters starts no further cluster after a failure', async () => {
  const scripts = ["process.kill(process.pid, 'SIGKILL')", "say('b')"]
  const { lines, ends } = await launch(scripts, { limit: 1, stopsAtFailure: true })
  expect(ends).toEqual([{ stdout: '', exitProblem: 'was ended by SIGKILL', log: [] }, undefined])
  expect(lines).toEqual(['== run 0'])
})

it('a run for several clusters forwards a signal to each child run, waits for them, and starts no other', async () => {
  const waits =
    "process.on('SIGTERM', () => { say('cancelled'); process.exit(1) }); setTimeout(() => {}, 20000);"
  const { lines, ends } = await launch(
    [`${waits} after('b', () => say('ready'))`, `${waits} mark('b')`, "say('c')"],
    {},
    (line) => void (line === 'ready' && process.emit('SIGHUP', 'SIGHUP')),
  )
  expect(lines.filter((line) => line === 'cancelled')).toHaveLength(2)
  expect(ends.map((end) => end?.exitProblem)).toEqual([
    'ended with status 1',
    'ended with status 1',
    undefined,
  ])
})
