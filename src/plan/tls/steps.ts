/*
 * Plans the migration from plain HTTP to TLS, as up to three ordinary rolling restarts in the other tool's
 * layout. No member takes a step before all members have taken the previous one, because a member needs its
 * certificate before another member demands it. In each observation, the members' settings show which step is
 * next.
 */
import { isLoopbackAddress, standInAddress } from '../../cluster/addresses.js'
import { type Desired, KEPT_INPUTS, isGiven, type TlsStep } from '../../cluster/desired.js'
import { hasPeerAddress, isPlainUrl, type Member, withScheme } from '../../cluster/member.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { socketsOf } from '../../etcd/settings/in-force.js'
import { serviceSettings } from '../../etcd/settings/settings.js'
import { lacksTlsStep, servesPlainClients, TLS_STEPS, urlsInEffect } from '../../etcd/settings/tls.js'
import { count } from '../../text.js'
import { blockedIfAny } from '../blocked.js'
import { planChange } from '../change/change.js'
import { when, withSubject } from '../findings.js'
import { withNewAddresses } from '../members/new-address.js'
import { aboutInput, aboutMembers, type Plan } from '../plan.js'
import { membersIn } from '../stage.js'
import { startFlagsOf } from '../state/added-tls.js'
import { type AdoptedMember, isAdopted } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { findMovedMembers } from '../state/moved-members.js'
import { hasOurUnit } from '../state/old-unit.js'
import { fillUnsetInputs } from '../unset-inputs/kept-inputs.js'
import { tlsObstacles } from './obstacles.js'

/** Returns the hosts of the members that stay and have another tool's unit; none unless `tls` is set. */
const hostsToSecure = ({ tls, members }: Desired, observed: Observed): readonly AdoptedMember[] =>
  (tls === undefined ? [] : members)
    .map((member) => hostOf(observed, member))
    .filter(isAdopted)
    .filter(({ adopted }) => !hasOurUnit(adopted))

/** Returns the steps that `tls` asks for and some member has not taken yet, in order. */
export const openTlsSteps = (desired: Desired, observed: Observed): readonly TlsStep[] =>
  TLS_STEPS.filter((step) => step !== 'close' || desired.tls === 'only').filter((step) =>
    hostsToSecure(desired, observed).some((host) => lacksTlsStep(startFlagsOf(host), step)),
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
    ...when(desired.givenLayout?.caDir !== undefined && openTlsSteps(desired, observed).includes('listen'), {
      kind: 'tls-with-ca-dir',
      about: aboutInput('ca-dir'),
      problem: 'selects the TLS files for querying adopted members, but these members have none yet',
      next: 'leave it out',
      advice: { set: { 'ca-dir': '' } },
    }),
  ])

const PURPOSES: Readonly<Record<TlsStep, string>> = {
  listen: 'to have certificates, and to accept clients with TLS',
  peers: 'to use TLS between members',
  close: 'to disable plain HTTP',
}

const effectsOnClients = (desired: Desired, host: AdoptedMember): readonly string[] => {
  const settings = startFlagsOf(host)
  if (desired.tlsStep === 'peers' || !servesPlainClients(settings)) return []
  if (desired.tlsStep === 'listen')
    return ['its client port serves TLS too; it still serves and advertises plain HTTP']
  const [local] = socketsOf(settings, 'listen-client-urls').filter(
    ({ isPlain, address }) => isPlain && isLoopbackAddress(address),
  )
  return [
    'it advertises https, and no longer answers clients that use plain HTTP',
    ...when(
      local !== undefined && !isGiven(desired, 'local-http-listener'),
      `tools on its host need TLS at port ${local?.port} of loopback too, unless local-http-listener is true`,
    ),
  ]
}

/** Returns a member with the URLs that it has after a step. Its client port has TLS before the last. */
const memberAfter = (step: TlsStep, member: Member): Member => ({
  ...member,
  ...(step === 'peers' && { peerUrl: withScheme(member.peerUrl, 'https') }),
  ...(step === 'close' && { clientUrl: withScheme(member.clientUrl, 'https') }),
})

/** Plans or refuses one step, for a cluster that is as `reached` asks in everything else. */
export const planTlsStep = (
  reached: Desired,
  observed: Observed,
  step: TlsStep,
  now: Date,
): { readonly plan: Plan; readonly desired: Desired } => {
  const members = reached.members.map((member) => memberAfter(step, member))
  const desired = { ...reached, members, tlsStep: step }
  const moved = findMovedMembers(desired, observed)
  const plan = planChange(desired, withNewAddresses(observed, moved), { now, moved })
  if (plan.kind === 'blocked') return { plan, desired }
  const restarted = membersIn(plan.stages, 'roll')
  const clientEffects = hostsToSecure(desired, observed)
    .filter(({ member }) => restarted.includes(member))
    .flatMap((host) => effectsOnClients(desired, host).map((effect) => `${host.member}: ${effect}`))
  const summary = `${clusterNamed(plan.clusterId)}: restart ${count(restarted.length, 'member')} ${PURPOSES[step]}`
  return { desired, plan: { ...plan, summary, ...(clientEffects.length > 0 && { clientEffects }) } }
}

