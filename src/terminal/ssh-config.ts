/** Reads a host's settings from ~/.ssh/config with `ssh -G`, which evaluates `Match` and `Include`. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { hostname, userInfo } from 'node:os'
import { shell } from '../advised-command.js'
import type { SshTarget } from '../cluster/member.js'
import { Failure } from '../failure.js'
import { DEFAULT_KEY_FILES } from '../init/key-records.js'
import type { PartialTarget } from '../inputs/parse-host.js'
import { expandTilde } from '../inputs/tilde.js'
import { visibleLine } from '../text.js'

export const SSH_CONFIG = '~/.ssh/config'

/** A login to look up. As with `ssh -J`, a host behind a jump host ignores its own `ProxyJump`. */
export type LoginQuery = PartialTarget & { readonly isBehindJump?: boolean }

/** The settings of one login. Paths are absolute. */
export interface SshSettings {
  /** The host name that was looked up, which may be an alias. */
  readonly alias: string
  readonly target: SshTarget
  /** The files of `IdentityFile`; empty if there is none, and ssh would try its default files. */
  readonly identityFiles: readonly string[]
  readonly identitiesOnly: boolean
  readonly certificateFiles: readonly string[]
  readonly agentSocket: string | undefined
  readonly knownHostsFiles: readonly string[]
  readonly hostKeyAlias: string | undefined
  /** The jump hosts as they are written. */
  readonly proxyJump: readonly string[]
  readonly proxyCommand: string
  /** The options that are set and affect a login in ssh, but that etcd-deploy does not support. */
  readonly ignored: readonly string[]
}

/** The unsupported options, each with the values that are safe to ignore. */
const UNSUPPORTED_OPTIONS: Readonly<Record<string, readonly string[]>> = {
  BindAddress: [],
  BindInterface: [],
  KnownHostsCommand: ['none'],
  PKCS11Provider: ['none'],
  ProxyUseFdpass: ['no'],
  RevokedHostKeys: ['none'],
  StrictHostKeyChecking: ['ask', 'true'],
}

/** `Match exec` may run anything. */
const TIMEOUT_MS = 10_000

/** The options that `ssh -G` prints, by their names in lower case. */
type Options = ReadonlyMap<string, readonly string[]>

/** Runs a command line that ends in `ssh -G`. Undefined if ssh is not installed. Throws Failure. */
const queryOpenSsh = (
  [program, ...queryArgs]: readonly [string, ...string[]],
  env: NodeJS.ProcessEnv,
): Promise<Options | undefined> =>
  new Promise((resolve, reject) => {
    execFile(program, queryArgs, { env, timeout: TIMEOUT_MS }, (error, stdout, stderr) => {
      if (error?.code === 'ENOENT') return resolve(undefined)
      if (error) {
        const why = error.killed ? `ssh -G took more than ${TIMEOUT_MS / 1000} s` : visibleLine(stderr)
        const next = `correct it, until "${shell`ssh -G ${queryArgs.slice(-1)}`}" works`
        return reject(new Failure({ what: `ssh cannot read ${SSH_CONFIG}`, why, next }))
      }
      const options = new Map<string, string[]>()
      for (const line of stdout.split('\n')) {
        const [name = '', ...value] = line.split(' ')
        options.set(name, [...(options.get(name) ?? []), value.join(' ')])
      }
      resolve(options)
    })
  })

/** Returns the account of this process. ssh takes the home directory from the account, not from $HOME. */
const localAccount = (): { username: string; uid: number; homedir: string } | undefined => {
  try {
    return userInfo()
  } catch {
    // A container may run with a UID that has no account. ssh then refuses to start.
    return undefined
  }
}

const NO_USER = 'etcd-deploy-no-user'

/**
 * Checks whether the file sets a `User` for a host. Without one, `ssh -G` prints the local user, so this
 * appends a placeholder `User` and checks whether ssh falls back to it.
 */
