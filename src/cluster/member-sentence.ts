/**
 * Warnings and notes are plain strings, as reports publish them. Like advised-command.ts, this module
 * remembers how it built each one, so that no reader has to take a sentence apart.
 */

export interface SentenceParts {
  /** Absent if the sentence is not about one member. */
  readonly member?: string
  readonly text: string
}

const built = new Map<string, SentenceParts>()

/** Returns "MEMBER: TEXT". The log and the summary merge such sentences if their text is the same. */
export const ofMember = (member: string, text: string): string => {
  const sentence = `${member}: ${text}`
  built.set(sentence, { member, text })
  return sentence
}

export const partsOf = (sentence: string): SentenceParts => built.get(sentence) ?? { text: sentence }

/** Appends a clause. A sentence about a member stays one. */
export const withClause = (sentence: string, clause: string): string => {
  const { member, text } = partsOf(sentence)
  return member === undefined ? `${text}; ${clause}` : ofMember(member, `${text}; ${clause}`)
}
