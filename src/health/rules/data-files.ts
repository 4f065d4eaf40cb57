import { quorumOf } from '../../cluster/member.js'
import { hostSignal, type LostFile } from '../host-signals.js'
import { type CheckedMember, memberRule, type RuleInput } from '../rule.js'

/** etcd keeps serving from files that it has open, so only its next start would reveal the loss. */
export const DATA_FILES_IN_PLACE = memberRule({
  kind: 'data-missing',
  title: 'The database and WAL files are in place',
  subject: 'data files',
  signal: (member) => hostSignal(member, 'lostFiles'),
  evaluate: (members, input) =>
    members
      .filter(({ signal }) => signal.length > 0)
      .map((member) => {
        const examples = [
          member.signal.find(({ kind }) => kind !== 'wal'),
          member.signal.find(({ kind }) => kind === 'wal'),
        ].filter((file) => file !== undefined)
        const what = examples.map(({ kind }) => (kind === 'wal' ? 'WAL' : 'database')).join(' and ')
        return {
          severity: 'error',
          members: [member.name],
          cause: `${member.name} is still running, but would not find its ${what} after a restart`,
          evidence: examples.map(describeLostFile).join(', '),
          next: lostFilesAdvice(member, member.signal, input),
          isRootCause: true,
        }
      }),
})

const describeLostFile = ({ path, movedTo }: LostFile): string =>
  movedTo === undefined ? `${path} was deleted or replaced` : `${path} was moved to ${movedTo}`

const lostFilesAdvice = (
  { name, host }: CheckedMember,
  lost: readonly LostFile[],
  { members }: RuleInput,
): string => {
  const keep = `do not stop or restart ${name}`
  if (lost.every(({ movedTo }) => movedTo !== undefined))
    return `${keep}; run operation: backup, and move the files back with mv`
  // A defragmentation copies the open database to a new file (etcd server/storage/backend/backend.go).
  if (lost.every(({ kind }) => kind === 'database'))
    return `${keep}; run operation: backup, and then operation: defrag${members.length < 3 ? ' with allow-downtime: true' : ''}, which writes the database file again`
  const voters = members.filter(({ health }) => !health.isLearner)
  const intact = voters.filter((member) => {
    const files = hostSignal(member, 'lostFiles')
    return !member.health.down && !(files?.ok && files.value.length > 0)
  })
  if (intact.length < quorumOf(voters.length))
    return 'do not stop or restart any member, because there is no quorum of intact members; run operation: backup now, and then operation: restore with that snapshot'
  const service = host?.ok && host.value.process.ok && host.value.process.value.serviceName
  return service
    ? `run operation: backup, then systemctl stop ${service} on ${name}, and then operation: deploy, which replaces the member`
    : `run operation: backup, and then replace ${name} with the tool that manages its container`
}
