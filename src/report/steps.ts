import { titleOf } from '../plan/blocked.js'
import { type FileChange, nameOfAbout, type BlockedPlan, type ShownPlan, planKind } from '../plan/plan.js'
import { membersIn, type Stage, type StageKind, type StageOf, type InTurn } from '../plan/stage.js'
import { STAGES } from '../plan/stages/planners.js'
import type { Mark } from '../plan/stages/record.js'

/** Things of which the same is to be said, together, in the order in which the first of each comes. */
export const groupBy = <T>(
  things: readonly T[],
  said: (thing: T) => string,
): readonly (readonly [T, ...T[]])[] => {
  const groups = new Map<string, [T, ...T[]]>()
  for (const thing of things) {
    const group = groups.get(said(thing))
    if (group === undefined) groups.set(said(thing), [thing])
    else group.push(thing)
  }
  return [...groups.values()]
}

/** Sentences of the form `NAME: TEXT`, each text once, with the names of all it is about. */
export const saidOnce = (sentences: readonly string[]): readonly string[] =>
  groupBy(sentences.map(partsOf), ({ text }) => text).map((group) =>
    [...new Set(group.flatMap(({ name }) => name ?? []))].join(', ').concat(group[0].text),
  )

/** A name holds no blank; what begins with none is about nobody. */
const partsOf = (sentence: string): { readonly name?: string; readonly text: string } => {
  const end = sentence.indexOf(': ')
  const name = sentence.slice(0, Math.max(end, 0))
  return /^\S+$/.test(name) ? { name, text: sentence.slice(end) } : { text: sentence }
}

/** Whom it is about: `all 3 members` where these are the whole of them, else their names. */
export const whoOf = (members: readonly string[], whole: readonly string[], noun: string): string =>
  members.length > 1 && members.length === whole.length
    ? `all ${members.length} ${noun}s`
    : members.join(', ')

/** What is done and where, on one line, and why: once for all members of which the same is to be said. */
export interface ShownStep {
  readonly mark: Mark
  /** "restart all 3 members, one at a time (unit)" */
  readonly title: string
  readonly reason: string
}

/** The stages of a plan as lines for people, in order. */
export const stepsOf = (stages: readonly Stage[]): readonly ShownStep[] => {
  const whole = wholeOf(stages)
  return stages.flatMap((stage) => linesOfStage(stage, whole))
}

/** The names of all members, as each of them is looked at in the end; none where the plan does not go that far. */
export const wholeOf = (stages: readonly Stage[]): readonly string[] => [
  ...new Set(membersIn(stages, 'guard', 'verify')),
]

/** Returns the lines of one stage. Members with the same words and reason share a line. */
const linesOfStage = <K extends StageKind>(
  { kind, items }: StageOf<K>,
  whole: readonly string[],
): readonly ShownStep[] => {
  const { mark, action, noun, oneAtATime, detail, reason } = STAGES[kind].words
  const worded = items.map((item) => ({
    member: item.member,
    action: typeof action === 'string' ? action : action(item),
    detail: detail ? ` (${detail(item)})` : '',
    reason: reason ?? item.reason,
  }))
  return groupBy(worded, ({ member, ...words }) => JSON.stringify(words)).map((group) => {
    const [{ action, detail, reason }] = group
    const members = group.map(({ member }) => member)
    const who = noun === undefined ? '' : ` ${whoOf(members, whole, noun)}`
    const pace = oneAtATime && members.length > 1 ? ', one at a time' : ''
    return { mark, title: `${action}${who}${pace}${detail}`, reason }
  })
}

/** How a file will be different, once for all members on which that is the same. */
export interface ShownFile {
  /** "/etc/systemd/system/etcd.service of all 3 members" */
  readonly title: string
  /** As in `FileChange`; of the lines around a change, those are left out that differ from host to host. */
  readonly diff: readonly string[]
}

/** `whole`: the names of all members. */
export const fileChanges = (files: readonly FileChange[], whole: readonly string[]): readonly ShownFile[] =>
  groupBy(files, ({ path, diff }) => JSON.stringify([path, diff.map(changedLine)])).map((group) => {
    const [{ path, diff }] = group
    const members = group.map(({ member }) => member)
    const lines = diff.map((line, at) => (group.every((one) => one.diff[at] === line) ? line : LEFT_OUT))
    return {
      title: `${path} of ${whoOf(members, whole, 'member')}`,
      diff: lines.filter((line, at) => line !== LEFT_OUT || lines[at - 1] !== LEFT_OUT),
    }
  })

const LEFT_OUT = '...'

/** What a line around a change holds, such as a name, is no difference. */
const changedLine = (line: string): string => (line.startsWith(' ') ? ' ' : line)

/** Something that stands in the way of a plan, once for all that it is the same for. */
export interface Obstacle {
  /** Names of members, or what else it is about. */
  readonly who: string
  readonly problem: string
  /** What to do about it; empty where that is the same for all that is listed. */
  readonly next: string
}

/** Why nothing may be done. */
export const obstaclesOf = ({ differences, findings }: BlockedPlan): readonly Obstacle[] => {
  const all = [
    ...differences.map(({ member, aspect, detail }) => ({
      who: member,
      problem: `${titleOf(aspect)}: ${detail}`,
      next: '',
    })),
    ...findings.map(({ about, problem, next }) => ({ who: nameOfAbout(about), problem, next })),
  ]
  return groupBy(all, ({ problem, next }) => JSON.stringify([problem, next])).map((group) => ({
    ...group[0],
    who: [...new Set(group.map(({ who }) => who))].join(', '),
  }))
}

/** A plan that may be done, as people see it. */
export type ReadyShown = Extract<ShownPlan, { kind: 'ready' }>

/** A question that everybody has who reads a plan, and its answer. */
export interface Answer {
  readonly about: string
  readonly says: string
}

/** Does anything restart, in which order, and do writes go on? None where there is no cluster yet, or nothing to do. */
export const answersOf = (plan: ReadyShown): readonly Answer[] => {
  if (planKind(plan) !== 'change') return []
  const restarted = [...itemsOf(plan, 'relocate'), ...itemsOf(plan, 'roll')]
  const defragmented = itemsOf(plan, 'defragment')
  return [
    { about: 'Restarts', says: restarted.length === 0 ? 'none' : inTurn(restarted) },
    ...(defragmented.length === 0 ? [] : [{ about: 'Defragmented', says: inTurn(defragmented) }]),
    ...(plan.quorum === undefined ? [] : [{ about: 'Quorum', says: plan.quorum.note }]),
  ]
}

const itemsOf = ({ stages }: ReadyShown, kind: StageKind): readonly InTurn[] =>
  stages.filter((stage) => stage.kind === kind).flatMap(({ items }) => items)

const TURNS: Readonly<Record<NonNullable<InTurn['turn']>, string>> = {
  first: ' (first, because it is down)',
  last: ' (last, because it is the leader)',
}

/** "etcd-2, then etcd-3, then etcd-1 (last, because it is the leader)" */
const inTurn = (items: readonly InTurn[]): string =>
  items
    .map(({ member, turn }) => `${member}${turn === undefined || items.length === 1 ? '' : TURNS[turn]}`)
    .join(', then ')
