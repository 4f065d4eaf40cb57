import { BOOTSTRAPPED_ENTRY } from '../../cluster/roll/history.js'
import { thenRunAgain } from '../../engine/rollout-failure.js'
import { Failure, errorSentence, nextStepOf } from '../../failure.js'
import { retireRemovedMember } from '../../host/data.js'
import {
  putUnit,
  removeRetiredUnit,
  ensureDirectories,
  writeBootstrapMarker,
  ensureUser,
} from '../../host/files.js'
import { finishBootstrap } from '../../host/loaded-files.js'
import { activateRelease } from '../../host/release.js'
import { enableAndStart } from '../../host/service.js'
import { putMemberFiles } from '../../host/staged-files.js'
import { UNKNOWN_MEMBER_ID } from '../../plan/changes.js'
import { hasReusableCaFile, reusableTools } from '../../plan/checks/file-ownership.js'
import { replacedUnits } from '../../plan/other-etcds/retired-units.js'
import type { StageItems, Preparation } from '../../plan/stage.js'
import { bootstrapMarker } from '../../plan/state/bootstrap-marker.js'
import { hostOf } from '../../plan/state/hosts.js'
import {
  type ApplyContext,
  awaitAll,
  type HostContext,
  hostsOfItems,
  logDuration,
  onAllHosts,
  itemsWithHosts,
  withState,
} from '../context.js'
import { type DiskCheck, reportDisks, startDiskCheck } from '../disk.js'
import { requireEtcdAcceptsNewPair } from '../check-key-pair.js'
import { installerFor } from '../installer.js'
import { fetchRelease, sendRelease, type StoredRelease } from '../release.js'
import { waitUntilActive } from '../serving.js'

/**
 * Enables and starts the members of a new cluster without waiting for readiness, which needs a quorum (etcd
 * server/etcdmain/etcd.go). Throws Failure. The lowest peer URL starts first, and the others once it listens.
 * Members that start together lose a second for each peer: each asks its peers, in URL order, whether it was
 * started before, and answers nobody meanwhile (server/etcdserver/cluster_util.go, isMemberBootstrapped).
 */
export const startNewCluster = async (
  items: readonly StageItems['bootstrap'][],
  context: ApplyContext,
): Promise<void> => {
  const { desired, detail, signal } = context
  const starting = hostsOfItems(context, items)
  detail(`starting ${starting.map(({ member }) => member.name).join(', ')}`)
  const start = async (host: HostContext, waitsForPort = false): Promise<void> => {
    const until = waitsForPort ? { listensOn: desired.etcd.peerPort } : undefined
    await enableAndStart(host.site, until)
    // The journal line is not awaited, because members may already be active.
    void context.audit(host, `${BOOTSTRAPPED_ENTRY} etcd ${desired.release.version}`)
  }
  const [first] = [...starting].sort(byPeerUrl)
  const firstStart = first && start(first, starting.length > 1)
  const startInOrder = async (host: HostContext): Promise<void> => {
    if (host === first) return firstStart
    // The others start even if the first one fails. The next run then has only one host to repair.
    await firstStart?.catch(() => undefined)
    await start(host)
  }
  await onAllHosts(starting, 'members that were started are left as they are', startInOrder, signal)
}

/** Orders hosts as etcd orders the peers that it asks: by the bytes of their URLs. */
const byPeerUrl = (a: HostContext, b: HostContext): number => (a.member.peerUrl < b.member.peerUrl ? -1 : 1)

export const removeBootstrapMarkers = (
  items: readonly StageItems['confirm'][],
  context: ApplyContext,
): Promise<void> =>
  onAllHosts(
    hostsOfItems(context, items),
    'the cluster is healthy; the next run removes the bootstrap markers',
    ({ site }) => finishBootstrap(site, installerFor(site).filesReadAtStart(site, context.observed)),
    context.signal,
  )

