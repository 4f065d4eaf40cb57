/** The etcd processes, services and data that a search of a host finds. */

/** The settings that an etcd was or would be started with, as far as they name its directories and URLs. */
export interface EtcdStart {
  /** The command line, including the program; empty if `unitText` has it. */
  readonly argv: readonly string[]
  /** The text of a stopped unit, followed by its drop-ins. */
  readonly unitText?: string
  /** Variables for paths and URLs, from the process or the unit's environment files; absent if none. */
  readonly variables?: Readonly<Record<string, string>>
  /** The config file that replaces flags and variables, with only its lines for paths and URLs. */
  readonly config?: { readonly path: string; readonly lines: string }
  /** The working directory, which relative paths start from; absent if unknown. */
  readonly folder?: string
}

/** An etcd process other than the main process that systemd named for our service a moment before. */
export interface ForeignEtcdFact extends EtcdStart {
  readonly pid: number
  /** The systemd unit that it runs in; empty if none. */
  readonly unit: string
  /** The cgroup name of its container; absent outside of containers. */
  readonly container?: string
  /** True if somebody started it manually, and not that unit. Absent if the unit did, or it is unknown. */
  readonly byHand?: boolean
  /** Set if this action has written its unit. */
  readonly hasOurUnit?: true
}

/**
 * An etcd that does not run: a static pod, a container that mounts etcd data, or a unit that names a path
 * ending in /etcd. Such a unit may turn out to be something else.
 */
export interface DormantEtcdFact extends EtcdStart {
  readonly kind: 'unit' | 'manifest' | 'container'
  /** `etcd-main.service`, the path of the manifest, or the name of the container. */
  readonly name: string
  /** A unit's state (`inactive`, `failed`, ...); empty for the other kinds. */
  readonly state: string
  /** systemd, or the kubelet, starts it at the next boot. */
  readonly enabled: boolean
  /** The directories that it names and that hold a member's data. */
  readonly dataIn: readonly string[]
}

/** A directory with the data of a member that none of the etcds of its host explains. */
export interface UnexplainedData {
  readonly dir: string
  /** The process that has locked the database in it; absent if none has. */
  readonly holder?: { readonly pid: number; readonly command: string }
}

/**
 * Checks whether a command line starts one of etcd's proxies, which are not members. The first argument
 * selects them (server/etcdmain/main.go, Main). In a container's command line, the binary follows the image.
 */
export const startsProxy = ([, first = '', second = '']: readonly string[]): boolean =>
  ['gateway', 'grpc-proxy'].includes(/(?:^|\/)etcd$/.test(first) ? second : first)
