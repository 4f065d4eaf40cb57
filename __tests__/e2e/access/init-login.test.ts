/** `init` and the commands after it, for a user whose ~/.ssh/config has aliases with their own keys. */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'

test('init, its setup steps and later commands use the keys that ~/.ssh/config has for a host and its bastion', async () => {
  const lab = await e2eLab()
  await resetHosts(lab, [1])
  const home = mkdtempSync(join(tmpdir(), 'etcd-deploy-init-'))
  onTestFinished(async () => {
    await lab.on(1, 'sed -i "/ etcd-deploy$/d" /root/.ssh/authorized_keys')
    rmSync(home, { recursive: true })
  })
  const env = { PATH: [join(home, 'bin'), process.env['PATH']].join(delimiter), HOME: home }
  const sh = async (script: string): Promise<string> =>
    (await promisify(execFile)('sh', ['-ec', script], { cwd: home, env })).stdout
  const [host, bastion] = lab.hosts.map(({ address }) => address)
  // ssh reads the home directory from the user database, and ignores HOME.
  await sh(`mkdir .ssh bin; git init -q repository; echo '*.pem' >repository/.gitignore
    printf '#!/bin/sh\\nexec %s -F %s "$@"\\n' "$(command -v ssh)" ~/.ssh/config >bin/ssh; chmod +x bin/ssh
    ssh-keygen -q -t ed25519 -N '' -f .ssh/bastion; cp ${lab.ssh.keyFile} .ssh/member
    printf '%s\\n' 'UserKnownHostsFile ${lab.ssh.knownHostsFile}' 'BatchMode yes' \\
      'Host bastion' 'HostName ${bastion}' 'User hop' 'IdentityFile ${home}/.ssh/bastion' \\
      'Host db' 'HostName ${host}' 'User root' 'IdentityFile ${home}/.ssh/member' 'ProxyJump bastion' >.ssh/config`)
  await lab.command('user', '2', 'hop')
  await lab.on(2, `echo '${readFileSync(join(home, '.ssh/bastion.pub'), 'utf8')}' >~hop/.ssh/authorized_keys`)
  const cli = (words: string): Promise<string> => sh(`cd repository; ${NODE} ${BUNDLE} ${words}`)
  const inputs = await lab.inputs([1], VERSION)
  const release = ['version', 'download-base-url', 'archive-sha256'].map(
    (name) => `--${name}=${inputs[name]}`,
  )

  const printed = await cli(`init --hosts db --keys-dir ~/keys ${release.join(' ')}`)
  expect(printed).toMatch(/Git ignores.*\n {2}git add --force main\/ca\.pem\n/)
  expect(await cli('plan')).toContain('plan digest: ')

  const steps = readFileSync(join(home, 'keys/setup-main.txt'), 'utf8')
  await sh(steps.match(/^ {5}(?!.*\bgh )\S.*/gm)!.join('\n'))
  expect(await cli('plan --ssh-private-key @../keys/etcd-deploy')).toContain('plan digest: ')
})
