/** etcd's authentication state. A snapshot includes it, so a restore resets it together with the keys. */

/** A digest of each user or role, by its name in latin1; undefined if there are too many to read. */
export type DigestsByName = ReadonlyMap<string, string> | undefined

/** The state of etcd's authentication in one database. */
export interface AuthState {
  readonly isOn: boolean
  /** A digest covers a user's password and roles. */
  readonly users: DigestsByName
  /** A digest covers a role's permissions. */
  readonly roles: DigestsByName
}

/** A login to etcd. The password is behind a function, so that nothing prints it by accident. */
export interface EtcdLogin {
  readonly user: string
  readonly password: () => string
}

/** The longest time allowed for a login. The timeout of a whole call includes this much extra time. */
const MAX_LOGIN_MS = 5000

/**
 * Raises etcdctl's dial timeout to its command timeout, up to `MAX_LOGIN_MS`. A login is part of dialing
 * (client/v3/client.go, newClient), and takes a bcrypt comparison and a raft entry. The default of two
 * seconds is too short for that on a busy host.
 */
export const withLoginDialTimeout = (argv: readonly string[]): readonly string[] => {
  const parseMs = (arg = ''): number => Number.parseInt(arg.slice(arg.indexOf('=') + 1)) || 0
  const wanted = Math.min(MAX_LOGIN_MS, parseMs(argv.find((arg) => arg.startsWith('--command-timeout='))))
  return argv.map((arg) =>
    arg.startsWith('--dial-timeout=') && parseMs(arg) < wanted ? `--dial-timeout=${wanted}ms` : arg,
  )
}
