/**
 * Enforces the rules in docs/examples/README.md for every pipeline that a user can copy or generate. The table
 * on that page must list each example, with the approval that the example really has.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, posix } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { parse } from 'yaml'
import { readPage } from '../docs/markdown.js'
import { projectFiles } from '../docs/pages.js'
import { emptyValues, isReached } from './empty-values.js'
import { gitIn } from './git.js'
import { gitLabJobs, otherCiBlock } from './other-ci.js'
import {
  calledBy,
  cases,
  changesOf,
  examples,
  generated,
  isOurs,
  lookup,
  reusable,
  stepsOf,
  subjects,
  triggersOf,
} from './subjects.js'
import {
  type Context,
  environmentOf,
  expand,
  holds,
  type Job,
  type Step,
  textOf,
  type Workflow,
} from './workflow.js'

const INDEX = 'docs/examples/README.md'
const MENTIONS_APPROVAL = /approv|批准|审批/i

/** The table's approval for each example, keyed by its path from the root of the repository. */
const TABLE = new Map(
  [...textOf(INDEX).matchAll(/^\|[^|]+\|([^|]+)\| ([^|]+) \|/gm)].flatMap(([, links = '', approval]) =>
    readPage(links).links.map((link) => [posix.join('docs/examples', link), approval] as const),
  ),
)

const changingJobs = (workflow: Workflow): readonly Job[] => [
  ...changesOf(workflow).map(({ job }) => job),
  ...Object.values(workflow.jobs).filter(calledBy),
]

const changing = subjects.filter(({ workflow }) => changingJobs(workflow).length > 0)

/** A job is skipped if a job that it needs was skipped. */
const starts = (job: Job, workflow: Workflow, context: Context): boolean =>
  holds(job.if, lookup(context)) &&
  [job.needs ?? []].flat().every((id) => starts(workflow.jobs[id]!, workflow, context))

const eventOn = (branch: string, event: string, more: Context = {}): Context => ({
  'github.event_name': event,
  'github.ref_name': branch,
  'github.event.repository.default_branch': 'main',
  'github.event.pull_request.merged': event === 'pull_request_target' ? 'true' : '',
  'inputs.operation': event === 'workflow_dispatch' ? 'restore' : '',
  ...more,
})

const isReviewed = (step: Step): boolean =>
  expand(step.with?.['expect-plan'] ?? '', () => '') === 'pull-request'

const approvalOf = (workflow: Workflow): string => {
  const call = Object.values(workflow.jobs).map(calledBy).find(Boolean)
  if (call) return approvalOf(parse(textOf(`docs/examples/${basename(call)}`)) as Workflow)
  const [change] = changesOf(workflow)
  if (change === undefined) return 'Not needed'
  const digest = change.step.with?.['expect-plan']
  if (digest === undefined) return 'None'
  if (isReviewed(change.step)) return 'Pull request review'
  if (digest.includes('inputs.digest')) return 'Second run'
  return environmentOf(change.job) ? 'Required reviewers' : 'None'
}

describe('the table of examples', () => {
  it('lists every example, and every system of docs/other-ci.md', () => {
    const files = projectFiles().filter((path) => /^docs\/examples\/.*(?<!\.md|clusters\.yml)$/.test(path))
    const systems = ['gitlab', 'woodpecker-and-drone', 'jenkins'].map((name) => `docs/other-ci.md#${name}`)
    expect([...TABLE.keys()].sort()).toEqual([...files, ...systems].sort())
  })

  it.each(cases(examples))('has the real approval of %s', (name, { workflow }) => {
    expect(TABLE.get(name)).toBe(approvalOf(workflow))
  })
})

