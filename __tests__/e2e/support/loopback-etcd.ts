/** Runs a real etcd on loopback, for tests that need no hosts. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { fetchBinaries } from '../../../lab/lab.js'
import type { EtcdLogin } from '../../../src/cluster/auth/access.js'
import type { RunEtcdctl } from '../../../src/etcd/api/etcdctl.js'
import { localEtcdctl } from '../../../src/run/runner-tools.js'

/** Returns a directory that is removed after the test. */
export const workingDirectory = async () => {
  const directory = await mkdtemp(join(tmpdir(), 'etcd-deploy-loopback-'))
  onTestFinished(() => rm(directory, { recursive: true }))
  return directory
}

/**
 * Starts etcd on a port that the kernel chooses, and waits until it serves. `flags` override the defaults.
 * The process is killed after the test.
 */
export const loopbackEtcd = async (version: string, flags: readonly string[] = [], cwd?: string) => {
  const binaries = fetchBinaries(version)
  const urls = ['listen-client', 'advertise-client', 'listen-peer'].map(
    (name) => `--${name}-urls=http://127.0.0.1:0`,
  )
  const args = ['--logger=zap', '--enable-grpc-gateway=false', ...urls, ...flags]
  const etcd = spawn(join(binaries, 'etcd'), args, { cwd: cwd ?? (await workingDirectory()) })
  const closed = once(etcd, 'close')
  const kill = async () => {
    etcd.kill('SIGKILL')
    await closed
  }
  onTestFinished(kill)
  let log = ''
  etcd.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()))
  const address = () => /serving client traffic.*"address":"([^"]+)"/.exec(log)?.[1]
  await expect.poll(address, { timeout: 60_000 }).toBeDefined()
  return { binaries, endpoint: `http://${address()}`, kill }
}

/** Runs the etcdctl in `binaries` as a run with `endpoints` does. */
export const loopbackEtcdctl =
  (binaries: string, login?: EtcdLogin): RunEtcdctl =>
  (argv, ...others) =>
    localEtcdctl(login)(argv.with(0, join(binaries, 'etcdctl')), ...others)
