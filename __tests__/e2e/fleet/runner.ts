import { execFile } from 'node:child_process'
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect } from 'vitest'
import { stringify } from 'yaml'
import { type GitHub, startGitHub, TOKEN } from '../../forge/github-server.js'
import { gitIn } from '../../workflows/git.js'
import { OUR_ACTION, pathOf, textOf } from '../../workflows/workflow.js'
import { findTool } from '../support/tools.js'

const ACT = findTool('act')
const FLEET = '.github/workflows/fleet.yml'

/**
 * Stubs for GitHub's own actions: act's artifact server refuses the pinned releases, and a checkout needs
 * GitHub. Each accepts the inputs that our workflows pass, and copies files.
 */
const STAND_INS: Readonly<Record<string, { inputs: readonly string[]; script: string }>> = {
  // act checks out the repository by itself, and calls this only for another repository or commit.
  checkout: {
    inputs: ['path', 'ref', 'fetch-depth'],
    script: `
      if [ "$IN_path" = .etcd-deploy ]; then
        mkdir -p "$IN_path" && cp -R "$HOME/action/." "$IN_path"
      else
        [ "$IN_fetch_depth" = 0 ] || depth=--depth=1
        git clone --quiet $depth --branch "\${IN_ref#refs/heads/}" "file://$HOME/repository" .
      fi`,
  },
  // scripts.test.ts runs the scripts.
  'github-script': { inputs: ['script'], script: 'true' },
  // The path may be a glob pattern.
  'upload-artifact': {
    inputs: ['name', 'path'],
    script: `
      mkdir "$HOME/artifacts/$IN_name"
      [ ! -d "$IN_path" ] || IN_path+=/.
      cp -R $IN_path "$HOME/artifacts/$IN_name"`,
  },
  'download-artifact': {
    inputs: ['pattern', 'path'],
    script: `
      shopt -s nullglob
      for artifact in "$HOME"/artifacts/$IN_pattern; do mkdir -p "$IN_path" && cp -R "$artifact/." "$IN_path"; done`,
  },
}

export interface WorkflowRun {
  readonly passed: boolean
  /** Each line is prefixed with the job that wrote it. */
  readonly log: string
  /**
   * `success` or `failure` for each job that ran, by names such as `wave-1 staging`. act also marks a matrix
   * job as failed if it ends after another one failed.
   */
  readonly jobs: Readonly<Record<string, string>>
  /** What a job has added to the run's page. */
  summaryOf(job: string): string
}

type Secrets = Readonly<Record<string, string>>

/** A user's repository, whose workflows act runs on this machine. */
export interface Repository {
  readonly path: string
  /** The user's home folder, with `artifacts` of the last run. */
  readonly home: string
  write(files: Readonly<Record<string, string>>): Promise<void>
  readonly git: ReturnType<typeof gitIn>
  readonly github: GitHub
  /** Commits the work tree with these files to an existing branch, goes back to main, and returns the SHA. */
  commit(branch: string, files: Readonly<Record<string, string>>): Promise<string>
  /** act knows no environments, so every job gets all of `secrets`. */
  run(workflow: string, event: string, payload: object, secrets: Secrets): Promise<WorkflowRun>
  remove(): Promise<void>
}

/**
 * Declares tests that need act. Without act they are skipped with the reason, except on GitHub, where they
 * fail.
 */
export const describeOnAct = (title: string, tests: () => void): void => {
  const isSkipped = 'missing' in ACT && process.env['GITHUB_ACTIONS'] !== 'true'
  describe.skipIf(isSkipped)('missing' in ACT ? `${title} (skipped: ${ACT.missing})` : title, tests)
}

export const pullRequestEvent = (sha: string, from = 'org/repo'): object => ({
  pull_request: { number: 5, base: { ref: 'main' }, head: { sha, repo: { full_name: from } } },
})

/** act ignores environments, and its schema lacks this key: https://github.com/nektos/act/issues/6086 */
export const withoutDeploymentKey = (workflow: string): string =>
  workflow.replace(/(?:,|\n *) deployment: false/g, '')

/** A line of act's log as JSON. */
interface Logged {
  readonly msg: string
  readonly jobID?: string
  readonly matrix?: { readonly cluster?: string }
  readonly jobResult?: string
  readonly command?: string
  readonly content?: string
}

