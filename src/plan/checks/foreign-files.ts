/*
 * No run replaces a file that is neither the member's nor left by etcd-deploy, or takes over a directory with
 * such files. The rule is checked on the planned stages, so it holds whichever planner made them.
 */
import { type Desired, desiredFor } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { tlsFilePaths, toolPath, unitName, unitPath } from '../../cluster/paths.js'
import { caNamesMissingFrom, sameCaBundle } from '../../pki/trust.js'
import { visibleLine } from '../../text.js'
import { blockedIfAny } from '../blocked.js'
import { certificateDifferences, releaseDifferences } from '../differences/differences.js'
import { when } from '../findings.js'
import type { Plan } from '../plan.js'
import { membersIn, type Stage } from '../stage.js'
import { hostOf } from '../state/hosts.js'
import {
  factsAtTargetPaths,
  foreignEntryAt,
  hasReusableCaFile,
  ownershipOn,
  reusableTools,
  TOOLS,
} from './file-ownership.js'
import { type Conflict, conflictFindings } from './foreign-file-advice.js'

/** `missing-tools` leaves the tools alone that have the right version, whereas `release` replaces all. */
type Write = 'missing-tools' | 'release' | 'ca' | 'pair' | 'unit' | 'directories'

/** The writes of each preparation, part of a restart, and other stage that installs files. */
const WRITES: Readonly<Record<string, readonly Write[]>> = {
  'install-release': ['missing-tools', 'directories'],
  'place-certificates': ['ca', 'pair', 'directories'],
  'write-unit': ['unit', 'directories'],
  release: ['release'],
  ca: ['ca'],
  certificate: ['pair'],
  unit: ['unit'],
  tools: ['release'],
  certificates: ['pair'],
  'late-certificates': ['pair'],
  correct: ['pair'],
}

interface PlannedFor {
  /** The state that the plan reaches. */
  readonly target: Desired
  readonly observed: Observed
  readonly now: Date
  /** The input `version`, if a later step of the run may install it. */
  readonly finalVersion?: string
}

/** Refuses a plan that would replace other software's files, and lists them all. */
export const blockForeignFiles = (plan: Plan, planned: PlannedFor): Plan => {
  if (plan.kind === 'blocked') return plan
  const { target, observed } = planned
  const conflicts = target.members.flatMap((member) =>
    conflictsOn({ ...planned, target: desiredFor(target, member) }, member, plan.stages),
  )
  const findings = conflictFindings({ conflicts, target, observed, stages: plan.stages })
  return blockedIfAny('this run would replace files that etcd-deploy did not install', findings) ?? plan
}

const plannedWrites = (stages: readonly Stage[], { name }: Member): readonly Write[] =>
  stages
    .flatMap((stage) =>
      stage.items.flatMap((item): readonly string[] => {
        if (item.member !== name) return []
        return 'act' in item ? [item.act] : 'parts' in item ? item.parts : [stage.kind]
      }),
    )
    .flatMap((work) => WRITES[work] ?? [])

/** The plan of a forced rebuild ends before the other hosts rejoin, so it has no stages for them yet. */
const writesOfRejoin = ({ target, observed, now }: PlannedFor, member: Member): readonly Write[] => {
  const host = hostOf(observed, member)
  return [
    ...when(releaseDifferences(target, host).length > 0, 'install-release'),
    ...when(certificateDifferences(target, member, host, now).length > 0, 'place-certificates'),
    'write-unit',
  ].flatMap((work) => WRITES[work]!)
}

const conflictsOn = (planned: PlannedFor, member: Member, stages: readonly Stage[]): readonly Conflict[] => {
  const { target, observed } = planned
  // Another tool's layout gets our files only in our own directories. members/copy-model.ts checks its joins.
  if (!policyOf(target.layout).setsDirectories) return []
  const rejoins = membersIn(stages, 'force').some((survivor) => survivor !== member.name)
  const writes = new Set(rejoins ? writesOfRejoin(planned, member) : plannedWrites(stages, member))
  if (writes.size === 0) return []
  const host = hostOf(observed, member)
  const owns = ownershipOn(target, observed, member)
  const from = (input: Conflict['input'], problems: readonly string[]): readonly Conflict[] =>
    problems.map((problem) => ({ member, input, problem }))
  return [
    ...from('ca-dir', writes.has('ca') ? caProblems(target, host, owns.ca) : []),
    ...from('ca-dir', writes.has('pair') && !owns.pair ? pairProblems(target, host) : []),
    ...from('bin-dir', owns.binaries ? [] : binaryProblems(planned, host, writes)),
    ...from('service-name', writes.has('unit') && !owns.unit ? unitProblems(target, host) : []),
    ...from(undefined, writes.has('directories') && !owns.unit ? directoryProblems(target, host) : []),
  ]
}

