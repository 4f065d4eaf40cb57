/** `restore` and `plan-restore`: look, choose the snapshot, prove it in a scratch member, plan, carry out. */
import { randomBytes } from 'node:crypto'
import { carryOut } from '../apply/carry-out.js'
import { withState } from '../apply/context.js'
import { type RestoreSource, type RestoreWork, withinAll } from '../apply/restore-work.js'
import { putBack } from '../apply/stages/restore.js'
import { type ClientCounter, clientCounter } from '../cluster/clients.js'
import type { Desired } from '../cluster/desired.js'
import { destroyedOn } from '../cluster/history.js'
import { lossLines } from '../cluster/keys.js'
import {
  FINISH_RESTORE,
  isUnfinished,
  lostRevisions,
  type RestoreRecord,
  type RestoreTraces,
  revisionBump,
} from '../cluster/restore-record.js'
import { accessIn } from '../etcd/database.js'
import { atCurrentAddress } from '../etcd/settings.js'
import { errorClause, Failure } from '../failure.js'
import { readMemberRows } from '../host/data.js'
import { sinceRestore } from '../host/history.js'
import { readRestoreTraces } from '../host/restore.js'
import { withScratchFolder } from '../host/scratch-member.js'
import type { Site } from '../host/site.js'
import { countClients, lossAgainst } from '../observe/keys.js'
import { idIfReachable } from '../observe/observe.js'
import { pastRevision } from '../observe/past-revision.js'
import { checkAuthority } from '../pki/authority.js'
import { issueForRequest, requestFor } from '../pki/issue.js'
import { createCa } from '../pki/new-ca.js'
import { blockedFailure, checkExpected, stateBefore } from '../plan/blocked.js'
import { hostOf } from '../plan/bootstrap/evidence.js'
import { etcdsOn } from '../plan/other-etcds/neighbours.js'
import type { Finding, Plan, ReadyPlan } from '../plan/plan.js'
import { ownershipFindings, restoreVersion, unchangeableFindings } from '../plan/restore/hosts.js'
import {
  asksFor,
  begunRestore,
  committedRestore,
  identityFindings,
  oldClusterId,
  outsiders,
  repeatedRestore,
  type RestoreSituation,
} from '../plan/restore/old-cluster.js'
import {
  formerState,
  newRecord,
  planRestOfRestore,
  planRestore,
  preflightFindings,
  type ProvenSnapshot,
  refusalOfRestore,
  restoredHosts,
  type SharedRecord,
  withRestoreTarget,
} from '../plan/restore/restore.js'
import { membersIn } from '../plan/stage.js'
import { needsRelease } from '../plan/stages/bootstrap.js'
import { REVERSIBLE_STAGES } from '../plan/stages/restore.js'
import type { HostSession } from '../ssh/port.js'
import { createApplyContext } from './context.js'
import { publishPlan } from './deploy.js'
import { type Look, withCluster } from './look.js'
import { issueClientCertificates, signAhead } from './materials.js'
import { type Run, runFor } from './run.js'
import { type ScratchMember, withScratchMember } from './scratch.js'
import {
  type ChooseSource,
  prepareSource,
  type SnapshotSource,
  type SourceContext,
} from './snapshot-source.js'
import { finalChecks } from './verdict-end.js'

type Situation = Look & RestoreSituation

/** Makes `hosts` a cluster with the data of a snapshot, or only shows the plan. Throws Failure. */
export const restore = async (asked: Run): Promise<void> => {
  const choose = await prepareSource(asked)
  await withCluster(asked, async (look) => {
    const situation = await readScene(await look())
    const earlier = committedRestore(situation) ?? repeatedRestore(situation)
    return earlier
      ? continueRestore(withRestoreTarget(situation, earlier), earlier)
      : beginRestore(situation, choose)
  })
}

/** Adds the records of earlier restores to a look. Throws Failure if the members cannot be changed. */
const readScene = async (look: Look): Promise<Situation> => {
  const {
    inputs: { desired },
    progress,
  } = look.run
  const asked = desired.restore!
  // A file on the runner may have another path in the next run, or other content at the same path.
  const from = progress.restored?.snapshot.sha256 ?? JSON.stringify(asked.from)
  const situation = { ...look, desired, asked, from, traces: [] }
  mustHaveNone(situation, unchangeableFindings(situation))
  return { ...situation, traces: await Promise.all(look.sites.map((site) => readTraces(situation, site))) }
}

