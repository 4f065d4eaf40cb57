/** A job is one invocation of the action or the CLI: its log, its inputs and its secrets. */
import { resolve } from 'node:path'
import { openCi } from './ci/open.js'
import { detectSystem, isInCi, POST_STEP_STATE } from './ci/port.js'
import type { CommandLine } from './command-line/arguments.js'
import { readInputs, type Inputs } from './inputs/read.js'
import { secretTexts } from './inputs/secrets.js'
import { userKnownHosts, collectInputTexts, type ReadInput, readTextFile } from './inputs/source.js'
import {
  GITLAB_WORDING,
  GENERIC_WORDING,
  GITHUB_WORDING,
  inputFailure,
  PLANNED_OPERATION_VARIABLE,
} from './inputs/table.js'
import { detectEnvironment } from './run-environment.js'
import { makeSecretRegistry, maskableLines } from './report/redact.js'
import { limitAnnotations } from './run/ending/finish.js'
import { PROCESS_PARTIAL_PREFIX } from './runner/archive.js'
import type { Keyring } from './ssh/keyring.js'

export type Job = Awaited<ReturnType<typeof openJob>> & { readonly onlyPlans?: true }

/** Opens the log, collects the input texts, and masks every secret before anything is printed. */
export const openJob = async (commandLine: CommandLine) => {
  const startedAt = new Date()
  const { env, stdout, stderr } = process
  const system = detectSystem(env)
  const environment = detectEnvironment(system, env, commandLine.resultsDir)
  const secrets = makeSecretRegistry()
  const annotations = limitAnnotations(
    await openCi(system, {
      redact: secrets.redact,
      env,
      stderr,
      directory: environment.resultsDir,
      stdout: commandLine.json ? stderr : stdout,
    }),
  )
  const { ci } = annotations
  // The action's post step deletes this process's unfinished downloads, which it finds by this prefix.
  ci.saveState(POST_STEP_STATE.partialFilePrefix, PROCESS_PARTIAL_PREFIX)
  const maskSecret = (secret: string): void => {
    secrets.add(secret)
    for (const part of maskableLines(secret)) ci.mask(part)
  }
  const source = collectInputTexts({
    env,
    commandLine,
    plugin: system === 'woodpecker',
    readFile: readTextFile,
    ...(!commandLine.allClusters && { where: isInCi(env) ? 'ci' : 'terminal' }),
    ...(system === 'command-line' && {
      fallbacks: { 'ssh-known-hosts': () => userKnownHosts(env, readTextFile) },
    }),
  })
  for (const secret of secretTexts(source.read)) maskSecret(secret)
  return { startedAt, system, environment, secrets, maskSecret, annotations, ci, source }
}

/**
 * Makes a plan that `deploy --all` started validate its inputs as a deploy. A missing CA key then fails the
 * plan, before the user is asked to approve a deploy that cannot run.
 */
export const withDeployValidation = (job: Job): Job => {
  const { source } = job
  if (source.read('operation') !== 'plan' || process.env[PLANNED_OPERATION_VARIABLE] !== 'deploy') return job
  const read: ReadInput = (name) => (name === 'operation' ? 'deploy' : source.read(name))
  return { ...job, source: { ...source, read }, onlyPlans: true }
}

/** Validates the job's inputs, and logs their warnings. Throws Failure. */
export const readJobInputs = (
  { system, source, startedAt, ci, onlyPlans }: Job,
  keyring?: Keyring,
): Inputs => {
  for (const warning of system === 'github' ? source.inventoryWarnings : source.warnings) ci.warning(warning)
  // If no entry of etcd-clusters.yml was selected, all the inputs that it sets would be reported as missing.
  if (source.clustersFile && !source.cluster) throw inputFailure(source.problems)
  const inputs = readInputs(source.read, process.env, startedAt, {
    ...source,
    keyring,
    wording: system === 'github' ? GITHUB_WORDING : system === 'gitlab' ? GITLAB_WORDING : GENERIC_WORDING,
  })
  const { download } = inputs.request.snapshot
  if (download !== '') ci.saveState(POST_STEP_STATE.downloadDir, resolve(download))
  const knownHosts = source.fallbackFiles['ssh-known-hosts']
  // For a cluster in etcd-clusters.yml, the search for SSH keys has already logged the source of host keys.
  if (knownHosts && !(keyring && source.cluster) && source.read('hosts') !== '')
    (ci.infoToStderr ?? ci.info)(`Host keys are checked against ${knownHosts}.`)
  for (const warning of inputs.warnings) ci.warning(warning)
  return onlyPlans ? { ...inputs, overrides: { mode: 'plan' } } : inputs
}
