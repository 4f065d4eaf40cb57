/** Checks all clusters of a file without a host and without secrets, and sorts them into waves. */
import type { SshTarget } from '../cluster/member.js'
import { memoize } from '../cluster/memoize.js'
import type { ClustersFile, DescribedCluster } from '../inputs/clusters-file.js'
import { readPorts } from '../inputs/etcd.js'
import { type Form, openForm, rejectMisplacedSecrets } from '../inputs/form.js'
import { readMembers, resolveTarget } from '../inputs/members.js'
import { parseSshTarget } from '../inputs/parse-host.js'
import { readDesired } from '../inputs/read.js'
import { collectInputTexts, type ReadInput } from '../inputs/source.js'
import { checkKnownHosts, cleanKnownHosts, readSshDefaults } from '../inputs/ssh.js'
import {
  BY_VARIABLE,
  type InputName,
  type InputProblem,
  renderProblem,
  CREDENTIAL_INPUTS,
} from '../inputs/table.js'
import { knownHostsName, knownKeyTypes, parseKnownHosts } from '../ssh/known-hosts.js'
import { someClusters } from './overview.js'

/** The most jobs in a matrix of GitHub. */
const MAX_MATRIX = 256

/** Returns the clusters of each wave, the lowest wave first, and within it in the order of the file. */
export const inWaves = (clusters: readonly DescribedCluster[]): readonly (readonly DescribedCluster[])[] => {
  const waves = new Map<number, DescribedCluster[]>()
  for (const cluster of clusters.toSorted((a, b) => a.wave - b.wave))
    if (waves.get(cluster.wave)?.push(cluster) === undefined) waves.set(cluster.wave, [cluster])
  return [...waves.values()]
}

/** Returns the names in each wave. A wave that is too large for a matrix becomes several lists. */
export const matrixLists = (clusters: readonly DescribedCluster[]): readonly (readonly string[])[] =>
  inWaves(clusters).flatMap((wave) =>
    Array.from({ length: Math.ceil(wave.length / MAX_MATRIX) }, (_, part) =>
      wave.slice(part * MAX_MATRIX, (part + 1) * MAX_MATRIX).map(({ name }) => name),
    ),
  )

export interface CheckSetting {
  readonly env: NodeJS.ProcessEnv
  /** Returns the text of a file. Throws if it cannot be read. */
  readonly readFile: (path: string) => string
  readonly now: Date
  /** Gets each warning about the inputs once, with the clusters that it concerns. */
  readonly warn?: (warning: string) => void
}

/** A problem, and the line that it is sorted by. Its `input` begins with the place in the file. */
interface Placed extends InputProblem {
  readonly line: number
}

/**
 * Returns the problems of the clusters' inputs in the order of their lines, each once however many clusters
 * inherit it. What a run may still bring, such as keys, is not missed. `file.problems` are not repeated.
 */
export const checkClusters = (
  file: ClustersFile,
  { env, readFile, now, warn }: CheckSetting,
): InputProblem[] => {
  const hostKeys = memoize(hostKeyChecker)
  const options = {
    // The inputs of this run must not hide an error in the file.
    env: Object.fromEntries(Object.entries(env).filter(([name]) => NEEDED_VARIABLE.test(name))),
    plugin: false,
    readFile: memoize(readFile),
    file,
  }
  const owners = new Map<string, DescribedCluster>()
  const found = new Map<string, { problem: Placed; clusters: string[] }>()
  const warned = new Map<string, string[]>()
  for (const cluster of file.clusters) {
    const operation = cluster.values.get('endpoints')?.text.trim() ? 'health' : 'plan'
    const commandLine = { flags: new Map([['operation', [operation]]]), faults: [] }
    const source = collectInputTexts({ ...options, commandLine, cluster })
    // One file of host keys often serves all clusters. To parse it for each would take quadratic time.
    const read: ReadInput = (name) => (name === 'ssh-known-hosts' ? '' : source.read(name))
    const reach = reachOf(read)
    const knownHosts = source.read('ssh-known-hosts')
    const form = openForm(read, BY_VARIABLE)
    readDesired(form, env, now)
    for (const warning of [...source.warnings, ...form.warnings])
      if (warned.get(warning)?.push(cluster.name) === undefined) warned.set(warning, [cluster.name])
    const own = [
      ...form.problems.filter(({ input }) => !isLeftToTheRun(input as InputName, read)),
      ...(knownHosts === '' ? [] : hostKeys(knownHosts)(reach.verified)),
      ...claimPlaces(cluster, reach.places, owners),
    ].map(({ input, ...problem }) => {
      const line = cluster.values.get(input as InputName)?.line ?? cluster.line
      return { ...problem, input: `${file.path}:${line}: ${input}`, line }
    })
    // These name their line already. The input of a file that cannot be read would also seem empty.
    const unread = source.problems.map((problem) => ({
      ...problem,
      line: Number.parseInt(problem.input.slice(file.path.length + 1)) || cluster.line,
    }))
    for (const problem of [...unread, ...own.filter((one) => !unread.some((u) => u.input === one.input))]) {
      const key = renderProblem(problem)
      if (found.get(key)?.clusters.push(cluster.name) === undefined)
        found.set(key, { problem, clusters: [cluster.name] })
    }
  }
  for (const [warning, clusters] of warned) warn?.(`${someClusters(clusters)}: ${warning}`)
  return [...found.values()]
    .sort((a, b) => a.problem.line - b.problem.line)
    .map(({ problem: { line, ...problem }, clusters }) => ({
      ...problem,
      rule: `${problem.rule}${file.clusters.length > 1 ? ` [${someClusters(clusters)}]` : ''}`,
    }))
}

