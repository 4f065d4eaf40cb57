/** Turns the model into what a run would read from its inputs and hosts. */
import { type Desired, stayingAndLeavingMembers } from '../../../src/cluster/desired.js'
import type { Member } from '../../../src/cluster/member.js'
import type { CheckedFile, HostObserved, FileToCheck } from '../../../src/cluster/observed-host.js'
import type { ClusterObserved, Observed, UpgradeFacts } from '../../../src/cluster/observed.js'
import { assumedState } from '../../../src/cluster/request.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import type { Site } from '../../../src/host/site.js'
import { readInputs } from '../../../src/inputs/read.js'
import { DEFAULTS } from '../../../src/inputs/table.js'
import { withAdoptedFacts } from '../../../src/observe/discovered.js'
import { describeAdopted, filesToCheckForAdopted } from '../../../src/plan/locate/adopted-layout.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { issueForMembers } from '../../pki/issue-for-members.js'
import { authorityOf, memberAt } from '../../pki/members.js'
import * as w from '../fixtures.js'
import {
  type Cluster,
  compareVersions,
  hasData,
  hasQuorum,
  type Host,
  hostAt,
  isRunning,
  type JournalEntry,
  memberHosts,
  minorOf,
  onDisk,
} from './cluster.js'
import { addressOf, describeInputs, nameOf, numberOf, type RunInputs, withAddresses } from './inputs.js'
import { memoized } from './memoized.js'

export const CLUSTER_ID = w.cluster.clusterId
const MAX_HOSTS = 6
const memberIdOf = (host: number): string => `8e9e05c52164694${host}`

const COMMON_INPUTS: RunInputs = {
  'ssh-host-key-checking': 'accept-new',
  'ca-cert': w.testCa.certPem,
  'ca-key': w.testCa.keyPem,
}

const parseInputs = memoized(describeInputs, (inputs: RunInputs): Desired => {
  const texts = { ...COMMON_INPUTS, ...withAddresses(inputs, addressOf) }
  return assumedState(readInputs((name) => texts[name] || (DEFAULTS.get(name) ?? ''), {}, w.now).request)
})

const everyone = Array.from({ length: MAX_HOSTS }, (_, index) => memberAt(addressOf(index + 1)))
const certificates = await issueForMembers({
  authority: authorityOf(w.testCa, w.now),
  receivers: everyone,
  members: everyone,
  certificates: { ...parseInputs({ operation: 'deploy', hosts: '1' }).certificates, key: 'ecdsa-p256' },
  now: w.now,
})

/** Returns the desired state with the unset inputs filled in, and the observed state without histories. */
export const observe = (cluster: Cluster, inputs: RunInputs): { desired: Desired; observed: Observed } => {
  const asked = parseInputs(inputs)
  const hosts = stayingAndLeavingMembers(asked).map(({ name }) => hostAt(cluster, numberOf(name)))
  const serving = hasQuorum(cluster) ? hosts.filter(isRunning) : []
  const upgrade = upgradeFacts(cluster, hosts, asked.release.version)
  const observed: Observed = {
    hosts: hosts.map((host) => ({
      ...observeHost(host, cluster.members.includes(host.number)),
      ...(isRunning(host) && !host.adopted && { connectedPeerIds: peersOf(cluster, host) }),
    })),
    links: [],
    cluster: serving.length > 0 ? observeCluster(cluster, serving) : undefined,
    ...(readsClusterVersion(cluster, hosts) && { clusterVersion: `${cluster.minor}.0` }),
    ...(!hasQuorum(cluster) && observeWithoutQuorum(cluster, hosts)),
    ...(upgrade && { upgrade }),
    ...(['restart', 'reboot'].includes(asked.operation) && { boots: hosts.map(bootFacts) }),
  }
  const layouts = observed.hosts.flatMap(({ member, adopted }) =>
    adopted ? [[member, adopted.layout] as const] : [],
  )
  const desired = layouts[0]
    ? { ...asked, layout: layouts[0][1], adoptedLayouts: Object.fromEntries(layouts), explicitLayout: {} }
    : fillUnsetInputs(asked, observed)
  return { desired, observed }
}

/** An observation reads it from the metrics, which kubeasz's members lack, or else only if it may matter. */
const readsClusterVersion = (cluster: Cluster, hosts: readonly Host[]): boolean => {
  const members = memberHosts(cluster)
  const answers = (host: Host): boolean => isRunning(host) && hosts.includes(host)
  if (members.every(answers) || !hosts.some(hasData)) return false
  const isLost = (host: Host): boolean => !hasData(host) || !hosts.includes(host)
  const versions = members.flatMap((host) => [host.version, onDisk(host).version])
  const isMixed =
    new Set(versions.map(minorOf)).size > 1 || hosts.some((host) => host.adopted && host.installed)
  const hasMetrics = hosts.some((host) => answers(host) && !host.adopted)
  return hasMetrics || isMixed || !hasQuorum(cluster) || members.some(isLost)
}

