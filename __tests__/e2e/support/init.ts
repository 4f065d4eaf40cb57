import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { onTestFinished } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'

/** Runs `init` for these hosts. Returns its output, the cluster file, the deploy workflow and the setup steps. */
export const initFor = async (lab: Lab, hosts = '', env: object = {}) => {
  const cwd = await mkdtemp(join(tmpdir(), 'etcd-deploy-init-'))
  onTestFinished(() => rm(cwd, { recursive: true, force: true }))
  const login = [`--ssh-private-key=@${lab.ssh.keyFile}`, `--ssh-known-hosts=@${lab.ssh.knownHostsFile}`]
  const { stdout } = await promisify(execFile)(
    NODE,
    [BUNDLE, 'init', `--hosts=${hosts}`, ...login, '--workflow=etcd.yml', '--keys-dir=keys'],
    { cwd, env: { PATH: process.env['PATH'], HOME: cwd, ...env } },
  )
  const read = (path: string): Promise<string> => readFile(join(cwd, path), 'utf8')
  return {
    stdout,
    file: await read('etcd-clusters.yml'),
    workflow: await read('etcd.yml'),
    steps: await read('keys/setup-main.txt'),
  }
}
