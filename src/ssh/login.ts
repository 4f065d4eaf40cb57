import type { AuthHandlerMiddleware, Client, ParsedKey } from 'ssh2'
import { shell } from '../advised-command.js'
import { visibleLine } from '../text.js'
import { certifiedKeys, identityAgent, type CertifiedKey, type Credentials } from './agent.js'
import { ssh2 } from './library.js'
import type { LoginAttempt, LoginEnding } from './failure-kinds.js'
import { describeCertificate, type SshCertificate, keyIdOf, type KeyId } from './wire.js'

/** Explains why certificates were rejected, or lack their key. Undefined if the login had none. */
export const explainCertificateLogin = ({
  user,
  certificates,
  certificateWithoutKey,
}: Pick<LoginAttempt, 'user' | 'certificates' | 'certificateWithoutKey'>):
  | { readonly tried: string; readonly next: string }
  | undefined => {
  if (certificateWithoutKey) {
    return {
      tried: `the ssh-agent does not have the key of ssh-certificate (${describeCertificate(certificateWithoutKey)})`,
      next: 'add that key to the agent with ssh-add, or set ssh-private-key',
    }
  }
  const [first] = certificates
  if (!first) return undefined
  const which = certificates.map(describeCertificate).join('; ')
  return {
    tried: `${certificates.length === 1 ? 'the certificate was' : 'the certificates were'} not accepted (${which})`,
    next: certificateAdvice(first, user),
  }
}

/** Principals are not validated earlier, because only the host knows which fit (AuthorizedPrincipalsFile). */
const certificateAdvice = ({ principals, authority }: SshCertificate, user: string): string => {
  const checkTrust = `check that TrustedUserCAKeys in the sshd_config there points to a file with the CA ${authority.fingerprint}`
  if (principals.includes(user)) return checkTrust
  const signForUser = `have the certificate signed for ${user}`
  return principals.length === 0
    ? `${signForUser}, because sshd accepts none without a principal; then ${checkTrust}`
    : `${signForUser}, or let AuthorizedPrincipalsFile there list one of its principals for ${user}; then ${checkTrust}`
}

/** ssh2's callback that picks the next login method, and a record of the server's responses. */
export interface LoginRecorder {
  readonly handler: AuthHandlerMiddleware
  readonly recordBanner: (text: string) => void
  /** Returns the banners that may explain a failed login, as one line. */
  banner(): string
  attempt(): Promise<LoginAttempt>
}

/** The number of characters that are kept of a server's banners. */
const MAX_BANNER_LENGTH = 4096

/**
 * Creates ssh2's login handler, which tries the method "none", certificates and keys in turn, and records the
 * attempt for a failure message. `client` returns the client that logs in, once it exists.
 */
export const createLoginRecorder = (
  user: string,
  credentials: Credentials,
  client: () => Client | null,
): LoginRecorder => {
  const { key, certificate, agentSocket, loginKeys } = credentials
  let certificates: readonly SshCertificate[] = []
  let serverAuthMethods: readonly string[] = []
  let allowsPublicKey = false
  let isPartialSuccess = false
  let hasOfferedKey = false
  let banner = ''
  // "none" comes first, because it makes the server list its methods, and Tailscale SSH logs in with it.
  const methods: object[] = [{ type: 'none', username: user }]
  if (key ? certificate : agentSocket) {
    const find = async (): Promise<readonly CertifiedKey[]> => {
      const certified = await certifiedKeys(credentials)
      certificates = certified.map((one) => one.certificate)
      return certified
    }
    methods.push({ type: 'agent', username: user, agent: identityAgent(find, client) })
  }
  if (key) methods.push({ type: 'publickey', username: user, key: key.key })
  else if (agentSocket) methods.push({ type: 'agent', username: user, agent: agentSocket })
  if (loginKeys) {
    const agent = identityAgent(() => Promise.resolve(loginKeys.identities), client)
    methods.push({ type: 'agent', username: user, agent })
  }

  const handler = (
    methodsLeft: readonly string[] | null,
    partialSuccess?: boolean | null,
  ): object | false => {
    if (methodsLeft) {
      // Tailscale SSH denies access with a banner and no method.
      if (!hasOfferedKey && methodsLeft.length === 0) return false
      // A banner before the first list of methods is a general notice, and explains no rejection.
      if (!hasOfferedKey) banner = ''
      // Detect a server that accepted the key but wants a second method. ssh2 loses `partialSuccess` for an
      // RSA key, which it offers again, so it also counts if the server no longer lists publickey.
      if (
        hasOfferedKey &&
        (partialSuccess || (allowsPublicKey && methodsLeft.length > 0 && !methodsLeft.includes('publickey')))
      )
        isPartialSuccess = true
      allowsPublicKey ||= methodsLeft.includes('publickey')
      serverAuthMethods = methodsLeft
    }
    const method = methods.shift()
    hasOfferedKey ||= method !== undefined && methodsLeft !== null
    return method ?? false
  }
  return {
    // The typings know only the callback form. ssh2 also accepts a returned method, or `false` for none.
    handler: handler as unknown as AuthHandlerMiddleware,
    recordBanner: (text) => void (banner = `${banner}${text}\n`.slice(0, MAX_BANNER_LENGTH)),
    banner: () => visibleLine(banner),
    attempt: async () => ({
      user,
      partial: isPartialSuccess,
      serverAuthMethods,
      source: key ? 'key' : agentSocket ? 'agent' : 'nothing',
      keys: key ? [typeAndFingerprint(key)] : agentSocket ? await agentKeys(agentSocket) : [],
      certificates,
      certificateWithoutKey: certificates.length === 0 ? certificate : undefined,
      ...(loginKeys && {
        source: 'keyring',
        keys: loginKeys.identities.map(({ publicKey }) => keyIdOf(publicKey)),
        keySummary: loginKeys.keySummary,
      }),
    }),
  }
}

