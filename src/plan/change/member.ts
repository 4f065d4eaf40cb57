import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { MendsLinks } from '../../cluster/verdict.js'
import { presentPlace } from '../../etcd/settings.js'
import { requestFor } from '../../pki/issue.js'
import { isTrustedBy } from '../../pki/trust.js'
import { differencesOf } from '../differences.js'
import { environmentFindings } from '../environment.js'
import { hostOf } from '../evidence.js'
import { servedVersion } from '../left-out.js'
import type { Moved } from '../members/moved.js'
import type { Aspect, Difference, Takes } from '../plan.js'
import type { HostFinding } from '../space.js'
import type { Restarted } from '../stage.js'
import { unitAsMeant } from '../unit-differs.js'
import { anotherLifeFindings, identityFindings } from './identity.js'
import { isCutOff, uncoveredOf, linksMendedBy, proxyReasons } from './links.js'
import type { Trust } from './trust.js'

/** Everything that is not as asked for on one member, sorted by what it takes to change it. */
export interface MemberChange {
  readonly member: Member
  readonly host: HostObserved
  /** Its service is not active, or it does not answer. */
  readonly down: boolean
  /** Its pair is refused by all (see cut-off.ts), and is to be exchanged; then it is down for that, and comes back by itself. */
  readonly cutOff: boolean
  readonly leads: boolean
  /** Which missing links its restart is to mend; undefined: none. */
  readonly mendsLinks: MendsLinks | undefined
  /** X.Y.Z that it runs; empty where it cannot be told. */
  readonly version: string
  /** Takes a restart; with reasons. */
  readonly parts: ReadonlyMap<Restarted, readonly string[]>
  /** Take no restart; reasons. */
  readonly correct: readonly string[]
  readonly tools: readonly string[]
  readonly renew: readonly string[]
  /** Cannot be done by a roll. */
  readonly findings: readonly HostFinding[]
  /** The text that its unit is to have. */
  readonly unit: string
  /** It is not the one that it has. */
  readonly rewritten: boolean
  readonly notes: readonly string[]
  /** What its next restart would fail at, though this run does not restart it. */
  readonly warnings: readonly string[]
}

export interface ChangeContext {
  readonly trust: Trust
  readonly now: Date
  /** Members whose restart also brings them to another address or peer port; absent: none. */
  readonly moved?: readonly Moved[]
}

/** Sorts what `desired` asks for of one member and is not so. */
export const memberChange = (
  desired: Desired,
  observed: Observed,
  member: Member,
  { trust, now, moved = [] }: ChangeContext,
): MemberChange => {
  const host = hostOf(observed, member)
  const moves = moved.filter((of) => of.member.name === member.name)
  const statuses = observed.cluster?.statuses
  const status = statuses?.find((candidate) => candidate.member === member.name)
  const active = host.service.activeState === 'active'
  const unit = unitAsMeant(desired, member, host, observed.cluster)
  const differences = differencesOf(desired, member, host, {
    life: 'cluster',
    unit,
    now,
    served: status?.version,
  })
  const reasonsOf = (...aspects: readonly Aspect[]): readonly string[] =>
    detailsOf(differences, 'restart', aspects)
  const hotReasonsOf = (...aspects: readonly Aspect[]): readonly string[] =>
    detailsOf(differences, 'nothing', aspects)
  const reasons = hotReasonsOf('certificate')
  const isRefused =
    reasons.length > 0 && (isCutOff(host, observed.hosts, now) || isCoveredAgain(desired, member, host))
  const leaf = leafReasons(desired, host, reasons, { trust, isRefused })
  const cutOff = leaf.renew.length > 0 && isRefused
  // One that waits for its peers does not need to be started anew once they take it again.
  const waits = cutOff && host.process !== undefined
  // While there is no quorum, one that does not run is started with the new pair: nothing can be done without it. One that moves gets it with its new address.
  const ended = cutOff && host.process === undefined && observed.cluster === undefined && moves.length === 0
  const place = presentPlace(member, host)
  // Where it is now nobody could prove a certificate for where it is to be, and the old place may miss in it: both change with one restart.
  const hot = (active && place === member) || waits || ended
  const links = proxyReasons(desired, observed, member)
  const parts = new Map<Restarted, readonly string[]>(
    (
      [
        ['address', moves.flatMap(movedReason)],
        ['release', reasonsOf('release')],
        ['unit', reasonsOf('unit')],
        ['ca', reasonsOf('ca')],
        // It cannot be proven on the wire where nothing runs, so it is proven by the start.
        ['certificate', hot ? [] : leaf.renew],
        ['process', !active && hot ? [] : [...reasonsOf('process', 'flags'), ...links]],
      ] as const
    ).filter(([, reasons]) => reasons.length > 0),
  )
  const inherited = environmentFindings(desired, member, host)
  const restarts = parts.size > 0
  return {
    member,
    host,
    down: !active || observed.cluster === undefined || (statuses !== undefined && status === undefined),
    cutOff: cutOff && hot,
    leads: status?.isLeader ?? false,
    mendsLinks: restarts ? linksMendedBy(desired, observed, member) : undefined,
    version: servedVersion(host, observed.cluster),
    parts,
    correct: hotReasonsOf('modes', 'directories', 'boot', 'unit'),
    tools: hotReasonsOf('tools'),
    renew: hot ? leaf.renew : [],
    findings: [
      ...identityFindings(desired, member, host, observed.cluster !== undefined || moves.length > 0),
      ...anotherLifeFindings(desired, member, host, observed.cluster),
      ...leaf.findings,
      ...(restarts && inherited.length > 0 ? inherited : dropInFindings(host, reasonsOf('flags'))),
    ],
    unit,
    rewritten: differences.some(({ aspect }) => aspect === 'unit'),
    warnings: restarts
      ? []
      : inherited.map(
          ({ problem, next }) =>
            `${member.name} would not come back from its next restart: ${problem}; ${next}`,
        ),
    notes: [...leaf.notes, ...dropInNotes(host)].map((note) => `${member.name}: ${note}`),
  }
}

