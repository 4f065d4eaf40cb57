/**
 * Splits an error into its problems, and merges those that several hosts share. An error's `each` is its list
 * of items, as texts.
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

export interface ErrorParts extends Problem {
  /** `why`, split into independent reasons. */
  readonly causes: readonly string[]
  readonly items: readonly Problem[]
}

/** Masks secrets first, because they would no longer match once their text is split or indented. */
export const errorParts = (error: unknown, redact: (text: string) => string): ErrorParts => {
  const mask = <T>(data: T): T => redactAll(data, { redact, redactName: redact })
  const { what, where, why = '', state, next, nextRun, advice, each = [] } = mask(shownFacts(error))
  const parts = error instanceof Failure ? mask(error.facts.whatInParts) : undefined
  const problemByText = new Map(mask(problemsByText(error)))
  const hosts = mask(errorChain(error).flatMap((one) => (one instanceof Failure && one.facts.hosts) || []))
  const causes = (error instanceof Failure && mask(error.facts.causes)) || [{ text: why }]
  const items = [...(parts?.items ?? []), ...each].map(
    (text) => problemByText.get(text) ?? { what: withoutPeriod(text) },
  )
  return {
    what: parts?.what ?? what,
    where,
    causes: mergeCauses(
      causes.filter(({ text }) => text !== ''),
      hosts,
    ),
    state: state ?? parts?.state,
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

/** Finds the facts behind the texts in `each`, which are findings or the messages of other failures. */
const problemsByText = (error: unknown): readonly (readonly [string, Problem])[] => {
  if (error instanceof AggregateError) return error.errors.flatMap(problemsByText)
  if (!(error instanceof Failure)) return []
  const { each = [], problems = [], cause } = error.facts
  const itself = each.length === 0 ? [[error.message, shownFacts(error)] as const] : []
  return [...itself, ...problems, ...problemsByText(cause)]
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
  return mergeBy(
    mergeBy(problems, (problem) => problem),
    (problem) => withHostPlaceholders(problem, hosts),
  )
}

/** Commands keep their real values, so problems with different commands stay apart. */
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
  const textByProblem = new Map(causes.map((cause) => [asProblem(cause), cause.text]))
  return mergeProblems([...textByProblem.keys()], hosts).map(
    (one) => textByProblem.get(one) ?? `${one.where}: ${one.what}`,
  )
}
