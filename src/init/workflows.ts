/** The four workflows that `init` writes for a cluster. docs/secrets.md explains their design. */
import { format, join, parse, posix, relative } from 'node:path'
import { yaml } from '../etcd/yaml.js'
import { CLUSTERS_FILE, RUN_BESIDE_SECRETS } from '../inputs/clusters-file.js'
import { BY_WORKFLOW, type InputName } from '../inputs/table.js'
import type { NewFile } from './files.js'
import type { InitRequest, InputTexts } from './decisions.js'

const CHECKOUT = 'actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1'

const FALLBACK_COMMENT = '# An empty digest would allow any plan. The fallback makes the step fail instead.'

/** The folder that a pull request's files are checked out to. */
const PROPOSED = 'proposed'

/** Returns the name of the environment for read-only jobs, which has no required reviewers. */
export const environmentForLooking = (environment: string): string => `${environment}-read`

/** Returns the paths of a cluster's workflows. They are beside the one that deploys, and named after it. */
export const workflowPaths = (deploy: string) => {
  const { dir, name, ext } = parse(deploy)
  const beside = (purpose: string): string => format({ dir, name: `${name}-${purpose}`, ext })
  return { deploy, plan: beside('plan'), health: beside('health'), backup: beside('backup') }
}

/**
 * Returns the inputs that jobs read from GitHub's secrets: a read-only job does not get the CA key.
 * `ssh-private-key` is a dedicated key, because the user's personal key is only used by `init`.
 */
export const secretInputs = (inputs: InputTexts, job: 'changes' | 'looks'): readonly InputName[] => [
  'ssh-private-key',
  ...(job === 'changes' && inputs['ca-cert'] && !inputs['ca-sign-command'] ? (['ca-key'] as const) : []),
  ...(inputs['client-key'] ? (['client-key'] as const) : []),
  ...(inputs['etcd-password'] ? (['etcd-password'] as const) : []),
]

const toYaml = (value: unknown, collectionStyle: 'flow' | 'block' = 'flow'): string =>
  yaml().stringify(value, { lineWidth: 0, singleQuote: true, flowCollectionPadding: false, collectionStyle })

/** Writes a word or a list of words as YAML on one line. */
const inline = (value: string | readonly string[]): string => toYaml(value).trimEnd()

interface JobSpec {
  readonly id: 'plan' | 'deploy' | 'health' | 'backup'
  readonly minutes: number
  /** Additional YAML lines for the job. */
  readonly lines?: readonly string[]
  readonly inputs?: InputTexts
  /** The job reads the files of a pull request, and not those of the commit that it runs for. */
  readonly isForProposal?: boolean
}

/** Returns a job that checks the repository out and runs the operation that it is named after. */
const renderJob = (request: InitRequest, all: InputTexts, spec: JobSpec): string => {
  const { cluster, environment, runsOn, uses } = request
  const { id, minutes, lines = [], isForProposal = false } = spec
  const config = posix.join(isForProposal ? PROPOSED : '', fromRoot(request, request.configPath))
  const secrets = secretInputs(all, id === 'deploy' ? 'changes' : 'looks')
  const inputs = {
    operation: id,
    cluster,
    ...(config !== CLUSTERS_FILE && { config }),
    ...spec.inputs,
    // Commands go into the workflow: a pull request cannot be planned if the cluster file contains one.
    ...Object.fromEntries(RUN_BESIDE_SECRETS.flatMap((name) => (all[name] ? [[name, all[name]]] : []))),
    ...Object.fromEntries(secrets.map((name) => [name, BY_WORKFLOW.example(name)])),
  }
  const checkout = (...more: readonly string[]): readonly string[] => [
    `  - uses: ${CHECKOUT}`,
    '    with:',
    ...['persist-credentials: false', ...more].map((line) => `      ${line}`),
  ]
  const body = [
    `name: ${id}`,
    ...lines,
    `runs-on: ${inline(runsOn.includes(',') ? runsOn.split(/, */) : runsOn)}`,
    `timeout-minutes: ${minutes}`,
    `environment: ${inline(id === 'deploy' ? environment : environmentForLooking(environment))}`,
    'steps:',
    // An action in the repository itself must come from the default branch too.
    ...(isForProposal && !uses.startsWith('./') ? [] : checkout()),
    ...(isForProposal ? checkout('ref: ${{ github.event.pull_request.head.sha }}', `path: ${PROPOSED}`) : []),
    '  - id: etcd',
    `    uses: ${uses}`,
    '    with:',
    ...toYaml(inputs, 'block')
      .trimEnd()
      .split('\n')
      .flatMap((line) => (line.startsWith('expect-plan:') ? [FALLBACK_COMMENT, line] : line))
      .map((line) => `      ${line}`),
  ]
  return [`  ${id}:`, ...body.map((line) => `    ${line}`)].join('\n')
}

