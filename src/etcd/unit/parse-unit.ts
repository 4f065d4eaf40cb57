/** Parses and quotes the syntax of systemd's unit files. */
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  s: ' ',
}

/** A setting of a unit file: `key=value` in `[section]`, continued lines joined. */
export interface UnitSetting {
  readonly section: string
  readonly key: string
  readonly value: string
}

/** Returns a unit's settings in order (systemd.syntax(7)). Skips comments, also between continued lines. */
export const parseUnit = (text: string): UnitSetting[] => {
  const settings: UnitSetting[] = []
  let section = ''
  let pending: string[] = []
  for (const raw of text.split('\n')) {
    if (/^\s*[#;]/.test(raw)) continue
    const line = raw.endsWith('\r') ? raw.slice(0, -1) : raw
    if (isContinued(line)) {
      pending.push(line.slice(0, -1))
      continue
    }
    const joined = [...pending, line].join(' ').trim()
    pending = []
    const header = sectionName(joined)
    const equals = joined.indexOf('=')
    const key = joined.slice(0, Math.max(equals, 0)).trimEnd()
    if (header !== undefined) section = header
    else if (key !== '' && !/\s/.test(key)) {
      settings.push({ section, key, value: joined.slice(equals + 1).trimStart() })
    }
  }
  return settings
}

const sectionName = (line: string): string | undefined =>
  line.length > 2 && line.startsWith('[') && line.endsWith(']') ? line.slice(1, -1) : undefined

/** What the specifiers of a unit stand for, by their letters. */
export type Specifiers = ReadonlyMap<string, string>

/** Expands `%%` and the known specifiers in a word or a path of a unit. Others stay as written. */
export const expandSpecifiers = (text: string, specifiers?: Specifiers): string =>
  text.replace(/%(.)/g, (all, letter: string) => (letter === '%' ? '%' : (specifiers?.get(letter) ?? all)))

/**
 * Returns the argv of a unit's first ExecStart= after the last empty one, as in systemd; undefined if there
 * is none. Expands `$$`, `%%` and `specifiers`. Variables and other specifiers stay as written.
 */
export const parseExecStart = (unitText: string, specifiers?: Specifiers): readonly string[] | undefined => {
  let argv: readonly string[] | undefined
  for (const { section, key, value } of parseUnit(unitText)) {
    if (section !== 'Service' || key !== 'ExecStart') continue
    argv = value === '' ? undefined : (argv ?? parseCommandLine(value, specifiers))
  }
  return argv
}

const parseCommandLine = (line: string, specifiers?: Specifiers): string[] => {
  const words = splitWords(line).map((word) => expandSpecifiers(word, specifiers))
  const [program = '', ...rest] = words
  return [program.replace(/^[@\-:+!|]+/, ''), ...rest.map((word) => word.replaceAll('$$', '$'))]
}

/** Splits a line into words as systemd does. Both kinds of quotes group, and a backslash escapes anywhere. */
export const splitWords = (line: string): string[] => {
  const words: string[] = []
  const token = /\s+|"((?:\\[^]|[^"\\])*)"|'((?:\\[^]|[^'\\])*)'|((?:\\[^]|[^\s"'\\])+|["'\\])/g
  let current: string | undefined
  for (const [all, double, single, bare] of line.matchAll(token)) {
    const part = double ?? single ?? bare
    if (part === undefined && /^\s/.test(all)) {
      if (current !== undefined) words.push(current)
      current = undefined
    } else {
      current = (current ?? '') + unescape(part ?? '')
    }
  }
  return current === undefined ? words : [...words, current]
}

/** Decodes systemd's backslash escapes. Unknown ones stay as written. */
const unescape = (text: string): string =>
  text.replace(
    /\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-7]{3})|([^]))/g,
    (all, ...groups) => {
      const [hex, short, long, octal, letter] = groups as (string | undefined)[]
      const code = parseInt(hex ?? short ?? long ?? '', 16)
      if (code > LAST_CODE_POINT) return all
      if (code >= 0) return String.fromCodePoint(code)
      if (octal !== undefined) return String.fromCodePoint(parseInt(octal, 8))
      if (letter === '\\' || letter === '"' || letter === "'") return letter
      return (letter && ESCAPES[letter]) ?? all
    },
  )

/** A line continues on the next one if it ends in an odd number of backslashes. */
const isContinued = (line: string): boolean => {
  let end = line.length
  while (line[end - 1] === '\\') end--
  return (line.length - end) % 2 === 1
}

const LAST_CODE_POINT = 0x10ffff

/** Characters that need no quoting anywhere in a systemd command line. */
const PLAIN = /^[A-Za-z0-9_@:/.,=+[\]-]+$/

/**
 * Quotes any text without NUL as one argument of ExecStart=, so that systemd expands no specifier or variable
 * in it (systemd.service(5), COMMAND LINES).
 */
export const quoteArgument = (text: string): string => quoteWord(text.replaceAll('$', '$$$$'))

/** In the binary's path in ExecStart=, systemd expands specifiers but not variables. */
export const quoteBinaryPath = (path: string): string => quoteWord(path)

/**
 * Quotes, if needed, one word of a unit's setting that is a list of words, such as ReadWritePaths=. `%` is
 * doubled, so that systemd expands no specifier.
 */
export const quoteWord = (text: string): string => {
  const escaped = quotePath(text)
  return PLAIN.test(escaped) ? escaped : `"${[...escaped].map(escapeCharacter).join('')}"`
}

/** Escapes specifiers for a setting whose whole value is a path, such as WorkingDirectory=. */
export const quotePath = (path: string): string => path.replaceAll('%', '%%')

const escapeCharacter = (character: string): string => {
  if (character === '"' || character === '\\') return `\\${character}`
  const code = character.codePointAt(0) ?? 0
  return code < 0x20 || code === 0x7f ? `\\x${code.toString(16).padStart(2, '0')}` : character
}
