import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { pathOf, textOf, workflowsIn } from './workflow.js'

const { jobs } = workflowsIn('.github/workflows/')['.github/workflows/release.yml']!

let home: string
const at = (...path: string[]): string => join(home, ...path)
const git = (dir: string, line: string): string =>
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...line.split(' ')], {
    cwd: at(dir),
    encoding: 'utf8',
    stdio: 'pipe',
  }).trim()

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'release-'))
  git('.', 'init --bare --initial-branch main remote')
  git('.', 'init --initial-branch main work')
  mkdirSync(at('remote/releases'))
  cpSync(pathOf('.github/workflows/release.yml'), at('work/.github/workflows/release.yml'))
  cpSync(pathOf('script/release'), at('work/script/release'))
  cpSync(pathOf('__tests__/workflows/recording-gh.sh'), at('bin/gh'))
})
afterEach(() => rmSync(home, { recursive: true }))

const CHANGELOG =
  '# Changelog\n\n## Unreleased\n\n## [1.0.1] - 2027-01-04\n\n- Two.\n\n## 1.0.0\n\n- One.\n\n## 1.1.0\n'

/** Pushes a commit with this version to main, and returns its hash. */
const push = (version: string, changelog = CHANGELOG): string => {
  writeFileSync(at('work/package.json'), JSON.stringify({ version }))
  writeFileSync(at('work/CHANGELOG.md'), changelog)
  git('work', 'add --all')
  git('work', 'commit --allow-empty --message change')
  git('work', 'push ../remote main')
  return git('work', 'rev-parse HEAD')
}

/** Runs the commands of a job in a fresh checkout of a commit. */
const runJob = (id: string, commit: string, env: Record<string, string>) => {
  rmSync(at('job'), { recursive: true, force: true })
  git('.', 'clone --no-checkout remote job')
  git('job', `checkout ${commit}`)
  const script = jobs[id]!.steps.flatMap(({ run }) => run ?? []).join('\n')
  const PATH = `${at('bin')}:${process.env['PATH']}`
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', script], {
    cwd: at('job'),
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
    env: { PATH, REMOTE: at('remote'), GITHUB_OUTPUT: at('output'), ...env },
  })
  return { passed: status === 0, log: stdout + stderr }
}

/** Runs the workflow as if its tests had passed. */
const release = (commit: string, env: Record<string, string> = {}) => {
  writeFileSync(at('output'), '')
  const due = runJob('due', commit, env)
  return due.passed && readFileSync(at('output'), 'utf8') !== 'tag=\n' ? runJob('publish', commit, env) : due
}

const tags = (): Record<string, string> =>
  Object.fromEntries(
    git('remote', 'tag --format=%(refname:short)=%(objectname)')
      .split('\n')
      .filter(Boolean)
      .map((line) => line.split('=') as [string, string]),
  )
const notesOf = (tag: string): string => readFileSync(at('remote/releases', tag), 'utf8')

describe('the release workflow', () => {
  it('makes the first release, does nothing for the same version, and moves v1 to a patch', () => {
    const first = push('1.0.0')
    expect(release(first)).toEqual({ passed: true, log: expect.stringContaining('immutability is off') })
    expect([tags(), notesOf('v1.0.0')]).toEqual([{ v1: first, 'v1.0.0': first }, '- One.\n'])

    rmSync(at('remote/calls'))
    for (const commit of [first, push('1.0.0')]) expect(release(commit)).toEqual({ passed: true, log: '' })
    expect(existsSync(at('remote/calls'))).toBe(false)

    const patch = push('1.0.1')
    expect(release(patch, { IMMUTABLE: 'true' })).toEqual({ passed: true, log: '' })
    expect(release(first).passed).toBe(true)
    expect([tags(), notesOf('v1.0.1')]).toEqual([{ v1: patch, 'v1.0.0': first, 'v1.0.1': patch }, '- Two.\n'])
  })

  it('resumes a run that failed after creating the release', () => {
    const commit = push('1.0.0')
    expect([release(commit, { GH_FAILS: 'api' }).passed, tags()]).toEqual([false, { 'v1.0.0': commit }])
    expect([release(commit).passed, tags()]).toEqual([true, { v1: commit, 'v1.0.0': commit }])
  })

  it('explains a rejected release only if a workflow changed on main, and then releases the newer commit', () => {
    const refused = { GH_FAILS: 'release create' }
    const tested = push('1.0.0')
    push('1.0.0')
    expect(release(tested, refused)).toEqual({ passed: false, log: '' })

    writeFileSync(at('work/.github/workflows/new.yml'), '')
    const newer = push('1.0.0')
    const log = expect.stringMatching(/^::error::v1\.0\.0 was not released: \.github\/workflows changed/)
    expect([release(tested, refused), tags()]).toEqual([{ passed: false, log }, {}])
    expect([release(newer).passed, tags()]).toEqual([true, { v1: newer, 'v1.0.0': newer }])
  })

  it('never moves v1 back to an older version', () => {
    const [older, newer] = [push('1.0.0'), push('1.0.1')]
    for (const commit of [newer, older]) expect(release(commit).passed).toBe(true)
    expect(tags()).toEqual({ v1: newer, 'v1.0.0': older, 'v1.0.1': newer })
  })

  it.each(['1.1.0', '1.2.0'])('fails before the tests if the changelog has no entry for %s', (version) => {
    const log = `CHANGELOG.md says nothing about ${version}: write what changed below "## ${version}"\n`
    expect([release(push(version)), tags()]).toEqual([{ passed: false, log }, {}])
  })

  it('does not release a pre-release version', () =>
    expect([release(push('2.0.0-rc.1')), tags()]).toEqual([{ passed: true, log: '' }, {}]))

  it('can release the current version of this project', () => {
    const { version } = JSON.parse(textOf('package.json')) as { version: string }
    const commit = push(version, textOf('CHANGELOG.md'))
    expect([release(commit).passed, tags()]).toEqual([true, { v1: commit, [`v${version}`]: commit }])
  })

  it('publishes after the tests, and does not wait for the benchmark', () =>
    expect(jobs).toMatchObject({
      test: { needs: 'due', if: "needs.due.outputs.tag != ''" },
      bench: { 'continue-on-error': true },
      publish: { needs: 'test' },
    }))
})
