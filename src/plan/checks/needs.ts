/*
 * The requirements that a host must meet for each task. sh/facts/prerequisites.sh reads them with the other
 * facts, and docs/hosts.md lists them. Only the requirements of the planned tasks are checked, so an old host
 * can keep running its cluster. `layout.adopted` is set if a member keeps another tool's unit and paths.
 */
import { inSequence, shell } from '../../advised-command.js'
import type { Desired } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { parentOf } from '../../cluster/paths.js'
import { nextStartVariables, variableForFlag } from '../../etcd/settings/environment.js'
import { firstSystemdWith, splitSetting } from '../../etcd/unit/service-settings.js'
import { type HostFinding, when } from '../findings.js'
import { installationOn } from '../state/installation.js'
import type { HostCheck, HostTask, WorkOnHost } from './space.js'

interface RequiredBinary {
  /** Any one of them will do. */
  readonly binaries: readonly string[]
  /** The name to use in a message, if a binary of that name may be present and still be unsuitable. */
  readonly label?: string
  readonly inPackage: string
  readonly purpose: string
  /** A restore also has the task `bootstrap` or `start`. */
  readonly tasks: readonly HostTask[]
  /** A further condition. If absent, these tasks always need the binary. */
  readonly onlyIf?: (planned: WorkOnHost) => boolean
}

const CHANGING_TASKS: readonly HostTask[] = ['bootstrap', 'restart', 'start', 'install', 'renew', 'fix-files']

const hasServiceUser = ({ desired }: WorkOnHost): boolean => desired.layout.serviceUser !== 'root'

/**
 * Checks whether a planned task must switch to the service user (`set_run_as` in sh/lib/as-user.sh). A layout
 * change needs no check here, because sh/inspect/member-files.sh requires setpriv before planning.
 */
const runsAsServiceUser = ({ desired: { layout, maxFsyncMs }, host, tasks }: WorkOnHost): boolean => {
  if (tasks.has('restore') || tasks.has('cancel-restore') || tasks.has('move-or-rewrite-data')) return true
  // sh/inspect/sync-times.sh measures fsync as that user. The measurement is optional unless a limit is set.
  if (tasks.has('bootstrap') && maxFsyncMs !== undefined) return true
  if (!policyOf(layout).setsDirectories) return false
  // sh/install/directories.sh runs as that user in data directories that were taken over from another tool
  // (`inheritsDirectories`), if non-root users can write to their parents (`exposedParents`).
  const isDataExposed = (host.exposedParents ?? []).some(({ of: dir }) => dir === 'data' || dir === 'wal')
  return layout.inheritsDirectories === true && isDataExposed
}

export const REQUIRED_BINARIES: readonly RequiredBinary[] = [
  {
    binaries: ['stat'],
    label: 'stat with --printf',
    inPackage: 'coreutils',
    purpose: 'check files',
    tasks: CHANGING_TASKS,
  },
  { binaries: ['awk'], inPackage: 'gawk', purpose: "read etcd's settings", tasks: CHANGING_TASKS },
  {
    binaries: ['flock'],
    inPackage: 'util-linux',
    purpose: 'lock the host',
    tasks: [...CHANGING_TASKS, 'backup'],
  },
  {
    binaries: ['tar'],
    label: 'tar with the options of GNU tar',
    inPackage: 'tar',
    purpose: 'unpack a release',
    tasks: ['install'],
  },
  { binaries: ['gzip'], inPackage: 'gzip', purpose: 'unpack a release', tasks: ['install'] },
  {
    binaries: ['systemd-run'],
    inPackage: 'systemd',
    purpose: 'roll back a failed restart',
    tasks: ['restart'],
  },
  {
    binaries: ['useradd', 'adduser'],
    inPackage: 'shadow-utils (passwd on Debian)',
    purpose: 'create the service user',
    tasks: ['bootstrap'],
    onlyIf: (planned) => hasServiceUser(planned) && !planned.host.userExists,
  },
  {
    binaries: ['setpriv', 'runuser'],
    inPackage: 'util-linux',
    purpose: 'work as the service user',
    tasks: ['bootstrap', 'restart', 'fix-files', 'restore', 'cancel-restore', 'move-or-rewrite-data'],
    onlyIf: (planned) => hasServiceUser(planned) && runsAsServiceUser(planned),
  },
  { binaries: ['setsid'], inPackage: 'util-linux', purpose: 'test the restored data', tasks: ['restore'] },
  { binaries: ['mountpoint'], inPackage: 'util-linux', purpose: 'rename old data', tasks: ['restore'] },
]

