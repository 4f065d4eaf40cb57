/** Checks that apply to the log of every run. */
import { expect } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import { findingsOf, reportOf } from './findings.js'
import { shownLog } from './shape.js'

/** The phases that take a member out of service, renew its certificate, or add or remove it. */
const CHANGING = new Set(['restart', 'reboot', 'prove', 'defragment', 'add', 'remove', 'move'])

/** Returns the lines that report a member's turn, in order, each split into the member and the rest. */
export const turnsIn = ({ log }: RunResult): readonly { readonly member: string; readonly said: string }[] =>
  [...log.matchAll(/^([^\s:]\S*): (.* at \d\d:\d\d:\d\d UTC.*)$/gm)].map(([, member = '', said = '']) => ({
    member,
    said,
  }))

/**
 * Checks that a log has no routine messages, prints the plan's summary, each finding, each warning and the
 * failure only once, and has one line for each turn in the report. A run that passed must have no empty
 * section.
 */
export const expectReadableLog = (result: RunResult): void => {
  const log = shownLog(result)
  const { plan, phases, failed } = reportOf(result)
  // A plan of several steps has a numbered line for each, which repeats the summary's text.
  const lines = log.split('\n').filter((line) => !/^ {2}\d+\. |^continuing as planned/.test(line))
  const told = [
    plan?.summary,
    failed?.what,
    ...findingsOf(result).map(({ problem }) => problem),
    ...result.warnings,
  ]
  const repeated = told.filter((text) => text && lines.filter((line) => line.includes(text)).length > 1)
  expect(repeated, log).toEqual([])
  expect(log).not.toMatch(/^took |: logged in as /m)
  if (result.exitCode === 0) expect(log).not.toMatch(/^::group::.*\n::endgroup::/m)

  const turns: { member: string; isChanged: boolean }[] = []
  for (const { member, phase } of phases ?? []) {
    if (turns.at(-1)?.member !== member) turns.push({ member, isChanged: false })
    turns.at(-1)!.isChanged ||= CHANGING.has(phase)
  }
  expect(
    turnsIn(result).map(({ member }) => member),
    log,
  ).toEqual(turns.filter(({ isChanged }) => isChanged).map(({ member }) => member))
}