const setsUser = async (
  config: string,
  queryArgs: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<boolean> => {
  const script = `config=$1; shift; printf 'Include "%s"\\nUser ${NO_USER}\\n' "$config" | ssh -F /dev/stdin "$@"`
  const options = await queryOpenSsh(['sh', '-c', script, 'sh', config, ...queryArgs], env)
  return options?.get('user')?.[0] !== NO_USER
}

/**
 * Returns the settings for a login, whose user and port take precedence over ~/.ssh/config. If neither sets a
 * user, the user is `defaultUser`, or else the local user, as in ssh. Throws Failure if ssh rejects the file.
 */
export const sshSettingsFor = async (
  { user, host, port, isBehindJump }: LoginQuery,
  env: NodeJS.ProcessEnv,
  defaultUser?: string,
): Promise<SshSettings> => {
  const account = localAccount()
  const [home, config] = [expandTilde('~', env), expandTilde(SSH_CONFIG, env)]
  const hasConfig = existsSync(config)
  const queryArgs = [
    '-G',
    '-T',
    ...(isBehindJump ? ['-o', 'ProxyJump=none'] : []),
    ...(user ? ['-l', user] : []),
    ...(port ? ['-p', String(port)] : []),
    '--',
    host,
  ]
  const configArgs = home === account?.homedir ? [] : ['-F', hasConfig ? config : '/dev/null']
  const options = account && (await queryOpenSsh(['ssh', ...configArgs, ...queryArgs], env))
  const allValues = (name: string) => options?.get(name.toLowerCase()) ?? []
  const firstValue = (name: string) => allValues(name).find((value) => value !== 'none')
  const isUserUnset =
    user === undefined &&
    defaultUser !== undefined &&
    (!options ||
      (firstValue('User') === account.username && !(hasConfig && (await setsUser(config, queryArgs, env)))))
  const target = {
    user: isUserUnset ? defaultUser : (user ?? firstValue('User') ?? ''),
    host: firstValue('HostName') ?? host,
    port: port ?? Number(firstValue('Port') ?? 22),
  }
  const hostKeyAlias = firstValue('HostKeyAlias')
  const usesHash = [...allValues('IdentityFile'), ...allValues('CertificateFile')].some((path) =>
    path.includes('%C'),
  )
  const hash = usesHash && (await connectionHash([...configArgs, '-l', target.user, ...queryArgs], env))
  const tokens = {
    ...pathTokens(target),
    ...(hash && { C: hash }),
    d: home,
    k: hostKeyAlias ?? host,
    n: host,
  }
  const expandPath = (written: string): string =>
    expandTilde(written, env).replace(
      /%(.)|\$\{(\w{1,99})\}/g,
      (whole, token: string | undefined, variable: string) =>
        (token === undefined ? env[variable] : (tokens as Record<string, string>)[token]) ?? whole,
    )
  // ssh prints these paths on one line, with `~` expanded to the account's home. A path may contain spaces.
  const knownHostsFiles = (options ? ['UserKnownHostsFile', 'GlobalKnownHostsFile'] : [])
    .flatMap((name) => firstValue(name)?.split(/ (?=[/~])/) ?? [])
    .map((path) => expandPath(path.replace(`${account?.homedir}/.ssh/`, '~/.ssh/')))
  const identityFiles = allValues('IdentityFile').filter((path) => path !== 'none')
  const areDefaults = [...DEFAULT_KEY_FILES, '~/.ssh/id_ed25519_sk'].every((path) =>
    identityFiles.includes(path),
  )
  return {
    alias: host,
    target,
    identityFiles: areDefaults ? [] : identityFiles.map(expandPath),
    identitiesOnly: firstValue('IdentitiesOnly') === 'yes',
    certificateFiles: allValues('CertificateFile').map(expandPath),
    agentSocket: agentSocketOf(allValues('IdentityAgent')[0], env),
    knownHostsFiles: options ? knownHostsFiles : [expandPath('~/.ssh/known_hosts')],
    hostKeyAlias,
    // ssh prints an IPv4 address in brackets too.
    proxyJump:
      firstValue('ProxyJump')
        ?.replace(/\[([\d.]{7,15})\]/g, '$1')
        .split(',') ?? [],
    proxyCommand: firstValue('ProxyCommand') ?? '',
    ignored:
      hasConfig && !options
        ? ['all of it, because ssh cannot be started']
        : Object.keys(UNSUPPORTED_OPTIONS).filter((name) =>
            allValues(name).some((value) => !UNSUPPORTED_OPTIONS[name]!.includes(value)),
          ),
  }
}

/**
 * Asks ssh for the value of `%C`, because newer releases also hash the jump host (readconf.c,
 * ssh_connection_hash). Undefined for a release so old that `ssh -G` does not expand `ControlPath`.
 */
const connectionHash = async (
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<string | undefined> => {
  const options = await queryOpenSsh(['ssh', '-o', 'ControlPath=%C', ...args], env)
  return options?.get('controlpath')?.find((path) => path !== '%C')
}

/** Returns the values of the `%` tokens in paths that follow from the login (ssh_config(5), TOKENS). */
const pathTokens = ({ user, host, port }: SshTarget): Readonly<Record<string, string>> => ({
  '%': '%',
  C: createHash('sha1').update(`${hostname()}${host}${port}${user}`).digest('hex'),
  h: host,
  i: String(localAccount()?.uid),
  L: hostname().split('.')[0]!,
  l: hostname(),
  p: String(port),
  r: user,
  u: localAccount()?.username ?? '',
})

/** Resolves `IdentityAgent`, which is a path, a variable or `none`, to a socket path. */
const agentSocketOf = (option = 'SSH_AUTH_SOCK', env: NodeJS.ProcessEnv): string | undefined => {
  if (option === 'none') return undefined
  const variable = option === 'SSH_AUTH_SOCK' ? option : option.startsWith('$') ? option.slice(1) : undefined
  return variable === undefined ? expandTilde(option, env) : env[variable] || undefined
}

export const withTilde = (path: string, env: NodeJS.ProcessEnv): string => {
  const home = expandTilde('~', env)
  return path.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path
}
