/** Reads and validates all inputs. Start at `readInputs`, near the end of this file. */
import {
  DEFAULT_KEEP,
  type DefragPolicy,
  type ForceNewCluster,
  type HealthPolicy,
  type RolloutSettings,
  type SnapshotPolicy,
  stayingAndLeavingMembers,
} from '../cluster/desired.js'
import { defaultMemberName, type Member } from '../cluster/member.js'
import {
  type OperationAndMode,
  operationNeeds,
  operationName,
  operationAndMode,
  OPERATION_VALUES,
} from '../cluster/operations.js'
import { withoutTrailingSlashes, type GivenPaths } from '../cluster/paths.js'
import type { RequestFields, RunRequest, RequestOverrides } from '../cluster/request.js'
import type { Authority } from '../pki/authority.js'
import type { Issuer } from '../pki/issuer.js'
import type { Keyring } from '../ssh/keyring.js'
import { checkCaNames, readCertificateInputs } from './certificates.js'
import { checkSnapshotDownload, type WorkspaceEnvironment } from './destinations.js'
import { reportEmptyItems } from './empty-items.js'
import { readEtcdUser } from './etcd-login.js'
import { readEtcdInputs, readPorts } from './etcd.js'
import { parseFailOn } from './fail-on.js'
import { readForgeInputs } from './forge.js'
import { ifComplete, type Form, createForm, rejectInvalidUtf8, rejectMisplacedSecrets } from './form.js'
import {
  pathProblem,
  readLayout,
  readInputsLeftToCluster,
  readTlsRequest,
  explicitPathsAndPorts,
} from './layout.js'
import { listRows } from './list.js'
import { readMembers, type SshDefaults } from './members.js'
import {
  choiceParser,
  parseBoolean,
  parseDefragThreshold,
  parseMemberName,
  parseClusterId,
  integerParser,
  durationUpTo,
  parseAgeRecipient,
  oneOf,
  parseDirectory,
  parseEndpoint,
} from './parse.js'
import { invalidInputsFailure } from './refusal.js'
import { readRelease } from './release.js'
import { readGoneMembers, readOperationSpecificInputs } from './restore.js'
import { rejectingMissingPlaceholder, reportEmptyGuards } from './safeguards.js'
import { gatherSecrets, type Secrets } from './secrets.js'
import type { ReadInput, Source } from './source.js'
import { readProxyCommand, checkSshCertificate, readSsh, readSshDefaults, type SshContext } from './ssh.js'
import { didYouMean, good, type AdviceWording, type InputProblem, renderProblem } from './table.js'
import { readUserInputs } from './users.js'

export const readDefragPolicy = (
  form: Form,
  requested: OperationAndMode | undefined,
): DefragPolicy | undefined => {
  const recoverSpace = form.parse('recover-space', parseBoolean)
  if (recoverSpace === true && requested !== undefined && requested.operation !== 'defrag')
    form.warnUnused('recover-space', 'only the defrag operation recovers a full database')
  return ifComplete<DefragPolicy>({
    threshold: form.parse('defrag-threshold', parseDefragThreshold),
    recoverSpace,
  })
}

/**
 * Reads `force-new-cluster` with `confirm` and `gone-members`, and reports a member that is not in `hosts`.
 * Returns undefined if one of them is unset or malformed. In an operation other than deploy, only warns.
 */
export const readForceNewCluster = (
  form: Form,
  requested: OperationAndMode | undefined,
  members: readonly Member[] | undefined,
): ForceNewCluster | undefined => {
  const member = form.parseOr('force-new-cluster', parseMemberName, '')
  const clusterId = form.parseOr('confirm', parseClusterId, '')
  form.parseList('gone-members', parseMemberName)
  if (member === '' || members === undefined) return undefined
  if (requested?.operation !== 'deploy') {
    form.warnUnused('force-new-cluster', 'only the deploy operation rebuilds a cluster from a member')
    return undefined
  }
  const names = members.map(({ name }) => name)
  // A line without `name=` adopts the existing member's name, which is known only after observation.
  const areNamesKnown = members.every(({ name, address }) => name !== defaultMemberName(address))
  if (member !== undefined && areNamesKnown && !names.includes(member)) {
    const rule = `is not the name of a member in hosts${didYouMean(member, names)}`
    form.reject('force-new-cluster', { value: member, rule, example: names[0] ?? '' })
  }
  if (clusterId === '') {
    const rule = 'is empty, and force-new-cluster needs the ID of the cluster; the plan operation shows it'
    form.reject('confirm', { value: '', rule, example: 'cdf818194e3a8c32' })
  }
  const gone = readGoneMembers(form, members)
  return member && clusterId && gone ? { member, clusterId, gone } : undefined
}

