/**
 * Finds the members for the operations that change no configuration, before any lock is taken. A unit that
 * follows our rules tells all in one round trip. Otherwise the hosts are searched for their `Places`.
 */
import type { MemberListed } from '../cluster/answers.js'
import type { Desired, Layout } from '../cluster/desired.js'
import { type Member, portOf } from '../cluster/member.js'
import type { EtcdCandidate } from '../cluster/observed-host.js'
import { filePaths, type Places, toolPath, UNIT_DIR, unitPath, overridePaths } from '../cluster/places.js'
import { memberList } from '../etcd/etcdctl.js'
import { parseMemberList, toAnswer } from '../etcd/replies.js'
import { Failure, type FailureFacts } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { filesQuery, type MissingFiles, missingFiles } from '../host/files.js'
import { checkMemberFiles, findEtcds } from '../host/find-etcds.js'
import { runAndParse } from '../observe/ask.js'
import { etcdctlAccess } from '../observe/cluster.js'
import {
  chooseCluster,
  layoutInUnits,
  listMismatches,
  peerPortOf,
  quotaOf,
  USUAL_PEER_PORT,
  withFoundUrls,
  withListedNames,
} from '../plan/places.js'
import { decidePlaces, wantedFiles } from '../plan/toolkit.js'
import type { Command, HostSession } from '../ssh/port.js'
import { type Run, runFor, type Looking } from './run.js'

export interface PlacedRun {
  /** The run with the members' real names, URLs and layout. */
  readonly run: Run
  /** Returns a session with the name and the places of its member. */
  readonly place: (session: HostSession) => HostSession
}

/** Returns a run whose inputs describe all hosts. */
export const withoutPlaces = (run: Run): PlacedRun => ({ run, place: (session) => session })

export const refusal = (facts: FailureFacts): Failure =>
  new Failure({ ...facts, state: 'nothing was changed on any host' })

const memberOn = ({ members }: Desired, session: HostSession): Member =>
  members.find(({ name }) => name === session.member)!

/** The inputs for directories, each with a file that is needed to query the members. */
const NEEDED_FILES = [
  { input: 'bin-dir', key: 'binDir', fileIn: (layout: Layout) => toolPath(layout, 'etcdctl') },
  { input: 'ca-dir', key: 'caDir', fileIn: (layout: Layout) => filePaths(layout).serverCertificate },
] as const

/** Returns the command that `findMembers` begins with on each host. */
export const unitQuery = (layout: Layout, unitDir = UNIT_DIR): Command =>
  filesQuery(unitPath(layout, unitDir), [
    ...NEEDED_FILES.map(({ fileIn }) => fileIn(layout)),
    overridePaths(layout, unitDir).dropIn,
  ])

const missingEverywhere = (layout: Layout, replies: readonly MissingFiles[]) =>
  NEEDED_FILES.filter(({ fileIn }) => replies.every(({ missing }) => missing.includes(fileIn(layout))))

/**
 * Finds the cluster that is meant. Throws Failure if there is none, or if it cannot be queried however long
 * one waits. Only tests pass `unitDir`.
 */
export const findMembers = async (
  run: Run,
  sessions: readonly HostSession[],
  unitDir = UNIT_DIR,
): Promise<PlacedRun> => {
  const { desired, givenPlaces: given } = run.inputs
  const { dropIn } = overridePaths(desired.layout, unitDir)
  const readUnits = async (layout: Layout) => {
    const replies = sessions.map((session) =>
      missingFiles(session, unitQuery(layout, unitDir)).then(
        (reply) => [{ member: memberOn(desired, session), ...reply }],
        // The operation itself reports a host that does not answer.
        () => [],
      ),
    )
    return (await Promise.all(replies)).flat()
  }
  const units = await readUnits(desired.layout)
  if (units.length === 0) return withoutPlaces(run)
  const missing = missingEverywhere(desired.layout, units)
  // Our drop-in may start another release than the one that the unit names.
  const inUnits = units.some((reply) => !reply.missing.includes(dropIn))
    ? 'other'
    : layoutInUnits(desired, units)
  if (typeof inUnits === 'object') {
    const layout = mergeLayout(run, inUnits, missing)
    if (missing.length === 0 || missingEverywhere(layout, await readUnits(layout)).length === 0)
      return withoutPlaces(runFor(run, { ...desired, layout }))
  }
  // People have copied the files of another tool's cluster to our names, and set the inputs for them.
  const hasCopies = inUnits === undefined && missing.length === 0
  const isSpelledOut = NEEDED_FILES.every(({ key }) => key in given) && units.every(({ unit }) => unit !== '')
  if (hasCopies && isSpelledOut && desired.etcd.peerPort === USUAL_PEER_PORT) return withoutPlaces(run)
  return run.part('Find the members', () => searchHosts(run, sessions, hasCopies))
}

