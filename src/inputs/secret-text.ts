/** Reads keys, certificates and passwords from the text of an input. */
import { shell } from '../advised-command.js'
import { readPem, writePem } from '../pki/certificate.js'
import { splitOnce } from '../text.js'
import { containsPem } from './looks-secret.js'

const PEM_BEGIN = '-----BEGIN '
const USE_PLAIN_FILE = 'set the unchanged contents of the file, or their base64'

const withoutWhitespace = (text: string): string => text.replace(/\s/g, '')

/** Decodes a text from base64 if only the result `matches`. Otherwise returns the text. */
export const plainOrBase64 = (given: string, matches: (text: string) => boolean): string => {
  if (matches(given)) return given
  const decoded = Buffer.from(withoutWhitespace(given), 'base64').toString()
  return matches(decoded) ? decoded : given
}

/** Decodes a text if it is base64 of PEM or of a PuTTY key. */
export const decodeKeyFile = (given: string): string =>
  plainOrBase64(given, (text) => text.includes(PEM_BEGIN) || text.includes('PuTTY-User-Key-File-'))

/**
 * Returns the PEM blocks of an input, which may be in base64, in their plain form (64 columns, `\n`) and
 * without the text around them. Any other text, including a damaged block and a key with legacy encryption,
 * only gets trimmed lines. Never throws.
 */
export const cleanPem = (given: string): string => {
  const text = decodeKeyFile(given)
  const blocks = readPem(text)
  if (blocks.length > 0 && blocks.every(({ damage, encrypted }) => damage === undefined && !encrypted))
    return blocks.map(({ label, der }) => writePem(label, der)).join('')
  const lines = text.trim().split(/\r\n|\r|\n/)
  return lines.map((line) => line.trim()).join('\n')
}

/**
 * Recognizes a common mistake in a result of `cleanPem` that is not usable PEM. Returns a clause with advice
 * that follows the input's name, or undefined. The clause never quotes the text.
 */
export const whyNotPem = (text: string): string | undefined =>
  COMMON_MISTAKES.find(([matches]) => matches(text))?.[1]

const COMMON_MISTAKES: readonly (readonly [matches: (text: string) => boolean, clause: string])[] = [
  [
    (text) => /^PuTTY-User-Key-File-\d/.test(text),
    'is a PuTTY key (.ppk); export it in PuTTYgen with "Conversions", "Export OpenSSH key"',
  ],
  [
    (text) => /^---- BEGIN SSH2 (?!PUBLIC)/.test(text),
    `is a private key in the format of ssh.com; convert it with "${shell`ssh-keygen -i -f FILE`}"`,
  ],
  [
    (text) => /^(?:\$\{?\{?|%[A-Z])[^\n]{0,200}$/.test(text),
    'contains a variable that was not expanded; check how the value is set',
  ],
  [
    (text) =>
      /^(?:~?\.{0,2}\/|[A-Za-z]:\\|[\w.-]{1,60}\.(?:pem|key|crt|cer|ppk|p12|pfx)$)[^\n]{0,300}$/.test(text),
    'is the path of a file; set the contents of that file instead',
  ],
  [
    (text) => /^(?:MII|b3BlbnNzaC1rZXktdjE)[A-Za-z0-9+/]{40,}={0,2}$/.test(withoutWhitespace(text)),
    'is PEM without its BEGIN and END lines; set the whole file, including them',
  ],
  [
    (text) => text.includes('BEGIN') && /\\[nr]|%0A/i.test(text),
    `has escapes such as \\n or %0A instead of line breaks; ${USE_PLAIN_FILE}`,
  ],
  [
    (text) => !text.includes(PEM_BEGIN) && /BEGIN\s[A-Z]/.test(text),
    `has a damaged BEGIN line; ${USE_PLAIN_FILE}`,
  ],
  [
    (text) => !text.includes(PEM_BEGIN) && containsPem(text),
    `is encoded more than once, or is not base64 of a PEM file; ${USE_PLAIN_FILE}`,
  ],
]

/** The maximum number of lines in `user-passwords`. */
export const MAX_PASSWORD_LINES = 1000

export interface PasswordLine {
  /** Counted from 1. */
  readonly line: number
  readonly name: string
  /** Empty if the line has no `=`, or nothing after it. */
  readonly password: string
}

/** Returns the lines `NAME=PASSWORD` of a text, valid or not, without empty ones and comments. */
export const passwordLinesIn = (text: string): readonly PasswordLine[] =>
  text.split(/\r\n|\r|\n/, MAX_PASSWORD_LINES + 1).flatMap((whole, index) => {
    const [name, password] = splitOnce(whole, '=').map((part) => part.trim()) as [string, string]
    return whole.trim() === '' || name.startsWith('#') ? [] : { line: index + 1, name, password }
  })
