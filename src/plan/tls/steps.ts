/*
 * Plans the migration from plain HTTP to TLS for adopted members, which keep the unit and paths (the
 * "layout") of the tool that installed them. It takes up to three ordinary rolling restarts (see `PURPOSES`).
 * No member takes a step before all members have taken the previous one, because a member needs its
 * certificate before another member demands it. The members' present settings show which step is next.
 */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { type Desired, isInputSet } from '../../cluster/desired.js'
import { hasPeerAddress, isPlainUrl, type Member, withScheme } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import type { RunSettings } from '../../cluster/request.js'
import type { TargetState, TlsStep } from '../../cluster/target.js'
import { socketsOf } from '../../etcd/settings/in-force.js'
import { serviceSettings } from '../../etcd/settings/settings.js'
import { lacksTlsStep, servesPlainClients, TLS_STEPS } from '../../etcd/settings/tls.js'
import { ofMember } from '../../message.js'
import { count } from '../../text.js'
import { blockedIfAny } from '../blocked.js'
import { planChange } from '../change/change.js'
import { when, withSubject } from '../findings.js'
import { withNewAddresses } from '../members/new-address.js'
import { clusterSummary, aboutInput, aboutMembers, type Plan } from '../plan.js'
import { membersIn } from '../stage.js'
import { type AdoptedMember, isAdopted } from '../state/adopted.js'
import { managerOf } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { nextStartFlags } from '../state/installation.js'
import { findMovedMembers } from '../state/moved-members.js'
import { fillUnsetInputs } from '../unset-inputs/retained-inputs.js'
import { tlsObstacles } from './obstacles.js'

/** Returns the hosts of the members that stay and have another tool's unit; none unless `tls` is set. */
const hostsToSecure = ({ tls, members }: RunSettings, observed: Observed): readonly AdoptedMember[] =>
  (tls === undefined ? [] : members)
    .map((member) => hostOf(observed, member))
    .filter(isAdopted)
    .filter((host) => managerOf(host) === 'other-tool')

/** Returns the steps that `tls` asks for and some member has not taken yet, in order. */
export const pendingTlsSteps = (desired: RunSettings, observed: Observed): readonly TlsStep[] =>
  TLS_STEPS.filter((step) => step !== 'close' || desired.tls === 'only').filter((step) =>
    hostsToSecure(desired, observed).some((host) => lacksTlsStep(nextStartFlags(host), step)),
  )

export const refusalOfTls = (desired: Desired, observed: Observed, now: Date): Plan | undefined =>
  blockedIfAny('the cluster cannot be moved to TLS', [
    ...hostsToSecure(desired, observed).flatMap((host) =>
      withSubject(
        aboutMembers(host.member),
        tlsObstacles(
          desired.members.find(({ name }) => name === host.member)!,
          host,
          now,
        ),
      ),
    ),
    ...when(
      desired.explicitLayout?.caDir !== undefined && pendingTlsSteps(desired, observed).includes('listen'),
      {
        kind: 'tls-with-ca-dir',
        about: aboutInput('ca-dir'),
        problem: 'selects the TLS files for querying adopted members, but these members have none yet',
        next: 'leave it out',
        advice: { set: { 'ca-dir': '' } },
      },
    ),
  ])

const PURPOSES: Readonly<Record<TlsStep, string>> = {
  listen: 'to have certificates, and to accept clients with TLS',
  peers: 'to use TLS between members',
  close: 'to disable plain HTTP',
}

const effectsOnClients = (desired: TargetState, host: AdoptedMember): readonly string[] => {
  const settings = nextStartFlags(host)
  if (desired.tlsStep === 'peers' || !servesPlainClients(settings)) return []
  if (desired.tlsStep === 'listen')
    return ['its client port serves TLS too; it still serves and advertises plain HTTP']
  const [loopback] = socketsOf(settings, 'listen-client-urls').filter(
    ({ isPlain, address }) => isPlain && isLoopbackAddress(address),
  )
  return [
    'it advertises https, and no longer answers clients that use plain HTTP',
    ...when(
      loopback !== undefined && !isInputSet(desired, 'local-http-listener'),
      `tools on its host need TLS at port ${loopback?.port} of loopback too, unless local-http-listener is true`,
    ),
  ]
}

