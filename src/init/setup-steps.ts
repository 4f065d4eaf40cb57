/** The numbered instructions for setting up the workflows, which `init` saves beside the keys. */
import { basename, join, relative, resolve } from 'node:path'
import { shell } from '../advised-command.js'
import type { SshTarget } from '../cluster/member.js'
import type { InputName } from '../inputs/table.js'
import { formatTarget } from '../ssh/known-hosts.js'
import type { InitRequest, InputTexts } from './types.js'
import { firstUnused, isTaken, type NewFile } from './files.js'
import { allowPlanEvents, createEnvironment, protectDefaultBranch } from './github-commands.js'
import { KEY_FILE_NAMES } from './key-records.js'
import { manualPageUrl } from './repository.js'
import { type SurveyResult, KEYS_EXPOSED, shellPath } from './results.js'
import { sshCopyId } from './ssh-copy-id.js'
import { readOnlyEnvironment, secretInputs, secretName, workflowPaths } from './workflows.js'

interface Step {
  readonly text: readonly string[]
  readonly commands?: readonly string[]
}

export interface WrittenFiles {
  readonly keys: readonly NewFile[]
  readonly toCommit: readonly Pick<NewFile, 'path'>[]
}

export const setupFile = (request: InitRequest, survey: SurveyResult, files: WrittenFiles): NewFile => {
  const { cluster, keysDir, root, home, server } = request
  const steps: readonly Step[] = [
    ...(survey.isNewCluster
      ? [{ text: ['Authorize the new SSH key on the hosts:'], commands: authorizeKey(request, survey) }]
      : []),
    ...(server === 'gitea' ? giteaSteps : gitHubSteps)(request, secretFiles(request, survey, files.keys)),
    ...(request.backupKey ? [saveBackupKey(request)] : []),
    ...lastSteps(request, survey, files),
  ]
  const lines = steps.flatMap(({ text, commands = [] }, index) => [
    '',
    `${index + 1}. ${text.join('\n   ')}`,
    ...commands.map((command) => `     ${command}`),
  ])
  const name = firstUnused(join(keysDir, `setup-${cluster}`), (path) => isTaken(`${path}.txt`))
  const heading = [
    `Set up the workflows of the cluster ${cluster}.`,
    `Run the commands in ${shellPath(root, home)}`,
  ]
  return { path: `${name}.txt`, text: `${[...heading, ...lines].join('\n')}\n`, isPrivate: true }
}

const saveBackupKey = ({ keysDir, home }: InitRequest): Step => ({
  text: [
    `Copy ${shellPath(join(keysDir, KEY_FILE_NAMES['snapshot-identity']), home)}`,
    'to your password manager. Nobody can decrypt the uploaded backups without',
    'that key, and GitHub does not have it.',
  ],
})

interface SecretFiles {
  readonly inputs: InputTexts
  /** Returns the path of a secret's file, quoted for a shell. */
  readonly pathOf: (input: InputName) => string
  /** Lines about the secrets for which `init` knows no file. */
  readonly advice: readonly string[]
}

const secretFiles = (
  request: InitRequest,
  { inputs }: SurveyResult,
  keys: readonly NewFile[],
): SecretFiles => {
  const { keysDir, inputFilePaths, home } = request
  const fileNames: InputTexts = KEY_FILE_NAMES
  const knownPath = (input: InputName): string | undefined =>
    keys.find(({ path }) => path === join(keysDir, fileNames[input] ?? input))?.path ??
    (input === 'ssh-private-key' ? undefined : inputFilePaths[input])
  return {
    inputs,
    pathOf: (input) => shellPath(knownPath(input) ?? `PATH/TO/${input}`, home),
    advice: secretInputs(inputs, 'changes').every(knownPath)
      ? []
      : ['Replace PATH/TO/... with your own files; see', manualPageUrl(request, 'secrets.md')],
  }
}

/** A terminal continues after a pasted command fails, unless the commands are chained. */
const untilFailure = (commands: readonly string[]): readonly string[] =>
  commands.map((command, index) => (index < commands.length - 1 ? `${command} &&` : command))

