/** Runs the CLI with --all. A stand-in for the launcher answers for the run of each cluster. */
import { afterEach, expect, it, vi } from 'vitest'
import * as launcher from '../../src/fleet/launcher.js'
import { PLANNED_OPERATION_VARIABLE } from '../../src/inputs/table.js'
import { REPORT_SCHEMA } from '../../src/report/json.js'
import * as question from '../../src/terminal/question.js'
import { runMain, SECRET } from '../main.fixture.js'
import { homeWith } from '../terminal/home.js'

afterEach(() => void vi.restoreAllMocks())

const FILE = `clusters:
  c: { hosts: 10.0.0.3, wave: 2 }
  a: { hosts: 10.0.0.1, wave: 1 }
  b: { hosts: 10.0.0.2, wave: 1 }`

interface Setting {
  readonly file?: string
  readonly answer?: string
  readonly env?: NodeJS.ProcessEnv
  /** Changes to the results of runs, by operation and cluster, such as `plan a`. */
  readonly results?: Readonly<Record<string, Partial<launcher.ChildResult>>>
}

const reportOf = (operation: string, clusterName: string, failure: string | null = null): string =>
  JSON.stringify({
    schema: REPORT_SCHEMA,
    clusterName,
    operation,
    startedAt: new Date().toISOString(),
    failure,
    plan: { kind: 'change', summary: 'do it' },
    planDigest: `digest-${clusterName}`,
  })

const runForAll = async (line: string, { file = FILE, answer, env, results }: Setting = {}) => {
  const batches: { runs: string[]; stopsAtFailure: boolean }[] = []
  const expected: Record<string, string | undefined> = {}
  const run: launcher.Launcher['run'] = (calls, { stopsAtFailure }) => {
    const runs: string[] = []
    batches.push({ runs, stopsAtFailure })
    const ends = calls.map(({ args }) => {
      const at = args.findIndex((arg) => arg.startsWith('--cluster='))
      const [operation, name] = [args[at - 1]!, args[at]!.split('=')[1]!]
      runs.push(`${operation} ${name}`)
      expected[name] = args.find((arg) => arg.startsWith('--expect-plan='))?.split('=')[1]
      return {
        exitProblem: undefined,
        stdout: reportOf(operation, name),
        log: [],
        ...results?.[runs.at(-1)!],
      }
    })
    return Promise.resolve(ends)
  }
  const open = vi.spyOn(launcher, 'openLauncher')
  open.mockReturnValue({ run, isCancelled: () => false, close: () => {} })
  vi.spyOn(question, 'processPrompt').mockReturnValue(answer ? () => Promise.resolve(answer) : undefined)
  const args = [...line.split(' '), '--all', `--config=${homeWith({}).put('etcd.yml', file)}`]
  const result = await runMain({ args, ...(env && { env }) })
  const started = batches.flatMap(({ runs }) => runs)
  return { ...result, batches, started, expected, childEnv: open.mock.calls[0]?.[1] }
}

const PLANS = ['plan a', 'plan b', 'plan c']

it('deploy --all plans every cluster, then applies each plan by its digest, wave by wave', async () => {
  const { batches, expected, childEnv, exitCode, log } = await runForAll('deploy', { answer: 'y' })
  expect(batches, log).toEqual([
    { runs: PLANS, stopsAtFailure: false },
    { runs: ['deploy a', 'deploy b'], stopsAtFailure: true },
    { runs: ['deploy c'], stopsAtFailure: true },
  ])
  expect(expected).toEqual({ a: 'digest-a', b: 'digest-b', c: 'digest-c' })
  expect([childEnv?.[PLANNED_OPERATION_VARIABLE], exitCode]).toEqual(['deploy', 0])
})

it('deploy --all changes nothing if the answer is no', async () => {
  expect(await runForAll('deploy', { answer: 'n' })).toMatchObject({ started: PLANS, exitCode: 1 })
})

it('deploy --all changes nothing if one cluster has no plan', async () => {
  const results = { 'plan c': { stdout: reportOf('plan', 'c', 'it is blocked') } }
  expect(await runForAll('deploy --yes', { results })).toMatchObject({ started: PLANS, exitCode: 1 })
})

it.each([
  ['reports a failure', { stdout: reportOf('deploy', 'b', 'it is down') }],
  ['ends badly after a good report', { exitProblem: 'was ended by SIGKILL' }],
  ['gives no report', { stdout: '' }],
])('deploy --all starts no later wave after a run that %s', async (_, result) => {
  const { started, exitCode, log } = await runForAll('deploy --yes', { results: { 'deploy b': result } })
  expect([started, exitCode]).toEqual([[...PLANS, 'deploy a', 'deploy b'], 1])
  expect(log).toContain('deploy was not started, because it failed for b')
})

it.each([
  ['destroy --yes', FILE, 'cannot be used with destroy'],
  ['restore --yes', FILE, 'cannot be used with restore'],
  ['restore-keys --yes', FILE, 'cannot be used with restore-keys'],
  ['restart', FILE, 'there is no terminal; add --yes'],
  ['deploy --yes --hosts=10.0.0.9', FILE, 'is about one cluster'],
  [`deploy --yes --expect-plan=${'a'.repeat(64)}`, FILE, 'is about one cluster'],
  ['deploy --yes', FILE.replace('10.0.0.2', '10.0.0.1'), 'is also a host of a'],
  ['deploy --yes', FILE.replace('wave: 2', 'sook: 5s'), 'sook'],
])('%s --all starts no run if it is invalid (case %#)', async (line, file, why) => {
  const { started, exitCode, log } = await runForAll(line, { file })
  expect([started, exitCode]).toEqual([[], 2])
  expect(log).toContain(why)
})

it.each(['GITHUB_ACTIONS', 'GITLAB_CI', 'DRONE'])(
  'the runs of --all stay in CI mode if %s is set, so that they search for no keys',
  async (variable) => {
    const { childEnv } = await runForAll('status', { env: { [variable]: 'true' } })
    expect([childEnv?.['CI'], childEnv?.[variable]]).toEqual(['true', undefined])
  },
)

it('--all hides a secret in its own error, in the log and in the results', async () => {
  const env = { ETCD_DEPLOY_SUDO_PASSWORD: SECRET }
  const { log, files } = await runForAll('deploy --yes --json', {
    env,
    file: FILE.replace('wave: 2', `soak: ${SECRET}`),
  })
  expect(log).toContain('soak')
  expect(log + files.join()).not.toContain(SECRET)
})