const readTraces = async ({ desired, observed }: Situation, site: Site): Promise<RestoreTraces> => {
  const { destroyed, restored, hasMemberData } = hostOf(observed, { name: site.member })
  const [traces, since, destroyedRevision, access] = await Promise.all([
    readRestoreTraces(site),
    restored &&
      sinceRestore(site, {
        ...restored,
        serviceName: site.layout.serviceName,
        snapshotDir: desired.snapshot.dir,
      }),
    destroyed && pastRevision(site, destroyed),
    // A restore is the remedy for a damaged database, so it must do without this.
    hasMemberData ? readMemberRows(site).then(accessIn, () => undefined) : undefined,
  ])
  return {
    ...traces,
    ...(since && { since }),
    ...(destroyedRevision && { destroyedRevision }),
    ...(access && { access }),
  }
}

const unchangedState = ({ traces }: Situation): string => {
  if (!traces.some(({ record }) => isUnfinished(record))) return stateBefore()
  const state = 'this run changed nothing, and the earlier restore is still unfinished'
  return traces.some(({ record }) => record?.phase === 'committed')
    ? state
    : `${state} (while no host has committed it, deploy with cancel-restore: true keeps the old cluster)`
}

/** Prints a plan, and returns it with its digest. Throws Failure if it is blocked. */
const publish = (situation: Situation, plan: Plan): { readonly plan: ReadyPlan; readonly digest: string } => {
  const target = { ...situation.desired, waypoints: [], isFinal: true }
  const digest = publishPlan(situation.run, situation.observed, { plan, target, logLines: [] })
  // The plan depends on the snapshot too, so the facts of the hosts could not replay it.
  situation.run.progress.recorded = undefined
  if (plan.kind === 'blocked') throw blockedFailure(plan, unchangedState(situation))
  return { plan, digest }
}

const mustHaveNone = (situation: Situation, findings: readonly Finding[]): void => {
  const refusal = refusalOfRestore(findings)
  if (refusal) publish(situation, refusal)
}

/** Publishes a plan and checks `expect-plan`. The approval of the restore that it continues still counts. */
const approve = (situation: Situation, plan: Plan, continued?: SharedRecord) =>
  situation.run.part('Plan', () => {
    const { mode, expectPlan } = situation.desired
    const published = publish(situation, plan)
    if (mode === 'do' && expectPlan !== continued?.digest) checkExpected(published.digest, situation.desired)
    return Promise.resolve({ ...published, digest: expectPlan || published.digest })
  })

const keepResult = ({ progress }: Run, record: SharedRecord): void => {
  const { snapshot, revision } = record
  progress.restored = { ...progress.restored, snapshot, revision, lostRevisions: lostRevisions(record) }
}

/** Finishes a committed restore. If nothing is left of it, only checks the cluster's health. */
const continueRestore = async (situation: Situation, record: RestoreRecord): Promise<void> => {
  const { run, desired } = situation
  const { plan } = await approve(situation, planRestOfRestore(situation, record, run.startedAt), record)
  keepResult(run, record)
  if (desired.mode === 'do') await carryOutRestore(situation, plan, { record })
}

/** Plans and carries out a restore from its start, also after one that was interrupted before its commit. */
const beginRestore = async (seen: Situation, choose: ChooseSource): Promise<void> => {
  const { run, sites } = seen
  mustHaveNone(seen, ownershipFindings(seen))
  mustHaveNone(seen, identityFindings(seen))
  const begun = begunRestore(seen)
  const pinned = begun && asksFor(seen, begun) ? begun.snapshot : undefined
  const source = await choose(sites, { ...sourceContext(seen), pinned })
  const token = randomBytes(16).toString('hex')
  const situation = withRestoreTarget(seen, { version: restoreVersion(seen, source.snapshot), token })
  mustHaveNone(situation, preflightFindings(situation, source.snapshot, run.startedAt))
  const { members, mode } = situation.desired
  const receivers = sites.slice(0, mode === 'plan' ? 1 : members.length)
  await withinAll<HostSession, string, void>(receivers, withScratchFolder, async (folders) => {
    const copies = receivers.map((session, index) => ({ session, path: `${folders[index]}/snapshot.db` }))
    const proven = await run.part('Test the snapshot in a temporary etcd', () =>
      proveSnapshot(situation, source, copies[0]!).catch((error: unknown) => {
        throw withState(error, unchangedState(situation))
      }),
    )
    const record = newRecord(situation, proven, token)
    keepResult(run, record)
    const continued = begun && isSameRestore(begun, record) ? begun : undefined
    const { plan, digest } = await approve(
      situation,
      planRestore(situation, proven, run.startedAt),
      continued,
    )
    if (mode === 'plan') return
    await carryOutRestore(situation, plan, {
      record: { ...record, digest },
      source: await sourceForStages(situation, { ...source, ...proven }, copies),
    })
  })
}

