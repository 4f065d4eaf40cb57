import { expect } from 'vitest'
import { FIX_LISTED_PROBLEMS } from '../../../src/failure.js'

/**
 * Checks that an error in the log has every clause of the `failure` output, which it lays out differently.
 */
export const expectSameFacts = (error: string, failure: string): void => {
  // A single problem's own next step replaces the general one.
  const facts = failure.replace(FIX_LISTED_PROBLEMS, '')
  // Merging moves the names and addresses of hosts out of their clauses.
  const isMerged = /<host>|<member>|: each /.test(error)
  const pieces = facts.split(isMerged ? /[^\w.-]+/ : /\n *-?|[;:] |[()]/)
  const clauses = pieces.map((piece) => piece.trim().replace(/^-$|[.:]$/, ''))
  expect(
    clauses.filter((clause) => !error.includes(clause)),
    error,
  ).toEqual([])
}
