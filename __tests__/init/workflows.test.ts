import { spawnSync } from 'node:child_process'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { NewFile } from '../../src/init/files.js'
import { findTool } from '../e2e/support/tools.js'
import { ca, defaults, problemsIn, sshKey } from '../inputs/setting.js'
import { describedInputs } from '../workflows/described.js'
import {
  environmentOf,
  expand,
  holds,
  inputsOf,
  namesUsed,
  ourSteps,
  pathOf,
  type Workflow,
} from '../workflows/workflow.js'
import { newRepository } from './setting.js'

const parsed = (files: readonly NewFile[]) => files.map(({ text }) => parse(text) as Workflow)
const jobsOf = (files: readonly NewFile[]) => parsed(files).flatMap(({ jobs }) => Object.values(jobs))

describe('the workflows that init writes', () => {
  it('give every job its required inputs, and the CA key only to the job that can require approval', async () => {
    const { root, init } = newRepository()
    const jobs = jobsOf(await init(['eu']))
    const looks = ['etcd-eu-read', 'secrets.SSH_PRIVATE_KEY']
    expect(
      jobs.map((job) => [
        ourSteps(job)[0]?.with?.['operation'],
        environmentOf(job),
        ...namesUsed(ourSteps(job), 'secrets'),
      ]),
    ).toEqual([
      ['plan', ...looks],
      ['deploy', 'etcd-eu', 'secrets.SSH_PRIVATE_KEY', 'secrets.CA_KEY'],
      ['plan', ...looks],
      ['health', ...looks],
      ['backup', ...looks],
    ])
    const context = {
      'secrets.SSH_PRIVATE_KEY': sshKey,
      'secrets.CA_KEY': ca.keyPem,
      'needs.plan.outputs.digest': 'a'.repeat(64),
      'github.token': 'ghs_token',
    }
    const described = describedInputs(join(root, 'etcd-clusters.yml'))
    for (const job of jobs)
      expect(
        problemsIn(
          { ...defaults, ...described, ...inputsOf(ourSteps(job)[0]!, context) },
          { GITHUB_ACTIONS: 'true' },
        ),
      ).toEqual([])
  })

  it('pass user-passwords to the plan and deploy jobs only', async () => {
    const jobs = jobsOf(await newRepository().init(['eu'], { 'user-passwords': 'app=secret' }))
    const inputs = jobs.map((job) => ourSteps(job)[0]?.with)
    const secret = '${{ secrets.USER_PASSWORDS }}'
    expect(inputs.map((each) => [each?.['operation'], each?.['user-passwords']])).toEqual([
      ['plan', secret],
      ['deploy', secret],
      ['plan', secret],
      ['health', undefined],
      ['backup', undefined],
    ])
  })

  it('contain only the name of the cluster, and share no name or concurrency group with another cluster', async () => {
    const { init } = newRepository()
    const first = await init(['aaa'])
    const second = await init(['bbb'], { hosts: '10.0.0.1', version: '3.5.33', 'ssh-user': 'ops' })
    expect(second.map(({ text }) => text.replaceAll('bbb', 'aaa'))).toEqual(first.map(({ text }) => text))
    const all = parsed([...first, ...second])
    expect(new Set(all.map(({ name }) => name)).size).toBe(8)
    expect(new Set(all.map(({ concurrency }) => concurrency?.group)).size).toBe(8)
  })

  it('run no code from a pull request, even if the action is in the repository', async () => {
    const [, workflow] = parsed(
      await newRepository().init(['eu', '--ci=github', '--uses=./action', '--config=etcd/all.yml']),
    )
    const job = workflow!.jobs['plan']!
    expect(workflow!.on).toEqual({
      pull_request_target: { branches: ['main'], paths: ['etcd/all.yml', 'etcd/eu/**'] },
    })
    expect(job.if).toBe('github.event.pull_request.head.repo.full_name == github.repository')
    expect(
      job.steps.map((step) => [step.with?.['ref'], step.with?.['path'] ?? step.with?.['config']]),
    ).toEqual([
      ['${{ github.event.repository.default_branch }}', undefined],
      [undefined, undefined],
      [undefined, 'proposed/etcd/all.yml'],
    ])
  })

  it('report the required check in a merge queue, without planning or canceling another entry', async () => {
    const [, workflow] = parsed(await newRepository().init(['eu', '--ci=github-review']))
    const inQueue = (run: string) => (name: string) =>
      ({ 'github.event_name': 'merge_group', 'github.run_id': run })[name] ?? ''
    expect(workflow!.on).toHaveProperty('merge_group')
    expect(holds(workflow!.jobs['plan']!.if, inQueue('1'))).toBe(false)
    const [first, second] = ['1', '2'].map((run) => expand(workflow!.concurrency!.group, inQueue(run)))
    expect(first).not.toBe(second)
  })

  it('contain the command inputs, because a cluster file with commands cannot be planned in a pull request', async () => {
    const { init, read } = newRepository()
    const jobs = jobsOf(await init([], { 'ca-key': '', 'ca-sign-command': 'sign: #1\nagain' }))
    expect(read('etcd-clusters.yml')).not.toContain('ca-sign-command')
    for (const job of jobs) expect(ourSteps(job)[0]?.with?.['ca-sign-command']).toBe('sign: #1\nagain')
    expect(namesUsed(jobs.map(ourSteps), 'secrets')).toEqual(['secrets.SSH_PRIVATE_KEY'])
  })

  it.each([
    ['git@github.com:a/b', 'a/b@v1', ['deployment: false', 'environment:', 'push:', 'notify:']],
    ['git@git.example.org:a/b', 'a/b@v1', ['environment:', 'push:', 'notify:']],
    ['git@git.example.org:a/b', 'https://git.example.org/a/b@v1', ['notify:']],
  ])('use only features that the server of %s with %s supports', async (url, uses, expected) => {
    const files = await newRepository({ '.git/config': `[remote "origin"]\n\turl = ${url}\n` }).init([
      `--uses=${uses}`,
      '--ci=github',
    ])
    const features = ['deployment: false', 'environment:', 'push:', 'notify:']
    expect(features.filter((feature) => files.some(({ text }) => text.includes(feature)))).toEqual(expected)
  })

  it("do not override the cluster file's max-snapshot-age", async () => {
    const [, , health] = await newRepository().init([], { 'max-snapshot-age': '2h' })
    expect(health?.text).not.toContain('max-snapshot-age')
  })

  it('are skipped with --ci none, even if their names are taken', async () => {
    expect(await newRepository({ '.github/workflows/etcd-main.yml': '' }).init(['--ci=none'])).toEqual([])
  })

  it('respect --workflow, --environment and --runs-on', async () => {
    const files = await newRepository().init(['--workflow=kv', '--environment=vault', '--runs-on=a, b'])
    expect(files.map(({ path }) => basename(path))).toEqual([
      'kv.yml',
      'kv-plan.yml',
      'kv-health.yml',
      'kv-backup.yml',
    ])
    expect(jobsOf(files).slice(0, 2)).toMatchObject([
      { environment: { name: 'vault-read' }, 'runs-on': ['a', 'b'] },
      { environment: 'vault', 'runs-on': ['a', 'b'] },
    ])
  })

  it.each([
    ['ref: refs/remotes/origin/trunk\n', ['trunk']],
    ['', ['main', 'master']],
  ])('deploy from the default branch if origin/HEAD is %j', async (head, branches) => {
    const [deploy] = parsed(await newRepository({ '.git/refs/remotes/origin/HEAD': head }).init([]))
    expect(deploy!.on).toMatchObject({ push: { branches } })
  })
})

describe.each([
  ['actionlint', []],
  ['zizmor', ['--quiet', '--offline', '--persona=pedantic', `--config=${pathOf('.github/zizmor.yml')}`]],
])('%s', (name, options) => {
  const tool = findTool(name)

  it.skipIf('missing' in tool)('reports no problems in the workflows that init writes', async () => {
    const { root, init } = newRepository()
    const files = [
      ...(await init(['production', '--ci=github'])),
      ...(await init(['123', '--ci=github-review', '--runs-on=self-hosted, linux', '--config=etcd/all.yml'], {
        'etcd-password': 'secret',
        'ssh-proxy-command': 'nc %h %p',
      })),
    ]
    const words = [...options, ...files.map(({ path }) => path)]
    const { status, stdout, stderr } = spawnSync('path' in tool ? tool.path : name, words, {
      cwd: root,
      encoding: 'utf8',
    })
    expect(status, stdout + stderr).toBe(0)
  })
})
