/** Finds the inputs whose values make a deploy change something, and says where each was set. */
import { nonDefaultAddresses } from '../../cluster/addresses.js'
import { type Desired, isGiven, KEPT_INPUTS, type KeptInput } from '../../cluster/desired.js'
import { keepsOtherLayout } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { sameCaBundle } from '../../pki/trust.js'
import { when } from '../findings.js'
import { planKind } from '../plan-kind.js'
import type { Plan, ReadyPlan, StepPlan } from '../plan.js'
import { membershipDifferences } from '../state/member-list.js'
import { presentMembers } from '../state/present-members.js'
import { fillUnsetInputs } from '../unset-inputs/kept-inputs.js'
import { flagsDroppedFrom } from './dropped-flags.js'

/** The value of each input that a cluster keeps when it is left out. */
const VALUE_OF: Readonly<Record<KeptInput, (desired: Desired) => unknown>> = {
  'bin-dir': ({ layout }) => layout.binDir,
  'ca-dir': ({ layout }) => layout.caDir,
  'data-dir': ({ layout }) => layout.dataDir,
  'wal-dir': ({ layout }) => layout.walDir,
  'service-name': ({ layout }) => layout.serviceName,
  'service-user': ({ layout }) => layout.serviceUser,
  'client-port': ({ etcd }) => etcd.clientPort,
  'peer-port': ({ etcd }) => etcd.peerPort,
  hardening: ({ etcd }) => etcd.hardening,
  'local-http-listener': ({ etcd }) => etcd.localHttpListener,
  'metrics-urls': ({ etcd }) => etcd.metricsUrls ?? [],
  'certificate-mode': ({ certificates }) => certificates.mode,
  'certificate-subject': ({ certificates }) => certificates.subject,
  'certificate-sans': ({ certificates }) => certificates.sans.toSorted(),
  'certificate-key': ({ certificates }) => certificates.key,
}

/** Another tool's member takes these through our drop-in, and keeps its places. */
const SET_BY_DROP_IN: readonly string[] = ['local-http-listener', 'metrics-urls'] satisfies KeptInput[]

/** Returns the kept inputs that are set to something else than the cluster would keep without them. */
const keptInputsThatDiffer = (asked: Desired, observed: Observed): readonly KeptInput[] => {
  const kept = fillUnsetInputs({ ...asked, leftOut: KEPT_INPUTS, ownLayout: true }, observed)
  const isTheirs = observed.hosts.some((host) => keepsOtherLayout(asked, host))
  return KEPT_INPUTS.filter(
    (input) =>
      isGiven(asked, input) &&
      (!isTheirs || SET_BY_DROP_IN.includes(input)) &&
      JSON.stringify(VALUE_OF[input](asked)) !== JSON.stringify(VALUE_OF[input](kept)),
  )
}

/** Checks whether a member runs without one of `etcd-args`, or with a flag that they no longer have. */
const argsDiffer = (asked: Desired, observed: Observed): boolean =>
  asked.members.some((member) => flagsDroppedFrom(asked, observed, member).length > 0) ||
  observed.hosts.some((host) => {
    const running = runningSettings(host)
    return running !== undefined && asked.etcd.args.some(({ name, value }) => running.value(name) !== value)
  })

/** The inputs that shape a new cluster. */
const SHAPING = ['hosts', 'version', 'ca-cert', 'etcd-args', 'keep-proxy', 'cluster-token', ...KEPT_INPUTS]

const inputsThatDiffer = (asked: Desired, observed: Observed): readonly string[] => {
  const { cluster, hosts } = observed
  const { caPem } = asked.certificates
  const { version } = asked.release
  const isOtherCa = hosts.some(({ files: { ca } }) => ca && caPem !== '' && !sameCaBundle(ca.text, caPem))
  const isOtherProxy = presentMembers(asked, hosts).some(
    ({ keepProxy }) => keepProxy !== asked.etcd.keepProxy,
  )
  const isOtherListen = presentMembers(asked, hosts).some(({ host, words }) =>
    asked.members.some(
      (one) => one.name === host.member && nonDefaultAddresses(one).listen?.join() !== words.listen?.join(),
    ),
  )
  return [
    ...when(
      isOtherListen || (cluster !== undefined && membershipDifferences(asked, cluster).length > 0),
      'hosts',
    ),
    ...when(version !== '' && cluster?.statuses?.some((one) => one.version !== version) === true, 'version'),
    ...when(isOtherCa, 'ca-cert'),
    ...when(asked.ownLayout === true && hosts.some(({ adopted }) => adopted), 'layout'),
    ...when(argsDiffer(asked, observed), 'etcd-args'),
    ...when(isOtherProxy, 'keep-proxy'),
    ...keptInputsThatDiffer(asked, observed),
  ]
}

/** The place of each input that is set, such as `etcd-clusters.yml:12`. */
export type Origins = Readonly<Partial<Record<string, string>>>

/** Every input applies to a new cluster, so one note lists the sources, without line numbers. */
const bootstrapOriginNotes = (origins: Origins): readonly string[] => {
  const sources = new Set(SHAPING.flatMap((input) => origins[input]?.replace(/:\d+$/, '') ?? []))
  return when(sources.size > 0, `the settings come from ${[...sources].join(' and ')}`)
}

const originNotes = (plan: ReadyPlan, asked: Desired, observed: Observed, origins: Origins) => {
  if (planKind(plan) === 'bootstrap') return bootstrapOriginNotes(origins)
  return inputsThatDiffer(asked, observed).flatMap((input) => {
    if (origins[input] !== undefined) return `${input} comes from ${origins[input]}`
    return when(input === 'etcd-args', `${input} is not set`)
  })
}

/**
 * Adds notes to the plan of a deploy that say where each value that changes something was set. Without
 * `origins` the run has only one place for its inputs, and the plan stays as it is.
 */
export const withOrigins = (
  plan: Plan,
  { asked, observed, origins }: { asked: Desired; observed: Observed; origins: Origins | undefined },
): Plan => {
  if (!origins || plan.kind === 'blocked' || plan.stages.length === 0 || asked.operation !== 'deploy')
    return plan
  const notes = originNotes(plan, asked, observed, origins)
  if (notes.length === 0) return plan
  const noted = <S extends StepPlan>(step: S): S => ({ ...step, notes: [...notes, ...(step.notes ?? [])] })
  const { steps } = plan
  return { ...noted(plan), ...(steps && { steps: steps.map((step, at) => (at === 0 ? noted(step) : step)) }) }
}
