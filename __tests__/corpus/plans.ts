/** Plans every request of the corpus through the real member discovery, and describes each result in a line. */
import { type Desired, stayingAndLeavingMembers } from '../../src/cluster/desired.js'
import { type AdvisedRun, Failure } from '../../src/failure.js'
import { readInputs } from '../../src/inputs/read.js'
import { DEFAULTS } from '../../src/inputs/table.js'
import { withUsersSeen } from '../../src/observe/users.js'
import { blockedFailure } from '../../src/plan/blocked.js'
import { planRun } from '../../src/plan/make-plan.js'
import { type ReadyPlan, stepsIn } from '../../src/plan/plan.js'
import { planDigest } from '../../src/plan/steps/digest.js'
import { newMemberFinder } from '../../src/run/locate/for-changes.js'
import type { Recording } from './recording.js'
import { advisedInputs, requestsFor, type Texts } from './requests.js'
import type { RecordedSessions } from './sessions.js'

interface Result {
  readonly text: string
  readonly advice?: readonly AdvisedRun[] | undefined
}

/** Returns a line for each request: its plan, then the advised run of each refusal and that run's plan. */
export const planRequests = async (recording: Recording, sessions: RecordedSessions): Promise<string> => {
  const lines: string[] = []
  for (const [name, inputs] of requestsFor(recording))
    lines.push(`${name} | ${(await followAdvice(inputs, recording, sessions)).join(' | ')}\n`)
  return lines.join('')
}

const followAdvice = async (
  inputs: Texts,
  recording: Recording,
  sessions: RecordedSessions,
  followed: readonly string[] = [],
): Promise<readonly string[]> => {
  const { text, advice = [] } = await planRequest(inputs, recording, sessions)
  // A run that only clears the way comes first. Other advice is all meant for the same run.
  const first = advice.find(({ isFirst }) => isFirst)
  const runs = first ? [first] : advice
  if (runs.length === 0) return [text]
  const described = `advice: ${runs.map((run) => describeAdvice(run, recording)).join('; ')}`
  if (followed.includes(described)) return [text, `${described} (circular)`]
  const next = runs.reduce((all, run) => advisedInputs(all, run, recording), inputs)
  if (!['plan', 'deploy'].includes(next['operation']!)) return [text, described]
  return [text, described, ...(await followAdvice(next, recording, sessions, [...followed, described]))]
}

const planRequest = async (texts: Texts, recording: Recording, hosts: RecordedSessions): Promise<Result> => {
  const now = new Date(recording.time)
  try {
    const inputs = readInputs((name) => texts[name] || (DEFAULTS.get(name) ?? ''), {}, now)
    const sessions = stayingAndLeavingMembers(inputs.desired).map(({ ssh, name }) =>
      hosts.sessionTo(ssh.host, name),
    )
    const { desired, ...found } = await newMemberFinder({ inputs, ci: { warning: () => {} } }, sessions)()
    const observed = await withUsersSeen(desired, found, inputs.secrets.userPasswords)
    const { plan, target } = planRun(desired, observed, { now })
    if (plan.kind === 'blocked') throw blockedFailure(plan)
    const digest = planDigest(plan, target, { asked: desired, hosts: observed.hosts })
    return { text: `${digest.slice(0, 12)} ${outline(plan, desired, recording)}` }
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    const { kinds = [], advice, what } = error.facts
    return {
      text: kinds.length > 0 ? `refused: ${kinds.join(' ')}` : `failed: ${what.split(';')[0]}`,
      advice,
    }
  }
}

/** Lists the stages of each step with the numbers of their hosts, and `...` if the plan ends open. */
const outline = (plan: ReadyPlan, desired: Desired, { addresses }: Recording): string => {
  const numberOf = (member: string): string => {
    const host = stayingAndLeavingMembers(desired).find(({ name }) => name === member)?.ssh.host
    return host === undefined ? '?' : String(addresses.indexOf(host) + 1)
  }
  const steps = stepsIn(plan).map(({ stages }) =>
    stages
      .map(
        ({ kind, items }) => `${kind}:${[...new Set(items.map(({ member }) => numberOf(member)))].join('')}`,
      )
      .join(' '),
  )
  return [...steps, ...(plan.openEnd ? ['...'] : [])].join(' / ') || 'nothing'
}

const describeAdvice = ({ set = {}, asBefore, onlyHosts, isFirst }: AdvisedRun, { addresses }: Recording) =>
  [
    isFirst && 'first',
    ...Object.entries(set).map(([name, value]) => `${name}=${value}`),
    asBefore && `old ${asBefore.join()}`,
    onlyHosts && `hosts:${onlyHosts.map((address) => addresses.indexOf(address) + 1).join('')}`,
  ]
    .filter(Boolean)
    .join(' ')