const binariesCheck: HostCheck = {
  name: 'programs',
  blocks: [...CHANGING_TASKS, 'backup', 'restore', 'cancel-restore', 'move-or-rewrite-data'],
  find: (planned) =>
    REQUIRED_BINARIES.filter(
      ({ binaries, tasks, onlyIf }) =>
        binaries.every((binary) => planned.host.capabilities?.lacks.includes(binary)) &&
        tasks.some((task) => planned.tasks.has(task)) &&
        (onlyIf?.(planned) ?? true),
    ).map(({ binaries, label = binaries.join(' or '), inPackage, purpose }) => ({
      kind: 'program-missing',
      problem: `it has no ${label}, which is needed to ${purpose}`,
      next: `install the package ${inPackage} there`,
    })),
}

const missingEtcdctlFinding = (etcdPath: string): HostFinding => ({
  kind: 'program-missing',
  problem: 'it has no etcdctl, which is needed to check its member before and after a restart',
  next: `copy the etcdctl of another member to ${parentOf(etcdPath)} there`,
})

/**
 * Without etcdctl, a running member would appear to be down, and could not transfer its leadership. A restore
 * needs etcdctl on every host.
 */
const etcdctlCheck: HostCheck = {
  name: 'etcdctl for an adopted member',
  blocks: ['restart', 'restore'],
  find: ({ host, tasks }) => {
    const { foreignBinary } = installationOn(host)
    return foreignBinary && !host.binaries.etcdctl && (tasks.has('restore') || host.process)
      ? [missingEtcdctlFinding(foreignBinary.path)]
      : []
  },
}

/** The lines of this action's unit that need a minimum version of systemd. */
export const SYSTEMD_NEEDS = {
  // With an older systemd, the start times out at once.
  unit: { line: 'TimeoutStartSec=infinity', since: 229 },
  // An older systemd skips the unknown group, so nearly every system call is forbidden.
  hardening: { line: 'SystemCallFilter=@system-service', since: 239 },
} as const

/** Checks that systemd can run this action's unit. A line that a member's unit already has is accepted. */
const systemdVersionCheck: HostCheck = {
  name: "systemd's version",
  blocks: ['bootstrap', 'restart'],
  find: ({ desired: { layout, etcd }, host: { capabilities, service, hasMemberData } }) => {
    const version = capabilities?.systemd
    if (layout.adopted || version === undefined) return []
    const fails = ({ line, since }: { line: string; since: number }): boolean =>
      version < since && !(hasMemberData && service.unit?.text.includes(line))
    const { unit, hardening } = SYSTEMD_NEEDS
    const newer = `use a host with systemd ${hardening.since} or later`
    if (fails(unit)) {
      const problem = `its systemd ${version} cannot start this action's unit, which needs ${unit.since}`
      const next = hasMemberData
        ? `leave layout: own out, so that the member keeps its unit, or ${newer}`
        : newer
      return [{ kind: 'systemd-too-old', problem, next }]
    }
    return when(etcd.hardening && fails(hardening), {
      kind: 'systemd-too-old',
      problem: `its systemd ${version} cannot start etcd in the unit's sandbox, which needs ${hardening.since}`,
      next: `set hardening: false, or ${newer}`,
    })
  },
}

