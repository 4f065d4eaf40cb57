import type { ClusterAnswers } from '../cluster/answers.js'
import type { DesiredCertificates } from '../cluster/desired.js'
import { adviceOn, memberToBlame, worksWithOldMembers, warningsOf } from '../cluster/health-advice.js'
import { type HealthVerdict, textsOf } from '../cluster/health.js'
import type { Member } from '../cluster/member.js'
import { OPERATIONS } from '../cluster/operations.js'
import { filePaths } from '../cluster/places.js'
import type { AtOdds } from '../cluster/raft-members.js'
import { judge, withData, withRaft } from '../cluster/verdict.js'
import { requestMsOf } from '../etcd/etcdctl.js'
import { quotaOf } from '../etcd/flags.js'
import { clauseOf, Failure, type FailureFacts } from '../failure.js'
import { etcdctlAhead, etcdctlOn } from '../host/etcdctl.js'
import { readPublicFile } from '../host/files.js'
import { type ClientsSeen, readClients, readRunning } from '../host/network.js'
import { adviceOn as adviceOnRelease } from '../inputs/etcd.js'
import { accessOf } from '../observe/cluster.js'
import { compareData, type DataCompared } from '../observe/data.js'
import { dataAsks, dataMembersOf, type HealthProbe, probeHealth, waitHealthy } from '../observe/health.js'
import { observe } from '../observe/observe.js'
import { daysLeft, endsSoon, issuerIn } from '../pki/trust.js'
import { describeFinding } from '../plan/blocked.js'
import { waysOut } from '../plan/lost-quorum.js'
import { riskWarnings } from '../plan/risks.js'
import { startedByDeploy } from '../plan/stopped.js'
import { verdictLines } from '../report/lines.js'
import type { HostSession } from '../ssh/port.js'
import { untilAborted } from '../time/abort.js'
import { formatDuration } from '../time/format.js'
import type { Run } from './run.js'

/** What a member shows and trusts, in PEM; each empty where there is none. */
export interface MemberPems {
  readonly certificate: string
  readonly ca: string
}

export const readCertificates = (
  { inputs: { desired } }: Run,
  sessions: readonly HostSession[],
): Promise<readonly MemberPems[]> => {
  const paths = filePaths(desired.layout)
  return Promise.all(
    sessions.map(async (session) => {
      const [certificate, ca] = await Promise.all(
        [paths.serverCertificate, paths.ca].map((path) => readPublicFile(session, path)),
      )
      return { certificate: certificate ?? '', ca: ca ?? '' }
    }),
  )
}

/** Notes how long the member certificate lasts that ends first, and warns where something is due to be renewed. */
export const noteCertificateDays = (run: Run, pems: readonly MemberPems[]): void => {
  const days = pems.flatMap(({ certificate }) => daysLeft(certificate, run.startedAt) ?? [])
  if (days.length === 0) return
  run.progress.certificateDaysLeft = Math.min(...days)
  const warning = expiryWarning(pems, run.inputs.desired.certificates, run.startedAt)
  if (warning !== undefined) run.ci.warning(warning)
}

/**
 * What is to be done about the certificate or the CA of a member that ends first; undefined: nothing yet. A new certificate ends with its CA at
 * the latest, so that one which does already is not renewed.
 */
export const expiryWarning = (
  pems: readonly MemberPems[],
  {
    caPem,
    issuerPem = caPem,
    renewBeforeMs,
    caChange,
  }: Pick<DesiredCertificates, 'caPem' | 'issuerPem' | 'renewBeforeMs' | 'caChange'>,
  now: Date,
): string | undefined => {
  const ends = pems.flatMap(({ certificate, ca }) => {
    const own = daysLeft(certificate, now)
    const ofCa = daysLeft(issuerIn(certificate, issuerPem || ca)?.pem ?? '', now)
    if (own === undefined) return []
    return ofCa !== undefined && ofCa <= own ? { days: ofCa, withCa: true } : { days: own, withCa: false }
  })
  const [first] = ends.sort((a, b) => a.days - b.days)
  if (first === undefined || first.days * DAY_MS >= renewBeforeMs) return undefined
  const { days, withCa } = first
  if (withCa && caChange === undefined) {
    return (
      `The CA of the members expires in ${days} days, and their certificates with it: no deploy can renew them, ` +
      'so replace the CA before that (docs/changing-the-ca.md).'
    )
  }
  const next =
    caChange?.step === 'trust'
      ? 'finish the change of the CA before that (ca-rotation: finish), or the members will reject each other'
      : 'deploy with ca-cert and ca-key renews it'
  return `A certificate expires in ${days} days: ${next}.`
}

