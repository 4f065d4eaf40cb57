/** Builds the key files and the final messages of `init`. */
import { dirname, join, parse, relative } from 'node:path'
import { shell } from '../advised-command.js'
import { queryGit } from '../git.js'
import { CLUSTERS_FILE, COMMAND_INPUTS } from '../inputs/clusters-file.js'
import { variableOf } from '../inputs/table.js'
import { createSshKey, type NewKeyType } from '../ssh/new-key.js'
import type { NewFile } from './files.js'
import type { InitRequest } from './types.js'
import { CLI_CREDENTIALS, KEY_FILE_NAMES, RECORDED_INPUTS } from './key-records.js'
import { manualPageUrl } from './repository.js'
import type { Survey } from './survey.js'
import { hasMirrorLogin, uploadsBackups } from './workflows.js'

export type SurveyResult = Omit<Survey, 'plan'>

/**
 * Returns the files to write to `keys-dir`: known_hosts, the CA, the key for backups and, for a new cluster,
 * an SSH key that is generated here. No private key that the user has given is copied.
 */
export const keyFiles = (
  { keysDir, givenInputs, backupKey }: InitRequest,
  { inputs, isNewCluster }: SurveyResult,
  keyType: NewKeyType,
): readonly NewFile[] => {
  const sshKey = isNewCluster ? createSshKey(keyType, 'etcd-deploy') : undefined
  return Object.entries({
    [KEY_FILE_NAMES['ssh-known-hosts']]: inputs['ssh-known-hosts'],
    [KEY_FILE_NAMES['ca-cert']]: inputs['ca-cert'],
    [KEY_FILE_NAMES['ca-key']]: givenInputs['ca-key'] ? undefined : inputs['ca-key'],
    [KEY_FILE_NAMES['ssh-private-key']]: sshKey?.privateKey,
    [`${KEY_FILE_NAMES['ssh-private-key']}.pub`]: sshKey?.publicKey,
    [KEY_FILE_NAMES['snapshot-identity']]: backupKey,
  }).flatMap(([name, text]) =>
    text ? [{ path: join(keysDir, name), text: `${text.trimEnd()}\n`, isPrivate: true }] : [],
  )
}

export const KEYS_EXPOSED = 'Anyone who can push a branch can read the SSH key and the CA key.'

/** Quotes a path for a shell, with `~` for the home directory. */
export const shellPath = (path: string, home: string): string =>
  path.startsWith(`${home}/`) ? shell`~/${path.slice(home.length + 1)}` : shell`${path}`

/** Returns the paths to commit. A directory, or the four workflows, are shown as one path. */
export const pathsToCommit = (request: InitRequest, publicFiles: readonly NewFile[]): readonly string[] => {
  const { cwd, configPath, workflowPath, ci } = request
  const { dir, name, ext } = parse(workflowPath)
  return [
    relative(cwd, configPath),
    ...new Set(publicFiles.map(({ path }) => `${relative(cwd, dirname(path)) || '.'}/`)),
    ...(ci === 'none' ? [] : [relative(cwd, join(dir, `${name}*${ext}`))]),
  ]
}

/** Many repositories ignore `*.pem`, and a job would then fail for lack of the CA certificate. */
export const ignoredFilesWarning = async (
  { cwd }: InitRequest,
  files: readonly Pick<NewFile, 'path'>[],
): Promise<readonly string[]> => {
  const paths = files.map(({ path }) => relative(cwd, path))
  const ignored = await queryGit(cwd, '-c', 'core.quotePath=false', 'check-ignore', '--', ...paths)
  if (!ignored) return []
  return [
    'Warning: Git ignores some of these files. They contain no secret, so add them:',
    `  ${shell`git add --force ${ignored.split('\n')}`}`,
  ]
}

/** Returns the lines about the files that stay on this machine. `setup` has the instructions, if any. */
export const keysAdvice = (
  { keysDir, home, server, backupKey }: InitRequest,
  { isNewCluster }: SurveyResult,
  setup: NewFile | undefined,
): readonly string[] => [
  ...(isNewCluster || backupKey
    ? [
        'The CLI reads the new keys from here. Copy them to your password manager:',
        `  ${shellPath(keysDir, home)}`,
      ]
    : []),
  ...(setup ? ['To set up the workflows, follow the steps in:', `  ${shellPath(setup.path, home)}`] : []),
  ...(setup && server === 'gitea'
    ? [`Warning: Gitea and Forgejo have no environments. ${KEYS_EXPOSED}`]
    : []),
]

/** Points to the manual if no workflow keeps a copy of the backups away from the hosts. */
export const backupAdvice = (request: InitRequest, { inputs }: SurveyResult): readonly string[] => {
  if (uploadsBackups(request, inputs)) return []
  const page = request.ci === 'none' ? 'backup.md#off-site-copies' : 'examples/s3.yml'
  return ['To keep backups even if all hosts are lost, see:', `  ${manualPageUrl(request, page)}`]
}

/** Returns the CLI commands to run next. `clusters` is the number of clusters in the file. */
export const terminalSteps = (request: InitRequest, survey: SurveyResult, clusters: number): string => {
  const { cluster, configPath, cwd } = request
  const isConfigDiscovered =
    configPath.endsWith(CLUSTERS_FILE) && !relative(dirname(configPath), cwd).startsWith('..')
  const commands = COMMAND_INPUTS.filter((name) => request.givenInputs[name])
  const args = [
    ...(clusters > 1 ? [cluster] : []),
    ...(isConfigDiscovered ? [] : [`--config=${relative(cwd, configPath)}`]),
    ...commands.map((name) => `--${name}=${request.givenInputs[name]}`),
  ]
  const command = (operation: string): string => `  ${shell`etcd-deploy ${[operation, ...args]}`}`
  const recorded = new Set<string>(RECORDED_INPUTS.filter((name) => request.inputFilePaths[name]))
  const notStored = [
    ...CLI_CREDENTIALS.filter((name) => request.givenInputs[name] && !recorded.has(name)).map(
      (name) => `${name} was not stored. Set ${variableOf(name)}, or add --${name} @FILE.`,
    ),
    ...(hasMirrorLogin(request.givenInputs)
      ? [`The mirror's login was not stored. Set ${variableOf('download-base-url')} to the full URL.`]
      : []),
  ]
  if (!survey.isNewCluster) return ['To check the cluster:', command('status'), ...notStored].join('\n')
  return [
    'To create the cluster from this terminal and check it:',
    command('deploy'),
    command('status'),
    ...notStored,
  ].join('\n')
}
