/** Hides possible secrets in etcd's flags, variables, config files and units before they are shown. */
import { configFile } from './config-file.js'

/** The replacement for text that may be a secret. */
export const NOT_SHOWN = '(not shown)'

/** Settings of a unit whose value people keep passwords in. */
const SECRET_SETTING = /^(?:Environment|SetCredential|SetCredentialEncrypted)$/

/** A variable that tunes Go's runtime. A plan shows these, so that a reviewer sees the value. */
const GO_VARIABLE = /^"?GO(?:DEBUG|GC|MAXPROCS|MEMLIMIT)=[\w=,.]*"?$/

/** A unit's commands other than ExecStart=. Their arguments could be anything. */
const COMMAND = /^Exec(?:Condition|StartPre|StartPost|Reload|Stop|StopPost)$/

/** Flags of etcd that hold a login, or a token that lets its holder join. */
const SECRET_FLAG = /^-{1,2}discovery(?:-password|-user|-token)?$/

/** Names of variables that may hold a secret, for any program. Paths of key files do not match. */
const SECRET_VARIABLE = /TOKEN|PASS|PW|SECRET|CREDENTIAL|ACCESS|PRIVATE|DISCOVERY|_KEY(?:_ID)?$/

export const isSecretVariable = (name: string): boolean => SECRET_VARIABLE.test(name)

/**
 * Hides possible secrets in the value of a unit's setting or of a flag. `name` is `Key`, `[Section] Key`, or
 * the flag with its dashes.
 */
export const redactValue = (name: string, value: string): string => {
  if (value === '') return value
  if (name.startsWith('-')) return SECRET_FLAG.test(name) ? NOT_SHOWN : redactText(value)
  const key = name.replace(/^\[[^\]]*\] /, '')
  if (key === 'Environment' && value.split(/ +/).every((word) => GO_VARIABLE.test(word))) return value
  if (SECRET_SETTING.test(key)) return NOT_SHOWN
  return COMMAND.test(key) ? redactArguments(value) : redactText(value)
}

const redactArguments = (command: string): string => {
  const text = command.trim()
  const end = text.search(/\s/)
  return end < 0 ? text : `${text.slice(0, end)} ${NOT_SHOWN}`
}

/** Hides logins in URLs, and the values of secret flags and variables, in a command line or other text. */
export const redactText = (text: string): string =>
  text
    .replace(/:\/\/[^\s/@"']*@/g, `://${NOT_SHOWN}@`)
    .replace(
      /(^|[\s"'])(-{1,2}discovery(?:-password|-user|-token)?)(=|\s+)[^\s"'\\]+/g,
      (_, before: string, flag: string, sign: string) => `${before}${flag}${sign}${NOT_SHOWN}`,
    )
    .replace(/(^|[\s"'])([A-Za-z_]\w*)=[^\s"'\\]+/g, (whole, before: string, name: string) =>
      isSecretVariable(name.toUpperCase()) ? `${before}${name}=${NOT_SHOWN}` : whole,
    )

/** Settings that name an etcd, its directories and its URLs. None of them is a secret. */
const PUBLIC_SETTINGS: readonly string[] = [
  'name',
  'data-dir',
  'wal-dir',
  'config-file',
  'listen-peer-urls',
  'listen-client-urls',
  'initial-advertise-peer-urls',
  'advertise-client-urls',
]

/** Hides every line of a config file except those that set a name, a directory or a listener's URL. */
export const redactConfigLines = (lines: string): string =>
  lines
    .split('\n')
    .map((line) => (line === '' || hasOnlyPublicSettings(line) ? redactText(line) : NOT_SHOWN))
    .join('\n')

const hasOnlyPublicSettings = (line: string): boolean => {
  const given = configFile.read(line, '')
  return given.length > 0 && given.every(({ name }) => PUBLIC_SETTINGS.includes(name))
}

/** Hides possible secrets in each line of a unit, including continued lines and comments. */
export const redactUnitLines = (lines: readonly string[]): readonly string[] => {
  // The key that the next line continues. Comments are tracked apart: they may be commented-out settings.
  const openKeys = { setting: '', comment: '' }
  return lines.map((line) => {
    const blanks = line.length - line.trimStart().length
    const lead = line.slice(0, /^[#;]/.test(line.slice(blanks)) ? blanks + 1 : blanks)
    const text = line.slice(lead.length)
    const kind = lead.trim() === '' ? 'setting' : 'comment'
    const continuedKey = openKeys[kind]
    const [, head = '', name = ''] = continuedKey === '' ? (/^(\s*([A-Za-z]+)\s*=\s*)/.exec(text) ?? []) : []
    const key = continuedKey || name
    openKeys[kind] = /\\\r?$/.test(text) ? key : ''
    const value = text.slice(head.length)
    if (key === '' || value === '') return line
    return lead + head + (continuedKey === '' ? redactValue(key, value) : redactContinuation(key, value))
  })
}

const redactContinuation = (key: string, value: string): string =>
  SECRET_SETTING.test(key) || COMMAND.test(key) ? redactLine(value) : redactText(value)

const redactLine = (text: string): string =>
  text.trim() === '' ? text : text.slice(0, text.length - text.trimStart().length) + NOT_SHOWN
