import fc from 'fast-check'

/** A way in which a tool or a person alters text before it is stored as a secret, with a test label. */
export type Mangling = readonly [name: string, mangle: (text: string) => string]

const base64 = (text: string): string => Buffer.from(text).toString('base64')

const eachLine = (text: string, change: (line: string) => string): string =>
  text.trimEnd().split('\n').map(change).join('\n')

/** These can be combined in any order. */
export const MANGLINGS: readonly Mangling[] = [
  ['Windows line endings', (text) => text.replace(/\r?\n/g, '\r\n')],
  ['classic Mac line endings', (text) => text.replace(/\r?\n/g, '\r')],
  ['a byte order mark', (text) => `\ufeff${text}`],
  ['surrounding whitespace', (text) => `\n \t${text}\n\n`],
  ['indented lines', (text) => eachLine(text, (line) => `      ${line}`)],
  ['trailing whitespace', (text) => eachLine(text, (line) => `${line} \t`)],
  ['a missing final line break', (text) => text.trimEnd()],
  ['blank lines', (text) => text.replaceAll('\n', '\n\n')],
  ['\\n for line ends', (text) => text.replaceAll('\n', '\\n')],
  ['\\r\\n for line ends', (text) => text.replaceAll('\n', '\\r\\n')],
  ['line breaks replaced with spaces', (text) => text.replaceAll('\n', ' ')],
  ['removed line breaks', (text) => text.replaceAll('\n', '')],
  ['single quotes', (text) => `'${text}'`],
  ['double quotes', (text) => `"${text}"`],
  ['a shell assignment', (text) => `export KEY="${text}"`],
  ['JSON', (text) => JSON.stringify({ key: text }).slice(7, -1)],
  ["PHP's JSON, with \\/", (text) => JSON.stringify(text).replaceAll('/', '\\/')],
  ["Gson's JSON, with \\u003d", (text) => JSON.stringify(text).replaceAll('=', '\\u003d')],
  ['a list of quoted lines', (text) => eachLine(text, (line) => `  "${line}",`)],
  ['email quoting', (text) => eachLine(text, (line) => `> ${line}`)],
  ['percent-encoding', (text) => encodeURIComponent(text)],
  ['%0A for line breaks, as in workflow commands', (text) => text.replaceAll('\n', '%0A')],
  ['non-breaking spaces', (text) => text.replaceAll(' ', '\u00a0')],
  ['invisible characters', (text) => eachLine(text, (line) => `\u200b${line}\u2060`)],
  ['base64', base64],
  ['base64 in lines of 76', (text) => base64(text).replace(/.{1,76}/g, '$&\n')],
  ['base64 without padding', (text) => base64(text).replace(/=+$/, '')],
  ['URL-safe base64', (text) => Buffer.from(text).toString('base64url')],
]

/** Not in MANGLINGS, because it cannot be undone once the line breaks are removed. */
export const CONTINUED: Mangling = [
  'shell line continuations',
  (text) => eachLine(text, (line) => `${line}\\`),
]

/** These apply only while the BEGIN and END lines are still visible. */
export const MANGLINGS_OF_PEM: readonly Mangling[] = [
  ['form encoding', (text) => new URLSearchParams({ k: text }).toString().slice(2)],
  ['a first dash that was not copied', (pem) => pem.replace(/^-/, '')],
  ['a last dash that was not copied', (pem) => pem.trimEnd().replace(/-$/, '')],
  ['dashes replaced by a word processor', (pem) => pem.replaceAll('--', '\u2014')],
  ['surrounding text', (pem) => `Here is the key \u2014 keep it safe:\n\n${pem}\nRegards\n`],
  ['a Markdown code fence', (pem) => `\`\`\`pem\n${pem}\n\`\`\`\n`],
  ['a duplicate paste', (pem) => `${pem}${pem}`],
  [
    'a different line width',
    (pem) =>
      pem.replace(/(?:[A-Za-z0-9+/=]{20,}\n)+/g, (body) =>
        body.replaceAll('\n', '').replace(/.{1,76}/g, '$&\n'),
      ),
  ],
]

const several = fc.array(fc.constantFrom(...MANGLINGS), { maxLength: 4 })

/** An optional PEM alteration, followed by a few others. The count is low because each enlarges the text. */
export const anyManglings: fc.Arbitrary<readonly Mangling[]> = fc
  .tuple(fc.option(fc.constantFrom(...MANGLINGS_OF_PEM)), several)
  .map(([first, then]) => [...(first === null ? [] : [first]), ...then])

export const mangled = (text: string, manglings: readonly Mangling[]): string =>
  manglings.reduce((all, [, mangle]) => mangle(all), text)
