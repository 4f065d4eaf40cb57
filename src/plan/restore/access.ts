/** Checks how restoring a whole cluster changes etcd's authentication. */
import type { AuthState, DigestsByName } from '../../cluster/auth/access.js'
import { type Bytes, listSample, NO_KEYS, sampleWithKey } from '../../cluster/keys/keys.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { isPlainUrl } from '../../cluster/member.js'
import type { AuthenticationRefusal } from '../../cluster/status/answers.js'
import { commonNameOf } from '../../etcd/common-name.js'
import { commonNameIn } from '../../etcd/settings/peer-names.js'
import { when } from '../findings.js'
import { ABOUT_CLUSTER, type Finding } from '../plan.js'
import { hostOf } from '../state/hosts.js'
import { installationOn } from '../state/installation.js'
import type { RestoreSituation } from './old-cluster.js'

const accountChanges = (noun: string, current: DigestsByName, restored: DigestsByName): readonly string[] => {
  if (current === undefined || restored === undefined) return [`the ${noun} could not be compared`]
  const clause = (verb: string, names: readonly Bytes[]): readonly string[] =>
    when(names.length > 0, `${noun} that ${verb}: ${listSample(names.reduce(sampleWithKey, NO_KEYS))}`)
  const [before, after] = [[...current.keys()], [...restored.keys()]]
  return [
    ...clause(
      'come back',
      after.filter((name) => !current.has(name)),
    ),
    ...clause(
      'go',
      before.filter((name) => !restored.has(name)),
    ),
    ...clause(
      'change',
      before.filter((name) => restored.has(name) && restored.get(name) !== current.get(name)),
    ),
  ]
}

const AUTH_DISABLED =
  'the restore disables authentication, because it is off in the snapshot: every certificate of the CA can then read and write all keys; ' +
  'restore a later snapshot, or deploy with authentication set to true at once'

const AUTH_ENABLED =
  'authentication is on in the snapshot: users, passwords and roles will be those of that time'

/**
 * Returns warnings on how a restore changes etcd's authentication, users and roles. `old` has the
 * authentication of each old database that could be read.
 */
export const accessWarnings = (old: readonly AuthState[], snapshot: AuthState): readonly string[] => {
  const current = old.find(({ isOn }) => isOn) ?? old[0]
  const names = listSample([...(snapshot.users?.keys() ?? [])].reduce(sampleWithKey, NO_KEYS))
  const userWarnings = when(
    names !== '',
    `the snapshot brings these users, with their passwords and permissions of that time: ${names}`,
  )
  if (!snapshot.isOn && !current?.isOn) return userWarnings
  const changes = current && [
    ...accountChanges('users', current.users, snapshot.users),
    ...accountChanges('roles', current.roles, snapshot.roles),
  ]
  return [
    snapshot.isOn ? AUTH_ENABLED : AUTH_DISABLED,
    ...when(
      current?.isOn === false,
      'the restore enables authentication: clients without a user are locked out',
    ),
    ...(changes?.length ? [changes.join('; ')] : []),
    ...userWarnings,
  ]
}

/** Checks whether the members' certificates could name one of the snapshot's users. */
const mayAcceptMemberCertificates = (
  { desired, observed }: RestoreSituation,
  users: DigestsByName,
): boolean =>
  desired.members.some((member) => {
    const host = hostOf(observed, member)
    if (isPlainUrl(member.clientUrl) || !installationOn(host).acceptsCertificateLogin) return false
    // If the inputs decide the subject, the restore replaces a certificate that has another one.
    const retained = policyOn(host).setsCertificate
      ? []
      : [host.files.serverCertificate, host.files.peerCertificate]
    const names = [
      ...retained.map((file) => commonNameOf(file?.text ?? '')),
      commonNameIn(desired.certificates.subject),
    ]
    return names.some((name) => name !== '' && (users?.has(Buffer.from(name).toString('latin1')) ?? true))
  })

/**
 * Reports a snapshot whose authentication would lock out etcd-deploy, so that the restore could not verify
 * its result. `refusal` is the response to `etcd-user` from a temporary etcd that runs on the snapshot.
 */
export const lockedOutFindings = (
  situation: RestoreSituation,
  { isOn, users }: AuthState,
  refusal: AuthenticationRefusal | undefined,
): readonly Finding[] => {
  const { etcdUser } = situation.desired
  const setsSubject = situation.observed.hosts.every((host) => policyOn(host).setsCertificate)
  const isRefused =
    etcdUser === undefined ? !mayAcceptMemberCertificates(situation, users) : refusal !== undefined
  const why = refusal
    ? `rejects the user ${etcdUser}: ${refusal.message}`
    : 'has no user for the certificates of the members'
  return when(isOn && isRefused, {
    kind: 'authentication',
    about: ABOUT_CLUSTER,
    problem: `authentication is on in the snapshot, and ${why}; the restored cluster could not be checked`,
    next: `set etcd-user and etcd-password to a user with the role root, with the password that it had when the snapshot was taken${setsSubject ? '; or omit both, and set certificate-subject: CN=root' : ''}`,
  })
}
