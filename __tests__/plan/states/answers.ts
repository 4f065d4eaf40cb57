import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan, ReadyPlan } from '../../../src/plan/plan.js'
import { membersIn, type StageKind } from '../../../src/plan/stage.js'
import { requireNoAlarms } from '../../../src/run/deploy/requirements.js'
import * as w from '../fixtures.js'
import { members } from './hosts.js'
import { type Hosts, buildFixture } from './fixtures.js'

/** What `deploy` does in a given state: the plans that it applies in order, and how it ends. */
export interface Answer {
  readonly plans: readonly ReadyPlan[]
  /** Why it stops, as its plan puts it. Absent if it reaches the desired state. */
  readonly stops?: string
  /** The blocked plan. Absent if there is none, or if it stops for an alarm. */
  readonly blocked?: Extract<Plan, { kind: 'blocked' }>
}

/** After any of these stages, a member serves as requested. */
const MENDS: readonly StageKind[] = [
  'bootstrap',
  'start',
  'join',
  'roll',
  'certificates',
  'late-certificates',
]
/** Each step repairs at least one host. */
const MAX_LEGS = 6

const answers = new Map<string, Answer>()

/**
 * Plans, assumes that the plan was applied, and plans again, as `deploy` does, until the plan is empty or
 * blocked.
 */
export const answerTo = (states: Hosts, alarm = false): Answer => {
  const key = JSON.stringify([states, alarm])
  const answer = answers.get(key) ?? ask(states, alarm)
  answers.set(key, answer)
  return answer
}

const ask = (states: Hosts, alarm: boolean): Answer => {
  const plans: ReadyPlan[] = []
  for (let now = states; plans.length < MAX_LEGS; now = after(now, plans.at(-1)!)) {
    const { desired, observed } = buildFixture(now, alarm)
    const plan = makePlan(desired, observed, { now: w.now })
    if (plan.kind === 'blocked') return { plans, stops: plan.summary, blocked: plan }
    if (plan.stages.length === 0) return { plans, ...whyUnhealthy(() => requireNoAlarms(observed, plan)) }
    plans.push(plan)
  }
  throw new Error(`no end with ${states.join(', ')}: ${plans.map(({ summary }) => summary).join('; ')}`)
}

const whyUnhealthy = (evaluate: () => void): Pick<Answer, 'stops'> => {
  try {
    evaluate()
    return {}
  } catch {
    return { stops: 'the cluster is not healthy, and would not be after a deploy' }
  }
}

const after = (states: Hosts, { stages }: ReadyPlan): Hosts => {
  const mended = membersIn(stages, ...MENDS)
  const out = membersIn(stages, 'take-out', 'remove')
  return states.map((state, at) => {
    const { name } = members[at]!
    // A new member begins with the oldest release that runs.
    if (states.includes('older') && membersIn(stages, 'join').includes(name)) return 'older'
    return mended.includes(name) ? 'healthy' : out.includes(name) ? undefined : state
  })
}

const STAGE_LABELS: ReadonlyMap<StageKind, string> = new Map([
  ['bootstrap', 'creates the cluster'],
  ['certificates', 'renews a certificate'],
  ['start', 'starts the cluster'],
  ['take-out', 'removes a member'],
  ['join', 'adds a member'],
  ['roll', 'restarts a member'],
  ['late-certificates', 'renews a certificate'],
])

/** Summarizes the answer, such as "removes a member, adds a member". */
export const summarizeAnswer = ({ plans, stops }: Answer): string => {
  const kinds = plans.flatMap(({ stages }) => stages.map(({ kind }) => kind))
  const done = kinds.flatMap((kind) => STAGE_LABELS.get(kind) ?? [])
  return [...new Set(done), ...(stops === undefined ? [] : [`stops: ${stops}`])].join(', ') || 'nothing'
}
