import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'

const execute = promisify(execFile)
const COMMAND = join(import.meta.dirname, 'lab')

export interface LabHost {
  readonly number: number
  readonly name: string
  readonly address: string
  readonly address6: string
}

/** What `lab json` prints; see lab/README.md. */
export interface LabFacts {
  readonly lab: string
  /** The lab's directory. `hosts/<n>/root` in it is the file system of host n. */
  readonly dir: string
  readonly hosts: readonly LabHost[]
  /** The machine's network interface to the lab. Host n has the network namespace `<interface>-<n>`. */
  readonly interface: string
  readonly bridge: string
  readonly bridge6: string
  readonly ssh: {
    readonly user: string
    readonly keyFile: string
    readonly rsaKeyFile: string
    readonly encryptedKeyFile: string
    readonly passphrase: string
    readonly knownHostsFile: string
  }
  readonly ca: {
    readonly certFile: string
    readonly keyFile: string
    readonly pkcs1KeyFile: string
    readonly ecdsaCertFile: string
    readonly ecdsaKeyFile: string
  }
  readonly mirror: {
    readonly url: string
    readonly dir: string
    readonly logFile: string
    readonly archives: Readonly<Record<string, { readonly file: string; readonly sha256: string }>>
  }
}

/** A lab that is up: real systemd hosts on this machine. */
export interface Lab extends LabFacts {
  /** Runs `lab --lab NAME ARGS...` and returns its stdout; throws with its stderr when it fails. */
  command(...args: readonly string[]): Promise<string>
  /** Runs a shell line on host N and returns its stdout; throws when it exits non-zero. */
  on(host: number, line: string): Promise<string>
  /** The inputs every deploy onto this lab shares. */
  inputs(hosts: readonly number[], version: string): Promise<Record<string, string>>
}

/** One host of each system whose shell and utilities differ. */
export const MIXED_SYSTEMS = ['bash', 'debian-13', 'debian-12'] as const

/**
 * Boots a lab of `count` hosts, or reuses a running one. `versions` lists the releases that its mirror must
 * have (default: the lab's defaults); a trailing `?` makes a release optional. `kind` is one of `lab kinds`
 * (default: Debian 12). With `systems`, the hosts run these kinds in turn.
 */
export const labUp = async (
  name: string,
  count: number,
  versions: readonly string[] = [],
  kind?: string,
  systems: readonly string[] = [],
): Promise<Lab> => {
  const command = async (...args: readonly string[]): Promise<string> => {
    const { stdout } = await execute(COMMAND, ['--lab', name, ...args], { maxBuffer: 64 * 1024 * 1024 })
    return stdout
  }
  const wanted = versions.length > 0 ? ['--versions', versions.join(' ')] : []
  const mixed = systems.length > 0 ? ['--systems', systems.join(' ')] : []
  await command('up', String(count), ...wanted, ...mixed, ...(kind === undefined ? [] : ['--kind', kind]))
  const facts = JSON.parse(await command('json')) as LabFacts
  return {
    ...facts,
    command,
    on: (host, line) => command('exec', String(host), '--', 'sh', '-c', line),
    inputs: async (hosts, version) => ({
      hosts: hosts.map((number) => facts.hosts[number - 1]?.address).join('\n'),
      ...(facts.ssh.user !== 'root' && { 'ssh-user': facts.ssh.user }),
      'ssh-private-key': await readFile(facts.ssh.keyFile, 'utf8'),
      'ssh-known-hosts': await readFile(facts.ssh.knownHostsFile, 'utf8'),
      'ca-cert': await readFile(facts.ca.certFile, 'utf8'),
      'ca-key': await readFile(facts.ca.keyFile, 'utf8'),
      version,
      'download-base-url': facts.mirror.url,
      'archive-sha256': facts.mirror.archives[version]?.sha256 ?? (version && 'none'),
    }),
  }
}

/** Returns a value for `archive-sha256` that covers every release of the lab's mirror. */
export const mirrorDigests = ({ mirror }: LabFacts): string =>
  Object.entries(mirror.archives)
    .map(([version, { sha256 }]) => `${version} ${sha256}`)
    .join('\n')

/** Returns why hosts cannot boot on this machine, or undefined if they can. May ask for the sudo password. */
export const whyNoHosts = (): string | undefined => {
  if (process.platform !== 'linux') return 'it does not run Linux'
  const { status, stderr, error } = spawnSync(COMMAND, ['check'], { encoding: 'utf8' })
  if (status === 0) return undefined
  const reason = /hosts cannot boot on this machine: (.*)\.$/m.exec(stderr)?.[1]
  // A broken check must not turn into skipped tests.
  if (reason === undefined) throw error ?? new Error(`lab/lab check failed: ${stderr}`)
  return reason
}

/** Returns the directory with the binaries of an etcd release, which is fetched on first use. Needs no root. */
export const fetchBinaries = (version: string): string =>
  execFileSync(COMMAND, ['binaries', version], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  }).trim()

/** Stops a lab and removes all that it made, if there is one of this name. */
export const labDown = async (name: string): Promise<void> => {
  await execute(COMMAND, ['--lab', name, 'down'])
}
