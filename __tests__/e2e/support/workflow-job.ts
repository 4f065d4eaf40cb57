import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { run, type RunResult } from '../../../lab/runner.js'
import {
  environmentOf,
  type Context,
  filledIn,
  inputsOf,
  type Job,
  namesUsed,
  OUR_ACTION,
} from '../../workflows/workflow.js'

export interface JobResult {
  readonly failed: boolean
  /** The step that uses this action; undefined if it was skipped. */
  readonly action: RunResult | undefined
  /** What the `run` steps printed. */
  readonly stdout: string
  readonly outputs: Context
}

/**
 * Reads a job's secrets from the directory of stub-gh.sh. Throws if the job has no access to one that it
 * uses.
 */
export const secretsOf = (job: Job, github: string): Context =>
  Object.fromEntries(
    namesUsed(job, 'secrets').map((name) => {
      const inEnvironment = join(github, environmentOf(job) ?? '', name)
      const path = existsSync(inEnvironment) ? inEnvironment : join(github, '.repository', name)
      return [name, readFileSync(path, 'utf8')]
    }),
  )

const expandAll = (values: Context | undefined, context: Context): Context =>
  Object.fromEntries(Object.entries(values ?? {}).map(([name, text]) => [name, filledIn(text, context)]))

/**
 * Runs a job's steps in order. A checkout makes the cluster file in `repository` available to later steps.
 * Throws on any other action, and on any condition except `always()`.
 */
export const runJob = async (
  job: Job,
  repository: string,
  given: Context,
  extraInputs: Context,
): Promise<JobResult> => {
  const context = { ...given }
  let checkedOut: Context = {}
  let failed = false
  let stdout = ''
  let action: RunResult | undefined
  for (const step of job.steps) {
    if (step.uses?.startsWith('actions/checkout@')) {
      checkedOut = { config: join(repository, 'etcd-clusters.yml') }
      continue
    }
    if ((step.uses ?? OUR_ACTION) !== OUR_ACTION || (step.if ?? 'always()') !== 'always()')
      throw new Error(`unsupported step: ${JSON.stringify(step)}`)
    if (failed && step.if === undefined) continue
    if (step.run === undefined) {
      action = await run({ ...extraInputs, ...checkedOut, ...inputsOf(step, context) })
      for (const [name, value] of Object.entries(action.outputs))
        context[`steps.${step.id}.outputs.${name}`] = value
      if (action.exitCode !== 0) failed = true
    } else {
      const env = { PATH: process.env['PATH'], ...expandAll(step.env, context) }
      const shell = spawnSync('bash', ['-ec', filledIn(step.run, context)], { env, encoding: 'utf8' })
      stdout += shell.stdout
      if (shell.status !== 0) failed = true
    }
  }
  return { failed, action, stdout, outputs: expandAll(job.outputs, context) }
}
