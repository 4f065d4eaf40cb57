import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { DirectoryMove } from '../../cluster/paths.js'
import type { TargetState } from '../../cluster/target.js'
import type { MemberChange, MembershipChange } from '../changes.js'
import type { Difference, Rollout, UpgradePlan } from '../plan.js'
import type { Item, StageItems } from '../stage.js'
import type { MovedMember } from '../state/moved-members.js'

/** A member whose data or WAL must move to other directories. */
export interface MemberDataMove {
  readonly member: Member
  /** Empty if the data was moved already, and the member only has to be started. */
  readonly moves: readonly DirectoryMove[]
}

/** A member that is started for the first time, and what its host lacks. */
export interface FirstStartHost {
  readonly member: Member
  readonly host: HostObserved
  readonly differences: readonly Difference[]
}

/** The checksum of a restore's snapshot, and the members whose hosts have yet to pass each of its stages. */
export interface RestoreFacts {
  readonly sha256: string
  readonly revokesLeases?: boolean
  readonly unprepared: readonly string[]
  readonly building: readonly string[]
  readonly stopping: readonly string[]
  /** Hosts on which the service cannot start yet. */
  readonly closed: readonly string[]
  readonly opening: readonly string[]
}

/** The facts from which every stage is planned: the target, the observed state, and their differences. */
export interface PlannedWork {
  readonly desired: TargetState
  /** The targets that follow on the upgrade path, one for each further release. */
  readonly laterReleases: readonly TargetState[]
  readonly observed: Observed
  /** The members to bootstrap, in the order of `hosts`; empty if a cluster exists. */
  readonly firstStartHosts: readonly FirstStartHost[]
  /** In the order of `hosts`; empty if there is no cluster yet. */
  readonly changes: readonly MemberChange[]
  /** The members to add and remove, and what the hosts of new ones lack. */
  readonly membership?: MembershipChange & { readonly firstStartHosts: readonly FirstStartHost[] }
  /** The member from which the cluster is rebuilt, and why it is that one. */
  readonly force?: { readonly survivor: string; readonly reason: string }
  /** Stopped members, each with the reason why it is started before anything else. */
  readonly stopped?: readonly StageItems['start'][]
  /** Members that serve at another address than the member list has. */
  readonly listedAtOldAddress?: readonly MovedMember[]
  /** Members that get a new layout, and what is missing at its paths. */
  readonly newLayoutHosts?: readonly FirstStartHost[]
  readonly dataMoves?: readonly MemberDataMove[]
  readonly restore?: RestoreFacts
  /** The member that takes a snapshot, and why; undefined if none is taken. */
  readonly snapshotOn: Item | undefined
  /** Undefined if no version changes. */
  readonly upgrade: UpgradePlan | undefined
  /** Absent unless `stop-after` holds members back. */
  readonly rollout?: Rollout | undefined
  /** The data must be prepared for an older minor before the restarts. */
  readonly enablesDowngrade?: boolean
  /** The step ends without the health check of the stage `verify`, because another observation follows. */
  readonly skipsVerify: boolean
}

/** The facts of a step without work. Planners spread this value and add their own facts. */
export const NO_WORK: Pick<
  PlannedWork,
  'laterReleases' | 'firstStartHosts' | 'changes' | 'snapshotOn' | 'upgrade'
> = {
  laterReleases: [],
  firstStartHosts: [],
  changes: [],
  snapshotOn: undefined,
  upgrade: undefined,
}

export const changesWithRestart = ({ changes }: Pick<PlannedWork, 'changes'>): readonly MemberChange[] =>
  changes.filter(({ restartCauses }) => restartCauses.size > 0)
