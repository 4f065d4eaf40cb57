/** The effect of each stage on the model. It shares no code with the planner's forecast. */
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { PlannedUnit, ReadyPlan } from '../../../src/plan/plan.js'
import {
  endsStagedSettings,
  changesToRecord,
  followsUnrecordedEnd,
  joinsDuringRollout,
} from '../../../src/plan/release/staged-settings.js'
import type { Stage, StageKind } from '../../../src/plan/stage.js'
import {
  auditEntries,
  type Cluster,
  type Host,
  hostAt,
  logged,
  minorOf,
  onDisk,
  restarted,
  stopped,
  withClusterVersionUpdated,
  withHost,
} from './cluster.js'
import { nameOf, numberOf } from './inputs.js'
import type { Action } from './record.js'

/** The first step of a plan, and what it was planned from. */
export interface PlannedStep<P = ReadyPlan> {
  readonly plan: P
  readonly target: Desired
  readonly observed: Observed
}

interface Work extends PlannedStep {
  readonly item: Stage['items'][number]
  readonly unit: PlannedUnit | undefined
  /** The release of the step's target. */
  readonly version: string
  readonly time: number
}

type Effect = (cluster: Cluster, host: Host, work: Work) => Cluster

const onHost =
  (change: (host: Host, work: Work) => Host): Effect =>
  (cluster, host, work) =>
    withHost(cluster, change(host, work))

const audited = (host: Host, { time }: Pick<Work, 'time'>, what: string): Host =>
  logged(host, { audit: `${nameOf(host.number)}: ${what} service=etcd`, time })

/** Returns the effect of a stage that starts etcd and records that. */
const startAs = (what: string): Effect => onHost((host, work) => audited(restarted(host), work, what))

const nextTime = ({ hosts }: Cluster): number =>
  Math.max(0, ...hosts.flatMap(auditEntries).map(({ time = 0 }) => time)) + 1

const withUnit = (host: Host, { unit }: Work): Host =>
  host.adopted ? { ...host, adopted: { ...host.adopted, dropIn: unit!.text } } : { ...host, unit: unit!.text }

const withRelease = (host: Host, version: string): Host => ({ ...host, version, installed: version })

/** A member that needs another release to start may need a drop-in too. */
const start = (host: Host, work: Work): Host => {
  const version = 'version' in work.item ? work.item.version : undefined
  const ready = version === undefined ? host : withRelease(work.unit ? withUnit(host, work) : host, version)
  return audited(restarted(ready), work, 'started, because it was stopped')
}

const correct = (host: Host, work: Work): Host => {
  if (!('unit' in work.item)) return host
  const { changedFiles } = host
  return changedFiles
    ? { ...host, changedFiles: { ...changedFiles, unit: work.unit!.text } }
    : withUnit(host, work)
}

const roll = (host: Host, work: Work): Host => {
  const parts = 'parts' in work.item ? work.item.parts : []
  const configured = parts.includes('unit') ? withUnit(onDisk(host), work) : onDisk(host)
  const changed = parts.includes('release') ? withRelease(configured, work.version) : configured
  const changes = changesToRecord(work.plan, work.observed, work.item.member).join() || 'none'
  return audited(restarted(changed), work, `rolled, serves ${changed.version} changes=${changes}`)
}

const withoutData = (host: Host): Host => ({
  ...stopped(host),
  status: host.status === 'blank' ? 'blank' : 'no-data',
  hasOutdatedData: false,
})

/** Applies one step of preparing the host of a new or restored member. */
const prepare = (host: Host, work: Work): Host => {
  const { item, unit, version } = work
  const act = 'act' in item ? item.act : ''
  if (act === 'clear') return withoutData(host)
  if (act === 'install-release') return withRelease(host, version)
  if (act !== 'write-unit') return host
  if (!unit?.adoptedSetup) return withUnit(host, work)
  if (!unit.adoptedSetup.installation) return host
  const contentOf = (suffix: string): string =>
    unit.adoptedSetup?.installation?.files.find(({ path }) => path.endsWith(suffix))?.content ?? ''
  return { ...host, unit: contentOf('.service'), adopted: { version, dropIn: contentOf('.conf') } }
}

const withMember = (cluster: Cluster, host: Host): Cluster => ({
  ...withHost(cluster, host),
  members: [...new Set([...cluster.members, host.number])].sort(),
})

