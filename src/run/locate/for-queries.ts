/**
 * Locates the members for the operations that change no configuration, before any lock is taken. If a systemd
 * unit follows etcd-deploy's conventions, it shows the layout (service name, user and directories) in one
 * round trip. Otherwise the hosts are searched.
 */
import type { Desired, Layout } from '../../cluster/desired.js'
import { groupBy } from '../../cluster/group-by.js'
import { hasPeerAddress, type Member } from '../../cluster/member.js'
import type { EtcdCandidate } from '../../cluster/observed-host.js'
import { isHealthCheck } from '../../cluster/operations.js'
import { type DiscoveredMember, UNIT_DIR, overridePaths, DEFAULT_PEER_PORT } from '../../cluster/paths.js'
import { withLayouts } from '../../cluster/request.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { memberList } from '../../etcd/api/etcdctl.js'
import { parseMemberList, toAnswer } from '../../etcd/api/replies.js'
import { advisedRun, type FailureFacts, listOfProblems } from '../../failure.js'
import { canQuery } from '../../host/as-member.js'
import { etcdctlOn } from '../../host/etcdctl.js'
import type { MissingFilesAndUnit } from '../../host/files.js'
import type { Site } from '../../host/site.js'
import { runAndParse } from '../../observe/query.js'
import {
  chooseCluster,
  layoutInUnits,
  listMismatches,
  quotaOf,
  withAdvertisedUrls,
  withListedNames,
} from '../../plan/locate/choose-cluster.js'
import { parseOurUnit } from '../../plan/state/present-members.js'
import { withCurrentAddresses } from '../../plan/unset-inputs/retained-addresses.js'
import type { HostSession } from '../../ssh/host-session.js'
import { type DiscoveryContext, type Run, withDesired } from '../run.js'
import {
  memberOn,
  searchHost,
  requireClientTools,
  withPortsAndServiceOf,
  failureBeforeAnyChange,
  discoverMember,
} from './search.js'
import { type Located, locatedByInputs, makeSite } from './sites.js'
import { NEEDED_FILES, readUnits } from './units.js'

const filesMissingOnAllHosts = (layout: Layout, replies: readonly MissingFilesAndUnit[]) =>
  NEEDED_FILES.filter(({ fileIn }) => replies.every(({ missing }) => missing.includes(fileIn(layout))))

/**
 * Finds the cluster that the inputs select. Returns its sites, and the inputs with its real names, paths and
 * ports. Throws Failure if there is no such cluster, or if it cannot be queried and waiting would not help.
 * Only tests pass `unitDir`.
 */
export const findMembers = async (
  initialRun: Run,
  sessions: readonly HostSession[],
  unitDir = UNIT_DIR,
): Promise<Located> => {
  const runDesired = withLayouts(initialRun.desired)
  const { explicitLayout } = initialRun.inputs
  const { dropIn } = overridePaths(runDesired.layout, unitDir)
  const unitsIn = async (layout: Layout) =>
    (await readUnits(sessions, { layout }, unitDir)).flatMap((reply, index) =>
      reply ? { member: memberOn(runDesired, sessions[index]!), ...reply } : [],
    )
  const units = await unitsIn(runDesired.layout)
  const desired = withCurrentAddresses(
    runDesired,
    new Map(units.map(({ member, unit }) => [member.name, parseOurUnit(unit)])),
  )
  const run = withDesired(initialRun, desired)
  if (units.length === 0) return locatedByInputs(desired, sessions)
  const missing = filesMissingOnAllHosts(desired.layout, units)
  // The result is a layout, undefined if no unit follows our conventions, or 'other' if only a search can
  // tell. Our drop-in also needs a search, because it may start a different release from the one in the unit.
  const hasDropIn = units.some((reply) => !reply.missing.includes(dropIn))
  const unitLayout = hasDropIn ? 'other' : layoutInUnits(desired, units)
  if (typeof unitLayout === 'object') {
    const layout = mergeLayout(run, unitLayout, missing)
    // The default `bin-dir` comes last: it may have an older release, from before the binaries were moved.
    for (const binDir of new Set([layout.binDir, desired.layout.binDir])) {
      const tried = { ...layout, binDir }
      const hasFoundFiles = missing.length === 0 && binDir === desired.layout.binDir
      if (hasFoundFiles || filesMissingOnAllHosts(tried, await unitsIn(tried)).length === 0)
        return locatedByInputs({ ...desired, layout: tried }, sessions)
    }
  }
  // Some users copy etcdctl and the certificate of an adopted cluster to our file names, and set the inputs.
  const hasCopiedTools = unitLayout === undefined && missing.length === 0
  const areDirsExplicit =
    NEEDED_FILES.every(({ key }) => key in explicitLayout) && units.every(({ unit }) => unit !== '')
  if (hasCopiedTools && areDirsExplicit && desired.etcd.peerPort === DEFAULT_PEER_PORT)
    return locatedByInputs(desired, sessions)
  return run.group('Find the members', () => searchHosts(run, sessions, hasCopiedTools))
}

