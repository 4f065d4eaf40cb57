/**
 * Adapts an etcdctl or etcdutl command to the host that runs it, by adding that host's binaries, TLS files
 * and login. A site has a `discovery` if its host was searched for an etcd that another tool installed. The
 * command then runs with the permissions of that etcd's process.
 */
import { urlHost } from '../cluster/addresses.js'
import { type EtcdLogin, withLoginDialTimeout } from '../cluster/auth/access.js'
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

/** Returns the arguments with which sh/lib/member-permissions.sh assumes an etcd process's permissions. */
export const processArguments = ({ pid, uid, gid, groups, container }: EtcdProcess): readonly string[] =>
  [pid, uid, gid, groups, container].map(String)

/**
 * Returns the start of a command line that runs a program with the permissions of a member's etcd. If the
 * program reads or writes a snapshot, `snapshotDir` is the snapshot's directory.
 */
export const asMemberPrefix = ({ process, tls }: ClientTools, snapshotDir = ''): readonly string[] => {
  const { ca = '', certificate = '', key = '' } = tls ?? {}
  return ['sh', '-c', sh['as-member'], 'sh', ...processArguments(process), ca, certificate, key, snapshotDir]
}

/**
 * Returns the paths of the TLS files as seen by a program that runs with the member's permissions
 * (`asMemberPrefix`). The paths are empty without TLS.
 */
export const tlsPaths = ({ process, tls }: ClientTools): ClientFiles => {
  if (tls === undefined) return { ca: '', certificate: '', key: '' }
  // For root in a container, as-member.sh opens the files and passes them as descriptors.
  return process.container !== '' && process.uid === 0 && !tls.skipsVerify
    ? { ca: '/proc/self/fd/3', certificate: '/proc/self/fd/4', key: '/proc/self/fd/5' }
    : tls
}

const EXEC_OR_FALLBACK = 'program=$0; [ -x "$program" ] || program=$1; shift; exec "$program" "$@"'

/**
 * Returns the start of a command line that runs a tool. With `preferredBinaries`, the host chooses between
 * that directory and the fallback at each call, because a rolling restart or a rollback changes the
 * directory.
 */
const binaryArgs = ({ programs, preferredBinaries }: ClientTools, tool: Tool): readonly string[] =>
  preferredBinaries
    ? ['sh', '-c', EXEC_OR_FALLBACK, `${preferredBinaries.dir}/${tool}`, preferredBinaries.fallback[tool]]
    : [programs[tool]]

/** Returns the client tools that discovery found. Undefined without a discovery, or if none are usable. */
export const clientToolsOf = ({ discovery }: Site): ClientTools | undefined =>
  typeof discovery?.toolsOrReason === 'object' ? discovery.toolsOrReason : undefined

/** Returns false if discovery found no client tools, and so has recorded a reason instead. */
export const canQuery = ({ discovery }: Site): boolean => typeof discovery?.toolsOrReason !== 'string'

/**
 * Returns the paths of the CA, certificate and key with which a host queries the cluster, as a program
 * started by `toolCommand` sees them.
 */
export const clientFiles = (site: Site): ClientFiles => {
  const tools = clientToolsOf(site)
  const { ca, serverCertificate: certificate, serverKey: key } = tlsFilePaths(site.layout)
  return tools ? tlsPaths(tools) : { ca, certificate, key }
}

/**
 * Adds the TLS flags to an etcdctl command that begins with `--endpoints`. A plain HTTP endpoint gets none,
 * because etcdctl would read the files even then.
 */
export const withClientFiles = (
  argv: readonly string[],
  { ca, certificate, key, skipsVerify }: ClientFiles,
): readonly string[] =>
  /^--endpoints=(?!http:)/.test(argv[1] ?? '')
    ? argv.toSpliced(
        2,
        0,
        ...(skipsVerify
          ? ['--insecure-transport=false', '--insecure-skip-tls-verify']
          : [`--cacert=${ca}`, ...(certificate === '' ? [] : [`--cert=${certificate}`, `--key=${key}`])]),
      )
    : argv