/** The key itself must not reach an error. */
const typeAndFingerprint = ({ type, fingerprint }: KeyId): KeyId => ({ type, fingerprint })

/** Lists the keys of an agent for a message. Returns none if the agent does not answer. */
const agentKeys = (socket: string): Promise<KeyId[]> =>
  new Promise((resolve) => {
    ssh2()
      .createAgent(socket)
      .getIdentities((error, keys) => {
        resolve(error || !keys ? [] : (keys as unknown[]).flatMap(keyIdsOfIdentity))
      })
  })

/** Accepts an ssh-agent's key in any form that ssh2 delivers. Returns an empty list for an unknown form. */
const keyIdsOfIdentity = (identity: unknown): KeyId[] => {
  const blob = (identity as { pubKey?: unknown }).pubKey ?? identity
  if (Buffer.isBuffer(blob)) return [keyIdOf(blob)]
  const parsed = blob as Partial<ParsedKey>
  return typeof parsed.getPublicSSH === 'function' ? [keyIdOf(parsed.getPublicSSH())] : []
}

const MAX_LISTED_KEYS = 4

/** `banner` is the server's response to the key. */
export const explainLogin = (
  attempt: LoginAttempt,
  ending: LoginEnding,
  banner: string,
): { readonly why: string; readonly next: string } => {
  const { user, serverAuthMethods, source, keys, partial } = attempt
  const keyList = formatKeys(keys)
  const acceptedMethods =
    serverAuthMethods.length > 0 ? `the server accepts ${serverAuthMethods.join(', ')}` : ''
  const quotedBanner = banner === '' ? '' : `the host printed: ${banner}`
  const refusal = (tried: string, ...more: readonly string[]): string =>
    [`login as ${user} was refused: ${tried}`, ...more, quotedBanner].filter((part) => part !== '').join('; ')

  if (partial) {
    const rest = serverAuthMethods.length > 0 ? serverAuthMethods.join(' or ') : 'more'
    return {
      why: refusal(`the server accepted the key (${keyList}), and the server also requires ${rest}`),
      next:
        `let ${user} log in with only a key ("AuthenticationMethods publickey" below "Match User ${user}" in its sshd_config), ` +
        'because etcd-deploy cannot answer a second prompt',
    }
  }
  if (ending === 'too-many' && source === 'agent') {
    return {
      why: refusal(
        `the server closed the connection after too many wrong keys: the ssh-agent has ${keys.length} (${keyList})`,
      ),
      next: 'set ssh-private-key to the one key for these hosts (the agent is then not used), or keep only that key in the agent',
    }
  }
  if (banner !== '' && serverAuthMethods.length === 0) {
    return {
      why: refusal('the server offered no authentication method'),
      next: `allow this machine to log in as ${user} in the server's access policy (docs/ssh.md#log-in-without-a-key)`,
    }
  }
  // sshd checks the account only after it has accepted a key.
  if (banner !== '' && ending === 'closed') {
    return { why: refusal('the account may not log in now'), next: accountAdvice(banner, user) }
  }
  const mayAcceptKeys = serverAuthMethods.length === 0 || serverAuthMethods.includes('publickey')
  if (source === 'keyring' && mayAcceptKeys) {
    const tooMany = ending === 'too-many' ? 'the server closed the connection after too many wrong keys' : ''
    return {
      why: refusal(attempt.keySummary ?? '', tooMany),
      next:
        `check that ${user} is the right user (ssh-user), and specify the key: with IdentityFile in ~/.ssh/config, ` +
        'or with --ssh-private-key @FILE',
    }
  }
  if (source === 'nothing') {
    return {
      why: refusal('there is neither a private key nor an agent to log in with', acceptedMethods),
      next:
        process.env['GITLAB_CI'] === 'true'
          ? 'set the CI/CD variable ETCD_DEPLOY_SSH_PRIVATE_KEY; if you did, check its environment scope, and that this ' +
            'branch is protected, because other branches do not get protected variables'
          : 'set ssh-private-key, or start an ssh-agent and set SSH_AUTH_SOCK; if you did set ssh-private-key, its secret ' +
            'is empty or not available to this run, as in a fork or a different environment',
    }
  }
  // The host may simply have no Ed25519 host key, so the usual advice follows this hint.
  const isTypeSuspect = attempt.lacksEd25519 === true && keys.some(({ type }) => type === 'ssh-ed25519')
  const suspicion = isTypeSuspect
    ? 'it has no Ed25519 host key, so it may forbid that type, as under FIPS'
    : ''
  const otherType = isTypeSuspect ? `use an ECDSA key (${shell`ssh-keygen -t ecdsa`}) if so; otherwise ` : ''
  const certificateHint = explainCertificateLogin(attempt)
  if (certificateHint && mayAcceptKeys) {
    const plainKeyClause = keys.length > 0 ? `nor was the key without it (${keyList})` : ''
    return {
      why: refusal(certificateHint.tried, plainKeyClause, acceptedMethods, suspicion),
      next: otherType + certificateHint.next,
    }
  }
  if (source === 'agent' && keys.length === 0) {
    return {
      why: refusal('the ssh-agent has no key', acceptedMethods),
      next: 'add the key to the agent with ssh-add, or set ssh-private-key',
    }
  }
  if (!mayAcceptKeys) {
    return {
      why: refusal(`the server does not accept public keys (tried ${keyList})`, acceptedMethods),
      next: 'set "PubkeyAuthentication yes" in the sshd_config of that host',
    }
  }
  return {
    why: refusal(
      source === 'agent'
        ? `the server accepted none of the agent's keys (${keyList})`
        : `the server did not accept the key (${keyList})`,
      acceptedMethods,
      ending === 'too-many' ? 'the server closed the connection after too many failures' : '',
      suspicion,
    ),
    next:
      banner === '' || !ACCOUNT_PROBLEM.test(banner)
        ? `${otherType}check that this key is in ~${user}/.ssh/authorized_keys there, that the file and its directories are writable by ${user} only, ` +
          'that sshd allows its type (PubkeyAcceptedAlgorithms), and that ssh-user is right' +
          (user === 'root' ? ' (sshd refuses root unless PermitRootLogin allows keys)' : '')
        : accountAdvice(banner, user),
  }
}