const removeMember: Effect = (cluster, host) => ({
  ...withHost(cluster, stopped(host)),
  members: cluster.members.filter((member) => member !== host.number),
})

const join: Effect = (cluster, host, work) => {
  const announced = joinsDuringRollout(work.target, work.observed)
    ? audited(host, work, 'joins during a staged rollout')
    : host
  const started = restarted(work.unit?.adoptedSetup ? announced : withUnit(announced, work))
  return withMember(cluster, audited(started, work, 'joined the cluster as member 1'))
}

const EFFECTS: Partial<Record<StageKind, Effect>> = {
  prepare: onHost(prepare),
  bootstrap: (cluster, host, work) =>
    withMember(
      cluster,
      audited(restarted(host), work, `started as a member of a new cluster, etcd ${work.version}`),
    ),
  correct: onHost(correct),
  start: onHost(start),
  roll: onHost(roll),
  disband: onHost(withoutData),
  force: (cluster, host) => ({ ...withHost(cluster, restarted(host)), members: [host.number] }),
  'take-out': removeMember,
  'make-ready': onHost(prepare),
  join,
  remove: removeMember,
  retire: onHost(withoutData),
  'enable-downgrade': (cluster, _, { version }) => ({ ...cluster, minor: minorOf(version) }),
  restart: startAs('restarted, and healthy again'),
  reboot: startAs('rebooted, and healthy again'),
  'restore-stop': (cluster, host) => ({ ...withHost(cluster, withoutData(host)), members: [] }),
  'restore-install': onHost(prepare),
  'restore-open': (cluster, host, work) =>
    withMember(cluster, audited(restarted(host), work, 'restored backup.db as cluster 1')),
}

/** Every listed host gets the entry, even one that has just left. */
const withSettingsEnded = (cluster: Cluster, work: Work): Cluster => ({
  ...cluster,
  hosts: cluster.hosts.map((host) =>
    work.observed.hosts.some(({ member }) => numberOf(member) === host.number)
      ? audited(host, work, 'staged settings ended')
      : host,
  ),
})

/** These stages change nothing that the model has. Any other stage without an effect is an error. */
const WITHOUT_EFFECT: readonly StageKind[] = [
  'fetch',
  'guard',
  'confirm',
  'tools',
  'member-rows',
  'save-snapshots',
  'late-save-snapshots',
  'snapshot',
  'staging',
  'prune',
  'end-downgrade',
  'verify',
  'forget-turns',
  'restore-prepare',
  'restore-build',
  'restore-set-aside',
  'restore-prove',
  'restore-commit',
  'restore-finish',
]

/** In these stages, the cluster version can change only after the last member. */
const TOGETHER: readonly StageKind[] = ['bootstrap', 'enable-downgrade', 'restore-stop', 'restore-open']

export const applyStep = (start: Cluster, step: PlannedStep): readonly Action[] => {
  const { plan, target, observed } = step
  const actions: Action[] = []
  let isDowngrading = false
  for (const { kind, items } of plan.stages.filter(({ kind }) => !WITHOUT_EFFECT.includes(kind))) {
    const effect = EFFECTS[kind]
    if (effect === undefined) throw new Error(`the model has no effect for the stage ${kind}`)
    isDowngrading ||= kind === 'enable-downgrade'
    for (const item of items) {
      const before = actions.at(-1)?.after ?? start
      const host = hostAt(before, numberOf(item.member))
      const unit = plan.units.find(({ member }) => member === item.member)
      const work = { ...step, item, unit, version: target.release.version, time: nextTime(before) }
      const isLast = item === items.at(-1)
      const endsEarlierRollout =
        kind === 'roll' && item === items[0] && followsUnrecordedEnd(plan, observed, target.etcd.args)
      const ready = endsEarlierRollout ? withSettingsEnded(before, work) : before
      let after = effect(ready, hostAt(ready, host.number), work)
      if (kind === 'roll' && isLast && endsStagedSettings(plan, observed))
        after = withSettingsEnded(after, work)
      if (!isDowngrading && (isLast || !TOGETHER.includes(kind))) after = withClusterVersionUpdated(after)
      actions.push({ stage: kind, host: host.number, before, after })
    }
  }
  return actions
}
