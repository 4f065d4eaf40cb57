/** What ~/.ssh/config says about a host. OpenSSH itself reads it, with patterns, `Match` and `Include`. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { hostname, userInfo } from 'node:os'
import { shell } from '../advised-command.js'
import type { SshTarget } from '../cluster/member.js'
import { Failure } from '../failure.js'
import type { PartialTarget } from '../inputs/parse-host.js'
import { expandTilde } from '../inputs/tilde.js'
import { visibleLine } from '../text.js'

export const SSH_CONFIG = '~/.ssh/config'

/** A login to look up. One behind a jump host has no way of its own, as with `ssh -J`. */
export type LoginAsked = PartialTarget & { readonly isBehindJump?: boolean }

/** The settings of one login. Paths are absolute. */
export interface SshSettings {
  /** The host as it was asked for, which may be an alias. */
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
  /** The options that are set and matter to a login, but have no effect here. */
  readonly ignored: readonly string[]
}

/** The key files that ssh tries if no `IdentityFile` is set, without those of kinds that cannot be used. */
export const DEFAULT_KEY_FILES = ['~/.ssh/id_ed25519', '~/.ssh/id_ecdsa', '~/.ssh/id_rsa']

/** Options without effect here, each with the values for which that makes no difference. */
const IGNORED: Readonly<Record<string, readonly string[]>> = {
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
const askOpenSsh = (
  [program, ...words]: readonly [string, ...string[]],
  env: NodeJS.ProcessEnv,
): Promise<Options | undefined> =>
  new Promise((resolve, reject) => {
    execFile(program, words, { env, timeout: TIMEOUT_MS }, (error, stdout, stderr) => {
      if (error?.code === 'ENOENT') return resolve(undefined)
      if (error) {
        const why = error.killed ? `ssh -G took more than ${TIMEOUT_MS / 1000} s` : visibleLine(stderr)
        const next = `correct it, until "${shell`ssh -G ${words.slice(-1)}`}" works`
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

/** Returns the name, number and home of this process's account. ssh takes them from there, not from $HOME. */
const localAccount = (): { username: string; uid: number; homedir: string } | undefined => {
  try {
    return userInfo()
  } catch {
    // A container may run with a number that has no account. ssh then refuses to start.
    return undefined
  }
}

const NO_USER = 'etcd-deploy-no-user'

/**
 * Checks whether the file sets a `User` for a host. `ssh -G` prints the local user if it does not, so it is
 * asked with another name as the last resort.
 */
const setsUser = async (
  config: string,
  words: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<boolean> => {
  const script = `config=$1; shift; printf 'Include "%s"\\nUser ${NO_USER}\\n' "$config" | ssh -F /dev/stdin "$@"`
  const options = await askOpenSsh(['sh', '-c', script, 'sh', config, ...words], env)
  return options?.get('user')?.[0] !== NO_USER
}

/**
 * Returns the settings for a login. Its own user and port win over the file's. `usualUser` counts if neither
 * has a user; without it, the local user does, as in ssh. Throws Failure if ssh rejects the file.
 */
export const sshSettingsFor = async (
  { user, host, port, isBehindJump }: LoginAsked,
  env: NodeJS.ProcessEnv,
  usualUser?: string,
): Promise<SshSettings> => {
  const account = localAccount()
  const [home, config] = [expandTilde('~', env), expandTilde(SSH_CONFIG, env)]
  const hasConfig = existsSync(config)
  const words = [
    '-G',
    '-T',
    ...(isBehindJump ? ['-o', 'ProxyJump=none'] : []),
    ...(user ? ['-l', user] : []),
    ...(port ? ['-p', String(port)] : []),
    '--',
    host,
  ]
  const file = home === account?.homedir ? [] : ['-F', hasConfig ? config : '/dev/null']
  const options = account && (await askOpenSsh(['ssh', ...file, ...words], env))
  const all = (name: string) => options?.get(name.toLowerCase()) ?? []
  const one = (name: string) => all(name).find((value) => value !== 'none')
  const isUserUnset =
    user === undefined &&
    usualUser !== undefined &&
    (!options || (one('User') === account.username && !(hasConfig && (await setsUser(config, words, env)))))
  const target = {
    user: isUserUnset ? usualUser : (user ?? one('User') ?? ''),
    host: one('HostName') ?? host,
    port: port ?? Number(one('Port') ?? 22),
  }
  const hostKeyAlias = one('HostKeyAlias')
  const usesHash = [...all('IdentityFile'), ...all('CertificateFile')].some((path) => path.includes('%C'))
  const hash = usesHash && (await connectionHash([...file, '-l', target.user, ...words], env))
  const tokens = {
    ...pathTokens(target),
    ...(hash && { C: hash }),
    d: home,
    k: hostKeyAlias ?? host,
    n: host,
  }
  const pathOf = (written: string): string =>
    expandTilde(written, env).replace(
      /%(.)|\$\{(\w{1,99})\}/g,
      (whole, token: string | undefined, variable: string) =>
        (token === undefined ? env[variable] : (tokens as Record<string, string>)[token]) ?? whole,
    )
  // ssh prints these in one line, with the account's home for `~`, and a path may have blanks.
  const knownHostsFiles = (options ? ['UserKnownHostsFile', 'GlobalKnownHostsFile'] : [])
    .flatMap((name) => one(name)?.split(/ (?=[/~])/) ?? [])
    .map((path) => pathOf(path.replace(`${account?.homedir}/.ssh/`, '~/.ssh/')))
  const identityFiles = all('IdentityFile').filter((path) => path !== 'none')
  const areDefaults = [...DEFAULT_KEY_FILES, '~/.ssh/id_ed25519_sk'].every((path) =>
    identityFiles.includes(path),
  )
  return {
    alias: host,
    target,
    identityFiles: areDefaults ? [] : identityFiles.map(pathOf),
    identitiesOnly: one('IdentitiesOnly') === 'yes',
    certificateFiles: all('CertificateFile').map(pathOf),
    agentSocket: agentSocketOf(all('IdentityAgent')[0], env),
    knownHostsFiles: options ? knownHostsFiles : [pathOf('~/.ssh/known_hosts')],
    hostKeyAlias,
    // ssh prints an IPv4 address in brackets too.
    proxyJump:
      one('ProxyJump')
        ?.replace(/\[([\d.]{7,15})\]/g, '$1')
        .split(',') ?? [],
    proxyCommand: one('ProxyCommand') ?? '',
    ignored:
      hasConfig && !options
        ? ['all of it, because ssh cannot be started']
        : Object.keys(IGNORED).filter((name) => all(name).some((value) => !IGNORED[name]!.includes(value))),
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
  const options = await askOpenSsh(['ssh', '-o', 'ControlPath=%C', ...args], env)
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

/** Returns the socket that `IdentityAgent` names: a path, a variable, or none. */
const agentSocketOf = (option = 'SSH_AUTH_SOCK', env: NodeJS.ProcessEnv): string | undefined => {
  if (option === 'none') return undefined
  const variable = option === 'SSH_AUTH_SOCK' ? option : option.startsWith('$') ? option.slice(1) : undefined
  return variable === undefined ? expandTilde(option, env) : env[variable] || undefined
}

export const withTilde = (path: string, env: NodeJS.ProcessEnv): string => {
  const home = expandTilde('~', env)
  return path.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path
}
