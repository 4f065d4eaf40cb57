/** Turns a plan's stages, file changes and obstacles into lines that the log and the summary page share. */
import { groupBy } from '../cluster/group-by.js'
import { type Message, ofMember, partsOf, renderMessage } from '../message.js'
import { aspectTitle } from '../plan/blocked.js'
import { planKind } from '../plan/plan-kind.js'
import { type FileChange, subjectName, type BlockedPlan, type ShownPlan } from '../plan/plan.js'
import { membersIn, type Stage, type StageKind, type StageOf, type RollingItem } from '../plan/stage.js'
import { STAGES } from '../plan/stages/planners.js'
import type { Mark, StageLabel } from '../plan/stages/definition.js'

/** Merges the messages that differ only in their subject, and drops repeated messages. */
export const mergeMessages = (messages: readonly Message[]): readonly Message[] =>
  groupBy(messages.map(partsOf), ({ subject, text }) => `${subject === undefined} ${text}`).map((group) => {
    const [subjects, { text }] = [new Set(group.flatMap(({ subject }) => subject ?? [])), group[0]]
    return subjects.size === 0 ? text : ofMember([...subjects].join(', '), text)
  })

export const mergeSentences = (messages: readonly Message[]): readonly string[] =>
  mergeMessages(messages).map(renderMessage)

/** Returns the members' names or, if they are all of several, a count with `noun`: "all 3 members". */
export const nameMembers = (
  members: readonly string[],
  allMembers: readonly string[],
  noun: string,
): string =>
  members.length > 1 && members.length === allMembers.length
    ? `all ${members.length} ${noun}s`
    : members.join(', ')

/** One line of a plan: an action and its reason, for all members that share both. */
export interface StageLine {
  readonly mark: Mark
  /** "restart all 3 members, one at a time (unit)" */
  readonly title: string
  readonly reason: string
  /** How much attention the line needs; absent for an ordinary change. */
  readonly weight?: 'housekeeping' | 'irreversible' | 'deletion' | undefined
}

export const stageLines = (stages: readonly Stage[]): readonly StageLine[] => {
  const allMembers = allMemberNames(stages)
  return stages.flatMap((stage) => linesOfStage(stage, allMembers))
}

/** Separates the housekeeping from the changes. Folds nothing if it is a single line, or the only work. */
export const foldHousekeeping = (
  lines: readonly StageLine[],
): Record<'changes' | 'housekeeping', readonly StageLine[]> => {
  const housekeeping = lines.filter(({ weight }) => weight === 'housekeeping')
  return housekeeping.length < 2 || housekeeping.length === lines.length
    ? { changes: lines, housekeeping: [] }
    : { changes: lines.filter((line) => !housekeeping.includes(line)), housekeeping }
}

/** Returns the names of all members. Only the stages `guard` (bootstrap) and `verify` list them all. */
export const allMemberNames = (stages: readonly Stage[]): readonly string[] => [
  ...new Set(membersIn(stages, 'guard', 'verify')),
]

const linesOfStage = <K extends StageKind>(
  { kind, items }: StageOf<K>,
  allMembers: readonly string[],
): readonly StageLine[] => {
  const { mark, action, noun, oneAtATime, detail, reason, deletions, ...weightFlags } = STAGES[kind].label
  const described = items.map((item) => ({
    member: item.member,
    action: typeof action === 'string' ? action : action(item),
    detail: detail ? ` (${detail(item)})` : '',
    reason: reason ?? item.reason,
    weight: weightOf(weightFlags, item),
  }))
  const lines = groupBy(described, ({ member, ...shared }) => JSON.stringify(shared)).map((group) => {
    const [{ action, detail, reason, weight }] = group
    const members = group.map(({ member }) => member)
    const who = noun === undefined ? '' : ` ${nameMembers(members, allMembers, noun)}`
    const pace = oneAtATime && members.length > 1 ? ', one at a time' : ''
    return { mark, title: `${action}${who}${pace}${detail}`, reason, weight }
  })
  const deleted = items.flatMap((item) =>
    (deletions?.(item) ?? []).map(({ path, reason }): StageLine => ({
      mark: '-',
      title: `delete ${path} on ${item.member}`,
      reason,
      weight: 'deletion',
    })),
  )
  return [...lines, ...deleted]
}

const weightOf = <I>(
  { housekeeping, irreversible }: Pick<StageLabel<I>, 'housekeeping' | 'irreversible'>,
  item: I,
): StageLine['weight'] => {
  if (housekeeping) return 'housekeeping'
  return (typeof irreversible === 'function' ? irreversible(item) : irreversible) ? 'irreversible' : undefined
}

