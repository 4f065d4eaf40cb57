import { X509Certificate } from 'node:crypto'
import { mkdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { type Prove, RENEW_RULES, renewWith } from '../../engine/renew.js'
import { finishEarlier, roll as rollEngine } from '../../engine/roll.js'
import { parseExecStart } from '../../etcd/parse-unit.js'
import { clauseOf, Failure, sentenceOf } from '../../failure.js'
import { correctHost, ensureDirectories, putUnit } from '../../host/files.js'
import { pruneReleases, tryFlags } from '../../host/release.js'
import { stageNext, type NextFiles } from '../../host/roll.js'
import { fetchFile } from '../../host/snapshot.js'
import { accessOf } from '../../observe/cluster.js'
import { membersIn, type Renewal, type StageItems } from '../../plan/stage.js'
import { OpenFailure, type HostSession } from '../../ssh/port.js'
import { httpsStatus, type AsWhom, servedSerial, trustServer } from '../../ssh/tls.js'
import { bytesOf } from '../../time/format.js'
import { progressLines } from '../../time/live.js'
import {
  type CertificatePair,
  type ApplyContext,
  type HostContext,
  hostsOf,
  renewalTask,
  awaitAllThenThrowFirst,
  logDuration,
  settlingTask,
  rollTask,
} from '../context.js'
import { judgeKeptPair, judgeNewPair } from '../judge-pair.js'
import { etcdBinary, sendRelease, installRelease, type StoredRelease } from '../release.js'
import { stillServing } from '../serving.js'
import { statusFrom, type Snapshot, takeSnapshot } from '../snapshot.js'

export interface ProofOverSsh {
  readonly desired: Pick<Desired, 'members' | 'etcd'>
  readonly sessions: readonly HostSession[]
  /** The pair that a member is given by this run; undefined where it keeps its own. */
  readonly pairOf: (member: string) => Promise<CertificatePair> | undefined
  /** PEM of the CA file on the host of a member. */
  readonly caOf: (member: string) => string
  readonly say: (line: string) => void
}

/** Peers answer it on their own port, in 3.4 to 3.7 (etcd server/etcdserver/api/etcdhttp/peer.go). */
const PATH = '/version'

/**
 * Proves the new pair of a member with new connections, which its host and those of the others make: what etcd has open already goes
 * on with the old one. It serves the new serial at both ports; it takes others as its peers, and trusts itself; and the others
 * take it as theirs, from its own address, which etcd looks for in the certificate of a peer (client/pkg/transport/listener_tls.go).
 * Whom it takes, peers alone can show, as a cluster may name those it takes (`peer-cert-allowed-cn`): the key of one that keeps its pair
 * stays on its host, so that from there it is only seen whether the new certificate is trusted.
 */
export const provePair =
  (over: ProofOverSsh): Prove =>
  async (name, { beside, serves }) => {
    const { desired, sessions, pairOf } = over
    const { peerPort, clientPort } = desired.etcd
    const member = memberOf(over, name)
    const pair = await pairOf(name)
    const session = sessions.find((candidate) => candidate.member === name)
    if (!pair || !session) throw new Error(`${name} has no new certificate, or no session`)
    const own = { cert: pair.certificatePem, key: pair.privateKeyPem() }
    const at = (of: Member) => ({ address: of.address, port: peerPort, path: PATH })
    try {
      const wanted = serialOf(pair.certificatePem)
      for (const port of serves ? [peerPort, clientPort] : [peerPort]) {
        const served = await servedSerial(session, member.address, port)
        if (served !== wanted) throw new Error(`port ${port} serves the certificate with serial ${served}`)
      }
      await answers(session, at(member), { ...own, ca: over.caOf(name) }, `${name} itself`)
      for (const other of beside) {
        const from = sessions.find((candidate) => candidate.member === other)
        const given = await pairOf(other)
        if (!from) continue
        const ca = over.caOf(other)
        if (given) {
          const theirs = { cert: given.certificatePem, key: given.privateKeyPem(), ca }
          await answers(from, at(member), theirs, `${other} as its peer`)
        } else await nameTheFailing(trustServer(from, at(member), ca), `${other}, which must trust it,`)
        await answers(session, at(memberOf(over, other)), own, `it as a peer of ${other}`)
      }
    } catch (error) {
      if (!(error instanceof OpenFailure) || error.kind !== 'prohibited') throw error
      over.say(
        `${name}: its SSH server does not allow forwarding, so its new certificate is checked only with etcdctl on its host, not from its peers`,
      )
    }
  }

const memberOf = ({ desired }: ProofOverSsh, name: string): Member => {
  const member = desired.members.find((candidate) => candidate.name === name)
  if (!member) throw new Error(`there is no member ${name}`)
  return member
}

const serialOf = (pem: string): string =>
  new X509Certificate(pem).serialNumber.toLowerCase().replace(/^0+/, '')

const answers = async (
  from: HostSession,
  at: Parameters<typeof httpsStatus>[1],
  as: AsWhom,
  who: string,
): Promise<void> => {
  const status = await nameTheFailing(httpsStatus(from, at, as), who)
  if (status !== 200) throw refused(who, `GET ${at.path} at port ${at.port} answers ${status}`)
}

const refused = (who: string, why: string): Failure =>
  new Failure({ what: `a new connection for ${who} failed`, why })

/** Says for whom a connection was made that failed. */
const nameTheFailing = <T>(made: Promise<T>, who: string): Promise<T> =>
  made.catch((error: unknown) => {
    throw error instanceof OpenFailure && error.kind === 'prohibited' ? error : refused(who, clauseOf(error))
  })

/** Exchanges pairs before anything is restarted. Throws Failure. */
export const certificates = (items: readonly Renewal[], context: ApplyContext): Promise<void> =>
  exchange(items, context, [])

/** Exchanges pairs once the members that the plan restarts are. Throws Failure. */
export const lateCertificates = (items: readonly Renewal[], context: ApplyContext): Promise<void> =>
  exchange(items, context, membersIn(context.plan.stages, 'roll'))

/**
 * Stages the new pairs of all members at once, judged by the etcd there beside the CA that is in force: where one is refused, none is
 * exchanged. Then exchanges them one after the other behind gates. `rolled`: who was restarted by then.
 */
const exchange = async (
  items: readonly Renewal[],
  context: ApplyContext,
  rolled: readonly string[],
): Promise<void> => {
  const { desired, materials, steady, say } = context
  const caOf = caInForce(context, rolled)
  const giving = hostsOf(context, items).map(({ host }) => host)
  const stageOne = async (host: HostContext): Promise<void> => {
    const pair = await materials.certificateFor(host.member)
    await judgeNewPair(context, host, pair, { caPem: caOf(host.member.name) })
    await stageNext(host.session, desired.layout, { pair })
  }
  await awaitAllThenThrowFirst(
    giving.map((host) => logDuration(context, host, 'new certificate staged', () => stageOne(host))),
  )
  const prove = provePair({
    desired,
    sessions: steady,
    caOf,
    say,
    pairOf: (name) => {
      const host = giving.find(({ member }) => member.name === name)
      return host && materials.certificateFor(host.member)
    },
  })
  const result = await context.conduct(renewalTask(context, items), renewWith(prove), RENEW_RULES)
  say(`renewed: ${result.rolled.join(', ')}`)
}

/** PEM of the CA in force on a member's host: what was found there, unless it was rolled since, which brings the one that is asked. */
export const caInForce =
  (
    {
      desired: { certificates },
      observed: { hosts },
    }: {
      readonly desired: Pick<ApplyContext['desired'], 'certificates'>
      readonly observed: Pick<ApplyContext['observed'], 'hosts'>
    },
    rolled: readonly string[],
  ) =>
  (name: string): string =>
    (rolled.includes(name) ? undefined : hosts.find(({ member }) => member === name)?.files.ca?.text) ??
    certificates.caPem

/** Puts right what takes no restart, one host after the other, each of which has to serve as before. Throws Failure. */
export const correct = async (
  items: readonly StageItems['correct'][],
  context: ApplyContext,
): Promise<void> => {
  const { layout } = context.desired
  for (const { item, host } of hostsOf(context, items)) {
    const { session, unit } = host
    const work = async (): Promise<void> => {
      await ensureDirectories(session, layout)
      if (item.unit === true) await putUnit(session, layout, unit().settled)
      await correctHost(session, layout)
    }
    await logDuration(context, host, 'correct host: done', () => stillServing(context, host, work))
    await context.audit(host, `correct host: ${item.reason}`)
  }
}

/** Deletes releases from the stores of all hosts at once. That this cannot be done is no reason for a run to fail. */
export const prune = async (
  items: readonly StageItems['prune'][],
  { desired, steady, say, signal }: ApplyContext,
): Promise<void> => {
  if (signal.aborted) return
  const outcomes = await Promise.all(
    steady.map(async (session) => {
      const { member } = session
      const keep = items.find((item) => item.member === member)?.keep
      if (keep === undefined) return undefined
      try {
        const deleted = await pruneReleases(session, desired.layout.binDir, keep)
        return deleted.length > 0 ? `${member}: deleted older releases: ${deleted.join(', ')}` : undefined
      } catch (error) {
        return `${member}: ${sentenceOf(error)}`
      }
    }),
  )
  for (const line of outcomes) if (line !== undefined) say(line)
}

/** Confirms or reverts what an earlier run left unconfirmed, behind the gates of a roll. Throws Failure. */
export const revertLeftovers = async (_: unknown, context: ApplyContext): Promise<void> =>
  context.keep.putBack(await context.conduct(settlingTask(context), finishEarlier))

/** Restarts members on what was staged, one at a time behind gates. Throws Failure. */
export const roll = async (_: unknown, context: ApplyContext): Promise<void> => {
  const result = await context.conduct(rollTask(context), rollEngine)
  context.keep.rolled(result)
  const { rolled } = result
  context.say(rolled.length > 0 ? `rolled: ${rolled.join(', ')}` : 'no member needed a restart')
}

/** Takes a snapshot on the host of a member, and copies it to the runner where that is wished. Throws Failure. */
export const snapshot = async (
  items: readonly StageItems['snapshot'][],
  context: ApplyContext,
): Promise<void> => {
  for (const { host } of hostsOf(context, items)) {
    const taken = await take(context, host)
    context.keep.snapshot(taken)
    const copy = await copyOf(context, host, taken)
    if (copy !== undefined) context.keep.snapshot({ ...taken, copy })
  }
}

const take = async (context: ApplyContext, { member, place, session }: HostContext): Promise<Snapshot> => {
  const { desired, say, live } = context
  const access = accessOf(desired, place.clientUrl)
  const answer = await statusFrom(session, access)
  if (!answer.ok) {
    throw new Failure({
      what: 'cannot take a snapshot',
      where: member.name,
      why: answer.reason,
      state: 'no member was touched',
      next: 'look at that member, then run again',
      member: member.name,
    })
  }
  const steady = context.steady.find((candidate) => candidate.member === member.name) ?? session
  const source = { session, steady, access, layout: desired.layout, status: answer.value }
  live.set(
    `taking a snapshot of ${member.name}, whose database has ${bytesOf(answer.value.dbSize, undefined)}`,
    KEY,
  )
  const taken = await takeSnapshot(source, desired.snapshot, context.startedAt)
  live.clear(KEY)
  context.notice(
    `snapshot of ${taken.member}: ${taken.path}, revision ${taken.revision}, ${taken.size} bytes`,
  )
  if (taken.proven !== undefined) {
    say(`the test restore had the same data as ${taken.member} at revision ${taken.proven}`)
  }
  for (const path of taken.deleted)
    say(`${taken.member}: deleted ${path}, because snapshot-keep is ${desired.snapshot.keep}`)
  return taken
}

const KEY = 'snapshot'

/** Path of the copy on the runner; undefined where none is wished. */
const copyOf = async (
  { desired: { snapshot: policy }, say, live, seal }: ApplyContext,
  { session }: HostContext,
  { path, sha256, size }: Snapshot,
): Promise<string | undefined> => {
  if (policy.download === '') return undefined
  await mkdir(policy.download, { recursive: true })
  const sealed = policy.encryptTo.length > 0
  const to = join(policy.download, `${basename(path)}${sealed ? '.age' : ''}`)
  const line = progressLines(basename(to), say)
  const onProgress = (bytes: number): void => {
    live.set(`copying ${basename(to)}: ${bytesOf(bytes, size)}`, KEY)
    line(bytes, size)
  }
  await fetchFile(session, { path, to, sha256, size, onProgress, seal: sealed ? seal : undefined })
  live.clear(KEY)
  say(`copied to ${to}${sealed ? ', encrypted' : ''}`)
  return to
}

type Staged = StageItems['staging']

/** Stages all members at once that are to be restarted, and waits for all of them also where one fails. Throws Failure. */
export const staging = (items: readonly Staged[], context: ApplyContext): Promise<void> =>
  awaitAllThenThrowFirst(
    hostsOf(context, items).map(({ item, host }) =>
      logDuration(context, host, 'stage: done', () => stageMember(item, context, host)),
    ),
  )

/** Prepares the restart of one member, and has the etcd that will run judge its flags and certificate. */
const stageMember = async ({ parts }: Staged, context: ApplyContext, host: HostContext): Promise<void> => {
  await ensureDirectories(host.session, context.desired.layout)
  const release = parts.includes('release') ? await sendRelease(context, host) : undefined
  const caChanges = parts.includes('ca')
  const work = [stageFiles(context, host, parts, release)]
  // The files need not wait for this verdict: a failure removes everything that was staged.
  if ((release || caChanges) && !parts.includes('certificate'))
    work.push(judgeKeptPair(context, host, { release, caChanges }))
  await awaitAllThenThrowFirst(work)
}

/** Stages the files that a restart swaps in, once etcd has accepted the flags and any new certificate. */
const stageFiles = async (
  context: ApplyContext,
  host: HostContext,
  parts: Staged['parts'],
  release: StoredRelease | undefined,
): Promise<void> => {
  const { desired, materials } = context
  const { member, session } = host
  await tryFlags(session, {
    binary: etcdBinary(desired.layout, release),
    version: desired.release.version,
    flags: (parseExecStart(host.unit().settled) ?? []).slice(1),
  })
  const pair = parts.includes('certificate') ? await materials.certificateFor(member) : undefined
  if (pair) await judgeNewPair(context, host, pair, { release, caPem: desired.certificates.caPem })
  const next: NextFiles = {
    ...(release ? { release } : {}),
    ...(parts.includes('unit') ? { unit: host.unit().settled } : {}),
    ...(parts.includes('ca') ? { ca: desired.certificates.caPem } : {}),
    ...(pair ? { pair } : {}),
  }
  await stageNext(session, desired.layout, next)
}

/** Puts the release in place for its tools, one host after the other; what runs goes on. Throws Failure. */
export const tools = async (items: readonly StageItems['tools'][], context: ApplyContext): Promise<void> => {
  for (const { item, host } of hostsOf(context, items)) {
    await logDuration(context, host, 'install release: done', () => installRelease(context, host))
    await context.audit(host, `install release: ${item.reason}`)
  }
}
