/** Builds etcdctl commands. replies.ts parses their output. */
import { type Desired, requestedFlagValues } from '../../cluster/desired.js'
import { runningSettings } from '../settings/settings.js'

/** The result of a finished etcdctl process, in the same shape as that of a command over SSH. */
export interface EtcdctlResult {
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}

/**
 * Runs etcdctl on a host or on the runner. An implementation must remove ETCDCTL_* from the environment,
 * because etcdctl exits if a flag is also set there. It must keep stdout and stderr apart, and throw Failure
 * if the process does not finish within `timeoutMs`. A non-zero exit status is a result.
 */
export type RunEtcdctl = (
  argv: readonly string[],
  timeoutMs: number,
  digest?: DigestInput,
) => Promise<EtcdctlResult>

/** Makes a command run inside host/sh/etcdctl/digest-keys.sh, which replaces its output with a digest. */
export interface DigestInput {
  readonly stdin: string
  /** The first revision of a watch, or "0" for a read. */
  readonly watched: string
}

export interface EtcdctlCommand {
  /** `etcdctl` or `etcdutl`, then its arguments. The caller substitutes the binary's path. */
  readonly argv: readonly string[]
  /** The limit for the whole process. It is longer than etcdctl's own limits, so that its error arrives. */
  readonly timeoutMs: number
  readonly digest?: DigestInput
}

/** The endpoint and timeout of an etcdctl call. The code that runs the call adds its own TLS files. */
export interface EtcdctlAccess {
  /** A client URL, or several with commas between them. With several, one failure can hide others. */
  readonly endpoint: string
  /** etcdctl's `--command-timeout`. The default is etcdctl's own, 5 s. */
  readonly commandTimeoutMs?: number | undefined
}

export const COMMAND_TIMEOUT_MS = 5000
const DIAL_TIMEOUT_MS = 2000
/** Extra time for the process to start on a busy host and to write its answer. */
const SLACK_MS = 5000

/** `endpoint health` prints a row for each endpoint, and exits with 1 if one is unhealthy. */
export const endpointHealth = (access: EtcdctlAccess): EtcdctlCommand =>
  buildCommand(access, 'endpoint', 'health')

/** `endpoint status` prints a row for each endpoint that did not fail. */
export const endpointStatus = (access: EtcdctlAccess): EtcdctlCommand =>
  buildCommand(access, 'endpoint', 'status')

export const memberList = (access: EtcdctlAccess): EtcdctlCommand => buildCommand(access, 'member', 'list')

/** Without `--learner`, a member would get a vote before it has started. */
export const memberAdd = (access: EtcdctlAccess, name: string, peerUrl: string): EtcdctlCommand =>
  buildCommand(access, 'member', 'add', name, '--learner', `--peer-urls=${peerUrl}`)

/** `id` is in hex. etcd refuses the promotion until the learner has caught up. */
export const memberPromote = (access: EtcdctlAccess, id: string): EtcdctlCommand =>
  buildCommand(access, 'member', 'promote', id)

/** `id` is in hex. */
export const memberUpdate = (access: EtcdctlAccess, id: string, peerUrl: string): EtcdctlCommand =>
  buildCommand(access, 'member', 'update', id, `--peer-urls=${peerUrl}`)

/** `id` is in hex. */
export const memberRemove = (access: EtcdctlAccess, id: string): EtcdctlCommand =>
  buildCommand(access, 'member', 'remove', id)

/**
 * Builds `endpoint status` with a made-up login, to find out whether authentication is on: etcd 3.4 has no
 * `auth status`. If authentication is off, etcdctl continues without the login (client/v3/client.go
 * getToken). `parseAuthenticationStatus` reads the result.
 */
export const statusWithUnknownUser = (access: EtcdctlAccess): EtcdctlCommand =>
  buildCommand(access, '--user=etcd-deploy-nobody:nothing', 'endpoint', 'status')

export const etcdctlCall = (access: EtcdctlAccess, args: readonly string[]): EtcdctlCommand =>
  buildCommand(access, ...args)

/** `parseLeaseGrant` reads the ID of the new lease. */
export const leaseGrant = (access: EtcdctlAccess, seconds: number): EtcdctlCommand =>
  buildCommand(access, 'lease', 'grant', String(seconds))

/** `lease` is an ID in hex. Revoking a lease deletes its keys. */
export const leaseRevoke = (access: EtcdctlAccess, lease: string): EtcdctlCommand =>
  buildCommand(access, 'lease', 'revoke', lease)

/** `lease` is an ID in hex. */
export const putLeased = (access: EtcdctlAccess, key: string, value: string, lease: string): EtcdctlCommand =>
  buildCommand(access, 'put', `--lease=${lease}`, '--', key, value)