/** Downloads and checks every release that a host lacks, and changes no host. Throws Failure. */
export const fetchReleases = async (
  items: readonly StageItems['fetch'][],
  context: ApplyContext,
): Promise<void> => {
  try {
    await Promise.all(
      itemsWithHosts(context, items).map(({ item, host }) => fetchRelease(context, host.site, item.version)),
    )
  } catch (error) {
    throw withState(error, context.unchangedState)
  }
}

const STARTED = 'members were started and are left as they are'

/**
 * Waits for the members of a new cluster, and makes each unit require the WAL directory as soon as its member
 * is active. An active member has had a quorum (Type=notify, etcd server/etcdmain/etcd.go), so clients may
 * have written to it. A member that was never active can be bootstrapped again. Throws Failure.
 */
export const requireWalOnceActive = async (
  items: readonly StageItems['guard'][],
  context: ApplyContext,
): Promise<void> => {
  const { say, signal } = context
  const unitWrites: Promise<void>[] = []
  const requireWal = ({ member, site, unit }: HostContext): void => {
    const unitWrite = putUnit(site, unit().text)
    // The error is logged at once, because the run may go on to fail with another member's error.
    unitWrite.catch((error: unknown) =>
      say(`${member.name}: its unit does not yet check that the data exists: ${errorSentence(error)}`),
    )
    unitWrites.push(unitWrite)
  }
  try {
    const hosts = hostsOfItems(context, items)
    await waitUntilActive({ ...context, hosts }, requireWal)
  } catch (error) {
    await Promise.allSettled(unitWrites)
    if (error === signal.reason || !(error instanceof Failure)) throw withState(error, `the ${STARTED}`)
    const step = nextStepOf(error.facts)
    throw error.withState(`the other ${STARTED}`).withFacts(step ? thenRunAgain(step) : {})
  }
  await awaitAll(unitWrites, { signal }).catch((error: unknown) => {
    throw withState(error, `the ${STARTED}`)
  })
}

const NOTHING_STARTED = 'no member was started by this run'

/**
 * Runs the planned preparations on all hosts at once: creates the user and directories, checks the disk,
 * moves the files of a failed start aside, and installs the bootstrap marker, release and unit. Certificates
 * come last, and only if etcd has rejected none. Throws Failure.
 */
export const prepareHosts = async (
  items: readonly Pick<StageItems['prepare'], 'member' | 'act'>[],
  context: ApplyContext,
): Promise<void> => {
  const { hosts, fileProvider, observed, signal } = context
  const isPlanned = ({ member }: HostContext, act: Preparation): boolean =>
    items.some((item) => item.member === member.name && item.act === act)
  const perform = async (host: HostContext, act: keyof typeof PREPARATIONS): Promise<void> => {
    if (isPlanned(host, act)) await PREPARATIONS[act](context, host)
  }
  const diskChecks = new Map<HostContext, DiskCheck>()
  const prepareHost = async (host: HostContext): Promise<void> => {
    const { member, site } = host
    const installer = installerFor(site)
    const setUp = async (): Promise<void> => {
      await perform(host, 'create-user')
      await perform(host, 'make-directories')
      await perform(host, 'clear-failed-start')
      if (isPlanned(host, 'make-directories')) diskChecks.set(host, startDiskCheck(context, host))
      await perform(host, 'note-bootstrap')
    }
    let release: StoredRelease | undefined
    const send = withDurationLogged('send release', async () => {
      await installer.prepareForRelease(site)
      // A bootstrap is the first work after the observation, so a `bin-dir` that was missing holds no
      // release.
      const isMissing = isPlanned(host, 'note-bootstrap') && hostOf(observed, member).binDir?.exists === false
      release = await sendRelease(context, host, { isMissing })
    })
    const installsCertificates = isPlanned(host, 'place-certificates')
    // The upload needs the network and key generation needs the CPU, so both run alongside the setup.
    await awaitAll(
      [
        setUp(),
        ...(isPlanned(host, 'install-release') ? [send(context, host)] : []),
        ...(installsCertificates ? [fileProvider.certificateFor(member).then(() => undefined)] : []),
      ],
      { where: member.name, signal },
    )
    // The unit is written after the disk check: the next run skips the check on a host that has its files.
    const writeUnit = async (): Promise<void> => {
      await diskChecks.get(host)?.enforceLimit()
      await perform(host, 'remove-old-unit')
      await perform(host, 'write-unit')
    }
    const unitWritten = writeUnit()
    const activate = async (): Promise<void> => {
      await installer.awaitBeforeActivation(unitWritten)
      if (!release) return
      const kept = reusableTools(site.layout, release.version, hostOf(observed, member))
      await activateRelease(site, { binDir: site.layout.binDir, ...release }, kept)
    }
    await awaitAll(
      [
        activate(),
        unitWritten,
        ...(installsCertificates ? [requireEtcdAcceptsFirstPair(context, host, release)] : []),
      ],
      { where: member.name, signal },
    )
  }
  await onAllHosts(hosts, NOTHING_STARTED, prepareHost, signal)
  // Virtual machines can share a disk, so the upload to one host can slow down the others too.
  await reportDisks(
    context,
    hosts.flatMap((host) => diskChecks.get(host) ?? []),
  )
  await onAllHosts(hosts, NOTHING_STARTED, (host) => perform(host, 'place-certificates'), signal)
}

