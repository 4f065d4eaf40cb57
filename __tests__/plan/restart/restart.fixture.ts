import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { BootFacts, RestartMarker } from '../../../src/cluster/roll/restarts.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { readyOf } from '../acts.js'
import { changed } from '../change/fixtures.js'
import * as w from '../fixtures.js'

export const [one, two, three] = w.names as [string, string, string]
export const HOUR_MS = 3_600_000

export const RESTART: Desired = { ...w.desired, operation: 'restart' }
export const NEEDED: Desired = {
  ...w.desired,
  operation: 'reboot',
  reboot: { when: 'needed', timeoutMs: 900_000 },
}
export const ALWAYS: Desired = { ...NEEDED, reboot: { when: 'always', timeoutMs: 900_000 } }
export const PATCHING: Desired = { ...NEEDED, roll: { ...NEEDED.roll, beforeMember: 'patch' } }
export const STARTING: Desired = { ...NEEDED, roll: { ...NEEDED.roll, afterMember: 'start' } }

export type Boots = Readonly<Record<number, Partial<BootFacts>>>

export const withBoots = (boots: Boots, observed = changed({})): Observed => ({
  ...observed,
  boots: observed.hosts.map(({ member }, index) => ({
    member,
    bootId: `boot-${index}`,
    isShuttingDown: false,
    missing: [],
    need: { answer: 'no', reason: 'nothing asks for it' },
    fleeting: [],
    services: [],
    route: { from: '10.0.0.99', to: `10.0.0.${index + 1}` },
    ...boots[index],
  })),
})
export const planFor = (desired: Desired, boots: Boots = {}, observed?: Observed): Plan =>
  makePlan(desired, withBoots(boots, observed), { now: w.now })
export const turnsOf = (plan: Plan) => membersIn(readyOf(plan).stages, 'restart', 'reboot')

export const NEEDS = { need: { answer: 'yes', reason: 'it has a new kernel' } } as const
export const CANNOT_TELL = { need: { answer: 'unknown', reason: 'it has no kernel in /boot' } } as const
export const noted = (more: Partial<RestartMarker> = {}) => ({
  note: { ageMs: HOUR_MS, hadEffect: true, isOpen: false, ...more },
})

export const EVENTS = { pid: 7, unit: 'etcd-events.service', argv: ['etcd'] }
