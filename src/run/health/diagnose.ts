/** The operation `diagnose`: why a cluster is full or slow. For why a run failed, see why-it-failed.ts. */
import { withLayouts } from '../../cluster/request.js'
import { parseAlarms } from '../../cluster/status/alarms.js'
import type { Examination, MemberExamined } from '../../cluster/status/diagnosis.js'
import { Failure, advisedRun, listOfProblems } from '../../failure.js'
import { allFindings, findCauses } from '../../health/causes.js'
import type { HealthReadings } from '../../health/readings.js'
import { type HealthVerdict, uncheckedItems } from '../../health/verdict.js'
import { withCommas } from '../../health/format.js'
import { siteDataDir, type Site } from '../../host/site.js'
import { readClusterId } from '../../observe/cluster-id.js'
import { measureDatabase, examineMember, unknownMember } from '../../observe/health/examine.js'
import { blockedFailure } from '../../plan/blocked.js'
import { refusalByGuards } from '../../plan/guards/guards.js'
import { earlyDiagnosisLines } from '../../report/diagnosis.js'
import { formatAge } from '../../time/format.js'
import { downMembers } from '../ending/why-it-failed.js'
import { type Run, withDesired } from '../run.js'
import { withLocatedMembers } from '../sessions.js'
import { assessHealth, type HealthResult } from './check.js'
import { hostCollector } from './host-collector.js'

const WINDOW_MS = 5000
const QUICK_SCAN_MS = 3000

/**
 * Checks `expect-cluster-id`, and returns what it could not check. Every member must be in the expected
 * cluster, because the database of any of them may be read. Throws Failure.
 */
export const guardDiagnosis = async (
  { desired }: Run,
  sites: readonly Site[],
): Promise<readonly string[]> => {
  const { expectClusterId } = desired.health
  if (expectClusterId === '') return []
  const members = await Promise.all(
    desired.members.map(async (member) => {
      const site = sites.find((one) => one.member === member.name)
      const clusterId = site && (await readClusterId(site, member))
      return clusterId ? { name: member.name, clusterId } : []
    }),
  )
  const known = members.flat()
  for (const { name, clusterId } of known) {
    const refusal = refusalByGuards(withLayouts(desired), { cluster: { clusterId }, hosts: [] })
    if (refusal) throw blockedFailure(refusal).withFacts({ where: name })
  }
  return known.length > 0
    ? []
    : [`whether this is cluster ${expectClusterId}: no member reports its cluster ID`]
}

/** Runs the health check once. Its queries keep the timeouts that they have in `health`. */
const checkOnce = (run: Run, sites: readonly Site[]): Promise<HealthResult> => {
  const { desired } = run
  const withoutWaiting = withDesired(run, { ...desired, health: { ...desired.health, timeoutMs: 0 } })
  return assessHealth(withoutWaiting, hostCollector(run, sites, WINDOW_MS))
}

/** Gathers the measurements of all members, and finds out whether those that report nothing are down. */
const examineMembers = async (
  run: Run,
  sites: readonly Site[],
  readings: HealthReadings,
): Promise<readonly MemberExamined[]> => {
  const examined = run.desired.members.map((member, index) =>
    sites.some((site) => site.member === member.name)
      ? examineMember(member, readings.answers!.endpoints[index]!.status, readings.members?.[index])
      : unknownMember(member, 'this run could not log in to its host'),
  )
  const silent = examined.filter(({ role }) => role === 'unknown').map(({ name }) => name)
  const down = await downMembers(sites.filter(({ member }) => silent.includes(member)))
  return examined.map((one) => {
    const why = down.find(({ member }) => member === one.name)?.why
    return why === undefined ? one : { ...one, role: 'down', why }
  })
}

/** A refused login is not a finding here, because `diagnose` is meant to work without a password. */
const isRefusedLogin = ({ kind }: { readonly kind: string }): boolean => kind === 'authentication'

const uncheckedOnMembers = (
  verdict: HealthVerdict,
  members: readonly MemberExamined[],
): readonly string[] => {
  const refusal = verdict.findings.find(isRefusedLogin)
  return [
    ...(refusal ? [`what needs a login to etcd, such as a read on each member: ${refusal.next}`] : []),
    ...uncheckedItems(verdict),
    ...members
      .filter(
        ({ role, autoCompaction }) => autoCompaction === undefined && role !== 'down' && role !== 'unknown',
      )
      .map(({ name }) => `the timeouts and the compaction of ${name}: its settings could not be read`),
  ]
}

/** The list of alarms needs a leader, but a member's status does not. */
const alarmsSeenByCheck = ({ verdict, readings }: HealthResult): readonly string[] =>
  [
    ...(verdict.alarms ?? []),
    ...(readings.answers?.endpoints ?? []).flatMap(({ status }) =>
      status.ok ? parseAlarms(status.value.errors) : [],
    ),
  ].map(({ alarm }) => alarm)

