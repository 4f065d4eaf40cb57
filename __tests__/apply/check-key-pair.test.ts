import { describe, expect, it } from 'vitest'
import { stageFilesForRestarts } from '../../src/apply/stages/change.js'
import type { RestartCause, Stage } from '../../src/plan/stage.js'
import type { Command } from '../../src/ssh/host-session.js'
import { names } from '../plan/fixtures.js'
import { type Answer, hostsThat } from './context.fixture.js'

const member = names[0]!
const ACCEPTED = { stdout: 'accepted\n' }
const REJECTED = { stderr: 'x509: invalid certificate policies\n' }

/** Stages one member, whose scratch etcd gives these answers in turn. e2e/tls-health/kept-certificate uses a real one. */
const stage = async (
  parts: readonly RestartCause[],
  answers: readonly Answer[],
  stages: readonly Stage[] = [],
) => {
  const trials: Command[] = []
  const { context, said } = hostsThat(
    (_, command) => (command.label.includes('key and certificate') ? answers[trials.push(command) - 1]! : {}),
    { stages },
  )
  await stageFilesForRestarts([{ member, parts, reason: '' }], {
    ...context,
    fileProvider: {
      createScratchKeyPair: () => Promise.reject(new Error('not here')),
      issue: () => Promise.reject(new Error('not here')),
      certificateFor: () => Promise.resolve({ certificatePem: '<renewed>', privateKeyPem: () => '<key>' }),
      archiveFor: () =>
        Promise.resolve({ path: '/a.tar.gz', sha256: 'ab'.repeat(32), size: 1, arch: 'amd64' }),
    },
  })
  return { trials, log: said.join('\n') }
}

describe("the test of whether etcd accepts a member's key and certificate before its restart", () => {
  it.each<[RestartCause[], number]>([
    [['unit', 'process'], 0],
    [['release'], 1],
    [['ca'], 1],
    [['release', 'ca', 'certificate'], 1],
  ])('for a change of %j runs %i times', async (parts, times) => {
    expect((await stage(parts, [ACCEPTED])).trials).toHaveLength(times)
  })

  it('uses the certificate that an earlier step renewed, with the key on the host', async () => {
    const { trials } = await stage(
      ['release'],
      [ACCEPTED],
      [{ kind: 'certificates', items: [{ member, reason: '' }] }],
    )
    expect(String(trials[0]!.stdin)).toMatch(/<renewed>$/)
  })

  it('stops the run if etcd rejects the certificate only with the change', async () => {
    await expect(stage(['ca'], [REJECTED, ACCEPTED])).rejects.toThrow(
      /with the new ca-cert rejects the member's current certificate: x509: invalid certificate policies; no member was restarted/,
    )
  })

  it.each([
    ['also fails without the change', [REJECTED, REJECTED]],
    ['cannot be run', [{ code: 21, stderr: 'no space' }]],
    ['is inconclusive', [{ stderr: 'context deadline exceeded' }]],
  ])('is logged, and does not stop the run, if it %s', async (_, answers) => {
    const { log, trials } = await stage(['release'], answers)
    expect(log).toContain('could not check')
    expect(trials).toHaveLength(answers.length)
  })
})
