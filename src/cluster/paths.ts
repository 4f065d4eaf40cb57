/**
 * The paths that etcd-deploy ("we") uses on a host, and then the types for what a search of a host finds. An
 * "adopted" member is one that another tool installed, and that keeps that tool's unit.
 */
import { trimEndMatching } from '../text.js'
import type { EtcdFlag, FileRole, GivenPaths, Layout } from './desired.js'

export type { FileRole, GivenPaths }

export const UNIT_DIR = '/etc/systemd/system'

/** The first line of the units that etcd-deploy writes. */
export const UNIT_HEADING =
  '# Written by etcd-deploy, which replaces changes made here: change its inputs instead.'

/** etcd-deploy's state on a host, with a directory for each service. */
export const STATE_DIR = '/var/lib/etcd-deploy'

/** The parent of temporary copies of a snapshot. It is owned by root and on disk, also on a blank host. */
export const SCRATCH_PARENT = '/var/lib'

/** The store of unpacked releases inside `bin-dir`, on its file system so that switching is one rename. */
export const RELEASE_STORE = '.etcd'

/** The names that the input `service-name` accepts. It rejects some that hosts have, such as `etcd@main`. */
export const SERVICE_NAME = /^[A-Za-z0-9][A-Za-z0-9_.-]{0,199}$/

export const unitName = ({ serviceName }: Pick<Layout, 'serviceName'>): string => `${serviceName}.service`

/** Tests pass their own `unitDir`. */
export const unitPath = (layout: Pick<Layout, 'serviceName'>, unitDir = UNIT_DIR): string =>
  `${unitDir}/${unitName(layout)}`

/** Returns the directory for the releases that we install for another tool's service. */
export const adoptedBinDir = (serviceName: string): string => `/opt/etcd-deploy/${serviceName}`

/** Returns the directory for the TLS files that we give another tool's service which has none. */
export const adoptedTlsDir = (serviceName: string): string => `/etc/etcd-deploy/${serviceName}/tls`

/** Returns the paths of the files with which we override another tool's unit. */
export const overridePaths = (layout: Pick<Layout, 'serviceName'>, unitDir = UNIT_DIR) => ({
  dir: `${unitPath(layout, unitDir)}.d`,
  // systemd applies drop-ins in the order of their names, and `systemctl edit` writes override.conf.
  dropIn: `${unitPath(layout, unitDir)}.d/zz-etcd-deploy.conf`,
  config: `${unitPath(layout, unitDir)}.d/zz-etcd-deploy.yml`,
})

export type Tool = 'etcd' | 'etcdctl' | 'etcdutl'

/**
 * Returns the path of a binary in `bin-dir`, which is a link to an unpacked release or a file that others
 * installed. For the etcd of an adopted member, returns the binary that its next start runs.
 */
export const toolPath = ({ binDir, adopted }: Pick<Layout, 'binDir' | 'adopted'>, tool: Tool): string =>
  adopted && tool === 'etcd' ? adopted.program : `${binDir}/${tool}`

/**
 * Returns the value for `--wal-dir`: the directory `wal` inside the input `wal-dir`, or that input itself if
 * it is empty or another tool chose it. etcd creates its first WAL in a sibling directory and renames that
 * directory (server/storage/wal/wal.go Create, renameWAL). So the service user must own the parent, and
 * `--wal-dir` cannot be a mount point.
 */
export const walDirFlag = ({
  walDir,
  adopted,
  isLogInWalDir: holdsWalDirectly,
}: Pick<Layout, 'walDir' | 'adopted' | 'isLogInWalDir'>): string =>
  walDir === '' || adopted || holdsWalDirectly ? walDir : `${walDir}/wal`

/** Returns a member's WAL directory: `--wal-dir`, or etcd's default (server/config/config.go, WALDir). */
export const effectiveWalDir = (layout: Pick<Layout, 'dataDir' | 'walDir' | 'adopted'>): string =>
  walDirFlag(layout) || `${layout.dataDir}/member/wal`

/** Checks whether another tool chose the data and WAL directories, whichever unit the member has now. */
export const hasForeignDirectories = (layout: Pick<Layout, 'adopted' | 'inheritsDirectories'>): boolean =>
  layout.adopted !== undefined || layout.inheritsDirectories === true

/** The current and the new path of a member's folder. */
export type DirectoryMove = readonly [from: string, to: string]

/** Returns the path of the marker of a bootstrap that has begun but was not yet seen healthy. */
export const bootstrapMarkerPath = (serviceName: string): string => `${STATE_DIR}/${serviceName}/bootstrap`

/** Returns the path of the marker of a downgrade that a run has enabled and not yet cancelled. */
export const downgradeMarkerPath = (serviceName: string): string => `${STATE_DIR}/${serviceName}/downgrade`

/**
 * Returns the path of each TLS file of a member. etcd-deploy's layout uses the file names of the installer
 * kubeasz, and one key and certificate for both clients and peers.
 */
export const tlsFilePaths = ({
  caDir,
  adopted,
}: Pick<Layout, 'caDir' | 'adopted'>): Readonly<Record<FileRole, string>> => {
  if (adopted) {
    const paths = Object.entries(adopted.files).map(([role, { path }]) => [role, path])
    return Object.fromEntries(paths) as Record<FileRole, string>
  }
  const [certificate, key] = [`${caDir}/etcd.pem`, `${caDir}/etcd-key.pem`]
  return {
    ca: `${caDir}/ca.pem`,
    serverCertificate: certificate,
    serverKey: key,
    peerCertificate: certificate,
    peerKey: key,
  }
}