const NOT_A_FILE = 'is a broken link, or not a regular file'

const caProblems = ({ layout, certificates: { caPem } }: Desired, host: HostObserved, isOurs: boolean) => {
  const facts = factsAtTargetPaths(host)
  const [path, file] = [tlsFilePaths(layout).ca, facts.files.ca]
  if (foreignEntryAt(facts, path)) return when(!isOurs, `${path} ${NOT_A_FILE}`)
  if (file === undefined || caPem === '' || hasReusableCaFile(layout, caPem, host)) return []
  const [surplus, lacking] = [caNamesMissingFrom(file.text, caPem), caNamesMissingFrom(caPem, file.text)]
  const [kubernetesFile] = facts.kubernetesCertificates ?? []
  // A member may have shared this file from the start.
  if (kubernetesFile !== undefined && surplus.length + lacking.length > 0)
    return [
      `${path} has other CAs than ca-cert, and Kubernetes reads it too: it is next to ${kubernetesFile}`,
    ]
  if (isOurs) return []
  if (sameCaBundle(file.text, caPem))
    return [
      `${path} has the CAs of ca-cert, but with mode 0${file.mode} and owner ${file.owner}, ${layout.serviceUser} may not be able to read it, or other users can change it`,
    ]
  if (surplus.length > 0)
    return [`${path} has a CA that is not in ca-cert (${visibleLine(surplus.slice(0, 3).join('; '))})`]
  return [`${path} does not have the same certificates as ca-cert, or cannot be read`]
}

const pairProblems = ({ layout }: Desired, host: HostObserved): readonly string[] => {
  const facts = factsAtTargetPaths(host)
  return (['serverCertificate', 'serverKey'] as const).flatMap((role) => {
    const path = tlsFilePaths(layout)[role]
    if (foreignEntryAt(facts, path)) return `${path} ${NOT_A_FILE}`
    return when(
      facts.files[role] !== undefined,
      `${path} exists, and nothing shows that etcd-deploy issued it`,
    )
  })
}

const binaryProblems = (
  { target: { layout, release }, finalVersion }: PlannedFor,
  host: HostObserved,
  writes: ReadonlySet<Write>,
): readonly string[] => {
  // An upgrade later in this run would replace even the tools that fit the first step.
  const version = finalVersion || release.version
  const replacesAll = writes.has('release') || (writes.has('unit') && version !== release.version)
  if (!replacesAll && !writes.has('missing-tools')) return []
  const kept = replacesAll ? [] : reusableTools(layout, version, host)
  return TOOLS.filter((tool) => !kept.includes(tool))
    .flatMap((tool) => foreignEntryAt(factsAtTargetPaths(host), toolPath(layout, tool)) ?? [])
    .map(
      ({ path, version: found }) =>
        `${path} exists${found && ` (version ${found})`}, and would be replaced with that of etcd ${version}`,
    )
}

const unitProblems = ({ layout }: Desired, host: HostObserved): readonly string[] => {
  const [path, name] = [unitPath(layout), unitName(layout)]
  const { unit, loadState, needsReload } = host.service
  if (foreignEntryAt(host, path)) return [`${path} ${NOT_A_FILE}`]
  if (unit !== undefined) return [`${path} exists, and etcd-deploy did not write it`]
  // Until it reloads, systemd also lists a unit whose file was deleted.
  const isElsewhere = needsReload
    ? host.otherStoppedEtcds?.some((other) => other.name === name)
    : loadState !== 'not-found'
  return when(isElsewhere, `${name} is installed, for example by a package, and ${path} would override it`)
}

/** The entries that etcd creates in its data and WAL directories. */
const ETCD_ENTRY = /^(?:member|wal)$|\.(?:wal|tmp|broken)$/

/** A replacement accepts data directories that are not empty, because a lost member leaves files. */
const directoryProblems = ({ layout }: Desired, host: HostObserved): readonly string[] =>
  (['dataDir', 'walDir'] as const).flatMap((key) => {
    const { entries = [], mode, owner } = host[key] ?? {}
    const others = entries.filter((entry) => !ETCD_ENTRY.test(entry))
    return when(
      others.length > 0 && !host.hasMemberData && (mode !== '700' || owner !== layout.serviceUser),
      `${layout[key]} has other files (${others.join(', ')}), and would become private to ${layout.serviceUser}`,
    )
  })
