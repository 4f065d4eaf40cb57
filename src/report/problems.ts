/**
 * Splits an error into the parts that the log prints: a headline, its reasons, the state, the advice, and a
 * list of individual problems. Reasons and problems that several hosts share are merged.
 */
import { editProse } from '../advised-command.js'
import { groupBy } from '../cluster/group-by.js'
import {
  type Cause,
  errorChain,
  Failure,
  failureFacts,
  type NamedHost,
  type Problem,
  withoutPeriod,
} from '../failure.js'
import { redactAll } from './redact.js'

/** The advice comes as text (`next`), and as runs that the CLI prints as a command (`nextRun`, `advice`). */
export interface ErrorParts extends Problem {
  /** `why`, split into independent reasons. */
  readonly causes: readonly string[]
  /** The individual problems, if several things failed. */
  readonly items: readonly Problem[]
}

/** Masks secrets first, because they would no longer match once their text is split or indented. */
export const errorParts = (error: unknown, redact: (text: string) => string): ErrorParts => {
  const mask = <T>(data: T): T => redactAll(data, { redact, redactName: redact })
  const { what, where, why = '', state, next, nextRun, advice, ...others } = mask(shownFacts(error))
  // Some failures have their state and list inside the headline, and provide them separately here.
  const splitHeadline = error instanceof Failure ? mask(error.facts.whatInParts) : undefined
  const problemByText = new Map(mask(problemEntries(error)))
  const hosts = mask(errorChain(error).flatMap((one) => (one instanceof Failure && one.facts.hosts) || []))
  const causes = (error instanceof Failure && mask(error.facts.causes)) || [{ text: why }]
  const nonEmptyCauses = causes.filter(({ text }) => text !== '')
  const items = [...(splitHeadline?.items ?? []), ...(others.each ?? [])].map(
    (text) => problemByText.get(text) ?? { what: withoutPeriod(text) },
  )
  return {
    what: splitHeadline?.what ?? what,
    where,
    causes: mergeCauses(nonEmptyCauses, hosts),
    state: state ?? splitHeadline?.state,
    next,
    nextRun,
    advice,
    items: mergeProblems(items, hosts),
  }
}

const shownFacts = (error: unknown) => ({
  ...failureFacts(error),
  nextRun: error instanceof Failure ? error.facts.nextRun : undefined,
})

/** Pairs each text that an error may list with its structured form, from the error and its nested errors. */
const problemEntries = (error: unknown): readonly (readonly [string, Problem])[] => {
  if (error instanceof AggregateError) return error.errors.flatMap(problemEntries)
  if (!(error instanceof Failure)) return []
  const { each: itemTexts = [], problems = [], cause: innerError } = error.facts
  const ownEntry = itemTexts.length === 0 ? [[error.message, shownFacts(error)] as const] : []
  return [...ownEntry, ...problems, ...problemEntries(innerError)]
}

/** Merges problems that are equal, or that differ only in the name and address of their host. */
const mergeProblems = (problems: readonly Problem[], hosts: readonly NamedHost[]): readonly Problem[] => {
  const keyOf = ({ where, what, why, state, next, nextRun, advice }: Problem): string =>
    JSON.stringify([where === undefined, what, why, state, next, nextRun, advice])
  const mergeBy = (all: readonly Problem[], generalize: (problem: Problem) => Problem): readonly Problem[] =>
    groupBy(all, (problem) => keyOf(generalize(problem))).map((group) => {
      const locations = new Set(group.map(({ where }) => where))
      return locations.size === 1 ? group[0] : { ...generalize(group[0]), where: [...locations].join(', ') }
    })
  const withoutEqualOnes = mergeBy(problems, (problem) => problem)
  return mergeBy(withoutEqualOnes, (problem) => withHostPlaceholders(problem, hosts))
}

/** Replaces the host's address and name with placeholders, except in commands, which must stay exact. */
const withHostPlaceholders = (problem: Problem, hosts: readonly NamedHost[]): Problem => {
  const { name = problem.where, address } = hosts.find(({ where }) => where === problem.where) ?? {}
  const generalize = (text: string): string =>
    editProse(text, (prose) =>
      prose.replace(/\[[\da-f:]+\]|\w+(?:[.-]\w+)*/g, (word) =>
        word === address || word === `[${address}]` ? '<host>' : word === name ? '<member>' : word,
      ),
    )
  const { what, why, next } = problem
  return { ...problem, what: generalize(what), why: why && generalize(why), next: next && generalize(next) }
}

/** Merges "etcd-1 is down" and "etcd-2 is down" into "etcd-1, etcd-2: each is down". */
const mergeCauses = (causes: readonly Cause[], hosts: readonly NamedHost[]): readonly string[] => {
  const asProblem = ({ text, subject }: Cause): Problem => {
    const host = hosts.find(({ where }) => where === subject)
    return host ? { where: host.where, what: `each${text.slice(host.where.length)}` } : { what: text }
  }
  const originalTexts = new Map(causes.map((cause) => [asProblem(cause), cause.text]))
  return mergeProblems([...originalTexts.keys()], hosts).map(
    (one) => originalTexts.get(one) ?? `${one.where}: ${one.what}`,
  )
}
