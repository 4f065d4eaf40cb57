import { generateX25519Identity } from 'age-encryption'
import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { readAction } from '../../script/generators/action-tables.js'
import { newRepository } from '../init/setting.js'
import { ACTION_YML, anyHost, ca, client, defaults, problemsIn, sshKey } from '../inputs/setting.js'
import { describedInputs } from './described.js'
import {
  environmentOf,
  type Context,
  example,
  inputsOf,
  isFleetExample,
  type Job,
  namesUsed,
  OUR_ACTION,
  ourSteps,
  pathOf,
  textOf,
  type Workflow,
  workflowsIn,
} from './workflow.js'

const action = readAction(ACTION_YML)
const examples = Object.entries(workflowsIn('docs/examples/')).filter(([path]) => !isFleetExample(path))
const jobs = examples.flatMap(([path, workflow]) =>
  Object.entries(workflow.jobs).map(([id, job]) => [`${path} ${id}`, job, workflow] as const),
)

/** The secrets, variables and inputs that a user of the examples would provide. */
const SET_UP: Context = {
  'vars.ETCD_ENDPOINTS': 'https://192.168.1.1:2379',
  'vars.SNAPSHOT_ENCRYPT_TO': 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p',
  'secrets.SSH_PRIVATE_KEY': sshKey,
  'secrets.HEALTH_SSH_PRIVATE_KEY': sshKey,
  'secrets.CA_KEY': ca.keyPem,
  'secrets.CLIENT_CERT': client.certPem,
  'secrets.CLIENT_KEY': client.keyPem,
  'secrets.SNAPSHOT_IDENTITY': await generateX25519Identity(),
  'inputs.operation': 'restore',
  'inputs.stage': 'all',
  'inputs.restore-from': 'latest',
  'inputs.restore-leases': 'revoke',
  'inputs.confirm': 'cdf818194e3a8c32',
  'steps.restore.outputs.cluster-id': 'cdf818194e3a8c32',
  'inputs.digest': 'a'.repeat(64),
  'needs.plan.outputs.digest': 'a'.repeat(64),
  'steps.approved.outputs.digest': 'a'.repeat(64),
  'github.token': 'ghs_token',
}

const PRODUCTION = describedInputs(pathOf('docs/examples/etcd-clusters.yml'), 'production', (path) =>
  path.endsWith('.pem') ? ca.certPem : anyHost,
)

const PINNED = /^(?:actions|aws-actions|google-github-actions|azure)\/[\w-]+@[0-9a-f]{40}$/

