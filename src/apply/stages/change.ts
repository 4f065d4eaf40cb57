// The stages that change a running cluster: certificate renewal, host corrections, and the rolling restart
// (`stageFilesForRestarts` uploads the new files, and `applyRollingRestart` swaps them in).

import { X509Certificate } from 'node:crypto'
import { peerAddressOf } from '../../cluster/addresses.js'
import type { Desired } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { isPlainUrl, type Member, portOf } from '../../cluster/member.js'
import { SETTINGS_ENDED_ENTRY } from '../../cluster/roll/history.js'
import { type VerifyCertificate, RENEW_RULES, createRenewalEngine } from '../../engine/renew.js'
import { resolveUnconfirmedEngine, rollingRestartEngine } from '../../engine/rolling-restart.js'
import { errorClause, Failure, errorSentence } from '../../failure.js'
import { correctKeyAndEnableService, ensureDirectories, putUnit } from '../../host/files.js'
import { pruneReleases, tryFlags } from '../../host/release.js'
import { stageNext, type StagedFiles } from '../../host/staged-files.js'
import type { Site } from '../../host/site.js'
import { endsStagedSettings, followsUnrecordedEnd } from '../../plan/release/staged-settings.js'
import { membersIn, type Renewal, type StageItems } from '../../plan/stage.js'
import { peerCaOn } from '../../plan/state/installation.js'
import { OpenFailure } from '../../ssh/host-session.js'
import { httpsStatus, type TlsClient, servedSerial, verifyServer } from '../../ssh/tls.js'
import { installerFor, installRelease, type NewPairs } from '../installer.js'
import {
  type ApplyContext,
  awaitAllThenThrowFirst,
  type HostContext,
  hostsOfItems,
  logDuration,
  itemsWithHosts,
} from '../context.js'
import { withDependentUnitChecks } from '../dependents.js'
import { etcdBinary, flagsToTry, sendRelease, type StoredRelease } from '../release.js'
import { correctAndCheckServing } from '../serving.js'
import { unconfirmedChangesTask, renewalTask, rollingRestartTask } from '../tasks.js'
import { withDowngradeState } from './downgrade.js'
import { stageNewLayout } from './new-layout.js'

export { takePlannedSnapshots } from './snapshot.js'

export interface CertificateCheckOptions {
  readonly desired: Pick<Desired, 'members'>
  readonly sites: readonly Site[]
  /** Returns the pairs that this run gives a member, or undefined if the member keeps its own. */
  readonly pairsOf: (member: string) => Promise<NewPairs> | undefined
  /** Returns the CA file for peers on a member's host, as PEM. */
  readonly caOf: (member: string) => string
  readonly say: (line: string) => void
}

/** A path that the peer port serves in 3.4 to 3.7 (etcd server/etcdserver/api/etcdhttp/peer.go). */
const PEER_TEST_PATH = '/version'

/**
 * Returns a check that a member serves its new certificate, and that connections to and from its peers work.
 * - It opens new connections, because existing ones keep the old certificate.
 * - It opens them from the hosts, because etcd looks for a peer's address in its certificate
 *   (client/pkg/transport/listener_tls.go). If SSH forbids forwarding, the check only logs.
 * - A peer that is not renewed only has to trust the new certificate. Its key stays on its host, and no other
 *   key may act as a peer (`peer-cert-allowed-cn`).
 */
export const newCertificateCheck =
  (options: CertificateCheckOptions): VerifyCertificate =>
  async (name, { peers, serves }) => {
    const { sites, pairsOf } = options
    const member = memberNamed(options, name)
    const pairs = await pairsOf(name)
    const site = sites.find((candidate) => candidate.member === name)
    if (!pairs || !site) throw new Error(`${name} has no new certificate, or no session`)
    const targetOf = (peer: Member) => ({
      address: peerAddressOf(peer),
      port: portOf(peer.peerUrl),
      path: PEER_TEST_PATH,
    })
    // While TLS is being enabled, a member has its certificate before its peer port serves it.
    const hasTls = ({ peerUrl }: Member): boolean => !isPlainUrl(peerUrl)
    try {
      const ports = [
        [peerAddressOf(member), member.peerUrl, hasTls(member) && pairs.peer],
        [member.address, member.clientUrl, serves && pairs.server],
      ] as const
      for (const [address, url, pair] of ports) {
        if (!pair) continue
        const port = portOf(url)
        const wanted = serialOf(pair.certificatePem)
        const served = await servedSerial(site, address, port)
        if (served !== wanted) throw new Error(`port ${port} serves the certificate with serial ${served}`)
      }
      if (!pairs.peer || !hasTls(member)) return
      const keyPair = { cert: pairs.peer.certificatePem, key: pairs.peer.privateKeyPem() }
      await expectHttpOk(site, targetOf(member), { ...keyPair, ca: options.caOf(name) }, `${name} itself`)
      for (const other of peers) {
        const from = sites.find((candidate) => candidate.member === other)
        const peerPair = (await pairsOf(other))?.peer
        if (!from) continue
        const ca = options.caOf(other)
        if (peerPair) {
          const theirs = { cert: peerPair.certificatePem, key: peerPair.privateKeyPem(), ca }
          await expectHttpOk(from, targetOf(member), theirs, `${other} as its peer`)
        } else
          await explainConnectionError(
            verifyServer(from, targetOf(member), ca),
            `${other}, which must trust it,`,
          )
        const peer = memberNamed(options, other)
        if (hasTls(peer)) await expectHttpOk(site, targetOf(peer), keyPair, `it as a peer of ${other}`)
      }
    } catch (error) {
      if (!(error instanceof OpenFailure) || error.kind !== 'prohibited') throw error
      options.say(
        `${name}: its SSH server does not allow forwarding, so its new certificate is checked only with etcdctl on its host, not from its peers`,
      )
    }
  }

