/** `deploy --all` starts its plans with `--yes` and the inputs of a deploy, and then asks once. */
import { readFileSync } from 'node:fs'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { plainLog } from '../../src/ci/log.js'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { runForAll } from '../../src/fleet/all.js'
import { PLANNED_OPERATION_VARIABLE } from '../../src/inputs/table.js'
import { runOperation } from '../../src/job-operation.js'
import { openJob, withDeployValidation } from '../../src/job.js'
import { REPORT_SCHEMA } from '../../src/report/json.js'
import { anyHost, ca, sshKey } from '../inputs/setting.js'
import { startServer } from '../ssh/server.js'
import { homeWith } from './home.js'

afterEach(() => void vi.unstubAllEnvs())

const DIGEST = 'a'.repeat(64)

/** Opens a job for one cluster, whose host has an unknown host key, so that no run can log in. */
const openJobFor = async (words: readonly string[], env: Readonly<Record<string, string>> = {}) => {
  const server = await startServer()
  onTestFinished(() => server.close())
  const { home, put } = homeWith({ 'ca.pem': ca.certPem, known_hosts: anyHost })
  const staging = {
    hosts: '127.0.0.1',
    'ssh-port': server.port,
    'ca-cert': '@ca.pem',
    'ssh-known-hosts': '@known_hosts',
  }
  const config = put('etcd-clusters.yml', JSON.stringify({ clusters: { staging } }))
  for (const name of Object.keys(process.env)) if (name !== 'PATH') vi.stubEnv(name, undefined)
  const secrets = { ETCD_DEPLOY_SSH_PRIVATE_KEY: sshKey, ETCD_DEPLOY_CA_KEY: ca.keyPem }
  for (const [name, value] of Object.entries({ HOME: home, TMPDIR: home, ...secrets, ...env }))
    vi.stubEnv(name, value)
  const commandLine = parseProgramArguments([...words, `--config=${config}`])
  const job = await openJob(commandLine)
  const log = plainLog({ print: () => {}, redact: String, debugging: false })
  return { put, commandLine, job: { ...job, ci: { ...job.ci, ...log } } }
}

it.each([
  ['at a terminal', {}],
  ['in CI', { CI: 'true' }],
])('a plan that deploy --all starts %s only plans, although it has --yes', async (_, where) => {
  const env = { [PLANNED_OPERATION_VARIABLE]: 'deploy', ...where }
  const { job, commandLine } = await openJobFor(['plan', '--cluster=staging', '--yes'], env)
  const { run } = await runOperation(withDeployValidation(job), commandLine)
  expect(run?.desired).toMatchObject({ operation: 'deploy', mode: 'plan' })
})

describe('the question of deploy --all', () => {
  /** Runs a stand-in for the CLI, which records its subcommand and reports a plan with a change. */
  const deployAll = async (answer: boolean) => {
    const { job, commandLine, put } = await openJobFor(['deploy', '--all'])
    const events = put('events', '')
    const report = {
      schema: REPORT_SCHEMA,
      operation: 'plan',
      clusterName: 'staging',
      failure: null,
      startedAt: new Date(),
      plan: { kind: 'roll', summary: 'restart 1 member' },
      planDigest: DIGEST,
    }
    const program = put(
      'program.cjs',
      `const words = process.argv.slice(2).filter((word) => /^(?:\\w|--expect-plan)/.test(word))
      require('node:fs').appendFileSync(${JSON.stringify(events)}, words.join(' ') + '\\n')
      console.log(${JSON.stringify(JSON.stringify(report))})`,
    )
    const readEvents = (): string => readFileSync(events, 'utf8')
    const confirm = (question: string): Promise<boolean> => {
      put('events', `${readEvents()}${question}\n`)
      return Promise.resolve(answer)
    }
    const fleetJob = { ...job, commandLine, env: process.env, redact: String, resultsDir: undefined }
    const error = await runForAll({ ...fleetJob, program: [program], confirm }).then(
      () => undefined,
      ({ message }: Error) => message,
    )
    return { error, events: readEvents().trimEnd().split('\n') }
  }
  const QUESTION = 'Change 1 of 1 cluster, wave by wave?'

  it('comes after the plans, and a yes deploys exactly those plans', async () => {
    expect(await deployAll(true)).toEqual({ events: ['plan', QUESTION, `deploy --expect-plan=${DIGEST}`] })
  })

  it('starts no deploy after a no', async () => {
    expect(await deployAll(false)).toEqual({
      error: expect.stringContaining('deploy was not approved'),
      events: ['plan', QUESTION],
    })
  })
})
