/** @module-tag long */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { textOf } from '../../workflows/workflow.js'
import {
  describeOnAct,
  pullRequestEvent,
  type Repository,
  repositoryOnAct,
  type WorkflowRun,
} from '../fleet/runner.js'
import {
  addHealthLogin,
  clustersText,
  exampleSettings,
  type ExampleSettings,
} from '../support/example-settings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'

const OLDER = '3.5.16'
const HOSTS = [1, 2, 3]
const COMMENTS = 'issues/5/comments'
const NEW_CLUSTER = { inputs: { 'cluster-state': 'new' } }
const EXAMPLES = [
  'deploy',
  'deploy-reviewed',
  'plan',
  'plan-reviewed',
  'health',
  'health-without-root',
  'backup-on-host',
]

// docs/workflows.md lists what act cannot show.
describeOnAct('the examples on nektos/act', () => {
  let lab: Lab
  let repository: Repository
  let older: ExampleSettings
  let newer: ExampleSettings

  beforeAll(async () => {
    lab = await e2eLab()
    await resetHosts(lab, HOSTS)
    repository = await repositoryOnAct()
    for (const name of EXAMPLES)
      await repository.write({ [`.github/workflows/${name}.yml`]: textOf(`docs/examples/${name}.yml`) })
    older = await exampleSettings(lab, HOSTS, OLDER)
    newer = await exampleSettings(lab, HOSTS, VERSION)
  })

  afterAll(() => repository.remove())

  const commit = (branch: string, settings: ExampleSettings, more = {}): Promise<string> =>
    repository.commit(branch, {
      'etcd-clusters.yml': clustersText({ ...settings, described: { ...settings.described, ...more } }),
    })

  /** Runs an example, and checks its result and what it wrote to GitHub. */
  const run = async (
    name: string,
    event: string,
    { passed = true, writes = [] as readonly string[], payload = {} } = {},
  ): Promise<WorkflowRun> => {
    const result = await repository.run(`.github/workflows/${name}.yml`, event, payload, older.secrets)
    const written = repository.github.requests
      .splice(0)
      .filter((line) => /^(?:POST|PATCH) repos/.test(line))
      .map((line) => line.replace('repos/org/repo/', ''))
    expect({ passed: result.passed, writes: written }, result.log).toEqual({
      passed,
      writes,
    })
    return result
  }

  /** Leaves the branch `topic` behind main, which has upgraded the cluster. */
  const deployAndUpgrade = async (): Promise<void> => {
    await commit('main', older)
    const first = await run('deploy-reviewed', 'workflow_dispatch', { payload: NEW_CLUSTER })
    expect(first.summaryOf('deploy')).toMatch(/^#+ \S/)
    expect(first.log).toContain('Success - Post your-org/etcd-deploy@v1')
    repository.git('branch', 'topic')
    await commit('main', newer)
    expect((await run('deploy', 'push')).log).toContain(`from ${OLDER} to ${VERSION}`)
  }

  /** Pushes to the pull request, and returns its head commit. */
  const push = async (plan: string, count: string, write: string): Promise<string> => {
    const head = await commit('topic', older, { 'etcd-args': `--snapshot-count=${count}` })
    repository.github.pulls = [{ number: 5, author: 'ada', head, commit: head }]
    repository.github.pushes.push({ after: head, by: 'ada' })
    await run(plan, 'pull_request_target', { payload: pullRequestEvent(head), writes: [write] })
    const bodies = repository.github.comments.map(({ body }) => body)
    expect(bodies).toEqual([expect.stringContaining(`--snapshot-count=${count}`)])
    expect(bodies[0]).not.toContain(OLDER)
    return head
  }

  const merge = async (head: string): Promise<void> => {
    const { git, github } = repository
    git('merge', '--no-edit', 'topic')
    github.pulls = [{ number: 5, author: 'ada', head, commit: git('rev-parse', 'HEAD') }]
    github.permissions = { bob: 'write' }
    await run('deploy-reviewed', 'push', { passed: false, writes: ['POST issues'] })
    expect(github.issues[0]?.body).toContain('pull request #5')
    github.addReview('bob', 'APPROVED', head)
    await run('deploy-reviewed', 'push', { writes: updateOf(1001) })
    for (const host of HOSTS)
      expect(await lab.on(host, 'systemctl cat etcd')).toContain('--snapshot-count=30000')
    expect(await lab.on(1, '/usr/local/bin/etcd --version')).toContain(VERSION)
  }

  const updateOf = (issue: number): readonly string[] => [
    `POST issues/${issue}/comments`,
    `PATCH issues/${issue}`,
  ]

  const missBackup = async (): Promise<void> => {
    // The upgrade took a snapshot.
    for (const host of HOSTS) await lab.on(host, 'rm -rf /var/backups/etcd')
    await run('health', 'schedule', { passed: false, writes: ['POST issues'] })
    expect(repository.github.issues[1]?.body).toContain('no recent snapshot')
    await run('backup-on-host', 'schedule')
    await run('health', 'schedule', { writes: updateOf(1002) })
  }

  const failAndRecover = async (): Promise<void> => {
    await commit('main', newer, { 'health-timeout': '1s' })
    await lab.on(3, 'systemctl stop etcd')
    await run('health', 'schedule', { passed: false, writes: ['POST issues'] })
    expect(repository.github.issues[2]?.body).toContain(lab.hosts[2]!.address)
    await run('health', 'schedule', { passed: false, writes: [] })
    await lab.on(2, 'systemctl stop etcd')
    await run('health', 'schedule', { passed: false, writes: updateOf(1003) })

    await commit('main', newer)
    for (const host of [2, 3]) await lab.on(host, 'systemctl start --no-block etcd')
    await run('health', 'schedule', { writes: updateOf(1003) })
    expect(repository.github.issues.map(({ state }) => state)).toEqual(['closed', 'closed', 'closed'])
  }

  it(
    'create no cluster after a push or in a manual run with its defaults',
    { timeout: 600_000 },
    async () => {
      await commit('main', older, { soak: '2s' })
      for (const [name, event] of [
        ['deploy-reviewed', 'push'],
        ['deploy', 'workflow_dispatch'],
      ] as const) {
        const { jobs, log } = await run(name, event, { passed: false, writes: ['POST issues'] })
        expect([jobs, log]).toEqual([
          { plan: 'failure' },
          expect.stringContaining('cluster-state is existing'),
        ])
        repository.github.issues.length = 0
      }
    },
  )

  it("fail the required check only for a fork that changes the cluster's files", async () => {
    await repository.commit('main', { 'notes.txt': 'ours' })
    repository.git('branch', 'fork')
    for (const [path, passed] of [
      ['notes.txt', true],
      ['production/ca.pem', false],
    ] as const) {
      const payload = pullRequestEvent(await repository.commit('fork', { [path]: 'theirs' }), 'stranger/repo')
      const { jobs } = await run('plan-reviewed', 'pull_request_target', { passed, payload })
      expect(jobs).toEqual({ plan: passed ? 'success' : 'failure' })
    }
  })

  it(
    'plan and merge a pull request that is behind main, then report a missed backup and an outage',
    { timeout: 3_600_000 },
    async () => {
      await deployAndUpgrade()
      await push('plan', '20000', `POST ${COMMENTS}`)
      await merge(
        await push('plan-reviewed', '30000', `PATCH issues/comments/${repository.github.comments[0]!.id}`),
      )
      await missBackup()
      await failAndRecover()
      await addHealthLogin(lab, HOSTS)
      await run('health-without-root', 'schedule')
    },
  )
})