/** The change of a file, for all members on which it is the same. */
export interface ShownFile {
  /** "/etc/systemd/system/etcd.service of all 3 members" */
  readonly title: string
  /** The lines as in `FileChange`, without the context lines that differ between hosts. */
  readonly diff: readonly string[]
}

/**
 * Returns titled diffs to show. Changes of one path that differ only in context lines share an entry, which
 * leaves those lines out. `allMembers` are the names in the cluster.
 */
export const mergeFileChanges = (
  files: readonly FileChange[],
  allMembers: readonly string[],
): readonly ShownFile[] =>
  groupBy(files.flatMap(withSomethingToShow), ({ path, diff }) =>
    JSON.stringify([path, diff.map(withoutContext)]),
  ).map((group) => {
    const [{ path, diff }] = group
    const members = group.map(({ member }) => member)
    const lines = diff.map((line, at) => (group.every((one) => one.diff[at] === line) ? line : LEFT_OUT))
    return {
      title: `${path} of ${nameMembers(members, allMembers, 'member')}`,
      diff: lines.filter((line, at) => line !== LEFT_OUT || lines[at - 1] !== LEFT_OUT),
    }
  })

const LEFT_OUT = '...'

/** Gives a file without a diff a line that says why, or drops it if it stays as it is. */
const withSomethingToShow = (file: FileChange): readonly FileChange[] => {
  if (file.diff.length > 0) return [file]
  const diff = ['(it is written; its lines are not shown, because they may hold passwords)']
  return file.before === file.after ? [] : [{ ...file, diff }]
}

/** Blanks a context line of a diff, so that diffs that differ only in context compare as equal. */
const withoutContext = (line: string): string => (line.startsWith(' ') ? ' ' : line)

/** A problem that blocks a plan, for all members that share it. */
export interface Obstacle {
  /** The names of the members, or of whatever else has the problem. */
  readonly who: string
  readonly problem: string
  /** The advice; empty if one piece of advice covers the whole list. */
  readonly next: string
}

export const obstaclesOf = ({ differences, findings }: BlockedPlan): readonly Obstacle[] => {
  const all = [
    ...differences.map(({ member, aspect, detail }) => ({
      who: member,
      problem: `${aspectTitle(aspect)}: ${detail}`,
      next: '',
    })),
    ...findings.map(({ about, problem, next }) => ({ who: subjectName(about), problem, next })),
  ]
  return groupBy(all, ({ problem, next }) => JSON.stringify([problem, next])).map((group) => ({
    ...group[0],
    who: [...new Set(group.map(({ who }) => who))].join(', '),
  }))
}

/** A plan that is ready to apply, in the form that is shown to the user. */
export type ShownReadyPlan = Extract<ShownPlan, { kind: 'ready' }>

/** A labelled line of a plan's overview, such as "Restarts: none". */
export interface OverviewItem {
  readonly about: string
  readonly text: string
}

/**
 * Returns which members are stopped, restarted or defragmented in which order, and whether the quorum holds.
 * Returns nothing for a bootstrap or an empty plan.
 */
export const describeImpact = (plan: ShownReadyPlan): readonly OverviewItem[] => {
  if (planKind(plan) !== 'change') return []
  if (membersIn(plan.stages, 'shut-down').length > 0)
    return [{ about: 'Stops', text: 'all members, permanently' }]
  const restarted = [...itemsOf(plan, 'relocate'), ...itemsOf(plan, 'roll'), ...itemsOf(plan, 'restart')]
  const rebooted = itemsOf(plan, 'reboot')
  const defragmented = itemsOf(plan, 'defragment')
  const quorum = plan.quorum === undefined ? [] : [{ about: 'Quorum', text: plan.quorum.note }]
  if (rebooted.length > 0) return [{ about: 'Reboots', text: describeOrder(rebooted) }, ...quorum]
  return [
    {
      about: 'Restarts',
      text:
        membersIn(plan.stages, 'restore-stop').length > 0
          ? 'all members, at the same time'
          : restarted.length === 0
            ? 'none'
            : describeOrder(restarted),
    },
    ...(defragmented.length === 0 ? [] : [{ about: 'Defragmented', text: describeOrder(defragmented) }]),
    ...quorum,
  ]
}

const itemsOf = ({ stages }: ShownReadyPlan, kind: StageKind): readonly RollingItem[] =>
  stages.filter((stage) => stage.kind === kind).flatMap(({ items }) => items)

const ORDER_NOTES: Readonly<Record<NonNullable<RollingItem['turn']>, string>> = {
  first: ' (first, because it is down)',
  last: ' (last, because it is the leader)',
}

const describeOrder = (items: readonly RollingItem[]): string =>
  items
    .map(
      ({ member, turn }) => `${member}${turn === undefined || items.length === 1 ? '' : ORDER_NOTES[turn]}`,
    )
    .join(', then ')