/** systemd would start etcd without a setting that it does not know. */
const systemdSettingsCheck: HostCheck = {
  name: 'systemd knows the requested settings',
  blocks: ['bootstrap', 'restart'],
  find: ({ desired: { etcd }, host: { capabilities } }) => {
    const version = capabilities?.systemd ?? Infinity
    return [...new Set(etcd.systemdSettings?.map((line) => splitSetting(line).name))].flatMap((name) =>
      when(version < firstSystemdWith(name), {
        kind: 'systemd-too-old',
        problem: `its systemd ${version} would ignore ${name}=, which needs ${firstSystemdWith(name)}`,
        next: `set systemd-settings without ${name}=, or use a host with a newer systemd`,
      }),
    )
  },
}

/** The first systemd that knows UnsetEnvironment=. */
const UNSET_SINCE = 235

/**
 * Checks that `etcd-args` can replace a setting that another tool gives as a variable. etcd rejects having
 * both, so the drop-in unsets the variable.
 */
const unsetCheck: HostCheck = {
  name: 'systemd can unset a variable',
  blocks: ['restart'],
  find: ({ desired: { layout, etcd }, host: { capabilities, environment } }) => {
    const version = capabilities?.systemd ?? UNSET_SINCE
    if (!layout.adopted || environment === undefined || version >= UNSET_SINCE) return []
    const variables = nextStartVariables(environment)
    const isVariable = (flag: string): boolean => variables.some(({ name }) => name === variableForFlag(flag))
    return etcd.args.flatMap(({ name }) =>
      when(isVariable(name), {
        kind: 'systemd-too-old',
        problem: `its systemd ${version} cannot unset ${variableForFlag(name)} for --${name}, which needs ${UNSET_SINCE}`,
        next: `take --${name} out of etcd-args, and change that variable where the other tool sets it`,
      }),
    )
  },
}

/**
 * Checks that etcd 3.4 gets the variable without which it exits on arm64. This action's unit lacks it, and so
 * may the unit of an adopted member that a restore takes back to 3.4.
 */
const arm64Check: HostCheck = {
  name: 'etcd 3.4 on arm64',
  blocks: ['bootstrap', 'install'],
  find: ({ desired: { layout, release }, host: { machine, environment: configuredEnv }, tasks }) =>
    when(
      tasks.has(layout.adopted ? 'restore' : 'bootstrap') &&
        ['aarch64', 'arm64'].includes(machine) &&
        release.version.startsWith('3.4.') &&
        !configuredEnv?.given.some(({ text }) => text.includes('ETCD_UNSUPPORTED_ARCH')),
      {
        kind: 'release-not-for-machine',
        problem: `etcd ${release.version} does not start on arm64`,
        next: 'set version to a release of 3.5 or later, or use an amd64 host',
      },
    ),
}

/**
 * Checks that the service user can enter every directory on the path to its files. Existing directories keep
 * their mode, because others use them too. Another tool's unit may have its own way to reach that tool's
 * files.
 */
const directoryAccessCheck: HostCheck = {
  name: 'the service user reaches its files',
  blocks: ['bootstrap', 'restart', 'install'],
  find: ({ desired: { layout }, host: { capabilities }, tasks }) => {
    // If `walDir` is itself the WAL directory (`isLogInWalDir`), an interrupted run may have left its parent
    // owned by root. The next run transfers it to the service user.
    const walParent = layout.isLogInWalDir ? parentOf(layout.walDir) : ''
    // `closed` lists the directories that the service user cannot enter.
    const inaccessible = (capabilities?.closed ?? []).filter(({ of: leadsTo, path }) =>
      layout.adopted ? leadsTo === 'bin' && tasks.has('install') : path !== walParent,
    )
    return [...new Map(inaccessible.map(({ path, how: modeAndOwner }) => [path, modeAndOwner]))]
      .sort(([a], [b]) => a.length - b.length)
      .map(([path, modeAndOwner]) => ({
        kind: 'folder-closed',
        problem: `the service user ${layout.serviceUser} cannot reach its files: ${path} is ${modeAndOwner}`,
        next: `run ${shell`chmod o+x ${path}`} there, or choose a directory outside of it`,
      }))
  },
}