/**
 * Returns the layout in the members' units, overridden by the inputs that are set. Throws Failure if a given
 * directory lacks etcdctl or the certificate on all hosts, and the units name another.
 */
const mergeLayout = (
  { ci, desired, inputs: { explicitLayout } }: Run & DiscoveryContext,
  unitLayout: Layout,
  missing: ReturnType<typeof filesMissingOnAllHosts>,
): Layout => {
  const misplaced = missing.filter(({ key }) => unitLayout[key] !== desired.layout[key])
  const wrong = misplaced.filter(({ key }) => key in explicitLayout)
  if (wrong.length > 0) {
    throw failureBeforeAnyChange({
      what: 'the members cannot be queried with these inputs',
      why: wrong.map(({ fileIn }) => `no host has ${fileIn(desired.layout)}`).join(', and '),
      next: `set ${wrong.map(({ input, key }) => `${input} to ${unitLayout[key]}`).join(' and ')}, to match the members' units`,
    })
  }
  const foundDirs = misplaced.map(({ input, key }) => `${input} ${unitLayout[key]}`)
  if (foundDirs.length > 0) ci.info(`the members have ${foundDirs.join(' and ')}`)
  const overrides = Object.entries(explicitLayout).filter(([key]) => key in unitLayout)
  return { ...unitLayout, ...Object.fromEntries(overrides) }
}

/**
 * Searches for the cluster, and logs how it is queried. Returns its sites, and the inputs with its names,
 * ports, data directory and quota. If no member can be queried, but etcdctl and a certificate are at the
 * paths in the inputs (`hasCopiedTools`), falls back to the inputs. Throws Failure.
 */
const searchHosts = async (
  run: Run & DiscoveryContext,
  sessions: readonly HostSession[],
  hasCopiedTools: boolean,
): Promise<Located> => {
  const { desired } = run
  const { explicitLayout } = run.inputs
  const hosts = await Promise.all(sessions.map((session) => searchHost(session, memberOn(desired, session))))
  // A health check reports why each member has stopped.
  const state = isHealthCheck(desired.operation) ? 'running or stopped' : 'running'
  const choice = chooseCluster(hosts, explicitLayout, state)
  if (choice.kind === 'none' && hasCopiedTools) return locatedByInputs(desired, sessions)
  if (choice.kind !== 'found') throw failureBeforeAnyChange(choice.facts)
  const { etcds, sampleEtcd } = choice
  const etcdOf = (member: Member) => etcds[hosts.findIndex((host) => host.member === member)]
  const withUrls = {
    ...desired,
    members: desired.members.map((one) => withAdvertisedUrls(one, etcdOf(one), sampleEtcd)),
  }
  const foundSites = await Promise.all(
    sessions.map(async (session, index) =>
      makeSite(
        session,
        desired,
        await discoverMember(run, session, memberOn(withUrls, session), etcds[index]),
      ),
    ),
  )
  if (hasCopiedTools && sampleEtcd.running && !foundSites.some(canQuery))
    return locatedByInputs(desired, sessions)
  requireClientTools(run, foundSites)
  const memberRows = await requireMemberList(withUrls, foundSites.filter(canQuery))
  const members = withListedNames(withUrls.members, memberRows)
  // The settings of one member's etcd, `sampleEtcd`, stand for the whole cluster.
  const withPorts = withPortsAndServiceOf({ ...desired, members }, sampleEtcd)
  const found = withDataDirAndQuotaOf(withPorts, sampleEtcd, explicitLayout.dataDir)
  const sites = foundSites.map((site, index) => {
    const { name } = members[desired.members.indexOf(hosts[index]!.member)]!
    return makeSite({ ...site, member: name }, found, site.discovery)
  })
  for (const site of sites)
    run.ci.info(`${site.member}: ${describeQueryAccess(site.discovery!, memberOn(found, site))}`)
  if ('serviceUser' in explicitLayout)
    run.ci.info('service-user is not used: the binaries run as the user of etcd')
  return { desired: found, sites }
}

