import { mkdir, mkdtemp, readdir, readFile, rm, utimes, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Ci } from '../../src/ci/port.js'
import { githubCi } from '../../src/ci/github.js'
import { type Message, renderMessage } from '../../src/message.js'
import type { Outcome } from '../../src/report/outcome.js'
import { cleanUpAfterMainStep, removeStaleRunnerFiles } from '../../src/run/ending/clean-up.js'
import { publishOutcome } from '../../src/run/ending/finish.js'
import { outcome } from '../report/samples.js'

afterEach(() => {
  process.exitCode = undefined
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

/** Not even root can write to a directory as if it were a file. */
const UNWRITABLE = import.meta.dirname

describe('a run whose output and summary files cannot be written', () => {
  const logOf = async (ended: Outcome): Promise<string> => {
    let log = ''
    vi.spyOn(process.stdout, 'write').mockImplementation((text) => ((log += String(text)), true))
    await publishOutcome(
      githubCi((text) => text),
      ended,
      { directory: undefined, withSummary: true, errorText: ended.failure?.what },
    )
    return log
  }

  it.each([
    ['both paths are directories', UNWRITABLE],
    ['the directory of the output file is missing', join(UNWRITABLE, 'gone', 'output')],
  ])('warns and still succeeds if %s', async (_, output) => {
    vi.stubEnv('GITHUB_OUTPUT', output)
    vi.stubEnv('GITHUB_STEP_SUMMARY', UNWRITABLE)
    const log = await logOf(outcome())
    expect(log).toMatch(/::warning::the outputs could not be written: /)
    expect(log.trim().split('\n').at(-1)).toMatch(/healthy/)
    expect(process.exitCode).toBeUndefined()
  })

  it('still fails with its own error if it has failed', async () => {
    vi.stubEnv('GITHUB_OUTPUT', UNWRITABLE)
    vi.stubEnv('GITHUB_STEP_SUMMARY', UNWRITABLE)
    const log = await logOf(outcome({ healthy: false, failure: { what: 'etcd-1 did not start' } }))
    expect(log).toMatch(/::error::etcd-1 did not start/)
    expect(process.exitCode).toBe(1)
  })
})

it('the JSON report on disk has the outputs', async ({ onTestFinished }) => {
  const directory = await mkdtemp(join(tmpdir(), 'report-'))
  onTestFinished(() => rm(directory, { recursive: true }))
  const ci = { output: () => {}, testReport: () => {}, info: () => {} } as unknown as Ci
  const outputs = await publishOutcome(ci, outcome(), { directory, withSummary: false, errorText: undefined })
  expect(JSON.parse(await readFile(outputs['report']!, 'utf8'))).toMatchObject({ outputs })
})

const PARTIAL = '.partial-0b0a9e3c-6f0e-4c3e-9a57-0d6f3b1c2d4e-'

describe('cleanup of temporary files on the runner', () => {
  let dir: string
  let said: string[]
  let warned: string[]
  const ci = {
    info: (line: string) => void said.push(line),
    warning: (message: Message) => void warned.push(renderMessage(message)),
  }
  const place = () => ({ cacheDir: join(dir, 'cache'), tempDir: join(dir, 'temp') })

  beforeEach(async () => {
    dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-left-'))
    said = []
    warned = []
    const { cacheDir, tempDir } = place()
    await mkdir(join(cacheDir, `${PARTIAL}b`), { recursive: true })
    await mkdir(join(cacheDir, 'digest'), { recursive: true })
    await mkdir(join(tempDir, 'etcd-deploy-public-x1'), { recursive: true })
    await Promise.all([
      writeFile(join(cacheDir, `${PARTIAL}a`), 'half'),
      writeFile(join(cacheDir, `${PARTIAL}b`, 'file'), 'half'),
      writeFile(join(cacheDir, '.partial-of-another-run'), 'half'),
      writeFile(join(tempDir, 'etcd-deploy-public-x1', 'ca.pem'), ''),
      writeFile(join(tempDir, 'report.json'), '{}'),
    ])
  })
  afterEach(() => rm(dir, { recursive: true }))

  it('removes the files of this run, but not those of other runs', async () => {
    await cleanUpAfterMainStep(ci, place(), {
      position: 'after "Plan"',
      partialFilePrefix: PARTIAL,
      finished: true,
    })
    expect((await readdir(place().cacheDir)).sort()).toEqual(['.partial-of-another-run', 'digest'])
    expect(await readdir(place().tempDir)).toEqual(['report.json'])
    expect(said[0]).toContain(`${PARTIAL}a`)
    expect(warned).toEqual([])
  })

  it.each(['', '.', '.partial-', '../', '.partial-0b0a9e3c'])(
    'deletes no downloads for the invalid prefix "%s"',
    async (partial) => {
      await cleanUpAfterMainStep(ci, place(), { position: '', partialFilePrefix: partial, finished: true })
      expect(await readdir(place().cacheDir)).toHaveLength(4)
    },
  )

  it('reports where a killed run stopped, and what to do', async () => {
    await cleanUpAfterMainStep(ci, place(), {
      position: 'during "Bootstrap the cluster"',
      partialFilePrefix: PARTIAL,
      finished: false,
    })
    expect(warned[0]).toMatch(/^The run was killed during "Bootstrap the cluster", before .* run again/)
  })

  it('tolerates missing directories', async () => {
    await rm(dir, { recursive: true })
    await cleanUpAfterMainStep(ci, place(), { position: '', partialFilePrefix: PARTIAL, finished: true })
    expect(said).toEqual(['No temporary files were left on this machine.'])
    await mkdir(dir)
  })

  it('without a post step, removes only old temporary files', async () => {
    const { cacheDir, tempDir } = place()
    const dayAgo = new Date(Date.now() - 24 * 3_600_000)
    const old = [
      join(cacheDir, `${PARTIAL}b`),
      join(cacheDir, 'digest'),
      join(tempDir, 'etcd-deploy-public-x1'),
    ]
    for (const path of [...old, join(tempDir, 'report.json')]) await utimes(path, dayAgo, dayAgo)
    await removeStaleRunnerFiles(place(), new Date())
    expect((await readdir(cacheDir)).sort()).toEqual(
      [`${PARTIAL}a`, '.partial-of-another-run', 'digest'].sort(),
    )
    expect(await readdir(tempDir)).toEqual(['report.json'])
  })

  it('without a post step, tolerates missing directories', async () => {
    await expect(
      removeStaleRunnerFiles({ cacheDir: '/nothing', tempDir: '/nothing' }, new Date()),
    ).resolves.toBeUndefined()
  })
})
