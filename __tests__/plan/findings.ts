import { expect } from 'vitest'
import type { Finding } from '../../src/plan/plan.js'

/** Matches a text that contains these facts, in this order: paths, numbers, names, commands. */
export const mentioning = (...facts: readonly string[]): unknown =>
  expect.stringMatching(
    new RegExp(facts.map((fact) => fact.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('.*')),
  )

/** Matches an entry of `findingsOf` by its rule, its subject, and the facts in its problem. */
export const finding = (kind: string, member: string, ...facts: readonly string[]): unknown =>
  expect.objectContaining({ kind, member, problem: mentioning(...facts) })

/** Matches an entry of `findingsOf` by its rule, its subject, and the facts in its advice. */
export const advice = (kind: string, member: string, ...facts: readonly string[]): unknown =>
  expect.objectContaining({ kind, member, next: mentioning(...facts) })

/** Compares the whole sentences of findings with `wording/NAME.txt`, which `vitest --update` rewrites. */
export const expectWording = async (
  name: string,
  findings: readonly Omit<Finding, 'about'>[],
): Promise<void> => {
  const entries = new Set(findings.map(({ kind, problem, next }) => `${kind}\n  ${problem}\n  ${next}\n`))
  expect(entries.size).toBeGreaterThan(0)
  await expect([...entries].join('\n')).toMatchFileSnapshot(`${import.meta.dirname}/wording/${name}.txt`)
}
