import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { textOf } from '../../docs/pages.js'
import { addFiles, commandsOf, firstFile, setupCommandsOf, workflowsOn } from '../../docs/quick-start.js'
import { type Context, example, inputsOf, type Job, ourSteps } from '../../workflows/workflow.js'
import { blankHosts, e2eLab, LATEST, VERSION } from '../support/lab.js'
import { passed, shownLog } from '../support/shape.js'
import { type JobResult, runJob, secretsOf } from '../support/workflow-job.js'

const HOSTS = [1, 2, 3]
const PASSWORD = 'typed once'
/** Root may log in by password, as on hosts that somebody has just installed. */
const NEW_HOST =
  `echo 'root:${PASSWORD}' | chpasswd; ` +
  "printf 'PermitRootLogin yes\\nPasswordAuthentication yes\\n' >/etc/ssh/sshd_config.d/00-new.conf; systemctl reload ssh"
const AS_BEFORE =
  'rm /etc/ssh/sshd_config.d/00-new.conf; passwd -q -l root; sed -i "/ etcd-deploy$/d" /root/.ssh/authorized_keys; systemctl reload ssh'

let lab: Lab
let root: string

beforeEach(async () => {
  lab = await e2eLab()
  await blankHosts(lab)
  root = await mkdtemp(join(tmpdir(), 'quick start-'))
  await Promise.all(HOSTS.map((host) => lab.on(host, NEW_HOST)))
})
afterEach(async () => {
  await Promise.all(HOSTS.map((host) => lab.on(host, AS_BEFORE)))
  await rm(root, { recursive: true, force: true })
})

const own = (text: string): string =>
  text.replace(/\b192\.168\.1\.(\d)\b/g, (_, host) => lab.hosts[Number(host) - 1]!.address)

/** Runs a page's commands in an empty directory. Returns that directory and the one with the stored secrets. */
const paste = async (commands: string): Promise<{ here: string; github: string }> => {
  const [here, bin, github] = ['here', 'bin', 'github'].map((name) => join(root, name)) as [
    string,
    string,
    string,
  ]
  for (const folder of [here, bin, github]) await mkdir(folder)
  const program = (name: string, text: string) => writeFile(join(bin, name), text, { mode: 0o755 })
  await program('gh', textOf('__tests__/docs/stub-gh.sh'))
  // Whoever runs the tests keeps the known hosts that they have. Unquoted, ssh takes a path with a blank for two.
  await program('ssh', `#!/bin/sh\nexec /usr/bin/ssh -o 'UserKnownHostsFile="${root}/known_hosts"' "$@"\n`)
  await program('answer', `#!/bin/sh\ncase $1 in *'(yes/no'*) echo yes ;; *) echo '${PASSWORD}' ;; esac\n`)
  await promisify(execFile)('sh', ['-ec', own(commands)], {
    cwd: here,
    env: {
      PATH: [bin, process.env['PATH']].join(delimiter),
      HOME: root,
      STUB_GH: github,
      SSH_ASKPASS: join(bin, 'answer'),
      SSH_ASKPASS_REQUIRE: 'force',
    },
  })
  return { here, github }
}

test('docs/secrets.md: the manual setup ends in a healthy cluster', async () => {
  const { here, github } = await paste(commandsOf('docs/secrets.md'))
  const { 'download-base-url': mirror = '', 'archive-sha256': digest = '' } = await lab.inputs(HOSTS, VERSION)
  const config = addFiles(here, own(firstFile('docs/secrets.md')))
  const runStep = (id: string, context: Context = {}): Promise<RunResult> => {
    const job = example('deploy').jobs[id]!
    const asked = inputsOf(ourSteps(job)[0]!, { ...secretsOf(job, github), ...context })
    return run({ version: VERSION, 'download-base-url': mirror, 'archive-sha256': digest, ...asked, config })
  }
  const plan = await runStep('plan')
  const result = await runStep('deploy', { 'needs.plan.outputs.digest': plan.outputs['plan-digest']! })
  passed(result)
  for (const host of HOSTS) {
    const endpoint = `https://${lab.hosts[host - 1]!.address}:2379`
    expect(result.log, shownLog(result)).toContain(
      `${endpoint} is healthy: successfully committed proposal: took = `,
    )
  }
})

test('README.md: the setup and the three workflows deploy, check and upgrade a cluster', async ({ skip }) => {
  const [, recommended, newer] = LATEST
  const { url, archives } = lab.mirror
  skip(!archives[recommended] || !archives[newer], `the lab's mirror lacks ${recommended} or ${newer}`)
  const { github } = await paste(setupCommandsOf('README.md'))
  // The lab cannot reach GitHub's releases. No other input is added to the workflows.
  const mirror = {
    'download-base-url': url,
    'archive-sha256': [recommended, newer]
      .map((version) => `${version} ${archives[version]!.sha256}`)
      .join('\n'),
  }
  const jobs = new Map<string, Job>(
    workflowsOn('README.md').flatMap((workflow) => Object.entries(workflow.jobs)),
  )
  const start = (id: string, context: Context = {}): Promise<JobResult> =>
    runJob(
      jobs.get(id)!,
      { ...secretsOf(jobs.get(id)!, github), 'inputs.version': newer, ...context },
      mirror,
    )
  const latencies = Object.fromEntries(
    HOSTS.map((host) => [own(`https://192.168.1.${host}:2379`), expect.any(Number) as unknown]),
  )

  for (const id of ['deploy', 'health']) {
    const job = await start(id)
    passed(job.action!)
    expect(job.action!.outputs['version']).toBe(recommended)
    expect(JSON.parse(job.stdout)).toEqual(latencies)
  }

  const plan = await start('plan')
  expect(plan.action!.outputs).toMatchObject({ failure: '', changed: 'false', 'plan-kind': 'change' })
  const approve = (digest: string): Promise<JobResult> =>
    start('upgrade', { 'needs.plan.outputs.digest': digest })
  for (const unapproved of ['', '0'.repeat(64)]) {
    const refused = await approve(unapproved)
    expect(refused).toMatchObject({ failed: true, action: { outputs: { changed: 'false' } } })
    expect(refused.action!.outputs['failure']).toContain('expect-plan')
  }
  const upgrade = await approve(plan.outputs['digest']!)
  passed(upgrade.action!)
  expect(upgrade.action!.outputs['version']).toBe(newer)

  const again = await start('deploy')
  expect(again.action!.outputs).toMatchObject({ failure: '', changed: 'false', version: newer })
})
