/** Runs a whole workflow for an event as GitHub would, with real checkouts and shells and the API on loopback. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { run } from '../../../lab/runner.js'
import { TOKEN } from '../../forge/github-server.js'
import { gitIn } from '../../workflows/git.js'
import {
  type Context,
  environmentOf,
  expand,
  holds,
  type Job,
  OUR_ACTION,
  type Step,
  type Workflow,
} from '../../workflows/workflow.js'
import { shownLog } from '../support/shape.js'

export interface Server {
  readonly apiUrl: string
  /** The repository that jobs check out. Its default branch is main. */
  readonly repository: string
  /** The directory in which stub-gh.sh stores the secrets. */
  readonly secrets: string
  /** Each upload creates a directory here, named after its number. */
  readonly artifacts: string
  /** The runner's directory, for workspaces and its tool cache. */
  readonly runner: string
  /** The inputs that replace etcd's download site with the lab's mirror. No other input is added. */
  readonly mirror: Context
}

export interface Event {
  readonly name: 'workflow_dispatch' | 'schedule' | 'push' | 'pull_request_target'
  /** What the user changes in the form of a manual run. */
  readonly inputs?: Context
  readonly pullRequest?: { readonly number: number; readonly head: string }
}

export interface WorkflowRun {
  readonly failed: boolean
  readonly log: string
  /** The part of `log` that this action has printed. Absent for a single step. */
  readonly actionLog?: string
  /** The outputs of the last step that used this action. */
  readonly outputs: Context
}

interface FormField {
  readonly default?: string | boolean
  readonly options?: readonly string[]
}

const REPOSITORY = 'org/repo'

const prefixed = (prefix: string, values: Context): Context =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [`${prefix}.${name}`, value]))

const expandAll = (values: Context | undefined, context: Context): Context =>
  Object.fromEntries(
    Object.entries(values ?? {}).map(([name, text]) => [
      name,
      expand(String(text), (key) => context[key] ?? ''),
    ]),
  )

/** A form starts with each field's default, or else its first option. Other events have no inputs. */
const formValues = ({ on }: Workflow, event: Event): Context => {
  const triggers = (typeof on === 'string' ? { [on]: null } : on) as Record<
    string,
    { inputs?: Record<string, FormField> } | null
  >
  if (!(event.name in triggers)) throw new Error(`the workflow does not run on ${event.name}`)
  const fields = Object.entries(triggers[event.name]?.inputs ?? {})
  return Object.fromEntries(
    fields.map(([name, field]) => [
      name,
      event.inputs?.[name] ?? String((field.default ?? field.options?.[0]) || ''),
    ]),
  )
}

const secretsFor = (job: Job, { secrets }: Server): Context =>
  Object.fromEntries(
    ['.repository', environmentOf(job) ?? '.repository']
      .map((name) => join(secrets, name))
      .filter((dir) => existsSync(dir))
      .flatMap((dir) =>
        readdirSync(dir)
          .filter((name) => name.startsWith('secrets.'))
          .map((name) => [name, readFileSync(join(dir, name), 'utf8')]),
      ),
  )

interface JobPlace {
  readonly server: Server
  readonly workspace: string
  readonly env: Context
}

const runShell = async (script: string, { workspace, env }: JobPlace): Promise<WorkflowRun> => {
  const outputFile = join(workspace, '../output')
  writeFileSync(outputFile, '')
  const options = { cwd: workspace, env: { ...env, PATH: process.env['PATH'], GITHUB_OUTPUT: outputFile } }
  const { failed, log } = await promisify(execFile)('bash', ['-eo', 'pipefail', '-c', script], options).then(
    ({ stdout, stderr }) => ({ failed: false, log: stdout + stderr }),
    (error: Error) => ({ failed: true, log: error.message }),
  )
  const lines = readFileSync(outputFile, 'utf8').matchAll(/^([\w-]+)=(.*)$/gm)
  return { failed, log, outputs: Object.fromEntries([...lines].map(([, name, value]) => [name!, value!])) }
}

/** Fails if no file matches, as with `if-no-files-found: error`. */
const uploadArtifact = ({ path }: Context, place: JobPlace): Promise<WorkflowRun> => {
  const { artifacts } = place.server
  const directory = join(artifacts, String(readdirSync(artifacts).length + 1))
  return runShell(`mkdir ${directory} && cp ${path} ${directory}`, place)
}

