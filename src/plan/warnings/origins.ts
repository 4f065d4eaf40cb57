/** Finds the inputs whose values make a deploy change something, and says where each was set. */
import { nonDefaultAddresses } from '../../cluster/addresses.js'
import { type Desired, isInputSet, RETAINED_INPUTS, type RetainedInput } from '../../cluster/desired.js'
import { policyAfter } from '../../cluster/layout-policy.js'
import type { Observed } from '../../cluster/observed.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { systemdSettingsIn } from '../../etcd/unit/settings-block.js'
import { sameCaBundle } from '../../pki/trust.js'
import { when } from '../findings.js'
import { planKind } from '../plan-kind.js'
import type { Plan, ReadyPlan, StepPlan } from '../plan.js'
import { membershipDifferences } from '../state/member-list.js'
import { presentMembers } from '../state/present-members.js'
import { fillUnsetInputs } from '../unset-inputs/retained-inputs.js'
import { flagsDroppedFrom } from './dropped-flags.js'

/** The value of each input that a cluster retains when it is left out. */
const VALUE_OF: Readonly<Record<RetainedInput, (desired: Desired) => unknown>> = {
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

/** Returns the inputs that are set to another value than the cluster would otherwise retain. */
const retainedInputsThatDiffer = (desired: Desired, observed: Observed): readonly RetainedInput[] => {
  const withAllUnset: Desired = { ...desired, unsetInputs: RETAINED_INPUTS, migrateLayout: true }
  const retained = fillUnsetInputs(withAllUnset, observed)
  return RETAINED_INPUTS.filter(
    (input) =>
      isInputSet(desired, input) &&
      observed.hosts.every((host) => policyAfter(desired, host).appliedInputs.includes(input)) &&
      JSON.stringify(VALUE_OF[input](desired)) !== JSON.stringify(VALUE_OF[input](retained)),
  )
}

/** Checks whether a member runs without one of `etcd-args`, or with a flag that they no longer have. */
const argsDiffer = (desired: Desired, observed: Observed): boolean =>
  desired.members.some((member) => flagsDroppedFrom(desired, observed, member).length > 0) ||
  observed.hosts.some((host) => {
    const running = runningSettings(host)
    return running !== undefined && desired.etcd.args.some(({ name, value }) => running.value(name) !== value)
  })

const systemdSettingsDiffer = ({ etcd: { systemdSettings } }: Desired, { hosts }: Observed): boolean =>
  systemdSettings !== undefined &&
  hosts.some(
    ({ service: { unit } }) => unit && systemdSettingsIn(unit.text).join() !== systemdSettings.join(),
  )

/** The inputs that configure a new cluster. */
const BOOTSTRAP_INPUTS = [
  'hosts',
  'version',
  'ca-cert',
  'etcd-args',
  'systemd-settings',
  'keep-proxy',
  'cluster-token',
  ...RETAINED_INPUTS,
]

const inputsThatDiffer = (desired: Desired, observed: Observed): readonly string[] => {
  const { cluster, hosts } = observed
  const { caPem } = desired.certificates
  const { version } = desired.release
  const isOtherCa = hosts.some(({ files: { ca } }) => ca && caPem !== '' && !sameCaBundle(ca.text, caPem))
  const isOtherProxy = presentMembers(desired, hosts).some(
    ({ keepProxy }) => keepProxy !== desired.etcd.keepProxy,
  )
  const isOtherListen = presentMembers(desired, hosts).some(({ host, addressOptions }) =>
    desired.members.some(
      (one) =>
        one.name === host.member && nonDefaultAddresses(one).listen?.join() !== addressOptions.listen?.join(),
    ),
  )
  return [
    ...when(
      isOtherListen || (cluster !== undefined && membershipDifferences(desired, cluster).length > 0),
      'hosts',
    ),
    ...when(version !== '' && cluster?.statuses?.some((one) => one.version !== version) === true, 'version'),
    ...when(isOtherCa, 'ca-cert'),
    ...when(
      hosts.some(({ destination }) => destination),
      'layout',
    ),
    ...when(argsDiffer(desired, observed), 'etcd-args'),
    ...when(systemdSettingsDiffer(desired, observed), 'systemd-settings'),
    ...when(isOtherProxy, 'keep-proxy'),
    ...retainedInputsThatDiffer(desired, observed),
  ]
}

/** The location at which each input is set, such as `etcd-clusters.yml:12`. */
export type Origins = Readonly<Partial<Record<string, string>>>

/** Every input applies to a new cluster, so one note lists the sources, without line numbers. */
const bootstrapOriginNotes = (origins: Origins): readonly string[] => {
  const sources = new Set(BOOTSTRAP_INPUTS.flatMap((input) => origins[input]?.replace(/:\d+$/, '') ?? []))
  return when(sources.size > 0, `the settings come from ${[...sources].join(' and ')}`)
}

const originNotes = (plan: ReadyPlan, desired: Desired, observed: Observed, origins: Origins) => {
  if (planKind(plan) === 'bootstrap') return bootstrapOriginNotes(origins)
  return inputsThatDiffer(desired, observed).flatMap((input) => {
    if (origins[input] !== undefined) return `${input} comes from ${origins[input]}`
    return when(input === 'etcd-args', `${input} is not set`)
  })
}

/**
 * Adds notes to a deploy's plan that show where each input that causes a change was set. Without `origins`,
 * the run has only one source of inputs, and the plan stays as it is.
 */
export const withOriginNotes = (
  plan: Plan,
  { asked: desired, observed, origins }: { asked: Desired; observed: Observed; origins: Origins | undefined },
): Plan => {
  if (!origins || plan.kind === 'blocked' || plan.stages.length === 0 || desired.operation !== 'deploy')
    return plan
  const notes = originNotes(plan, desired, observed, origins)
  if (notes.length === 0) return plan
  const withNotes = <S extends StepPlan>(step: S): S => ({
    ...step,
    notes: [...notes, ...(step.notes ?? [])],
  })
  const { steps } = plan
  return {
    ...withNotes(plan),
    ...(steps && { steps: steps.map((step, at) => (at === 0 ? withNotes(step) : step)) }),
  }
}
