/**
 * `etcd-deploy init`: asks questions, logs in, inspects the hosts, writes the files, and prints the remaining
 * steps.
 */
import type { CommandLine } from '../command-line/arguments.js'
import { Failure } from '../failure.js'
import { planLines } from '../report/lines.js'
import { layOutError } from '../report/error-layout.js'
import { makeSecretRegistry } from '../report/redact.js'
import { formatTarget } from '../ssh/known-hosts.js'
import { count, escapeForLog } from '../text.js'
import { type Wrapper, wrapperFor } from '../wrap.js'
import { Cancelled, terminalPrompt } from './dialog.js'
import { writeNewFiles } from './files.js'
import { writeKeyRecord } from './key-records.js'
import { logInConfirmingHostKeys } from './log-in.js'
import { clusterNamesIn, repositoryFiles } from './repository.js'
import type { InitRequest } from './types.js'
import { withInheritedLogin, parseForSurvey, readInitRequest, type InitEnvironment } from './request.js'
import {
  backupAdvice,
  ignoredFilesWarning,
  keyFiles,
  keysAdvice,
  pathsToCommit,
  terminalSteps,
} from './results.js'
import { setupFile } from './setup-steps.js'
import { type Survey, surveyHosts } from './survey.js'
import { workflowFiles } from './workflows.js'

const EXIT = { done: 0, failed: 1, badInput: 2, cancelled: 130 } as const

/** Runs `init` on the streams of this process, and returns the exit status. */
export const init = async (
  commandLine: CommandLine,
  ssh: Required<Pick<InitEnvironment, 'findRoute' | 'findLogin'>>,
): Promise<number> => {
  const { stdin, stdout, stderr, env } = process
  const secrets = makeSecretRegistry()
  for (const stream of [stdout, stderr]) stream.on('error', () => undefined)
  const [wrapOut, wrapErr] = await Promise.all([wrapperFor(stdout, env), wrapperFor(stderr, env)])
  const printTo = (stream: NodeJS.WriteStream, wrap: Wrapper) => (text: string) =>
    void stream.write(`${wrap(escapeForLog(secrets.redact(text)))}\n`)
  const isInteractive = stdin.isTTY && stderr.isTTY
  // The conversation is on standard error, so that it stays visible if the result is redirected to a file.
  const dialog = {
    print: printTo(stderr, wrapErr),
    prompt: isInteractive ? terminalPrompt(stdin, stderr) : undefined,
  }
  const environment = { env, dialog, cwd: process.cwd(), maskSecret: secrets.add, ...ssh }
  let request: InitRequest | undefined
  try {
    request = await readInitRequest(commandLine, environment)
    printTo(stdout, wrapOut)(await surveyAndWriteFiles(request, environment))
    return EXIT.done
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    const failure = request ? error.withState('no file was written and no host was changed') : error
    printTo(stderr, wrapErr)(`Error: ${layOutError(failure, secrets.redact)}`)
    if (error instanceof Cancelled) return EXIT.cancelled
    return request ? EXIT.failed : EXIT.badInput
  }
}

/**
 * Logs in to the hosts, inspects them, and writes all files. Returns a summary with the next steps. Throws
 * Failure.
 */
const surveyAndWriteFiles = async (answers: InitRequest, environment: InitEnvironment): Promise<string> => {
  const { env, dialog } = environment
  const { hops = [], keyring } = answers.login ?? {}
  const inputs = {
    ...parseForSurvey(withInheritedLogin(answers.givenInputs, answers.inherited), env),
    ...(keyring && { keyring }),
  }
  dialog.print(`Inspecting ${count(inputs.request.members.length, 'host')} (read-only).`)
  const { sessions, knownHosts, keyType, sudoPassword } = await logInConfirmingHostKeys(inputs, environment)
  const request = {
    ...answers,
    givenInputs: { ...answers.givenInputs, ...(sudoPassword && { 'sudo-password': sudoPassword }) },
  }
  let survey: Survey
  try {
    survey = await surveyHosts(
      { ...request, givenInputs: { ...request.givenInputs, 'ssh-known-hosts': knownHosts } },
      sessions,
      environment,
    )
  } finally {
    await Promise.all(sessions.map((session) => session.close()))
  }
  const { config, files: publicFiles } = repositoryFiles(request, survey.inputs)
  const toCommit = [...publicFiles, ...workflowFiles(request, survey.inputs)]
  const keys = keyFiles(request, survey, keyType)
  const setup =
    request.ci === 'none' ? undefined : setupFile(request, survey, { keys, toCommit: [config, ...toCommit] })
  writeNewFiles([...toCommit, ...keys, ...(setup ? [setup] : [])], config)
  const hosts = survey.desired.members.map(({ address }) => address)
  const identityFiles = Object.fromEntries(hops.map((hop) => [formatTarget(hop.target), hop.identityFiles]))
  writeKeyRecord(
    {
      hosts,
      user: request.givenInputs['ssh-user'],
      folder: request.keysDir,
      files: request.inputFilePaths,
      identityFiles,
    },
    env,
    dialog.print,
  )
  return [
    '',
    ...firstRunLines(survey),
    '',
    'Files to commit:',
    ...pathsToCommit(request, publicFiles).map((path) => `  ${path}`),
    ...(await ignoredFilesWarning(request, [config, ...toCommit])),
    ...keysAdvice(request, survey, setup),
    ...backupAdvice(request, survey),
    '',
    terminalSteps(request, survey, clusterNamesIn(config.path).length),
  ].join('\n')
}

const firstRunLines = ({ isNewCluster, plan }: Survey): readonly string[] => {
  if (isNewCluster)
    return [`The hosts are ready for a new cluster. The first deploy's plan: ${plan.summary}.`]
  if (plan.stages.length === 0) return ['The file describes the cluster as it runs: its plan is empty.']
  return [
    'The file does not describe the cluster exactly. The first deploy would CHANGE the cluster:',
    ...planLines(plan),
  ]
}