/** Rewrites `--endpoints=…` for detours: other addresses (`via`) at which this host reaches a member. */
const withDetours = (detours: NonNullable<Site['detours']>, arg: string): string =>
  arg.startsWith('--endpoints=')
    ? detours.reduce((text, { to, via }) => text.replaceAll(`//${urlHost(to)}:`, `//${urlHost(via)}:`), arg)
    : arg

/** Undoes `withDetours` in etcdctl's JSON output, so that it has the endpoint that the caller requested. */
export const restoreRequestedEndpoint = (
  { detours }: Site,
  [, arg = '']: readonly string[],
  json: string,
): string => {
  if (detours === undefined) return json
  const [used, requested] = [withDetours(detours, arg), arg].map((one) => one.slice('--endpoints='.length))
  // The key is `endpoint` or `Endpoint`.
  return json.replaceAll(`ndpoint":"${used}"`, () => `ndpoint":"${requested}"`)
}

/**
 * Rewrites an `etcdctl` or `etcdutl` command line to use a host's own binary. Adds no TLS flags. With a
 * `discovery`, the command has the member's permissions, and a snapshot must be named snapshot.db. If
 * discovery found no client tools, the command prints the reason and exits with 127.
 */
export const toolCommand = (
  { layout, discovery, detours }: Site,
  [name, ...originalArgs]: readonly string[],
): readonly string[] => {
  const args = originalArgs.map((arg, index) => (index === 0 && detours ? withDetours(detours, arg) : arg))
  const tool = name === 'etcdutl' ? name : 'etcdctl'
  if (discovery === undefined) return [toolPath(layout, tool), ...args]
  const { toolsOrReason: tools } = discovery
  if (typeof tools === 'string') return ['sh', '-c', 'printf "Error: %s\\n" "$0" >&2; exit 127', tools]
  const program = binaryArgs(tools, tool)
  const [command, action, file = ''] = args.slice(-3)
  if (command !== 'snapshot') return [...asMemberPrefix(tools), ...program, ...args]
  // as-member.sh opens an existing snapshot as descriptor 6, and collects a new one from snapshot.db.
  const snapshot = action === 'save' ? 'snapshot.db' : '/proc/self/fd/6'
  return [...asMemberPrefix(tools, parentOf(file)), ...program, ...args.slice(0, -1), snapshot]
}

/**
 * Returns the start of a command line that gives etcdctl the site's login. Empty without one, and for a
 * command that connects to no member or names a user itself.
 */
const loginPrefix = ({ login }: Site, argv: readonly string[], isPasswordVerified: boolean) => {
  if (!login || !argv[1]?.startsWith('--endpoints=') || argv.some((arg) => arg.startsWith('--user=')))
    return []
  const mayWorkWithoutLogin = isPasswordVerified || argv.slice(-2).join(' ') === 'endpoint status'
  return withLoginScript(login, mayWorkWithoutLogin ? 'if-refused' : 'always')
}

/** Returns the start of a command line that logs etcdctl in, with the password on stdin. */
export const withLoginScript = ({ user }: EtcdLogin, when: 'always' | 'if-refused'): readonly string[] => [
  'sh',
  '-c',
  sh['logged-in'],
  'sh',
  user,
  when,
]

/** Returns the start of stdin for a script that runs `commandOnHost`: the line with the password, if any. */
export const passwordLine = ({ login }: Pick<Site, 'login'>): string => (login ? `${login.password()}\n` : '')

/**
 * Rewrites a command line of `etcdctl` or `etcdutl` to use a host's own binary, permissions, TLS files and
 * login. The command's stdin must begin with `passwordLine`. If an earlier command has verified the password,
 * this command logs in only if etcd requires it.
 */
export const commandOnHost = (
  site: Site,
  argv: readonly string[],
  isPasswordVerified = false,
): readonly string[] => [
  ...loginPrefix(site, argv, isPasswordVerified),
  ...toolCommand(site, withClientFiles(site.login ? withLoginDialTimeout(argv) : argv, clientFiles(site))),
]
