import { type Desired, RETAINED_INPUTS, type RetainedInput, type Layout } from '../cluster/desired.js'
import { type OperationAndMode, operationNeeds } from '../cluster/operations.js'
import { type GivenPaths, isWithin } from '../cluster/paths.js'
import type { RequestFields } from '../cluster/request.js'
import { ifComplete, type Form } from './form.js'
import { choiceParser, parseServiceName, parseServiceUser, parseDirectory } from './parse.js'

export type DirectoryInput = 'bin-dir' | 'ca-dir' | 'data-dir' | 'wal-dir'
/** Inputs that name a directory on the hosts. The same rules apply to snapshots. */
export type PathInput = DirectoryInput | 'snapshot-dir'

const LOST_AT_REBOOT = 'which does not survive a reboot'
const NO_FILES = 'which is not meant for regular files'

/** Directories that must not contain etcd's files, each with the reason. */
const FORBIDDEN: Readonly<Record<string, string>> = {
  '/tmp': LOST_AT_REBOOT,
  '/run': LOST_AT_REBOOT,
  '/var/run': LOST_AT_REBOOT,
  '/var/tmp': 'where old files are deleted',
  '/dev': NO_FILES,
  '/proc': NO_FILES,
  '/sys': NO_FILES,
  '/boot': 'which belongs to the boot loader',
  '/lost+found': NO_FILES,
}

/** Directories that belong to the host's packages. */
const SYSTEM_DIRECTORIES = ['/etc', '/usr', '/bin', '/sbin', '/lib', '/lib32', '/lib64', '/libx32']
const PACKAGE_DIRECTORIES = [
  '/usr/bin',
  '/usr/sbin',
  '/bin',
  '/sbin',
  '/usr/lib',
  '/lib',
  '/lib32',
  '/lib64',
  '/libx32',
]

/** Directories shared with other programs, which etcd's mode 0700 and owner would lock out. */
const SHARED = [
  '/home',
  '/media',
  '/mnt',
  '/opt',
  '/root',
  '/srv',
  '/var',
  '/snap',
  '/usr/local',
  '/var/lib',
  '/var/log',
  '/var/cache',
  '/var/spool',
  '/var/opt',
  '/var/backups',
  '/var/local',
  '/var/mail',
]

/**
 * Returns why a path is unsuitable for an input, as a clause that follows the path. Undefined if it is fine.
 */
export const pathProblem = (input: PathInput, path: string): string | undefined => {
  for (const [directory, reason] of Object.entries(FORBIDDEN)) {
    if (isWithin(path, directory)) return `is in ${directory}, ${reason}`
  }
  if (SHARED.includes(path) || SYSTEM_DIRECTORIES.includes(path)) {
    return 'is a directory that other programs use; choose one that only etcd uses, below it or elsewhere'
  }
  const holdsData = input === 'data-dir' || input === 'wal-dir' || input === 'snapshot-dir'
  const system = (holdsData ? SYSTEM_DIRECTORIES : PACKAGE_DIRECTORIES).find((directory) =>
    isWithin(path, directory),
  )
  if (system !== undefined) return `is in ${system}, which belongs to the operating system`
  return undefined
}

type Directories = Readonly<Record<DirectoryInput, string | undefined>>

export const readLayout = (form: Form, requested: OperationAndMode | undefined): Layout | undefined => {
  const directories: Directories = {
    'bin-dir': form.parse('bin-dir', parseDirectory),
    'ca-dir': form.parse('ca-dir', parseDirectory),
    'data-dir': form.parse('data-dir', parseDirectory),
    'wal-dir': isSetToNone(form, 'wal-dir') ? '' : form.parseOr('wal-dir', parseDirectory, ''),
  }
  const given = Object.entries(directories).flatMap(([input, path]) =>
    path ? [{ input: input as DirectoryInput, path }] : [],
  )
  const reject = (input: DirectoryInput, value: string, rule: string): void =>
    form.reject(input, { value, rule, example: EXAMPLES[input] })
  for (const { input, path } of given) {
    const rule = pathProblem(input, path)
    if (rule !== undefined) reject(input, path, rule)
  }
  for (const [index, one] of given.entries()) {
    for (const other of given.slice(index + 1)) {
      if (one.path === other.path)
        reject(other.input, other.path, `is also ${one.input}; each needs its own directory`)
    }
  }
  checkNesting(directories, reject)
  const serviceUser = form.parse('service-user', parseServiceUser)
  if (operationNeeds(requested)?.configuresMembers !== false && serviceUser !== 'root')
    reportWalInsideDataDir(directories, reject)
  return ifComplete<Layout>({
    binDir: directories['bin-dir'],
    caDir: directories['ca-dir'],
    dataDir: directories['data-dir'],
    walDir: directories['wal-dir'],
    serviceName: form.parse('service-name', parseServiceName),
    serviceUser,
  })
}