const peersOf = (cluster: Cluster, host: Host): readonly string[] =>
  memberHosts(cluster)
    .filter((other) => other !== host && isRunning(other))
    .map(({ number }) => memberIdOf(number))

const memberList = ({ members }: Cluster): ClusterObserved['members'] =>
  members.map((host) => {
    const { name, peerUrl, clientUrl } = everyone[host - 1]!
    return { id: memberIdOf(host), name, peerUrls: [peerUrl], clientUrls: [clientUrl], isLearner: false }
  })

const observeCluster = (cluster: Cluster, serving: readonly Host[]): ClusterObserved => {
  const leader = memberHosts(cluster).find(isRunning)
  const answering = memberHosts(cluster).filter((host) => isRunning(host) && !serving.includes(host))
  return {
    clusterId: CLUSTER_ID,
    members: memberList(cluster),
    statuses: serving.map((host) => ({
      member: nameOf(host.number),
      version: host.version,
      storageVersion: compareVersions(host.version, '3.6') >= 0 ? `${cluster.minor}.0` : '',
      isLeader: host === leader,
      dbSize: 20_480,
      dbSizeInUse: 20_480,
      raft: { term: '4', index: '120' },
    })),
    ...(answering.length > 0 && { answering: answering.map(({ number }) => memberIdOf(number)) }),
  }
}

const observeWithoutQuorum = (cluster: Cluster, hosts: readonly Host[]): Partial<Observed> => ({
  silentMembers: hosts
    .filter(isRunning)
    .map(({ number }) => ({ member: nameOf(number), reason: 'context deadline exceeded' })),
  offlineData: hosts.filter(hasData).map(({ number }) => ({
    member: nameOf(number),
    of: { clusterId: CLUSTER_ID, memberId: memberIdOf(number) },
    last: { term: '4', index: '120' },
    revision: '61',
    members: memberList(cluster),
  })),
})

/** The cluster has neither authentication nor v2 data. */
const upgradeFacts = (cluster: Cluster, hosts: readonly Host[], asked: string): UpgradeFacts | undefined => {
  const leaving = (minor: string): readonly Host[] =>
    hosts.filter((host) => hasData(host) && minorOf(host.version) === minor && minorOf(asked) > minor)
  if (leaving('3.4').length > 0) return { authentication: false }
  const members = leaving('3.5').map(({ number }) => nameOf(number))
  return members.length === 0
    ? undefined
    : {
        v2: members.map((member) => ({ member, kind: 'none', reason: '' })),
        rows: members.map((member) => ({ member, rows: memberList(cluster) })),
      }
}

const bootFacts = ({ number }: Host): NonNullable<Observed['boots']>[number] => ({
  member: nameOf(number),
  bootId: `boot-${number}`,
  isShuttingDown: false,
  missing: [],
  fleeting: [],
  services: [],
  holdsData: true,
  need: { answer: 'no', reason: 'nothing was updated' },
})

const textIds = new Map<string, number>()
const idOfText = (text = ''): number => textIds.get(text) ?? textIds.set(text, textIds.size).size - 1

/** A short text that is equal for hosts whose facts are equal, apart from their journals. */
export const hostKey = (host: Host): string => {
  const { number, status, restarts, installed, hasFailed = false, hasOutdatedData = false } = host
  const files = [host, onDisk(host)].map(({ version, unit, adopted }) =>
    [version, idOfText(unit), adopted?.version, idOfText(adopted?.dropIn)].join(),
  )
  return [number, status, ...files, restarts, installed, hasFailed, hasOutdatedData].join()
}

const observeHost = memoized(
  (host: Host, isListed: boolean) => `${hostKey(host)} ${isListed}`,
  (host: Host, isListed: boolean): HostObserved => {
    const member = everyone[host.number - 1]!
    if (host.status === 'blank') return w.bareHost(member)
    const facts = hostInOwnLayout(host, member, isListed)
    return host.adopted ? withAdoptedLayout(facts, host, member) : facts
  },
)

const hostInOwnLayout = (host: Host, member: Member, isListed: boolean): HostObserved => {
  const running = w.runningHost(member)
  const { version, unit } = onDisk(host)
  const binary = { sha256: version, version }
  const argv = parseExecStart(`${host.unit}\n${host.adopted?.dropIn ?? ''}`) ?? []
  return {
    ...running,
    ...w.files({ certificate: w.publicFile(certificates.get(member.name)!.certificatePem) })(running),
    binaries: {
      etcd: binary,
      etcdctl: binary,
      ...(minorOf(version) !== '3.4' && { etcdutl: { ...binary, version: '' } }),
    },
    service: {
      ...running.service,
      unit: w.publicFile(unit),
      restarts: host.restarts,
      ...(!isRunning(host) && { activeState: 'inactive', subState: 'dead', mainPid: 0 }),
      ...(!isRunning(host) && host.hasFailed && { activeState: 'failed', subState: 'failed' }),
      ...(!isListed && { unitFileState: 'disabled' }),
    },
    ...(isRunning(host)
      ? { process: { pid: 4711, exeSha256: host.version, argv } }
      : { process: undefined, listeners: [] }),
    ...(host.hasOutdatedData && { damaged: 'tocommit(120) is out of range [lastIndex(80)]' }),
    ...(hasData(host)
      ? { dataIdentity: { clusterId: CLUSTER_ID, memberId: memberIdOf(host.number) } }
      : { hasMemberData: false, dataDir: { ...running.dataDir, empty: true } }),
  }
}

