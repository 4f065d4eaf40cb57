/** @module-tag long */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { ACT, type ActRepository, actRepository, type ActRun } from './act.js'
import { addHealthLogin, exampleSettings, type ExampleSettings } from '../support/example-settings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'

const OLDER = '3.5.16'
const HOSTS = [1, 2, 3]

/** What is not shown: act knows no environments, so nobody approves, and it ignores concurrency groups. */
const TITLE = 'the examples on nektos/act, a runner that is not ours'

// On GitHub it can be had, so that there it is missed.
describe.skipIf('missing' in ACT && process.env['GITHUB_ACTIONS'] !== 'true')(
  'missing' in ACT ? `${TITLE} (skipped: ${ACT.missing})` : TITLE,
  () => {
    let lab: Lab
    let repository: ActRepository
    let settings: ExampleSettings

    beforeAll(async () => {
      lab = await e2eLab()
      await resetHosts(lab)
      repository = await actRepository()
      settings = await exampleSettings(lab, HOSTS, OLDER)
    })

    afterAll(() => repository.remove())

    /** No line of a secret is in the log, whichever step wrote it. */
    const keepsSecrets = ({ log }: ActRun): void => {
      const lines = Object.entries(settings.secrets).flatMap(([name, text]) =>
        name.endsWith('_CERT')
          ? []
          : text.split('\n').filter((line) => line !== '' && !line.startsWith('-----')),
      )
      expect(lines.length).toBeGreaterThan(10)
      expect(lines.filter((line) => log.includes(line))).toEqual([])
    }

    /** deploy.yml: three members, and the summary. */
    const deployThree = async (): Promise<void> => {
      const run = await repository.run('deploy', settings)
      expect(run.passed, run.log).toBe(true)
      expect(run.log).toMatch(/::set-output:: cluster-id=[0-9a-f]{10,16}/)
      const endpoints = HOSTS.map((host) => `https://${lab.hosts[host - 1]!.address}:2379`)
      for (const endpoint of endpoints)
        expect(run.log).toContain(`${endpoint} is healthy: successfully committed proposal`)
      // The summary page, and the post step that every runner owes us.
      expect(run.log).toMatch(/Summary - #+ \S/)
      expect(run.log).toContain('Success - Post your-org/etcd-deploy@v1')
      keepsSecrets(run)
    }

    /** health.yml: one issue, opened by the first bad check, closed by the next good one. */
    const watchHealth = async (): Promise<void> => {
      const check = async (
        more: Readonly<Record<string, string>> = {},
      ): Promise<ActRun & { calls: readonly string[] }> => {
        const run = await repository.run('health', {
          ...settings,
          described: { ...settings.described, ...more },
        })
        keepsSecrets(run)
        return { ...run, calls: await repository.ghCalls() }
      }
      await addHealthLogin(lab, HOSTS)
      // What is known to be bad need not be waited for.
      const impatient = { 'health-timeout': '1s' }
      expect(await check()).toMatchObject({ passed: true, calls: ['issue list'] })

      await lab.on(3, 'systemctl stop etcd')
      const bad = await check(impatient)
      expect(bad).toMatchObject({ passed: false, calls: ['issue list', 'issue create'] })
      const failure = /::set-output:: failure=(.+)/.exec(bad.log)?.[1] ?? ''
      expect(failure).toContain(`on ${lab.hosts[2]!.address}) is unhealthy`)
      expect(await repository.issueText()).toBe(
        `${failure}\n\nhttps://github.com/octo/cluster/actions/runs/1`,
      )
      // The same once more is no news; another reason is.
      expect(await check(impatient)).toMatchObject({ passed: false, calls: ['issue list', 'issue view'] })
      await lab.on(2, 'systemctl stop etcd')
      expect(await check(impatient)).toMatchObject({
        passed: false,
        calls: ['issue list', 'issue view', 'issue comment'],
      })

      for (const host of [2, 3]) await lab.on(host, 'systemctl start --no-block etcd')
      expect(await check()).toMatchObject({ passed: true, calls: ['issue list', 'issue close'] })
      expect(await repository.issueText()).toContain('Healthy again')
    }

    /** deploy.yml with a newer release: the second job does what the first one showed; once more there is nothing to approve. */
    const upgrade = async (): Promise<void> => {
      const newer = await exampleSettings(lab, HOSTS, VERSION)
      const run = await repository.run('deploy', newer)
      expect(run.passed, run.log).toBe(true)
      const digest = /::set-output:: plan-digest=([0-9a-f]{64})/.exec(run.log)?.[1]
      expect(run.log.split(`plan digest: ${digest}`)).toHaveLength(3)
      expect(run.log).toContain(`from ${OLDER} to ${VERSION}`)
      keepsSecrets(run)

      const again = await repository.run('deploy', newer)
      expect(again.passed, again.log).toBe(true)
      expect(again.log).toContain('[etcd production deploy/plan]')
      expect(again.log).not.toContain('[etcd production deploy/deploy]')
    }

    /** renovate.yml: a pull request shows the plan in one comment, and its merge does that plan or nothing. */
    const renovate = async (): Promise<void> => {
      let newer = await exampleSettings(lab, HOSTS, OLDER)
      const proposed = (fork = 'octo/cluster'): Promise<ActRun> =>
        repository.run(
          'renovate',
          newer,
          {},
          {
            name: 'pull_request_target',
            payload: { pull_request: { number: 5, head: { sha: 'abc', repo: { full_name: fork } } } },
          },
        )
      const merged = (): Promise<ActRun> =>
        repository.run('renovate', newer, {}, { name: 'push', payload: {} })
      expect((await merged()).log).toContain('No approved plan was found for this commit.')

      expect((await proposed('somebody/cluster')).log).not.toContain('Plan the change')
      for (const version of [OLDER, VERSION]) {
        newer = await exampleSettings(lab, HOSTS, version)
        const run = await proposed()
        expect(run.passed, run.log).toBe(true)
        keepsSecrets(run)
      }
      const [, comment, ...others] = await repository.comments()
      expect(others).toEqual([])
      expect(comment?.body).toMatch(/^## ✅ etcd plan: /)
      expect(comment?.body).toMatch(/<!-- etcd-production-plan:[0-9a-f]{64} -->$/)

      const done = await merged()
      expect(done.passed, done.log).toBe(true)
      keepsSecrets(done)
      // What is on the hosts is another cluster than the one that was planned for.
      newer = await exampleSettings(lab, HOSTS, OLDER)
      const other = await merged()
      expect([other.passed, other.log.includes('expect-plan')]).toEqual([false, true])
    }

    // Each workflow goes on with the cluster and the repository that the one before has left.
    it(
      'deploy, health, upgrade and renovate take one cluster through its life',
      { timeout: 3_600_000 },
      async () => {
        await deployThree()
        await watchHealth()
        await upgrade()
        await renovate()
      },
    )
  },
)