const gitHubSteps = (request: InitRequest, { inputs, pathOf, advice }: SecretFiles): readonly Step[] => {
  const { environment, ci, server, cluster, root, workflowPath } = request
  const readOnly = readOnlyEnvironment(environment)
  const storeSecrets = (name: string, secrets: readonly InputName[]): readonly string[] =>
    secrets.map(
      (input) => `${shell`gh secret set ${secretName(request, input)} --env ${name}`} <${pathOf(input)}`,
    )
  const planWorkflow = relative(root, workflowPaths(workflowPath).plan).replaceAll('\\', '/')
  return [
    {
      text: [
        'Create two environments that only your default branch can use, and store',
        'the secrets. This replaces the rules and secrets that have the same names.',
        ...(ci === 'github' ? [`You become the reviewer who approves each deploy to ${environment}.`] : []),
        ...advice,
        'If GitHub rejects a rule, no secret is stored. A private repository has no',
        `environments on GitHub Free${ci === 'github' ? ', and no reviewers without Enterprise' : ''}. See`,
        manualPageUrl(request, 'workflows.md#choose-an-approval-gate'),
      ],
      commands: untilFailure([
        ...createEnvironment(environment, ci === 'github' ? 'user' : 'none'),
        ...createEnvironment(readOnly, 'none'),
        ...storeSecrets(environment, secretInputs(inputs, 'changes')),
        ...storeSecrets(readOnly, secretInputs(inputs, 'read-only')),
      ]),
    },
    {
      text: ['Install git and curl on the runner. Enable issues for alerts:'],
      commands: [shell`gh repo edit --enable-issues`],
    },
    ...(server === 'github.com'
      ? [
          {
            text: ['Allow the plan workflow to run. This changes only a public repository:'],
            commands: allowPlanEvents(cluster, planWorkflow),
          },
        ]
      : []),
  ]
}

const giteaSteps = (request: InitRequest, { inputs, pathOf, advice }: SecretFiles): readonly Step[] => [
  {
    text: [
      KEYS_EXPOSED,
      'The server sends every secret to every job, so use a separate repository',
      'that only the administrators of the cluster can write to. See',
      manualPageUrl(request, 'other-ci.md'),
    ],
  },
  {
    text: [
      'In Settings > Actions > Secrets, add the contents of these files:',
      ...secretInputs(inputs, 'changes').map((input) => `- ${secretName(request, input)}: ${pathOf(input)}`),
      ...advice,
    ],
  },
  {
    text: [
      'Install git and curl on the runner, and enable issues for alerts.',
      'Make the repository of this action public, because jobs cannot clone',
      'another private repository.',
    ],
  },
]

const WORKING_ALONE = [
  'You cannot approve your own pull request. If you work alone, skip this step,',
  'and deploy each change from your terminal before you push it.',
]

/** With these branch protection rules, the server blocks a merge whose deploy would be refused. */
const protectionSteps = ({ ci, server, cluster }: InitRequest): readonly Step[] => {
  const protect = 'In Settings > Branches, protect your default branch.'
  if (ci !== 'github-review')
    return server === 'gitea'
      ? [{ text: [protect, 'The workflow deploys each merge without approval.'] }]
      : []
  if (server !== 'gitea')
    return [
      {
        text: [
          'Protect your default branch. Every pull request then needs an approval,',
          `an up-to-date branch, and the check: etcd ${cluster} plan`,
          ...WORKING_ALONE,
        ],
        commands: [protectDefaultBranch(cluster)],
      },
    ]
  const text = [
    protect,
    'Require one approval, and enable:',
    '- "Dismiss stale approvals"',
    '- "Block merge if pull request is outdated"',
    `- "Enable Status Check", with the pattern: etcd ${cluster} plan / *`,
    // Gitea has no rule for the most recent push.
    'Let the author update an outdated branch. If a reviewer updates it and then',
    'approves, the server allows the merge, but the deploy is refused.',
    ...WORKING_ALONE,
  ]
  return [{ text }]
}

