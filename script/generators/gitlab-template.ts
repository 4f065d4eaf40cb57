import { stringify } from 'yaml'
import {
  CREDENTIAL_INPUTS,
  GUARD_INPUTS,
  MASKED_INPUTS,
  type InputName,
  inputsWhere,
  unexpandedVariableOf,
  variableOf,
} from '../../src/inputs/table.js'
import { type Described, readActionWithoutPlaceholders } from './action-tables.js'

/** The inputs that only the GitLab component has. `image` is required, so it has no default. */
const JOB: Readonly<Record<string, Described>> = {
  'job-name': { description: 'Name of the job.', default: 'etcd-deploy' },
  stage: { description: 'Stage of the job.', default: 'deploy' },
  image: { description: 'Container image built from the Dockerfile of etcd-deploy, with its tag or digest.' },
  'resource-group': {
    description: 'Jobs in a resource group run one at a time. Use a separate group for each cluster.',
    default: 'etcd-deploy',
  },
  'git-strategy': {
    description:
      'GIT_STRATEGY of the job. Set it to fetch if you use cluster or config, which need a checkout.',
    default: 'none',
  },
}

/** These inputs need the API of GitHub, Gitea or Forgejo. */
export const NOT_ON_GITLAB: readonly string[] = ['notify', 'github-token'] satisfies InputName[]

const isOffered = (name: string): boolean => !NOT_ON_GITLAB.includes(name)

const VERBATIM: readonly string[] = inputsWhere(
  ({ type, hasLiteralDollar }) => type === 'command' || hasLiteralDollar,
)

/** templates/etcd-deploy.yml: the GitLab component, with the inputs of action.yml. */
export const gitlabTemplate = (yaml: string): string => {
  const { inputs } = readActionWithoutPlaceholders(yaml)
  // A component's input cannot hold several lines, so credentials come from the project's variables.
  const handed = Object.entries(inputs).filter(
    ([name]) => isOffered(name) && !CREDENTIAL_INPUTS.includes(name as InputName),
  )
  // GitLab before 18.10 rejects a `description` beside the inputs.
  const spec = {
    inputs: { ...JOB, ...Object.fromEntries(handed.map(([name, input]) => [name, optional(input)])) },
  }
  const variables = handed.map(([name]) => {
    const value = `'$[[ inputs.${name} ]]'`
    return `    ${variableOf(name)}: ${VERBATIM.includes(name) ? `{ value: ${value}, expand: false }` : value}`
  })
  return [
    '# Made from action.yml by script/generate. How to use it: docs/other-ci.md',
    '# Set these as CI/CD variables of the project, either masked (base64-encoded) or of type File:',
    ...CREDENTIAL_INPUTS.filter(isOffered).map(
      (name) => `#   ${variableOf(name)}${MASKED_INPUTS.has(name) ? ' (secret)' : ''}`,
    ),
    stringify({ spec }, { lineWidth: 120 }).trimEnd(),
    '---',
    ...job([...variables, ...unexpandedGuards]),
    '',
  ].join('\n')
}

const unexpandedGuards = [
  '    # These distinguish an omitted input from one whose variable is empty, which is refused.',
  ...GUARD_INPUTS.map(
    (name) => `    ${unexpandedVariableOf(name)}: { value: '$[[ inputs.${name} ]]', expand: false }`,
  ),
]

const optional = ({ description, default: text }: Described): Described => ({
  description: description.trim(),
  default: text ?? '',
})

const job = (variables: readonly string[]): readonly string[] => [
  "'$[[ inputs.job-name ]]':",
  "  stage: '$[[ inputs.stage ]]'",
  '  image:',
  "    name: '$[[ inputs.image ]]'",
  "    entrypoint: ['']",
  "  resource_group: '$[[ inputs.resource-group ]]'",
  '  variables:',
  "    GIT_STRATEGY: '$[[ inputs.git-strategy ]]'",
  "    XDG_CACHE_HOME: '$CI_PROJECT_DIR/.cache'",
  ...variables,
  '  script:',
  '    - etcd-deploy',
  '  cache:',
  '    key: etcd-deploy',
  '    paths: [.cache/etcd-deploy]',
  '  artifacts:',
  '    when: always',
  '    paths: [etcd-deploy-summary.md, etcd-deploy-report-*.json, etcd-deploy.prom]',
  '    reports:',
  '      dotenv: etcd-deploy.env',
  '      junit: etcd-deploy-junit.xml',
]
