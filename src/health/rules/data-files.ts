import { shell } from '../../advised-command.js'
import { faultTolerance, quorumOf } from '../../cluster/member.js'
import { type NextStep, advisedRun } from '../../failure.js'
import { memberCause } from '../finding.js'
import { hostReading, type LostFile } from '../host-readings.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { type CheckedMember, memberRule, type RuleInput } from '../rule.js'

/** etcd keeps serving from files that it has open, so only its next start would reveal the loss. */
export const DATA_FILES_IN_PLACE = memberRule({
  kind: 'data-missing',
  title: 'The database and WAL files are in place',
  subject: 'data files',
  reading: (member) => hostReading(member, 'lostFiles'),
  evaluate: (members, input) =>
    members
      .filter(({ reading }) => reading.length > 0)
      .map((member) => {
        const examples = [
          member.reading.find(({ kind }) => kind !== 'wal'),
          member.reading.find(({ kind }) => kind === 'wal'),
        ].filter((file) => file !== undefined)
        const fileKinds = examples.map(({ kind }) => (kind === 'wal' ? 'WAL' : 'database')).join(' and ')
        return {
          severity: 'error',
          members: [member.name],
          ...memberCause(
            member.name,
            `is still running, but would not find its ${fileKinds} after a restart`,
          ),
          evidence: examples.map(describeLostFile).join(', '),
          ...lostFilesAdvice(member, input),
          rootCauseOf: OUTAGE_SYMPTOMS,
        }
      }),
})

const describeLostFile = ({ path, movedTo }: LostFile): string =>
  movedTo === undefined ? `${path} was deleted or replaced` : `${path} was moved to ${movedTo}`

const knownLostFiles = (member: CheckedMember): readonly LostFile[] => {
  const files = hostReading(member, 'lostFiles')
  return files?.ok ? files.value : []
}

/**
 * The advice repairs the database before it takes a backup, because older releases open the file by its path
 * to send a snapshot (bbolt tx.go, WriteTo).
 */
const lostFilesAdvice = (member: CheckedMember, { members }: RuleInput): NextStep => {
  const { name } = member
  const lost = knownLostFiles(member)
  const keepRunning = `do not stop or restart ${name}`
  if (lost.every(({ movedTo }) => movedTo !== undefined))
    return { next: `${keepRunning} before you have moved the files back with mv`, nextRun: null }
  const voters = members.filter(({ health }) => !health.isLearner)
  const serving = voters.filter(({ health }) => !health.down)
  const process = hostReading(member, 'process')
  const service = process?.ok ? process.value.serviceName : undefined
  // A defragmentation copies the open database to a new file (etcd server/storage/backend/backend.go).
  if (lost.every(({ kind }) => kind === 'database')) {
    const operation = `the defrag operation${faultTolerance(voters.length) === 0 ? ' with allow-downtime: true' : ''}`
    // The operation needs all members, and cannot inspect the files of a container.
    const isSupported = service !== undefined && serving.length === voters.length
    return {
      next: `${keepRunning}; run ${isSupported ? operation : 'etcdctl defrag against it'}, which writes the database file again`,
      nextRun: null,
    }
  }
  if (serving.filter((other) => knownLostFiles(other).length === 0).length < quorumOf(voters.length))
    return { next: adviceWithoutIntactQuorum(serving), nextRun: null }
  const next = service
    ? `run the backup operation, then ${shell`systemctl stop ${service}`} on ${name}, and then the deploy operation, which replaces the member`
    : `run the backup operation, and then replace ${name} with the tool that manages its container`
  return { next, nextRun: advisedRun('backup') }
}

const adviceWithoutIntactQuorum = (serving: readonly CheckedMember[]): string => {
  const hasDatabase = serving.some((member) => knownLostFiles(member).every(({ kind }) => kind === 'wal'))
  const steps = [
    'do not stop or restart any member, because there is no quorum of intact members',
    ...(hasDatabase
      ? []
      : [
          "save a copy of the open database from /proc/PID/fd, recreate member/snap for etcd's user if it is gone, and run etcdctl defrag, which writes the database file again",
        ]),
    'run the backup operation, and then the restore operation with that snapshot',
  ]
  return steps.join('; ')
}
