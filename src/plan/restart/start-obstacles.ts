/** Reports what would keep a member from starting again. A restart changes no file, so it has no rollback. */
import { shell } from '../../advised-command.js'
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { type Desired, desiredFor, layoutOf } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { FIX_NEXT_START } from '../../cluster/next-start.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { STATE_DIR, tlsFilePaths, toolPath, unitName } from '../../cluster/paths.js'
import type { BootFacts } from '../../cluster/roll/restarts.js'
import { describeNonPersistentPaths } from '../../health/non-persistent.js'
import { isEnabledAtBoot } from '../../health/service-state.js'
import { isTrustedBy } from '../../pki/trust.js'
import { checkHost, privatePathsCheck } from '../checks/checks.js'
import { refusedEditFindings } from '../checks/edits.js'
import { CERTIFICATE_UNUSABLE, hasUnusableCertificate } from '../checks/links.js'
import type { WorkOnHost } from '../checks/space.js'
import { type HostFinding, when } from '../findings.js'
import { bootFactsOf } from '../stages/restart-turns.js'
import { hostOf } from '../state/hosts.js'
import { installationOn, layoutOn } from '../state/installation.js'
import { whyStartIsUnsafe } from '../state/versions.js'

/** Returns the paths without which a member does not start, apart from those that systemd knows. */
export const pathsNeededToStart = (desired: Desired, host: HostObserved): readonly string[] => {
  const layout = layoutOn(host, layoutOf(desired, { name: host.member }))
  const { configPath = '' } = installationOn(host)
  const files = [toolPath(layout, 'etcd'), ...Object.values(tlsFilePaths(layout)), configPath]
  return [...new Set([layout.dataDir, layout.walDir, ...files])].filter((path) => path.startsWith('/'))
}

/** Reports everything on a member's host that prevents its restart, or the host's reboot. */
export const restartObstacleFindings = (
  requested: Desired,
  observed: Observed,
  name: string,
  now: Date,
): readonly HostFinding[] => {
  const member = requested.members.find((one) => one.name === name)!
  const desired = desiredFor(requested, member)
  const host = hostOf(observed, member)
  const facts = bootFactsOf(observed, name)
  const work: WorkOnHost = { desired, observed, host, tasks: new Set(['start']) }
  return [
    ...checkHost(work),
    ...stateDirectoryFindings(work),
    ...missingPathFindings(desired, host, facts),
    ...refusedEditFindings(requested, observed, member, facts),
    ...binaryFindings(observed, host),
    ...unusableTlsFindings(host, observed.hosts, now),
    ...(desired.reboot ? [...bootStartFindings(desired, host), ...notPersistentFindings(facts)] : []),
    ...(desired.reboot ? routeFindings(desired, member, facts) : []),
  ]
}

const stateDirectoryFindings = ({ host, ...planned }: WorkOnHost): readonly HostFinding[] => [
  ...privatePathsCheck.find({
    ...planned,
    host: { ...host, exposedParents: (host.exposedParents ?? []).filter(({ of }) => of === 'state') },
  }),
  ...when(host.stateDir?.writable === false, {
    kind: 'not-writable',
    problem: `${STATE_DIR} cannot be written to`,
    next: 'mount its file system read-write',
  }),
]

/** Reports data and files that the running etcd holds open or has read, and that a new one would not find. */
const missingPathFindings = (
  { layout }: Desired,
  { hasMemberData, deletedOpenFile }: HostObserved,
  { missing }: BootFacts,
): readonly HostFinding[] => [
  ...when(!hasMemberData && !deletedOpenFile, {
    kind: 'data-missing',
    problem: `its data is not in ${layout.dataDir}`,
    next: 'correct data-dir and wal-dir, or leave them out; if a deploy has moved the data of only some members, run it again; if the data is gone, take a backup, and replace the member',
  }),
  ...missing
    .filter((path) => hasMemberData || ![layout.dataDir, layout.walDir].includes(path))
    .map((path) => ({
      kind: 'file-missing' as const,
      problem: `there is no ${path}, which it needs to start`,
      next: 'restore it, or correct the input that sets its directory',
    })),
]

/** Reports a binary that does not run, or whose release is not the running one or a later patch of it. */
const binaryFindings = (observed: Observed, host: HostObserved): readonly HostFinding[] => {
  const problem = whyStartIsUnsafe(observed, host)
  if (problem !== undefined) return [{ kind: 'program-changed', problem, next: FIX_NEXT_START }]
  // Another tool's binary may be a script that reports no version.
  return when(!installationOn(host).foreignBinary && host.binaries.etcd?.version === '', {
    kind: 'program-broken',
    problem: 'its etcd binary does not run any more',
    next: 'run deploy with version, which installs it again',
  })
}

/** Reports TLS files with which a member's new connections would fail, although its open ones still work. */
const unusableTlsFindings = (
  host: HostObserved,
  hosts: readonly HostObserved[],
  now: Date,
): readonly HostFinding[] => {
  const { peerCa } = installationOn(host)
  const distrusted = hosts.filter(
    ({ files: { peerCertificate } }) =>
      peerCa && peerCertificate && !isTrustedBy(peerCertificate.text, peerCa.pem),
  )
  if (host.process?.caChangedSince && distrusted.length > 0) {
    return [
      {
        kind: 'ca-edited',
        problem: `its CA file was changed after it started, and does not cover ${distrusted.map(({ member }) => member).join(', ')}`,
        next: 'put the CA of those certificates back into that file',
      },
    ]
  }
  return when(hasUnusableCertificate(host, hosts, now), CERTIFICATE_UNUSABLE)
}

/** A masked unit has its own finding. */
const bootStartFindings = ({ layout }: Desired, { service }: HostObserved): readonly HostFinding[] =>
  when(!isEnabledAtBoot(service) && service.loadState !== 'masked', {
    kind: 'unit-not-enabled',
    problem: `${unitName(layout)} is ${service.unitFileState || 'not there'}, so it would not start at boot`,
    next: `run ${shell`systemctl enable ${layout.serviceName}`} there`,
  })

const notPersistentFindings = ({ fleeting }: BootFacts): readonly HostFinding[] =>
  describeNonPersistentPaths(fleeting).map((description) => ({ kind: 'lost-at-boot', ...description }))

/** Reports a host whose reboot would end the run: it runs etcd-deploy, or is the jump host. */
const routeFindings = (
  { ssh: { jumps } }: Desired,
  { ssh, address }: Member,
  { route, runsAction: runsEtcdDeploy }: BootFacts,
): readonly HostFinding[] => {
  if (runsEtcdDeploy) {
    const problem = 'is the machine that runs etcd-deploy, so nothing would see it come back'
    return [{ kind: 'runs-the-action', problem, next: 'run this from another machine' }]
  }
  const isListedJump = jumps.some(({ host, port }) => [ssh.host, address].includes(host) && port === ssh.port)
  // Detects a jump host listed under another name: the SSH connection then comes from the host itself.
  // Loopback without a jump host is the agent of a cloud provider's tunnel, which reconnects by itself.
  const isLoopback = route !== undefined && isLoopbackAddress(route.from)
  const isFromItself = isLoopback ? jumps.length > 0 : route !== undefined && route.from === route.to
  return when(isListedJump || isFromItself, {
    kind: 'is-jump-host',
    problem: 'is the jump host of this run, whose connections and locks would all end with its reboot',
    next: 'reach the hosts through a machine that is not a member, or directly',
  })
}
