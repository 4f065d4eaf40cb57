/** What the declared users log in with while a deploy tries them. */
import type { Credential, DeclaredUser } from '../../cluster/auth/users.js'
import { Failure, type StateFacts } from '../../failure.js'
import { clientSubject, issueClientCertificate } from '../../pki/issue.js'
import { membersIn, type Stage } from '../../plan/stage.js'
import { issuePair } from '../certificates/issue.js'
import type { Run } from '../run.js'

/** Checks whether these stages try the login of a user that a certificate names, which must be signed. */
export const triesCertificates = ({ inputs }: Pick<Run, 'inputs'>, stages: readonly Stage[]): boolean =>
  membersIn(stages, 'logins').length > 0 && (inputs.desired.users ?? []).some((user) => !user.usesPassword)

/** Issues a certificate that serves only to try a user's login; undefined if the run cannot sign. */
const trialPairFor = async (run: Run, { name, usesPassword }: DeclaredUser): Promise<Credential['pair']> => {
  const { authority, issuer, desired } = run.inputs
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
  if (pair) run.keepSecret(pair.privateKeyPem())
  return pair
}

/**
 * Returns the password of each declared user, and a certificate if these stages try the logins over TLS. They
 * are made before the first stage, because signing can fail. Throws Failure, with `state`.
 */
export const credentialsFor = async (
  run: Run,
  stages: readonly Stage[],
  state: StateFacts,
): Promise<readonly Credential[]> => {
  const { desired, secrets } = run.inputs
  const needsPairs =
    membersIn(stages, 'logins').length > 0 &&
    desired.members.some(({ clientUrl }) => clientUrl.startsWith('https:'))
  const credentials: Credential[] = []
  for (const user of desired.users ?? []) {
    const password = () =>
      user.name === desired.etcdUser ? secrets.etcdPassword : (secrets.userPasswords.get(user.name) ?? '')
    const pair = await (needsPairs ? trialPairFor(run, user) : undefined)?.catch((error: unknown) => {
      throw error instanceof Failure ? error.withState(state) : error
    })
    credentials.push({ user, ...(user.usesPassword && { password }), ...(pair && { pair }) })
  }
  return credentials
}
