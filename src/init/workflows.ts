/** The four workflows that `init` writes for a cluster. docs/workflows.md explains their design. */
import { format, join, parse, posix, relative } from 'node:path'
import { yaml } from '../etcd/settings/yaml.js'
import { COMMAND_INPUTS } from '../inputs/clusters-file.js'
import { containsMirrorLogin } from '../inputs/mirror.js'
import type { InputName } from '../inputs/table.js'
import type { InitRequest, InputTexts } from './types.js'
import type { NewFile } from './files.js'
import {
  BACKUP_ARTIFACT,
  heartbeatStep,
  mergeAndCompareStep,
  mergeStep,
  NOT_A_FORK,
  PROPOSED,
  refuseForkStep,
  UPLOAD_STEPS,
} from './workflow-steps.js'

export type WorkflowSettings = Pick<
  InitRequest,
  'ci' | 'server' | 'cluster' | 'root' | 'configPath' | 'branches' | 'environment' | 'runsOn' | 'actionRef'
>

const CHECKOUT = 'actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1'

const TOKEN = { 'github-token': '${{ github.token }}' }

const LATEST_COMMIT =
  'ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run'

const ON_DEFAULT_BRANCH = 'github.ref_name == github.event.repository.default_branch'

/** The environment for read-only jobs has no required reviewers. */
export const readOnlyEnvironment = (environment: string): string => `${environment}-read`

const inCapitals = (name: string): string => name.toUpperCase().replace(/[.-]/g, '_')

export const secretPrefix = (environment: string): string => `${inCapitals(environment)}_`

/** On Gitea, all secrets belong to the repository, so only their names keep two clusters apart. */
export const secretName = ({ server, environment }: WorkflowSettings, name: string): string =>
  `${server === 'gitea' ? secretPrefix(environment) : ''}${inCapitals(name)}`

/** Returns the paths of a cluster's workflows, which are all named after the deploy workflow. */
export const workflowPaths = (deploy: string) => {
  const { dir, name, ext } = parse(deploy)
  const beside = (purpose: string): string => format({ dir, name: `${name}-${purpose}`, ext })
  return { deploy, plan: beside('plan'), health: beside('health'), backup: beside('backup') }
}

export const hasMirrorLogin = (inputs: InputTexts): boolean =>
  containsMirrorLogin('download-base-url', inputs['download-base-url'] ?? '')

/**
 * Returns the inputs that jobs read from GitHub's secrets: a read-only job does not get the CA key.
 * `ssh-private-key` is a dedicated key, because the user's personal key is only used by `init`.
 */
export const secretInputs = (inputs: InputTexts, job: 'changes' | 'read-only'): readonly InputName[] => [
  'ssh-private-key',
  ...(job === 'changes' && inputs['ca-cert'] && !inputs['ca-sign-command'] ? (['ca-key'] as const) : []),
  ...(inputs['sudo-password'] ? (['sudo-password'] as const) : []),
  ...(inputs['client-key'] ? (['client-key'] as const) : []),
  ...(inputs['etcd-password'] ? (['etcd-password'] as const) : []),
  ...(inputs['user-passwords'] ? (['user-passwords'] as const) : []),
  ...(hasMirrorLogin(inputs) ? (['download-base-url'] as const) : []),
]

const toYaml = (value: unknown, collectionStyle: 'flow' | 'block' = 'flow'): string =>
  yaml().stringify(value, { lineWidth: 0, singleQuote: true, flowCollectionPadding: false, collectionStyle })

const inlineYaml = (value: string | readonly string[]): string => toYaml(value).trimEnd()

const indented = (texts: readonly string[]): readonly string[] =>
  texts.map((text) => text.replace(/^/gm, '  '))

interface JobSpec {
  readonly id: 'plan' | 'deploy' | 'health' | 'backup'
  /** Default: the ID. */
  readonly name?: string
  readonly minutes: number
  /** Additional YAML lines for the job, its permissions and its checkout. */
  readonly lines?: readonly string[]
  readonly permissions?: readonly string[]
  readonly checkout?: readonly string[]
  /** The `if` of the action's step. */
  readonly condition?: string
  readonly inputs?: InputTexts
  /** The steps before and after the action. */
  readonly before?: readonly string[]
  readonly after?: readonly string[]
}

const environmentLines = ({ environment, server }: WorkflowSettings, { id }: JobSpec): readonly string[] => {
  if (server === 'gitea') return []
  const name = inlineYaml(id === 'deploy' ? environment : readOnlyEnvironment(environment))
  // A server that does not know `deployment` rejects the whole workflow.
  return id === 'deploy' || server !== 'github.com'
    ? [`environment: ${name}`]
    : [`environment: { name: ${name}, deployment: false }`]
}