/** Creates an empty repository. Throws where there is no act. */
export const repositoryOnAct = async (): Promise<Repository> => {
  if (!('path' in ACT)) throw new Error(ACT.missing)
  const act = ACT.path
  const home = await mkdtemp(join(tmpdir(), 'etcd-deploy-fleet-'))
  const path = join(home, 'repository')
  const writeBelow = async (dir: string, files: Readonly<Record<string, string>>): Promise<void> => {
    for (const [name, text] of Object.entries(files)) {
      await mkdir(dirname(join(dir, name)), { recursive: true })
      await writeFile(join(dir, name), text, { mode: 0o600 })
    }
  }
  await writeBelow(home, {
    // Without a settings file of its own act asks which image to use.
    '.actrc': '',
    'action/action.yml': textOf('action.yml'),
    [`action/${FLEET}`]: withoutDeploymentKey(textOf(FLEET)),
    ...Object.fromEntries(Object.keys(STAND_INS).map((name) => [`${name}/action.yml`, standInFor(name)])),
  })
  await cp(process.env['E2E_DIST'] ?? pathOf('dist'), join(home, 'action/dist'), { recursive: true })
  await mkdir(path)
  const git = gitIn(path)
  git('init', '--initial-branch', 'main')
  git('remote', 'add', 'origin', 'https://github.com/org/repo.git')
  git('commit', '--allow-empty', '--message', 'first')
  const github = await startGitHub()
  return {
    path,
    home,
    git,
    github,
    commit: async (branch, files) => {
      git('switch', branch)
      await writeBelow(path, files)
      git('add', '--all')
      git('commit', '--message', 'change')
      git('switch', 'main')
      return git('rev-parse', branch)
    },
    write: (files) => writeBelow(path, files),
    remove: () => {
      github.close()
      return rm(home, { recursive: true, force: true })
    },
    run: async (workflow, event, payload, secrets) => {
      await rm(join(home, 'artifacts'), { recursive: true, force: true })
      await mkdir(join(home, 'artifacts'))
      const text = await readFile(join(path, workflow), 'utf8')
      await writeBelow(home, {
        'workflow.yml': withoutDeploymentKey(text),
        'secrets.yml': stringify({ ...secrets, GITHUB_TOKEN: TOKEN }),
        // Without `ref`, act takes any branch that is at the current commit.
        'event.json': JSON.stringify({
          ref: 'refs/heads/main',
          repository: { default_branch: 'main' },
          ...payload,
        }),
      })
      const texts = textOf(FLEET) + text
      const foreign = new Set(texts.match(/(?<=uses: actions\/)\S+/g))
      const dirs = [
        `${OUR_ACTION}=${join(home, 'action')}`,
        ...[...foreign].map((pin) => `actions/${pin}=${join(home, pin.split('@')[0]!)}`),
      ]
      const argv = [
        event,
        `--workflows=${join(home, 'workflow.yml')}`,
        '--platform=self-hosted=-self-hosted',
        ...dirs.map((dir) => `--local-repository=${dir}`),
        `--secret-file=${join(home, 'secrets.yml')}`,
        `--eventpath=${join(home, 'event.json')}`,
        `--env=GITHUB_API_URL=${github.url}`,
        '--json',
        '--action-offline-mode',
        '--no-cache-server',
        '--container-daemon-socket=-',
      ]
      const env = {
        PATH: process.env['PATH'],
        HOME: home,
        ACT_DISABLE_VERSION_CHECK: '1',
      }
      const run = await new Promise<WorkflowRun>((done) =>
        execFile(act, argv, { cwd: path, env, maxBuffer: 64 << 20 }, (error, stdout, stderr) =>
          done({
            passed: error === null,
            ...readActLog(stdout + stderr),
          }),
        ),
      )
      const keyLines = Object.values(secrets).flatMap((text) => text.split('\n'))
      expect(keyLines.filter((line) => line.length > 40 && run.log.includes(line))).toEqual([])
      return run
    },
  }
}

const standInFor = (name: string): string => {
  const { inputs, script } = STAND_INS[name]!
  const env = Object.fromEntries(
    inputs.map((input) => [`IN_${input.replace('-', '_')}`, `\${{ inputs.${input} }}`]),
  )
  return stringify({
    name,
    description: 'A stand-in',
    inputs: Object.fromEntries(inputs.map((input) => [input, { description: input }])),
    runs: { using: 'composite', steps: [{ shell: 'bash', env, run: script }] },
  })
}

const readActLog = (text: string): Pick<WorkflowRun, 'log' | 'jobs' | 'summaryOf'> => {
  const lines = text.split('\n').map((line) => {
    const logged: Logged = line.startsWith('{') ? (JSON.parse(line) as Logged) : { msg: line }
    return { ...logged, job: [logged.jobID, logged.matrix?.cluster].filter(Boolean).join(' ') }
  })
  const ended = lines.filter(({ jobResult }) => jobResult === 'success' || jobResult === 'failure')
  return {
    log: lines.map(({ job, msg }) => `[${job}] ${msg.trimEnd()}`).join('\n'),
    jobs: Object.fromEntries(ended.map(({ job, jobResult }) => [job, jobResult!])),
    summaryOf: (wanted) =>
      lines
        .flatMap(({ job, command, content }) => (job === wanted && command === 'summary' ? content : []))
        .join(''),
  }
}