const memberNamed = ({ desired }: CertificateCheckOptions, name: string): Member => {
  const member = desired.members.find((candidate) => candidate.name === name)
  if (!member) throw new Error(`there is no member ${name}`)
  return member
}

/** Returns a certificate's serial number in lower-case hex, without leading zeros. */
const serialOf = (pem: string): string =>
  new X509Certificate(pem).serialNumber.toLowerCase().replace(/^0+/, '')

const expectHttpOk = async (
  from: Site,
  at: Parameters<typeof httpsStatus>[1],
  client: TlsClient,
  who: string,
): Promise<void> => {
  const status = await explainConnectionError(httpsStatus(from, at, client), who)
  if (status !== 200) throw connectionFailure(who, `GET ${at.path} at port ${at.port} answers ${status}`)
}

const connectionFailure = (who: string, why: string, cause?: unknown): Failure =>
  new Failure({ what: `a new connection for ${who} failed`, why, cause })

/**
 * Turns a failed connection into a Failure that names `who`. Rethrows unchanged if SSH forbids forwarding.
 */
const explainConnectionError = <T>(connecting: Promise<T>, who: string): Promise<T> =>
  connecting.catch((error: unknown) => {
    throw error instanceof OpenFailure && error.kind === 'prohibited'
      ? error
      : connectionFailure(who, errorClause(error), error)
  })

export const renewCertificatesBeforeRestarts = (
  items: readonly Renewal[],
  context: ApplyContext,
): Promise<void> => renewPairs(items, context, [])

/** Renews the certificates that had to wait for the rolling restart. Throws Failure. */
export const renewCertificatesAfterRestarts = (
  items: readonly Renewal[],
  context: ApplyContext,
): Promise<void> => renewPairs(items, context, membersIn(context.plan.stages, 'roll'))

/**
 * Stages new keys and certificates on the items' hosts, then swaps them in one member at a time between
 * health checks. Each pair, except an adopted member's, is first tested in a temporary etcd; if one is
 * rejected, none is swapped. `restarted` lists the members that this step has already restarted.
 */
const renewPairs = async (
  items: readonly Renewal[],
  context: ApplyContext,
  restarted: readonly string[],
): Promise<void> => {
  const { desired, cleanupSites, say } = context
  const caOf = peerCaLookup(context, restarted)
  const renewing = hostsOfItems(context, items)
  const stageOne = (host: HostContext): Promise<void> =>
    installerFor(host.site).stageWithNewPairs(context, host, {}, { caPem: caOf(host.member.name) })
  await awaitAllThenThrowFirst(
    renewing.map((host) => logDuration(context, host, 'new certificate staged', () => stageOne(host))),
  )
  const verify = newCertificateCheck({
    desired,
    sites: cleanupSites,
    caOf,
    say,
    pairsOf: (name) => {
      const host = renewing.find(({ member }) => member.name === name)
      return host && installerFor(host.site).issueNewPairs(context, host.member)
    },
  })
  await context.runEngine(renewalTask(context, items), createRenewalEngine(verify), RENEW_RULES)
}

/**
 * Returns a function that gives the CA, as PEM, with which a member verifies its peers. An adopted member has
 * its own peer CA. Any other has the CA file seen on its host, or the desired CA if it has no such file or is
 * in `restarted`.
 */
export const peerCaLookup =
  (
    {
      desired: { certificates },
      observed: { hosts },
    }: {
      readonly desired: Pick<ApplyContext['desired'], 'certificates'>
      readonly observed: Pick<ApplyContext['observed'], 'hosts'>
    },
    restarted: readonly string[],
  ) =>
  (name: string): string => {
    const host = hosts.find(({ member }) => member === name)
    const keptCa = host && !policyOn(host).setsCa && peerCaOn(host)
    return keptCa || ((restarted.includes(name) ? undefined : host?.files.ca?.text) ?? certificates.caPem)
  }

/**
 * Corrects directories, file modes, owners, the start at boot and, where planned, the unit's text, host by
 * host and without a restart. Throws Failure if a member then stops accepting peer connections.
 */
export const correctHosts = async (
  items: readonly StageItems['correct'][],
  context: ApplyContext,
): Promise<void> => {
  for (const { item, host } of itemsWithHosts(context, items)) {
    const { site, unit } = host
    const work = async (): Promise<void> => {
      await ensureDirectories(site)
      if (item.unit === true) await putUnit(site, unit().text)
      await correctKeyAndEnableService(site)
    }
    await logDuration(context, host, 'corrected', () => correctAndCheckServing(host, work))
    await context.audit(host, `correct host: ${item.reason}`)
  }
}

