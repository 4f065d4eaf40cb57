/** The stages of a restore, in order. Each `kind` appears in reports, so its name cannot change. */
import type { Item, StageKind } from '../stage.js'
import { PREPARATION_LABELS, preparationItems } from './bootstrap.js'
import type { PlannedWork, RestoreFacts } from './planned-work.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'restore-prepare': Item
    readonly 'restore-build': Item & { readonly sha256: string }
    readonly 'restore-stop': Item
    readonly 'restore-set-aside': Item
    readonly 'restore-prove': Item & { readonly leases?: 'revoke' }
    readonly 'restore-commit': Item
    readonly 'restore-install': Item & { readonly act: Preparation }
    readonly 'restore-open': Item
    readonly 'restore-finish': Item
    readonly 'restore-cancel': Item & { readonly starts: boolean }
  }
}

/** If one of these stages fails, the restore is rolled back to the old cluster. */
export const REVERSIBLE_STAGES: readonly StageKind[] = [
  'fetch',
  'restore-prepare',
  'restore-build',
  'restore-stop',
  'restore-set-aside',
  'restore-prove',
]

/** Returns a planner with one item for each member in `group`, the members that still need the stage. */
const itemsForGroup =
  (group: Exclude<keyof RestoreFacts, 'sha256' | 'revokesLeases'>, reason: string) =>
  ({ restore }: PlannedWork): readonly Item[] =>
    (restore?.[group] ?? []).map((member) => ({ member, reason }))

export const prepare: StageDefinition<'restore-prepare'> = {
  kind: 'restore-prepare',
  description:
    'Creates the user and directories if needed, and validates a new release, unit or certificate with etcd.',
  label: { mark: '+', action: 'prepare', noun: 'host' },
  writes: true,
  digestCovers: 'nothing',
  plan: itemsForGroup(
    'unprepared',
    'the user and directories if missing; new files are checked before anything stops',
  ),
}

export const build: StageDefinition<'restore-build'> = {
  kind: 'restore-build',
  description: "Copies the snapshot to each host, and builds the member's new data beside the old.",
  label: { mark: '+', action: 'build the new data on', noun: 'host' },
  writes: true,
  plan: (facts) =>
    itemsForGroup(
      'building',
      'from one file, with a new cluster ID and a revision above all old ones',
    )(facts).map((item) => ({ ...item, sha256: facts.restore?.sha256 ?? '' })),
}

export const stop: StageDefinition<'restore-stop'> = {
  kind: 'restore-stop',
  description:
    'Records the restore on each host, stops etcd, and keeps it from starting, also after a reboot.',
  label: { mark: '~', action: 'stop etcd on', noun: 'host' },
  writes: true,
  plan: itemsForGroup('stopping', 'if it runs; no client is served until the restored members start'),
}

export const keepOldData: StageDefinition<'restore-set-aside'> = {
  kind: 'restore-set-aside',
  description:
    'Renames the old data and reads its revision. Rebuilds the new data if the revision bump was too small.',
  label: { mark: '~', action: 'rename and keep old data on', noun: 'host' },
  writes: true,
  plan: itemsForGroup(
    'stopping',
    'if there is any, it is renamed to member.removed-..., from which a restore can bring it back',
  ),
}

export const verify: StageDefinition<'restore-prove'> = {
  kind: 'restore-prove',
  description: 'Runs the new members closed to clients, compares their data, clears alarms and writes a key.',
  label: { mark: ' ', action: 'start without clients, and compare', noun: 'member' },
  writes: true,
  plan: (facts) =>
    itemsForGroup(
      'building',
      'if anything fails up to here, the restore is rolled back',
    )(facts).map((item) =>
      facts.restore?.revokesLeases
        ? { ...item, leases: 'revoke', reason: `the snapshot's leases are revoked; ${item.reason}` }
        : item,
    ),
}

export const commit: StageDefinition<'restore-commit'> = {
  kind: 'restore-commit',
  description: 'Commits the restore on each host. After this point, it can no longer be cancelled.',
  label: { mark: '~', action: 'commit the restore on', noun: 'host' },
  writes: true,
  plan: itemsForGroup('closed', 'from here on, the restore cannot be rolled back'),
}

export const install: StageDefinition<'restore-install'> = {
  kind: 'restore-install',
  description: 'Installs the release, certificates and unit that a restored member lacks.',
  label: { mark: '+', action: ({ act }) => PREPARATION_LABELS[act], noun: 'host' },
  writes: true,
  certifies: ({ act }) => act === 'place-certificates',
  plan: ({ desired, firstStartHosts }) =>
    firstStartHosts
      .flatMap((host) => preparationItems(desired.layout, host))
      .filter(({ act }) => act !== 'create-user' && act !== 'make-directories'),
}

export const open: StageDefinition<'restore-open'> = {
  kind: 'restore-open',
  description: 'Moves the new data into place and starts all members. Disables etcd on hosts that leave.',
  label: { mark: '+', action: 'switch to the restored cluster on', noun: 'host' },
  writes: true,
  affectsMember: true,
  plan: ({ desired, restore }) =>
    (restore?.opening ?? []).map((member) => ({
      member,
      reason: desired.members.some(({ name }) => name === member)
        ? 'its member starts, and serves clients'
        : 'it leaves, so etcd is disabled there',
    })),
}

export const finish: StageDefinition<'restore-finish'> = {
  kind: 'restore-finish',
  description: 'Records the restore as done.',
  label: { mark: ' ', action: 'record the restore as done on', noun: 'host', housekeeping: true },
  writes: false,
  finishesEarlierWork: true,
  plan: itemsForGroup('opening', 'another run with these inputs changes nothing'),
}

export const cancel: StageDefinition<'restore-cancel'> = {
  kind: 'restore-cancel',
  description: 'Deletes the new data of an uncommitted restore and rolls back to the old cluster.',
  label: { mark: '~', action: 'cancel the restore on', noun: 'host' },
  writes: true,
  affectsMember: true,
  plan: ({ desired, observed }) =>
    observed.hosts
      .filter(({ restoring, hasNewData }) => desired.cancelRestore && (restoring ?? hasNewData))
      .map(({ member, restoring, unfinishedRestore }) => {
        const starts = unfinishedRestore?.wasRunning ?? false
        const rest = `, old data gets its name back, and etcd ${starts ? 'runs again' : 'stays stopped, as it was'}`
        return { member, starts, reason: `its new data is deleted${restoring ? rest : ''}` }
      }),
}
