/** A way in which a tool or a person alters text before it is stored as a secret, with a test label. */
export type Mangling = readonly [name: string, mangle: (text: string) => string]

export const base64 = (text: string): string => Buffer.from(text).toString('base64')

const eachLine = (text: string, change: (line: string) => string): string =>
  text.trimEnd().split('\n').map(change).join('\n')

/** The forms in which editors and Windows save a file, and base64. Every kind of key is accepted in them. */
export const SAVED_FORMS: readonly Mangling[] = [
  ['Windows line endings', (text) => text.replace(/\r?\n/g, '\r\n')],
  ['classic Mac line endings', (text) => text.replace(/\r?\n/g, '\r')],
  ['a byte order mark', (text) => `\ufeff${text}`],
  ['surrounding whitespace', (text) => `\n \t${text}\n\n`],
  ['indented lines', (text) => eachLine(text, (line) => `      ${line}`)],
  ['trailing whitespace', (text) => eachLine(text, (line) => `${line} \t`)],
  ['a missing final line break', (text) => text.trimEnd()],
  ['base64', base64],
  ['base64 of a Windows file', (text) => base64(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
  ['base64 in lines of 76', (text) => base64(text).replace(/.{1,76}/g, '$&\r\n')],
]

/** PEM allows whitespace inside a block, and any text around it (RFC 7468). */
export const LAX_PEM: readonly Mangling[] = [
  ['blank lines', (text) => text.replaceAll('\n', '\n\n')],
  ['line breaks replaced with spaces', (text) => text.replaceAll('\n', ' ')],
  ['removed line breaks', (text) => text.replaceAll('\n', '')],
  ['a shell assignment', (text) => `export KEY="${text}"`],
  ['surrounding text', (pem) => `Bag Attributes\n    friendlyName: etcd\n${pem}\nRegards\n`],
]

/** Forms that are refused, each with the cause that the error names. */
export const REFUSED_FORMS: readonly (readonly [...Mangling, cause: string])[] = [
  ['\\n for line ends', (text) => text.replaceAll('\n', '\\n'), 'has escapes'],
  ['JSON', (text) => JSON.stringify(text.replaceAll('\n', '\r\n')), 'has escapes'],
  ['base64 of JSON', (text) => base64(JSON.stringify(text)), 'has escapes'],
  ['percent-encoding', (text) => encodeURIComponent(text), 'has escapes'],
  ['%0A for line breaks', (text) => text.replaceAll('\n', '%0A'), 'has escapes'],
  ['non-breaking spaces', (text) => text.replaceAll(' ', '\u00a0'), 'has a damaged BEGIN line'],
  ['a first dash that was not copied', (pem) => pem.slice(1), 'has a damaged BEGIN line'],
  ['the dashes of a word processor', (pem) => pem.replaceAll('--', '\u2014'), 'has a damaged BEGIN line'],
  ['base64 twice', (text) => base64(base64(text)), 'is encoded more than once'],
  ['hexadecimal', (text) => Buffer.from(text).toString('hex'), 'is not base64 of a PEM file'],
  ['email quoting', (text) => eachLine(text, (line) => `> ${line}`), 'is damaged'],
  ['a duplicate paste', (pem) => `${pem}${pem}`, 'contains 2 private keys'],
]
