/**
 * Reads why a run was refused or unhealthy from stable identifiers, so that tests do not depend on wording.
 */
import { expect } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import type { FindingDocument, ReportDocument } from '../../../src/report/json.js'

export const reportOf = ({ report }: RunResult): ReportDocument => report as ReportDocument

/** The kinds of the findings or health problems that a run failed for, each once; empty if it has none. */
export const kindsOf = (result: RunResult): readonly string[] => reportOf(result).failed?.kinds ?? []

/** Returns the titles of the sections that a run went through, whether or not its log shows them. */
export const partsOf = (result: RunResult): string =>
  reportOf(result)
    .timings.map(({ label }) => label)
    .join('\n')

/** The findings that block a run's plan. */
export const findingsOf = (result: RunResult): readonly FindingDocument[] =>
  reportOf(result).plan?.findings ?? []

/** Returns the inputs that a refusal of this kind advises. Fails if the run has no such advice. */
export const advisedInputs = (result: RunResult, kind: string): Readonly<Record<string, string>> => {
  const inputs = findingsOf(result).find((one) => one.kind === kind)?.advice?.set
  expect(inputs, `the advice for ${kind} in:\n${result.log}`).toBeDefined()
  return inputs!
}

/**
 * Matches an entry of `findingsOf` by its kind, optionally its subject, and facts such as a path or an input
 * name, each of which must appear in its problem or advice.
 */
export const finding = (kind: string, member?: string, ...facts: readonly string[]): unknown =>
  expect.toSatisfy(
    (found: FindingDocument) =>
      found.kind === kind &&
      (member ?? found.member) === found.member &&
      facts.every((fact) => `${found.problem} ${found.next}`.includes(fact)),
    `a finding ${[kind, member, ...facts].filter(Boolean).join(', ')}`,
  )