/** Returns a member with the schemes that its settings advertise. */
const withSchemesOf = (member: Member, host: AdoptedMember): Member => {
  const inUse = (url: string, flag: 'advertise-client-urls' | 'initial-advertise-peer-urls'): string =>
    withScheme(url, urlsInEffect(startFlagsOf(host), flag).every(isPlainUrl) ? 'http' : 'https')
  return {
    ...member,
    clientUrl: inUse(member.clientUrl, 'advertise-client-urls'),
    peerUrl: inUse(member.peerUrl, 'initial-advertise-peer-urls'),
  }
}

/**
 * Returns the inputs and the hosts as a run without `layout: own` has them, if the members must get TLS
 * before that layout. Undefined otherwise, and if the layout would be refused afterwards anyway.
 */
export const inPresentLayout = (
  asked: Desired,
  observed: Observed,
): { readonly asked: Desired; readonly observed: Observed } | undefined => {
  const { ownLayout, ...inputs } = asked
  if (!ownLayout || openTlsSteps(asked, observed).length === 0) return undefined
  const hosts = hostsToSecure(asked, observed)
  const { members: listed = [], statuses = [] } = observed.cluster ?? {}
  const members = asked.members.map((member) => {
    const host = hosts.find((one) => one.member === member.name)
    if (host === undefined) return member
    // Other addresses for clients come with the layout. Behind NAT, `listen=` says how to reach the member.
    const { listen, ...asItRuns } = member
    const isBehindNat =
      standInAddress(member) !== undefined &&
      !socketsOf(startFlagsOf(host), 'listen-client-urls').some(({ address }) => address === member.address)
    return withSchemesOf(isBehindNat ? member : asItRuns, host)
  })
  const fitsAfterwards =
    listed.length === members.length &&
    members.every(({ peerUrl }) => listed.some((row) => hasPeerAddress(row, peerUrl))) &&
    new Set(statuses.map(({ version }) => version)).size === 1 &&
    (asked.tls === 'only' || !members.some(({ clientUrl }) => isPlainUrl(clientUrl)))
  if (!fitsAfterwards) return undefined
  const { inherited, ...etcd } = asked.etcd
  const counts = (input: string) => input.startsWith('certificate-') || input === 'local-http-listener'
  return {
    asked: {
      ...inputs,
      members,
      layout: hosts[0]!.adopted.layout,
      layouts: Object.fromEntries(hosts.map(({ member, adopted }) => [member, adopted.layout])),
      leftOut: KEPT_INPUTS.filter((input) => !counts(input) || !isGiven(asked, input)),
      release: { ...asked.release, version: '' },
      etcd: { ...etcd, args: [] },
    },
    observed: { ...observed, hosts: observed.hosts.map(({ destination, ...host }) => host) },
  }
}

/**
 * Returns the inputs as the observation after a step toward TLS will complete them: with the members' new
 * URLs or, for `layout: own`, the new settings that the members inherit. After any other step, the inputs are
 * returned unchanged.
 */
export const inputsAfterTlsStep = (asked: Desired, target: Desired, forecast: Observed): Desired => {
  if (target.tlsStep === undefined) return asked
  if (!asked.ownLayout) {
    const after = (member: Member) => target.members.find(({ name }) => name === member.name) ?? member
    return { ...asked, members: asked.members.map(after) }
  }
  const { inherited, ...etcd } = asked.etcd
  return { ...asked, etcd: fillUnsetInputs({ ...asked, etcd }, forecast).etcd }
}

/** Returns a note if `tls: both` meets a cluster without plain HTTP, where it may be meant as a way back. */
export const tlsNotes = ({ operation, tls }: Desired, { hosts, cluster }: Observed): readonly string[] =>
  when(
    operation === 'deploy' &&
      tls === 'both' &&
      cluster !== undefined &&
      !hosts.some((host) => {
        const settings = isAdopted(host) ? startFlagsOf(host) : serviceSettings(host)?.known
        return settings !== undefined && servesPlainClients(settings)
      }),
    'plain HTTP stays off: tls: both keeps it where it is served, and no input brings it back',
  )