/** Returns a member with its advertised URLs after a step. Its client port accepts TLS before `close`. */
const memberAfter = (step: TlsStep, member: Member): Member => ({
  ...member,
  ...(step === 'peers' && { peerUrl: withScheme(member.peerUrl, 'https') }),
  ...(step === 'close' && { clientUrl: withScheme(member.clientUrl, 'https') }),
})

/** Plans or refuses one TLS step. Apart from TLS, the cluster must already match `beforeStep`. */
export const planTlsStep = (
  beforeStep: TargetState,
  observed: Observed,
  step: TlsStep,
  now: Date,
): { readonly plan: Plan; readonly desired: TargetState } => {
  const members = beforeStep.members.map((member) => memberAfter(step, member))
  const desired = { ...beforeStep, members, tlsStep: step }
  const moved = findMovedMembers(desired, observed)
  const plan = planChange(desired, withNewAddresses(observed, moved), { now, moved })
  if (plan.kind === 'blocked') return { plan, desired }
  const restarted = membersIn(plan.stages, 'roll')
  const clientEffects = hostsToSecure(desired, observed)
    .filter(({ member }) => restarted.includes(member))
    .flatMap((host) => effectsOnClients(desired, host).map((effect) => ofMember(host.member, effect)))
  const summary = clusterSummary(
    plan.clusterId,
    `restart ${count(restarted.length, 'member')} ${PURPOSES[step]}`,
  )
  return { desired, plan: { ...plan, ...summary, ...(clientEffects.length > 0 && { clientEffects }) } }
}

/**
 * Checks whether members must get TLS in their present layout, which `desired` has, before they migrate to
 * etcd-deploy's. Returns false if that migration would be refused afterwards anyway.
 */
export const needsTlsBeforeLayout = (desired: Desired, observed: Observed): boolean => {
  const { members, tls } = desired
  const { members: listed = [], statuses = [] } = observed.cluster ?? {}
  const matchesMemberList =
    listed.length === members.length &&
    members.every(({ peerUrl }) => listed.some((entry) => hasPeerAddress(entry, peerUrl)))
  const hasOneVersion = new Set(statuses.map(({ version }) => version)).size === 1
  const endsWithOnlyTls = tls === 'only' || !members.some(({ clientUrl }) => isPlainUrl(clientUrl))
  return (
    pendingTlsSteps(desired, observed).length > 0 && matchesMemberList && hasOneVersion && endsWithOnlyTls
  )
}

/**
 * Predicts the run's desired state after a TLS step, which changes because unset inputs are filled in from
 * the hosts. Members get their new URLs. With `layout: own` (a migration to etcd-deploy's unit), the settings
 * that are `inherited` from the other tool's unit are read again instead. Other steps change nothing.
 */
export const inputsAfterTlsStep = (
  runDesired: Desired,
  target: TargetState,
  predicted: Observed,
): Desired => {
  if (target.tlsStep === undefined) return runDesired
  if (!runDesired.migrateLayout) {
    const after = (member: Member) => target.members.find(({ name }) => name === member.name) ?? member
    return { ...runDesired, members: runDesired.members.map(after) }
  }
  const { inherited, ...etcd } = runDesired.etcd
  return { ...runDesired, etcd: fillUnsetInputs({ ...runDesired, etcd }, predicted).etcd }
}

/** Returns a note if `tls: both` is set for a TLS-only cluster, where the user may expect plain HTTP back. */
export const tlsNotes = ({ operation, tls }: Desired, { hosts, cluster }: Observed): readonly string[] =>
  when(
    operation === 'deploy' &&
      tls === 'both' &&
      cluster !== undefined &&
      !hosts.some((host) => {
        const settings = isAdopted(host) ? nextStartFlags(host) : serviceSettings(host)?.knownFlags
        return settings !== undefined && servesPlainClients(settings)
      }),
    'plain HTTP stays off: tls: both keeps it where it is served, and no input brings it back',
  )
