/** A host's files, directories and mounts. */

/** The mount that a directory is on. */
export interface MountFact {
  /** `MAJOR:MINOR` of the file system. Directories on the same device share its space. */
  readonly device: string
  readonly point: string
  /** The kernel's name of the file system: "ext4", "tmpfs", "nfs4", "fuse.sshfs". */
  readonly type: string
  readonly noexec: boolean
}

/** A directory on the path to one of ours that a user other than root can write to. */
export interface ExposedFact {
  /** The directory of ours that it leads to. */
  readonly of: 'bin' | 'ca' | 'data' | 'wal' | 'unit' | 'state' | 'snapshot'
  readonly path: string
  /** Mode and owner: "drwxrwxr-x, owner etcd". */
  readonly how: string
  /** True if it is `data-dir` or `wal-dir`, which the service user must own. */
  readonly isEtcds: boolean
}

/** A file as it is on a host; `undefined` where it is absent. */
export interface FileFact {
  /** Octal without leading zero: "600". */
  readonly mode: string
  readonly owner: string
  /** The text of a public file. Empty for private keys, which are never read. */
  readonly text: string
}

/** A file with its path. */
export interface FileAtPath extends FileFact {
  readonly path: string
  /**
   * Why an adopted file cannot be replaced. `content`: a certificate file holds a key, or a key file none.
   * `link`: a link that others than root control leads to a folder that is not theirs. `name-taken`: beside
   * the file, something else has the name of the folder that the replacement needs.
   */
  readonly obstacle?: 'content' | 'link' | 'name-taken'
}

/** A binary that is not our link, or something other than a file in the place of the unit or a TLS file. */
export interface ForeignEntry {
  readonly path: string
  /** The version that a binary reports; empty if it is unknown. */
  readonly version: string
}

export interface DirectoryFact {
  readonly exists: boolean
  /** True if it is missing, or holds only `lost+found` and files that this action left or set aside. */
  readonly empty: boolean
  /** The first few plain names that keep `data-dir` or `wal-dir` from being empty; absent if none. */
  readonly entries?: readonly string[]
  readonly mode: string
  readonly owner: string
  /**
   * True if root can write there, so false on a read-only file system. The nearest parent counts if it is
   * missing.
   */
  readonly writable: boolean
  /** Free space in bytes. The nearest parent counts if the directory is missing. */
  readonly availableBytes: number
  /** The size of the file system in bytes; absent if unknown. */
  readonly totalBytes?: number
  /** Free inodes; absent if the file system does not count them. */
  readonly availableInodes?: number
  /** The mount that it is on; absent if unknown. */
  readonly mount?: MountFact
}
