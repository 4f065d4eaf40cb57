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
  type RestoreScene,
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

type Scene = Look & RestoreScene

/** Makes `hosts` a cluster with the data of a snapshot, or only shows the plan. Throws Failure. */
export const restore = async (asked: Run): Promise<void> => {
  const choose = await prepareSource(asked)
  await withCluster(asked, async (look) => {
    const scene = await readScene(await look())
    const earlier = committedRestore(scene) ?? repeatedRestore(scene)
    return earlier ? continueRestore(withRestoreTarget(scene, earlier), earlier) : beginRestore(scene, choose)
  })
}

/** Adds the records of earlier restores to a look. Throws Failure if the members cannot be changed. */
const readScene = async (look: Look): Promise<Scene> => {
  const {
    inputs: { desired },
    progress,
  } = look.run
  const asked = desired.restore!
  // A file on the runner may have another path in the next run, or other content at the same path.
  const from = progress.restored?.snapshot.sha256 ?? JSON.stringify(asked.from)
  const scene = { ...look, desired, asked, from, traces: [] }
  mustHaveNone(scene, unchangeableFindings(scene))
  return { ...scene, traces: await Promise.all(look.sites.map((site) => readTraces(scene, site))) }
}

const readTraces = async ({ desired, observed }: Scene, site: Site): Promise<RestoreTraces> => {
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

const unchangedState = ({ traces }: Scene): string => {
  if (!traces.some(({ record }) => isUnfinished(record))) return stateBefore()
  const state = 'this run changed nothing, and the earlier restore is still unfinished'
  return traces.some(({ record }) => record?.phase === 'committed')
    ? state
    : `${state} (while no host has committed it, deploy with cancel-restore: true keeps the old cluster)`
}

/** Prints a plan, and returns it with its digest. Throws Failure if it is blocked. */
const publish = (scene: Scene, plan: Plan): { readonly plan: ReadyPlan; readonly digest: string } => {
  const target = { ...scene.desired, waypoints: [], isFinal: true }
  const digest = publishPlan(scene.run, scene.observed, { plan, target, logLines: [] })
  // The plan depends on the snapshot too, so the facts of the hosts could not replay it.
  scene.run.progress.recorded = undefined
  if (plan.kind === 'blocked') throw blockedFailure(plan, unchangedState(scene))
  return { plan, digest }
}

const mustHaveNone = (scene: Scene, findings: readonly Finding[]): void => {
  const refusal = refusalOfRestore(findings)
  if (refusal) publish(scene, refusal)
}

/** Publishes a plan and checks `expect-plan`. The approval of the restore that it continues still counts. */
const approve = (scene: Scene, plan: Plan, continued?: SharedRecord) =>
  scene.run.part('Plan', () => {
    const { mode, expectPlan } = scene.desired
    const published = publish(scene, plan)
    if (mode === 'do' && expectPlan !== continued?.digest) checkExpected(published.digest, scene.desired)
    return Promise.resolve({ ...published, digest: expectPlan || published.digest })
  })

const keepResult = ({ progress }: Run, record: SharedRecord): void => {
  const { snapshot, revision } = record
  progress.restored = { ...progress.restored, snapshot, revision, lostRevisions: lostRevisions(record) }
}

/** Finishes a committed restore. If nothing is left of it, only checks the cluster's health. */
const continueRestore = async (scene: Scene, record: RestoreRecord): Promise<void> => {
  const { run, desired } = scene
  const { plan } = await approve(scene, planRestOfRestore(scene, record, run.startedAt), record)
  keepResult(run, record)
  if (desired.mode === 'do') await carryOutRestore(scene, plan, { record })
}

/** Plans and carries out a restore from its start, also after one that was interrupted before its commit. */
const beginRestore = async (seen: Scene, choose: ChooseSource): Promise<void> => {
  const { run, sites } = seen
  mustHaveNone(seen, ownershipFindings(seen))
  mustHaveNone(seen, identityFindings(seen))
  const begun = begunRestore(seen)
  const pinned = begun && asksFor(seen, begun) ? begun.snapshot : undefined
  const source = await choose(sites, { ...sourceContext(seen), pinned })
  const token = randomBytes(16).toString('hex')
  const scene = withRestoreTarget(seen, { version: restoreVersion(seen, source.snapshot), token })
  mustHaveNone(scene, preflightFindings(scene, source.snapshot, run.startedAt))
  const { members, mode } = scene.desired
  const receivers = sites.slice(0, mode === 'plan' ? 1 : members.length)
  await withinAll<HostSession, string, void>(receivers, withScratchFolder, async (folders) => {
    const copies = receivers.map((session, index) => ({ session, path: `${folders[index]}/snapshot.db` }))
    const proven = await run.part('Test the snapshot in a temporary etcd', () =>
      proveSnapshot(scene, source, copies[0]!).catch((error: unknown) => {
        throw withState(error, unchangedState(scene))
      }),
    )
    const record = newRecord(scene, proven, token)
    keepResult(run, record)
    const continued = begun && isSameRestore(begun, record) ? begun : undefined
    const { plan, digest } = await approve(scene, planRestore(scene, proven, run.startedAt), continued)
    if (mode === 'plan') return
    await carryOutRestore(scene, plan, {
      record: { ...record, digest },
      source: await sourceForStages(scene, { ...source, ...proven }, copies),
    })
  })
}

const sourceContext = (scene: Scene): SourceContext => {
  const [{ members }, { hosts }] = [scene.desired, scene.observed]
  const addresses = [
    ...members.map(({ address }) => address),
    ...hosts.flatMap(etcdsOn).flatMap((etcd) => etcd.addresses),
  ]
  return {
    placed: runFor(scene.run, scene.desired),
    clusterId: oldClusterId(scene),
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
  scene: Scene,
  { snapshot, deliver }: SnapshotSource,
  copy: Copy,
): Promise<ProvenSnapshot> => {
  const { run, desired } = scene
  await deliver([copy])
  const first = restoredHosts(scene, run.startedAt)[0]!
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
      const probes = outsiders(scene, contents.members).map(async (row) => ({
        name: row.name || row.id,
        answers: (await idIfReachable(copy.session, row)).length > 0,
      }))
      return {
        snapshot,
        contents,
        outsiders: await Promise.all(probes),
        ...(await readKeys(scene, scratch)),
      }
    },
  )
}