export const deepFreeze = <T>(value: T): T => {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value)
    for (const inner of Object.values(value)) deepFreeze(inner)
  }
  return value
}

const HOUR_MS = 3_600_000

/** Returns undefined if an input is invalid. */
export const readHealthPolicy = (form: Form): HealthPolicy | undefined => {
  const maxLatency = form.parseOr('max-latency', durationUpTo(HOUR_MS, '100ms'), 'none' as const)
  const failOn = form.parse('fail-on', parseFailOn)
  const policy = ifComplete<Pick<HealthPolicy, 'timeoutMs' | 'commitProbe' | 'expectClusterId'>>({
    timeoutMs: form.parseOr('health-timeout', durationUpTo(24 * HOUR_MS, '60s'), 60_000),
    commitProbe: form.parse('commit-probe', integerParser(0, 10_000, '100')),
    expectClusterId: form.parseOr('expect-cluster-id', parseClusterId, ''),
  })
  if (policy === undefined || maxLatency === undefined || failOn === undefined) return undefined
  const omitted = form.isSet('health-timeout') ? {} : ({ isTimeoutOmitted: true } as const)
  return { ...policy, maxLatencyMs: maxLatency === 'none' ? undefined : maxLatency, ...failOn, ...omitted }
}

/**
 * Reads the settings of a rolling restart: `allow-downtime`, `soak`, `canary` (the write probe),
 * `max-write-gap` and the member hooks. Returns undefined if one is malformed.
 */
export const readRolloutSettings = (form: Form): RolloutSettings | undefined => {
  const maxWriteGap = form.parseOr('max-write-gap', durationUpTo(HOUR_MS, '2s'), 'none' as const)
  const canary = form.parse('canary', parseBoolean)
  if (canary === false && typeof maxWriteGap === 'number') {
    const rule = 'needs canary to be true; without it, no write gap is measured'
    form.reject('max-write-gap', { value: form.text('max-write-gap'), rule, example: '' })
  }
  const settings = ifComplete<Omit<RolloutSettings, 'maxWriteGapMs'>>({
    allowDowntime: form.parse('allow-downtime', parseBoolean),
    soakMs: form.parse('soak', durationUpTo(24 * HOUR_MS, '5s', 0)),
    canary,
    beforeMember: form.parseOr('before-member', good, ''),
    afterMember: form.parseOr('after-member', good, ''),
  })
  if (settings === undefined || maxWriteGap === undefined) return undefined
  return { ...settings, maxWriteGapMs: maxWriteGap === 'none' ? undefined : maxWriteGap }
}

/**
 * Reads when snapshots are taken, where they go, how they are checked and encrypted, and how many are kept.
 * Returns undefined if an input is malformed.
 */
export const readSnapshotPolicy = (form: Form): SnapshotPolicy | undefined => {
  const dir = form.parse('snapshot-dir', parseDirectory)
  const problem = dir === undefined ? undefined : pathProblem('snapshot-dir', dir)
  if (problem !== undefined) {
    form.reject('snapshot-dir', { value: dir ?? '', rule: problem, example: '/var/backups/etcd' })
  }
  const data = withoutTrailingSlashes(form.text('data-dir'))
  if (dir !== undefined && data !== '' && (dir === data || dir.startsWith(`${data}/`))) {
    const rule = 'is inside data-dir, which only etcd may use, and would be lost with it'
    form.reject('snapshot-dir', { value: dir, rule, example: '/var/backups/etcd' })
  }
  const encryptTo = form.parseList('snapshot-encrypt-to', rejectingMissingPlaceholder(parseAgeRecipient))
  const isPostQuantum = (key: string) => ['age1pq1', 'age1tagpq1'].some((start) => key.startsWith(start))
  if (new Set(encryptTo?.map(isPostQuantum)).size > 1) {
    // age itself rejects such a mix.
    const rule =
      'mixes post-quantum keys with classic ones, which would make the copy only as safe as a classic key; use keys of one kind'
    form.reject('snapshot-encrypt-to', { value: '', rule, example: '' })
  }
  const isSetForThisRun = form.isSet('snapshot-encrypt-to') && !form.isFromFile('snapshot-encrypt-to')
  if (isSetForThisRun && !form.isSet('snapshot-download')) {
    const rule = 'is for the copy on this machine, and there is none without snapshot-download'
    form.reject('snapshot-encrypt-to', { value: '', rule, example: 'snapshot-download: backups' })
  }
  return ifComplete<SnapshotPolicy>({
    when: form.parse('snapshot', choiceParser('snapshot')),
    dir,
    keep: form.parseOr('snapshot-keep', integerParser(1, 1000, '5'), DEFAULT_KEEP),
    ...(!form.isSet('snapshot-keep') && { isKeepOmitted: true }),
    download: form.parseOr('snapshot-download', good, ''),
    encryptTo,
    verify: form.parse('snapshot-verify', choiceParser('snapshot-verify')),
  })
}