const howToDeploy = ({ ci, server, branches, workflowPath }: InitRequest): readonly string[] => {
  if (ci === 'github-review')
    return ['From then on, a change is deployed when its approved pull request is merged.']
  if (server !== 'gitea') return [`A push to ${branches.join(' or ')} then deploys.`]
  return [
    `A merge into ${branches.join(' or ')} then deploys. After a direct push, run ${basename(workflowPath)}.`,
    'Starting that workflow manually cancels an earlier manual run.',
  ]
}

/** The command is part of the text, because a user who has deployed already must not paste it. */
const createStep = ({ server, workflowPath }: InitRequest): Step => ({
  text: [
    'Create the cluster, unless etcd-deploy deploy has done so. No push or merge',
    'creates one, so the deploy workflow fails until then. To create it there:',
    server === 'gitea'
      ? `run ${basename(workflowPath)} manually, and set cluster-state to new.`
      : shell`gh workflow run ${basename(workflowPath)} -f cluster-state=new`,
  ],
})

const lastSteps = (
  request: InitRequest,
  survey: SurveyResult,
  { toCommit }: WrittenFiles,
): readonly Step[] => {
  const { actionRef, root, server, workflowPath } = request
  const backup = basename(workflowPaths(workflowPath).backup)
  return [
    ...(actionRef.startsWith('your-org/')
      ? [{ text: ['In the files to commit, replace your-org with the owner of this action.'] }]
      : []),
    {
      text: [
        'Commit these files, including any that .gitignore excludes, and push them.',
        'If your default branch is already protected, use a pull request.',
        ...toCommit.map(({ path }) => `- ${relative(root, path)}`),
        ...howToDeploy(request),
      ],
    },
    ...(survey.isNewCluster ? [createStep(request)] : []),
    // Protection would reject that push, and the plan's check cannot run before its workflow exists.
    ...protectionSteps(request),
    {
      text: [
        `When the cluster is up, run ${backup} once.`,
        'The health check fails until there is a backup.',
      ],
      commands: server === 'gitea' ? [] : [shell`gh workflow run ${backup}`],
    },
  ]
}

/**
 * Returns the commands that let the new SSH key log in: an `ssh-copy-id` for each jump host and host, which
 * uses the confirmed host keys.
 */
const authorizeKey = (
  { keysDir, inputFilePaths, home, login }: InitRequest,
  { desired, inputs }: SurveyResult,
): readonly string[] => {
  const { jumps } = desired.ssh
  const userKey = inputFilePaths['ssh-private-key']
  const proxy = inputs['ssh-proxy-command']
  // The commands normally `cd` to the key directory. That would break a proxy command that is a script in the
  // repository, so use absolute paths then, unless ssh-copy-id's `eval` would misread their characters.
  const usesAbsolutePaths = Boolean(proxy) && !/[$`"\\]/.test(keysDir)
  const keyFile = (name: string): string => (usesAbsolutePaths ? join(keysDir, name) : name)
  const hopAt = (target: SshTarget) =>
    login?.hops.find((hop) => formatTarget(hop.target) === formatTarget(target))
  // ssh passes no options to a jump host, and finds its key only under its alias.
  const jumpTo = (target: SshTarget): string =>
    formatTarget({ ...target, host: hopAt(target)?.alias ?? target.host })
  const command = (target: SshTarget, through: readonly SshTarget[]): string => {
    const keys = new Set([...(userKey ? [resolve(userKey)] : []), ...(hopAt(target)?.identityFiles ?? [])])
    return sshCopyId({
      target,
      publicKey: keyFile(`${KEY_FILE_NAMES['ssh-private-key']}.pub`),
      knownHosts: keyFile(KEY_FILE_NAMES['ssh-known-hosts']),
      identityFiles: [...keys],
      jumps: through.map(jumpTo),
      proxyCommand: proxy,
    })
  }
  const copyCommands = [
    ...jumps.map((jump, index) => command(jump, jumps.slice(0, index))),
    ...desired.members.map(({ ssh }) => command(ssh, jumps)),
  ]
  return [
    shell`mkdir -p ~/.ssh`,
    ...(usesAbsolutePaths ? copyCommands : [`cd ${shellPath(keysDir, home)}`, ...copyCommands, 'cd -']),
  ]
}