/** Finds the clients and the loss. A restore can do without both, so this never rejects. */
const readKeys = async (
  scene: Scene,
  scratch: ScratchMember,
): Promise<Pick<ProvenSnapshot, 'clients' | 'loss' | 'goneKeys'>> => {
  const counter = clientCounter()
  const [fault, compared] = await Promise.all([
    countClients(scratch, scene.desired.release.version, counter).then(
      () => ({}),
      (error: unknown) => ({ unread: errorClause(error) }),
    ),
    compareKeys(scene, scratch, counter),
  ])
  return { ...compared, clients: { ...counter.result(), ...fault } }
}

/** Returns lines on the keys that the restore changes, if an old member answers, and reports their counts. */
const compareKeys = async (
  { run, desired, observed, sites }: Scene,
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
  scene: Scene,
  { snapshot, contents, deliver, protect }: SnapshotSource & ProvenSnapshot,
  copies: readonly Copy[],
): Promise<RestoreSource> => {
  const { run, desired } = scene
  const { session, path } = copies[0]!
  return {
    contents,
    protect,
    quota: Math.min(...restoredHosts(scene, run.startedAt).map(({ quota }) => quota)),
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
  scene: Scene,
  plan: ReadyPlan,
  given: Pick<RestoreWork, 'record' | 'source'>,
): Promise<void> => {
  const { desired, observed, sites } = scene
  const { clusterId: expectClusterId, token } = given.record
  const run = runFor(scene.run, { ...desired, health: { ...desired.health, expectClusterId } })
  const work: RestoreWork = {
    ...given,
    hasBegun: begunRestore(scene) !== undefined,
    formerState: (name) => formerState(scene, name, { token, now: run.startedAt }),
  }
  const end = finalChecks(run, { plan, observed, sites })
  const usual = createApplyContext(run, plan, {
    ...scene,
    undone: [],
    untouched: unchangedState(scene),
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
