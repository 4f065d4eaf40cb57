/** Validates every cluster in the cluster file, without hosts or secrets, and groups the clusters by wave. */
import type { SshTarget } from '../cluster/member.js'
import { memoize } from '../cluster/memoize.js'
import type { ClustersFile, ClusterEntry } from '../inputs/clusters-file.js'
import { readPorts } from '../inputs/etcd.js'
import { createForm } from '../inputs/form.js'
import { readMembers, resolveTarget } from '../inputs/members.js'
import { parseSshTarget } from '../inputs/parse-host.js'
import { readRequest } from '../inputs/read.js'
import { collectInputTexts, type ReadInput } from '../inputs/source.js'
import { readSshDefaults } from '../inputs/ssh.js'
import {
  GENERIC_WORDING,
  type InputName,
  type InputProblem,
  renderProblem,
  CREDENTIAL_INPUTS,
} from '../inputs/table.js'
import { knownHostsName } from '../ssh/known-hosts.js'
import { type HostKeyChecker, hostKeyChecker } from './host-keys.js'
import { formatClusterNames } from './overview.js'

/** GitHub's limit for the jobs of a matrix. */
const MAX_MATRIX = 256

/** Returns the clusters of each wave, the lowest wave first, and within it in the order of the file. */
export const groupByWave = (clusters: readonly ClusterEntry[]): readonly (readonly ClusterEntry[])[] => {
  const waves = new Map<number, ClusterEntry[]>()
  for (const cluster of clusters.toSorted((a, b) => a.wave - b.wave))
    if (waves.get(cluster.wave)?.push(cluster) === undefined) waves.set(cluster.wave, [cluster])
  return [...waves.values()]
}

/** Returns the names in each wave. A wave that is too large for a matrix becomes several lists. */
export const matrixLists = (clusters: readonly ClusterEntry[]): readonly (readonly string[])[] =>
  groupByWave(clusters).flatMap((wave) =>
    Array.from({ length: Math.ceil(wave.length / MAX_MATRIX) }, (_, part) =>
      wave.slice(part * MAX_MATRIX, (part + 1) * MAX_MATRIX).map(({ name }) => name),
    ),
  )

export interface CheckOptions {
  readonly env: NodeJS.ProcessEnv
  /** Returns the text of a file. Throws if it cannot be read. */
  readonly readFile: (path: string) => string
  readonly now: Date
  /** Is called once for each warning, which lists the clusters that it concerns. */
  readonly warn?: (warning: string) => void
}

/** A problem with the line that it is sorted by. `input` begins with the file and line. */
interface LocatedProblem extends InputProblem {
  readonly line: number
}

/**
 * Returns the problems of the clusters' inputs in line order, each once however many clusters inherit it.
 * Missing credentials are not reported, because a run supplies them. `file.problems` are not repeated.
 */
export const checkClusters = (
  file: ClustersFile,
  { env, readFile, now, warn }: CheckOptions,
): InputProblem[] => {
  // The key is the value as written, such as `@known_hosts`, because comparing whole files is slow too.
  const checkers = new Map<string | undefined, HostKeyChecker>()
  const options = {
    // The inputs of this run must not hide an error in the file.
    env: Object.fromEntries(Object.entries(env).filter(([name]) => NEEDED_VARIABLE.test(name))),
    plugin: false,
    readFile: memoize(readFile),
    file,
  }
  const owners = new Map<string, ClusterEntry>()
  const problemsByText = new Map<string, { problem: LocatedProblem; clusters: string[] }>()
  const clustersByWarning = new Map<string, string[]>()
  for (const cluster of file.clusters) {
    const operation = cluster.values.get('endpoints')?.text.trim() ? 'health' : 'plan'
    const commandLine = { flags: new Map([['operation', [operation]]]), errors: [] }
    const source = collectInputTexts({ ...options, commandLine, cluster })
    // All clusters often share one known_hosts file. Parsing it for each would take quadratic time.
    const read: ReadInput = (name) => (name === 'ssh-known-hosts' ? '' : source.read(name))
    const usage = readHostUsage(read)
    const knownHosts = source.read('ssh-known-hosts')
    const form = createForm(read, GENERIC_WORDING, [], Object.keys(source.clusterFileLines))
    readRequest(form, env, now)
    const keyForm = createForm(() => '')
    const written = cluster.values.get('ssh-known-hosts')?.text
    if (knownHosts !== '' && !checkers.has(written)) checkers.set(written, hostKeyChecker(knownHosts))
    checkers.get(written)?.(keyForm, usage.verified)
    for (const warning of [...source.warnings, ...form.warnings, ...keyForm.warnings])
      if (clustersByWarning.get(warning)?.push(cluster.name) === undefined)
        clustersByWarning.set(warning, [cluster.name])
    const inputProblems = [
      ...form.problems.filter(({ input }) => !isOmittedCredential(input as InputName, read)),
      ...keyForm.problems,
      ...claimResources(cluster, usage.resources, owners),
    ].map(({ input, ...problem }) => {
      const line = cluster.values.get(input as InputName)?.line ?? cluster.line
      return { ...problem, input: `${file.path}:${line}: ${input}`, line }
    })
    // These problems already have a line. An input with an unreadable file is not also reported as empty.
    const sourceProblems = source.problems.map((problem) => ({
      ...problem,
      line: Number.parseInt(problem.input.slice(file.path.length + 1)) || cluster.line,
    }))
    for (const problem of [
      ...sourceProblems,
      ...inputProblems.filter((one) => !sourceProblems.some((other) => other.input === one.input)),
    ]) {
      const key = renderProblem(problem)
      if (problemsByText.get(key)?.clusters.push(cluster.name) === undefined)
        problemsByText.set(key, { problem, clusters: [cluster.name] })
    }
  }
  for (const [warning, clusters] of clustersByWarning) warn?.(`${formatClusterNames(clusters)}: ${warning}`)
  return [...problemsByText.values()]
    .sort((a, b) => a.problem.line - b.problem.line)
    .map(({ problem: { line, ...problem }, clusters }) => ({
      ...problem,
      rule: `${problem.rule}${file.clusters.length > 1 ? ` [${formatClusterNames(clusters)}]` : ''}`,
    }))
}

