/** Explains why a text is not valid YAML. No message quotes the text, which may contain a secret. */
import type { YAMLError } from 'yaml'

/** An error in the YAML itself. `rule` is a clause that follows the line number. */
export interface LineError {
  readonly line: number
  readonly rule: string
}

export const MAX_DEPTH = 20

type Rules = Readonly<Partial<Record<YAMLError['code'], string>>>

/** Errors within one value. They do not affect how the following lines are parsed. */
const VALUE_RULES: Rules = {
  BAD_SCALAR_START: "has a value that YAML accepts only in quotes, such as '@ca.pem'",
  TAG_RESOLVE_FAILED: 'has a tag, a word that begins with !; put the value in quotes',
  BAD_DQ_ESCAPE: 'has a backslash in double quotes; use single quotes',
}

const STRUCTURE_RULES: Rules = {
  MULTIPLE_DOCS: 'begins a second document; remove the line with ---',
  BAD_INDENT:
    'is not aligned with the lines above it; check the indentation here and above, and close any open bracket',
  BLOCK_AS_IMPLICIT_KEY:
    'has a key inside a value: check the indentation, or put a value with ": " in quotes',
  MULTILINE_IMPLICIT_KEY: 'is not "key: value": check the indentation, the colon and the space after it',
  RESOURCE_EXHAUSTION: `is nested more than ${MAX_DEPTH} deep`,
}

type LinePattern = readonly [pattern: RegExp, rule: string]

const UNUSUAL_SPACE: LinePattern = [
  /^ *(?:[\w.-]+(?:: *)?)?[\u00a0\u2000-\u200a\u202f\u3000]/,
  'has a non-breaking or wide space; replace it with a regular space',
]

/** Mistakes from pasting or from another keyboard layout. The parser often fails only on a later line. */
const TYPING_ERRORS: readonly LinePattern[] = [
  [/^ *\t[ \t]*[^\s#]/, 'is indented with a tab, and YAML accepts only spaces'],
  UNUSUAL_SPACE,
  [/^ *[\w.-]+：/, 'has a wide colon, and YAML accepts only ":"'],
  [/^```/, 'is the fence of a Markdown block; delete it'],
]

const errorsByPattern = (text: string, patterns: readonly LinePattern[]): readonly LineError[] =>
  text.split(/\r\n?|\n/).flatMap((line, index) => {
    const [, rule] = patterns.find(([pattern]) => pattern.test(line)) ?? []
    return rule === undefined ? [] : [{ line: index + 1, rule }]
  })

export const unusualSpacesIn = (text: string): readonly LineError[] => errorsByPattern(text, [UNUSUAL_SPACE])

const CONFLICT = 'has a merge conflict marker; resolve the conflict, and remove the markers'

/** Returns the start of each conflict, or else the markers left over from resolving one. */
export const mergeConflictsIn = (text: string): readonly LineError[] => {
  const starts = errorsByPattern(text, [[/^<{7}(?: |$)/, CONFLICT]])
  return starts.length > 0 ? starts : errorsByPattern(text, [[/^(?:={7}|>{7}|\|{7})(?: |$)/, CONFLICT]])
}

/** Returns each error in a value, but only the first error in the structure, which causes the later ones. */
export const explainYamlErrors = (
  text: string,
  yamlErrors: readonly YAMLError[],
  lineAt: (offset: number) => number,
): readonly LineError[] => {
  const typingErrors = errorsByPattern(text, TYPING_ERRORS)
  if (typingErrors.length > 0) return typingErrors
  const rules = new Map<number, string>()
  let firstError: YAMLError | undefined
  for (const error of yamlErrors) {
    const rule = VALUE_RULES[error.code]
    if (rule !== undefined) rules.set(lineAt(error.pos[0]), rule)
    else if (firstError === undefined || lineAt(error.pos[0]) < lineAt(firstError.pos[0])) firstError = error
  }
  const errors = [...rules].map(([line, rule]) => ({ line, rule }))
  if (firstError !== undefined && !rules.has(lineAt(firstError.pos[0])))
    errors.push(structureError(text, firstError, yamlErrors, lineAt))
  return errors.sort((a, b) => a.line - b.line)
}

const structureError = (
  text: string,
  { code, message, pos }: YAMLError,
  yamlErrors: readonly YAMLError[],
  lineAt: (offset: number) => number,
): LineError => {
  const line = lineAt(pos[0])
  // A key that is indented too far continues the value above it, which is where the parser reports it.
  const joined = yamlErrors.find(
    (other) => other.code === 'MULTILINE_IMPLICIT_KEY' && other.pos[0] === pos[0],
  )
  if (code === 'BLOCK_AS_IMPLICIT_KEY' && joined !== undefined)
    return {
      line: lineAt(joined.pos[1]),
      rule: `is indented more than line ${line}, which already has a value; align the two lines`,
    }
  // The parser reports a misaligned key at the blank lines and comments before it.
  const skippedLines =
    code === 'BAD_INDENT'
      ? text
          .split('\n')
          .slice(line - 1)
          .findIndex((each) => /^ *[^ #]/.test(each))
      : 0
  return {
    line: line + Math.max(skippedLines, 0),
    rule:
      STRUCTURE_RULES[code] ??
      `is not valid YAML: ${message.replace(/: [^]*/, '')}; check the indentation, quotes and brackets`,
  }
}
