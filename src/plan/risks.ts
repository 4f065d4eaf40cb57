import type { Desired, EtcdFlag } from '../cluster/desired.js'
import type { HostObserved, ProcessFact } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import { isNearQuota } from '../cluster/sizes.js'
import { flagOf, shown, processVariables } from '../etcd/environment.js'
import { rulesOn } from '../etcd/flag-catalogue.js'
import { shownValue } from '../etcd/hidden.js'
import { execStart, runningSettings, settingOf } from '../etcd/settings.js'
import { nextStartOf } from './environment.js'
import { hostOf } from './evidence.js'
import { dormantOthers, inTheWay, runningOthers } from './other-etcds.js'

/** A host as far as that is asked for here. */
type Risky = Pick<HostObserved, 'member' | 'environment'> & {
  readonly process?: Pick<ProcessFact, 'argv'> | undefined
}

/**
 * What a member runs with that opens it, or puts its data at risk, and what it would not be given today though `etcd-args` ask for it: warned of
 * and never refused, as it is there already. One sentence each, without its full stop.
 */
export const riskWarnings = (desired: Desired, host: Risky): readonly string[] => [
  ...flagRisks(desired, host).map(
    ({ flag, says, isAsked }) =>
      `${host.member}: its etcd runs with ${flag}, which ${says}; ` +
      (isAsked
        ? 'it stays until you remove it from etcd-args, which restarts the members'
        : 'the next deploy that restarts the member removes the flag'),
  ),
  ...variableRisks(desired, host).map(
    ({ variable, says }) =>
      `${host.member}: ${variable} ${says}; unset it there, then run systemctl daemon-reload, and restart the members one at a time`,
  ),
]

interface FlagRisk {
  readonly flag: string
  readonly says: string
  readonly isAsked: boolean
}

const flagRisks = ({ etcd }: Pick<Desired, 'etcd'>, host: Risky): readonly FlagRisk[] => {
  const settings = runningSettings(host)
  if (settings === undefined) return []
  const given = new Set(execStart.read(settings.argv, '').map(({ name }) => name))
  return [...given].flatMap((dashed) => {
    const name = dashed.slice(2)
    const { value = '', from } = settingOf(name, settings)
    const isAsked = etcd.args.some((flag) => flag.name === name)
    const says = from === 'flag' ? riskOf({ name, value }, isAsked) : undefined
    return says === undefined ? [] : [{ flag: `${dashed}=${shownValue(dashed, value)}`, says, isAsked }]
  })
}

const variableRisks = (desired: Desired, host: Risky): readonly { variable: string; says: string }[] => {
  const next = nextStartOf(desired, host)?.variables ?? []
  const now = (host.environment && processVariables(host.environment)) ?? []
  const all = new Map([...now, ...next].map((variable) => [variable.name, variable]))
  return [...all.values()].flatMap((variable) => {
    const name = flagOf(variable.name)
    const says = name === undefined ? undefined : riskOf({ name, value: variable.value ?? '' })
    return says === undefined ? [] : [{ variable: `${shown(variable)} (${variable.source})`, says }]
  })
}

/** An empty value is none to etcd, of a flag and of a variable alike. `isAsked`: by etcd-args, so that it stays. */
const riskOf = (flag: EtcdFlag, isAsked = false): string | undefined =>
  flag.value === ''
    ? undefined
    : rulesOn(flag).find(({ risk, verdict }) => risk === true || (isAsked && verdict === 'kept'))?.says

/** The etcds that are on the hosts besides the members, and stay as they are: whoever reads the plan may not know of them. */
export const othersNotes = (desired: Desired, observed: Observed): readonly string[] =>
  desired.members.flatMap((member) => {
    const host = hostOf(observed, member)
    return [
      ...runningOthers(desired, member, host).filter((other) => !inTheWay(other)),
      ...dormantOthers(desired, member, host),
    ].map(({ name }) => `${member.name}: also here: ${name}; left alone`)
  })

/** Where none is given (server/storage/quota.go, DefaultQuotaBytes). */
const DEFAULT_QUOTA = 2 * 1024 ** 3

/**
 * Members whose database is near the quota that they run with. Any write may raise the alarm NOSPACE there, also one of a few bytes that is
 * taken back at once: each member judges it when it applies it (server/etcdserver/apply/apply.go, quotaApplierV3).
 */
export const fullDatabases = (observed: Pick<Observed, 'hosts' | 'cluster'>): readonly string[] =>
  (observed.cluster?.statuses ?? [])
    .filter(({ member, dbSize = 0 }) => isNearQuota(dbSize, quotaOfMember(observed, member)))
    .map(({ member }) => member)

/** The quota that a member runs with, bytes. */
export const quotaOfMember = ({ hosts }: Pick<Observed, 'hosts'>, member: string): number => {
  const host = hosts.find((one) => one.member === member)
  const settings = host && runningSettings(host)
  return Number((settings && settingOf('quota-backend-bytes', settings).value) ?? 0) || DEFAULT_QUOTA
}