const describeQueryAccess = ({ owner, toolsOrReason }: DiscoveredMember, { clientUrl }: Member): string =>
  typeof toolsOrReason === 'string'
    ? toolsOrReason
    : `${owner} at ${clientUrl}, queried with ${toolsOrReason.programs.etcdctl}`

const withDataDirAndQuotaOf = (
  desired: Desired,
  sampleEtcd: EtcdCandidate,
  dataDir = sampleEtcd.running?.dataDir ?? '',
): Desired => {
  const quota = { name: 'quota-backend-bytes', value: String(quotaOf(sampleEtcd)) }
  return {
    ...desired,
    layout: { ...desired.layout, dataDir },
    etcd: { ...desired.etcd, args: [quota, ...desired.etcd.args] },
  }
}

/**
 * Asks each site for the member list, and returns the rows of all replies. Throws Failure if a list differs
 * from `hosts`, or if no site returns one. A health check and `diagnose` go on in both cases, because their
 * rules report what is wrong.
 */
const requireMemberList = async (
  desired: Desired,
  sites: readonly Site[],
): Promise<readonly MemberListed[]> => {
  const answers = await Promise.all(
    sites.map((site) => {
      const command = memberList({ endpoint: memberOn(desired, site).clientUrl })
      return runAndParse(etcdctlOn(site), command, (result) => toAnswer(result, parseMemberList))
    }),
  )
  const lists = answers.flatMap((answer, index) =>
    answer.ok ? { from: memberOn(desired, sites[index]!).address, rows: answer.value.members } : [],
  )
  const allRows = lists.flatMap(({ rows }) => rows)
  if (isHealthCheck(desired.operation) || desired.operation === 'diagnose') return allRows
  const mismatch = mismatchOfLists(withListedNames(desired.members, allRows), lists)
  if (mismatch) throw failureBeforeAnyChange(mismatch)
  if (lists.length > 0) return allRows
  throw failureBeforeAnyChange({
    what: 'no member returned the member list',
    next: 'run the health operation, which shows the state of each member',
    nextRun: advisedRun('health'),
    ...listOfProblems(
      answers.flatMap((answer, index) =>
        answer.ok ? [] : { where: sites[index]!.member, what: answer.reason },
      ),
    ),
  })
}

/** Says which hosts hold each wrong list: a member that has lost its data may list only itself. */
const mismatchOfLists = (
  members: readonly Member[],
  lists: readonly { readonly from: string; readonly rows: readonly MemberListed[] }[],
): FailureFacts | undefined => {
  const lines = lists.flatMap(({ from, rows }) =>
    listMismatches(members, rows).map((line) => ({ from, line })),
  )
  if (lines.length === 0) return undefined
  const lacksHost = members.some(({ peerUrl }) =>
    lists.some(({ rows }) => !rows.some((row) => hasPeerAddress(row, peerUrl))),
  )
  return {
    what: 'the member list does not match hosts',
    each: groupBy(lines, ({ line }) => line).map(
      (group) => `according to ${group.map(({ from }) => from).join(', ')}, ${group[0].line}`,
    ),
    ...(lacksHost
      ? {
          next: 'run the health operation before you change hosts: a member that has lost its data can start an empty cluster of its own',
          nextRun: advisedRun('health'),
        }
      : { next: 'list every member of the cluster in hosts' }),
  }
}