/** The window is longer than usual if the probe had to wait for a member. */
const longestWindowMs = ({ members = [] }: HealthReadings): number =>
  Math.max(
    WINDOW_MS,
    ...members.map(({ metrics }) => (metrics?.ok ? 1000 * Math.floor(metrics.value.windowMs / 1000) : 0)),
  )

/** Whose database to read: a current one, and a follower's first, because no write must wait for it. */
const ROLE_PREFERENCE: readonly MemberExamined['role'][] = [
  'follower',
  'leader',
  'running',
  'learner',
  'no leader',
  'unknown',
  'down',
]

/** Reads the database of the most preferred member on whose host that succeeds. */
const readOneDatabase = async (
  run: Run,
  sites: readonly Site[],
  members: readonly MemberExamined[],
): Promise<Pick<Examination, 'database' | 'unchecked'>> => {
  const reasons: string[] = []
  const syncMs = ({ speed }: MemberExamined): number => speed?.logSyncs.window.medianMs ?? 0
  const ranked = members.toSorted(
    (a, b) => ROLE_PREFERENCE.indexOf(a.role) - ROLE_PREFERENCE.indexOf(b.role) || syncMs(a) - syncMs(b),
  )
  for (const member of ranked) {
    const site = sites.find((one) => one.member === member.name && siteDataDir(one) !== '')
    if (site === undefined) continue
    run.activity.set(`${member.name}: reading the database`)
    const answer = await measureDatabase(site, member, (rows) =>
      run.activity.set(`${member.name}: ${withCommas(rows)} revisions read`),
    )
    run.signal.throwIfAborted()
    if (!answer.ok) {
      reasons.push(`${member.name}: ${answer.reason}`)
      // The time limit is for the whole diagnosis.
      if (answer.hasTimedOut) break
      continue
    }
    const isCurrent = member.role === 'follower' || member.role === 'leader'
    const unchecked = [
      ...reasons.map((reason) => `the database of ${reason}`),
      ...(isCurrent ? [] : [`whether the database of ${member.name}, which was read, is up to date`]),
    ]
    return { database: { member: member.name, ...answer.value }, unchecked }
  }
  return { unchecked: [`what fills the database: ${reasons.join('; ') || 'no data directory is known'}`] }
}

/**
 * Measures a cluster, and records the diagnosis. It changes nothing and takes no lock. Findings do not fail
 * the run: it throws Failure only for an unexpected cluster, or if nothing at all could be measured.
 */
export const diagnose = (initialRun: Run): Promise<void> =>
  withLocatedMembers(initialRun, async (run, sites) => {
    const unverified = await guardDiagnosis(run, sites)
    // The database is read afterwards, so that reading it does not distort the members' measurements.
    const health = await run.group(`Watch the members for ${formatAge(WINDOW_MS)}`, () =>
      checkOnce(run, sites),
    )
    const members = await examineMembers(run, sites, health.readings)
    const findings = health.verdict.findings.filter((finding) => !isRefusedLogin(finding))
    const diagnosisWith = ({ database, unchecked }: Pick<Examination, 'database' | 'unchecked'>) => {
      const examination = {
        windowMs: longestWindowMs(health.readings),
        members,
        alarms: [...new Set([...alarmsSeenByCheck(health), ...(database?.alarms ?? [])])],
        ...(database && { database }),
        unchecked: [...unverified, ...uncheckedOnMembers(health.verdict, members), ...unchecked],
      }
      return findCauses(examination, findings, run.inputs)
    }
    const { database, unchecked } = await run.group('Measure the keys', async () => {
      // A slow scan must not hold back what is known already. A quick one would only print it twice.
      const timer = setTimeout(() => {
        run.ci.info('the scan of the database is still running; this is known so far:')
        for (const line of earlyDiagnosisLines(diagnosisWith({ unchecked: [] }))) run.ci.info(line)
      }, QUICK_SCAN_MS)
      return readOneDatabase(run, sites, members).finally(() => clearTimeout(timer))
    })
    if (database === undefined && members.every(({ dbSize }) => dbSize === undefined)) {
      const { each, problems } = listOfProblems(
        members.map(({ name, why }) => ({ where: name, what: why || 'its service is not active' })),
      )
      throw new Failure({
        what: 'there is nothing to diagnose',
        why: 'no member answers, and no database could be read',
        next: 'check hosts, and run the health operation, which shows how to recover the members',
        nextRun: advisedRun('health'),
        each: [...each, ...unchecked],
        problems,
        kinds: ['no-member-answers'],
      })
    }
    const diagnosis = diagnosisWith({ ...(database && { database }), unchecked })
    run.progress.diagnosis = { ...diagnosis, notes: [...diagnosis.notes, ...(health.verdict.notes ?? [])] }
    run.progress.findings = allFindings(diagnosis, findings)
  })