describe('a workflow that changes a cluster', () => {
  it('is found in the examples, the output of init and both READMEs', () => {
    for (const start of ['docs/examples/s3', 'the deploy workflow', 'README.md', 'README.zh-CN.md', reusable])
      expect(changing.map(({ name }) => name)).toContainEqual(expect.stringMatching(`^${start}`))
  })

  // The caller of a reusable workflow selects the branch.
  const triggered = changing.filter(({ workflow }) => !('workflow_call' in triggersOf(workflow)))

  it.each(cases(triggered))('does so only from the default branch: %s', (_, { workflow }) => {
    const triggers = Object.entries(triggersOf(workflow)).filter(([event]) => event !== 'schedule')
    for (const [event, filters] of triggers) {
      const { branches } = (filters ?? {}) as { branches?: readonly string[] }
      const changesFrom = (branch: string, more: Context = {}): boolean =>
        (branches?.includes(branch) ?? true) &&
        changingJobs(workflow).some((job) => starts(job, workflow, eventOn(branch, event, more)))
      const allowed = ['main', 'master', 'topic'].filter((branch) => changesFrom(branch))
      expect(allowed, event).toEqual(['main'])
      if (event.startsWith('pull_request')) {
        expect(filters).toMatchObject({ types: ['closed'] })
        expect(changesFrom('main', { 'github.event.pull_request.merged': '' })).toBe(false)
      }
    }
  })

  it.each(cases(changing))('says whether it has an approval: %s', (_, { description }) => {
    expect(description).toMatch(MENTIONS_APPROVAL)
  })

  it.each(cases(changing))('applies no plan whose digest is missing: %s', (_, { workflow }) => {
    const jobs = Object.values(workflow.jobs)
    const canPlan = /"operation":"plan|"plan-restore"|"plan"[,\]]/.test(JSON.stringify([workflow.on, jobs]))
    for (const { job, step } of changesOf(workflow)) {
      const digest = step.with?.['expect-plan']
      if (canPlan) expect(digest).toBeDefined()
      if (digest !== undefined && isReached(step, job))
        expect(expand(digest, emptyValues(job))).toMatch(/^(?:|missing|pull-request)$/)
    }
  })

  it.each(cases(changing))('applies no outdated cluster file: %s', (_, { workflow }) => {
    // With a pull request's approval, the action itself compares the commit with the branch.
    const unchecked = changesOf(workflow).filter(({ step }) => step.with?.['cluster'] && !isReviewed(step))
    // Without a ref, a re-run or a late approval checks out the commit that started the run.
    for (const { job } of unchecked)
      expect(job.steps.find(({ uses }) => uses?.startsWith('actions/checkout@'))?.with?.['ref']).toMatch(
        /^\$\{\{ github\.(?:ref|event\.repository\.default_branch) \}\}$/,
      )
  })

  it.each(cases(generated.filter(({ name }) => name.includes('deploy'))))(
    'opens an issue if any of its jobs fails: %s',
    (_, { workflow }) => {
      for (const job of Object.values(workflow.jobs)) {
        expect(job.permissions).toMatchObject({ issues: 'write' })
        expect(job.steps.filter(isOurs)).toMatchObject([
          { if: '${{ !cancelled() }}', with: { notify: 'issue' } },
        ])
      }
    },
  )
})

