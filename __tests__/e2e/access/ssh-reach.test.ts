import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, start } from '../../../lab/runner.js'
import { sshAuthority, type SshKeyKind } from '../../ssh/certificates-signed.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { deployTwice, makeToolCache, passed } from '../support/shape.js'
import { SSHD_ANEW } from './sshd.js'

const call = promisify(execFile)
const ca = sshAuthority()

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>
/** Inputs for one member on host 1, whose authorized_keys has only the lab's own key. */
let inputs: Record<string, string>
let tempDir: string

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-reach-'))
  await resetHosts(lab)
  inputs = await lab.inputs([1], VERSION)
  await lab.on(
    1,
    `echo '${ca.publicKey}' >/etc/ssh/user-ca.pub && echo 'TrustedUserCAKeys /etc/ssh/user-ca.pub' >/etc/ssh/sshd_config.d/00-ca.conf && ${SSHD_ANEW}`,
  )
})
afterAll(async () => {
  await lab?.on(1, `rm -f /etc/ssh/sshd_config.d/00-ca.conf /etc/ssh/user-ca.pub; ${SSHD_ANEW}`)
  await cache?.remove()
  await rm(tempDir, { recursive: true, force: true })
})

const addressOf = (host: number): string => lab.hosts[host - 1]?.address ?? ''
const by = (kind: SshKeyKind, more?: readonly string[]) => {
  const { privateKey, certificate } = ca.sign(kind, more)
  return { 'ssh-private-key': privateKey, 'ssh-certificate': certificate }
}
/** Whether an earlier test has left a member on host 1. */
let hasMember = false

/** Checks the health of the member on host 1, which is made first if there is none. */
const health = async (more: Readonly<Record<string, string>>, env: Readonly<Record<string, string>> = {}) => {
  if (!hasMember) passed(await run(inputs, cache.options))
  hasMember = true
  return run({ ...inputs, operation: 'health', ...more }, { env: { ...cache.options.env, ...env } })
}

test('a deploy logs in with an SSH certificate through a proxy command, on a host that the runner cannot reach', async () => {
  const gateway = `ssh -i ${lab.ssh.keyFile} -o UserKnownHostsFile=${lab.ssh.knownHostsFile} -W %h:%p root@${addressOf(4)}`
  await lab.on(1, `ip route add blackhole ${lab.bridge}/32`)
  try {
    await deployTwice({
      lab,
      hosts: [1],
      inputs: { ...inputs, ...by('ed25519'), 'ssh-proxy-command': gateway },
      options: cache.options,
      reset: false,
    })
    hasMember = true
  } finally {
    await lab.on(1, `ip route del blackhole ${lab.bridge}/32`)
  }
  const logins = await lab.on(1, 'journalctl -u ssh -o cat --no-pager | grep "Accepted publickey" | tail -1')
  expect(logins).toMatch(new RegExp(`from ${addressOf(4)} .* ED25519-CERT .*ID a test`))
})

test.each(['rsa', 'ecdsa'] as const)(
  'a run logs in with an SSH certificate for a key of type %s',
  async (kind) => {
    passed(await health(by(kind)))
  },
)

test('a run logs in with an SSH certificate that the agent holds without its plain key', async () => {
  const socket = join(tempDir, 'socket')
  const agent = spawn('ssh-agent', ['-D', '-a', socket], { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    await once(agent.stdout, 'data')
    const { privateKey, certificate, publicKey } = ca.sign('rsa')
    const file = join(tempDir, 'id')
    await writeFile(file, privateKey, { mode: 0o600 })
    await writeFile(`${file}-cert.pub`, certificate)
    await writeFile(`${file}-plain.pub`, publicKey)
    const env = { ...process.env, SSH_AUTH_SOCK: socket }
    await call('ssh-add', ['-q', file], { env })
    await call('ssh-add', ['-q', '-d', `${file}-plain.pub`], { env })
    const { stdout } = await call('ssh-add', ['-l'], { env })
    expect(stdout.trim()).toMatch(/^[^\n]*\(RSA-CERT\)$/)
    passed(await health({ 'ssh-private-key': '' }, { SSH_AUTH_SOCK: socket }))
  } finally {
    agent.kill()
  }
})

test('a run prints the details of an SSH certificate that sshd rejects', async () => {
  const { outputs } = await health(by('ed25519', ['-n', 'ops']))
  for (const fact of [
    'certificate was not accepted',
    '"a test" for ops',
    'CA SHA256:',
    'key without it',
    'signed for root',
  ])
    expect(outputs['failure']).toContain(fact)
})

test('cancelling the run ends a proxy command that hangs', async () => {
  const started = await start(
    { ...inputs, 'ssh-proxy-command': 'echo %h >&2; exec sleep 98765' },
    { ...cache.options, env: { ...cache.options.env, RUNNER_DEBUG: '1' } },
  )
  await started.sees('Connect to 1 host over SSH')
  await expect
    .poll(() =>
      call('pgrep', ['-f', '^sleep 98765']).then(
        () => 'runs',
        () => 'none',
      ),
    )
    .toBe('runs')
  started.signal('SIGINT')
  expect((await started.done).exitCode).not.toBe(0)
  await expect
    .poll(() =>
      call('pgrep', ['-f', '^sleep 98765']).then(
        () => 'runs',
        () => 'none',
      ),
    )
    .toBe('none')
})