/** Returns the units' layout with the given inputs. Throws Failure if a given directory lacks its file. */
const mergeLayout = (
  { ci, inputs: { desired, givenPlaces: given } }: Run,
  inUnits: Layout,
  missing: ReturnType<typeof missingEverywhere>,
): Layout => {
  const elsewhere = missing.filter(({ key }) => inUnits[key] !== desired.layout[key])
  const wrong = elsewhere.filter(({ key }) => key in given)
  if (wrong.length > 0) {
    throw refusal({
      what: 'the members cannot be queried with these inputs',
      why: wrong.map(({ fileIn }) => `no host has ${fileIn(desired.layout)}`).join(', and '),
      next: `set ${wrong.map(({ input, key }) => `${input} to ${inUnits[key]}`).join(' and ')}, to match the members' units`,
    })
  }
  if (elsewhere.length > 0)
    ci.info(`the members have ${elsewhere.map(({ input, key }) => `${input} ${inUnits[key]}`).join(' and ')}`)
  // Any etcdctl will do, whereas certificates in the default directory may be another cluster's.
  const { binDir } = missing.some(({ key }) => key === 'binDir') ? inUnits : desired.layout
  return {
    ...inUnits,
    binDir,
    ...Object.fromEntries(Object.entries(given).filter(([key]) => key in inUnits)),
  }
}

type PlacedSession = HostSession & { readonly places: Places }
const canQuery = ({ places }: PlacedSession): boolean => typeof places.toolkit !== 'string'

/** Searches the hosts for the cluster. With `hasCopies`, the inputs are used if that finds no access. */
const searchHosts = async (
  run: Run,
  sessions: readonly HostSession[],
  hasCopies: boolean,
): Promise<PlacedRun> => {
  const { desired, givenPlaces } = run.inputs
  const hosts = await Promise.all(
    sessions.map(async (session) => ({
      member: memberOn(desired, session),
      etcds: await findEtcds(session),
    })),
  )
  const choice = chooseCluster(hosts, givenPlaces)
  if (choice.kind === 'none' && hasCopies) return withoutPlaces(run)
  if (choice.kind !== 'found') throw refusal(choice.facts)
  const etcdOf = (member: Member) => choice.etcds[hosts.findIndex((host) => host.member === member)]
  const located = {
    ...desired,
    members: desired.members.map((member) => withFoundUrls(member, etcdOf(member), choice.model)),
  }
  const placed = await Promise.all(
    sessions.map((session, index) =>
      examineHost(run, session, memberOn(located, session), choice.etcds[index]),
    ),
  )
  if (hasCopies && !placed.some(canQuery)) return withoutPlaces(run)
  requireToolkits(run, placed)
  const members = withListedNames(located.members, await requireMemberList(located, placed.filter(canQuery)))
  const place = (session: HostSession): PlacedSession => ({
    ...session,
    member: members[desired.members.indexOf(memberOn(desired, session))]!.name,
    places: placed.find(({ member }) => member === session.member)!.places,
  })
  const found = describeCluster({ ...desired, members }, choice.model, givenPlaces.dataDir)
  for (const session of sessions.map(place)) {
    const { owner, toolkit } = session.places
    const { clientUrl } = memberOn(found, session)
    run.ci.info(
      `${session.member}: ${typeof toolkit === 'string' ? toolkit : `${owner} at ${clientUrl}, queried with ${toolkit.programs.etcdctl}`}`,
    )
  }
  if ('serviceUser' in givenPlaces)
    run.ci.info('service-user is not used: the programs run as the user of etcd')
  return { run: runFor(run, found), place }
}