describe.each(cases(subjects))('%s', (_, { workflow, description }) => {
  const jobs = Object.values(workflow.jobs)
  const steps = jobs.flatMap(stepsOf)

  it("calls no workflow of another owner, which would not get the user's runners", () => {
    expect(jobs.flatMap((job) => calledBy(job) ?? []).filter((path) => !path.startsWith('./'))).toEqual([])
  })

  it('warns users of GitHub Enterprise Server if it uses artifacts', () => {
    const usesArtifacts = steps.some(({ uses }) => uses?.includes('-artifact@'))
    expect(usesArtifacts && !description.includes('Enterprise Server')).toBe(false)
  })

  it('reads no cluster file that an earlier job left on the runner if the checkout fails', () => {
    const values = lookup({
      'job.status': 'failure',
      'steps.merge.outcome': 'skipped',
      'steps.operation.outcome': 'skipped',
    })
    // An overview contacts no host.
    const stillRun = steps
      .filter((step) => isOurs(step) && step.with?.['operation'] !== 'overview')
      .filter((step) => /always\(|cancelled\(/.test(step.if ?? '') && holds(step.if, values))
    for (const step of stillRun)
      expect(expand(step.with?.['config'] ?? '', values)).toBe('an-earlier-step-failed')
  })

  it('has no env that fails if an output is empty, because the runner evaluates env before if', () => {
    for (const text of steps.flatMap(({ env = {} }) => Object.values(env)))
      expect(() => expand(text, () => ''), text).not.toThrow()
  })

  it('may open an issue in every job that a schedule starts, and does so', () => {
    if (!('schedule' in triggersOf(workflow))) return
    for (const job of jobs.filter(
      (one) => !calledBy(one) && starts(one, workflow, eventOn('main', 'schedule')),
    )) {
      expect(job.permissions).toMatchObject({ issues: 'write' })
      expect(JSON.stringify(job.steps)).toMatch(/"notify":"issue"|POST \S+\/issues/)
    }
  })

  it('lets a timer start every job that a schedule starts', () => {
    const triggers = triggersOf(workflow)
    if (!('schedule' in triggers)) return
    expect(triggers).toHaveProperty('workflow_dispatch')
    const { inputs = {} } = (triggers['workflow_dispatch'] ?? {}) as {
      inputs?: Readonly<Record<string, { required?: boolean; default?: string }>>
    }
    expect(Object.values(inputs).filter(({ required }) => required)).toEqual([])
    const defaults = { 'inputs.operation': inputs['operation']?.default ?? '' }
    const started = (context: Context) => jobs.map((job) => starts(job, workflow, context))
    const scheduled = started(eventOn('main', 'schedule'))
    expect(scheduled).toContain(true)
    expect(started(eventOn('main', 'workflow_dispatch', defaults))).toEqual(scheduled)
  })
})

it("the timer's commands name the branch, because their token cannot look it up", () => {
  const commands = textOf('docs/workflows.md').match(/(?<=\* )gh workflow run .*/g)
  expect(commands).toEqual([expect.stringContaining(' --ref '), expect.stringContaining(' --ref ')])
})

it.each(['README.md', 'README.zh-CN.md', 'docs/cli.md'])(
  'the install command of %s allows its Git URL, which npm 12 refuses by default',
  (path) => {
    expect(textOf(path).match(/^npm install .*/gm)).toEqual([
      expect.stringContaining(' --allow-git=all git+'),
    ])
  },
)

/**
 * Runs the shell commands of a job with a stub for the CLI, which writes empty outputs. Returns the value of
 * each deploy's `--expect-plan`. The real CLI rejects an empty flag, whereas it ignores an empty variable.
 */
const digestsOfDeploys = (commands: readonly string[], env: Context = {}): readonly string[] => {
  const cwd = mkdtempSync(join(tmpdir(), 'etcd-deploy-job-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const stub = `cli() { : >etcd-deploy.env; printf '<%s>' "$@"; echo; }`
  const script = commands.join('\n').replace(/^ *(?:etcd-deploy|node \S+)(?= |$)/gm, 'cli')
  const { stdout } = spawnSync('sh', ['-ec', `${stub}\n: >etcd-deploy.env\n${script}`], {
    cwd,
    env: { PATH: process.env['PATH'], ...env },
    encoding: 'utf8',
  })
  return stdout
    .split('\n')
    .filter((line) => line.startsWith('<') && !line.startsWith('<plan>'))
    .map((line) => /<--expect-plan><([^>]*)>/.exec(line)?.[1] ?? 'no flag')
}

describe.each([
  ['docs/other-ci.md#gitlab', otherCiBlock('GitLab').text, otherCiBlock('GitLab').section],
  ['docs/examples/gitlab/fleet.yml', textOf('docs/examples/gitlab/fleet.yml'), undefined],
])('the GitLab pipeline %s', (name, text, section) => {
  const jobs = gitLabJobs(text)
  const { stages = [] } = parse(text) as { stages?: readonly unknown[] }
  const deploys = jobs.filter(
    ({ operation, script }) => operation === 'deploy' || script.join().includes('etcd-deploy deploy'),
  )

  it('deploys only from the default branch', () => {
    expect(deploys).not.toEqual([])
    for (const { rules } of deploys)
      expect(rules).toEqual([
        { if: expect.stringMatching(/^\$CI_COMMIT_BRANCH == \$CI_DEFAULT_BRANCH(?: && [^|]+)?$/) as string },
      ])
  })

  it('creates a cluster only if a person asks for it', () => {
    const { include = [] } = parse(text) as { include?: readonly { inputs: Context }[] }
    const stateOf = ({ before_script = [] }: (typeof jobs)[number], NEW_CLUSTERS: string): string =>
      spawnSync('sh', ['-ec', [...before_script, 'printenv ETCD_DEPLOY_CLUSTER_STATE'].join('\n')], {
        env: { PATH: process.env['PATH'], CLUSTER: 'eu', NEW_CLUSTERS },
        encoding: 'utf8',
      }).stdout.trim()
    const scripted = jobs.filter(({ script }) => /etcd-deploy (?:plan|deploy) /.test(script.join()))
    const states = [
      ...include.map(({ inputs }) => inputs['cluster-state']),
      ...scripted.map((job) => stateOf(job, '')),
    ]
    expect(new Set(states)).toEqual(new Set(['existing']))
    for (const job of scripted)
      expect([stateOf(job, 'us eu'), stateOf(job, 'eu-2')]).toEqual(['new', 'existing'])
  })

  it('has the approval that the table and its description state', () => {
    // By default, GitLab does not wait for a manual job.
    const approval = jobs.findIndex((job) => job.when === 'manual' && job.allow_failure === false)
    const isManual =
      approval >= 0 &&
      deploys.every((job) => stages.indexOf(job.stage) > stages.indexOf(jobs[approval]!.stage))
    expect(TABLE.get(name)).toBe(isManual ? 'Manual job' : 'None')
    expect(section ?? text.split('\nworkflow:')[0]).toMatch(MENTIONS_APPROVAL)
  })

  it('passes the digest as a flag, which must not be empty', () => {
    // The first of two commands reads the digest from an artifact.
    for (const { script } of deploys) expect(digestsOfDeploys(script.slice(-1))).toEqual([''])
  })

  it('stops a deploy job whose commit is not the latest of the default branch', () => {
    const repository = mkdtempSync(join(tmpdir(), 'etcd-deploy-gitlab-'))
    onTestFinished(() => rmSync(repository, { recursive: true }))
    const git = gitIn(repository)
    git('init', '-b', 'main')
    const commits = ['old', 'latest'].map((message) => {
      git('commit', '--allow-empty', '-m', message)
      git('branch', `${message}/main`)
      return git('rev-parse', 'HEAD')
    })
    for (const { hooks } of deploys) {
      const passes = (CI_COMMIT_SHA: string, CI_REPOSITORY_URL = repository): boolean =>
        spawnSync('bash', ['-eo', 'pipefail', '-c', hooks?.pre_get_sources_script.join('\n') ?? ''], {
          env: { PATH: process.env['PATH'], CI_DEFAULT_BRANCH: 'main', CI_COMMIT_SHA, CI_REPOSITORY_URL },
        }).status === 0
      expect(commits.map((commit) => passes(commit))).toEqual([false, true])
      expect(passes(commits[1]!, join(repository, 'unreachable'))).toBe(false)
    }
  })
})

describe('the Woodpecker pipeline', () => {
  const { text, section } = otherCiBlock('Woodpecker and Drone')
  const { when, steps } = parse(text) as { when?: object; steps: readonly { commands?: string[] }[] }
  const commands = steps.at(-1)?.commands ?? []

  it('deploys only after a push to main, and not for a pull request into main', () => {
    expect(when).toEqual([{ event: ['push', 'manual'], branch: 'main' }])
  })

  it('has no approval, as the table and its description state', () => {
    expect(TABLE.get('docs/other-ci.md#woodpecker-and-drone')).toBe('None')
    expect(section).toContain('no approval')
  })

  it('passes the digest as a flag, in a form that Woodpecker does not expand in advance', () => {
    expect(digestsOfDeploys(commands, { CI_PIPELINE_PARENT: '0' })).toEqual([''])
    expect(text).not.toContain('${')
  })

  it('plans and creates no cluster', () => {
    expect(text.match(/cluster-state:? existing/g)).toHaveLength(steps.length)
  })

  it('does not deploy in a restarted pipeline', () => {
    expect(commands).not.toEqual([])
    expect(digestsOfDeploys(commands, { CI_PIPELINE_PARENT: '7' })).toEqual([])
  })
})

describe('the Jenkins pipeline', () => {
  const { text, section } = otherCiBlock('Jenkins')

  it('plans and creates no cluster', () => {
    expect(text.match(/index\.js .*/g)).toEqual(
      Array(2).fill(expect.stringContaining('--cluster-state existing')),
    )
  })

  it('deploys only the latest commit of main', () => {
    expect(text).toMatch(/^if \(env\.BRANCH_NAME == 'main'\) \{\n +git .*branch: 'main'.*(?:\n .*)+\n\}$/)
  })

  it('has no approval, as the table and its description state', () => {
    expect(TABLE.get('docs/other-ci.md#jenkins')).toBe('None')
    expect(section).toContain('no approval')
  })

  it('passes the digest as a flag, which must not be empty', () => {
    expect(digestsOfDeploys([text.split("'''")[1]!])).toEqual([''])
  })
})