const runStep = async (step: Step, context: Context, place: JobPlace): Promise<WorkflowRun> => {
  const { server, workspace } = place
  const env = { ...place.env, ...expandAll(step.env, context) }
  if (step.run !== undefined)
    return runShell(expandAll({ run: step.run }, context)['run']!, { ...place, env })
  const inputs = expandAll(step.with, context)
  if (step.uses?.startsWith('actions/checkout@')) {
    gitIn(workspace)('clone', '--quiet', '--branch', 'main', server.repository, inputs['path'] ?? '.')
    return { failed: false, log: '', outputs: {} }
  }
  if (step.uses?.startsWith('actions/upload-artifact@')) return uploadArtifact(inputs, place)
  if (step.uses !== OUR_ACTION) throw new Error(`unsupported step: ${JSON.stringify(step)}`)
  const result = await run({ ...server.mirror, ...inputs }, { workspace, env })
  return { failed: result.exitCode !== 0, log: shownLog(result) + result.post.log, outputs: result.outputs }
}

const runJob = async (job: Job, given: Context, place: JobPlace) => {
  let context: Context = { ...given, ...secretsFor(job, place.server), 'job.status': 'success' }
  const steps: (WorkflowRun & Pick<Step, 'uses'>)[] = []
  for (const step of job.steps) {
    const runsAfterFailure = /\b(?:always|cancelled)\(/.test(step.if ?? '')
    if (context['job.status'] !== 'success' && !runsAfterFailure) continue
    if (!holds(step.if, (name) => context[name] ?? '')) continue
    const result = await runStep(step, context, place)
    steps.push({ ...step, ...result })
    context = {
      ...context,
      ...prefixed(`steps.${step.id}.outputs`, result.outputs),
      [`steps.${step.id}.outcome`]: result.failed ? 'failure' : 'success',
      ...(result.failed && { 'job.status': 'failure' }),
    }
  }
  return { steps, outputs: expandAll(job.outputs, context) }
}

export const runWorkflow = async (workflow: Workflow, event: Event, server: Server): Promise<WorkflowRun> => {
  const sha = gitIn(server.repository)('rev-parse', 'main')
  const inputs = formValues(workflow, event)
  const { pullRequest } = event
  const payload = {
    repository: { default_branch: 'main', full_name: REPOSITORY },
    inputs,
    ...(pullRequest && {
      pull_request: {
        number: pullRequest.number,
        head: { sha: pullRequest.head, repo: { full_name: REPOSITORY } },
        base: { ref: 'main', sha },
      },
    }),
  }
  const github = {
    event_name: event.name,
    ref: 'refs/heads/main',
    ref_name: 'main',
    repository: REPOSITORY,
    sha,
  }
  let context: Context = {
    ...flatten('github', { ...github, token: TOKEN, event: payload }),
    ...prefixed('inputs', inputs),
  }
  const steps: (WorkflowRun & Pick<Step, 'uses'>)[] = []
  for (const [id, job] of Object.entries(workflow.jobs)) {
    const isReady = [job.needs ?? []].flat().every((need) => context[`needs.${need}.result`] === 'success')
    const isUnconditional = /\b(?:always|cancelled)\(/.test(job.if ?? '')
    context = { ...context, [`needs.${id}.result`]: 'skipped' }
    if (!(isReady || isUnconditional) || !holds(job.if, (name) => context[name] ?? '')) continue
    const dir = mkdtempSync(join(server.runner, 'job-'))
    const [workspace, eventFile] = [join(dir, 'workspace'), join(dir, 'event.json')]
    mkdirSync(workspace)
    writeFileSync(eventFile, JSON.stringify(payload))
    const env = {
      ...Object.fromEntries(
        Object.entries(github).map(([name, value]) => [`GITHUB_${name.toUpperCase()}`, value]),
      ),
      GITHUB_API_URL: server.apiUrl,
      GITHUB_EVENT_PATH: eventFile,
      RUNNER_TOOL_CACHE: join(server.runner, 'tool-cache'),
      ...expandAll(job.env, context),
    }
    const done = await runJob(job, context, { server, workspace, env })
    steps.push(...done.steps)
    context = {
      ...context,
      ...prefixed(`needs.${id}.outputs`, done.outputs),
      [`needs.${id}.result`]: done.steps.some(({ failed }) => failed) ? 'failure' : 'success',
    }
  }
  const ours = steps.findLast(({ uses }) => uses === OUR_ACTION)
  if (ours === undefined) throw new Error(`${workflow.name} did not run the action on ${event.name}`)
  return {
    failed: steps.some(({ failed }) => failed),
    log: steps.map(({ log }) => log).join(''),
    actionLog: steps.flatMap(({ uses, log }) => (uses === OUR_ACTION ? log : [])).join(''),
    outputs: ours.outputs,
  }
}

const flatten = (path: string, value: unknown): Context =>
  typeof value === 'object' && value !== null
    ? Object.fromEntries(
        Object.entries(value).flatMap(([name, inner]) => Object.entries(flatten(`${path}.${name}`, inner))),
      )
    : { [path]: String(value) }
