/** The results of `init`, as texts: the key files, and the commands to run next. */
import { basename, dirname, join, relative, resolve } from 'node:path'
import { shell } from '../advised-command.js'
import type { SshTarget } from '../cluster/member.js'
import { CLUSTERS_FILE, RUN_BESIDE_SECRETS } from '../inputs/clusters-file.js'
import { type InputName, variableOf } from '../inputs/table.js'
import { formatTarget } from '../ssh/known-hosts.js'
import { createSshKey, type NewKeyType } from '../ssh/new-key.js'
import type { NewFile } from './files.js'
import type { InitRequest, InputTexts } from './decisions.js'
import { KEY_FILE_NAMES } from './key-notes.js'
import type { Survey } from './survey.js'
import { readOnlyEnvironment, secretInputs, workflowPaths } from './workflows.js'

type Findings = Omit<Survey, 'plan'>

/**
 * Returns the files to write to `keys-dir`: known_hosts, the CA and, for a new cluster, an SSH key that is
 * generated here. No private key that the user has given is copied.
 */
export const keyFiles = (
  { keysDir, given }: InitRequest,
  { inputs, isNewCluster }: Findings,
  keyType: NewKeyType,
): readonly NewFile[] => {
  const sshKey = isNewCluster ? createSshKey(keyType, 'etcd-deploy') : undefined
  return Object.entries({
    [KEY_FILE_NAMES['ssh-known-hosts']]: inputs['ssh-known-hosts'],
    [KEY_FILE_NAMES['ca-cert']]: inputs['ca-cert'],
    [KEY_FILE_NAMES['ca-key']]: given['ca-key'] ? undefined : inputs['ca-key'],
    [KEY_FILE_NAMES['ssh-private-key']]: sshKey?.privateKey,
    [`${KEY_FILE_NAMES['ssh-private-key']}.pub`]: sshKey?.publicKey,
  }).flatMap(([name, text]) =>
    text ? [{ path: join(keysDir, name), text: `${text.trimEnd()}\n`, isPrivate: true }] : [],
  )
}

export const nextSteps = (request: InitRequest, findings: Findings, written: readonly NewFile[]): string => {
  const { environment, branches, uses, ci, server } = request
  const isReviewed = ci === 'github-review'
  const store = storeSecretsCommands(request, findings.inputs, written)
  const step = (text: readonly string[], commands: readonly string[] = []): string =>
    [text.join('\n   '), ...commands.map((command) => `     ${command}`)].join('\n')
  const steps = [
    ...(findings.isNewCluster
      ? [step(['Authorize the new SSH key on the hosts:'], authorizeKeyCommands(request, findings))]
      : []),
    step(
      [
        'Store the secrets. This replaces existing secrets with the same names.',
        ...(store.some((command) => command.includes(PLACEHOLDER))
          ? [`Replace ${PLACEHOLDER}... with your own files; see docs/secrets.md.`]
          : []),
      ],
      store,
    ),
    step([
      'In Settings > Environments, restrict both to your default branch.',
      ...(isReviewed
        ? ['Protect that branch, and require an approving review for pull requests.']
        : [
            `Add required reviewers to ${environment}, or deploys need no approval.`,
            'If your GitHub plan lacks that setting, see docs/workflows.md.',
          ]),
    ]),
    ...(server === 'gitea'
      ? []
      : [
          step([
            'Install git, gh and jq on the runner, and enable issues for alerts.',
            'In a public repository, allow pull_request_target in an Actions policy.',
          ]),
        ]),
    ...(uses.startsWith('your-org/')
      ? [step(['In the files to commit, replace your-org with the owner of this action.'])]
      : []),
    step([
      'Commit the files, including any that .gitignore excludes.',
      ...(isReviewed
        ? ['Deploy from this terminal first. Later changes need an approved pull request.']
        : [`A push to ${branches.join(' or ')} then deploys.`]),
    ]),
    step([
      `When the cluster is up, run ${basename(workflowPaths(request.workflowPath).backup)} once.`,
      'The health check fails until there is a backup.',
    ]),
  ]
  return steps.map((text, index) => `${index + 1}. ${text}`).join('\n')
}

/**
 * Returns the CLI commands to run next, and the advice on where to keep any newly made keys. `clusters` is
 * the number of clusters in the file.
 */
