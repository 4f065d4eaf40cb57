/** The credentials with which a deploy tests the logins of the declared users. */
import type { Credential, DeclaredUser } from '../../cluster/auth/users.js'
import { Failure, type StateFacts } from '../../failure.js'
import { clientSubject, issueClientCertificate } from '../../pki/issue.js'
import { membersIn, type Stage } from '../../plan/stage.js'
import { issuePair } from '../certificates/issue.js'
import type { Run } from '../run.js'

/** Checks whether these stages test the login of a certificate user, which needs a signed certificate. */
export const testsCertificateLogins = (
  { desired }: Pick<Run, 'desired'>,
  stages: readonly Stage[],
): boolean =>
  membersIn(stages, 'logins').length > 0 && (desired.users ?? []).some((user) => !user.usesPassword)

/** Issues a certificate that is only used to test a user's login; undefined if the run cannot sign. */
const issueTestPair = async (run: Run, { name, usesPassword }: DeclaredUser): Promise<Credential['pair']> => {
  const { desired } = run
  const { authority, issuer } = run.inputs
  if (issuer) {
    const request = {
      subject: clientSubject(name, usesPassword),
      sans: { dns: [], ips: [] },
      key: desired.certificates.key,
      usages: ['clientAuth'],
    } as const
    return issuePair(run, { holder: { client: name }, request })
  }
  const pair =
    authority && (await issueClientCertificate(authority, { hours: 1, now: new Date(), name, usesPassword }))
  if (pair) run.maskSecret(pair.privateKeyPem())
  return pair
}

/**
 * Returns the password of each declared user, and a certificate if these stages test the logins over TLS.
 * Certificates are issued before the first stage, because signing can fail. Throws Failure, with `state`.
 */
export const credentialsFor = async (
  run: Run,
  stages: readonly Stage[],
  state: StateFacts,
): Promise<readonly Credential[]> => {
  const { desired } = run
  const { secrets } = run.inputs
  const needsPairs =
    membersIn(stages, 'logins').length > 0 &&
    desired.members.some(({ clientUrl }) => clientUrl.startsWith('https:'))
  const credentials: Credential[] = []
  for (const user of desired.users ?? []) {
    const password = () =>
      user.name === desired.etcdUser ? secrets.etcdPassword : (secrets.userPasswords.get(user.name) ?? '')
    const pair = await (needsPairs ? issueTestPair(run, user) : undefined)?.catch((error: unknown) => {
      throw error instanceof Failure ? error.withState(state) : error
    })
    credentials.push({ user, ...(user.usesPassword && { password }), ...(pair && { pair }) })
  }
  return credentials
}
