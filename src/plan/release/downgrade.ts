/*
 * The checks for a downgrade by one minor version. A run writes a marker file on each host before it enables
 * etcd's downgrade, which it does to downgrade or to have raft snapshots saved. A downgrade without a marker
 * file was enabled by a person, and is never cancelled.
 */
import { shell } from '../../advised-command.js'
import type { Desired } from '../../cluster/desired.js'
import { type ClusterObserved, hasDowngradeMarker, type Observed } from '../../cluster/observed.js'
import { compareMinors, minorOf } from '../../cluster/version.js'
import { unitFlags } from '../../etcd/flags/flags.js'
import { isTooNew } from '../../etcd/releases/downgrade-flags.js'
import { isRemovedFlag, translateFlag } from '../../etcd/releases/upgrade-flags.js'
import { redactValue } from '../../etcd/settings/redact.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { type Message, ofMember } from '../../message.js'
import type { MemberChange } from '../changes.js'
import { when } from '../findings.js'
import { ABOUT_CLUSTER, aboutMembers, type Finding, type UpgradePlan } from '../plan.js'

/** Returns the target of an enabled downgrade, X.Y.Z, if there is one. Members on 3.5 do not report it. */
export const downgradeTarget = (cluster: ClusterObserved | undefined): string | undefined =>
  cluster?.statuses?.find(({ downgradeTo }) => downgradeTo !== undefined)?.downgradeTo

/**
 * Returns `observed` as if a downgrade that an earlier run left enabled were cancelled already. The run
 * cancels it before other changes, unless the run itself downgrades, which needs its own consent.
 */
export const withLeftoverDowngradeCancelled = (observed: Observed): Observed => {
  const { hosts, cluster } = observed
  if (cluster?.statuses === undefined || !hasDowngradeMarker(hosts)) return observed
  const statuses = cluster.statuses.map(({ downgradeTo, ...status }) => status)
  return { ...observed, cluster: { ...cluster, statuses } }
}

export const isMinorDowngrade = (upgrade: UpgradePlan | undefined): boolean =>
  upgrade?.from.some(({ version }) => compareMinors(version, upgrade.to) > 0) === true

/** Reports a downgrade that a person has enabled. `work` is what cannot be done meanwhile, as a clause. */
export const enabledDowngradeFindings = ({ cluster }: Observed, work?: string): readonly Finding[] => {
  const to = downgradeTarget(cluster)
  return when(to !== undefined, {
    kind: 'downgrade-enabled',
    about: ABOUT_CLUSTER,
    problem: `has a downgrade to ${minorOf(to ?? '')} enabled, which must end first${work ? `: ${work}` : ''}`,
    next: `finish the downgrade, or run ${shell`etcdctl downgrade cancel`}`,
  })
}

/** Reports what prevents `etcdctl downgrade enable`: a member that is down, or an etcdctl that is too old. */
export const downgradeEnableFindings = (changes: readonly MemberChange[]): readonly Finding[] => {
  const down = changes.filter((change) => change.down).map(({ member }) => member.name)
  const runningVersion = (changes.find((change) => !change.down) ?? changes[0])?.version ?? ''
  // The tools of an unconfirmed change are rolled back first.
  const withOldTool = changes
    .filter(
      ({ host }) =>
        !host.unconfirmed && ['3.4', '3.5'].includes(minorOf(host.binaries.etcdctl?.version ?? '')),
    )
    .map(({ member }) => member.name)
  return [
    ...when(down.length > 0, {
      kind: 'member-down',
      about: aboutMembers(...down),
      problem: 'does not answer, and etcd prepares its data for an older minor only while all members are up',
      next: `first deploy ${runningVersion}, which starts it, then downgrade`,
      advice: { set: { version: runningVersion }, isFirst: true as const },
      down: true,
    }),
    ...when(withOldTool.length > 0, {
      kind: 'downgrade-tool-missing',
      about: aboutMembers(...withOldTool),
      problem: 'has an etcdctl from before 3.6, which can neither enable a downgrade nor show its progress',
      next: `replace it with that of ${runningVersion}`,
    }),
  ]
}

/** Reports flags of our unit that the older release has no equivalent for. Drop-ins have their own check. */
export const untranslatedFlagFindings = (
  desired: Desired,
  changes: readonly MemberChange[],
): readonly Finding[] =>
  changes.flatMap(({ member, version }) =>
    (unitFlags(desired, member) ?? [])
      .filter((flag) => isTooNew(desired.release.version, flag))
      .map(({ name, value }) => ({
        kind: 'flag-unknown-to-release',
        about: aboutMembers(member.name),
        problem: `--${name}=${redactValue(`--${name}`, value)} cannot be translated for etcd ${desired.release.version}`,
        ...(desired.etcd.args.some((flag) => flag.name === name)
          ? { next: 'if nothing needs it, take it out of etcd-args' }
          : {
              next: `if nothing needs it, first deploy ${version} with --${name} at its default in etcd-args`,
              advisedFlags: [name],
            }),
      })),
  )

/** Warns of variables and keys of a config file that a member ignores now, and obeys on the older release. */
export const revivedSettingWarnings = (
  { release }: Desired,
  changes: readonly MemberChange[],
): readonly Message[] =>
  changes.flatMap(({ member, host, version }) =>
    (runningSettings(host)?.all ?? []).flatMap(({ name, value = '', source }) =>
      when(
        isRemovedFlag(version, { name, value }) &&
          !isRemovedFlag(release.version, { name, value }) &&
          translateFlag(version, { name, value }) === undefined,
        ofMember(
          member.name,
          `etcd ${version} ignores --${name} (${source}), and ${release.version} obeys it`,
        ),
      ),
    ),
  )
