import { describe, expect, it } from 'vitest'
import type { Observed } from '../../../src/cluster/observed.js'
import { renderMessage } from '../../../src/message.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { type Stage, stagesBeforeReplan } from '../../../src/plan/stage.js'
import {
  dependentEffects,
  idleDependentWarnings,
  withDependentEffects,
} from '../../../src/plan/warnings/dependents.js'
import { planLines } from '../../../src/report/lines.js'
import { changed, running, service } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import * as w from '../fixtures.js'

const shown = (observed: Observed) => {
  const plan = withDependentEffects(makePlan(w.desired, observed, { now: w.now }), observed.hosts)
  return plan.kind === 'ready' ? plan : expect.unreachable(plan.summary)
}

/** Returns stages with one item each, from a text like `roll:a`. */
const stagesOf = (words: string): readonly Stage[] =>
  words.split(' ').map((word) => {
    const [kind, member, act] = word.split(':')
    return { kind, items: [{ member, act, reason: '' }] } as Stage
  })

describe('systemd units that depend on etcd', () => {
  const hosts = [{ member: 'a', service: { dependents: ['patroni.service'] } }]

  it.each([
    ['roll:a', 'restarted'],
    ['relocate:a', 'and started again'],
    ['force:a', 'and started again'],
    ['disband:a', 'and started again'],
    ['make-ready:a:clear join:a', 'and started again'],
    ['restore-stop:a restore-open:a verify:a', 'and started again'],
    ['restore-stop:a restore-open:a verify:b', 'not started again'],
    ['remove:a retire:a', 'not started again'],
    ['shut-down:a', 'not started again'],
  ])('are listed in a plan with the steps %s', (stages, fate) =>
    expect(dependentEffects(stagesOf(stages), hosts).map(renderMessage)).toEqual([
      expect.stringMatching(new RegExp(`^a: patroni.service .*${fate}`)),
    ]),
  )

  it.each(['roll:b', 'certificates:a', 'defragment:a', 'start:a'])(
    'are not listed in a plan with the steps %s',
    (stages) => expect(dependentEffects(stagesOf(stages), hosts)).toEqual([]),
  )

  it('are in the plan, and not in its digest', () => {
    const plain = running('3.6.13', '3.6.13', '3.6.13')
    const dependents = ['patroni.service', 'haproxy.service']
    const used = {
      ...plain,
      hosts: plain.hosts.map((host) => ({ ...host, ...service({ dependents })(host) })),
    }
    expect(planLines(shown(used))).toContain(
      `  clients will notice: ${w.names.join(', ')}: haproxy.service, patroni.service will be restarted with etcd`,
    )
    expect(digestFor(shown(used), w.desired)).toBe(digestFor(shown(plain), w.desired))
  })

  it.each([
    ['restore-stop:a restore-open:a verify:a', [], 1],
    ['start:a', [], 1],
    ['force:a', [], 1],
    ['start:a', ['patroni.service'], 0],
    ['shut-down:a', [], 0],
    ['start:b', [], 0],
  ])(
    'that stay down after the steps %s cause a warning, unless the run will start them (%j)',
    (stages, notedDependents, warnings) => {
      const service = { idleDependents: ['patroni.service'], notedDependents }
      expect(idleDependentWarnings(stagesOf(stages), [{ member: 'a', service }]).map(renderMessage)).toEqual(
        Array(warnings).fill(expect.stringMatching(/^a: .*systemctl start patroni.service$/)),
      )
    },
  )

  it('do not cause any change by themselves', () =>
    expect(shown(changed({ 0: service({ dependents: ['patroni.service'] }) })).stages).toEqual([]))

  it('cause a warning, but do not block the plan, while an earlier run has left them down', () => {
    const { stages, warnings } = shown(changed({ 1: service({ downDependents: ['patroni.service'] }) }))
    expect(stages).toEqual([])
    expect(warnings?.map(renderMessage)).toContainEqual(
      expect.stringMatching(`^${w.names[1]}: .* have been down .*: patroni.service$`),
    )
  })

  it('are started first if an earlier run has stopped them', () => {
    const { stages, clientEffects } = shown(changed({ 1: service({ notedDependents: ['patroni.service'] }) }))
    expect(stagesBeforeReplan(stages)).toMatchObject([{ kind: 'resume', items: [{ member: w.names[1] }] }])
    expect(clientEffects?.map(renderMessage)).toEqual([
      expect.stringContaining('patroni.service, which an earlier run stopped'),
    ])
  })
})