/** An empty input keeps the cluster's value, so users write `none` to clear it. */
export const isSetToNone = (form: Form, input: RetainedInput): boolean =>
  form.text(input).toLowerCase() === 'none'

/**
 * Returns the omitted inputs, for which an existing cluster keeps its values, and whether `layout: own` asks
 * to move members to etcd-deploy's layout. Warns if `layout` is set for an operation other than deploy.
 */
export const readInputsLeftToCluster = (
  form: Form,
  requested: OperationAndMode | undefined,
): Pick<Desired, 'unsetInputs' | 'migrateLayout'> => {
  const unsetInputs = RETAINED_INPUTS.filter((input) => !form.isSet(input))
  if (form.parseOr('layout', choiceParser('layout'), '') !== 'own') return { unsetInputs }
  if (requested === undefined || requested.operation === 'deploy') return { unsetInputs, migrateLayout: true }
  form.warnUnused('layout', 'only the deploy operation changes the layout of members')
  return { unsetInputs }
}

export const readTlsRequest = (form: Form, requested: OperationAndMode | undefined): Pick<Desired, 'tls'> => {
  const tls = form.parseOr('tls', choiceParser('tls'), '')
  if (!tls) return {}
  if (requested === undefined || requested.operation === 'deploy') return { tls }
  form.warnUnused('tls', 'only the deploy operation moves members to TLS')
  return {}
}

/** Returns the directories, service name, user and ports that the user has set, without defaults. */
export const explicitPathsAndPorts = (
  form: Form,
  { requestedLayout: layout, etcd }: RequestFields,
): GivenPaths => ({
  ...(form.isSet('bin-dir') && { binDir: layout.binDir }),
  ...(form.isSet('ca-dir') && { caDir: layout.caDir }),
  ...(form.isSet('data-dir') && { dataDir: layout.dataDir }),
  ...(form.isSet('wal-dir') && { walDir: layout.walDir }),
  ...(form.isSet('service-name') && { serviceName: layout.serviceName }),
  ...(form.isSet('service-user') && { serviceUser: layout.serviceUser }),
  ...(form.isSet('client-port') && { clientPort: etcd.clientPort }),
  ...(form.isSet('peer-port') && { peerPort: etcd.peerPort }),
})

const EXAMPLES: Readonly<Record<DirectoryInput, string>> = {
  'bin-dir': '/opt/kube/bin',
  'ca-dir': '/etc/kubernetes/ssl',
  'data-dir': '/var/lib/etcd',
  'wal-dir': '/var/lib/etcd-wal',
}

/**
 * Reports `bin-dir` or `ca-dir` in `data-dir` or `wal-dir`, `data-dir` in `wal-dir`, and `wal-dir` in
 * `data-dir/member`. A foreign file there keeps etcd from starting, or is lost with the data.
 */
const checkNesting = (
  { 'data-dir': data, 'wal-dir': wal, 'bin-dir': bin, 'ca-dir': ca }: Directories,
  reject: (input: DirectoryInput, value: string, rule: string) => void,
): void => {
  const isBelow = (path: string | undefined, directory: string | undefined): path is string =>
    Boolean(path) && Boolean(directory) && path !== directory && isWithin(path ?? '', directory ?? '')
  for (const [input, path] of [
    ['bin-dir', bin],
    ['ca-dir', ca],
  ] as const) {
    if (isBelow(path, data)) reject(input, path, 'is inside data-dir, which only etcd may use')
    if (isBelow(path, wal)) reject(input, path, 'is inside wal-dir, which only etcd may use')
  }
  if (isBelow(data, wal)) reject('data-dir', data, 'is inside wal-dir, which is only for the write-ahead log')
  if (wal && data && isInMemberDirectory(wal, data)) {
    reject('wal-dir', wal, 'is where etcd keeps its own files; omit wal-dir to keep the log inside data-dir')
  }
}

/** etcd manages the `member` directory of data-dir itself. */
const isInMemberDirectory = (wal: string, data: string): boolean => isWithin(wal, `${data}/member`)

/**
 * Reports a wal-dir inside data-dir, except in `member` (see `checkNesting`). The service user could replace
 * it with a link to any directory, which root would then hand over to that user.
 */
const reportWalInsideDataDir = (
  { 'data-dir': data, 'wal-dir': wal }: Directories,
  reject: (input: DirectoryInput, value: string, rule: string) => void,
): void => {
  if (!wal || !data || wal === data || !isWithin(wal, data) || isInMemberDirectory(wal, data)) return
  reject(
    'wal-dir',
    wal,
    'is inside data-dir, where the service user could replace it with a link that root would follow; ' +
      'a cluster that runs like this keeps running, and docs/troubleshooting.md explains how to move its logs',
  )
}
