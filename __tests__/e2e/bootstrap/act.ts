import { execFile, spawnSync } from 'node:child_process'
import { chmod, copyFile, cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { example, OUR_ACTION, pathOf } from '../../workflows/workflow.js'
import { clustersText, type ExampleSettings } from '../support/example-settings.js'
import { findTool } from '../support/tools.js'

/** nektos/act, where this machine has it; else why not. */
export const ACT = findTool('act')

export interface ActRun {
  readonly passed: boolean
  readonly log: string
}

/** A repository that holds the examples and has these settings, on a runner that is not ours. */
export interface ActRepository {
  /** Runs a workflow as it is in docs/examples/; by hand with these inputs, or for an event. */
  run(
    name: string,
    settings: ExampleSettings,
    inputs?: Readonly<Record<string, string>>,
    event?: { readonly name: string; readonly payload: object },
  ): Promise<ActRun>
  /** The comments on the pull request 5, by whom they are. */
  comments(): Promise<readonly { readonly user: { readonly login: string }; readonly body: string }[]>
  /** What was asked of `gh` since the last time: `issue create`. */
  ghCalls(): Promise<readonly string[]>
  /** What the one issue says last. */
  issueText(): Promise<string>
  remove(): Promise<void>
}

/**
 * act in host mode: steps run on this machine, with its Node. Secrets reach it in a file that only root reads. The action comes
 * from a folder that stands for the repository your-org/etcd-deploy. act checks out the commit of a
 * run by itself; a pull request's files, which are the same here, are copied by a stand-in.
 */
export const actRepository = async (): Promise<ActRepository> => {
  if (!('path' in ACT)) throw new Error(ACT.missing)
  const { path } = ACT
  const home = await mkdtemp(join(tmpdir(), 'etcd-deploy-act-'))
  const at = (...names: readonly string[]): string => join(home, ...names)
  for (const folder of ['bin', 'action', 'checkout', 'repository/.github/workflows'])
    await mkdir(at(folder), { recursive: true })
  await cp(process.env['E2E_DIST'] ?? pathOf('dist'), at('action/dist'), { recursive: true })
  await copyFile(pathOf('action.yml'), at('action/action.yml'))
  const copy = `mkdir -p proposed && cp '${at('repository/etcd-clusters.yml')}' proposed/`
  const standIn = { name: 'checkout', runs: { using: 'composite', steps: [{ shell: 'sh', run: copy }] } }
  await writeFile(at('checkout/action.yml'), stringify(standIn))
  // Without a settings file of its own act asks which image to use.
  await writeFile(at('.actrc'), '')
  await writeFile(at('issues'), '')
  await writeFile(at('calls'), '')
  // Anybody may write there, and may quote the mark of the plan.
  const stranger = {
    id: 1,
    user: { login: 'octocat' },
    body: `<!-- etcd-production-plan:${'a'.repeat(64)} -->`,
  }
  await writeFile(at('comments.json'), JSON.stringify([stranger]))
  await copyFile(pathOf('__tests__/e2e/bootstrap/stub-gh.sh'), at('bin/gh'))
  await chmod(at('bin/gh'), 0o755)
  for (const command of [
    'init --quiet',
    'remote add origin https://github.com/octo/cluster.git',
    'commit --quiet --allow-empty --message examples',
  ])
    spawnSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...command.split(' ')], {
      cwd: at('repository'),
    })
  return {
    run: async (name, settings, inputs = {}, event = { name: 'workflow_dispatch', payload: { inputs } }) => {
      await writeFile(at('repository/etcd-clusters.yml'), clustersText(settings))
      await copyFile(pathOf(`docs/examples/${name}.yml`), at(`repository/.github/workflows/${name}.yml`))
      await writeFile(at('secrets.yml'), stringify({ ...settings.secrets, GITHUB_TOKEN: 'a token' }), {
        mode: 0o600,
      })
      await writeFile(at('vars.yml'), stringify(settings.vars))
      await writeFile(at('event.json'), JSON.stringify(event.payload))
      const argv = [
        event.name,
        '--workflows',
        `.github/workflows/${name}.yml`,
        '--platform',
        'self-hosted=-self-hosted',
        '--local-repository',
        `${OUR_ACTION}=${at('action')}`,
        '--local-repository',
        `${example('plan').jobs['plan']!.steps[0]!.uses}=${at('checkout')}`,
        '--secret-file',
        at('secrets.yml'),
        '--var-file',
        at('vars.yml'),
        '--eventpath',
        at('event.json'),
        '--action-offline-mode',
        '--no-cache-server',
      ]
      const env = {
        PATH: `${at('bin')}:${process.env['PATH'] ?? ''}`,
        HOME: home,
        STUB_GH: home,
        ACT_DISABLE_VERSION_CHECK: '1',
      }
      return new Promise((done) =>
        execFile(path, argv, { cwd: at('repository'), env, maxBuffer: 64 << 20 }, (error, stdout, stderr) =>
          done({ passed: error === null, log: stdout + stderr }),
        ),
      )
    },
    ghCalls: async () => {
      const calls = (await readFile(at('calls'), 'utf8')).split('\n').filter((line) => line !== '')
      await writeFile(at('calls'), '')
      return calls
    },
    comments: async () =>
      JSON.parse(await readFile(at('comments.json'), 'utf8')) as Awaited<
        ReturnType<ActRepository['comments']>
      >,
    issueText: () => readFile(at('issue-7'), 'utf8'),
    remove: () => rm(home, { recursive: true, force: true }),
  }
}
