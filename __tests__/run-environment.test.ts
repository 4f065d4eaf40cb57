import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { githubRunUrl } from '../src/ci/run-url.js'
import { detectEnvironment } from '../src/run-environment.js'

const github = {
  GITHUB_SERVER_URL: 'https://github.com',
  GITHUB_REPOSITORY: 'org/repo',
  GITHUB_RUN_ID: '4242',
  GITHUB_RUN_NUMBER: '7',
  GITHUB_ACTOR: 'octocat',
  RUNNER_TEMP: '/runner/temp',
  RUNNER_TOOL_CACHE: '/runner/tools',
}

describe('detecting the CI environment', () => {
  it('reads the run URL, the actor and the directories on GitHub', () => {
    expect(detectEnvironment('github', { ...github, SSH_AUTH_SOCK: '/agent' })).toEqual({
      runUrl: 'https://github.com/org/repo/actions/runs/4242',
      actor: 'octocat',
      agentSocket: '/agent',
      cacheDir: '/runner/tools/etcd-deploy',
      tempDir: '/runner/temp',
      resultsDir: '/runner/temp',
    })
  })

  it('uses the run number in the run URL on Forgejo', () => {
    const { runUrl } = detectEnvironment('github', {
      ...github,
      FORGEJO_ACTIONS: 'true',
      GITHUB_SERVER_URL: 'https://f.test',
    })
    expect(runUrl).toBe('https://f.test/org/repo/actions/runs/7')
  })

  it.each([
    [undefined, '7', '/actions'],
    [undefined, '4242', '/actions/runs/4242'],
    ['1.25.5', '7', '/actions/runs/7'],
    ['1.26.0', '7', '/actions/runs/4242'],
    ['2.0.0+dev', '7', '/actions/runs/4242'],
  ])(
    'never links to another run on Gitea: version %s with run number %s gives %s',
    (version, number, path) => {
      const env = { ...github, GITEA_ACTIONS: 'true', GITHUB_RUN_NUMBER: number }
      const url = version ? githubRunUrl(env, version) : detectEnvironment('github', env).runUrl
      expect(url).toBe(`https://github.com/org/repo${path}`)
    },
  )

  it('has no run URL if the runner provides none', () => {
    expect(detectEnvironment('github', {}).runUrl).toBe('')
  })

  const elsewhere: readonly [name: string, env: Record<string, string>, runUrl: string, actor: string][] = [
    [
      'GitLab',
      { CI_JOB_URL: 'https://g/1', GITLAB_USER_LOGIN: 'ada', CI_PIPELINE_URL: 'x' },
      'https://g/1',
      'ada',
    ],
    ['Woodpecker', { CI_PIPELINE_URL: 'https://w/1', CI_PIPELINE_AUTHOR: 'bob' }, 'https://w/1', 'bob'],
    ['Drone', { DRONE_BUILD_LINK: 'https://d/1', DRONE_COMMIT_AUTHOR: 'cid' }, 'https://d/1', 'cid'],
    ['Jenkins', { BUILD_URL: 'https://j/1', BUILD_USER_ID: 'dan', USER: 'jenkins' }, 'https://j/1', 'dan'],
    ["a user's shell", { USER: 'eve' }, '', 'eve'],
  ]
  it.each(elsewhere)('reads the run URL and the actor from %s', (_, env, runUrl, actor) => {
    expect(detectEnvironment('command-line', { HOME: '/home/u', ...env })).toEqual({
      runUrl,
      actor,
      agentSocket: undefined,
      cacheDir: '/home/u/.cache/etcd-deploy',
      tempDir: '/home/u/.cache/etcd-deploy/temp',
      resultsDir: env['BUILD_URL'] === undefined ? undefined : process.cwd(),
    })
  })

  it.each([
    ['gitlab', {}, process.cwd()],
    ['woodpecker', {}, process.cwd()],
    ['command-line', { CI: 'true' }, process.cwd()],
    ['command-line', { JENKINS_URL: 'https://j' }, process.cwd()],
    ['command-line', { CI: '' }, undefined],
    ['command-line', { ETCD_DEPLOY_RESULTS_DIR: '/out' }, '/out'],
  ] as const)('on %s with the variables %j, writes results to %s', (system, env, resultsDir) => {
    expect(detectEnvironment(system, { HOME: '/h', ...env }).resultsDir).toBe(resultsDir)
    expect(detectEnvironment(system, { HOME: '/h', ...env }, '/asked').resultsDir).toBe('/asked')
  })

  it('keeps writing results to a directory that has those of an earlier run, because a script may read them', () => {
    const dir = mkdtempSync(join(tmpdir(), 'place-'))
    const resultsOf = (env = {}, asked = '') =>
      detectEnvironment('command-line', { HOME: '/h', ...env }, asked, dir).resultsDir
    try {
      writeFileSync(join(dir, 'etcd-deploy-report-20261124.json'), '{}')
      expect(resultsOf()).toBeUndefined()
      for (const name of ['etcd-deploy.env', 'etcd-deploy-summary.md', 'etcd-deploy-junit.xml']) {
        writeFileSync(join(dir, name), '')
        expect(resultsOf(), name).toBe(dir)
        expect(resultsOf({ ETCD_DEPLOY_RESULTS_DIR: '/out' })).toBe('/out')
        expect(resultsOf({}, '/asked')).toBe('/asked')
        rmSync(join(dir, name))
      }
    } finally {
      rmSync(dir, { recursive: true })
    }
  })

  it('respects XDG_CACHE_HOME and ETCD_DEPLOY_RESULTS_DIR', () => {
    const place = detectEnvironment('gitlab', {
      HOME: '/h',
      XDG_CACHE_HOME: '/cache',
      ETCD_DEPLOY_RESULTS_DIR: '/out',
    })
    expect(place.cacheDir).toBe('/cache/etcd-deploy')
    expect(place.tempDir).toBe('/cache/etcd-deploy/temp')
    expect(place.resultsDir).toBe('/out')
  })
})
