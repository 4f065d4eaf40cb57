import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { textOf } from '../../docs/pages.js'
import { addFiles, commandsOf, firstFile } from '../../docs/quick-start.js'
import { type Context, example, inputsOf, namesUsed, ourSteps } from '../../workflows/workflow.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { passed, shownLog } from '../support/shape.js'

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

beforeAll(async () => {
  lab = await e2eLab()
  await blankHosts(lab)
  root = await mkdtemp(join(tmpdir(), 'quick start-'))
  await Promise.all(HOSTS.map((host) => lab.on(host, NEW_HOST)))
})
afterAll(async () => {
  await Promise.all(HOSTS.map((host) => lab.on(host, AS_BEFORE)))
  await rm(root, { recursive: true, force: true })
})

test('docs/secrets.md and README.md, typed as they stand but for the addresses, end in a healthy cluster', async () => {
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
  const own = (text: string): string =>
    text.replace(/\b192\.168\.1\.(\d)\b/g, (_, host) => lab.hosts[Number(host) - 1]!.address)

  await promisify(execFile)('sh', ['-ec', own(commandsOf('docs/secrets.md'))], {
    cwd: here,
    env: {
      PATH: [bin, process.env['PATH']].join(delimiter),
      HOME: root,
      STUB_GH: github,
      SSH_ASKPASS: join(bin, 'answer'),
      SSH_ASKPASS_REQUIRE: 'force',
    },
  })

  const job = example('deploy').jobs['deploy']!
  const names = namesUsed(job, 'secrets')
  const kept = (name: string): string => join(github, job.environment ?? '', name)
  const context: Context = Object.fromEntries(
    await Promise.all(names.map(async (name) => [name, await readFile(kept(name), 'utf8')] as const)),
  )
  const [step] = ourSteps(job)
  const asked = inputsOf(step!, { ...context, 'needs.plan.outputs.digest': '' })
  const { 'download-base-url': mirror = '', 'archive-sha256': digest = '' } = await lab.inputs(HOSTS, VERSION)
  const result = await run({
    version: VERSION,
    'download-base-url': mirror,
    'archive-sha256': digest,
    ...asked,
    config: addFiles(here, own(firstFile('README.md'))),
  })
  passed(result)
  for (const host of HOSTS) {
    const endpoint = `https://${lab.hosts[host - 1]!.address}:2379`
    expect(result.log, shownLog(result)).toContain(
      `${endpoint} is healthy: successfully committed proposal: took = `,
    )
  }
})
