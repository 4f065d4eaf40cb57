/** Every workflow that a user can copy or generate. */
import { parse } from 'yaml'
import { isOperationName, operationAndMode, OPERATIONS } from '../../src/cluster/operations.js'
import { renderWorkflows } from '../../src/init/workflows.js'
import { readPage } from '../docs/markdown.js'
import { projectPages } from '../docs/pages.js'
import { type Context, type Job, type Step, textOf, type Workflow, workflowsIn } from './workflow.js'

interface Subject {
  readonly name: string
  readonly workflow: Workflow
  /** What a user reads with the workflow: its header, or the section of its page. */
  readonly description: string
}

const headerOf = (text: string): string => text.split('\nname: ')[0]!

export const examples = Object.entries(workflowsIn('docs/examples/')).map(([name, workflow]) => ({
  name,
  workflow,
  description: headerOf(textOf(name)),
}))

export const generated = (['github.com', 'enterprise', 'gitea'] as const).flatMap((server) =>
  (['github', 'github-review'] as const).flatMap((ci) => {
    const repository = { root: '/', configPath: '/etcd-clusters.yml', branches: ['main', 'master'] }
    const jobs = {
      cluster: 'eu',
      environment: 'etcd-eu',
      runsOn: 'self-hosted',
      actionRef: 'a/etcd-deploy@v1',
    }
    return Object.entries(
      renderWorkflows({ ci, server, ...repository, ...jobs }, { 'snapshot-encrypt-to': 'age1' }),
    ).map(([purpose, text]) => ({
      name: `the ${purpose} workflow of init --ci ${ci} on ${server}`,
      workflow: parse(text) as Workflow,
      description: headerOf(text),
    }))
  }),
)

const inPages = [...projectPages().keys()].flatMap((path) =>
  textOf(path)
    .split(/^## /m)
    .flatMap((section) =>
      readPage(section)
        .blocks.filter(({ text }) => /^jobs:/m.test(text))
        .map(({ text }) => parse(text) as Workflow)
        .map((workflow) => ({ name: `${path} "${workflow.name}"`, workflow, description: section })),
    ),
)

export const reusable = '.github/workflows/fleet.yml'
export const subjects: readonly Subject[] = [
  ...examples,
  ...generated,
  ...inPages,
  { name: reusable, workflow: parse(textOf(reusable)) as Workflow, description: headerOf(textOf(reusable)) },
]

export const cases = (list: readonly Subject[]) => list.map((each) => [each.name, each] as const)
export const lookup = (context: Context) => (name: string) => context[name] ?? ''
export const triggersOf = ({ on }: Workflow) =>
  (typeof on === 'string' ? { [on]: null } : on) as Readonly<Record<string, object | null>>
export const calledBy = (job: Job): string | undefined => (job as { uses?: string }).uses
export const stepsOf = (job: Job): readonly Step[] => (calledBy(job) ? [] : job.steps)
export const isOurs = ({ uses }: Step): boolean => /etcd-deploy(?:@|$)/.test(uses ?? '')

/** An operation that a user selects can be any. */
const isChange = (step: Step, job: Job): boolean => {
  const word = step.with?.['operation'] ?? 'deploy'
  if (word.startsWith('${{')) return job.env?.['STAGE'] !== 'read'
  if (!isOperationName(word)) return false
  const { operation, mode } = operationAndMode(word, false)
  return mode === 'do' && OPERATIONS[operation].reportsChange
}

export const changesOf = (workflow: Workflow) =>
  Object.values(workflow.jobs).flatMap((job) =>
    stepsOf(job)
      .filter((step) => isOurs(step) && isChange(step, job))
      .map((step) => ({ job, step })),
  )