/** Describes a member of kubeasz with the code that describes the files which a search of a host finds. */
const withAdoptedLayout = (facts: HostObserved, host: Host, member: Member): HostObserved => {
  const files = onDisk(host)
  const { version, dropIn } = files.adopted!
  const digestOf = (release: string): string => release.padEnd(64)
  const releaseAt = (path: string): string => (path.startsWith('/opt/etcd-deploy/') ? files.version : version)
  const contentOf = ({ kind, path }: FileToCheck): string => {
    if (kind === 'release') return `${digestOf(releaseAt(path))}etcd Version: ${releaseAt(path)}`
    if (kind !== 'certificate') return ''
    return (path.endsWith('/ca.pem') ? facts.files.ca : facts.files.serverCertificate)!.text
  }
  const read = (file: FileToCheck): CheckedFile => ({
    ...file,
    state: file.path.endsWith('/etcdutl') && minorOf(releaseAt(file.path)) === '3.4' ? 'missing' : 'ok',
    content: contentOf(file),
    stat: { mode: file.kind === 'key' ? '600' : '644', owner: 'root', group: 'root', modified: 0 },
  })
  const unitPath = '/etc/systemd/system/etcd.service'
  const units = [
    { path: unitPath, unitText: files.unit },
    ...(dropIn === '' ? [] : [{ path: `${unitPath}.d/zz-etcd-deploy.conf`, unitText: dropIn }]),
  ]
  const privileges = { pid: 0, uid: 0, gid: 0, groups: '', container: '' }
  const argv = parseExecStart(`${host.unit}\n${host.adopted!.dropIn}`)!
  const running = { process: privileges, program: argv[0]!, dataDir: '/var/lib/etcd', hasHostNetwork: true }
  const environment = { given: [], ...(isRunning(host) && { process: [] }) }
  const unread = {
    etcd: { owner: 'etcd.service', argv, ...(isRunning(host) && { running }) },
    service: { serviceName: 'etcd', units, environment, user: 'root', group: 'root', privileges },
    files: [],
  }
  const examined = { ...unread, files: filesToCheckForAdopted(unread, {}).map(read) }
  return withAdoptedFacts(
    {
      ...facts,
      environment,
      binaries: host.installed ? { etcd: { sha256: host.installed, version: host.installed } } : {},
      process: facts.process && { ...facts.process, exeSha256: digestOf(host.version) },
      dataDir: { ...facts.dataDir, owner: 'root' },
      listeners: facts.listeners.filter(({ port }) => port !== 2381),
    },
    describeAdopted(member, examined, {}).facts,
  )
}

/** systemd's message IDs (src/systemd/sd-messages.h). */
const MESSAGES = {
  starting: '7d4958e842da4a758f6c1cdc7b36dcc5',
  started: '39f53479d3a045ac8e11786248231fbf',
  stopping: 'de5b426a63be47a7b6ac3eaac82e2f69',
  failed: 'd9b373ed55a64feb8242e02dbe79a49c',
  restartScheduled: '5eb03494b6584870a536b337290809b3',
}

const journalFields = (entry: JournalEntry): readonly string[] => {
  if (typeof entry === 'object') return [`MESSAGE=${entry.audit}`]
  return {
    start: [`MESSAGE_ID=${MESSAGES.starting}`, `MESSAGE_ID=${MESSAGES.started}\nJOB_RESULT=done`],
    stop: [`MESSAGE_ID=${MESSAGES.stopping}`],
    crash: [`MESSAGE_ID=${MESSAGES.failed}\nUNIT_RESULT=signal`],
    'restart-scheduled': [`MESSAGE_ID=${MESSAGES.restartScheduled}`],
  }[entry]
}

/** Returns what start-history.sh prints. */
const startHistoryOutput = ({ journal, restarts }: Host): string => {
  let [invocation, seconds] = [0, 0]
  const entries = journal.flatMap((entry) => {
    if (entry === 'start') invocation++
    if (typeof entry === 'object') seconds = entry.time ?? seconds
    const id = typeof entry === 'object' ? '' : `INVOCATION_ID=${invocation}\n`
    return journalFields(entry).map((fields) => `__REALTIME_TIMESTAMP=${seconds}000000\n${id}${fields}\n`)
  })
  return `NOW=3600\nNRestarts=${restarts}\n${entries.join('')}END=\n`
}

/** Returns sessions that answer only the script which reads a member's history. */
export const sitesOf = (cluster: Cluster, { layout }: Desired): readonly Site[] =>
  cluster.hosts.map(
    (host) =>
      ({
        member: nameOf(host.number),
        layout,
        run: () => Promise.resolve({ code: 0, stdout: startHistoryOutput(host), stderr: '' }),
      }) as unknown as Site,
  )