/** The variables that decide where `~` is, and whether this is a pull request. */
const NEEDED_VARIABLE = /^(?:HOME$|CHANGE_ID$|GITHUB_EVENT_NAME$|CI_|DRONE_)/

const isOmittedCredential = (input: InputName, read: ReadInput): boolean =>
  CREDENTIAL_INPUTS.includes(input) && read(input) === ''

/** A port, service name or data directory on a host, which only one cluster can use. */
interface HostResource {
  /** The SSH route. Equal addresses behind different jump hosts or logins may be different hosts. */
  readonly route: string
  readonly address: string
  readonly what: string
}

/** Returns the logins whose host keys a run would verify, and the resources that the members use. */
const readHostUsage = (
  read: ReadInput,
): { verified: readonly SshTarget[]; resources: readonly HostResource[] } => {
  const form = createForm(read)
  const [defaults, ports] = [readSshDefaults(form), readPorts(form)]
  const members = readMembers(form, { operation: 'health', mode: 'do' }, defaults, ports)?.members ?? []
  const jumps = (form.parseList('ssh-jump', parseSshTarget) ?? []).flatMap(
    (jump) => resolveTarget(jump, defaults) ?? [],
  )
  const perAddress = [`port ${ports.client}`, `port ${ports.peer}`]
  const perHost = (['service-name', 'data-dir'] as const).flatMap((name) =>
    read(name) ? `${name} ${read(name)}` : [],
  )
  const resources = members.flatMap(({ address, ssh }) => {
    const hops = [...jumps, ssh].map(({ host, port }) => knownHostsName(host, port))
    const route = [read('ssh-proxy-command'), ...hops].join(' ')
    // Two clusters can use the same port on different addresses of one host.
    return [
      ...perAddress.map((what) => ({ route: `${route} ${address}`, address, what })),
      ...perHost.map((what) => ({ route, address, what })),
    ]
  })
  const isStrict = members.length > 0 && read('ssh-host-key-checking').toLowerCase() !== 'accept-new'
  return { verified: isStrict ? [...jumps, ...members.map(({ ssh }) => ssh)] : [], resources }
}

/** Records a cluster's resources in `owners`. Returns a problem for each earlier cluster that shares one. */
const claimResources = (
  cluster: ClusterEntry,
  resources: readonly HostResource[],
  owners: Map<string, ClusterEntry>,
): readonly InputProblem[] => {
  const clashes = new Map<ClusterEntry, HostResource>()
  for (const resource of resources) {
    const key = `${resource.route}\n${resource.what}`
    const owner = owners.get(key) ?? cluster
    owners.set(key, owner)
    if (owner !== cluster && !clashes.has(owner)) clashes.set(owner, resource)
  }
  return [...clashes].map(([{ name, line }, { address, what }]) => ({
    input: 'hosts',
    value: address,
    rule:
      `is also a host of ${name} (line ${line}), and both have ${what}; clusters on one host each need ` +
      'their own client-port, peer-port, service-name and data-dir',
    example: '',
  }))
}
