/** etcd's own binaries on the runner, for the operations that are given `endpoints` and log in to no host. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { EtcdLogin } from '../cluster/auth/access.js'
import type { Bytes } from '../cluster/keys/keys.js'
import type { MemberPems } from '../cluster/paths.js'
import type { RunEtcdctl } from '../etcd/api/etcdctl.js'
import { RECOMMENDED_VERSION, archOfMachine } from '../etcd/releases/release.js'
import { snapshotTool } from '../etcd/storage/data.js'
import { Failure } from '../failure.js'
import { withClientFiles } from '../host/as-member.js'
import { digestPrefix } from '../host/etcdctl.js'
import { keySampleCommand, parseKeySample } from '../host/key-sample.js'
import { etcdLoginOf } from '../inputs/etcd-login.js'
import { type TokenClient, tokenClient } from '../observe/token-client.js'
import {
  attachLocalEtcdctl,
  etcdctlFromArchive,
  type EtcdTool,
  programOnPath,
  requireTools,
  runLocalEtcdctl,
  whyToolUnusable,
} from '../runner/etcdctl.js'
import { withSecretFile } from '../runner/files.js'
import { visibleLine } from '../text.js'
import { endpointTls } from './certificates/client-tls.js'
import { recordCertificateExpiry, warnOfClientCertificate } from './certificates/expiry.js'
import { certificateAtEndpoint } from './certificates/served.js'
import { CERTIFICATE_DIR_PREFIX } from './ending/clean-up.js'
import { obtainRelease } from './release-archive.js'
import type { Run } from './run.js'

export interface RunnerTools {
  /** Runs etcdctl with the client certificate and the login of the inputs. */
  readonly etcdctl: RunEtcdctl
  /** Runs etcdctl with another login. */
  readonly etcdctlAs: (login: EtcdLogin) => RunEtcdctl
  /** Runs etcdctl with the user's arguments and this process's streams. Returns the exit status. */
  readonly attach: (args: readonly string[]) => Promise<number>
  /** A client for each endpoint, whose answers do not depend on the release of etcdctl. */
  readonly clients: ReadonlyMap<string, TokenClient>
  /** A private temporary directory, which is removed after the work. */
  readonly tempDir: string
  /** The certificate chain that each endpoint presents, with `ca-cert` assumed as its CA. Never rejects. */
  readonly endpointCertificates: Promise<readonly MemberPems[]>
}

/**
 * Finds etcdctl, and runs `work` with it. Warns of certificates that expire soon, the client's and those that
 * the endpoints serve. Throws Failure if the runner cannot get an etcdctl.
 */
export const withRunnerTools = async <T>(run: Run, work: (tools: RunnerTools) => Promise<T>): Promise<T> => {
  const { desired } = run
  const { secrets } = run.inputs
  const binary = await findTool(run, 'etcdctl')
  await mkdir(run.environment.tempDir, { recursive: true })
  const tempDir = await mkdtemp(join(run.environment.tempDir, CERTIFICATE_DIR_PREFIX))
  try {
    const caFile = join(tempDir, 'ca.pem')
    const certFile = join(tempDir, 'client.pem')
    await writeFile(caFile, desired.certificates.caPem)
    await writeFile(certFile, secrets.clientCert)
    warnOfClientCertificate(run)
    const ca = desired.certificates.caPem
    const client = endpointTls(run.inputs)
    const endpointCertificates = Promise.all(
      desired.endpoints.map(async (endpoint) => ({
        certificate: await certificateAtEndpoint(endpoint, { ...client, ca }),
        ca,
      })),
    )
    const user = etcdLoginOf(run.inputs)
    const clients = new Map(desired.endpoints.map((url) => [url, tokenClient(url, client, user)]))
    return await withSecretFile(secrets.clientKey, run.environment.tempDir, (keyFile) => {
      const files = { ca: caFile, certificate: secrets.clientCert && certFile, key: keyFile }
      const etcdctlAs =
        (login: EtcdLogin | undefined): RunEtcdctl =>
        ([, ...args], ...others) =>
          localEtcdctl(login)(withClientFiles([binary, ...args], files), ...others)
      const attach: RunnerTools['attach'] = (args) =>
        attachLocalEtcdctl(withClientFiles([binary, ...args], files), user, run.signal)
      return work({ etcdctl: etcdctlAs(user), etcdctlAs, attach, clients, tempDir, endpointCertificates })
    }).finally(async () => recordCertificateExpiry(run, await endpointCertificates))
  } finally {
    await rm(tempDir, { recursive: true, force: true })
  }
}

/** Returns a function that runs a complete etcdctl command line on the runner. */
export const localEtcdctl =
  (login: EtcdLogin | undefined): RunEtcdctl =>
  (argv, timeoutMs, digest) =>
    digest
      ? // The script enforces the timeout itself.
        runLocalEtcdctl([...digestPrefix(digest, timeoutMs), ...argv], 2 * timeoutMs, login, digest.stdin)
      : runLocalEtcdctl(argv, timeoutMs, login)

/** Samples the keys in a snapshot on the runner. Throws if it cannot be read. */
export const sampleLocalKeys = async (path: string, dbSize: number): Promise<readonly Bytes[]> => {
  const { script, args, timeoutMs } = keySampleCommand(path, dbSize)
  const { code, stdout, stderr } = await runLocalEtcdctl(['sh', '-c', script, 'sh', ...args], timeoutMs)
  if (code === 0) return parseKeySample(stdout)
  throw new Failure({
    what: 'cannot sample the keys in the snapshot',
    why: visibleLine(stderr) || `exit status ${code}`,
  })
}

/** Returns the binary that reads snapshot files: etcdutl, or etcdctl with `version` 3.4. Throws Failure. */
export const findSnapshotReader = async (run: Run): Promise<RunEtcdctl> => {
  const binary = await findTool(run, snapshotTool(run.desired.release.version || RECOMMENDED_VERSION))
  return ([, ...args], timeoutMs) => runLocalEtcdctl([binary, ...args], timeoutMs)
}

/** Returns the path of a usable etcd tool: from PATH, or else from a fetched release. Throws Failure. */
const findTool = (run: Run, tool: EtcdTool): Promise<string> =>
  run.group(`Find ${tool}`, async () => {
    const path = process.env['PATH']
    await requireTools(['timeout'], path)
    const found = await programOnPath(tool, path)
    const unusable = found && (await whyToolUnusable(found, tool))
    if (found !== undefined && unusable === undefined) {
      run.ci.info(`using ${found}`)
      return found
    }
    // The binaries of any supported release work with any member.
    const version = run.desired.release.version || RECOMMENDED_VERSION
    const why = found === undefined ? `no ${tool} on PATH` : `${found} cannot be used (${unusable})`
    run.ci.info(`${why}: using the one from etcd ${version}`)
    const arch = archOfMachine(MACHINES[process.arch] ?? process.arch, 'this machine')
    const archive = await obtainRelease(run, { version, arch, isForTools: true })
    return etcdctlFromArchive(archive, run.environment.cacheDir, tool)
  })

/** The `uname -m` name of each Node architecture. */
const MACHINES: Readonly<Record<string, string>> = {
  x64: 'x86_64',
  arm64: 'aarch64',
  ppc64: 'ppc64le',
  s390x: 's390x',
}
