import { execFile } from 'node:child_process'
import { copyFile, mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE, run } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { shownLog } from '../support/shape.js'
import { SSHD_ANEW } from './sshd.js'

const call = promisify(execFile)

/** The algorithms of sshd under the FIPS policy of RHEL 8 and 9. */
const FIPS = [
  'KexAlgorithms ecdh-sha2-nistp256,ecdh-sha2-nistp384,diffie-hellman-group14-sha256',
  'Ciphers aes256-gcm@openssh.com,aes256-ctr,aes128-gcm@openssh.com,aes128-ctr',
  'MACs hmac-sha2-256-etm@openssh.com,hmac-sha2-512-etm@openssh.com,hmac-sha2-256,hmac-sha2-512',
  'HostKeyAlgorithms ecdsa-sha2-nistp256,rsa-sha2-256,rsa-sha2-512',
  'PubkeyAcceptedAlgorithms ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,rsa-sha2-256,rsa-sha2-512',
]

let lab: Lab
let home: string
let knownHosts: string
const addressOf = (host: number): string => lab.hosts[host - 1]!.address

beforeAll(async () => {
  lab = await e2eLab()
  home = await mkdtemp(join(tmpdir(), 'etcd-deploy-fips-'))
  await resetHosts(lab, [1, 2])
  await lab.on(1, `echo '${FIPS.join('\n')}' >/etc/ssh/sshd_config.d/00-fips.conf && ${SSHD_ANEW}`)
  knownHosts = (await call('ssh-keyscan', ['-T', '30', addressOf(1), addressOf(2)])).stdout
})
afterAll(async () => {
  await resetHosts(lab, [1, 2])
  await lab.on(1, SSHD_ANEW)
  await rm(home, { recursive: true })
})

const plan = async (host: number, more: Readonly<Record<string, string>> = {}) =>
  run({ ...(await lab.inputs([host], VERSION)), operation: 'plan', 'ssh-known-hosts': knownHosts, ...more })

test('the login error explains that a FIPS host may forbid an Ed25519 key even though it is in authorized_keys', async () => {
  const { failure } = (await plan(1)).outputs
  expect(failure).toContain('no Ed25519 host key, so it may forbid that type')
  expect(failure).toContain('ssh-keygen -t ecdsa')
})

test.each([
  [1, 'ecdsa-sha2-nistp256', 'the $keys of "100%d"'],
  [2, 'ssh-ed25519', "o'brien's 100%d"],
])(
  'the commands that init prints authorize its new key on host %i (type %s, directory %s)',
  async (host, type, name) => {
    const keys = join(home, name)
    const ownKey = join(home, `own ${host}%d`)
    const cwd = join(home, `repository-${host}`)
    await mkdir(join(cwd, '.git'), { recursive: true })
    await copyFile(join(dirname(lab.ssh.keyFile), 'id_rsa'), ownKey)
    const options = { cwd, env: { PATH: process.env['PATH'], HOME: home } }
    const flags = {
      hosts: addressOf(host),
      'keys-dir': keys,
      'ssh-private-key': `@../own ${host}%d`,
      'ssh-known-hosts': knownHosts,
    }
    const words = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    await call(NODE, [BUNDLE, 'init', ...words], options)
    const steps = await readFile(join(keys, 'setup-main.txt'), 'utf8')
    await call('sh', ['-ec', steps.match(/^ {5}(?!.*\bgh )\S.*/gm)!.join('\n')], options)
    expect(await readFile(join(keys, 'etcd-deploy.pub'), 'utf8')).toMatch(new RegExp(`^${type} `))
    const result = await plan(host, { 'ssh-private-key': await readFile(join(keys, 'etcd-deploy'), 'utf8') })
    expect(result.exitCode, shownLog(result)).toBe(0)
  },
)
