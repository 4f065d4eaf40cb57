/** A GitLab project, whose pipelines gitlab-ci-local runs in this machine's shell instead of the image. */
import { execFile, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { stringify } from 'yaml'
import { nodeBinary } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'
import { gitIn } from '../../workflows/git.js'
import { pathOf, textOf } from '../../workflows/workflow.js'

/** The image has this version of Node, and gitlab-ci-local does not start on Node 20. */
const NODE = nodeBinary(26)
const PROGRAM = pathOf('script/gitlab/node_modules/gitlab-ci-local/dist/index.js')
const SERVER = '127.0.0.1'

/** The reason why no pipeline can run on this machine, if there is one. */
export const whyNoGitLab = (): string | undefined =>
  [NODE, PROGRAM].every(existsSync) && spawnSync('rsync', ['--version']).status === 0
    ? undefined
    : 'gitlab-ci-local, rsync or Node 26 is missing: run script/test --full gitlab on x86-64'

type Texts = Readonly<Record<string, string>>

/** CI/CD variables of type File. Each has a value for each environment scope, where `*` matches all. */
export type FileVariables = Readonly<Record<string, Texts>>

export interface Pipeline {
  readonly passed: boolean
  readonly log: string
  /** `PASS` or `FAIL` for each job that ran. */
  readonly jobs: Texts
}

const writeBelow = async (directory: string, files: Texts): Promise<void> => {
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(directory, name)), { recursive: true })
    await writeFile(join(directory, name), text, { mode: 0o700 })
  }
}

export const createProject = async (files: Texts) => {
  const home = await mkdtemp(join(tmpdir(), 'etcd-deploy-gitlab-'))
  onTestFinished(() => rm(home, { recursive: true }))
  const root = join(home, 'project')
  await writeBelow(home, { 'bin/etcd-deploy': `#!/bin/sh\nexec node '${BUNDLE}' "$@"\n` })
  await symlink(NODE, join(home, 'bin/node'))
  await writeBelow(root, files)
  const git = gitIn(root)
  git('init', '--initial-branch', 'main')
  git('remote', 'add', 'origin', `https://${SERVER}/infra/clusters.git`)
  git('symbolic-ref', 'refs/remotes/origin/HEAD', 'refs/remotes/origin/main')

  /** Commits the work tree with these files to a branch, which starts at the current commit. */
  const commit = async (branch: string, changed: Texts = {}): Promise<void> => {
    git('checkout', '-B', branch)
    await writeBelow(root, changed)
    git('add', '--', ...Object.keys({ ...files, ...changed }))
    git('commit', '--allow-empty', '--message', 'change')
  }
  await commit('main')

  /** Runs the pipeline of the last commit, without the artifacts of earlier pipelines. */
  const run = async (variables: FileVariables, ...options: readonly string[]): Promise<Pipeline> => {
    git('clean', '-ffdx')
    // gitlab-ci-local downloads a component only if this cache lacks it.
    const component = 'templates/etcd-deploy.yml'
    await writeBelow(root, {
      [`.gitlab-ci-local/includes/${SERVER}/infra/etcd-deploy/v1/${component}`]: textOf(component),
    })
    const global = Object.entries(variables).map(
      ([name, values]) => [name, { type: 'file', values }] as const,
    )
    await writeBelow(home, {
      '.gitlab-ci-local/variables.yml': stringify({ global: Object.fromEntries(global) }),
    })
    const args = [PROGRAM, '--force-shell-executor', '--no-color', '--variable=GITLAB_CI=true', ...options]
    // This release has no update check, and git may not use the network.
    const env = { PATH: `${home}/bin:${process.env['PATH']}`, HOME: home, GIT_ALLOW_PROTOCOL: 'file' }
    const { passed, log } = await new Promise<Omit<Pipeline, 'jobs'>>((done) =>
      execFile(NODE, args, { cwd: root, env, maxBuffer: 64 << 20 }, (error, stdout, stderr) =>
        done({ passed: error === null, log: `${stdout}\n${stderr}` }),
      ),
    )
    const secretLines = Object.values(variables).flatMap((values) =>
      Object.values(values).join('\n').split('\n'),
    )
    expect(secretLines.filter((line) => line.length > 40 && log.includes(line))).toEqual([])
    const results = [...log.matchAll(/^ (PASS|FAIL) +(.+?) *$/gm)].map(
      ([, result, job]) => [job!, result!] as const,
    )
    return { passed, log, jobs: Object.fromEntries(results) }
  }
  return { commit, run }
}
