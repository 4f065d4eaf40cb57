/** Who may use a cluster. A snapshot holds that too, so a restore sets it back like the keys. */
import { X509Certificate } from 'node:crypto'

/** A digest of each user or role, by its name in latin1; undefined if there are too many to read. */
export type Accounts = ReadonlyMap<string, string> | undefined

/** The state of etcd's authentication in one database. */
export interface Access {
  readonly isOn: boolean
  /** A digest covers a user's password and roles. */
  readonly users: Accounts
  /** A digest covers a role's permissions. */
  readonly roles: Accounts
}

/** A login to etcd. The password is behind a function, so that nothing prints it by accident. */
export interface EtcdLogin {
  readonly user: string
  readonly password: () => string
}

/** The most that a login gets. The limit of a whole call has that much to spare. */
const LOGIN_MS = 5000

/**
 * Returns a command line of etcdctl with as much time for its login as for its request, up to `LOGIN_MS`. The
 * login counts as a part of dialling (client/v3/client.go, newClient), and takes a bcrypt comparison and a
 * raft entry, for which two seconds are too few on a busy host.
 */
export const withTimeToLogIn = (argv: readonly string[]): readonly string[] => {
  const msIn = (word = ''): number => Number.parseInt(word.slice(word.indexOf('=') + 1)) || 0
  const wanted = Math.min(LOGIN_MS, msIn(argv.find((word) => word.startsWith('--command-timeout='))))
  return argv.map((word) =>
    word.startsWith('--dial-timeout=') && msIn(word) < wanted ? `--dial-timeout=${wanted}ms` : word,
  )
}

/**
 * Returns a certificate's common name, which is its user name in etcd. Empty if it has none or is invalid.
 */
export const commonNameOf = (pem: string): string => {
  try {
    return /^CN=(.*)$/m.exec(new X509Certificate(pem).subject)?.[1] ?? ''
  } catch {
    return ''
  }
}
