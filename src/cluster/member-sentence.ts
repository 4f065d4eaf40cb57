/**
 * Warnings, notes and advice are plain strings, as reports publish them. This module remembers the facts from
 * which it built each one, by its whole text, so that no reader has to search a sentence or take it apart.
 */

export interface SentenceParts {
  /** Absent if the sentence is not about one member. */
  readonly member?: string
  readonly text: string
  /** The flags that it advises to set; absent if it does not advise setting `etcd-args`. */
  readonly flags?: readonly string[] | undefined
}

const built = new Map<string, SentenceParts>()

export const partsOf = (whole: string): SentenceParts => built.get(whole) ?? { text: whole }

/** Returns "MEMBER: TEXT". The log and the summary merge such sentences if their text is the same. */
export const ofMember = (member: string, text: string): string => {
  const whole = `${member}: ${text}`
  built.set(whole, { member, text, flags: partsOf(text).flags })
  return whole
}

/** Marks `clause` as advice to set `etcd-args`, and returns it. `flags` are the names that it sets. */
export const settingFlags = (flags: readonly string[], clause: string): string => {
  built.set(clause, { ...partsOf(clause), flags })
  return clause
}

/** Builds a text around advice, and keeps the flags of that advice: keepingFlags`${problem}; ${next}`. */
export const keepingFlags = (words: TemplateStringsArray, ...clauses: readonly string[]): string => {
  const whole = String.raw({ raw: words }, ...clauses)
  const advised = clauses.map((clause) => partsOf(clause).flags).filter((flags) => flags !== undefined)
  return advised.length === 0 ? whole : settingFlags(advised.flat(), whole)
}

/** Appends a clause. A sentence about a member stays one. */
export const withClause = (whole: string, clause: string): string => {
  const { member, text } = partsOf(whole)
  const longer = keepingFlags`${text}; ${clause}`
  return member === undefined ? longer : ofMember(member, longer)
}