export const terminalSteps = (request: InitRequest, findings: Findings, clusters: number): string => {
  const { cluster, configPath, cwd, keysDir } = request
  const isFound = configPath.endsWith(CLUSTERS_FILE) && !relative(dirname(configPath), cwd).startsWith('..')
  const commands = RUN_BESIDE_SECRETS.filter((name) => request.given[name])
  const words = [
    ...(clusters > 1 ? [cluster] : []),
    ...(isFound ? [] : [`--config=${relative(cwd, configPath)}`]),
    ...commands.map((name) => `--${name}=${request.given[name]}`),
  ]
  const command = (operation: string): string => `  ${shell`etcd-deploy ${[operation, ...words]}`}`
  const forSudo =
    request.given['sudo-password'] && !request.inputFiles['sudo-password']
      ? [
          `The sudo password was not stored. Set ${variableOf('sudo-password')}, or add --sudo-password @FILE.`,
        ]
      : []
  if (!findings.isNewCluster) return ['To check the cluster:', command('status'), ...forSudo].join('\n')
  return [
    'To create the cluster from this terminal and check it:',
    command('deploy'),
    command('status'),
    ...forSudo,
    '',
    `Copy ${keysDir} to your password manager or vault.`,
    'The CLI reads its keys from there. If you move them, pass them with flags.',
  ].join('\n')
}

const PLACEHOLDER = 'PATH/TO/'

const storeSecretsCommands = (
  { environment, keysDir, inputFiles }: InitRequest,
  inputs: InputTexts,
  written: readonly NewFile[],
): readonly string[] => {
  const fileNames: InputTexts = KEY_FILE_NAMES
  const sourceFile = (input: InputName): string =>
    written.find(({ path }) => path === join(keysDir, fileNames[input] ?? input))?.path ??
    (input === 'ssh-private-key' ? undefined : inputFiles[input]) ??
    `${PLACEHOLDER}${input}`
  const fill = (name: string, secrets: readonly InputName[]): readonly string[] => [
    shell`gh api --silent --method PUT ${`repos/{owner}/{repo}/environments/${name}`}`,
    ...secrets.map(
      (input) => shell`gh secret set ${variableOf(input, '')} --env ${name} <${sourceFile(input)}`,
    ),
  ]
  return [
    ...fill(environment, secretInputs(inputs, 'changes')),
    ...fill(readOnlyEnvironment(environment), secretInputs(inputs, 'looks')),
  ]
}

/** Writes a path as the value of an option of ssh, which expands `%` and splits at blanks outside quotes. */
const sshOptionPath = (path: string): string => {
  const escaped = path.replaceAll('%', '%%').replace(/["\\]/g, '\\$&')
  return /[\s']/.test(path) ? `"${escaped}"` : escaped
}

/**
 * Returns the commands that let the new SSH key log in: an `ssh-copy-id` for each jump host and host, which
 * uses the confirmed host keys.
 */
const authorizeKeyCommands = (
  { keysDir, inputFiles }: InitRequest,
  { desired, inputs }: Findings,
): readonly string[] => {
  const { jumps } = desired.ssh
  const ownKey = inputFiles['ssh-private-key']
  const proxy = inputs['ssh-proxy-command']
  // ssh-copy-id passes the path of its key through `eval`, where nothing can protect these characters.
  const isAwkward = /[$`"\\]/.test(keysDir)
  const keyFile = (name: string): string => (isAwkward ? name : join(keysDir, name))
  const command = ({ user, host, port }: SshTarget, through: readonly SshTarget[]): string => {
    const route =
      through.length > 0
        ? `ProxyJump=${through.map(formatTarget).join(',')}`
        : proxy && `ProxyCommand=${proxy}`
    const options = [
      `UserKnownHostsFile=${sshOptionPath(keyFile(KEY_FILE_NAMES['ssh-known-hosts']))}`,
      ownKey && `IdentityFile=${sshOptionPath(resolve(ownKey))}`,
      port !== 22 && `Port=${port}`,
      route,
    ].flatMap((option) => (option ? ['-o', option] : []))
    const publicKey = keyFile(`${KEY_FILE_NAMES['ssh-private-key']}.pub`)
    // Without -f, ssh-copy-id mistakes a login with the person's key for one with the new key, and skips it.
    const args = ['-f', '-i', publicKey, ...options, `${user}@${host}`]
    return isAwkward ? shell`(cd ${keysDir} && ssh-copy-id ${args})` : shell`ssh-copy-id ${args}`
  }
  return [
    shell`mkdir -p ~/.ssh`,
    ...jumps.map((jump, index) => command(jump, jumps.slice(0, index))),
    ...desired.members.map(({ ssh }) => command(ssh, jumps)),
  ]
}
