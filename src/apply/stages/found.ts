import { filePaths, unitPath } from '../../cluster/places.js'
import { thenAgain } from '../../engine/stop.js'
import { Failure, sentenceOf } from '../../failure.js'
import {
  removeBootstrapMarker,
  putUnit,
  ensureDirectories,
  putFiles,
  writeBootstrapMarker,
  ensureUser,
} from '../../host/files.js'
import { enableAndStart } from '../../host/service.js'
import { bootstrapMarker } from '../../plan/marker.js'
import type { StageItems, Preparation } from '../../plan/stage.js'
import {
  type ApplyContext,
  type HostContext,
  hostsOf,
  onAll,
  withState,
  awaitAll,
  logDuration,
} from '../context.js'
import { askDisk } from '../disk.js'
import { judgeNewPair } from '../judge-pair.js'
import { installRelease } from '../release.js'
import { waitUntilActive } from '../serving.js'

/**
 * Starts members without waiting for any to be ready, as none is alone (etcd server/etcdmain/etcd.go): the one that the others ask first until
 * it listens, then all others together. Throws Failure.
 *
 * A new member asks its peers, in the order of their URLs, whether it was started before (etcd server/etcdserver/cluster_util.go,
 * isMemberBootstrapped). It listens by then, but answers nobody until it is through: members that are started in the same instant
 * ask each other in vain, a second for each of their peers.
 */
export const found = async (items: readonly StageItems['found'][], context: ApplyContext): Promise<void> => {
  const { desired, say, signal } = context
  const starting = hostsOf(context, items).map(({ host }) => host)
  say(`starting ${starting.map(({ member }) => member.name).join(', ')}`)
  const start = async (host: HostContext, waits = false): Promise<void> => {
    const until = waits ? { listensOn: desired.etcd.peerPort } : undefined
    await enableAndStart(host.session, desired.layout.serviceName, until)
    // Nobody has to wait for that: members may be active by now.
    void context.audit(host, `started as a member of a new cluster, etcd ${desired.release.version}`)
  }
  const [first] = [...starting].sort(asAsked)
  const ahead = first && start(first, starting.length > 1)
  const work = async (host: HostContext): Promise<void> => {
    if (host === first) return ahead
    // Where it cannot be started, the others are all the same: the next run then finds one host to put right.
    await ahead?.catch(() => undefined)
    await start(host)
  }
  await onAll(starting, 'members that were started are left as they are', work, signal)
}

/** The order in which members are asked, as Go sorts their URLs: by bytes. */
const asAsked = (a: HostContext, b: HostContext): number => (a.member.peerUrl < b.member.peerUrl ? -1 : 1)

/** Ends a bootstrap, once the whole cluster was seen healthy: the notes are taken away. Throws Failure. */
export const confirm = (items: readonly StageItems['confirm'][], context: ApplyContext): Promise<void> =>
  onAll(
    hostsOf(context, items).map(({ host }) => host),
    'the cluster is healthy; the next run removes the bootstrap markers',
    ({ session }) => removeBootstrapMarker(session, context.desired.layout.serviceName),
    context.signal,
  )

/** Fetches and checks every archive that the plan needs, on the runner: what fails here has changed nothing on any host. Throws Failure. */
export const fetch = async (items: readonly StageItems['fetch'][], context: ApplyContext): Promise<void> => {
  try {
    await Promise.all(
      hostsOf(context, items).map(({ item, host }) =>
        context.materials.archiveFor(host.machine, item.version),
      ),
    )
  } catch (error) {
    throw withState(error, context.untouched)
  }
}

const STARTED = 'members were started and are left as they are'

/**
 * Waits until each member is active, and has its unit ask for its log from then on, whatever becomes of the others: it has had a quorum
 * (Type=notify, etcd server/etcdmain/etcd.go), so somebody may have written to it. One that never had can be founded anew. Throws Failure.
 */
export const guard = async (items: readonly StageItems['guard'][], context: ApplyContext): Promise<void> => {
  const { desired, say, signal } = context
  const guarding: Promise<void>[] = []
  const guardOne = ({ member, session, unit }: HostContext): void => {
    const guarded = putUnit(session, desired.layout, unit().settled)
    // Said at once: where another member never comes, that is what the run fails with.
    guarded.catch((error: unknown) =>
      say(`${member.name}: its unit does not yet check that the data exists: ${sentenceOf(error)}`),
    )
    guarding.push(guarded)
  }
  try {
    const hosts = hostsOf(context, items).map(({ host }) => host)
    await waitUntilActive({ ...context, hosts }, guardOne)
  } catch (error) {
    await Promise.allSettled(guarding)
    if (error === signal.reason || !(error instanceof Failure)) throw withState(error, `the ${STARTED}`)
    const { next } = error.facts
    throw error
      .withState(`the other ${STARTED}`)
      .withFacts(next === undefined ? {} : { next: thenAgain(next) })
  }
  await awaitAll(guarding, { signal }).catch((error: unknown) => {
    throw withState(error, `the ${STARTED}`)
  })
}