/** Returns the inputs with the ports, quota and lock of a found cluster. `model` is a running member. */
export const describeCluster = (
  desired: Desired,
  model: EtcdCandidate,
  dataDir = model.running?.dataDir ?? '',
): Desired => {
  const peerPort = peerPortOf(model)
  const clientPort = portOf(desired.members[0]!.clientUrl)
  const quota = {
    name: 'quota-backend-bytes',
    value: String(quotaOf(model)),
  }
  // The service names the lock. A container's own name changes when it is created again.
  const serviceName = model.serviceName ?? (peerPort === USUAL_PEER_PORT ? 'etcd' : `etcd-${peerPort}`)
  return {
    ...desired,
    layout: { ...desired.layout, serviceName, dataDir },
    etcd: { ...desired.etcd, clientPort, peerPort, args: [quota, ...desired.etcd.args] },
  }
}

/** Checks the files of a host's etcd, and returns the session with its places. */
export const examineHost = async (
  { inputs: { desired, givenPlaces } }: Looking,
  session: HostSession,
  member: Member,
  etcd: EtcdCandidate | undefined,
): Promise<PlacedSession> => {
  const files = etcd?.running
    ? await checkMemberFiles(session, etcd.running.process, wantedFiles(etcd, givenPlaces))
    : []
  const placed = { ...session, places: decidePlaces(member, etcd, givenPlaces, files) }
  if (desired.operation !== 'backup') return placed
  return { ...session, places: { ...placed.places, toolkit: await withSnapshotTool(placed) } }
}

/** Returns a host's toolkit for a backup. Before 3.6, etcdctl can stand in for a missing etcdutl. */
const withSnapshotTool = async (session: PlacedSession): Promise<Places['toolkit']> => {
  const { toolkit } = session.places
  if (typeof toolkit === 'string' || toolkit.programs.etcdutl !== '') return toolkit
  const { etcdctl } = toolkit.programs
  const { stdout } = await etcdctlOn(session)([etcdctl, 'version'], 10_000)
  return /^etcdctl version: 3\.[45]\./.test(stdout)
    ? { ...toolkit, programs: { ...toolkit.programs, etcdutl: etcdctl } }
    : `there is no etcdutl, which is needed to verify a snapshot (install it beside ${etcdctl})`
}

/** Throws Failure unless enough hosts can query their running members: all for `defrag`, otherwise one. */
export const requireToolkits = (
  { ci, inputs: { desired } }: Looking,
  sessions: readonly PlacedSession[],
): void => {
  const each = sessions.flatMap(({ member, places: { process, toolkit } }) =>
    process && typeof toolkit === 'string' ? [`${member}: ${toolkit}`] : [],
  )
  if (each.length > 0 && (desired.operation === 'defrag' || !sessions.some(canQuery))) {
    const what = 'etcd is running, but a program or certificate to query it is missing'
    throw refusal({ what, next: 'fix the problems listed here, then run again', each })
  }
  for (const line of each) ci.warning(`${line}; the other hosts are used`)
}

/**
 * Returns the member list. Throws Failure if it differs from `hosts`. Only `health` goes on without a list:
 * the cluster may regain its quorum, and the verdict compares the list then.
 */
const requireMemberList = async (
  desired: Desired,
  sessions: readonly PlacedSession[],
): Promise<readonly MemberListed[]> => {
  const answers = await Promise.all(
    sessions.map((session) => {
      const command = memberList(etcdctlAccess(desired, memberOn(desired, session).clientUrl))
      return runAndParse(etcdctlOn(session), command, (result) => toAnswer(result, parseMemberList))
    }),
  )
  const lists = answers.flatMap((answer) => (answer.ok ? [answer.value.members] : []))
  const each = [...new Set(lists.flatMap((list) => listMismatches(desired.members, list)))]
  if (each.length > 0) {
    throw refusal({
      what: 'the member list does not match hosts',
      next: 'list exactly the members of the cluster in hosts',
      each,
    })
  }
  if (lists.length > 0 || desired.operation === 'health') return lists.flat()
  throw refusal({
    what: 'no member returned the member list',
    next: 'run operation: health, which shows the state of each member',
    each: answers.flatMap((answer, index) =>
      answer.ok ? [] : [`${sessions[index]!.member}: ${answer.reason}`],
    ),
  })
}
