/*
 * Checks the settings that people have edited since a member started. A restart applies them, and no run can
 * roll them back. An edit that keeps etcd from starting only takes one member down, and stops the run. So an
 * edit is refused only if it would do lasting damage, or is certain to fail.
 */
import { type Desired, desiredFor } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { BootFacts } from '../../cluster/roll/restarts.js'
import { isNearQuota } from '../../cluster/sizes.js'
import { isGoFalse } from '../../etcd/flags/catalogue.js'
import { whyFlagUnknown } from '../../etcd/flags/check-flag.js'
import { nextStartVariables, variableForFlag } from '../../etcd/settings/environment.js'
import { QUOTA_FLAG, quotaFor } from '../../etcd/settings/quota.js'
import { parseFlags, isAtAddressesOf, isPositional } from '../../etcd/settings/settings.js'
import { parseExecStart } from '../../etcd/unit/parse-unit.js'
import { rejectedSettings } from '../../etcd/validation/validate.js'
import { type Edit, editedVariables, pendingEditsOfAdopted } from '../differences/pending-edits.js'
import { changesBetween, relevantFlags } from '../differences/unit.js'
import type { HostFinding } from '../findings.js'
import { isAdopted } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { installationOn } from '../state/installation.js'
import { nextStartOf } from './environment.js'

/** Returns the manual edits that a member's next start applies. An unconfirmed change of ours is not one. */
export const pendingEdits = (desired: Desired, observed: Observed, member: Member): readonly Edit[] => {
  const host = hostOf(observed, member)
  if (host.process === undefined || host.unconfirmed) return []
  if (isAdopted(host)) return pendingEditsOfAdopted(host)
  const { argv } = host.process
  const next =
    nextStartOf(desiredFor(desired, member), host)?.commandOverride?.argv ??
    parseExecStart(host.service.unit?.text ?? '') ??
    argv
  const running = relevantFlags(argv, { isBootstrap: false })
  const atNextStart = relevantFlags(next, { isBootstrap: false })
  const flags = [...new Set([...running.keys(), ...atNextStart.keys()])].flatMap((flag) => {
    const only = (all: typeof running) => new Map([...all].filter(([name]) => name === flag))
    return changesBetween(only(running), only(atNextStart)).map((description): Edit => ({
      kind: 'flag',
      name: isPositional(flag) ? '' : flag.slice(2),
      from: running.get(flag)?.at(-1) ?? '',
      to: atNextStart.get(flag)?.at(-1) ?? '',
      description,
    }))
  })
  return [...flags, ...editedVariables(host)]
}

const OTHER_DATA = 'it could start without its data, or with other data'
const OTHER_NAME = 'the others know it by its name'
const OTHER_URLS = 'it would no longer be where members, clients or this run reach it'
const NO_SYNC = 'it would acknowledge writes that are not on its disk'

/** The settings that must not be edited, each with the reason. */
const FIXED_SETTINGS: ReadonlyMap<string, string> = new Map([
  ['name', OTHER_NAME],
  ['data-dir', OTHER_DATA],
  ['wal-dir', OTHER_DATA],
  ['config-file', 'all its settings would come from elsewhere'],
])

/** These may get more URLs, but must lose none. */
const URL_LISTS = ['listen-peer-urls', 'listen-client-urls', 'advertise-client-urls', 'listen-metrics-urls']

const skipsSyncs = (value: string): boolean => value !== '' && !isGoFalse(value)

/** Checks whether a setting would be both a flag and a variable after these edits. */
const isSetTwice = (
  { process, environment }: HostObserved,
  edits: readonly Edit[],
  name: string,
): boolean => {
  const flag = edits.find((edit) => edit.kind === 'flag' && edit.name === name)
  const variables = environment ? nextStartVariables(environment) : []
  return (
    (flag ? flag.to !== '' : parseFlags(process?.argv ?? []).has(`--${name}`)) &&
    variables.some((variable) => variable.name === variableForFlag(name))
  )
}

/** Returns why a flag or a variable must not be applied; undefined if it may. */
const whyEditIsRefused = (
  { kind, name, from, to }: Edit,
  { version, dbSize }: { readonly version: string; readonly dbSize: number },
): string | undefined => {
  const urls = (list: string) => list.split(',').flatMap((url) => url.trim() || [])
  if (URL_LISTS.includes(name) && urls(from).some((url) => !urls(to).includes(url))) return OTHER_URLS
  if (name === QUOTA_FLAG && isNearQuota(dbSize, quotaFor(to)))
    return 'its database would be near its quota or over it, which stops the writes of the whole cluster'
  if (name === 'unsafe-no-fsync' && skipsSyncs(to)) return NO_SYNC
  const isNewFlag = kind === 'flag' && name !== '' && to !== '' && version !== ''
  const unknown = isNewFlag ? whyFlagUnknown(version, { name, value: to }) : undefined
  return FIXED_SETTINGS.get(name) ?? (unknown && `--${name} ${unknown}`)
}

/**
 * Returns why an edited config file must not be applied. Its earlier contents are unknown, so it is compared
 * with the running member. The plan checks its quota in any case.
 */
const whyConfigIsRefused = (member: Member, host: HostObserved, { holdsData }: BootFacts) => {
  const settings = installationOn(host).nextStart
  if (settings?.configFile?.isRead !== true) return 'that file cannot be read'
  if (!holdsData)
    return `its process does not have the database and the log open that are named there, so ${OTHER_DATA}`
  if ((settings.value('name') || 'default') !== member.name) return `${OTHER_NAME}, ${member.name}`
  if (!isAtAddressesOf(settings, member)) return OTHER_URLS
  return skipsSyncs(settings.value('unsafe-no-fsync')) ? NO_SYNC : undefined
}

export const refusedEditFindings = (
  desired: Desired,
  observed: Observed,
  member: Member,
  facts: BootFacts,
): readonly HostFinding[] => {
  const [host, edits] = [hostOf(observed, member), pendingEdits(desired, observed, member)]
  const { version = '', dbSize = 0 } =
    observed.cluster?.statuses?.find((status) => status.member === member.name) ?? {}
  const installed = host.binaries.etcd?.version || version
  const rejected = rejectedSettings({
    version: installed,
    settings: installationOn(host).nextStart,
  })
  return edits.flatMap((edit) => {
    const invalid = rejected.find(({ flags }) => edit.kind === 'config file' || flags.includes(edit.name))
    if (invalid)
      return {
        kind: 'edit-refused',
        problem: `its settings were edited after it started (${edit.description}), and ${invalid.shown} ${invalid.problem}`,
        next: invalid.next,
      }
    const why =
      edit.kind === 'config file'
        ? whyConfigIsRefused(member, host, facts)
        : isSetTwice(host, edits, edit.name)
          ? 'etcd does not start with both a flag and its variable'
          : whyEditIsRefused(edit, { version: installed, dbSize })
    if (why === undefined) return []
    return {
      kind: 'edit-refused',
      problem: `its settings were edited after it started (${edit.description}), and ${why}`,
      next: 'undo or correct that edit; deploy moves data, and changes addresses and TLS',
    }
  })
}