const formatKeys = (keys: readonly KeyId[]): string => {
  const named = keys.slice(0, MAX_LISTED_KEYS).map(({ type, fingerprint }) => `${type} ${fingerprint}`)
  const left = keys.length - named.length
  return [...named, ...(left > 0 ? [`${left} more`] : [])].join(', ')
}

const BOOTING = /not permitted to log in|booting up|going down|shut(ting)? down|nologin|maintenance/i
const EXPIRED = /expired/i
const PASSWORD = /password/i
const LOCKED = /locked|disabled/i
const ACCOUNT_PROBLEM = /not permitted to log in|booting up|going down|expired|locked|disabled/i

/** Returns the advice for an account that PAM rejects (pam_nologin, pam_unix, pam_faillock, pam_access). */
const accountAdvice = (banner: string, user: string): string => {
  if (PASSWORD.test(banner) && EXPIRED.test(banner))
    return `set a new password for ${user} there, or remove its expiry date: ${shell`chage -M -1 -d 1 ${user}`}`
  if (EXPIRED.test(banner))
    return `remove the expiry date of the account ${user} there: ${shell`chage -E -1 ${user}`}`
  if (LOCKED.test(banner))
    return `unlock the account of ${user} there (${shell`passwd -S ${user}`} and ${shell`faillock --user ${user}`})`
  if (BOOTING.test(banner))
    return 'wait until that host has booted or its maintenance is over; a /run/nologin or /etc/nologin that was left there keeps everyone but root out'
  return `check the log of sshd there (${shell`journalctl -u ssh -u sshd`}) for why PAM rejects ${user}`
}
