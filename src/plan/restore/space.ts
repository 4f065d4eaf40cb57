/** The disk space that `restore` and `restore-keys` need on each host. */
import type { ChosenSnapshot } from '../../cluster/data/snapshots.js'
import { type Desired, desiredFor } from '../../cluster/desired.js'
import { type Member, quorumOf } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { SCRATCH_PARENT } from '../../cluster/paths.js'
import { spaceForScratch, spaceForSnapshot } from '../../cluster/sizes.js'
import { type Copies, type DataCopy, directoryOfWal } from '../checks/copies.js'
import { type HostTask, shortages } from '../checks/space.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { aboutMembers, type Finding } from '../plan.js'
import { hostOf } from '../state/hosts.js'
import { type RestoreSituation, uncommittedRestore } from './old-cluster.js'

const temporaryCopies = ({ stateDir: fact }: HostObserved, size: number) => ({
  file: { path: SCRATCH_PARENT, fact, bytes: size, why: 'it holds a copy of the snapshot' },
  etcd: { path: SCRATCH_PARENT, fact, bytes: spaceForScratch(size), why: 'a temporary etcd opens it' },
})

const shortagesOn = (
  { desired, observed }: { readonly desired: Desired; readonly observed: Observed },
  member: Member,
  copies: Copies,
  tasks: readonly HostTask[] = [],
): readonly HostFinding[] =>
  shortages(
    {
      desired: desiredFor(desired, member),
      observed,
      host: hostOf(observed, member),
      tasks: new Set(tasks),
      copies,
    },
    'free up space there',
  )

const isStoppedCluster = ({ hosts }: Observed): boolean =>
  hosts.some(({ hasMemberData }) => hasMemberData) &&
  hosts.filter(({ service }) => service.activeState === 'active').length < quorumOf(hosts.length)

/**
 * Reports each file system that a restore would leave without the member's reserve. The first host tests the
 * snapshot before it builds its data, and takes a backup once the copy of the snapshot is deleted.
 */
export const restoreSpaceFindings = (
  situation: RestoreSituation,
  member: Member,
  { size }: ChosenSnapshot,
  installsRelease: boolean,
): readonly HostFinding[] => {
  const { layout, snapshot, members } = desiredFor(situation.desired, member)
  const host = hostOf(situation.observed, member)
  const isFirst = member.name === members[0]!.name
  // The new data of an interrupted restore is deleted first, so it counts as free.
  const leftoverBytes = situation.hostFacts.find((facts) => facts.member === member.name)?.leftoverBytes ?? 0
  const why = 'the new data is built beside the old'
  const newData: readonly DataCopy[] = [
    { path: layout.dataDir, fact: host.dataDir, bytes: size - leftoverBytes, why },
    { ...directoryOfWal(layout, host), bytes: spaceForScratch(0), why },
  ]
  const { file, etcd } = temporaryCopies(host, size)
  const isResumed = uncommittedRestore(situation) !== undefined
  const check = (steps: Copies['steps'], mayUseReserve = false): readonly HostFinding[] =>
    shortagesOn(situation, member, { steps, dbSize: size, mayUseReserve }, when(installsRelease, 'install'))
  // While the old cluster is down, only a disk that would really fill blocks the restore.
  const isDown = isResumed || isStoppedCluster(situation.observed)
  const findings = check([[file, ...newData], isFirst ? [file, etcd] : []], isDown)
  if (findings.length > 0 || !isFirst || isResumed || snapshot.when === 'never') return findings
  const bytes = spaceForSnapshot(size, snapshot.verify)
  const backup = { path: snapshot.dir, fact: host.snapshotDir, bytes, why: 'the restore ends with a backup' }
  return check([[...newData, backup]]).map((finding) => ({
    ...finding,
    next: `set snapshot to never to skip that backup, or ${finding.next}`,
  }))
}

const databaseOf = ({ cluster }: Observed, name: string): number =>
  cluster?.statuses?.find(({ member }) => member === name)?.dbSize ?? 0

/** Reports a lack of space on the host that opens the snapshot for `restore-keys`. */
export const openSnapshotSpaceFindings = (
  desired: Desired,
  observed: Observed,
  member: Member,
  { size }: ChosenSnapshot,
  installsRelease: boolean,
): readonly Finding[] => {
  const { file, etcd } = temporaryCopies(hostOf(observed, member), size)
  const copies = { steps: [[file, etcd]], dbSize: databaseOf(observed, member.name) }
  const findings = shortagesOn({ desired, observed }, member, copies, when(installsRelease, 'install'))
  return withSubject(aboutMembers(member.name), findings)
}

/** Reports each member whose disk would fill if `restore-keys` added `bytes` to its database. */
export const addedKeysSpaceFindings = (
  desired: Desired,
  observed: Observed,
  bytes: number,
  opened: { readonly member: string; readonly size: number },
): readonly Finding[] =>
  desired.members.flatMap((member) => {
    const host = observed.hosts.find((one) => one.member === member.name)
    if (host === undefined || bytes === 0) return []
    const path = desiredFor(desired, member).layout.dataDir
    const keys = { path, fact: host.dataDir, bytes, why: 'the keys enlarge the database' }
    const { file, etcd } = temporaryCopies(host, opened.size)
    const steps = [host.member === opened.member ? [file, etcd, keys] : [keys]]
    const findings = shortagesOn({ desired, observed }, member, { steps, dbSize: 0, mayUseReserve: true })
    return withSubject(aboutMembers(host.member), findings)
  })