const movedReason = ({ member: { peerUrl }, row: { peerUrls } }: Moved): readonly string[] =>
  peerUrls.includes(peerUrl) ? [] : [`listed at ${peerUrls.join(', ') || 'no URL'}, expected ${peerUrl}`]

/** Others reject its connections for the address that they come from, and take them with the certificate that it is to get. */
const isCoveredAgain = ({ members, certificates }: Desired, member: Member, host: HostObserved): boolean => {
  const uncovered = uncoveredOf(host)
  const { ips } = requestFor({ member, members, certificates }).sans
  return uncovered.length > 0 && uncovered.every((address) => ips.includes(address))
}

const detailsOf = (
  differences: readonly Difference[],
  takes: Takes,
  aspects: readonly Aspect[],
): readonly string[] =>
  differences.flatMap((of) => (of.takes === takes && aspects.includes(of.aspect) ? [of.detail] : []))

/** A drop-in is nothing that we write or delete, and as long as it is there a restart brings the same flags again. */
const dropInFindings = (
  { service: { dropIns = [], needsReload } }: HostObserved,
  flags: readonly string[],
): readonly HostFinding[] =>
  dropIns.length === 0 || needsReload
    ? []
    : flags.map((detail) => ({
        kind: 'drop-in-sets-flags',
        problem: `${detail}, which a restart would not change: ${dropIns.join(', ')} may set them`,
        next: 'move what is set there to etcd-args, delete the file and run systemctl daemon-reload',
      }))

const dropInNotes = ({ service: { dropIns = [] } }: HostObserved): readonly string[] =>
  dropIns.length === 0 ? [] : [`${dropIns.join(', ')} changes its unit, and stays as it is`]

interface LeafReasons {
  readonly renew: readonly string[]
  readonly notes: readonly string[]
  readonly findings: readonly HostFinding[]
}

/**
 * A certificate of a CA that is not trusted everywhere yet would be refused: the one in place has to last until then. So it does while a
 * new CA waits for the clients, as only that one signs; a pair that nobody takes has nothing to wait for.
 */
const leafReasons = (
  { certificates }: Desired,
  { files: { serverCertificate: certificate } }: HostObserved,
  reasons: readonly string[],
  { trust: { mayRenew }, isRefused }: { readonly trust: Trust; readonly isRefused: boolean },
): LeafReasons => {
  if (reasons.length === 0) return { renew: [], notes: [], findings: [] }
  const waits = certificates.caChange?.step === 'trust' && !isRefused
  if (mayRenew && !waits) return { renew: reasons, notes: [], findings: [] }
  const lasts = !isRefused && isTrustedBy(certificate?.text ?? '', certificates.caPem)
  const until = waits
    ? 'until members get certificates from the new CA'
    : 'in this run, and is renewed by the next'
  return lasts
    ? { renew: [], notes: [`its certificate stays ${until}: ${reasons.join('; ')}`], findings: [] }
    : {
        renew: [],
        notes: [],
        findings: [
          {
            kind: 'issuer-not-trusted',
            problem: `${reasons.join('; ')}, and not every member trusts the CA that would sign a new certificate`,
            next: 'set ca-cert and ca-key to a CA that all members trust',
          },
        ],
      }
}
