/*
 * Go's TLS rejects certificates that OpenSSL accepts, and its rules differ between releases. So each
 * certificate is tested with the etcd binary that will use it, in a temporary etcd on the host
 * (host/check-key-pair.ts). If that test cannot run, the run continues: a restart or renewal that fails is
 * still rolled back.
 */
import { whyKeyPairRejected } from '../etcd/exit-reason.js'
import { Failure } from '../failure.js'
import { tryKeyAndCertificate, type PairToCheck } from '../host/check-key-pair.js'
import { describeHost } from '../host/run-script.js'
import type { Site } from '../host/site.js'
import { membersIn } from '../plan/stage.js'
import { formatDuration } from '../time/format.js'
import type { ApplyContext, CertificatePair, HostContext } from './context.js'
import { etcdBinary, type StoredRelease } from './release.js'

/** The release and the CA file that a certificate must work with. */
interface TlsSetup {
  /** Absent: the release in `bin-dir`. */
  readonly release?: StoredRelease | undefined
  readonly caPem: string
}

/**
 * Tests a new key and certificate in a temporary etcd on the host before they are installed. Throws Failure
 * with the TLS error if etcd rejects them, and only logs if they could not be tested.
 */
export const requireEtcdAcceptsNewPair = async (
  context: ApplyContext,
  host: HostContext,
  pair: CertificatePair,
  setup: TlsSetup,
): Promise<void> => {
  const { say } = context
  const { member, site } = host
  const result = await tryPair(site, pair, setup)
  if (result.kind === 'accepted')
    return context.debug(`${member.name}: etcd accepts its new certificate, checked in ${result.took}`)
  if (result.kind === 'untried')
    return say(`${member.name}: could not check whether etcd accepts its new certificate: ${result.why}`)
  throw new Failure({
    what: 'etcd rejects its new certificate',
    where: describeHost(site),
    why: result.why,
    next: adviceOnNewPair(result.why),
  })
}

const adviceOnNewPair = (why: string): string => {
  if (why.includes('not authorized to sign for this name') || why.includes('constraint'))
    return 'remove the names that the CA may not sign for from certificate-sans and hosts, or use another CA'
  if (why.includes('not yet valid')) return CLOCK_ADVICE
  return "use a CA whose certificates Go's TLS library accepts"
}

const CLOCK_ADVICE = 'synchronise the clocks of that host and this machine (NTP)'

/**
 * Tests a member's current key and certificate in a temporary etcd on the host, with the release and CA file
 * that it will have after its restart. The key stays on the host. Throws Failure if they work now and would
 * not work after the restart.
 */
export const requireEtcdAcceptsCurrentPair = async (
  context: ApplyContext,
  host: HostContext,
  { release, caChanges }: Pick<TlsSetup, 'release'> & { readonly caChanges: boolean },
): Promise<void> => {
  const { desired, observed, plan, fileProvider, say } = context
  const { member, site } = host
  const files = observed.hosts.find((seen) => seen.member === member.name)?.files
  // An earlier stage may have replaced the certificate that was observed.
  const certificatePem = membersIn(plan.stages, 'certificates').includes(member.name)
    ? (await fileProvider.certificateFor(member)).certificatePem
    : files?.serverCertificate?.text
  if (certificatePem === undefined) return

  const { caPem } = desired.certificates
  const etcd = `etcd ${desired.release.version}${caChanges ? ' with the new ca-cert' : ''}`
  const after = await tryPair(site, { certificatePem }, { release, caPem })
  if (after.kind === 'accepted')
    return context.debug(
      `${member.name}: ${etcd} accepts the member's current certificate, checked in ${after.took}`,
    )
  if (after.kind === 'rejected') {
    // The temporary etcd also rejects pairs that a real one can use, such as one without 127.0.0.1. The
    // change is to blame only if the same test passes without it.
    const before = await tryPair(site, { certificatePem }, { caPem: files?.ca?.text ?? caPem })
    if (before.kind === 'accepted') {
      throw new Failure({
        what: `${etcd} rejects the member's current certificate`,
        where: describeHost(site),
        why: after.why,
        state: 'no member was restarted for this change',
        next: after.why.includes('not yet valid') ? CLOCK_ADVICE : CURRENT_PAIR_ADVICE,
      })
    }
  }
  say(
    `${member.name}: could not check whether ${etcd} accepts the member's current certificate: ${after.why}`,
  )
}

const CURRENT_PAIR_ADVICE =
  'if the problem is in the CA, correct ca-cert; otherwise reissue the certificates first: deploy with the current version and ca-cert and another certificate-key'

type PairTestResult =
  | { readonly kind: 'accepted'; readonly took: string }
  | { readonly kind: 'rejected' | 'untried'; readonly why: string }

/**
 * Tries a certificate in a temporary etcd on the host, as server and as client, with the given key or else
 * the member's own. Only a TLS error counts as a rejection.
 */
const tryPair = async (
  site: Site,
  pair: Pick<PairToCheck, 'certificatePem' | 'privateKeyPem'>,
  { release, caPem }: TlsSetup,
): Promise<PairTestResult> => {
  const start = performance.now()
  const result = await tryKeyAndCertificate(site, { etcd: etcdBinary(site.layout, release), caPem, ...pair })
  if (result.kind === 'accepted') return { kind: 'accepted', took: formatDuration(performance.now() - start) }
  if (result.kind === 'untried') return result
  const why = whyKeyPairRejected(result.output)
  return why === ''
    ? { kind: 'untried', why: 'the temporary etcd did not answer' }
    : { kind: 'rejected', why }
}
