/** Tests the snapshot of a restore in a temporary etcd, and builds the `RestoreSource` for the stages. */
import { Readable } from 'node:stream'
import { finished } from 'node:stream/promises'
import type { RestoreSource } from '../../apply/restore-state.js'
import { revisionBump } from '../../cluster/data/restore-record.js'
import type { ChosenSnapshot } from '../../cluster/data/snapshots.js'
import type { Desired } from '../../cluster/desired.js'
import { clientCounter } from '../../cluster/keys/clients.js'
import { lossLines, type StoredKey } from '../../cluster/keys/keys.js'
import { rangesFromSamples } from '../../cluster/keys/ranges.js'
import { authenticationRefusal } from '../../cluster/status/answers.js'
import { atCurrentAddress } from '../../etcd/settings/settings.js'
import { errorClause } from '../../failure.js'
import { sampleKeys } from '../../host/key-sample.js'
import type { Site } from '../../host/site.js'
import { countRestoreLoss, type LossOptions, scanForClients } from '../../observe/compare-keys.js'
import { idIfReachable } from '../../observe/offline-data.js'
import { checkAuthority } from '../../pki/authority.js'
import { issueForRequest, memberCertificateRequest } from '../../pki/issue.js'
import { createCa } from '../../pki/new-ca.js'
import { oldRevision, type RestoreSituation } from '../../plan/restore/old-cluster.js'
import { oldMembersNotInHosts } from '../../plan/restore/outsiders.js'
import { planRestoredHosts, type VerifiedSnapshot } from '../../plan/restore/restore.js'
import { needsRelease } from '../../plan/stages/bootstrap.js'
import { hostOf } from '../../plan/state/hosts.js'
import type { Observation } from '../observation.js'
import type { Run } from '../run.js'
import { type SnapshotServer, withScratchMember } from './scratch.js'
import type { SnapshotSource } from './source.js'

export type RestoreObservation = Observation &
  RestoreSituation & {
    /** A hash of the inputs, before any of them is filled in from the hosts. */
    readonly inputsDigest: string
  }

/** A temporary copy of the snapshot on a host. */
interface SnapshotCopy {
  readonly session: Site
  readonly path: string
}

/**
 * Returns the amount by which the test raises the snapshot's revision. The hash of the keys depends on it, so
 * this predicts the amount for the new data from the snapshot's name, and one test usually serves both.
 */
const predictedBump = (situation: RestoreObservation, snapshot: ChosenSnapshot): string => {
  const old = oldRevision(situation, snapshot) ?? '0'
  return revisionBump({ revision: snapshot.revision || old, oldRevision: old })
}

/**
 * Copies the snapshot to the first host, and opens it in a temporary etcd of the release that will run it.
 * Returns its contents, its clients, how its keys differ from the cluster's, and which of its members outside
 * `hosts` still answer. Throws Failure.
 */
export const testSnapshotBeforeRestore = async (
  situation: RestoreObservation,
  { snapshot, copyToHosts }: SnapshotSource,
  copy: SnapshotCopy,
): Promise<VerifiedSnapshot> => {
  const { run, desired } = situation
  await copyToHosts([copy])
  const firstHost = planRestoredHosts(situation, run.startedAt)[0]!
  const binaries = needsRelease(firstHost)
    ? { machine: firstHost.host.machine, version: desired.release.version }
    : 'installed'
  const bumpRevisionBy = predictedBump(situation, snapshot)
  return withScratchMember(
    run,
    copy.session,
    { path: copy.path, isTemporary: true, binaries, bumpRevisionBy, skipHash: !snapshot.hasHash },
    async (scratch) => {
      const { contents } = scratch
      const probes = oldMembersNotInHosts(situation, contents.members).map(async (row) => ({
        ...row,
        isReachable: (await idIfReachable(copy.session, row)).length > 0,
      }))
      const { login } = copy.session
      const loginResult = login && contents.authState.isOn ? await scratch.tryLogin(login) : undefined
      return {
        snapshot,
        contents,
        loginRefusal: loginResult && authenticationRefusal(loginResult.stderr),
        outsiders: await Promise.all(probes),
        ...(await readClientsAndKeyLoss(situation, await withCheapRanges(scratch, copy))),
      }
    },
  )
}

/** Above this, counting the remaining keys for every page costs etcd more than a sample of the file. */
const MANY_KEYS = 200_000

/** Keeps the time for a scan linear in the number of keys. Without a sample, the scan is only slower. */
const withCheapRanges = async (
  scratch: SnapshotServer,
  { session, path }: SnapshotCopy,
): Promise<SnapshotServer> => {
  const { contents, keys } = scratch
  if (contents.keys <= MANY_KEYS) return scratch
  const sample = await sampleKeys(session, contents.sizeBytes, path).catch(() => [])
  return { ...scratch, keys: { ...keys, cheapRanges: rangesFromSamples([sample]) } }
}

