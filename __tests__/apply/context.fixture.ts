import type { VerifyingContext } from '../../src/apply/context.js'
import type { Site } from '../../src/host/site.js'
import { renderMessage } from '../../src/message.js'
import { wantedUnit } from '../../src/plan/differences/unit.js'
import type { ReadyPlan } from '../../src/plan/plan.js'
import type { Command } from '../../src/ssh/host-session.js'
import { convergedState, desired, members, now } from '../plan/fixtures.js'

export interface Answer {
  readonly code?: number
  readonly stdout?: string
  readonly stderr?: string
}

/**
 * Fake hosts on which commands succeed unless `answer` overrides them. `ran` lists "MEMBER: LABEL" in order.
 */
export const hostsThat = (
  answer: (member: string, command: Command) => Answer = () => ({}),
  plan: Pick<ReadyPlan, 'stages'> = { stages: [] },
) => {
  const ran: string[] = []
  const said: string[] = []
  const sites = members.map(
    ({ name }) =>
      ({
        member: name,
        layout: desired.layout,
        target: 'root@host:22',
        run: (command: Command) => {
          ran.push(`${name}: ${command.label}`)
          return Promise.resolve({ code: 0, stdout: '', stderr: '', ...answer(name, command) })
        },
        openTcp: () => Promise.reject(new Error('nothing is forwarded here')),
      }) as unknown as Site,
  )
  const context: VerifyingContext = {
    desired,
    plan,
    cleanupSites: sites,
    startedAt: now,
    observed: convergedState,
    unchangedState: { state: 'as before' },
    hosts: members.map((member, index) => ({
      member,
      currentMember: member,
      machine: 'x86_64',
      site: sites[index]!,
      unit: () => ({ member: member.name, text: wantedUnit(desired, member) }),
    })),
    fileProvider: {
      createScratchKeyPair: () => Promise.reject(new Error('not here')),
      issue: () => Promise.reject(new Error('not here')),
      certificateFor: () => Promise.reject(new Error('not here')),
      archiveFor: () => Promise.reject(new Error('not here')),
    },
    say: (line) => void said.push(line),
    detail: (line) => void said.push(line),
    debug: () => undefined,
    notice: (text) => void said.push(text),
    warn: (message) => void said.push(`warning: ${renderMessage(message)}`),
    audit: ({ member }, what) => Promise.resolve(void ran.push(`${member.name}: audit: ${what}`)),
    activity: { set: () => undefined, clear: () => undefined },
    group: (_, work) => work(),
    markChanged: () => undefined,
    runEngine: () => Promise.reject(new Error('not here')),
    restoreHook: () => Promise.resolve(),
    encrypt: (plain) => Promise.resolve(plain),
    verify: () => Promise.resolve(),
    record: {
      snapshot: () => undefined,
      rollout: () => undefined,
      joining: () => undefined,
      rolledBack: () => undefined,
      downtime: () => undefined,
    },
    signal: new AbortController().signal,
  }
  return { ran, said, context }
}
