import { describe, expect, it } from 'vitest'
import type { Ci } from '../../src/ci/port.js'
import type { StoredSnapshot } from '../../src/cluster/data/snapshots.js'
import type { Desired } from '../../src/cluster/desired.js'
import { recordFacts } from '../../src/plan/record.js'
import { planRetention } from '../../src/plan/stages/retention.js'
import { deletesMoreThanUsual, logWithoutRepeats, requireApproval } from '../../src/terminal/approval.js'
import { running } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'

const ID = 'cdf818194e3a8c32'
const deploy = w.desired
const destroy = (confirm = ''): Desired => ({
  ...deploy,
  operation: 'destroy',
  destroy: { confirm, gone: [], removeData: false },
})

describe('the approval prompt', () => {
  const ask = async (asked: Desired, needsConfirm: string | undefined, answer?: string) => {
    let question = ''
    const prompt =
      answer === undefined ? undefined : (text: string) => ((question = text), Promise.resolve(answer))
    const refusal = await requireApproval(
      asked,
      { kind: 'ready', stages: [], summary: 'do it', needsConfirm },
      { prompt, clusterName: 'staging' },
    ).then(
      () => '',
      (error: Error) => error.message,
    )
    return [question.trim().split('\n').at(-1), refusal]
  }
  const UNCHANGED = 'nothing was changed on any host'

  it.each([
    [deploy, undefined, 'y', 'Do this? [y/N]', ''],
    [deploy, undefined, '', 'Do this? [y/N]', `deploy was not approved: the answer was no; ${UNCHANGED}.`],
    [destroy(), ID, ID.toUpperCase(), `To do this, type the cluster's ID, ${ID}:`, ''],
    [
      destroy(),
      ID,
      'yes',
      `To do this, type the cluster's ID, ${ID}:`,
      `destroy was not approved: the answer was not ${ID}; ${UNCHANGED}.`,
    ],
    [destroy(), undefined, 'staging', "To do this, type the cluster's name, staging:", ''],
    [destroy(ID), ID, 'yes', 'Do this? [y/N]', ''],
  ])(
    'asks for yes, the cluster ID or the cluster name, and accepts only that answer (case %#)',
    async (asked, needsConfirm, answer, question, refusal) => {
      expect(await ask(asked, needsConfirm, answer)).toEqual([question, refusal])
    },
  )

  it('lists the planned steps that cannot be undone', async () => {
    const stages = [{ kind: 'compact', items: [{ member: 'm1', reason: '' }] }] as const
    const questions: string[] = []
    const prompt = (text: string) => (questions.push(text), Promise.resolve('y'))
    await requireApproval(
      deploy,
      { kind: 'ready', stages, summary: 'do it' },
      { prompt, clusterName: 'staging' },
    )
    expect(questions.join().trim()).toBe(
      'Plan for staging: do it.\nCannot be undone: compact the history of m1.\nDo this? [y/N]',
    )
  })

  it('fails without a terminal, and lists the flags to add', async () => {
    expect((await ask(destroy(), ID))[1]).toBe(
      `destroy asks before it changes staging, and there is no terminal: its plan is: do it; ${UNCHANGED}; ` +
        `to skip the confirmation, add --yes --confirm ${ID}.`,
    )
  })
})

it.each([
  [7, 7, 7, false],
  [7, 7, 9, false],
  [7, 7, 6, true],
  [6, 7, 6, true],
  [2, 7, 3, false],
  [5, undefined, 5, false],
  [5, undefined, 4, true],
])(
  'a backup asks for approval only if it deletes more than usual (%d stored, previously kept %s, snapshot-keep %d, asks: %s)',
  (stored, recorded, keep, asks) => {
    const seen = running('3.5.30', '3.5.30', '3.5.30')
    const found = w.names.flatMap((member) =>
      Array.from({ length: stored }, (_, age) => {
        const time = `2026-01-${20 - age}T00:00:00Z`
        const kept = recorded && { keep: { count: recorded, time } }
        return {
          path: `/${age}.db`,
          member,
          clusterId: seen.cluster!.clusterId,
          time,
          ...kept,
        } as StoredSnapshot
      }),
    )
    const observed = { ...seen, snapshots: { found, hosts: 3, hostsRead: 3 } } as typeof seen
    const { isKeepOmitted, ...policy } = deploy.snapshot
    const desired: Desired = { ...deploy, operation: 'backup', mode: 'plan', snapshot: { ...policy, keep } }
    const member = w.names[0]!
    const items = [{ member, reason: '', ...planRetention(desired, observed, member) }]
    const plan = { stages: [{ kind: 'snapshot', items }] } as const
    expect(deletesMoreThanUsual(plan, { recorded: recordFacts(desired, observed, w.now) }, [])).toBe(asks)
  },
)

it('after approval, the log does not repeat the plan, but prints all later lines', () => {
  const printed: string[] = []
  const print = (line: string): void => void printed.push(line)
  const { first, second, markShown } = logWithoutRepeats({ info: print, warning: print } as Ci)
  for (const log of [first, second]) {
    log.info('restart a')
    log.warning('careful')
  }
  markShown('the summary')
  second.info('the summary')
  second.info('restart a')
  expect(printed).toEqual(['restart a', 'careful', 'restart a'])
})

it('after approval, the log does not repeat a heading', async () => {
  const titles: string[] = []
  const group: Ci['group'] = (title, work) => (titles.push(title), work())
  const { first, second } = logWithoutRepeats({ group } as Ci)
  for (const [log, title] of [
    [first, 'Plan'],
    [second, 'Plan'],
    [second, 'Roll'],
  ] as const)
    expect(await log.group(title, () => Promise.resolve(title))).toBe(title)
  expect(titles).toEqual(['Plan', 'Roll'])
})