const sourceContext = (situation: Situation): SourceContext => {
  const [{ members }, { hosts }] = [situation.desired, situation.observed]
  const addresses = [
    ...members.map(({ address }) => address),
    ...hosts.flatMap(etcdsOn).flatMap((etcd) => etcd.addresses),
  ]
  return {
    placed: runFor(situation.run, situation.desired),
    clusterId: oldClusterId(situation),
    destroyedId: destroyedOn(hosts)?.clusterId,
    own: { peerUrls: members.map(({ peerUrl }) => peerUrl), addresses },
  }
}

const isSameRestore = (...records: readonly SharedRecord[]): boolean =>
  new Set(
    records.map(({ snapshot, members, version, revokesLeases }) =>
      JSON.stringify([snapshot.sha256, members, version, revokesLeases]),
    ),
  ).size === 1

/** A temporary copy of the snapshot on a host. */
interface Copy {
  readonly session: Site
  readonly path: string
}

/**
 * Opens the snapshot on the first host with the release that will run it, and compares it with the cluster.
 */
const proveSnapshot = async (
  situation: Situation,
  { snapshot, deliver }: SnapshotSource,
  copy: Copy,
): Promise<ProvenSnapshot> => {
  const { run, desired } = situation
  await deliver([copy])
  const first = restoredHosts(situation, run.startedAt)[0]!
  const programs = needsRelease(first)
    ? { machine: first.host.machine, version: desired.release.version }
    : 'installed'
  // etcdutl opens some files whose revision it cannot raise.
  const bump = revisionBump({ revision: '0', oldRevision: '' })
  return withScratchMember(
    run,
    copy.session,
    { path: copy.path, programs, bump, skipHash: !snapshot.hasHash },
    async (scratch) => {
      const { contents } = scratch
      const probes = outsiders(situation, contents.members).map(async (row) => ({
        name: row.name || row.id,
        answers: (await idIfReachable(copy.session, row)).length > 0,
      }))
      return {
        snapshot,
        contents,
        outsiders: await Promise.all(probes),
        ...(await readKeys(situation, scratch)),
      }
    },
  )
}

/** Finds the clients and the loss. A restore can do without both, so this never rejects. */
const readKeys = async (
  situation: Situation,
  scratch: ScratchMember,
): Promise<Pick<ProvenSnapshot, 'clients' | 'loss' | 'goneKeys'>> => {
  const counter = clientCounter()
  const [fault, compared] = await Promise.all([
    countClients(scratch, situation.desired.release.version, counter).then(
      () => ({}),
      (error: unknown) => ({ unread: errorClause(error) }),
    ),
    compareKeys(situation, scratch, counter),
  ])
  return { ...compared, clients: { ...counter.result(), ...fault } }
}

/** Returns lines on the keys that the restore changes, if an old member answers, and reports their counts. */
const compareKeys = async (
  { run, desired, observed, sites }: Situation,
  scratch: ScratchMember,
  counter: ClientCounter,
): Promise<Pick<ProvenSnapshot, 'loss' | 'goneKeys'>> => {
  const member = desired.members.find((one) => hostOf(observed, one).service.activeState === 'active')
  if (member === undefined) return { loss: [] }
  const { clientUrl } = atCurrentAddress(member, hostOf(observed, member))
  const loss = await lossAgainst(
    scratch,
    sites[desired.members.indexOf(member)]!,
    { endpoint: clientUrl },
    counter.add,
  )
  if (!loss.ok) return { loss: [`its keys could not be compared with those of the cluster: ${loss.reason}`] }
  const differences = loss.value.prefixes.map(({ prefix, gone, older, back }) => ({
    prefix,
    onlyInCluster: gone,
    changed: older,
    onlyInSnapshot: back,
  }))
  run.progress.restored &&= { ...run.progress.restored, differences }
  return { loss: lossLines(loss.value), goneKeys: loss.value.gone }
}