describe('the example workflows', () => {
  it('are exactly the expected files', () => {
    const names =
      'azure backup-and-upload backup-on-host backup defrag deploy-reviewed deploy drill gcs health-without-root health nightly plan-reviewed plan restore s3 two-runs upgrade-staged'.split(
        ' ',
      )
    expect(examples.map(([path]) => path).sort()).toEqual(names.map((name) => `docs/examples/${name}.yml`))
  })

  it.each([
    ['github', 'deploy', 'plan'],
    ['github-review', 'deploy-reviewed', 'plan-reviewed'],
  ])('include what init --ci %s writes', async (ci, deploy, plan) => {
    const files = await newRepository().init(['production', `--ci=${ci}`])
    expect(files.map(({ text }) => text)).toEqual(
      [deploy, plan, 'health', 'backup-on-host'].map((name) => textOf(`docs/examples/${name}.yml`)),
    )
  })

  it('include the backup that init writes for a cluster with a recipient', async () => {
    const files = await newRepository().init(['production'], { 'snapshot-encrypt-to': 'age1' })
    expect(files.at(-1)?.text).toBe(textOf('docs/examples/backup-and-upload.yml'))
  })

  it.each(jobs.filter(([, job]) => environmentOf(job)?.endsWith('-read')))(
    '%s is not recorded as a deployment',
    (_, job) => {
      expect(job.environment).toMatchObject({ deployment: false })
    },
  )

  it.each(jobs)('%s checks out the cluster file first, and repeats none of its inputs', (_, job) => {
    expect(job.steps[0]?.uses).toMatch(/^actions\/checkout@/)
    for (const step of ourSteps(job)) {
      expect(step.with).toHaveProperty('cluster')
      expect(Object.keys(step.with ?? {}).filter((name) => name in PRODUCTION)).toEqual([])
    }
  })

  it.each(jobs)('%s passes only known inputs to the action, including all required ones', (_, job) => {
    const steps = ourSteps(job)
    expect(steps).toHaveLength(job.environment === 'etcd-drill' ? 3 : 1)
    for (const step of steps) {
      expect(Object.keys(action.inputs)).toEqual(expect.arrayContaining(Object.keys(step.with ?? {})))
      const given = inputsOf(step, SET_UP)
      const instead = 'endpoints' in given && { hosts: '' }
      expect(
        problemsIn({ ...defaults, ...PRODUCTION, ...instead, ...given }, { GITHUB_ACTIONS: 'true' }),
      ).toEqual([])
    }
  })

  it.each(jobs)('%s runs on a self-hosted runner', (_, job) => {
    expect(job['runs-on']).toBe('self-hosted')
  })

  it.each(jobs)('%s uses only outputs that exist', (_, job, workflow) => {
    expect(outputsNotThere(job, workflow)).toEqual([])
  })

  it.each(jobs)('%s names each secret and variable after its input', (_, job) => {
    for (const step of ourSteps(job))
      for (const [input, value] of Object.entries(step.with ?? {})) {
        const [, name] = /\$\{\{ (?:secrets|vars)\.(\w+) /.exec(value) ?? []
        if (name !== undefined)
          expect(name.replace(/^(?:ETCD|HEALTH)_/, '')).toBe(input.toUpperCase().replaceAll('-', '_'))
      }
  })

  it.each(examples)(
    '%s lists the additional secrets and variables that it needs in its header',
    (path, workflow) => {
      const head = textOf(path).split('\nname: ')[0]
      for (const name of [...namesUsed(workflow, 'secrets'), ...namesUsed(workflow, 'vars')])
        if (!['secrets.SSH_PRIVATE_KEY', 'secrets.CA_KEY'].includes(name))
          expect(head).toMatch(new RegExp(`\\b${name.split('.')[1]}\\b`))
    },
  )

  it.each(examples)(
    '%s requests only the permissions that it uses, and only official actions pinned by commit',
    (_, workflow) => {
      for (const job of Object.values(workflow.jobs))
        expect(job.permissions ?? workflow.permissions).toEqual(usedBy(job))
      const used = Object.values(workflow.jobs).flatMap((job) => job.steps.flatMap(({ uses }) => uses ?? []))
      expect(used).toContain(OUR_ACTION)
      expect(used.filter((name) => name !== OUR_ACTION && !PINNED.test(name))).toEqual([])
    },
  )

  it.each(jobs)(
    '%s has a timeout, an environment and a concurrency group that does not cancel runs',
    (_, job, workflow) => {
      expect(job['timeout-minutes']).toBeGreaterThan(0)
      expect(environmentOf(job)).toMatch(/^etcd-(?:production|production-read|drill)$/)
      const concurrency = job.concurrency ?? workflow.concurrency
      expect(concurrency).toMatchObject({ 'cancel-in-progress': false })
    },
  )

  it('no job that may wait for approval shares its concurrency group with another workflow', () => {
    const groups = jobs.map(([, job, workflow]) => ({
      job,
      workflow,
      ...(job.concurrency ?? workflow.concurrency),
    }))
    for (const { group, workflow } of groups.filter(({ job }) => job.environment === 'etcd-production'))
      expect(groups.filter((other) => other.group === group && other.workflow !== workflow)).toEqual([])
  })

  it.each([
    ['plan', '', 0],
    ['plan-restore', '', 0],
    ['deploy', '', 1],
    ['restore', ' ', 1],
    ['restore', 'a'.repeat(64), 0],
  ])(
    'the guard step of two-runs.yml requires a digest for changes: %s with the digest "%s" exits with %i',
    (OPERATION, DIGEST, status) => {
      const [, guard] = example('two-runs').jobs['run']!.steps
      expect(spawnSync('bash', ['--norc', '-ec', guard!.run!], { env: { OPERATION, DIGEST } }).status).toBe(
        status,
      )
    },
  )

  it.each(['deploy', 'plan', 'plan-reviewed', 'deploy-reviewed', 'restore'])(
    '%s does not expose the CA key to the job that runs before approval',
    (name) => {
      expect(namesUsed(example(name).jobs['plan'], 'secrets')).toEqual([
        ...(name === 'restore' ? ['secrets.SNAPSHOT_IDENTITY'] : []),
        'secrets.SSH_PRIVATE_KEY',
      ])
    },
  )

  it('the scheduled health check and backup need no root access to a host', () => {
    expect(ourSteps(example('health-without-root').jobs['health']!)[0]?.with).toMatchObject({
      'ssh-user': 'etcd-health',
    })
    expect(namesUsed(example('backup'), 'secrets')).not.toContain('secrets.SSH_PRIVATE_KEY')
  })

  it('the restore drill destroys only a cluster that it has restored to hosts without data', () => {
    const [restore, , destroy] = ourSteps(example('drill').jobs['drill']!)
    expect(restore?.with).not.toHaveProperty('confirm')
    expect(destroy?.if).toBe(`always() && steps.${restore?.id}.outcome == 'success'`)
  })

  it.each(jobs)('%s passes values to its scripts only through environment variables', (_, { steps }) => {
    for (const { run = '' } of steps) expect(run).not.toContain('${{')
  })
})

describe('docs/examples/renovate.json', () => {
  const [manager] = (JSON.parse(textOf('docs/examples/renovate.json')) as RenovateConfig).customManagers

  const found = (text: string) =>
    [...text.matchAll(new RegExp(manager!.matchStrings[0]!, 'g'))].map(
      ({ groups }) => groups?.['currentValue'],
    )

  it('matches etcd-clusters.yml in any directory, and no other file', () => {
    const [pattern = ''] = manager!.managerFilePatterns
    const paths = [
      'etcd-clusters.yml',
      'etcd/etcd-clusters.yml',
      'my-etcd-clusters.yml',
      'etcd-clusters.yml.new',
    ]
    expect(paths.filter((path) => new RegExp(pattern.slice(1, -1)).test(path))).toEqual(paths.slice(0, 2))
  })

  it.each([
    ['a new file', '', []],
    ['defaults', 'defaults:\n  version: 3.5.1 # old\n', ['3.5.1']],
    ['quotes and CRLF', "defaults:\r\n  version: '3.5.1'\r\n", ['3.5.1']],
    ['braces and an anchor', 'defaults: {version: &v "v3.5.1"}\n', ['3.5.1']],
    ['JSON', '{"defaults":{"version":"3.5.1"}}', ['3.5.1']],
    [
      'a file with similarly named keys and flags',
      'defaults:\n  etcd-args: [--a-version=1.2.3]\nx-version: 1.2.3\n',
      [],
    ],
  ])('finds each version after init has written to %s', async (_, text, before) => {
    const { init, read } = newRepository({ 'etcd-clusters.yml': text })
    await init([], { version: '3.6.14' })
    expect(found(read('etcd-clusters.yml'))).toEqual([...before, '3.6.14'])
  })

  it("reads versions from etcd's tags, without the v prefix", () => {
    const { extractVersionTemplate, depNameTemplate } = manager!
    expect(depNameTemplate).toBe('etcd-io/etcd')
    expect(new RegExp(extractVersionTemplate).exec('v3.6.14')?.groups).toEqual({ version: '3.6.14' })
  })
})

interface RenovateConfig {
  readonly customManagers: readonly {
    readonly managerFilePatterns: readonly string[]
    readonly matchStrings: readonly string[]
    readonly depNameTemplate: string
    readonly extractVersionTemplate: string
  }[]
}

/** Returns the permissions that the commands of a job need. */
function usedBy(job: Job): Readonly<Record<string, string>> {
  const commands = JSON.stringify(job.steps)
  return {
    ...(commands.includes('"run-id"') ? { actions: 'read' } : {}),
    ...(/role-to-assume|workload_identity_provider|azure\/login/.test(commands)
      ? { 'id-token': 'write' }
      : {}),
    ...(/"notify":"issue"|POST \S+\/issues/.test(commands) ? { issues: 'write' } : {}),
    ...(commands.includes('actions/checkout') ? { contents: 'read' } : {}),
    ...(/"expect-plan":"[^"]*pull-request/.test(commands) ? { 'pull-requests': 'read' } : {}),
    ...(commands.includes('"notify":"comment"') ? { 'pull-requests': 'write' } : {}),
  }
}

describe('the test helper that finds references to missing outputs', () => {
  const deploy = example('deploy')
  const wrong = (from: string, to: string): readonly string[] => {
    const changed = JSON.parse(JSON.stringify(deploy).replaceAll(from, to)) as Workflow
    return Object.values(changed.jobs).flatMap((job) => outputsNotThere(job, changed))
  }

  it.each([
    ['etcd.outputs.plan-digest', 'etcd.outputs.plan-hash', ['steps.etcd.outputs.plan-hash']],
    ['steps.etcd.outputs.plan-kind', 'steps.plan.outputs.plan-kind', ['steps.plan.outputs.plan-kind']],
    ['needs.plan.outputs.digest', 'needs.plan.outputs.sha', ['needs.plan.outputs.sha']],
    ['"needs":"plan"', '"needs":[]', ['needs.plan.outputs.kind', 'needs.plan.outputs.digest']],
  ])('detects %s misspelled as %s', (from, to, names) => {
    expect(wrong(from, to)).toEqual(names)
  })
})

/** Returns the outputs that a job uses but that none of its steps or needed jobs provides. */
function outputsNotThere(job: Job, workflow: Workflow): readonly string[] {
  const needed = [job.needs ?? []].flat()
  return [
    ...namesUsed(job, 'needs').filter((name) => {
      const [, id = '', , output = ''] = name.split('.')
      return !needed.includes(id) || !(output in (workflow.jobs[id]?.outputs ?? {}))
    }),
    ...namesUsed(job, 'steps').filter((name) => {
      const [, id, kind, output = ''] = name.split('.')
      const step = job.steps.find((candidate) => candidate.id === id)
      if (step && kind === 'outcome') return false
      if (step?.run !== undefined) return kind !== 'outputs' || !step.run.includes(`${output}=`)
      if (step?.uses?.startsWith('actions/github-script@')) return output !== 'result'
      if (step?.uses !== OUR_ACTION) return true
      return kind !== 'outputs' || !(output in action.outputs)
    }),
  ]
}

describe('the standard workflows', () => {
  const STANDARD = ['plan', 'plan-reviewed', 'deploy', 'deploy-reviewed', 'health', 'backup-on-host']

  it.each(STANDARD)('%s.yml has no script of more than five lines', (name) => {
    const scripts = Object.values(example(name).jobs).flatMap(({ steps }) => steps.map(({ run = '' }) => run))
    expect(scripts.filter((script) => script.trimEnd().split('\n').length > 5)).toEqual([])
  })

  it('health.yml has at most 35 lines, including its comments', () => {
    expect(textOf('docs/examples/health.yml').trimEnd().split('\n').length).toBeLessThanOrEqual(35)
  })
})

it.each(examples)('the example workflow %s needs neither gh nor jq', (path) => {
  expect(textOf(path)).not.toMatch(/\b(?:gh|jq)\b/)
})
