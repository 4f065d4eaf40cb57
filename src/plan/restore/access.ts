/** What a whole restore does to etcd's authentication. */
import type { Access, Accounts } from '../../cluster/access.js'
import { type Bytes, listSample, NO_KEYS, sampleWithKey } from '../../cluster/keys.js'
import { when } from '../findings.js'

/** Returns a clause for each way in which the users or the roles of a snapshot differ from the cluster's. */
const accountChanges = (noun: string, now: Accounts, then: Accounts): readonly string[] => {
  if (now === undefined || then === undefined) return [`the ${noun} could not be compared`]
  const clause = (fate: string, names: readonly Bytes[]): readonly string[] =>
    when(names.length > 0, `${noun} that ${fate}: ${listSample(names.reduce(sampleWithKey, NO_KEYS))}`)
  const [before, after] = [[...now.keys()], [...then.keys()]]
  return [
    ...clause(
      'come back',
      after.filter((name) => !now.has(name)),
    ),
    ...clause(
      'go',
      before.filter((name) => !then.has(name)),
    ),
    ...clause(
      'change',
      before.filter((name) => then.has(name) && then.get(name) !== now.get(name)),
    ),
  ]
}

const SWITCHED_OFF =
  'the restore switches authentication off, because it is off in the snapshot: every certificate of the CA can then read and write all keys; ' +
  'restore a later snapshot, or switch it on again at once (docs/authentication.md)'

const STAYS_ON =
  "authentication is on in the snapshot: users, passwords and roles will be those of that time, and the final check and backup need the role root for the name (CN) in the members' certificates"

/**
 * Returns warnings on how a restore changes etcd's authentication, users and roles. `old` has the
 * authentication of each old database that could be read.
 */
export const accessWarnings = (old: readonly Access[], snapshot: Access): readonly string[] => {
  const now = old.find(({ isOn }) => isOn) ?? old[0]
  if (!snapshot.isOn && !now?.isOn) return []
  const changes = now && [
    ...accountChanges('users', now.users, snapshot.users),
    ...accountChanges('roles', now.roles, snapshot.roles),
  ]
  return [
    snapshot.isOn ? STAYS_ON : SWITCHED_OFF,
    ...when(
      now?.isOn === false,
      'the restore switches authentication on: clients without a user are locked out',
    ),
    ...(changes?.length ? [changes.join('; ')] : []),
  ]
}
