import type { Engine } from '../../src/engine/engine.js'
import { createJoinEngine, MEMBER_RULES, removeEngine } from '../../src/engine/members.js'
import type { RolloutResult, RolloutTask, ClusterDriver } from '../../src/engine/driver.js'
import { Failure } from '../../src/failure.js'
import { stageKindsOf } from '../../src/plan/stages/planners.js'
import type { Cluster } from './cluster.js'
import type { Host } from './host.js'
import { CLUSTER_ID, peerUrlOf } from './observe.js'
import { isSaved, saveSnapshots, worksOf } from './raft.js'
import { finishTurnsStage, withHooks } from './turns.js'

/** The stages that change the membership, the data of former members, or the raft snapshots. */
const KINDS = [
  'finish-turns',
  'save-snapshots',
  'take-out',
  'make-ready',
  'join',
  'remove',
  'retire',
  'late-save-snapshots',
] as const
type Kind = (typeof KINDS)[number]

const isKind = (kind: string): kind is Kind => (KINDS as readonly string[]).includes(kind)

/** The engines and rules that do the work. A test may substitute a broken one. */
export interface Hands {
  readonly join: Engine<RolloutResult>
  readonly remove: Engine<RolloutResult>
  /** The order of stages. */
  readonly stages: readonly Kind[]
  /** Returns whether this member must be replaced. */
  readonly isLost: (cluster: Cluster, host: Host) => boolean
}

export const GOOD: Hands = {
  join: createJoinEngine(() => Promise.resolve()),
  remove: removeEngine,
  stages: stageKindsOf('deploy').filter(isKind),
  isLost: (cluster, host) => host.life === undefined || worksOf(cluster, host) === 'no',
}

interface StageContext {
  readonly cluster: Cluster
  readonly isWanted: (host: Host) => boolean
  readonly driver: ClusterDriver
  readonly signal: AbortSignal
  readonly version: string
  readonly hooks: boolean
}

const POLICY = {
  timeoutMs: 20_000,
  extraStartMs: 0,
  soakMs: 1_000,
  pollMs: 500,
  cancelGraceMs: 3_000,
  maxWriteGapMs: undefined,
  allowDowntime: true,
}

/** Plans for the current members and applies the plan stage by stage. Throws RolloutFailure. */
export const planAndApply = async (
  { cluster, isWanted, driver, signal, version, hooks }: StageContext,
  { join, remove: removal, stages, isLost }: Hands,
): Promise<string> => {
  const { hosts } = cluster
  const policy = withHooks(POLICY, hooks)
  const change = async (
    engine: Engine<RolloutResult>,
    act: 'join' | 'remove',
    moving: readonly Host[],
  ): Promise<void> => {
    if (moving.length === 0) return
    const taskOf = (host: Host) => ({
      name: host.name,
      isVoter: true,
      version,
      needsChange: false,
      ...(worksOf(cluster, host) === 'no' ? { hasOutdatedMembership: true as const } : {}),
    })
    const staying = hosts.filter((host) => host.seat === 'voter' && !moving.includes(host))
    const members: RolloutTask['members'] = [
      ...staying.map(taskOf),
      ...moving.map((host) => ({
        ...taskOf(host),
        needsChange: true,
        ...(act === 'join' ? { joiningPeerUrl: peerUrlOf(host.name) } : { leavingId: host.memberId }),
      })),
    ]
    const task: RolloutTask = { members, kind: act, clusterId: CLUSTER_ID, minorUpgrade: false }
    await engine(task, policy, driver, signal, MEMBER_RULES)
  }
  /** Sets data aside, and checks the data preservation invariant. */
  const clear = async (those: readonly Host[]): Promise<void> => {
    for (const host of those) {
      await driver.audit(host.name, 'its data are set aside').catch(() => undefined)
      if (host.life !== undefined && host.seat !== 'out') {
        cluster.violations.push(
          `data preservation: the data of ${host.name} were set aside, and it is still a member`,
        )
      }
      cluster.takeDown(host, 'other', true)
      host.life = undefined
      host.log.main = 0
    }
  }
  const save = async (): Promise<void> => {
    const members = hosts.filter(({ seat }) => seat !== 'out')
    if (members.every((host) => isSaved(cluster, host))) return
    const until = driver.now() + POLICY.timeoutMs
    while (!saveSnapshots(cluster)) {
      if (signal.aborted || driver.now() > until)
        throw new Failure({ what: 'not every member has saved a raft snapshot' })
      await driver.sleep(POLICY.pollMs, signal)
    }
  }
  const down = hosts.filter((host) =>
    host.seat === 'voter' ? isLost(cluster, host) : host.seat === 'learner' && !isWanted(host),
  )
  const begun = hosts.filter((host) => isWanted(host) && host.seat === 'learner')
  const fresh = hosts.filter((host) => isWanted(host) && (host.seat === 'out' || down.includes(host)))
  const going = hosts.filter((host) => !isWanted(host) && host.seat === 'voter' && !down.includes(host))
  const left = hosts.filter((host) => !isWanted(host) && host.life !== undefined)
  // If the membership changes, snapshots are saved afterwards, because a member that is down may block them.
  const changes = [...down, ...begun, ...fresh, ...going].length > 0
  const finishTurns = (): Promise<void> => {
    const members = hosts
      .filter(({ seat }) => seat === 'voter')
      .map((host) => ({
        name: host.name,
        isVoter: true,
        version,
        needsChange: [...down, ...going].includes(host),
      }))
    return finishTurnsStage({ members, clusterId: CLUSTER_ID, minorUpgrade: false }, policy, driver, signal)
  }
  const acts: Readonly<Record<Kind, () => Promise<void>>> = {
    'finish-turns': finishTurns,
    'save-snapshots': async () => (changes ? undefined : save()),
    'late-save-snapshots': async () => (changes ? save() : undefined),
    'take-out': () => change(removal, 'remove', down),
    'make-ready': () => clear(fresh),
    join: () => change(join, 'join', [...begun, ...fresh]),
    remove: () => change(removal, 'remove', going),
    retire: () => clear(left),
  }
  for (const stage of stages) await acts[stage]()
  // Each run ends with a health check of the whole cluster, which waits up to the timeout.
  const until = driver.now() + POLICY.timeoutMs
  const isHealthy = (): boolean => hosts.every((host) => host.seat === 'out' || cluster.isHealthy(host))
  while (!isHealthy() && driver.now() < until) await driver.sleep(POLICY.pollMs)
  return isHealthy() ? 'done' : 'not healthy in the end'
}
