/** Pastes the commands that `init` saves into a shell, with a stub for `gh`. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join, relative } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { assumedState } from '../../src/cluster/request.js'
import { writeNewFiles } from '../../src/init/files.js'
import { parseForSurvey } from '../../src/init/request.js'
import { keyFiles } from '../../src/init/results.js'
import { setupFile } from '../../src/init/setup-steps.js'
import { type Context, textOf, type Workflow } from '../workflows/workflow.js'
import { FOR_BLANK_HOSTS, newRepository } from './setting.js'

const SURVEY = {
  inputs: FOR_BLANK_HOSTS,
  isNewCluster: true,
  desired: assumedState(parseForSurvey(FOR_BLANK_HOSTS, {}).request),
}

const ENVIRONMENTS = ['etcd-eu', 'etcd-eu-read']

const setUp = async (words: readonly string[], server: Context = {}) => {
  const { root, request, init } = newRepository({ '.git/refs/remotes/origin/HEAD': '' })
  const asked = await request('eu', ...words)
  const keys = keyFiles(asked, SURVEY, 'ed25519')
  writeNewFiles(keys)
  const workflows = await init(['eu', ...words])
  const { text } = setupFile(asked, SURVEY, { keys, toCommit: workflows })
  const [bin, github] = [join(asked.home, 'bin'), join(asked.home, 'github')]
  mkdirSync(bin)
  writeFileSync(join(bin, 'gh'), textOf('__tests__/docs/stub-gh.sh'), { mode: 0o755 })
  writeFileSync(join(bin, 'ssh-copy-id'), '#!/bin/sh\n', { mode: 0o755 })
  const PATH = [bin, process.env['PATH']].join(delimiter)
  // Like a terminal, this shell continues after a command has failed.
  const { stderr } = spawnSync('sh', ['-c', text.match(/^ {5}\S.*/gm)!.join('\n')], {
    cwd: root,
    env: { PATH, HOME: asked.home, STUB_GH: github, GH_REPO: 'owner/repo', ...server },
    encoding: 'utf8',
  })
  const setting = (name: string): string | undefined => {
    const path = join(github, '.settings', name)
    return existsSync(path) ? readFileSync(path, 'utf8') : undefined
  }
  const [deploy, plan] = workflows.map(({ path, text }) => ({
    path: relative(root, path),
    ...(parse(text) as Workflow),
  }))
  const secrets = readdirSync(github, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.includes('secrets.'))
    .sort()
  return { text, stderr, setting, secrets, deploy: deploy!, plan: plan! }
}

describe('the setup commands of init without options', () => {
  it('store the secrets in environments that only the default branch can use, whatever its name', async () => {
    const { stderr, setting, secrets } = await setUp([], { STUB_GH_BRANCH: 'master' })
    expect(stderr).toBe('')
    expect(ENVIRONMENTS.map((name) => setting(`${name}.branches`))).toEqual(['master\n', 'master\n'])
    expect(secrets).toEqual([
      'etcd-eu-read/secrets.SSH_PRIVATE_KEY',
      'etcd-eu/secrets.CA_KEY',
      'etcd-eu/secrets.SSH_PRIVATE_KEY',
    ])
  })

  it('store no secret if GitHub cannot restrict the environments', async () => {
    const { secrets, text } = await setUp([], { STUB_GH_PLAN: 'free' })
    expect(secrets).toEqual([])
    expect(text).toContain('GitHub Free')
  })

  it("give a private repository without Enterprise an approval gate, and require the plan's check", async () => {
    const { setting, deploy, plan } = await setUp([], { STUB_GH_PLAN: 'team' })
    expect(deploy.jobs['deploy']!.steps.at(-1)?.with?.['expect-plan']).toContain('pull-request')
    expect(JSON.parse(setting('rulesets') ?? '{}')).toMatchObject({
      enforcement: 'active',
      conditions: { ref_name: { include: ['~DEFAULT_BRANCH'] } },
      rules: [
        {
          type: 'pull_request',
          parameters: {
            required_approving_review_count: 1,
            dismiss_stale_reviews_on_push: true,
            require_last_push_approval: true,
          },
        },
        {
          type: 'required_status_checks',
          parameters: {
            strict_required_status_checks_policy: true,
            required_status_checks: [{ context: plan.jobs['plan']!.name }],
          },
        },
      ],
    })
  })

  it('enable issues, and start the first backup', async () => {
    const { setting } = await setUp([])
    expect([setting('issues'), setting('runs')]).toEqual(['', 'etcd-eu-backup.yml\n'])
  })

  it('add no Actions policy to a private repository', async () => {
    expect((await setUp([])).setting('actions-policies')).toBeUndefined()
  })
})

it.each(['github-review', 'github'])(
  "the setup commands of init --ci %s allow the plan workflow's events in a public repository",
  async (ci) => {
    const { stderr, setting, plan } = await setUp([`--ci=${ci}`], { STUB_GH_PLAN: 'public' })
    expect(stderr).toBe('')
    expect(JSON.parse(setting('actions-policies') ?? '{}')).toMatchObject({
      conditions: { workflow_path: { include: [plan.path] } },
      rules: [
        { parameters: { allowed_events: expect.arrayContaining(Object.keys(plan.on as object)) as unknown } },
      ],
    })
  },
)

describe('the setup commands of init --ci github', () => {
  it('make the user the required reviewer of deploys only', async () => {
    const { setting, secrets } = await setUp(['--ci=github'], { STUB_GH_PLAN: 'enterprise' })
    expect(ENVIRONMENTS.map((name) => setting(`${name}.reviewers`))).toEqual(['1001\n', ''])
    expect(ENVIRONMENTS.map((name) => setting(`${name}.branches`))).toEqual(['main\n', 'main\n'])
    expect(secrets).toHaveLength(3)
  })

  it('store no secret if the repository cannot have required reviewers, so that no merge deploys', async () => {
    const { secrets, stderr } = await setUp(['--ci=github'], { STUB_GH_PLAN: 'team' })
    expect([secrets, stderr]).toEqual([[], expect.stringContaining('billing plan')])
  })
})
