import { describe, expect, it } from 'vitest'
import { Failure, advisedRun } from '../../src/failure.js'
import { inputFailure } from '../../src/inputs/table.js'
import { blockedFailure, blocked } from '../../src/plan/blocked.js'
import { aboutMembers, type Finding } from '../../src/plan/plan.js'
import { layOutError } from '../../src/report/error-layout.js'
import type { CommandFor } from '../../src/report/next-run.js'
import { makeRedactor } from '../../src/report/redact.js'
import { combineHostFailures } from '../../src/ssh/session.js'
import { expectSameFacts } from '../e2e/support/error-layout.js'

const commandFor: CommandFor = ({ set = {} }) => ['etcd-deploy', ...Object.entries(set).flat()].join(' ')

/** Returns the CLI's layout, after checking that the layout for CI has the same facts. */
const shown = (error: unknown): string => {
  expectSameFacts(layOutError(error, String), (error as Error).message)
  return `Error: ${layOutError(error, String, commandFor)}`
}

const finding = (member: string, problem: string, input: string): Finding => ({
  kind: 'member-down',
  about: aboutMembers(member),
  problem,
  next: `set ${input} to true`,
  advice: { set: { [input]: 'true' } },
})
const refusal = (...findings: Finding[]): Failure =>
  blockedFailure(blocked('refused', { findings }), { state: 'unchanged' })

const unreachable = (number: number, why = `refused by 10.0.0.${number}:22`): Failure =>
  new Failure({
    where: `n${number} (root@10.0.0.${number}:22)`,
    hosts: [
      { where: `n${number} (root@10.0.0.${number}:22)`, name: `n${number}`, address: `10.0.0.${number}` },
    ],
    what: 'cannot connect',
    why,
    next: 'start sshd',
  })

describe('a printed error', () => {
  it("has no member prefix if its message already starts with that member's name", () => {
    expect(shown(new Failure({ where: 'n1', what: 'n1 is down' }))).toBe('Error: n1 is down.')
    expect(shown(new Failure({ where: 'n1', what: 'n10 is down' }))).toBe('Error: n1: n10 is down.')
  })

  it('has separate lines for the cause, the state, the next step and the suggested command', () => {
    const facts = { where: 'n2', what: 'not healthy', why: 'etcd exited', state: 'n2 was rolled back' }
    expect(shown(new Failure({ ...facts, next: 'run the backup operation', nextRun: advisedRun('backup') })))
      .toMatchInlineSnapshot(`
      "Error: n2: not healthy.
        Cause: etcd exited.
        State: n2 was rolled back.
        Next:  run the backup operation.
                 etcd-deploy operation backup"
    `)
  })

  it('is one line for an unexpected error', () => expect(shown(new Error('boom'))).toBe('Error: boom.'))

  it('lists the hosts whose problems differ only in their address', () => {
    expect(shown(combineHostFailures([unreachable(1), unreachable(11)], 3))).toMatchInlineSnapshot(`
      "Error: 2 of 3 hosts are unusable.
        Cause: n1 (root@10.0.0.1:22), n11 (root@10.0.0.11:22): cannot connect.
               refused by <host>:22.
        Next:  start sshd."
    `)
  })

  it('keeps different problems apart', () => {
    const failures = [unreachable(1, 'bad key'), unreachable(2), unreachable(3, 'bad key')]
    expect(shown(combineHostFailures(failures, 3))).toMatchInlineSnapshot(`
      "Error: 3 of 3 hosts are unusable.
        - n1 (root@10.0.0.1:22), n3 (root@10.0.0.3:22): cannot connect
          Cause: bad key.
          Next:  start sshd.
        - n2 (root@10.0.0.2:22): cannot connect
          Cause: refused by 10.0.0.2:22.
          Next:  start sshd."
    `)
  })

  it('shows one Cause line if a plan is refused for the same reason on every member', () => {
    expect(shown(refusal(finding('n1', 'no data', 'prune'), finding('n2', 'no data', 'prune'))))
      .toMatchInlineSnapshot(`
      "Error: refused.
        Cause: n1, n2: no data.
        State: unchanged.
        Next:  set prune to true.
                 etcd-deploy prune true"
    `)
  })

  it('lists members with the same configuration difference on one line', () => {
    const differences = ['n1', 'n2'].map(
      (member) => ({ member, aspect: 'unit', fixedBy: 'restart', detail: 'differs' }) as const,
    )
    expect(shown(blockedFailure(blocked('refused', { differences })))).toContain('- n1, n2: unit: differs\n')
  })

  it('combines the advice of several findings in one command', () => {
    expect(shown(refusal(finding('n1', 'no data', 'prune'), finding('n2', 'moved', 'move-data'))))
      .toMatchInlineSnapshot(`
      "Error: refused.
        - n1: no data
          Next:  set prune to true.
        - n2: moved
          Next:  set move-data to true.
        State: unchanged.
        Next:  fix the problems listed here, then run again.
                 etcd-deploy prune true move-data true"
    `)
  })

  it('merges identical health problems of members, and keeps the other causes', () => {
    const causes = [
      ...['n1', 'n2'].map((subject) => ({ text: `${subject} is unhealthy: timeout`, subject })),
      { text: 'there is no leader' },
      { text: 'n1 was stopped' },
    ]
    const hosts = ['n1', 'n2'].map((name) => ({ where: name, name, address: '' }))
    const why = causes.map(({ text }) => text).join('; ')
    expect(shown(new Failure({ what: 'not healthy', causes, why, hosts }))).toMatchInlineSnapshot(`
      "Error: not healthy.
        Cause: n1, n2: each is unhealthy: timeout.
               there is no leader.
               n1 was stopped."
    `)
  })

  it('shows a reason that has replaced the causes', () => {
    const failure = new Failure({ what: 'not healthy', why: 'a; b', causes: [{ text: 'a' }, { text: 'b' }] })
    expect(shown(failure.withFacts({ why: 'c' }))).toBe('Error: not healthy.\n  Cause: c.')
  })

  it('does not take the first word of a line for a host', () => {
    const lines = ['read: timed out', 'write: timed out']
    const causes = lines.map((text) => ({ text }))
    const hosts = ['read', 'write'].map((name) => ({ where: name, name, address: '' }))
    expect(shown(new Failure({ what: 'no answer', why: lines.join('; '), causes, hosts, each: lines })))
      .toMatchInlineSnapshot(`
      "Error: no answer.
        Cause: read: timed out.
               write: timed out.
        - read: timed out
        - write: timed out"
    `)
  })

  it('lists invalid inputs above the state', () => {
    const problems = ['hosts', 'ca-key'].map((input) => ({ input, value: '', rule: 'is empty', example: '' }))
    expect(shown(inputFailure(problems))).toMatchInlineSnapshot(`
      "Error: 2 invalid inputs.
        - hosts is empty
        - ca-key is empty
        State: no host was contacted and nothing was changed."
    `)
  })

  it.each(['ab\ncd', 'ab: cd', 'abcd.', 'x 10.0.0.1 y'])('masks the secret %j', (secret) => {
    const redact = makeRedactor([secret])
    expect(layOutError(new Failure({ what: 'no', why: secret, each: [secret] }), redact)).toBe(
      'no.\n  Cause: ***.\n  - ***',
    )
  })
})
