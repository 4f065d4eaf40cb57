/** Formats a number with its noun: `1 member`, `3 members`. Irregular nouns need `plural`. */
export const count = (number: number, noun: string, plural = `${noun}s`): string =>
  `${number} ${number === 1 ? noun : plural}`

/**
 * Characters that control a display or are invisible: controls (C0, DEL, C1), line and paragraph separators,
 * direction marks, other format characters, and lone surrogates.
 */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu

/**
 * Makes text from a host, hook or server safe to show. Control and invisible characters, except line ends and
 * tabs, become labels like `{U+001B}`. These mean nothing to JSON, HTML, markdown or a CI system. Idempotent.
 */
export const escapeInvisible = (text: string): string =>
  text
    .replace(/\r\n/g, '\n')
    .replace(INVISIBLE, (character) =>
      character === '\n' || character === '\t' ? character : codePointLabel(character),
    )

/**
 * Makes untrusted text safe to show on one line: line ends become ` / `, tabs become spaces, and long text is
 * truncated.
 */
export const visibleLine = (text: string, maxLength = 300): string => {
  const lines = text
    // This bounds the work on huge input and leaves enough to show.
    .slice(0, 20 * maxLength)
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '')
  const line = escapeInvisible(lines.join(' / ').replaceAll('\t', ' '))
  const characters = [...line]
  return characters.length <= maxLength ? line : `${characters.slice(0, maxLength).join('')}...`
}

/**
 * Makes text safe for a CI log: applies `escapeInvisible`, and replaces one character of each log command
 * with a label like `{U+003A}`. Runners of GitHub, Gitea and Forgejo obey `::` after leading blanks and `##[`
 * anywhere (actions/runner src/Runner.Common/ActionCommand.cs). Other systems obey `##vso[` and
 * `##teamcity[`.
 */
export const escapeForLog = (text: string): string =>
  escapeInvisible(text)
    .split('\n')
    .map((line) => line.replace(/^(\s*):(?=:)/u, (_, blanks: string) => `${blanks}${codePointLabel(':')}`))
    .join('\n')
    .replace(/##(\w*)\[/g, (_, name: string) => `##${name}${codePointLabel('[')}`)

const codePointLabel = (character: string): string =>
  `{U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}}`

/** Trims the characters that match `noise` from both ends, in linear time, unlike a pattern like `[x]+$`. */
export const trimMatching = (text: string, noise: RegExp): string =>
  trimEndMatching(trimStartMatching(text, noise), noise)

export const trimStartMatching = (text: string, noise: RegExp): string => {
  let start = 0
  while (start < text.length && noise.test(text.charAt(start))) start++
  return text.slice(start)
}

export const trimEndMatching = (text: string, noise: RegExp): string => {
  let end = text.length
  while (end > 0 && noise.test(text.charAt(end - 1))) end--
  return text.slice(0, end)
}

/** Parses a JSON object or array. Returns an empty object for any other text. */
export const jsonFields = (text: string): Record<string, unknown> => {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
  } catch {
    return {}
  }
}

/** Splits a line at the first `separator`. The second part is empty if there is none. */
export const splitOnce = (line: string, separator: string): readonly [string, string] => {
  const at = line.indexOf(separator)
  return at < 0 ? [line, ''] : [line.slice(0, at), line.slice(at + separator.length)]
}

/** A piece of a line, with the emphasis that it gets where there are colours. */
export interface StyledText {
  readonly text: string
  readonly tone?: 'strong' | 'faint' | 'good' | 'warning' | 'bad'
}

/** Quotes an argument for display. A line end becomes a label, to keep the command on one line. */
export const singleQuoted = (word: string): string =>
  `'${word.replaceAll("'", "'\\''").replaceAll('\n', codePointLabel('\n'))}'`

/** Like `singleQuoted`, but only quotes an argument that needs it. */
export const shellWord = (word: string): string =>
  /^[\w@%+:,./-][\w@%+=:,./~-]*$/.test(word) ? word : singleQuoted(word)