const renderJob = (settings: WorkflowSettings, clusterInputs: InputTexts, spec: JobSpec): string => {
  const { cluster, runsOn, actionRef } = settings
  const { id, minutes, lines = [], permissions = [], checkout = [], before = [], after = [] } = spec
  const secrets = secretInputs(clusterInputs, id === 'deploy' ? 'changes' : 'read-only').filter(
    (name) => name !== 'user-passwords' || id === 'plan' || id === 'deploy',
  )
  const inputs = {
    operation: id,
    cluster,
    ...spec.inputs,
    // Commands go into the workflow: a pull request cannot be planned if the cluster file contains one.
    ...Object.fromEntries(
      COMMAND_INPUTS.flatMap((name) => (clusterInputs[name] ? [[name, clusterInputs[name]]] : [])),
    ),
    ...Object.fromEntries(secrets.map((name) => [name, `\${{ secrets.${secretName(settings, name)} }}`])),
  }
  const steps = [
    `- uses: ${CHECKOUT}`,
    ...indented(
      checkout.length === 0
        ? ['with: { persist-credentials: false }']
        : ['with:', ...indented(['persist-credentials: false', ...checkout])],
    ),
    ...before,
    '- id: etcd',
    ...indented([
      ...(spec.condition ? [`if: ${spec.condition}`] : []),
      `uses: ${actionRef}${howToPin(actionRef)}`,
      'with:',
      ...indented([toYaml(inputs, 'block').trimEnd()]),
    ]),
    ...after,
  ]
  const body = [
    `name: ${spec.name ?? id}`,
    ...lines,
    `runs-on: ${inlineYaml(runsOn.includes(',') ? runsOn.split(/, */) : runsOn)}`,
    `timeout-minutes: ${minutes}`,
    ...environmentLines(settings, spec),
    'permissions:',
    ...indented(['contents: read # to check out the cluster file', ...permissions]),
    'steps:',
    ...indented(steps),
  ]
  return [`${id}:`, ...indented(body)].join('\n')
}

const fromRoot = ({ root }: WorkflowSettings, path: string): string =>
  relative(root, path).replaceAll('\\', '/')

/**
 * Makes a job report its failure in an issue. The action also runs after a failed checkout, but must then not
 * find the cluster file, which a self-hosted runner keeps from its last job.
 */
const withIssue = (settings: WorkflowSettings, job: JobSpec): JobSpec => {
  const path = fromRoot(settings, settings.configPath).replaceAll("'", "''")
  const config = `\${{ job.status == 'success' && '${path}' || 'an-earlier-step-failed' }}`
  return {
    ...job,
    condition: '${{ !cancelled() }} # a failed checkout must also open the issue',
    permissions: [...(job.permissions ?? []), 'issues: write # to open, update and close the issue'],
    inputs: { config, ...job.inputs, notify: 'issue', ...TOKEN },
  }
}

/** A major version tag moves with each release. */
const howToPin = (actionRef: string): string => {
  const tag = /@(v\d+)$/.exec(actionRef)?.[1]
  return tag ? ` # to pin a release, replace ${tag} with its commit SHA` : ''
}

interface WorkflowSpec {
  /** The lines of the comment at the top. */
  readonly about: readonly string[]
  readonly on: readonly string[]
  /** The end of the concurrency group's name. Default: the workflow's purpose. */
  readonly group?: string
  readonly jobs: readonly JobSpec[]
}

/** Returns the cluster file and the directory of the cluster's other files, from the repository's root. */
const clusterPaths = (settings: WorkflowSettings): readonly [file: string, directory: string] => [
  fromRoot(settings, settings.configPath),
  fromRoot(settings, join(settings.configPath, '..', settings.cluster)),
]

const branchFilter = ({ branches }: WorkflowSettings): string => `  branches: ${inlineYaml(branches)}`

