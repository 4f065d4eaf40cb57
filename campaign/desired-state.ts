export type Texts = Readonly<Record<string, string>>

/** The numbers of the lab's hosts. */
export const HOSTS = [1, 2, 3, 4, 5]

/** Each host has these two extra disks. They can be filled, and they survive a power loss. */
export const DISKS = ['/var/lib/etcd', '/srv']

/** The default `ca-dir`, and the one that a chain may change it to. */
export const CA_DIRS = ['/etc/kubernetes/ssl', '/etc/other/pki'] as const

/** The desired state in a cluster's workflow. */
export interface DesiredState {
  readonly members: readonly number[]
  /** The hosts that are marked `leave`. */
  readonly leaving: readonly number[]
  /** The hosts that are listed with their second address. */
  readonly moved?: readonly number[]
  /** Set if the cluster was made with plain HTTP. */
  readonly beganPlain?: true
  /** Whether `listen=` and `peer=` include the hosts' IPv6 addresses. Absent if the option is not written. */
  readonly atIpv6?: { readonly listen?: boolean; readonly peer?: boolean }
  /** The version before a rollout that `stop-after` has paused. Absent if there is none. */
  readonly pausedFrom?: string
  /** All other deploy inputs, except those for SSH and the mirror. */
  readonly inputs: Texts
}

/**
 * An omitted input keeps the cluster's current value, so undoing a change needs each of these set explicitly.
 */
export const OWN_SETTINGS: Texts = {
  'bin-dir': '/opt/kube/bin',
  'ca-dir': CA_DIRS[0],
  'data-dir': '/var/lib/etcd',
  'wal-dir': 'none',
  'service-name': 'etcd',
  'service-user': 'etcd',
  'client-port': '2379',
  'peer-port': '2380',
  hardening: 'true',
  'local-http-listener': 'false',
  'metrics-urls': 'none',
  'keep-proxy': 'false',
  'etcd-args': 'none',
  'systemd-settings': 'none',
  'certificate-mode': 'per-member',
  'certificate-key': 'ecdsa-p256',
  'certificate-sans': 'none',
  'certificate-subject': 'O=first,CN=etcd',
}

/** The values of `systemd-settings`, each with its effect on the `limits` and `environ` of the process. */
export const SYSTEMD_SETTINGS: Readonly<Record<string, RegExp>> = {
  'Environment=GOGC=50': /\bGOGC=50\0/,
  'Environment=GOMEMLIMIT=2GiB': /\bGOMEMLIMIT=2GiB\0/,
  'LimitNOFILE=16384': /^Max open files +\d+ +16384 /m,
}

/** Checks whether the desired layout is the action's own. */
export const hasOwnLayout = ({ inputs }: DesiredState): boolean => inputs['layout'] === 'own'

/** Checks whether the desired state has TLS. */
export const hasTls = ({ beganPlain, inputs }: DesiredState): boolean => !beganPlain || 'tls' in inputs

export const withInputs = (desired: DesiredState, more: Texts): DesiredState => ({
  ...desired,
  inputs: { ...desired.inputs, ...more },
})

export const minorOf = (version: string): string => version.slice(0, version.lastIndexOf('.'))

export const isPaused = ({ pausedFrom }: DesiredState): boolean => pausedFrom !== undefined

/** Returns the workflow without `stop-after`. */
export const withoutPause = (desired: DesiredState): DesiredState => {
  const { pausedFrom: _, ...unpaused } = desired
  const { 'stop-after': __, ...inputs } = desired.inputs
  return { ...unpaused, inputs }
}

/** Returns the version that the cluster as a whole has, which a paused rollout has not changed yet. */
export const clusterVersion = ({ pausedFrom, inputs }: DesiredState): string =>
  pausedFrom ?? inputs['version']!

/** Returns the workflow with these members. Every other host that it listed is marked `leave`. */
export const withMembers = (desired: DesiredState, members: readonly number[]): DesiredState => ({
  ...desired,
  members,
  leaving: [...desired.members, ...desired.leaving].filter((host) => !members.includes(host)),
})

/** Returns the hosts that the workflow does not list. */
export const spareHosts = ({ members, leaving }: DesiredState): readonly number[] =>
  HOSTS.filter((host) => !members.includes(host) && !leaving.includes(host))

/** Returns to the earlier workflow. Hosts that it lacks may have joined since, so they are marked `leave`. */
export const rollBackTo = (earlier: DesiredState, now: DesiredState): DesiredState => ({
  ...withMembers(withoutPause(now), earlier.members),
  ...(earlier.pausedFrom && { pausedFrom: earlier.pausedFrom }),
  moved: earlier.moved ?? [],
  ...(now.atIpv6 && { atIpv6: { listen: false, peer: false, ...earlier.atIpv6 } }),
  inputs: earlier.inputs,
})