/** Deletes old releases on all hosts at once. A failure is logged and does not fail the run. */
export const pruneOldReleases = async (
  items: readonly StageItems['prune'][],
  { cleanupSites, say, signal }: ApplyContext,
): Promise<void> => {
  if (signal.aborted) return
  const outcomes = await Promise.all(
    cleanupSites.map(async (site) => {
      const { member } = site
      const keep = items.find((item) => item.member === member)?.keep
      if (keep === undefined) return undefined
      try {
        const deleted = await pruneReleases(site, keep)
        return deleted.length > 0 ? `${member}: deleted older releases: ${deleted.join(', ')}` : undefined
      } catch (error) {
        return `${member}: ${errorSentence(error)}`
      }
    }),
  )
  for (const line of outcomes) if (line !== undefined) say(line)
}

/** Confirms or rolls back the unconfirmed changes of an earlier run, with health checks. Throws Failure. */
export const resolveUnconfirmedChanges = async (_: unknown, context: ApplyContext): Promise<void> =>
  context.record.rolledBack(
    await context.runEngine(unconfirmedChangesTask(context), resolveUnconfirmedEngine),
  )

/** Restarts members with their staged files, one at a time between health checks. Throws Failure. */
export const applyRollingRestart = async (_: unknown, context: ApplyContext): Promise<void> => {
  const { plan, observed, desired } = context
  if (followsUnrecordedEnd(plan, observed, desired.etcd.args)) await recordEndOfStagedSettings(context)
  const result = await context
    .runEngine(rollingRestartTask(context), withDependentUnitChecks(context, rollingRestartEngine))
    .catch((error: unknown) => {
      throw withDowngradeState(error, context)
    })
  context.record.rollout(result)
  if (endsStagedSettings(plan, observed)) await recordEndOfStagedSettings(context)
  if (result.rolled.length === 0) context.say('no member needed a restart')
}

/** Tells later runs that a rollout of settings in parts (`stop-after`) is over. */
const recordEndOfStagedSettings = (context: ApplyContext): Promise<unknown> =>
  Promise.all(context.hosts.map((host) => context.audit(host, SETTINGS_ENDED_ENTRY)))

type StagingItem = StageItems['staging']

/**
 * Puts the files that the restarts need on all hosts at once, and waits for every host even if one fails.
 * Throws Failure.
 */
export const stageFilesForRestarts = async (
  items: readonly StagingItem[],
  context: ApplyContext,
): Promise<void> => {
  await awaitAllThenThrowFirst(
    itemsWithHosts(context, items).map(({ item, host }) =>
      logDuration({ say: context.detail }, host, 'new files staged', () => stageMember(item, context, host)),
    ),
  )
}

/**
 * Stages a member's new layout, or else its release and files, and tests its flags with the new etcd binary.
 * If the member keeps etcd-deploy's layout, also tests a certificate that the change affects. Throws Failure.
 */
const stageMember = async (
  { parts }: StagingItem,
  context: ApplyContext,
  host: HostContext,
): Promise<void> => {
  if (parts.includes('layout')) return stageNewLayout(context, host)
  await ensureDirectories(host.site)
  const release = parts.includes('release') ? await sendRelease(context, host) : undefined
  const caChanges = parts.includes('ca')
  const work = [stageFiles(context, host, parts, release)]
  // Staging need not wait for this test: a failure removes everything that was staged.
  if ((release || caChanges) && !parts.includes('certificate'))
    work.push(installerFor(host.site).testCurrentPair(context, host, { release, caChanges }))
  await awaitAllThenThrowFirst(work)
}

/**
 * Stages the files that a restart swaps in, once etcd has accepted the flags and any new certificate. An
 * adopted member's certificates are staged without a test.
 */
const stageFiles = async (
  context: ApplyContext,
  host: HostContext,
  parts: StagingItem['parts'],
  release: StoredRelease | undefined,
): Promise<void> => {
  const { desired } = context
  const { site } = host
  const { text: unit, config } = host.unit()
  await tryFlags(site, {
    binary: etcdBinary(site.layout, release),
    version: desired.release.version,
    flags: flagsToTry(host.unit()),
  })
  const { caPem } = desired.certificates
  const next: StagedFiles = {
    ...(release ? { release } : {}),
    ...(parts.includes('unit') ? { unit, config } : {}),
    ...(parts.includes('ca') ? { ca: caPem } : {}),
  }
  if (parts.includes('certificate'))
    await installerFor(site).stageWithNewPairs(context, host, next, { release, caPem })
  else await stageNext(site, next)
}

/** Installs the release to get etcdctl and etcdutl, host by host, without a restart. Throws Failure. */
export const installTools = async (
  items: readonly StageItems['tools'][],
  context: ApplyContext,
): Promise<void> => {
  for (const { item, host } of itemsWithHosts(context, items)) {
    await logDuration(context, host, 'release installed', () => installRelease(context, host))
    await context.audit(host, `install release: ${item.reason}`)
  }
}
