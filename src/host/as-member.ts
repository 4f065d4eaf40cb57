/**
 * Commands of etcdctl and etcdutl are built once, and may then run on any host. A host with found places
 * has its own programs and TLS files, so they are put in here, just before a command is sent.
 */
import { type EtcdProcess, folderOf, type Places, type Tool, type Toolkit } from '../cluster/places.js'
import sh from './sh.json'

/** Returns the five values of sh/lib/member-rights.sh. */
export const processArguments = ({ pid, uid, gid, groups, container }: EtcdProcess): readonly string[] =>
  [pid, uid, gid, groups, container].map(String)

/** Returns the words that run a program with the rights of a member. `folder` is that of a snapshot. */
export const memberPrefix = ({ process, tls }: Toolkit, folder = ''): readonly string[] => {
  const { ca = '', certificate = '', key = '' } = tls ?? {}
  return ['sh', '-c', sh['as-member'], 'sh', ...processArguments(process), ca, certificate, key, folder]
}

/** Returns the paths at which a program after `memberPrefix` finds the TLS files; empty without TLS. */
export const tlsPaths = ({ process, tls }: Toolkit): NonNullable<Toolkit['tls']> => {
  if (tls === undefined) return { ca: '', certificate: '', key: '' }
  return process.container !== '' && process.uid === 0
    ? { ca: '/proc/self/fd/3', certificate: '/proc/self/fd/4', key: '/proc/self/fd/5' }
    : tls
}

const FIRST_THAT_EXISTS = 'program=$0; [ -x "$program" ] || program=$1; shift; exec "$program" "$@"'

/** Returns the words that start a tool. The host chooses, because a roll or its revert changes the store. */
const programWords = ({ programs, store }: Toolkit, tool: Tool): readonly string[] =>
  store ? ['sh', '-c', FIRST_THAT_EXISTS, `${store.folder}/${tool}`, store.fallback[tool]] : [programs[tool]]

/** Returns a command of etcdctl or etcdutl as it must run on a host. Without found places it is unchanged. */
export const commandAt = (places: Places | undefined, argv: readonly string[]): readonly string[] => {
  if (places === undefined) return argv
  const { toolkit } = places
  if (typeof toolkit === 'string') return ['sh', '-c', 'printf "Error: %s\\n" "$0" >&2; exit 127', toolkit]
  const { ca, certificate, key } = tlsPaths(toolkit)
  const flags = Object.entries({ '--cacert=': ca, '--cert=': certificate, '--key=': key })
  const program = programWords(toolkit, argv[0]?.endsWith('/etcdutl') ? 'etcdutl' : 'etcdctl')
  const words = argv.slice(1).map((word) => flags.find(([flag]) => word.startsWith(flag))?.join('') ?? word)
  const [command, action, file = ''] = words.slice(-3)
  if (command !== 'snapshot') return [...memberPrefix(toolkit), ...program, ...words]
  const snapshot = action === 'save' ? 'snapshot.db' : '/proc/self/fd/6'
  return [...memberPrefix(toolkit, folderOf(file)), ...program, ...words.slice(0, -1), snapshot]
}