/**
 * Returns which programs use the cluster, inferred from the names of keys, and which keys the restore would
 * lose or change. Never rejects, because a restore can do without both.
 */
const readClientsAndKeyLoss = async (
  situation: RestoreObservation,
  scratch: SnapshotServer,
): Promise<Pick<VerifiedSnapshot, 'clients' | 'loss' | 'lostKeyCount'>> => {
  const counter = clientCounter()
  let incompleteness = {}
  async function* scanOnce(): AsyncGenerator<StoredKey, undefined> {
    try {
      yield* scanForClients(scratch, situation.desired.release.version, counter)
    } catch (error) {
      incompleteness = { incompleteReason: errorClause(error) }
      throw error
    }
  }
  // Reading all keys is the slowest part, so the comparison shares this scan. The rest is read afterwards.
  const savedKeys = scanOnce()
  const compared = await compareKeys(situation, scratch, { savedKeys, onGone: counter.add })
  await finished(Readable.from(savedKeys).resume()).catch(() => undefined)
  return { ...compared, clients: { ...counter.result(), ...incompleteness } }
}

/**
 * Compares the snapshot's keys with those of an old member that is active, if there is one. Returns lines on
 * what the restore changes and the number of keys that it loses, and keeps the counts for the report.
 */
const compareKeys = async (
  { run, desired, observed, sites }: RestoreObservation,
  scratch: SnapshotServer,
  options: LossOptions,
): Promise<Pick<VerifiedSnapshot, 'loss' | 'lostKeyCount'>> => {
  const member = desired.members.find((one) => hostOf(observed, one).service.activeState === 'active')
  if (member === undefined) return { loss: [] }
  const { clientUrl } = atCurrentAddress(member, hostOf(observed, member))
  const site = sites[desired.members.indexOf(member)]!
  const loss = await countRestoreLoss(scratch, site, clientUrl, options)
  if (!loss.ok) return { loss: [`its keys could not be compared with those of the cluster: ${loss.reason}`] }
  const differences = loss.value.prefixes.map((counts) => ({
    prefix: counts.prefix,
    onlyInCluster: counts.gone,
    changed: counts.older,
    onlyInSnapshot: counts.back,
  }))
  run.progress.restored &&= { ...run.progress.restored, differences }
  return { loss: lossLines(loss.value), lostKeyCount: loss.value.gone }
}

/** Returns what the restore's stages need from the tested snapshot. The first of `copies` exists already. */
export const makeRestoreSource = async (
  situation: RestoreObservation,
  { snapshot, contents, copyToHosts, protectFromDeletion }: SnapshotSource & VerifiedSnapshot,
  copies: readonly SnapshotCopy[],
  deleteCopies: () => Promise<void>,
): Promise<RestoreSource> => {
  const { run, desired } = situation
  const { session: site, path } = copies[0]!
  const hosts = planRestoredHosts(situation, run.startedAt)
  return {
    contents,
    testedBump: predictedBump(situation, snapshot),
    protectFromDeletion,
    deleteCopies,
    quota: Math.min(...hosts.map(({ quota }) => quota)),
    trialPems: await createTrialCredentials(run, desired),
    copyToHosts: async () => {
      if (copies.length > 1) await copyToHosts(copies.slice(1))
      return copies.map((copy) => copy.path)
    },
    readBumpedContents: (bumpRevisionBy, binDir) => {
      // The binaries of a member that another tool installed need not be in one directory.
      const binaries = site.discovery && !needsRelease(hosts[0]!) ? 'installed' : { folder: binDir }
      const toOpen = {
        path,
        isTemporary: true,
        bumpRevisionBy,
        binaries,
        skipHash: !snapshot.hasHash,
      } as const
      return withScratchMember(run, site, toOpen, (scratch) => Promise.resolve(scratch.contents))
    },
  }
}

/**
 * Creates a temporary CA, certificate and key for the first start of restored members, which accept no other
 * client. The certificate is for the user root, who may do everything if etcd's authentication is on.
 */
const createTrialCredentials = async (
  run: Run,
  { members, certificates }: Desired,
): Promise<RestoreSource['trialPems']> => {
  const [now, key] = [new Date(), 'ecdsa-p256'] as const
  const ca = await createCa(now, 'etcd-deploy restore', key)
  const { authority } = checkAuthority(ca.certificatePem, ca.privateKeyPem(), now)
  const request = memberCertificateRequest({
    member: members[0]!,
    members,
    certificates: { ...certificates, mode: 'shared', sans: ['127.0.0.1'] },
  })
  const rootRequest = { ...request, key, subject: [['CN', 'root']] } as const
  const pair = await issueForRequest(authority!, rootRequest, { days: 1, now })
  run.maskSecret(pair.privateKeyPem())
  return () => [ca.certificatePem, pair.certificatePem, pair.privateKeyPem()]
}