/** `endpoint hashkv` scans all keys at a decimal revision, and the member applies no write meanwhile. */
export const endpointHashKv = (access: EtcdctlAccess, revision: string): EtcdctlCommand =>
  buildCommand(access, 'endpoint', 'hashkv', `--rev=${revision}`)

/**
 * `target` is a member ID in hex. The endpoint must be only the leader's: etcdctl gives up at the first one
 * that does not respond (etcdctl/ctlv3/command/move_leader_command.go). The server waits as long as the
 * client does (server/etcdserver/server.go, MoveLeader).
 */
export const moveLeader = (access: EtcdctlAccess, target: string): EtcdctlCommand =>
  buildCommand(access, 'move-leader', target)

/**
 * The member serves no client until it is defragmented. etcdctl gives up after `access.commandTimeoutMs`, so
 * that timeout must allow for the whole database.
 */
export const defrag = (access: EtcdctlAccess): EtcdctlCommand => buildCommand(access, 'defrag')

/**
 * Deletes the history before a decimal revision on all members. The command returns once the endpoint's own
 * member has done so.
 */
export const compactCommand = (access: EtcdctlAccess, revision: string): EtcdctlCommand =>
  buildCommand(access, 'compact', '--physical', revision)

/** Every user may call `alarm list`. The call adds an entry to the raft log. */
export const alarmList = (access: EtcdctlAccess): EtcdctlCommand => buildCommand(access, 'alarm', 'list')

/** `alarm disarm` clears every alarm of every member. */
export const alarmDisarm = (access: EtcdctlAccess): EtcdctlCommand => buildCommand(access, 'alarm', 'disarm')

/**
 * After `downgrade enable`, members save a raft snapshot, and keep their data in the format of `minor`
 * (X.Y.0) until the downgrade is cancelled.
 */
export const downgradeEnable = (access: EtcdctlAccess, minor: string): EtcdctlCommand =>
  buildCommand(access, 'downgrade', 'enable', minor)

/**
 * Check the result with `endpoint status`, because etcd reports success even after a failure
 * (server/etcdserver/v3_server.go, downgradeCancel).
 */
export const downgradeCancel = (access: EtcdctlAccess): EtcdctlCommand =>
  buildCommand(access, 'downgrade', 'cancel')

/**
 * `downgrade validate` changes nothing. A member accepts `minor` (X.Y.0) only if the whole cluster is at the
 * next minor and no downgrade is enabled.
 */
export const downgradeValidate = (access: EtcdctlAccess, minor: string): EtcdctlCommand =>
  buildCommand(access, 'downgrade', 'validate', minor)

/** Saves from one endpoint into a new file. `access.commandTimeoutMs` must allow for the whole transfer. */
export const snapshotSave = (access: EtcdctlAccess, path: string): EtcdctlCommand =>
  buildCommand(access, 'snapshot', 'save', path)

const buildCommand = (access: EtcdctlAccess, ...args: readonly string[]): EtcdctlCommand => {
  const commandTimeoutMs = access.commandTimeoutMs ?? COMMAND_TIMEOUT_MS
  const argv = [
    'etcdctl',
    `--endpoints=${access.endpoint}`,

    `--command-timeout=${commandTimeoutMs}ms`,
    `--dial-timeout=${DIAL_TIMEOUT_MS}ms`,
    '--write-out=json',
    ...args,
  ]
  return { argv, timeoutMs: commandTimeoutMs + DIAL_TIMEOUT_MS + SLACK_MS }
}

export const ELECTION_FLAG = 'election-timeout'
/** etcd's default election timeout (server/embed/config.go). */
export const DEFAULT_ELECTION_MS = 1000

/** etcd's own timeout for a request, with the default election timeout. */
export const DEFAULT_REQUEST_MS = 7000

/**
 * Returns the `--command-timeout` for a request that needs consensus. It outlasts etcd's own timeout, so that
 * etcd's error arrives.
 */
export const consensusTimeoutMs = (requestMs: number): number => requestMs + 1000

/**
 * Returns etcd's own timeout for a request: 5 s plus two election timeouts (server/config/config.go,
 * ReqTimeout). Election timeouts can differ during a change, so the longest of the running, requested and
 * default ones is used.
 */
export const requestTimeoutMs = (
  { etcd }: { readonly etcd: Pick<Desired['etcd'], 'args' | 'inherited'> },
  hosts: readonly Parameters<typeof runningSettings>[0][],
): number => {
  const requested = requestedFlagValues(etcd, ELECTION_FLAG).map((value) => Number(value) || 0)
  return 5000 + 2 * Math.max(DEFAULT_ELECTION_MS, ...requested, ...hosts.map(electionTimeoutMs))
}

/** Returns the election timeout that a member runs with. It waits up to twice that for its leader. */
export const electionTimeoutMs = (host: Parameters<typeof runningSettings>[0]): number =>
  Number(runningSettings(host)?.value(ELECTION_FLAG)) || DEFAULT_ELECTION_MS
