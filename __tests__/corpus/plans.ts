/**
 * Plans every request of the corpus with the real member discovery, and describes each result in one line.
 */
import { type Desired, stayingAndLeavingMembers } from '../../src/cluster/desired.js'
import { assumedState } from '../../src/cluster/request.js'
import type { AdvisedRun } from '../../src/failure.js'
import { readInputs } from '../../src/inputs/read.js'
import { DEFAULTS } from '../../src/inputs/table.js'
import { withObservedUsers } from '../../src/observe/users.js'
import { blockedFailure } from '../../src/plan/blocked.js'
import { remedyKindOf } from '../../src/plan/finding-kind.js'
import { planRun } from '../../src/plan/make-plan.js'
import { type ReadyPlan, stepsIn } from '../../src/plan/plan.js'
import { type CurrentMember, currentMemberOn } from '../../src/plan/state/current-member.js'
import { hostOf } from '../../src/plan/state/hosts.js'
import { planDigest } from '../../src/plan/steps/digest.js'
import { advisedRunOf } from '../../src/report/next-run.js'
import { createMemberFinder } from '../../src/run/locate/for-changes.js'
import type { Recording } from './recording.js'
import { advisedInputs, requestsFor, type Texts } from './requests.js'
import type { RecordedSessions } from './sessions.js'

interface Result {
  readonly text: string
  /** The run that a refusal advises. */
  readonly advised?: AdvisedRun | undefined
  /** The members that the discovery found on the first three hosts. */
  readonly members?: readonly (CurrentMember | undefined)[]
}

export interface PlannedRequests {
  /** A line for each request: its plan, then the advised run of each refusal and that run's plan. */
  readonly text: string
  /** The members found for each request, keyed by the request's name. */
  readonly members: ReadonlyMap<string, Result['members']>
}

export const planRequests = async (
  recording: Recording,
  sessions: RecordedSessions,
): Promise<PlannedRequests> => {
  const lines: string[] = []
  const members = new Map<string, Result['members']>()
  for (const [name, inputs] of requestsFor(recording)) {
    const result = await planRequest(inputs, recording, sessions)
    members.set(name, result.members)
    lines.push(
      `${[name, result.text, ...(await followAdvice(result, inputs, recording, sessions))].join(' | ')}\n`,
    )
  }
  return { text: lines.join(''), members }
}

const followAdvice = async (
  { advised }: Result,
  refused: Texts,
  recording: Recording,
  sessions: RecordedSessions,
  followed: readonly string[] = [],
): Promise<readonly string[]> => {
  if (advised === undefined) return []
  const described = `advice: ${describeAdvice(advised, recording)}`
  if (followed.includes(described)) return [`${described} (circular)`]
  const inputs = advisedInputs(refused, advised, recording)
  if (!['plan', 'deploy'].includes(inputs['operation']!)) return [described]
  const result = await planRequest(inputs, recording, sessions)
  return [
    described,
    result.text,
    ...(await followAdvice(result, inputs, recording, sessions, [...followed, described])),
  ]
}

const planRequest = async (texts: Texts, recording: Recording, hosts: RecordedSessions): Promise<Result> => {
  const now = new Date(recording.time)
  const inputs = readInputs((name) => texts[name] || (DEFAULTS.get(name) ?? ''), {}, now)
  const sessions = stayingAndLeavingMembers(inputs.request).map(({ ssh, name }) =>
    hosts.sessionTo(ssh.host, name),
  )
  const { desired, ...found } = await createMemberFinder(
    { inputs, desired: assumedState(inputs.request), ci: { warning: () => {} } },
    sessions,
  )()
  const observed = await withObservedUsers(desired, found, inputs.secrets.userPasswords)
  const members = recording.addresses.slice(0, 3).map((address) => {
    const member = stayingAndLeavingMembers(desired).find(({ ssh }) => ssh.host === address)
    return member && currentMemberOn(hostOf(observed, member))
  })
  const { plan, target } = planRun(desired, observed, { now })
  if (plan.kind === 'blocked') {
    const { kinds = [], advice, what } = blockedFailure(plan).facts
    const remedies = [...new Set(plan.findings.map(remedyKindOf))].join()
    return {
      members,
      text: `refused: ${kinds.join(' ')}${advice ? '' : ` (${remedies})`}`,
      advised: advisedRunOf({ what, advice }),
    }
  }
  const digest = planDigest(plan, target, { runDesired: desired, hosts: observed.hosts })
  return { members, text: `${digest.slice(0, 12)} ${outline(plan, desired, recording)}` }
}

/** Lists the stages of each step with the numbers of their hosts, and `...` if the plan is open-ended. */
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
