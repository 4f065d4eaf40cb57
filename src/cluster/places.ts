import { withoutTail } from '../text.js'
import type { Layout } from './desired.js'

/** The directory for systemd units that an administrator installs. */
export const UNIT_DIR = '/etc/systemd/system'

/** The action's state on a host, with a folder for each service. */
export const STATE_DIR = '/var/lib/etcd-deploy'

/** The store of unpacked releases inside `bin-dir`, on its file system so that switching is one rename. */
export const STORE = '.etcd'

/** Returns the name of the service's unit: `NAME.service`. */
export const unitName = ({ serviceName }: Pick<Layout, 'serviceName'>): string => `${serviceName}.service`

/** Returns `/etc/systemd/system/NAME.service`. Tests pass their own `unitDir`. */
export const unitPath = (layout: Pick<Layout, 'serviceName'>, unitDir = UNIT_DIR): string =>
  `${unitDir}/${unitName(layout)}`

/** etcd's programs. */
export type Tool = 'etcd' | 'etcdctl' | 'etcdutl'

/** Returns the path of a program in `bin-dir`: a link into the store, or a file that others installed. */
export const toolPath = ({ binDir }: Pick<Layout, 'binDir'>, tool: Tool): string => `${binDir}/${tool}`

/**
 * Returns the value of `--wal-dir`, which is a folder inside `wal-dir`, or an empty string if that is not
 * set. etcd creates its first WAL in a sibling folder and renames that into place (server/storage/wal/wal.go
 * Create, renameWAL). So the service user must own the parent, and the folder cannot be a mount point.
 */
export const walFolder = ({ walDir }: Pick<Layout, 'walDir'>): string =>
  walDir === '' ? '' : `${walDir}/wal`

/** Returns a member's WAL directory: `--wal-dir`, or etcd's default (server/config/config.go, WALDir). */
export const logDirectory = (layout: Pick<Layout, 'dataDir' | 'walDir'>): string =>
  walFolder(layout) || `${layout.dataDir}/member/wal`

/** The current and the new path of a member's folder. */
export type FolderMove = readonly [from: string, to: string]

/** Returns the path of the marker of a bootstrap that has begun but was not yet seen healthy. */
export const markerPath = (serviceName: string): string => `${STATE_DIR}/${serviceName}/bootstrap`

/** Returns the path of the note that a run has enabled a downgrade and not yet cancelled it. */
export const downgradeNotePath = (serviceName: string): string => `${STATE_DIR}/${serviceName}/downgrade`

/**
 * The purpose of a TLS file: the trusted CA, the pair for clients, or the pair for peers
 * (`--trusted-ca-file`, `--cert-file`, `--peer-cert-file` and their keys). One file may have several roles.
 */
export type FileRole = 'ca' | 'serverCertificate' | 'serverKey' | 'peerCertificate' | 'peerKey'

/** Returns the path of each TLS file, with the names that kubeasz uses. One pair serves clients and peers. */
export const filePaths = ({ caDir }: Pick<Layout, 'caDir'>): Readonly<Record<FileRole, string>> => {
  const [certificate, key] = [`${caDir}/etcd.pem`, `${caDir}/etcd-key.pem`]
  return {
    ca: `${caDir}/ca.pem`,
    serverCertificate: certificate,
    serverKey: key,
    peerCertificate: certificate,
    peerKey: key,
  }
}

/**
 * Returns the name of a release in the store, from its version and its archive's digest in lower-case hex.
 */
export const releaseName = (version: string, sha256: string): string => `v${version}-${sha256.slice(0, 12)}`

/**
 * Prefix of the folder in which a temporary etcd tests a certificate. `/var/lib` is owned by root and on
 * disk, which matters because etcd reserves 128 MiB for its WAL. One folder for each service is enough: runs
 * take turns.
 */
export const SCRATCH = '/var/lib/.etcd-deploy-judge'

/** Removes trailing slashes from a path or URL. */
export const withoutEndingSlashes = (path: string): string => withoutTail(path, /\//)

/** Returns the parent folder of a path. */
export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/'))
