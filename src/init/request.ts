/** Collects the settings of `etcd-deploy init` from flags, variables and prompts. */
import { existsSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { isWithin } from '../cluster/paths.js'
import { type CommandLine, INIT_FLAGS } from '../command-line/arguments.js'
import { Failure, errorSentence } from '../failure.js'
import { realPath, repositoryRoot } from '../git.js'
import { looksSecret } from '../inputs/looks-secret.js'
import { isFileKey } from '../inputs/clusters-file.js'
import { describeEmptyItems, EMPTY_ITEM_ADVICE } from '../inputs/empty-items.js'
import { parseList } from '../inputs/list.js'
import { parseHostLine, parseLoginName } from '../inputs/parse-host.js'
import { type Inputs, readInputs } from '../inputs/read.js'
import { secretTexts } from '../inputs/secrets.js'
import { collectInputTexts, inputReaderFor, type ReadInput, readTextFile } from '../inputs/source.js'
import {
  GENERIC_WORDING,
  defaultOf,
  type ParseError,
  INPUT_NAMES,
  inputFailure,
  type InputName,
  renderProblem,
  SECRET,
  NEW_CLUSTER_DEFAULTS,
  DEFAULTS,
} from '../inputs/table.js'
import { expandTilde } from '../inputs/tilde.js'
import { checkPrivateKey } from '../ssh/private-key.js'
import { withBackupKey } from './backup-key.js'
import type { InitRequest, InputTexts, KeyChoice, SshLogin } from './types.js'
import { askQuestion, type Dialog } from './dialog.js'
import { firstUnused, isPlainFile, isTaken } from './files.js'
import { parseHostsAnswer } from './hosts-answer.js'
import { CLI_CREDENTIALS, DEFAULT_KEY_FILES } from './key-records.js'
import {
  checkNewName,
  clusterNamesIn,
  existingClusters,
  inheritedInputs,
  readRemotes,
  defaultConfigPath,
} from './repository.js'
import { workflowDirectory } from './server.js'
import { askJobSettings, askWave } from './workflow-questions.js'
import { workflowPaths } from './workflows.js'

/** The machine and the terminal that `init` runs on. */
export interface InitEnvironment {
  readonly env: NodeJS.ProcessEnv
  readonly cwd: string
  readonly dialog: Dialog
  /** Masks a secret in all later output. */
  readonly maskSecret: (secret: string) => void
  /** Resolves the route to the hosts with ~/.ssh/config. Throws Failure. */
  readonly findRoute?: (read: ReadInput) => Promise<Pick<SshLogin, 'hops'> | undefined>
  /** Finds the route, the host keys and the SSH keys. `texts` has the inputs that this overrides. */
  readonly findLogin?: (
    read: ReadInput,
    key: KeyChoice,
    finder: Pick<InitEnvironment, 'env' | 'maskSecret'> & Pick<Dialog, 'prompt'>,
  ) => Promise<SshLogin & { readonly texts: InputTexts; readonly warnings: readonly string[] }>
}

/** Parses inputs as a run does, with defaults for missing ones. Throws Failure with all problems. */
export const parseInputs = (given: InputTexts, env: NodeJS.ProcessEnv): Inputs => {
  // Recipients go into the cluster file, where they need no `snapshot-download`, unlike those of one run.
  const texts: InputTexts = { ...(given['snapshot-encrypt-to'] && { 'snapshot-download': '.' }), ...given }
  return readInputs((name) => (texts[name] ?? DEFAULTS.get(name) ?? '').trim(), env, new Date(), {
    wording: GENERIC_WORDING,
    // `init` finds its own SSH keys, so a passphrase or a certificate needs no `ssh-private-key`.
    keyring: () => undefined,
  })
}

/**
 * Parses inputs for the survey (the first inspection of the hosts), when the CA and the host keys may be
 * unknown. `health` and `accept-new` only make them optional: the login still checks host keys strictly.
 */
export const parseForSurvey = (texts: InputTexts, env: NodeJS.ProcessEnv): Inputs =>
  parseInputs(
    {
      ...texts,
      operation: 'health',
      'ssh-host-key-checking': 'accept-new',
      'client-certificates': '',
      'ca-key': texts['ca-cert'] ? (texts['ca-key'] ?? '') : '',
    },
    env,
  )

/**
 * Reads the flags and variables of `init`, prompts for the missing settings, and registers the secrets.
 * Contacts no host. Throws Failure.
 */
export const readInitRequest = async (
  commandLine: CommandLine,
  environment: InitEnvironment,
): Promise<InitRequest> => {
  const { dialog, env, cwd } = environment
  const { cluster: name, config, ...flagInputs } = readGivenInputs(commandLine, environment)
  if (dialog.prompt === undefined && !flagInputs.hosts)
    throw new Failure({
      what: 'init cannot ask questions without a terminal',
      next: 'add --hosts ADDRESS,ADDRESS,ADDRESS',
    })
  const location = await askCluster(commandLine, { name, config }, environment)
  const { inherited } = location
  const presetInputs = { ...inherited, ...flagInputs }
  const hosts = await askHosts(flagInputs.hosts, presetInputs, environment)
  const route = await environment.findRoute?.(inputReaderFor({ ...presetInputs, hosts }))
  const memberHops = route?.hops.slice(-parseList(hosts, parseHostLine).count) ?? []
  const [firstUser, ...otherUsers] = new Set(memberHops.map(({ target }) => target.user))
  const user = await askQuestion(dialog, {
    text: 'SSH user (root, or one with sudo)',
    given: flagInputs['ssh-user'],
    suggested:
      inherited['ssh-user'] ?? (otherUsers.length === 0 ? firstUser : undefined) ?? defaultOf('ssh-user'),
    check: (answer) => {
      const parsed = parseLoginName(answer)
      if (!parsed.ok) throw parseFailure('ssh-user', parsed.errors)
    },
  })
  const key: KeyChoice =
    flagInputs['ssh-private-key'] || !dialog.prompt
      ? { isGiven: 'ssh-private-key' in flagInputs }
      : { isGiven: false, file: await askKeyFile(environment, memberHops.at(-1)?.identityFiles) }
  const withAnswers = { ...flagInputs, hosts, 'ssh-user': user }
  // `ssh-user` takes precedence over ~/.ssh/config, so the default must not replace each host's own user.
  const hasUserPerHost = otherUsers.length > 0 && user === defaultOf('ssh-user') && !presetInputs['ssh-user']
  // The host keys in `defaults` must not replace those of ~/.ssh/known_hosts.
  const read = inputReaderFor({
    ...inherited,
    'ssh-known-hosts': '',
    ...withAnswers,
    ...(hasUserPerHost && { 'ssh-user': '' }),
  })
  const login = await environment.findLogin?.(read, key, { ...environment, prompt: dialog.prompt })
  for (const warning of login?.warnings ?? []) dialog.print(`Warning: ${warning}`)
  // A runner has no ~/.ssh/config, so the route must be written to the cluster file.
  const routeInputs = (['hosts', 'ssh-jump', 'ssh-proxy-command'] as const).filter(
    (name) => login?.texts[name],
  )
  if (routeInputs.length > 0) dialog.print(`${routeInputs.join(' and ')}: as in ~/.ssh/config.`)
  const givenInputs: InputTexts = { ...withAnswers, ...login?.texts }
  secretTexts((name) => givenInputs[name] ?? '').forEach(environment.maskSecret)
  const [firstMember] = parseForSurvey(withInheritedLogin(givenInputs, inherited), env).request.members
  const flagFiles = [...commandLine.flags].flatMap(([name, [value = '', ...more]]) =>
    value.startsWith('@') && more.length === 0
      ? [[name, resolve(cwd, expandTilde(value.slice(1), env))] as const]
      : [],
  )
  const inputFiles = [...flagFiles, ...(key.file ? [['ssh-private-key', key.file] as const] : [])]
  const otherClusters = existingClusters(location.configPath)
  const wave = await askWave(commandLine, otherClusters, dialog)
  const remotes = await readRemotes(location.root, dialog.print)
  const jobs = await askJobSettings(commandLine, { ...location, remotes, others: otherClusters }, dialog)
  const address = firstMember?.address ?? ''
  const request = {
    givenInputs,
    login,
    inputFilePaths: Object.fromEntries(inputFiles.filter(([, path]) => isPlainFile(path))),
    ...location,
    home: expandTilde('~', env),
    branches: remotes.branches,
    wave,
    ...jobs,
    ...(await askPaths(commandLine, { ...location, ...jobs, address }, environment)),
  }
  return withBackupKey(request, environment)
}

const askHosts = async (given: string | undefined, inputs: InputTexts, environment: InitEnvironment) => {
  const convert = (answer: string) =>
    parseHostsAnswer(answer, inputs, (path) => absolutePath(path, environment))
  const answer = await askQuestion(environment.dialog, {
    text: 'Addresses of the hosts, with commas, or @INVENTORY',
    kind: 'list',
    given,
    suggested: '',
    check: (typed) => checkHostsAnswer(convert(typed).text),
  })
  const { text, warnings } = convert(answer)
  for (const warning of warnings) environment.dialog.print(`Warning: ${warning}`)
  return text
}

/** Adds the login inputs from `defaults` to the given inputs. The host keys of both are combined. */
export const withInheritedLogin = (given: InputTexts, inherited: InputTexts): InputTexts => ({
  ...Object.fromEntries(
    Object.entries(inherited).filter(([name]) => /^(?:ssh-|etcd-user$|client-cert$)/.test(name)),
  ),
  ...given,
  'ssh-known-hosts': [inherited['ssh-known-hosts'], given['ssh-known-hosts']].filter(Boolean).join('\n'),
})

/**
 * Finds the repository and its etcd-clusters.yml, and asks for the name of the new cluster. Suggests the name
 * in `--environment`, or else `main`, with a number if it is taken.
 */
const askCluster = async (
  { flags }: CommandLine,
  given: { readonly name: string | undefined; readonly config: string | undefined },
  environment: InitEnvironment,
) => {
  const cwd = realPath(environment.cwd)
  const root = repositoryRoot(cwd) ?? cwd
  const configPath = given.config ? resolve(cwd, given.config) : defaultConfigPath(cwd, root)
  if (relative(root, configPath).startsWith('..'))
    throw new Failure({
      what: `${configPath} is outside the repository ${root}, so no workflow could read it`,
      next: 'choose a file inside it (--config)',
    })
  const others = clusterNamesIn(configPath)
  const nameInEnvironment = /^etcd-(\w[\w.-]*)$/.exec(flags.get('environment')?.at(-1) ?? '')?.[1]
  const cluster = await askQuestion(environment.dialog, {
    text: 'Name of the cluster, such as production',
    given: given.name,
    suggested: firstUnused(nameInEnvironment ?? 'main', (name) =>
      others.some((one) => one.toLowerCase() === name.toLowerCase()),
    ),
    check: (name) => checkNewName(name, others),
  })
  const inherited = inheritedInputs(configPath, cluster, environment.env)
  return { cluster, inherited, cwd, root, configPath }
}

/**
 * Returns the inputs that flags and variables supply, registers their secrets and prints warnings.
 * Throws Failure if one cannot be read or does not apply to `init`.
 */
const readGivenInputs = (
  commandLine: CommandLine,
  { env, dialog, maskSecret }: InitEnvironment,
): InputTexts => {
  const flags = new Map([...commandLine.flags].filter(([name]) => !Object.hasOwn(INIT_FLAGS, name)))
  const source = collectInputTexts({
    env,
    commandLine: { flags, errors: commandLine.errors },
    plugin: false,
    readFile: readTextFile,
  })
  secretTexts(source.read).forEach(maskSecret)
  const isNonDefault = (name: InputName): boolean =>
    (source.read(name) || (NEW_CLUSTER_DEFAULTS[name] ?? '')) !== defaultOf(name)
  const unsupported = [
    ['--json', commandLine.json, 'it makes no report'],
    ['--results-dir', commandLine.resultsDir !== '', 'it makes no report'],
    ['--yes', commandLine.yes, 'without a terminal it asks nothing, and host keys are never accepted unseen'],
    ['--exit-code', commandLine.exitCode, 'use plan for that'],
    ['operation', isNonDefault('operation'), 'it writes a workflow for each'],
    [
      'ssh-host-key-checking',
      isNonDefault('ssh-host-key-checking'),
      'every host key must be known or confirmed',
    ],
  ] as const
  const problems = [
    ...source.problems,
    ...unsupported.flatMap(([input, isSet, why]) =>
      isSet ? [{ input, value: '', rule: `does not apply to init: ${why}`, example: '' }] : [],
    ),
  ]
  if (problems.length > 0) throw inputFailure(problems)
  for (const warning of source.warnings) dialog.print(`Warning: ${warning}`)
  const names = INPUT_NAMES.filter(
    (name) => flags.has(name) || name in source.variables || isNonDefault(name),
  )
  const isForOneRun = (name: InputName): boolean =>
    !isFileKey(name) && !CLI_CREDENTIALS.includes(name) && !['operation', 'cluster', 'config'].includes(name)
  for (const name of names.filter(isForOneRun))
    dialog.print(`Warning: ${name} is for one run, so init writes it nowhere`)
  return Object.fromEntries(names.map((name) => [name, source.read(name)]))
}

/** The failure contains no value that may be a secret. */
const parseFailure = (input: InputName, errors: readonly ParseError[]): Failure =>
  new Failure({
    what: errors
      .map((error) =>
        renderProblem({
          ...error,
          input,
          value: error.secret || looksSecret(error.value) ? SECRET : error.value,
        }),
      )
      .join('\n  '),
  })

const checkHostsAnswer = (text: string): void => {
  const { values, errors } = parseList(text, parseHostLine)
  if (errors.length > 0) throw parseFailure('hosts', errors)
  if (values.length === 0)
    throw new Failure({ what: 'hosts is empty (example: 192.168.1.1, 192.168.1.2, 192.168.1.3)' })
  // An empty item is an error here, because the file that `init` writes would hide it from later runs.
  const empty = describeEmptyItems('hosts', text)
  if (empty !== undefined)
    throw new Failure({ what: `hosts is incomplete: ${empty}`, next: EMPTY_ITEM_ADVICE })
  const duplicate = values.find(
    ({ address }, index) => values.findIndex((one) => one.address === address) < index,
  )
  if (duplicate) throw new Failure({ what: `${duplicate.address} is listed more than once` })
  if (values.some(({ leaves }) => leaves))
    throw new Failure({
      what: 'init describes a cluster as it is',
      next: 'omit leave here, and add it to the file afterwards',
    })
}

/**
 * Resolves a path that the user typed at a prompt. No shell has expanded it, so it may begin with `~/`, or
 * have the quotes or backslashes that a terminal adds when a file is dragged into it.
 */
const absolutePath = (path: string, { env, cwd }: InitEnvironment): string =>
  resolve(cwd, expandTilde(/^(['"])(.+)\1$/.exec(path)?.[2] ?? path.replaceAll('\\ ', ' '), env))

const AGENT = 'agent'
const NO_KEY = 'none'

/**
 * Asks for the private key that the user logs in with. Returns its path, or undefined for the agent or no
 * key. `identityFiles` are the keys that ~/.ssh/config specifies for the hosts.
 */
const askKeyFile = async (
  environment: InitEnvironment,
  identityFiles: readonly string[] = [],
): Promise<string | undefined> => {
  const hasAgent = Boolean(environment.env['SSH_AUTH_SOCK'])
  const isPath = (answer: string): boolean => answer !== NO_KEY && !(hasAgent && answer === AGENT)
  const firstExisting = [...identityFiles, ...DEFAULT_KEY_FILES].find((path) =>
    existsSync(absolutePath(path, environment)),
  )
  const answer = await askQuestion(environment.dialog, {
    text: 'File of the private key that you log in with, or none',
    suggested: hasAgent ? AGENT : (firstExisting ?? ''),
    check: (path) => {
      if (isPath(path)) checkKeyFile(absolutePath(path, environment))
    },
  })
  return isPath(answer) ? absolutePath(answer, environment) : undefined
}

const checkKeyFile = (path: string): void => {
  let text: string
  try {
    text = readTextFile(path)
  } catch (error) {
    const { code = errorSentence(error) } = error as NodeJS.ErrnoException
    // The path is not repeated, because somebody may have pasted the key itself.
    throw new Failure({
      what: 'cannot read that file',
      why: { ENOENT: 'it does not exist', EISDIR: 'it is a directory' }[code] ?? code,
    })
  }
  const key = checkPrivateKey(text)
  if (!key.ok && key.kind !== 'needs-passphrase')
    throw new Failure({ what: 'cannot use that file', why: key.problem })
}

type PathContext = Pick<InitRequest, 'root' | 'cluster' | 'ci' | 'server'> & { readonly address: string }

/**
 * Asks for the key directory, and for a workflow name if the default is taken. The suggested key directory is
 * named after `address`.
 */
const askPaths = async (
  { flags }: CommandLine,
  { root, cluster, ci, server, address }: PathContext,
  environment: InitEnvironment,
) => {
  const { dialog, cwd, env } = environment
  const directory = workflowDirectory({ root, server })
  const defaultPath = join(root, directory, `etcd-${cluster}.yml`)
  // The server runs only YAML files in that directory, so a bare name means a file there.
  const workflowAt = (path: string): string =>
    /^[\w-]+$/.test(path) ? join(dirname(defaultPath), `${path}.yml`) : absolutePath(path, environment)
  const findTakenPath = (path: string) =>
    ci === 'none' ? undefined : Object.values(workflowPaths(workflowAt(path))).find(isTaken)
  const suggested = relative(realPath(cwd), defaultPath)
  const workflow = await askQuestion(dialog, {
    text: `${basename(findTakenPath(defaultPath) ?? defaultPath)} exists. Another name for the workflow that deploys`,
    given: flags.get('workflow')?.at(-1) ?? (findTakenPath(defaultPath) ? undefined : suggested),
    suggested,
    check: (path) => {
      const taken = findTakenPath(path)
      if (taken)
        throw new Failure({
          what: `${taken} exists, and init does not overwrite files`,
          next: 'choose another name (--workflow)',
        })
    },
  })
  const workflowPath = workflowAt(workflow)
  if (ci !== 'none' && realPath(dirname(workflowPath)) !== realPath(dirname(defaultPath)))
    dialog.print(`Warning: the server looks for this repository's workflows only in ${directory}`)
  const configDir = absolutePath(env['XDG_CONFIG_HOME'] || '~/.config', environment)
  const keysAnswer = await askQuestion(dialog, {
    text: 'Directory for keys, outside the repository',
    given: flags.get('keys-dir')?.at(-1),
    suggested: firstUnused(join(configDir, 'etcd-deploy', address)),
    check: (path) => checkKeysDir(absolutePath(path, environment), workflowPath),
  })
  return { workflowPath, keysDir: absolutePath(keysAnswer, environment) }
}

/** Throws Failure if the key directory is in a Git work tree or the workflow's project. */
const checkKeysDir = (directory: string, workflowPath: string): void => {
  const project = /^(.+)\/\.\w+\/workflows$/.exec(realPath(dirname(workflowPath)))?.[1]
  const root = repositoryRoot(directory) ?? project
  if (root === undefined || !isWithin(realPath(directory), root)) return
  throw new Failure({
    what: `${directory} is inside the repository ${root}, where keys could be committed`,
    next: 'choose a directory outside it (--keys-dir)',
  })
}