/** Checks whether the member runs from `bin-dir`, which shows that the host's policy allows it. */
const runsFromBinDir = ({ layout }: Desired, { process, binaries }: HostObserved): boolean =>
  !layout.adopted && process !== undefined && process.exeSha256 === binaries.etcd?.sha256

/**
 * The SELinux types of directories from which systemd starts no service. Red Hat's policy lets systemd enter
 * a service's domain from bin_t and usr_t. Any other type may come from the host's own policy, and is
 * accepted.
 */
const NON_EXECUTABLE_TYPES: ReadonlySet<string> = new Set([
  'admin_home_t',
  'default_t',
  'home_root_t',
  'mnt_t',
  'root_t',
  'unlabeled_t',
  'user_home_dir_t',
  'user_home_t',
  'var_lib_t',
  'var_t',
])

const selinuxCheck: HostCheck = {
  name: 'SELinux',
  blocks: ['bootstrap', 'install'],
  find: ({ desired, host }) => {
    const [type = '', { binDir }] = [host.capabilities?.selinuxType, desired.layout]
    const relabel = shell`install -d ${binDir} && semanage fcontext -a -t bin_t ${`${binDir}(/.*)?`} && restorecon -R ${binDir}`
    return when(NON_EXECUTABLE_TYPES.has(type) && !runsFromBinDir(desired, host), {
      kind: 'selinux-type',
      problem: `SELinux is enforcing, and systemd may not start binaries in ${binDir}, whose path has the type ${type}`,
      next: `choose a bin-dir below /opt or /usr/local, or run there: ${relabel}`,
    })
  },
}

/**
 * Checks that a rule of fapolicyd allows `bin-dir`. Its list of trusted files cannot help, because each
 * release is first run in a temporary directory. If `bin-dir` does not exist yet, a restore creates the
 * temporary directory in the `nearest` ancestor that does.
 */
const fapolicydCheck: HostCheck = {
  name: 'fapolicyd',
  blocks: ['install', 'restore'],
  find: ({ desired, host, tasks }) => {
    if (host.capabilities?.fapolicyd === undefined) return []
    const { binDir, nearest, allowed } = host.capabilities.fapolicyd
    const allows = (directory: string): boolean => allowed.some((start) => `${directory}/`.startsWith(start))
    const create = shell`install -d ${binDir}`
    const rule = `allow perm=any all : dir=${binDir}/`
    const testsRelease = tasks.has('restore') && (!desired.layout.adopted || tasks.has('install'))
    return [
      ...when(tasks.has('install') && !allows(binDir), {
        kind: 'fapolicyd-denies',
        problem: `fapolicyd is running, and has no rule that allows binaries in ${binDir}`,
        next: `run there: ${inSequence(create, shell`echo ${rule} >>/etc/fapolicyd/rules.d/29-etcd.rules && fagenrules && systemctl restart fapolicyd`)}`,
      }),
      ...when(testsRelease && allows(binDir) && !allows(nearest), {
        kind: 'fapolicyd-denies',
        problem: `${binDir} does not exist, so the snapshot would be tested in ${nearest}, where fapolicyd allows no binaries`,
        next: `run there: ${create}`,
      }),
    ]
  },
}

export const REQUIREMENT_CHECKS: readonly HostCheck[] = [
  binariesCheck,
  etcdctlCheck,
  systemdVersionCheck,
  systemdSettingsCheck,
  unsetCheck,
  arm64Check,
  directoryAccessCheck,
  selinuxCheck,
  fapolicydCheck,
]