const HOSTS_EXAMPLE = '192.168.1.1, 192.168.1.2, 192.168.1.3'
const ENDPOINTS_EXAMPLE = 'https://192.168.1.1:2379, https://192.168.1.2:2379, https://192.168.1.3:2379'

export const readEndpoints = (form: Form): readonly string[] | undefined => {
  const endpoints = form.parseList('endpoints', parseEndpoint)
  const duplicates = endpoints?.filter((url, index) => endpoints.indexOf(url) !== index) ?? []
  for (const value of new Set(duplicates)) {
    form.reject('endpoints', { value, rule: 'is listed more than once', example: ENDPOINTS_EXAMPLE })
  }
  return endpoints
}

export const checkHostsOrEndpoints = (form: Form, requested: OperationAndMode | undefined): void => {
  const needs = operationNeeds(requested)
  if (requested === undefined || needs === undefined) return
  const operation = operationName(requested)
  const hasHosts = listRows(form.text('hosts')).length > 0
  const hasEndpoints = listRows(form.text('endpoints')).length > 0
  const rejectHosts = (rule: string): void =>
    form.reject('hosts', { value: '', rule, example: HOSTS_EXAMPLE })
  const rejectEndpoints = (rule: string): void =>
    form.reject('endpoints', { value: form.text('endpoints'), rule, example: '' })
  if (needs.endpoints) {
    if (!hasHosts && !hasEndpoints)
      rejectHosts(`is empty, and so is endpoints: ${operation} needs one of them`)
    if (hasHosts && hasEndpoints)
      rejectEndpoints(
        'is set together with hosts; set either hosts (checked over SSH) or endpoints (checked from this machine)',
      )
    return
  }
  if (!hasHosts) {
    const problem = form.text('hosts').includes('#') ? 'contains only comments' : 'is empty'
    rejectHosts(`${problem}: ${operation} needs the hosts that become the members, one per line`)
  }
  if (hasEndpoints) rejectEndpoints(`is for health and backup without SSH; ${operation} works on hosts`)
}

/** The user's command lines for the runner. Each is empty if it is not set. */
export interface Commands {
  /** The proxy command for the first connection, with `%h` and the like not yet filled in. */
  readonly sshProxy: string
  /** The command that signs certificates. */
  readonly caSign: string
}

/** The validated inputs of a run. */
export interface Inputs {
  readonly request: RunRequest
  readonly overrides?: RequestOverrides
  /** The paths and ports that the inputs set, as opposed to defaults. */
  readonly explicitLayout: GivenPaths
  readonly secrets: Secrets
  /** The SSH keys that were found on the user's machine; absent if there was no search. */
  readonly keyring?: Keyring
  /** Command lines for the runner, which are in no plan and in no report. */
  readonly commands: Commands
  /** How long the first connection waits for hosts that are unreachable or still booting. */
  readonly waitForHostsMs: number
  /** The CA with its key. Absent if `ca-key` is not set. */
  readonly authority?: Authority
  /** The CA that `ca-sign-command` signs for; absent without it. */
  readonly issuer?: Issuer
  /** The problem to report if the hosts show that this run needs `ca-cert`; absent if that is set. */
  readonly missingCa?: string
  /** The problem to report if the hosts show that this deploy needs `ca-key`; absent if it can sign. */
  readonly missingKey?: string
  /** The same for a plan outside CI, which only warns because the deploy may run elsewhere. */
  readonly missingKeyWarning?: string
  /** Where each input was set. Absent if no input comes from a variable or the cluster file. */
  readonly origins?: Readonly<Partial<Record<string, string>>>
  /** The cluster's name in etcd-clusters.yml, if it came from there. */
  readonly clusterName?: string
  /** If this run refuses a plan after a change, the CLI shows that plan and asks again. */
  readonly promptsOnNewPlan?: boolean
  /** This run only plans, but the CLI then asks whether to apply its plan. */
  readonly precedesPrompt?: boolean
  readonly warnings: readonly string[]
}

