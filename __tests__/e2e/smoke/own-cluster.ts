import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE, run, type RunResult } from '../../../lab/runner.js'
import type { OperationName } from '../../../src/cluster/operations.js'
import { brokenSafety } from '../../invariants/outside.js'
import { describedInputs } from '../../workflows/described.js'
import { outsideClient } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { type ClientTls, askOnce } from '../support/member-gateway.js'
import { expectReadableLog } from '../support/readable-log.js'
import { attend } from '../support/roll-watch.js'
import { shownLog, succeeded } from '../support/shape.js'
import { type Acknowledged, readBack } from '../support/writers.js'
import { changingNothing, HOSTS, publishedBy, type Texts } from './runs.js'

/** On a busy machine a slow member is not down. One that is down refuses connections at once. */
const PATIENCE = { answerMs: 20_000, calm: 2 }

/** The prefix under which the clients of `attend` write. */
const WRITTEN = 'writers/'

/**
 * The directories in which support/ looks for programs and keys, and a key type that is quick to generate.
 */
export const BASE_INPUTS: Texts = {
  'bin-dir': '/opt/kube/bin',
  'ca-dir': '/etc/kubernetes/ssl',
  'certificate-key': 'ecdsa-p256',
}

/** The inputs that choose a release from the lab's mirror. */
export const release = ({ mirror }: Lab, version: string): Texts => ({
  version,
  'download-base-url': mirror.url,
  'archive-sha256': mirror.archives[version]!.sha256,
})

/** Runs `init` without a terminal. Returns its log, and the inputs that it wrote together with the keys. */
const init = async (lab: Lab, dir: string, given: Texts) => {
  const flags = {
    ...given,
    'ssh-private-key': `@${lab.ssh.keyFile}`,
    'ssh-known-hosts': `@${lab.ssh.knownHostsFile}`,
    workflow: 'etcd.yml',
    'keys-dir': 'keys',
  }
  const { stdout, stderr } = await promisify(execFile)(
    NODE,
    [BUNDLE, 'init', ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`)],
    { cwd: dir, env: { PATH: process.env['PATH'], HOME: dir } },
  )
  // As an input, unlike in the cluster file, a recipient needs `snapshot-download` in every run.
  const { 'snapshot-encrypt-to': recipient, ...described } = describedInputs(join(dir, 'etcd-clusters.yml'))
  expect(recipient).toMatch(/^age1/)
  const inputs = {
    ...described,
    // The hosts still trust only the lab's key.
    'ssh-private-key': await readFile(lab.ssh.keyFile, 'utf8'),
    'ca-key': await readFile(join(dir, 'keys/ca-key.pem'), 'utf8'),
  }
  return { log: stdout + stderr, inputs }
}

export type OwnCluster = Awaited<ReturnType<typeof initCluster>>

/** Lets `init` describe a cluster on blank hosts, with its files in `folder`. Nothing is deployed yet. */
export const initCluster = async (blank: Lab, dir: string, given: Texts) => {
  const addresses = HOSTS.map((host) => blank.hosts[host - 1]!.address)
  const made = await init(blank, dir, { ...given, hosts: addresses.join(',') })
  const ca = { ...blank.ca, certFile: join(dir, 'keys/ca.pem'), keyFile: join(dir, 'keys/ca-key.pem') }
  const lab = { ...blank, ca }
  const cluster = describedCluster(lab, dir, made.inputs, await outsideClient(lab))
  cluster.published.push(made.log)
  cluster.operations.add('init')
  return cluster
}

/** Runs the action with `inputs` on three hosts, and checks the cluster from outside as `client`. */
export const describedCluster = (lab: Lab, dir: string, inputs: Texts, client: ClientTls) => {
  const addresses = HOSTS.map((host) => lab.hosts[host - 1]!.address)
  const options = { env: { RUNNER_TOOL_CACHE: join(dir, 'tool-cache') } }
  const published: string[] = []
  const operations = new Set<string>()
  let workflow: Texts = { ...inputs, soak: '0s' }
  let acknowledged: readonly Acknowledged[] = []

  const go = async (operation: OperationName, more: Texts = {}): Promise<RunResult> => {
    const result = await run({ ...workflow, operation, ...more }, options)
    published.push(publishedBy(result))
    expect(result.report, `ended with ${result.signal ?? result.exitCode}\n${shownLog(result)}`).toBeDefined()
    expectReadableLog(result)
    if (result.exitCode === 0) operations.add(reportOf(result).operation)
    return result
  }
  const ask = async <Answer>(host: number, path: string, body: object = {}): Promise<Answer> =>
    (await askOnce(addresses[host - 1]!, client, path, body, PATIENCE.answerMs)) as Answer
  const keysOnAll = (prefix: string) => Promise.all(addresses.map((at) => readBack(at, client, prefix)))
  const expectNoWriteLost = async (): Promise<void> => {
    for (const has of await keysOnAll(WRITTEN))
      expect(acknowledged.filter(({ key, value }) => has.get(key)?.value !== value)).toEqual([])
  }

  return {
    /** With the cluster's CA. */
    lab,
    addresses,
    client,
    options,
    /** What each run so far has published. */
    published,
    /** The operations that have passed so far, as their reports name them. */
    operations,
    go,
    ask,
    keysOnAll,
    /** Checks that every member has every write that was ever acknowledged. */
    expectNoWriteLost,
    name: (host: number): string => `etcd-${addresses[host - 1]}`,
    inputs: (): Texts => workflow,
    /** Changes inputs for all runs to come, as a commit to the workflow would. */
    edit: (more: Texts): void => void (workflow = { ...workflow, ...more }),
    /** Runs an operation that must pass and change nothing. */
    look: (operation: OperationName, more: Texts = {}): Promise<RunResult> =>
      changingNothing(lab, async () => succeeded(await go(operation, more))),
    /** Returns each member's status. */
    statuses: () => Promise.all(HOSTS.map((host) => ask<Status>(host, '/v3/maintenance/status'))),
    /**
     * Does `work` while clients write through `hosts`. No write of the client that fails over may fail, no
     * write may be lost, and no two members may be down at once.
     */
    underWrites: async <T>(work: () => Promise<T>, hosts = HOSTS): Promise<T> => {
      const through = hosts.map((host) => addresses[host - 1]!)
      const { result, ...seen } = await attend({ addresses: through, client }, work, PATIENCE)
      expect([...seen.free.failed, ...brokenSafety(seen)]).toEqual([])
      acknowledged = [...acknowledged, ...[seen.free, ...seen.pinned].flatMap((one) => one.acknowledged)]
      await expectNoWriteLost()
      return result
    },
    /**
     * Checks that every member has the writes up to `revision` and no later ones, which are then given up.
     */
    expectRewoundTo: async (revision: bigint): Promise<void> => {
      const later = acknowledged.filter((write) => write.revision > revision)
      acknowledged = acknowledged.filter((write) => write.revision <= revision)
      expect(Math.min(later.length, acknowledged.length)).toBeGreaterThan(0)
      for (const has of await keysOnAll(WRITTEN))
        expect([...has.values()].filter((write) => write.revision > revision)).toEqual([])
      await expectNoWriteLost()
    },
  }
}

/** The answer of etcd's JSON gateway, in which numbers are decimal texts. */
export interface Status {
  readonly header: { readonly cluster_id: string; readonly member_id: string; readonly revision: string }
  readonly version: string
  readonly leader: string
  readonly raftTerm: string
  readonly dbSize: string
  readonly dbSizeInUse: string
}