/** Returns a path as a workflow names it: from the root of the repository, with slashes. */
const fromRoot = ({ root }: InitRequest, path: string): string => relative(root, path).replaceAll('\\', '/')

/** Returns a line that says how to pin the action, if `uses` has a tag that moves with each release. */
const howToPin = (uses: string): readonly string[] => {
  const tag = /@(v\d+)$/.exec(uses)?.[1]
  return tag
    ? [`@${tag} tracks the latest ${tag} release. To pin a release, replace ${tag} with its commit SHA.`]
    : []
}

/** Returns the workflows for a cluster with these inputs. They name the cluster and its secrets. */
export const workflowFiles = (request: InitRequest, inputs: InputTexts): readonly NewFile[] => {
  const { cluster, configPath, branches } = request
  const paths = workflowPaths(request.workflowPath)
  const job = (spec: JobSpec): string => renderJob(request, inputs, spec)
  const filters = [
    `    branches: ${inline(branches)}`,
    `    paths: ${inline([configPath, join(configPath, '..', cluster, '**')].map((path) => fromRoot(request, path)))}`,
  ]
  const scheduled = (cron: string) => ['  schedule:', `    - cron: '${cron}'`, '  workflow_dispatch:']
  const workflow = (
    purpose: keyof typeof paths,
    parts: { readonly about: readonly string[]; readonly on: readonly string[]; readonly jobs: string[] },
  ): NewFile => ({
    path: paths[purpose],
    isPrivate: false,
    text: [
      ...[...parts.about, ...howToPin(request.uses)].map((line) => `# ${line}`),
      `name: etcd ${cluster} ${purpose}`,
      'on:',
      ...parts.on,
      'permissions:',
      '  contents: read # to check out the cluster file',
      'concurrency:',
      `  group: etcd-${cluster}/${purpose}${purpose === 'plan' ? '/${{ github.event.pull_request.number }}' : ''}`,
      '  cancel-in-progress: false',
      'jobs:',
      ...parts.jobs,
      '',
    ].join('\n'),
  })
  return [
    workflow('deploy', {
      about: [
        'Creates a plan after each merge. If there are changes, a second job applies them, or fails if the plan is stale.',
        "That job waits for the environment's required reviewers, if any. A pending approval blocks only this workflow.",
      ],
      on: ['  push:', ...filters, '  workflow_dispatch:'],
      jobs: [
        job({
          id: 'plan',
          minutes: 10,
          lines: [
            'outputs:',
            '  kind: ${{ steps.etcd.outputs.plan-kind }}',
            '  digest: ${{ steps.etcd.outputs.plan-digest }}',
          ],
        }),
        job({
          id: 'deploy',
          minutes: 120,
          lines: ['needs: plan', "if: needs.plan.outputs.kind != 'none'"],
          inputs: { 'expect-plan': "${{ needs.plan.outputs.digest || 'missing' }}" },
        }),
      ],
    }),
    workflow('plan', {
      about: [
        'Shows the plan for a pull request in the job summary. Pull requests from forks are skipped.',
        `GitHub runs this workflow from the default branch, with access to secrets, so never execute files in ${PROPOSED}/.`,
      ],
      on: [
        '  pull_request_target: # zizmor: ignore[dangerous-triggers] runs no pull request code',
        ...filters,
      ],
      jobs: [
        job({
          id: 'plan',
          minutes: 10,
          lines: ['if: github.event.pull_request.head.repo.full_name == github.repository'],
          isForProposal: true,
        }),
      ],
    }),
    workflow('health', {
      about: ['Runs a read-only health check every 15 minutes. GitHub may delay or skip scheduled runs.'],
      on: scheduled('*/15 * * * *'),
      jobs: [job({ id: 'health', minutes: 10 })],
    }),
    workflow('backup', {
      about: [
        'Takes and verifies a snapshot every night. The snapshot is stored on one of the cluster hosts.',
        "To keep an off-site copy, see docs/backup.md in the action's repository.",
      ],
      on: scheduled('47 1 * * *'),
      jobs: [job({ id: 'backup', minutes: 60 })],
    }),
  ]
}
