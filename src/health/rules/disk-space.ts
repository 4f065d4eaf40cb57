import { shell } from '../../advised-command.js'
import { isWithin } from '../../cluster/paths.js'
import { LOW_DISK_SHARE, memberReserve, shortSize, WAL_AT_START } from '../../cluster/sizes.js'
import { type NextStep, advisedRun } from '../../failure.js'
import { count } from '../../text.js'
import { type DiskReading, hostReading } from '../host-readings.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { type CheckedMember, memberRule } from '../rule.js'
import { hasCrashed } from '../service-state.js'

const MIN_FREE_INODES = 16
const LOW_INODES = 10_000

interface DiskProblem extends NextStep {
  readonly condition: string
  readonly evidence: string
  /** etcd may exit at any moment because of this problem. */
  readonly isFatal: boolean
}

export const ROOM_ON_DISK = memberRule({
  kind: 'disk-full',
  title: 'The disks are writable, and have free space and inodes',
  subject: 'disk space',
  reading: (member) => hostReading(member, 'disks'),
  evaluate: (members) =>
    members.flatMap((member) => {
      const problems = member.reading.flatMap((disk) => {
        const problem = diskProblem(disk, member)
        return problem ? { ...problem, path: disk.path } : []
      })
      // By default, the WAL is inside the data directory.
      const distinct = problems.filter(
        ({ path, condition, isFatal }, index) =>
          !problems
            .slice(0, index)
            .some(
              (outer) =>
                isWithin(path, outer.path) && outer.condition === condition && outer.isFatal === isFatal,
            ),
      )
      return distinct.map(({ condition, evidence, next, nextRun, isFatal }) => {
        const crashed = isFatal ? crashedServiceName(member) : undefined
        return {
          severity: crashed ? 'error' : 'warning',
          members: [member.name],
          cause: `the disk of ${member.name} ${condition}, and etcd stops when it cannot write`,
          evidence,
          next: crashed ? `${next}; then run ${shell`systemctl restart ${crashed}`} there` : next,
          nextRun,
          ...(crashed && { rootCauseOf: OUTAGE_SYMPTOMS }),
        }
      })
    }),
})

const crashedServiceName = ({ health, host }: CheckedMember): string | undefined => {
  if (!health.down || !host?.ok || !host.value.service.ok) return undefined
  const service = host.value.service.value
  return hasCrashed(service) ? service.name : undefined
}

const diskProblem = (disk: DiskReading, member: CheckedMember): DiskProblem | undefined => {
  if (disk.isReadOnly) {
    return {
      condition: 'is read-only',
      evidence: disk.path,
      next: `check dmesg on ${member.name} for disk errors, and mount the file system read-write`,
      isFatal: true,
    }
  }
  const problems = [lowSpaceProblem(disk, member), lowInodesProblem(disk, member)]
  return problems.find((problem) => problem?.isFatal) ?? problems.find(Boolean)
}

const lowSpaceProblem = (
  { usedFor, path, freeBytes, totalBytes }: DiskReading,
  { name, health }: CheckedMember,
): DiskProblem | undefined => {
  if (freeBytes >= memberReserve(usedFor === 'wal' ? 0 : health.dbSize, { totalBytes })) return undefined
  const isLow = freeBytes < memberReserve(0, { totalBytes })
  const need = isLow ? '' : `, and a snapshot from the leader needs ${shortSize(health.dbSize)}`
  return {
    condition: 'is nearly full',
    evidence: `${shortSize(freeBytes)} are free in ${path}${need}`,
    next: `free up space on ${name} (the snapshots operation lists snapshots and old data)`,
    nextRun: advisedRun('snapshots'),
    isFatal: freeBytes < WAL_AT_START,
  }
}

const lowInodesProblem = (
  { path, freeInodes, totalInodes }: DiskReading,
  { name }: CheckedMember,
): DiskProblem | undefined => {
  const isFatal = freeInodes < MIN_FREE_INODES
  const isLow = isFatal || freeInodes < Math.min(LOW_DISK_SHARE * totalInodes, LOW_INODES)
  if (totalInodes === 0 || !isLow) return undefined
  return {
    condition: 'is running out of inodes',
    evidence: `${count(freeInodes, 'inode is', 'inodes are')} free in ${path}`,
    next: `delete unneeded files from that file system on ${name} (${shell`du --inodes -x`} finds them)`,
    isFatal,
  }
}