/** The runner's environment variables that affect how inputs are read. */
export interface RunnerEnvironment extends WorkspaceEnvironment {
  readonly SSH_AUTH_SOCK?: string | undefined
  readonly GITHUB_ACTIONS?: string | undefined
  readonly [variable: string]: string | undefined
}

/** The origin of the inputs, for messages. */
export interface InputOrigins {
  /** Problems with the command line, variables or files that the inputs came from. */
  readonly problems?: readonly InputProblem[]
  /** The wording of advice about secrets. The default is that for a GitHub workflow. */
  readonly wording?: AdviceWording
  /** The fallback files that unset inputs were read from, by input name. */
  readonly fallbackFiles?: Readonly<Partial<Record<string, string>>>
  /** The environment variables that inputs were taken from, by input name. */
  readonly variables?: Readonly<Partial<Record<string, string>>>
  /** The SSH keys that were found. The key search itself reports missing keys. */
  readonly keyring?: Keyring | undefined
  readonly empty?: Source['empty']
  readonly emptyVariables?: Source['emptyVariables']
  /** The file and line of each input that came from etcd-clusters.yml. */
  readonly clusterFileLines?: Readonly<Partial<Record<string, string>>>
  /** The inputs that the invocation sets, as opposed to the cluster file. */
  readonly setByInvocation?: Source['setByInvocation']
  /** The cluster of etcd-clusters.yml that the inputs describe. */
  readonly cluster?: Source['cluster']
}

/** The result has no field for an input that is unset or false. */
const readOptionalSettings = (
  form: Form,
  requested: OperationAndMode | undefined,
  members: readonly Member[] | undefined,
): Pick<RunRequest, 'prune' | 'forceNewCluster' | 'maxFsyncMs' | 'moveData'> => {
  const prune = form.parse('prune', parseBoolean)
  const forceNewCluster = readForceNewCluster(form, requested, members)
  const maxFsync = form.parseOr('max-fsync', durationUpTo(HOUR_MS, '20ms'), 'none' as const)
  const moveData = form.parse('move-data', parseBoolean)
  return {
    ...(prune === true && { prune }),
    ...(forceNewCluster && { forceNewCluster }),
    ...(typeof maxFsync === 'number' && { maxFsyncMs: maxFsync }),
    ...(moveData === true && { moveData }),
  }
}

const readSshAccess = (form: Form, defaults: SshDefaults, context: SshContext, now: Date) => {
  const ssh = readSsh(form, defaults, context)
  checkSshCertificate(form, now)
  const sshProxy = readProxyCommand(form, ssh?.jumps ?? [], context.targets)
  return { ssh, sshProxy, waitMs: form.parse('wait-for-hosts', durationUpTo(HOUR_MS, '5m', 0)) ?? 0 }
}

/**
 * Reads the inputs into a request, which is undefined if a needed one is invalid. Returns the credentials and
 * the SSH proxy command separately. Problems are reported in the order of reading.
 */
