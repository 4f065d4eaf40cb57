import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import { tracesOf } from '../support/refusal.js'
import { secretsSeen } from '../support/secrets.js'

export type Texts = Readonly<Record<string, string>>

export const HOSTS = [1, 2, 3]

/** The same value for each host. */
export const thrice = <T>(value: T): readonly T[] => HOSTS.map(() => value)

/** What a shell line prints on each host, trimmed. */
export const onAll = (lab: Lab, line: string): Promise<readonly string[]> =>
  Promise.all(HOSTS.map(async (host) => (await lab.on(host, line)).trim()))

/** Does `work`, and checks that the files, processes and listeners of all hosts are as before. */
export const changingNothing = async <T>(lab: Lab, work: () => Promise<T>): Promise<T> => {
  // A restore plan opens the snapshot in a temporary etcd below /var/lib, which changes that directory's
  // times.
  const lines = async () =>
    (await tracesOf(lab, HOSTS)).map((all) => all.split('\n').filter((one) => !one.startsWith('/var/lib d ')))
  const before = await lines()
  const result = await work()
  expect(await lines()).toEqual(before)
  return result
}

/** The input that lets a run do only what this plan has shown. */
export const approving = ({ outputs }: RunResult): Texts => {
  expect(outputs['plan-digest']).toMatch(/^[\da-f]{64}$/)
  return { 'expect-plan': outputs['plan-digest']! }
}

/** Returns everything that a run printed or left for later steps of its job. */
export const publishedBy = ({ log, post, summary, outputs, report }: RunResult): string =>
  [log, post.log, summary, JSON.stringify([outputs, report])].join('\n')

/**
 * Checks texts, and the journals of `hosts`, for the keys of the CA, of the login and of the members on
 * `hosts`.
 */
export const expectNoSecretIn = async (lab: Lab, texts: readonly string[], hosts = HOSTS): Promise<void> => {
  // Sampling processes and temporary files would use much of a core.
  const noSamples = { seen: new Map<string, string>(), stop: () => Promise.resolve() }
  expect(await secretsSeen(lab, noSamples, texts.join('\n'), hosts)).toEqual([])
}