const NOTHING_STARTED = 'no member was started by this run'

/**
 * Makes all hosts ready at once: a user and directories first, the rest side by side. Certificates go last, once the etcd of every host has
 * said that it takes its own: where one refuses, none is sent. Throws Failure.
 */
export const prepare = async (
  items: readonly Pick<StageItems['prepare'], 'member' | 'act'>[],
  context: ApplyContext,
): Promise<void> => {
  const { hosts, materials, signal } = context
  const has = ({ member }: HostContext, act: Preparation): boolean =>
    items.some((item) => item.member === member.name && item.act === act)
  const perform = async (host: HostContext, act: Preparation): Promise<void> => {
    if (has(host, act)) await ACTS[act](context, host)
  }
  const work = async (host: HostContext): Promise<void> => {
    await perform(host, 'create-user')
    await perform(host, 'make-directories')
    const places = has(host, 'place-certificates')
    const diskIsFast = has(host, 'make-directories') ? askDisk(context, host) : undefined
    // The upload takes long and the key takes the processor: side by side.
    await awaitAll(
      [
        perform(host, 'note-bootstrap'),
        perform(host, 'install-release'),
        ...(places ? [materials.certificateFor(host.member).then(() => undefined)] : []),
      ],
      { where: host.member.name, signal },
    )
    // A unit that is there says that its disk was asked: only then, so that the next run does not pass a slow one over.
    const unit = async (): Promise<void> => {
      await diskIsFast?.()
      await perform(host, 'write-unit')
    }
    await awaitAll([unit(), ...(places ? [judgeNew(context, host)] : [])], {
      where: host.member.name,
      signal,
    })
  }
  await onAll(hosts, NOTHING_STARTED, work, signal)
  await onAll(hosts, NOTHING_STARTED, (host) => perform(host, 'place-certificates'), signal)
}

const judgeNew = async (context: ApplyContext, host: HostContext): Promise<void> =>
  judgeNewPair(context, host, await context.materials.certificateFor(host.member), {
    caPem: context.desired.certificates.caPem,
  }).catch((error: unknown) => {
    throw withState(error, 'no certificate was sent')
  })

type Act = (context: ApplyContext, host: HostContext) => Promise<void>

/** Says that it is done; what is as quick as a note says nothing. */
const withLog =
  (what: string, act: Act): Act =>
  (context, host) =>
    logDuration(context, host, `${what}: done`, () => act(context, host))

const ACTS: Readonly<Record<Preparation, Act>> = {
  'create-user': withLog('create user', async ({ desired }, { session }) => {
    await ensureUser(session, desired.layout.serviceUser)
  }),

  'make-directories': async ({ desired }, { session }) => {
    await ensureDirectories(session, desired.layout)
  },

  'note-bootstrap': ({ desired }, { session }) =>
    writeBootstrapMarker(session, desired.layout.serviceName, bootstrapMarker(desired)),

  'install-release': withLog('install release', installRelease),

  'place-certificates': withLog('place certificates', async ({ desired, materials }, { member, session }) => {
    const { serviceUser } = desired.layout
    const paths = filePaths(desired.layout)
    const { certificatePem, privateKeyPem } = await materials.certificateFor(member)
    // Key and certificate go in one call: etcd reads both anew at each handshake, and must find a pair.
    await putFiles(session, [
      { path: paths.ca, mode: '644', owner: 'root', group: 'root', content: desired.certificates.caPem },
      { path: paths.serverKey, mode: '600', owner: serviceUser, group: '', content: privateKeyPem() },
      { path: paths.serverCertificate, mode: '644', owner: 'root', group: 'root', content: certificatePem },
    ])
  }),

  'write-unit': withLog('write unit', async ({ desired }, { session, unit }) => {
    const path = unitPath(desired.layout)
    const content = unit().founding ?? unit().settled
    await putFiles(session, [{ path, mode: '644', owner: 'root', group: 'root', content }])
  }),
}