const pathFilter = (settings: WorkflowSettings): string => {
  const [file, directory] = clusterPaths(settings)
  return `  paths: ${inlineYaml([file, `${directory}/**`])}`
}

const ON_PULL_REQUEST = 'pull_request_target: # zizmor: ignore[dangerous-triggers] runs no pull request code'

/**
 * Gitea 1.25 ignores `concurrency`. A push cancels the workflow's running jobs, but a closed pull request
 * does not: see handleWorkflows in its services/actions/notifier_helper.go.
 */
const mergeTrigger = ({ server }: WorkflowSettings) =>
  server === 'gitea'
    ? {
        on: [
          '# On a push, the server would cancel a deploy in progress.',
          ON_PULL_REQUEST,
          '  types: [closed]',
        ],
        condition: `${ON_DEFAULT_BRANCH} && (github.event.pull_request.merged || github.event_name == 'workflow_dispatch')`,
      }
    : { on: ['push:'], condition: ON_DEFAULT_BRANCH }

/** Hosts without data may have lost it, so only a person can ask for an empty cluster. */
const MANUAL_RUN = [
  'workflow_dispatch:',
  '  inputs:',
  '    cluster-state:',
  '      description: Choose new to create an empty cluster on hosts without data',
  '      type: choice',
  '      options: [existing, new]',
  '      default: existing',
]

const CLUSTER_STATE = { 'cluster-state': "${{ inputs.cluster-state || 'existing' }}" }

/** No pull request can plan a bootstrap, so the run that asks for one applies its own plan. */
const REVIEWED_OR_BOOTSTRAP =
  "${{ inputs.cluster-state == 'new' && needs.plan.outputs.kind == 'bootstrap' && needs.plan.outputs.digest || 'pull-request' }}"

const deployWorkflow = (settings: WorkflowSettings): WorkflowSpec => {
  const isReviewed = settings.ci === 'github-review'
  const trigger = mergeTrigger(settings)
  const plan: JobSpec = {
    id: 'plan',
    minutes: 10,
    lines: [
      `if: ${trigger.condition}`,
      'outputs:',
      '  kind: ${{ steps.etcd.outputs.plan-kind }}',
      '  digest: ${{ steps.etcd.outputs.plan-digest }}',
    ],
    checkout: [LATEST_COMMIT],
    inputs: CLUSTER_STATE,
  }
  const deploy: JobSpec = {
    id: 'deploy',
    minutes: 120,
    lines: ['needs: plan', "if: needs.plan.outputs.kind != 'none'"],
    ...(isReviewed
      ? {
          permissions: ['pull-requests: read # to read the plan comment and the reviews'],
          inputs: { ...CLUSTER_STATE, 'expect-plan': REVIEWED_OR_BOOTSTRAP },
        }
      : {
          checkout: [LATEST_COMMIT],
          inputs: { ...CLUSTER_STATE, 'expect-plan': '${{ needs.plan.outputs.digest }}' },
        }),
  }
  return {
    about: [
      ...(isReviewed
        ? [
            'After a merge, applies the plan that the plan workflow posted on the pull request.',
            'Fails if the plan is stale, or if no second person with write access approved the pull request after it was posted.',
          ]
        : [
            'Creates a plan after each merge. If there are changes, a second job applies them, or fails if the plan is stale.',
            settings.server === 'gitea'
              ? 'That job starts without approval.'
              : "That job waits for the environment's required reviewers, if any. A pending approval blocks only this workflow.",
          ]),
      `Only a manual run with cluster-state set to new creates the cluster${isReviewed ? ', and it needs no pull request' : ''}.`,
      'A failure opens an issue, which the next successful run closes.',
    ],
    group: isReviewed ? 'deploy-reviewed' : 'deploy',
    on: [...trigger.on, branchFilter(settings), pathFilter(settings), ...MANUAL_RUN],
    jobs: [plan, deploy].map((job) => withIssue(settings, job)),
  }
}

const planWorkflow = (settings: WorkflowSettings): WorkflowSpec => {
  // A required check must report on every pull request, and have a name that no other job has.
  const isRequired = settings.ci === 'github-review'
  const mayBeQueued = isRequired && settings.server !== 'gitea'
  const paths = clusterPaths(settings)
  const shouldRun = isRequired
    ? "(steps.merge.outputs.changed || steps.merge.outcome == 'failure')"
    : "steps.merge.outcome != 'skipped'"
  return {
    about: [
      'Plans the result of merging a pull request. Pull requests from forks get no plan.',
      'Posts the plan as one comment, and updates it on each push.',
      ...(isRequired
        ? [
            'Make this job a required check. It passes without a plan only if the cluster has no changed files.',
          ]
        : []),
      `This workflow runs from the default branch, with access to secrets, so never execute files in ${PROPOSED}/.`,
      ...(settings.server === 'gitea'
        ? []
        : ['In a public repository, an Actions policy must allow the pull_request_target event.']),
    ],
    group: `plan/\${{ github.event.pull_request.number${mayBeQueued ? ' || github.run_id' : ''} }}`,
    on: [
      ON_PULL_REQUEST,
      branchFilter(settings),
      ...(isRequired ? [] : [pathFilter(settings)]),
      ...(mayBeQueued
        ? ['merge_group: # a merge queue waits for the check, and a skipped job passes it']
        : []),
    ],
    jobs: [
      {
        id: 'plan',
        ...(isRequired && { name: `etcd ${settings.cluster} plan` }),
        minutes: 10,
        lines: [
          ...(isRequired ? [] : [`if: ${NOT_A_FORK}`]),
          ...(mayBeQueued ? ["if: github.event_name != 'merge_group'"] : []),
        ],
        permissions: ['pull-requests: write # to post the plan'],
        checkout: [LATEST_COMMIT, "fetch-depth: 0 # includes the pull request's branch"],
        before: isRequired ? [refuseForkStep(paths), mergeAndCompareStep(paths)] : [mergeStep()],
        condition: `\${{ !cancelled() && ${shouldRun} }} # a conflict must withdraw the old plan`,
        inputs: {
          config: posix.join(PROPOSED, fromRoot(settings, settings.configPath)),
          'cluster-state': 'existing',
          ...(isRequired && { 'expect-plan': 'pull-request' }),
          notify: 'comment',
          ...TOKEN,
        },
      },
    ],
  }
}

const SCHEDULES = {
  health: {
    about: 'Checks the cluster and the age of its backups every 15 minutes.',
    // GitHub most often drops scheduled runs at the start of an hour.
    cron: '7,22,37,52 * * * *',
    minutes: 10,
  },
  backup: {
    about: 'Stores a verified snapshot on one of the hosts every night.',
    cron: '47 1 * * *',
    minutes: 60,
  },
} as const

/** GitHub can delay the nightly backup by most of a day. */
const MAX_SNAPSHOT_AGE = '48h'

const scheduledWorkflow = (
  settings: WorkflowSettings,
  id: keyof typeof SCHEDULES,
  {
    notes = [],
    inputs = {},
    after = [],
  }: Pick<JobSpec, 'inputs' | 'after'> & { readonly notes?: readonly string[] },
): WorkflowSpec => {
  const { about, cron, minutes } = SCHEDULES[id]
  const heartbeat = secretName(settings, `${id}-heartbeat-url`)
  return {
    about: [
      `${about} One issue stays open while this fails.`,
      `Scheduled runs can be delayed or dropped. To detect that, set the secret ${heartbeat} to a monitor's URL.`,
      ...notes,
    ],
    on: [`schedule: [{ cron: '${cron}' }]`, 'workflow_dispatch:'],
    jobs: [withIssue(settings, { id, minutes, inputs, after: [...after, heartbeatStep(heartbeat)] })],
  }
}

/** The current artifact actions run only on github.com. */
export const uploadsBackups = ({ ci, server }: WorkflowSettings, inputs: InputTexts): boolean =>
  ci !== 'none' && server === 'github.com' && Boolean(inputs['snapshot-encrypt-to'])

const WITH_UPLOAD = {
  notes: [
    'Also uploads it as an artifact, encrypted for snapshot-encrypt-to in the cluster file.',
    'Anyone who can read this repository can download that file. The upload does not work on GitHub Enterprise Server.',
  ],
  inputs: { 'snapshot-download': BACKUP_ARTIFACT },
  after: UPLOAD_STEPS,
}

const WITHOUT_UPLOAD = { notes: ["For an off-site copy, see the action's docs/backup.md."] }

type Purpose = JobSpec['id']

export const renderWorkflows = (
  settings: WorkflowSettings,
  inputs: InputTexts,
): Readonly<Record<Purpose, string>> => {
  const { cluster } = settings
  const render = (purpose: Purpose, { about, on, jobs, group = purpose }: WorkflowSpec): string =>
    [
      ...about.map((line) => `# ${line}`),
      `name: etcd ${cluster} ${purpose}`,
      'on:',
      ...indented(on),
      'permissions: {}',
      'concurrency:',
      `  group: etcd-${cluster}/${group}`,
      '  cancel-in-progress: false',
      'jobs:',
      ...indented(jobs.map((job) => renderJob(settings, inputs, job))),
      '',
    ].join('\n')
  // An input of the step would override the user's own limit in the cluster file.
  const ageInput = inputs['max-snapshot-age'] ? {} : { 'max-snapshot-age': MAX_SNAPSHOT_AGE }
  return {
    deploy: render('deploy', deployWorkflow(settings)),
    plan: render('plan', planWorkflow(settings)),
    health: render('health', scheduledWorkflow(settings, 'health', { inputs: ageInput })),
    backup: render(
      'backup',
      scheduledWorkflow(settings, 'backup', uploadsBackups(settings, inputs) ? WITH_UPLOAD : WITHOUT_UPLOAD),
    ),
  }
}

export const workflowFiles = (request: InitRequest, inputs: InputTexts): readonly NewFile[] => {
  if (request.ci === 'none') return []
  const paths = workflowPaths(request.workflowPath)
  return Object.entries(renderWorkflows(request, inputs)).map(([purpose, text]) => ({
    path: paths[purpose as Purpose],
    text,
    isPrivate: false,
  }))
}