export const readRequest = (form: Form, env: RunnerEnvironment, now: Date, hasKeyring = false) => {
  const operationName = form.parse('operation', oneOf(OPERATION_VALUES))
  const requested = operationName && operationAndMode(operationName, form.isSet('restore-keys'))
  reportEmptyGuards(form, requested)
  const sshDefaults = readSshDefaults(form)
  const ports = readPorts(form)
  const hosts = readMembers(form, requested, sshDefaults, ports)
  const members = hosts?.members
  const optional = readOptionalSettings(form, requested, members)
  const endpoints = readEndpoints(form)
  checkHostsOrEndpoints(form, requested)
  const viaSsh = form.text('hosts') !== ''
  const targets = (hosts ? stayingAndLeavingMembers(hosts) : []).map((member) => member.ssh)
  const sshContext = { needed: viaSsh, targets, agent: env.SSH_AUTH_SOCK, hasKeyring }
  const { ssh, ...connection } = readSshAccess(form, sshDefaults, sshContext, now)
  const hasHttps = (endpoints ?? []).some((url) => url.startsWith('https:'))
  const tlsEndpoints = operationNeeds(requested)?.endpoints === true && !viaSsh && hasHttps
  const { declared: users, request: desiredAuth } = readUserInputs(form, requested)
  const certificateContext = { requested, tlsEndpoints, env, now, users }
  const { certificates, ...credentials } = readCertificateInputs(form, certificateContext)
  checkCaNames(form, { requested, members, certificates, now })
  const layout = readLayout(form, requested)
  const release = readRelease(form, requested)
  const specific = readOperationSpecificInputs(form, requested, members)
  const request = ifComplete<RequestFields>({
    operation: requested?.operation,
    mode: requested?.mode,
    members,
    ...(hosts?.leaving && { leaving: hosts.leaving }),
    ...optional,
    ...reportEmptyItems(form),
    ...readInputsLeftToCluster(form, requested),
    ...readTlsRequest(form, requested),
    endpoints,
    ...readEtcdUser(form),
    ...desiredAuth,
    ssh,
    release,
    requestedLayout: layout,
    etcd: readEtcdInputs(form, {
      ports,
      user: layout?.serviceUser,
      members: members ?? [],
      version: release?.version ?? '',
      writesUnits: operationNeeds(requested)?.configuresMembers ?? true,
      allowsDowngrade: specific.allowDowngrade === true,
    }),
    certificates,
    health: readHealthPolicy(form),
    roll: readRolloutSettings(form),
    snapshot: readSnapshotPolicy(form),
    defrag: readDefragPolicy(form, requested),
    ...specific,
    ...readForgeInputs(form, requested, env),
  })
  // Only validate `summary` here. `wantsSummary` reads it, even if other inputs are invalid.
  form.parse('summary', parseBoolean)
  checkSnapshotDownload(form, requested, env)
  rejectMisplacedSecrets(form)
  rejectInvalidUtf8(form)
  return { request, ...connection, ...credentials }
}

/**
 * Reads and validates every input, before any connection. Throws one Failure that lists all problems,
 * starting with those that the caller passes in. The Failure never contains a secret.
 */
export const readInputs = (
  read: ReadInput,
  env: RunnerEnvironment,
  now: Date,
  {
    problems = [],
    wording,
    fallbackFiles = {},
    variables = {},
    keyring,
    empty,
    emptyVariables = {},
    clusterFileLines = {},
    setByInvocation = [],
    cluster,
  }: InputOrigins = {},
): Inputs => {
  const form = createForm(read, wording, empty, Object.keys(clusterFileLines))
  const { request, sshProxy, waitMs, authority, issuer, client } = readRequest(form, env, now, !!keyring)
  if (request === undefined || problems.length + form.problems.length > 0)
    throw invalidInputsFailure(form, { problems, fallbackFiles, clusterFileLines, emptyVariables })
  const [missingCa, missingKey] = ['ca-cert', 'ca-key'].map((name) =>
    form.tentativeProblems.find(({ input }) => input === name),
  )
  return Object.freeze({
    ...(missingCa && { missingCa: renderProblem(missingCa) }),
    ...(missingKey && { missingKey: renderProblem(missingKey) }),
    request: deepFreeze(request) as RunRequest,
    explicitLayout: Object.freeze(explicitPathsAndPorts(form, request)),
    secrets: gatherSecrets(form.text, client),
    commands: Object.freeze({ sshProxy, caSign: form.text('ca-sign-command').trim() }),
    waitForHostsMs: waitMs,
    ...(keyring && { keyring }),
    ...(cluster && { clusterName: cluster.name }),
    ...(authority === undefined ? {} : { authority }),
    ...(issuer === undefined ? {} : { issuer }),
    ...(Object.keys({ ...variables, ...clusterFileLines }).length > 0 && {
      origins: {
        ...Object.fromEntries(setByInvocation.map((name) => [name, 'an input of this run'])),
        ...variables,
        ...clusterFileLines,
      },
    }),
    warnings: Object.freeze([...form.warnings]),
  })
}

/** An invalid `summary` counts as true, so that the summary page can report it. */
export const wantsSummary = (read: ReadInput): boolean => {
  const parsed = parseBoolean(read('summary'))
  return !parsed.ok || parsed.value
}
