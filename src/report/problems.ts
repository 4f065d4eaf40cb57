/** Takes an error apart into its problems, and merges those that several hosts share. */
import { editProse } from '../advised-command.js'
import { groupBy } from '../cluster/group-by.js'
import { Failure, failureFacts, type Problem, withoutStop } from '../failure.js'
import { redactAll } from './redact.js'

export interface ErrorParts extends Problem {
  /** `why`, split into independent reasons. */
  readonly causes: readonly string[]
  readonly items: readonly Problem[]
}

/** Masks secrets first, because they would no longer match once their text is split or indented. */
export const errorParts = (error: unknown, redact: (text: string) => string): ErrorParts => {
  const masked = <T>(data: T): T => redactAll(data, { redact, redactName: redact })
  const { what, where, why = '', state, next, nextRun, advice, each = [] } = masked(shownFacts(error))
  const parts = error instanceof Failure ? masked(error.facts.whatInParts) : undefined
  const known = new Map(masked(problemsByText(error)))
  return {
    what: parts?.what ?? what,
    where,
    causes: splitCauses(why, error instanceof Failure ? masked(error.facts.causes) : undefined),
    state: state ?? parts?.state,
    next,
    nextRun,
    advice,
    items: [...(parts?.items ?? []), ...each].map((text) => known.get(text) ?? splitSubject(text)),
  }
}

const shownFacts = (error: unknown) => ({
  ...failureFacts(error),
  nextRun: error instanceof Failure ? error.facts.nextRun : undefined,
})

/** Callers may have extended or replaced `why` since `causes` was set. */
const splitCauses = (why: string, causes: readonly string[] = []): readonly string[] => {
  const known = `${causes.join('; ')}; `
  return (`${why}; `.startsWith(known) ? [...causes, why.slice(known.length)] : [why]).filter(Boolean)
}

/** Finds the facts behind the texts in `each`, which are findings or the messages of other failures. */
const problemsByText = (error: unknown): readonly (readonly [string, Problem])[] => {
  if (error instanceof AggregateError) return error.errors.flatMap(problemsByText)
  if (!(error instanceof Failure)) return []
  const { each = [], problems = [], cause } = error.facts
  const own = each.length === 0 ? [[error.message, shownFacts(error)] as const] : []
  return [...own, ...problems, ...problemsByText(cause)]
}

/** A name, with or without an address in parentheses, and then a colon or a verb. */
const SUBJECT = /^(\S*[^\s:](?: \([^()]*\))?)(:?) (.+)$/s

/** Lets lines without known facts merge. A line that merges with no other is printed as it was. */
const splitSubject = (text: string): Problem => {
  const [, where, colon, what = ''] = SUBJECT.exec(text) ?? []
  return colon ? { where, what: withoutStop(what) } : { what: withoutStop(text) }
}

/** Merges problems that are equal, or that differ only in the name and address of their host. */
export const mergeProblems = (problems: readonly Problem[]): readonly Problem[] => {
  const keyOf = ({ where, what, why, state, next, nextRun, advice }: Problem): string =>
    JSON.stringify([where === undefined, what, why, state, next, nextRun, advice])
  const merged = (all: readonly Problem[], generalize: (problem: Problem) => Problem): readonly Problem[] =>
    groupBy(all, (problem) => keyOf(generalize(problem))).map((group) => {
      const hosts = new Set(group.map(({ where }) => where))
      return hosts.size === 1 ? group[0] : { ...generalize(group[0]), where: [...hosts].join(', ') }
    })
  return merged(
    merged(problems, (problem) => problem),
    withHostPlaceholders,
  )
}

/** `etcd-1`, `etcd-1 (root@10.0.0.1:22)` or `etcd-1 (https://[::1]:2379)`. */
const NAME_AND_ADDRESS = /^([^\s,]+)(?:$| \((?:\w+:\/\/|[^\s@]+@)?(\[[^\]]+\]|[^\s:)[]+))/

const withHostPlaceholders = (problem: Problem): Problem => {
  const [, name, address] = NAME_AND_ADDRESS.exec(problem.where ?? '') ?? []
  const general = (text: string): string =>
    editProse(text, (prose) =>
      prose.replace(/\[[\da-f:]+\]|\w+(?:[.-]\w+)*/g, (word) =>
        word === address ? '<host>' : word === name ? '<member>' : word,
      ),
    )
  const { what, why, next } = problem
  return { ...problem, what: general(what), why: why && general(why), next: next && general(next) }
}

/** Merges "etcd-1 is down" and "etcd-2 is down" into "etcd-1, etcd-2: each is down". */
export const mergeCauses = (causes: readonly string[]): readonly string[] => {
  const original = new Map(
    causes.map((text): readonly [Problem, string] => {
      const [, where, colon, rest] = SUBJECT.exec(text) ?? []
      return [rest === undefined ? { what: text } : { where, what: colon ? rest : `each ${rest}` }, text]
    }),
  )
  return mergeProblems([...original.keys()]).map((one) => original.get(one) ?? `${one.where}: ${one.what}`)
}
