import type { Desired, EtcdFlag } from '../../cluster/desired.js'
import type { ProcessFact } from '../../cluster/facts/service.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { isNearQuota } from '../../cluster/sizes.js'
import { clauseWithFix, matchingRules } from '../../etcd/flags/catalogue.js'
import { flagForVariable, formatVariable, processVariables } from '../../etcd/settings/environment.js'
import { redactValue } from '../../etcd/settings/redact.js'
import { usesAutoTls } from '../../etcd/settings/in-force.js'
import { quotaFor } from '../../etcd/settings/quota.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { type Message, ofMember } from '../../message.js'
import { nextStartOf } from '../checks/environment.js'
import { stoppedOtherEtcds, conflictsWithMember, runningOtherEtcds } from '../other-etcds/other-etcds.js'
import { hostOf } from '../state/hosts.js'

/** The facts of a host that risks are read from. */
type HostSettings = Pick<HostObserved, 'member' | 'environment' | 'adopted'> & {
  /** The settings in the config file of a member that is not in `adopted`. */
  readonly config?: readonly EtcdFlag[] | undefined
  readonly process?: Pick<ProcessFact, 'argv'> | undefined
}

/** A warning about the setting `name`, which does not name the member. */
interface Risk {
  readonly name: string
  readonly text: string
}

/**
 * Warns of flags and variables that expose a member or endanger its data, and of `etcd-args` that a new
 * cluster would refuse. The member has these settings already, so they never block a plan. `keepsUnit` is
 * true if no deploy rewrites the member's unit.
 */
export const riskySettings = (desired: Desired, host: HostSettings, keepsUnit = false): readonly Risk[] => [
  ...flagRisks(desired, host).map(({ name, flag, danger, isInEtcdArgs }) => ({
    name,
    text:
      `its etcd runs with ${flag}, which ${danger}; ` +
      (isInEtcdArgs
        ? 'it stays until you remove it from etcd-args, which restarts the members'
        : keepsUnit
          ? 'remove it where it is set, then run the restart operation'
          : 'to remove it, deploy with etcd-args set to your other flags, or to none'),
  })),
  ...variableRisks(desired, host),
]

export const riskWarnings = (desired: Desired, host: HostSettings, keepsUnit = false): readonly Message[] =>
  riskySettings(desired, host, keepsUnit).map(({ text }) => ofMember(host.member, text))

/** Checks whether a flag gives a member its only certificate, so that it could not start without it. */
const isNeededForTls = (host: HostSettings, name: string): boolean =>
  (name === 'auto-tls' || name === 'peer-auto-tls') &&
  usesAutoTls(runningSettings(host)?.knownFlags ?? [], name)

interface FlagRisk {
  readonly name: string
  readonly flag: string
  readonly danger: string
  readonly isInEtcdArgs: boolean
}

const flagRisks = ({ etcd }: Pick<Desired, 'etcd'>, host: HostSettings): readonly FlagRisk[] =>
  (runningSettings(host)?.all ?? []).flatMap(({ name, value, from }) => {
    if (value === undefined || from === 'variable' || isNeededForTls(host, name)) return []
    const dashed = `--${name}`
    const isInEtcdArgs = etcd.args.some((flag) => flag.name === name)
    const danger = describeRisk({ name, value }, isInEtcdArgs)
    return danger === undefined
      ? []
      : [{ name, flag: `${dashed}=${redactValue(dashed, value)}`, danger, isInEtcdArgs }]
  })

const variableRisks = (desired: Desired, host: HostSettings): readonly Risk[] => {
  const next = nextStartOf(desired, host)?.variables ?? []
  const running = (host.environment && processVariables(host.environment)) ?? []
  const all = new Map([...running, ...next].map((variable) => [variable.name, variable]))
  return [...all.values()].flatMap((variable) => {
    const name = flagForVariable(variable.name)
    if (name === undefined || isNeededForTls(host, name)) return []
    const danger = describeRisk({ name, value: variable.value ?? '' })
    const text = `${formatVariable(variable)} (${variable.source}) ${danger}; unset it there, then run the restart operation`
    return danger === undefined ? [] : [{ name, text }]
  })
}

/**
 * Returns a clause on the risk of a setting; undefined if it has none or is empty, which etcd treats as not
 * set. With `isInEtcdArgs`, a flag that a new cluster would refuse is a risk too.
 */
const describeRisk = (flag: EtcdFlag, isInEtcdArgs = false): string | undefined => {
  if (flag.value === '') return undefined
  const rule = matchingRules(flag).find(
    ({ isRisky, verdict }) => isRisky === true || (isInEtcdArgs && verdict === 'refused-if-new'),
  )
  return rule && clauseWithFix(rule)
}

/** Returns a note for each other etcd on the hosts that is left alone, or may have been missed. */
export const otherEtcdNotes = (desired: Desired, observed: Observed): readonly Message[] =>
  desired.members.flatMap((member) => {
    const host = hostOf(observed, member)
    const others = [
      ...runningOtherEtcds(desired, member, host).filter((other) => !conflictsWithMember(other)),
      ...stoppedOtherEtcds(desired, member, host),
    ]
    return [
      ...others.map(({ name }) => `also on this host: ${name}; left alone`),
      ...(host.unsearched ?? []).map(
        (what) => `another etcd may be here, because reading its ${what} took too long`,
      ),
    ].map((note) => ofMember(member.name, note))
  })

/**
 * Returns the members whose database is near their present quota. Even a tiny write may raise the alarm
 * NOSPACE there (server/etcdserver/apply/apply.go, quotaApplierV3).
 */
export const membersNearQuota = (observed: Pick<Observed, 'hosts' | 'cluster'>): readonly string[] =>
  (observed.cluster?.statuses ?? [])
    .filter(({ member, dbSize = 0 }) => isNearQuota(dbSize, quotaOfMember(observed, member)))
    .map(({ member }) => member)

/** Returns a member's quota in bytes: etcd's default if none is known, or Infinity if it is disabled. */
export const quotaOfMember = ({ hosts }: Pick<Observed, 'hosts'>, member: string): number => {
  const host = hosts.find((one) => one.member === member)
  const settings = host?.quotaBytes ? undefined : host && runningSettings(host)
  return settings?.quota ?? quotaFor(host?.quotaBytes)
}
