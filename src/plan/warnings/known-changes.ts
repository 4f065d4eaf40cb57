import { desiredFor, type EtcdFlag } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { knownChangesBetween, type KnownChange } from '../../etcd/releases/known-changes.js'
import { serviceSettings, type Setting } from '../../etcd/settings/settings.js'
import { settingsUnderDropIn } from '../adopted/differences.js'
import type { MemberChange } from '../changes.js'

/** Returns the known changes in etcd's behavior that an upgrade brings, grouped by where plans show them. */
export const knownChangesFor = (
  desired: TargetState,
  observed: Observed,
  restarting: readonly MemberChange[],
): Record<KnownChange['shownIn'], readonly string[]> => {
  const authentication = isAuthenticationOn(observed)
  const changes = restarting
    // An unknown version would report every change that etcd has ever made.
    .filter(({ version }) => version !== '' && version !== desired.release.version)
    .flatMap((change) => {
      const settings = settingsAfter(desired, observed, change)
      return knownChangesBetween(change.version, desired.release.version, {
        authentication,
        usesConfigFile: serviceSettings(change.host)?.configFile !== undefined,
        setting: (name) => settings.findLast((flag) => flag.name === name)?.value,
      })
    })
  const textsIn = (part: KnownChange['shownIn']): readonly string[] => [
    ...new Set(changes.filter(({ shownIn }) => shownIn === part).map(({ text }) => text)),
  ]
  return { warnings: textsIn('warnings'), clientEffects: textsIn('clientEffects'), notes: textsIn('notes') }
}

const settingsAfter = (
  desired: TargetState,
  observed: Observed,
  { member, host }: MemberChange,
): readonly EtcdFlag[] => {
  const own = desiredFor(desired, member)
  return (
    settingsUnderDropIn(own, observed, member) ?? [
      ...(serviceSettings(host)?.all ?? []).flatMap(asVariable),
      ...memberFlags(own, member),
    ]
  )
}

/** Our unit replaces a member's flags, and leaves its variables as they are. */
const asVariable = ({ name, value = '', from }: Setting): readonly EtcdFlag[] =>
  from === 'variable' ? [{ name, value }] : []

/**
 * Returns whether authentication is on; undefined if unknown. It is off if the metrics were read, as
 * `connectedPeerIds` shows, and the users were skipped: a deploy skips them only if there never were any.
 */
export const isAuthenticationOn = ({ users, usersUnread, upgrade, hosts }: Observed): boolean | undefined =>
  users?.isOn ??
  upgrade?.authentication ??
  (usersUnread === undefined && hosts.some(({ connectedPeerIds }) => connectedPeerIds !== undefined)
    ? false
    : undefined)