/** The variables that decide where `~` is, and whether this is a pull request. */
const NEEDED_VARIABLE = /^(?:HOME$|CHANGE_ID$|GITHUB_EVENT_NAME$|CI_|DRONE_)/

const isLeftToTheRun = (input: InputName, read: ReadInput): boolean =>
  CREDENTIAL_INPUTS.includes(input) && read(input) === ''

/** Something on a host that only one cluster can have. */
interface Place {
  /** The way to the host. Equal addresses behind different jump hosts or logins may be different hosts. */
  readonly way: string
  readonly address: string
  readonly what: string
}

/** Returns the logins whose host keys a run would verify, and what the members take on their hosts. */
const reachOf = (read: ReadInput): { verified: readonly SshTarget[]; places: readonly Place[] } => {
  const form = openForm(read)
  const [defaults, ports] = [readSshDefaults(form), readPorts(form)]
  const members = readMembers(form, { operation: 'health', mode: 'do' }, defaults, ports)?.members ?? []
  const jumps = (form.askList('ssh-jump', parseSshTarget) ?? []).flatMap(
    (jump) => resolveTarget(jump, defaults) ?? [],
  )
  const perAddress = [`port ${ports.client}`, `port ${ports.peer}`]
  const perHost = (['service-name', 'data-dir'] as const).flatMap((name) =>
    read(name) ? `${name} ${read(name)}` : [],
  )
  const places = members.flatMap(({ address, ssh }) => {
    const hops = [...jumps, ssh].map(({ host, port }) => knownHostsName(host, port))
    const way = [read('ssh-proxy-command'), ...hops].join(' ')
    // Two addresses of one host can each have the port.
    return [
      ...perAddress.map((what) => ({ way: `${way} ${address}`, address, what })),
      ...perHost.map((what) => ({ way, address, what })),
    ]
  })
  const isStrict = members.length > 0 && read('ssh-host-key-checking').toLowerCase() !== 'accept-new'
  return { verified: isStrict ? [...jumps, ...members.map(({ ssh }) => ssh)] : [], places }
}

/** Enters a cluster's places in `owners`. Returns a problem for each earlier cluster with one of them. */
const claimPlaces = (
  cluster: DescribedCluster,
  places: readonly Place[],
  owners: Map<string, DescribedCluster>,
): readonly InputProblem[] => {
  const clashes = new Map<DescribedCluster, Place>()
  for (const place of places) {
    const key = `${place.way}\n${place.what}`
    const owner = owners.get(key) ?? cluster
    owners.set(key, owner)
    if (owner !== cluster && !clashes.has(owner)) clashes.set(owner, place)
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

/** Reads a text of host keys. Returns a function that gives its problems for some logins. */
const hostKeyChecker = (given: string): ((logins: readonly SshTarget[]) => readonly InputProblem[]) => {
  const text = cleanKnownHosts(given)
  const problemsOf = (check: (form: Form) => void): readonly InputProblem[] => {
    const form = openForm(() => '')
    check(form)
    return form.problems
  }
  const withText = openForm((name) => (name === 'ssh-known-hosts' ? given : ''))
  rejectMisplacedSecrets(withText)
  checkKnownHosts(withText, text, { targets: [], strict: false })
  if (withText.problems.length > 0) return () => withText.problems
  const { entries } = parseKnownHosts(text)
  const plainNames = new Set(
    text.split(/[\r\n]+/).flatMap((line) => line.trim().toLowerCase().split(/\s/, 1)[0]!.split(',')),
  )
  const isKnown = ({ host, port }: SshTarget): boolean =>
    plainNames.has(knownHostsName(host, port)) || knownKeyTypes(entries, host, port).length > 0
  return (logins) => {
    const targets = logins.filter((login) => !isKnown(login))
    return targets.length === 0
      ? []
      : problemsOf((form) => checkKnownHosts(form, text, { targets, strict: true }))
  }
}