/** Returns the path of the CA file with which a member verifies its peers; empty if it has none. */
export const peerCaPath = (layout: Pick<Layout, 'caDir' | 'adopted'>): string =>
  layout.adopted?.files.peerCa.path ?? tlsFilePaths(layout).ca

/** Returns the paths of the CA files for clients and for peers. A path is empty if there is no such file. */
export const caFilePaths = (layout: Layout): readonly string[] => [
  tlsFilePaths(layout).ca,
  peerCaPath(layout),
]

/** Returns the directory of the files that a run writes for a member, other than a unit or a release. */
export const ownFilesDir = (layout: Layout): string =>
  layout.adopted ? overridePaths(layout).dir : layout.caDir

export const serviceGroupOf = ({ serviceUser, adopted }: Layout): string =>
  adopted?.serviceGroup ?? serviceUser

/** Returns the directory name of an unpacked release. `sha256` is its archive's digest, in lower-case hex. */
export const releaseName = (version: string, sha256: string): string => `v${version}-${sha256.slice(0, 12)}`

/**
 * Prefix of the directory in which a temporary etcd judges whether a certificate is usable. `/var/lib` is
 * owned by root and on disk, which matters because etcd reserves 128 MiB for its WAL. One directory for each
 * service is enough, because the lock allows only one run at a time.
 */
export const SCRATCH_DIR_PREFIX = '/var/lib/.etcd-deploy-judge'

export const withoutTrailingSlashes = (path: string): string => trimEndMatching(path, /\//)

/** Checks whether `path` is the directory or below it. Both must be absolute and normalized. */
export const isWithin = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(`${directory}/`)

/** The path must be absolute. The result is empty for an entry of the root directory. */
export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'))

/** A running etcd. The binaries and files that it refers to are used only with its permissions. */
export interface EtcdProcess {
  /** Used only to enter a container. It may be 0 for a service, whose permissions survive restarts. */
  readonly pid: number
  /** A string is a user or group name whose ID is not known yet. */
  readonly uid: number | string
  readonly gid: number | string
  /** The IDs of its other groups, with commas. */
  readonly groups: string
  /** The cgroups of its container in base64, to tell it from a later process; empty in a service. */
  readonly container: string
}

/** The binaries and TLS files with which a host queries the cluster. Paths are as its etcd sees them. */
export interface ClientTools {
  readonly process: EtcdProcess
  /** A missing binary has an empty path. etcdctl is never missing. */
  readonly programs: Readonly<Record<Tool, string>>
  /** An adopted member uses the binaries in `dir` while they exist, and otherwise those in `fallback`. */
  readonly preferredBinaries?: { readonly dir: string; readonly fallback: Readonly<Record<Tool, string>> }
  /** Absent if etcd serves clients without TLS. */
  readonly tls?: {
    readonly ca: string
    readonly certificate: string
    readonly key: string
    readonly skipsVerify?: true
  }
}

/**
 * How members with `auto-tls` are queried. They ask for no client certificate, and each signs its own, which
 * no other host can verify.
 */
export const UNVERIFIED_TLS = { ca: '', certificate: '', key: '', skipsVerify: true } as const

/** What a search of a host found about one member. */
export interface DiscoveredMember {
  /** The service, container or manifest that runs it, for messages; empty if the host has no such member. */
  readonly owner: string
  /** The systemd unit without `.service`; absent if systemd does not run it. */
  readonly serviceName?: string
  /** True if the kubelet runs it. */
  readonly isPod?: boolean
  /** Absent if it is stopped. */
  readonly process?: EtcdProcess
  /** As etcd sees it; empty if it is stopped. */
  readonly dataDir: string
  /** Absent if it is stopped; 0 for etcd's default. */
  readonly quotaBytes?: number
  /** The settings in its config file, which may be secret; absent if it has none that could be read. */
  readonly config?: readonly EtcdFlag[]
  /** The directories and log outputs with which it would start. Absent if it runs. */
  readonly pathFlags?: readonly EtcdFlag[] | undefined
  /** Absent if it serves no metrics that its host can read over plain HTTP. */
  readonly metricsUrl?: string
  readonly pems: MemberPems
  /** The client tools, or a clause that says why the host has none. */
  readonly toolsOrReason: ClientTools | string
  /** The layout that an adopted member has now. Set only for operations that configure members. */
  readonly layout?: Layout
}

/** A member's server certificate and the CAs that it trusts for clients, as PEM; each empty if unknown. */
export interface MemberPems {
  readonly certificate: string
  readonly ca: string
  /** The same for the peer port, if that serves TLS with other files. */
  readonly peer?: { readonly certificate: string; readonly ca: string }
  /** No deploy renews the certificate of a member in a container. */
  readonly isInContainer?: boolean
  /** The directory of a certificate that etcd generated itself. */
  readonly autoTlsCertDir?: string
}

/**
 * Returns the path at which a host sees its member's data directory, to measure the free space. For a
 * container, it leads through `/proc/PID/root`.
 */
export const dataDirOnHost = ({ process, dataDir }: DiscoveredMember): string =>
  process?.container ? `/proc/${process.pid}/root${dataDir}` : dataDir

export const DEFAULT_PEER_PORT = 2380