/** Warns where the client certificate of the run ends soon, measured by how long it was made for. */
export const warnOfClientCertificate = (run: Run): void => {
  const { clientCert } = run.inputs.secrets
  if (!endsSoon(clientCert, run.startedAt, run.inputs.desired.certificates.renewBeforeMs)) return
  run.ci.warning(
    `client-cert expires in ${daysLeft(clientCert, run.startedAt)} days: replace it and client-key.`,
  )
}

const DAY_MS = 86_400_000

/**
 * Says who is connected to the members now, for whoever has to know all clients before the CA goes that they use. More is not to be had: no
 * member tells which CA a client has its certificate from, or trusts. Never rejects.
 */
export const tellConnected = async (run: Run, sessions: readonly HostSession[]): Promise<void> => {
  const { members, etcd } = run.inputs.desired
  const describeWaysOut = await Promise.all(
    sessions.map((session) =>
      readClients(session, etcd.clientPort).then(
        (seen) => ({ member: session.member, seen, why: 'ss is not installed' }),
        (error: unknown) => ({ member: session.member, seen: undefined, why: clauseOf(error) }),
      ),
    ),
  )
  run.ci.info('Clients connected now (etcd does not report which CA they use):')
  for (const { member, seen, why } of describeWaysOut) {
    run.ci.info(`  ${member}: ${seen === undefined ? `not known: ${why}` : clientsOf(seen, members)}`)
  }
}

/** Members and their hosts are connected to each other, and to themselves; what else runs there is known by its name. */
const clientsOf = ({ addresses, programs }: ClientsSeen, members: readonly Member[]): string => {
  const own = [...members.map(({ address }) => address), '127.0.0.1', '::1']
  const others = addresses.filter((address) => !own.includes(address))
  const here = programs.filter((name) => name !== 'etcd').map((name) => `${name} on its host`)
  return [...others, ...here].join(', ') || 'only members'
}

const LOOK_EVERY_MS = 250

/** How long one question may take: etcdctl's own 5 s, less where `health-timeout` is shorter, but time for a busy host to answer. */
const commandTimeoutMs = (timeoutMs: number): number => Math.min(5000, Math.max(2000, timeoutMs))

export interface GateOptions {
  /** What comparing the members' data came to in this run, where nothing was changed since. */
  readonly compared?: DataCompared | undefined
  /** Called once the waiting is over, to ask something else of the members while their data is compared; must not throw. */
  readonly meanwhile?: (verdict: HealthVerdict) => void
  /** Which members' raft is at odds with the member list; absent: nobody can tell. Must not throw. */
  readonly atOdds?: (verdict: HealthVerdict) => Promise<readonly AtOdds[]>
}

/**
 * Waits until the whole cluster is healthy, prints the verdict and keeps it for the report. Throws Failure with every
 * problem where it is not healthy within `health-timeout`.
 */
export const gateOnHealth = (
  run: Run,
  probe: HealthProbe,
  { compared: known, meanwhile, atOdds }: GateOptions = {},
): Promise<void> =>
  run.part('Health of every endpoint', async () => {
    const { health, members } = run.inputs.desired
    const limits = { commandTimeoutMs: commandTimeoutMs(health.timeoutMs) }
    const limited = {
      ...probe,
      accessTo: (endpoint: string) => ({ ...limits, ...probe.accessTo(endpoint) }),
    }
    const expectations = {
      members: members.length > 0 ? members : undefined,
      maxLatencyMs: health.maxLatencyMs,
      clusterId: health.expectClusterId,
    }
    let answers: ClusterAnswers | undefined
    const waited = await waitHealthy({
      look: async () => {
        answers = await probeHealth(limited)
        return judge(answers, expectations)
      },
      timeoutMs: health.timeoutMs,
      everyMs: LOOK_EVERY_MS,
      signal: run.signal,
      onWaiting: (text) => {
        run.live.set(`waiting up to ${formatDuration(health.timeoutMs)} for every endpoint: ${text}`)
        run.ci.info(`waiting up to ${formatDuration(health.timeoutMs)}: ${text}`)
      },
    })
    meanwhile?.(waited)
    const raft = atOdds?.(waited) ?? []
    // Once, and not while it is waited for: no time heals members that differ, and hashing all keys has its price.
    const compared =
      known ??
      (answers && (await untilAborted(compareData(dataMembersOf(answers), dataAsks(limited)), run.signal)))
    const verdict = withData(withRaft(waited, await raft), compared ?? {})
    run.progress.verdict = verdict
    for (const line of verdictLines(verdict)) run.ci.info(line)
    warn(run, verdict)
    if (!verdict.healthy) throw unhealthy(run, verdict)
  })

