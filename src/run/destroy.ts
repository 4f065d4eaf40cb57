/** `destroy` and `plan-destroy`. They need only hosts and a login, and no member has to answer. */
import { applyStages } from '../apply/apply-stages.js'
import type { MemberToDestroy } from '../cluster/data/destroy.js'
import { withLayouts } from '../cluster/request.js'
import { membersInDatabase } from '../etcd/storage/database.js'
import { walIdentity } from '../etcd/storage/wal.js'
import { startSettings } from '../etcd/unit/found-start.js'
import { isOurUnit } from '../etcd/unit/unit.js'
import { inspectServiceAndData } from '../host/destroy.js'
import { ofMember } from '../message.js'
import { blocked } from '../plan/blocked.js'
import {
  CANNOT_DESTROY,
  serviceAndDirectoriesOf,
  NOTHING_OBSERVED,
  planDestroy,
  etcdsSharingDataDir,
  withDestroyedEtcds,
} from '../plan/data/destroy.js'
import { chooseCluster } from '../plan/locate/choose-cluster.js'
import type { HostSession } from '../ssh/host-session.js'
import { fileTimestamp } from '../time/format.js'
import { createStageContext } from './context/context.js'
import { showPlan } from './deploy/show-plan.js'
import { findOldData } from './locate/old-data.js'
import { searchHost, failureBeforeAnyChange } from './locate/search.js'
import { locatedByInputs, overSessions } from './locate/sites.js'
import { type Run, withDesired } from './run.js'
import { withLocks, withSessions } from './sessions.js'

interface LocatedMember extends Pick<MemberToDestroy, 'home' | 'dataDirSharers'> {
  readonly session: HostSession
}

/** Shows what is left of the cluster and, unless this is a plan, destroys it. Throws Failure. */
export const destroy = (initialRun: Run): Promise<void> => {
  const { leaving = [], ...given } = initialRun.desired
  const run = withDesired(initialRun, { ...given, members: [...given.members, ...leaving] })
  return withSessions(run, async (sessions, cleanupSessions) => {
    const located = await findMembersToDestroy(run, sessions)
    const work = (): Promise<void> => planAndDestroy(run, located, { sessions, cleanupSessions })
    const locks = located.map(({ session, home: { serviceName } }) => ({ session, serviceName }))
    return given.mode === 'plan' ? work() : withLocks(run, locks, work)
  })
}

/**
 * Finds the cluster that the inputs select, and returns its members' services and directories; none if the
 * hosts have no etcd. A destroyed cluster also matches, so that a repeated run selects no other. Warns of an
 * unused `data-dir`. Throws Failure if the cluster or a member's directories are ambiguous.
 */
const findMembersToDestroy = async (
  run: Run,
  sessions: readonly HostSession[],
): Promise<readonly LocatedMember[]> => {
  const { desired } = run
  const { explicitLayout } = run.inputs
  const hosts = await run.group('Find the members', () =>
    Promise.all(
      sessions.map(async (session, index) => {
        const { member, etcds, destroyed } = await searchHost(session, desired.members[index]!, {
          withDestroyed: true,
        })
        return { member, etcds: withDestroyedEtcds(etcds, destroyed) }
      }),
    ),
  )
  if (hosts.every(({ etcds }) => etcds.every((etcd) => startSettings(etcd) === undefined))) return []
  const choice = chooseCluster(hosts, explicitLayout, 'running or stopped')
  if (choice.kind !== 'found') throw failureBeforeAnyChange(choice.facts)
  const matches = sessions.flatMap((session, index) => {
    const etcd = choice.etcds[index]
    return etcd
      ? { session, home: serviceAndDirectoriesOf(session.member, etcd), etcds: hosts[index]!.etcds }
      : []
  })
  const findings = matches.flatMap(({ home }) => ('problem' in home ? home : []))
  if (findings.length > 0) await showPlan(run, NOTHING_OBSERVED, blocked(CANNOT_DESTROY, { findings }))
  const located = matches.flatMap(({ session, home, etcds }) =>
    'problem' in home ? [] : { session, home, dataDirSharers: etcdsSharingDataDir(home, etcds) },
  )
  for (const { session, home } of located)
    if ((explicitLayout.dataDir ?? home.dataDir) !== home.dataDir)
      run.ci.warning(
        ofMember(session.member, `data-dir is not used, because its service has ${home.dataDir}`),
      )
  return located
}

const inspectMemberToDestroy = async ({
  session,
  home,
  dataDirSharers,
}: LocatedMember): Promise<MemberToDestroy> => {
  const { unitText, walHead, pages, ...state } = await inspectServiceAndData(session, home)
  const { clusterId = '', memberId = '' } = walIdentity(walHead) ?? {}
  const { members } = membersInDatabase(pages, memberId)
  return {
    ...state,
    member: session.member,
    home,
    dataDirSharers,
    isOurUnit: isOurUnit(unitText),
    clusterId,
    memberId,
    members,
  }
}

/**
 * Inspects the members, shows the plan and, unless the run only plans, destroys the cluster. Records how to
 * undo that or, with `remove-data`, which old data is left. Throws Failure.
 */
const planAndDestroy = async (
  run: Run,
  located: readonly LocatedMember[],
  opened: Record<'sessions' | 'cleanupSessions', readonly HostSession[]>,
): Promise<void> => {
  const { desired } = run
  const inspected = await run.group('Inspect the hosts', () =>
    Promise.all(located.map(inspectMemberToDestroy)),
  )
  const plan = await showPlan(run, NOTHING_OBSERVED, planDestroy(withLayouts(desired), inspected))
  if (desired.mode === 'plan') return
  const { sites } = locatedByInputs(withLayouts(desired), opened.sessions)
  const cleanupSites = overSessions(sites, opened.cleanupSessions)
  const hosts = desired.members.map((member, index) => ({ member, site: sites[index]! }))
  await applyStages(
    'destroy',
    plan.stages,
    createStageContext(run, { observed: NOTHING_OBSERVED, hosts, cleanupSites }),
  )
  if (desired.destroy?.removeData) {
    const remaining = await findOldData(run, opened.sessions)
    run.progress.oldData = remaining.found.filter(({ isShared }) => !isShared)
  } else if (inspected.some(({ data }) => data.length > 0))
    run.progress.undoInputs = { name: `member.removed-${plan.clusterId}-${fileTimestamp(run.startedAt)}` }
}
