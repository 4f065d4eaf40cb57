/**
 * Commands of etcdctl and etcdutl are built once, and may then run on any host. Each host has its own
 * binaries and TLS files, so this module adds them just before a command is sent.
 */
import { urlHost } from '../cluster/addresses.js'
import { type EtcdLogin, withTimeToLogIn } from '../cluster/auth/access.js'
import {
  type EtcdProcess,
  parentOf,
  type Tool,
  type ClientTools,
  tlsFilePaths,
  toolPath,
} from '../cluster/paths.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

type ClientFiles = NonNullable<ClientTools['tls']>

/**
 * Returns the arguments with which a script assumes the permissions of an etcd process
 * (sh/lib/member-permissions.sh).
 */
export const processArguments = ({ pid, uid, gid, groups, container }: EtcdProcess): readonly string[] =>
  [pid, uid, gid, groups, container].map(String)

/**
 * Returns the start of a command line that runs a program with the permissions of a member's etcd. If the
 * program reads or writes a snapshot, `folder` is the snapshot's directory.
 */
export const memberPrefix = ({ process, tls }: ClientTools, folder = ''): readonly string[] => {
  const { ca = '', certificate = '', key = '' } = tls ?? {}
  return ['sh', '-c', sh['as-member'], 'sh', ...processArguments(process), ca, certificate, key, folder]
}

/**
 * Returns the paths of the TLS files as seen by a program that runs with the member's permissions
 * (`memberPrefix`). The paths are empty without TLS.
 */
export const tlsPaths = ({ process, tls }: ClientTools): ClientFiles => {
  if (tls === undefined) return { ca: '', certificate: '', key: '' }
  return process.container !== '' && process.uid === 0 && !tls.isUnverified
    ? { ca: '/proc/self/fd/3', certificate: '/proc/self/fd/4', key: '/proc/self/fd/5' }
    : tls
}

const FIRST_THAT_EXISTS = 'program=$0; [ -x "$program" ] || program=$1; shift; exec "$program" "$@"'

/**
 * If the toolkit has a directory of releases (`store`), the host picks the binary there, or else the
 * fallback, each time the command runs, because a roll or a rollback changes that directory.
 */
const programWords = ({ programs, store }: ClientTools, tool: Tool): readonly string[] =>
  store ? ['sh', '-c', FIRST_THAT_EXISTS, `${store.folder}/${tool}`, store.fallback[tool]] : [programs[tool]]

/** Returns undefined if the host was not searched or has no usable toolkit. */
export const toolkitOf = ({ discovery }: Site): ClientTools | undefined =>
  typeof discovery?.toolkit === 'object' ? discovery.toolkit : undefined

export const canQuery = ({ discovery }: Site): boolean => typeof discovery?.toolkit !== 'string'

/**
 * Returns the paths of the CA, certificate and key with which a host queries the cluster, as a program
 * started by `toolCommand` sees them.
 */
export const clientFiles = (site: Site): ClientFiles => {
  const toolkit = toolkitOf(site)
  const { ca, serverCertificate: certificate, serverKey: key } = tlsFilePaths(site.layout)
  return toolkit ? tlsPaths(toolkit) : { ca, certificate, key }
}

/**
 * Adds the TLS flags to an etcdctl command that begins with `--endpoints`. A plain HTTP endpoint gets none,
 * because etcdctl would read the files even then.
 */
export const withClientFiles = (
  argv: readonly string[],
  { ca, certificate, key, isUnverified }: ClientFiles,
): readonly string[] =>
  /^--endpoints=(?!http:)/.test(argv[1] ?? '')
    ? argv.toSpliced(
        2,
        0,
        ...(isUnverified
          ? ['--insecure-transport=false', '--insecure-skip-tls-verify']
          : [`--cacert=${ca}`, ...(certificate === '' ? [] : [`--cert=${certificate}`, `--key=${key}`])]),
      )
    : argv

/** Returns `--endpoints=…` with the addresses at which this host reaches them. Other words stay. */
const withDetours = (detours: NonNullable<Site['detours']>, word: string): string =>
  word.startsWith('--endpoints=')
    ? detours.reduce((text, { to, via }) => text.replaceAll(`//${urlHost(to)}:`, `//${urlHost(via)}:`), word)
    : word

/** Returns etcdctl's JSON with the endpoint that `argv` asks for, in place of that of a detour. */
export const withEndpointAsAsked = (
  { detours }: Site,
  [, word = '']: readonly string[],
  json: string,
): string => {
  if (detours === undefined) return json
  const [used, asked] = [withDetours(detours, word), word].map((one) => one.slice('--endpoints='.length))
  // The key is `endpoint` or `Endpoint`.
  return json.replaceAll(`ndpoint":"${used}"`, () => `ndpoint":"${asked}"`)
}

/**
 * Rewrites an `etcdctl` or `etcdutl` command line to use a host's own binary. Adds no TLS flags. On a
 * searched host, the command has the member's permissions, and a snapshot must be named snapshot.db. If that
 * host has no toolkit, the command prints the reason and exits with 127.
 */
export const toolCommand = (
  { layout, discovery, detours }: Site,
  [name, ...given]: readonly string[],
): readonly string[] => {
  const words = given.map((word, index) => (index === 0 && detours ? withDetours(detours, word) : word))
  const tool = name === 'etcdutl' ? name : 'etcdctl'
  if (discovery === undefined) return [toolPath(layout, tool), ...words]
  const { toolkit } = discovery
  if (typeof toolkit === 'string') return ['sh', '-c', 'printf "Error: %s\\n" "$0" >&2; exit 127', toolkit]
  const program = programWords(toolkit, tool)
  const [command, action, file = ''] = words.slice(-3)
  if (command !== 'snapshot') return [...memberPrefix(toolkit), ...program, ...words]
  const snapshot = action === 'save' ? 'snapshot.db' : '/proc/self/fd/6'
  return [...memberPrefix(toolkit, parentOf(file)), ...program, ...words.slice(0, -1), snapshot]
}

/**
 * Returns the start of a command line that gives etcdctl the site's login. Empty without one, and for a
 * command that connects to no member or names a user itself.
 */
const loginPrefix = ({ login }: Site, argv: readonly string[], isVerified: boolean): readonly string[] => {
  if (!login || !argv[1]?.startsWith('--endpoints=') || argv.some((word) => word.startsWith('--user=')))
    return []
  return loggedIn(
    login,
    isVerified || argv.slice(-2).join(' ') === 'endpoint status' ? 'if-refused' : 'always',
  )
}

/**
 * Returns the start of a command line that logs etcdctl in, with the password on stdin
 * (sh/etcdctl/logged-in.sh).
 */
export const loggedIn = ({ user }: EtcdLogin, when: 'always' | 'if-refused'): readonly string[] => [
  'sh',
  '-c',
  sh['logged-in'],
  'sh',
  user,
  when,
]

/** Returns the start of stdin for a script that runs `commandAt`: the line with the password, if any. */
export const passwordLine = ({ login }: Pick<Site, 'login'>): string => (login ? `${login.password()}\n` : '')

/**
 * Rewrites a command line of `etcdctl` or `etcdutl` to use a host's own binary, permissions, TLS files and
 * login. The command's stdin must begin with `passwordLine`. If an earlier command has verified the password,
 * this command logs in only if etcd requires it.
 */
export const commandAt = (
  site: Site,
  argv: readonly string[],
  isPasswordVerified = false,
): readonly string[] => [
  ...loginPrefix(site, argv, isPasswordVerified),
  ...toolCommand(site, withClientFiles(site.login ? withTimeToLogIn(argv) : argv, clientFiles(site))),
]