const warn = ({ ci, inputs: { desired } }: Run, verdict: HealthVerdict): void => {
  const warnings = warningsOf(verdict, {
    // Of a cluster that is only looked at from outside nobody knows the flags.
    quotaBytes: desired.members.length > 0 ? quotaOf(desired) : undefined,
    // A deploy says so of the release that it is asked for.
    adviceOnRelease: !OPERATIONS[desired.operation].shapesMembers ? adviceOnRelease : () => undefined,
  })
  for (const warning of warnings) ci.warning(warning)
}

const unhealthy = ({ inputs: { desired } }: Run, verdict: HealthVerdict): Failure => {
  const { endpoints, problems, divergence } = verdict
  const well = `${endpoints.filter(({ healthy }) => healthy).length} of ${endpoints.length} endpoints are healthy`
  const isOld = worksWithOldMembers(verdict)
  return new Failure({
    // No time heals either.
    what:
      divergence === undefined && !isOld
        ? `the cluster is not healthy after ${formatDuration(desired.health.timeoutMs)}`
        : 'the cluster is not healthy',
    why: textsOf(problems).join('; '),
    state:
      divergence !== undefined
        ? `${well}, each with its own copy: what a client reads depends on the member it asks`
        : isOld
          ? `${well}; while members disagree on who votes, acknowledged writes can be lost`
          : well,
    next: adviceOn(verdict, { askedFrom: desired.endpoints.length > 0 ? 'runner' : 'hosts' }),
    member: memberToBlame(verdict),
  })
}

/**
 * Does what judges the health of a cluster; if it fails because there is no quorum, the failure says whether a deploy starts the members again, or
 * what is left of them, with each way out.
 */
export const withWaysOut = async (
  run: Run,
  sessions: readonly HostSession[],
  judge: () => Promise<void>,
): Promise<void> => {
  try {
    await judge()
  } catch (error) {
    const serves = run.progress.verdict?.endpoints.some(({ healthy }) => healthy) !== false
    if (run.signal.aborted || !(error instanceof Failure) || serves) throw error
    throw error.withFacts(await told(run, sessions, error.facts).catch(() => ({})))
  }
}

const told = async (
  { inputs: { desired }, startedAt }: Run,
  sessions: readonly HostSession[],
  { each = [] }: FailureFacts,
): Promise<Partial<FailureFacts>> => {
  const members = desired.members.filter(({ name }) => sessions.some(({ member }) => member === name))
  const observed = await observe({ ...desired, members }, sessions)
  const started = startedByDeploy(desired, observed, startedAt)
  if (started.length > 0) {
    return { next: `operation deploy starts ${started.join(', ')} with the data that is there` }
  }
  const ways = waysOut(desired, observed).map(describeFinding)
  return ways.length === 0 ? {} : { each: [...each, ...ways] }
}

/** Asks from a host of the cluster, with its own etcdctl and certificate, as the document does. */
export const probeFromHosts = (
  { inputs: { desired } }: Run,
  sessions: readonly HostSession[],
): HealthProbe => ({
  endpoints: desired.members.map(({ name, clientUrl }) => ({ name, endpoint: clientUrl })),
  from: sessions.map(etcdctlOn),
  ...(sessions[0] && { ahead: (commands) => etcdctlAhead(sessions[0]!, commands) }),
  accessTo: (endpoint) => accessOf(desired, endpoint),
})

/** What was seen of members that run. */
export interface Running {
  readonly certificates: readonly MemberPems[]
  /** How long etcd works on a request before it gives up, milliseconds. */
  readonly requestMs: number
}

/**
 * Warns of what members run with that opens them, or puts their data at risk, and gives what else was seen. A host that does not tell is said,
 * and no failure. Never rejects.
 */
export const lookAtRunning = async (
  { ci, inputs: { desired } }: Run,
  sessions: readonly HostSession[],
): Promise<Running> => {
  const told = await Promise.all(
    sessions.map((session) =>
      readRunning(session, desired.layout).then(
        (host) => ({ ...host, warnings: riskWarnings(desired, host), silent: '' }),
        (error: unknown) => ({
          pems: { certificate: '', ca: '' },
          process: undefined,
          warnings: [],
          silent: `${session.member}: ${clauseOf(error)}`,
        }),
      ),
    ),
  )
  for (const { silent } of told)
    if (silent !== '') ci.info(`could not check for insecure settings: ${silent}`)
  for (const warning of told.flatMap(({ warnings }) => warnings)) ci.warning(warning)
  return {
    certificates: told.map(({ pems }) => pems),
    requestMs: requestMsOf(desired, told),
  }
}