/**
 * Issues the certificate of a new member, and tests it in a temporary etcd on its host, with `release` if one
 * was sent. Throws Failure if etcd rejects it.
 */
const requireEtcdAcceptsFirstPair = async (
  context: ApplyContext,
  host: HostContext,
  release: StoredRelease | undefined,
): Promise<void> =>
  requireEtcdAcceptsNewPair(context, host, await context.fileProvider.certificateFor(host.member), {
    release,
    caPem: context.desired.certificates.caPem,
  }).catch((error: unknown) => {
    throw withState(error, 'no certificate was sent')
  })

type HostAction = (context: ApplyContext, host: HostContext) => Promise<void>

const withDurationLogged =
  (what: string, action: HostAction): HostAction =>
  (context, host) =>
    logDuration({ say: context.debug }, host, `${what}: done`, () => action(context, host))

/** The work of each preparation on one host, except that of the release, which is done in parts. */
const PREPARATIONS: Readonly<Record<Exclude<Preparation, 'install-release'>, HostAction>> = {
  'create-user': withDurationLogged('create user', async (_, { site }) => {
    await ensureUser(site, site.layout.serviceUser)
  }),

  'make-directories': async (_, { site }) => {
    await ensureDirectories(site)
  },

  'note-bootstrap': ({ desired }, { site }) => writeBootstrapMarker(site, bootstrapMarker(desired)),

  'clear-failed-start': async ({ startedAt, say }, { member, site }) => {
    const paths = await retireRemovedMember(site, { id: UNKNOWN_MEMBER_ID, at: startedAt })
    for (const path of paths) say(`${member.name}: the files of its failed start are kept in ${path}`)
  },

  'remove-old-unit': async ({ observed, say }, { member, site }) => {
    for (const unit of replacedUnits(site.layout, member, hostOf(observed, member))) {
      const hidden = await removeRetiredUnit(site, unit)
      say(`${member.name}: ${hidden ? `kept ${unit}, because it hides ${hidden}` : `removed ${unit}`}`)
    }
  },

  'place-certificates': withDurationLogged(
    'install certificates',
    async ({ desired, observed, fileProvider }, { member, site }) => {
      const [ca, pair] = [desired.certificates.caPem, await fileProvider.certificateFor(member)]
      // Other software may read the same CA file, so it keeps its bytes, owner and mode.
      const keepsCa = hasReusableCaFile(site.layout, ca, hostOf(observed, member))
      await putMemberFiles(site, keepsCa ? { pair } : { ca, pair })
    },
  ),

  'write-unit': withDurationLogged('write unit', async (_, { site, unit }) => {
    const { text, firstStartText = text, config } = unit()
    await putMemberFiles(site, { unit: firstStartText, config })
  }),
}