const sourceForStages = async (
  situation: Situation,
  { snapshot, contents, deliver, protect }: SnapshotSource & ProvenSnapshot,
  copies: readonly Copy[],
): Promise<RestoreSource> => {
  const { run, desired } = situation
  const { session, path } = copies[0]!
  return {
    contents,
    protect,
    quota: Math.min(...restoredHosts(situation, run.startedAt).map(({ quota }) => quota)),
    pems: await closedCredentials(run, desired),
    deliver: async () => {
      if (copies.length > 1) await deliver(copies.slice(1))
      return copies.map((copy) => copy.path)
    },
    examine: (bump, folder) =>
      withScratchMember(
        run,
        session,
        { path, bump, programs: session.discovery ? 'installed' : { folder }, skipHash: !snapshot.hasHash },
        (scratch) => Promise.resolve(scratch.contents),
      ),
  }
}

/**
 * Creates the CA and the pair for the closed start. With etcd's authentication on, root may do everything.
 */
const closedCredentials = async (
  run: Run,
  { members, certificates }: Desired,
): Promise<RestoreSource['pems']> => {
  const [now, key] = [new Date(), 'ecdsa-p256'] as const
  const ca = await createCa(now, 'etcd-deploy restore', key)
  const { authority } = checkAuthority(ca.certificatePem, ca.privateKeyPem(), now)
  const request = requestFor({
    member: members[0]!,
    members,
    certificates: { ...certificates, mode: 'shared', sans: ['127.0.0.1'] },
  })
  const pair = await issueForRequest(
    authority!,
    { ...request, key, subject: [['CN', 'root']] },
    { days: 1, now },
  )
  run.keepSecret(pair.privateKeyPem())
  return () => [ca.certificatePem, pair.certificatePem, pair.privateKeyPem()]
}

/** A host without data has no member ID for its suffix, and nothing to set aside. */
const isOfMember = (suffix: string): boolean => !suffix.startsWith('removed-unknown-')

/** Carries out the stages. A failure before the commit puts the old cluster back. Throws Failure. */
const carryOutRestore = async (
  situation: Situation,
  plan: ReadyPlan,
  given: Pick<RestoreWork, 'record' | 'source'>,
): Promise<void> => {
  const { desired, observed, sites } = situation
  const { clusterId: expectClusterId, token } = given.record
  const run = runFor(situation.run, { ...desired, health: { ...desired.health, expectClusterId } })
  const work: RestoreWork = {
    ...given,
    hasBegun: begunRestore(situation) !== undefined,
    formerState: (name) => formerState(situation, name, { token, now: run.startedAt }),
  }
  const end = finalChecks(run, { plan, observed, sites })
  const usual = createApplyContext(run, plan, {
    ...situation,
    undone: [],
    untouched: unchangedState(situation),
  })
  // The restored members have the addresses in `hosts`, whatever the old ones had.
  const context = {
    ...usual,
    verify: end.verify,
    restore: work,
    hosts: usual.hosts.map((host) => ({ ...host, currentMember: host.member })),
  }
  await signAhead(run, plan.stages, context)
  const reversible = plan.stages.filter(({ kind }) => given.source && REVERSIBLE_STAGES.includes(kind))
  await carryOut('restore', reversible, context).catch(async (error: unknown) => {
    throw await putBack(context, error)
  })
  keepResult(run, work.record)
  const suffix = observed.hosts.map(({ member }) => work.formerState(member).suffix).find(isOfMember)
  if (suffix) run.progress.wayBack = { name: `member.${suffix}`, confirm: expectClusterId }
  await carryOut('restore', plan.stages.slice(reversible.length), context).catch((error: unknown) => {
    throw withProgress(error, run)
  })
  if (plan.stages.length > 0 && membersIn(plan.stages, 'verify').length === 0) return
  await end.close()
  await issueClientCertificates(run, sites)
}

/** Replaces the state in a failure after the commit, which a stage of other operations may have worded. */
const withProgress = (error: unknown, { progress }: Run): unknown =>
  error instanceof Failure
    ? error.withFacts({
        state: progress.verdict?.healthy
          ? 'the cluster is restored and serves clients'
          : 'the restore is unfinished: any member that runs has the new data, and the old data is kept aside',
        next: error.facts.next ?? FINISH_RESTORE,
      })
    : error
