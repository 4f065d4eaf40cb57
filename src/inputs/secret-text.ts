/** Repairs keys and certificates that were encoded or mangled on their way into an input. */
import { shell } from '../advised-command.js'
import { splitOnce, trimStartMatching, trimEndMatching } from '../text.js'

/** A limit on nested encodings that no real secret reaches. */
const MAX_LAYERS = 12

/** Characters that shells, JSON, YAML, mails and tables put around lines of base64. */
const WRAPPING = /[\s\u200b-\u200d\u2060\ufeff"'`\u2018-\u201d>|,{}\\]/g

/** The name in `export KEY=` or `"key":`, after blanks and quotes were removed. */
const ASSIGNMENT = /^(?:[\w+-]{1,80}[:=]){1,4}(?=\w)/

/**
 * Decodes a text step by step until `matches` is true, and returns the text and every step. Returns only the
 * text if no step matches. These encodings are understood, in any order and repeatedly: JSON and shell
 * escapes (`\n`, `\\n`, `\/`, `\u003d`), percent-encoding (`%0A`, and `+` in a form), and base64 of the
 * whole.
 */
export const decodeLayers = (given: string, matches: (text: string) => boolean): readonly string[] => {
  const layers = [given]
  for (let text = given; layers.length <= MAX_LAYERS;) {
    const plain = decodeAllEscapes(text)
    if (plain !== text) layers.push(plain)
    if (matches(plain)) return layers
    const base64 = compactBase64(plain).replace(ASSIGNMENT, '')
    if (!/^[A-Za-z0-9+/_-]{8,}={0,2}$/.test(base64)) break
    text = Buffer.from(base64, 'base64').toString('utf8')
    layers.push(text)
  }
  return layers.some(matches) ? layers : [given]
}

/**
 * Joins lines of base64, without the blanks, quotes and punctuation that tools put around them. Also decodes
 * percent escapes, even those that a line end split.
 */
const compactBase64 = (lines: string): string =>
  repeatUntilStable(lines, (text) => decodePercentEscapes(text.replace(WRAPPING, '')))

const decodeAllEscapes = (given: string): string =>
  repeatUntilStable(given, (text) => decodePercentEscapes(decodeBackslashEscapes(text)))

export const repeatUntilStable = (given: string, change: (text: string) => string): string => {
  let text = given
  for (let round = 0; round < MAX_LAYERS; round++) {
    const before = text
    text = change(text)
    if (text === before) break
  }
  return text
}

/** Decodes `\n`, `\r`, `\t`, `\/` and `\uXXXX`, also if the backslash was escaped again. */
const decodeBackslashEscapes = (text: string): string =>
  text.replace(/\\{1,16}(?:u([0-9a-fA-F]{4})|([nrt/]))/g, (_, code: string | undefined, letter: string) =>
    code === undefined ? (ESCAPED[letter] ?? '') : String.fromCharCode(parseInt(code, 16)),
  )

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '/': '/' }

/**
 * Decodes one layer of percent-encoding, and `+` as a blank in form-encoded PEM. Plain PEM and base64 have no
 * percent sign, so they stay intact.
 */
export const decodePercentEscapes = (text: string): string => {
  const isForm = /BEGIN\+[A-Z]/.test(text)
  return (isForm ? text.replaceAll('+', ' ') : text).replace(/(?:%[0-9A-F]{2})+/gi, (bytes) =>
    Buffer.from(bytes.replaceAll('%', ''), 'hex').toString('utf8'),
  )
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
    (text) => /^-----BEGIN SSH2 (?!PUBLIC)/.test(text),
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
    (text) => /^(?:MII|b3BlbnNzaC1rZXktdjE)[A-Za-z0-9+/]{40,}={0,2}$/.test(compactBase64(text)),
    'is PEM without its BEGIN and END lines; set the whole file, including them',
  ],
]

/**
 * Returns the PEM blocks of an input in their plain form (64 columns, `\n`), without the text around them.
 * This is the only place that repairs PEM: files on hosts are read as strictly as etcd reads them.
 *
 * The repairs cover Windows line ends, a byte order mark, quotes, indented or joined lines, changed or
 * missing dashes, and the encodings of `decodeLayers`. A repeated private key counts once. A PuTTY key keeps
 * its lines, and any other text is only trimmed. Never throws.
 */
export const cleanPem = (given: string): string => {
  const text = pemLayers(given).at(-1) ?? given
  const blocks = findPemBlocks(text)
  if (blocks.length > 0) return blocks.map(formatPemBlock).filter(isNotRepeatedKey).join('')
  const putty = text.indexOf(PUTTY)
  return putty < 0 ? text.replaceAll('\ufeff', '').trim() : cleanPuttyLines(text.slice(putty))
}

/**
 * Returns a text and the result of each step of decoding it, down to the one that contains PEM or a PuTTY
 * key. Returns only the text if no step does.
 */
export const pemLayers = (given: string): readonly string[] =>
  decodeLayers(given, (text) => text.includes(PUTTY) || findPemBlocks(text).length > 0)

interface Block {
  readonly label: string
  /** The unmodified lines between BEGIN and END. */
  readonly body: string
  readonly ended: boolean
}

const PUTTY = 'PuTTY-User-Key-File-'
const DASHES = '-----'

/** Finds the PEM blocks in a text, including those with damaged dashes or without an END line. */
const findPemBlocks = (given: string): readonly Block[] => {
  const text = given.replaceAll('\ufeff', '')
  if (!text.includes('BEGIN')) return []
  const blocks: Block[] = []
  let open: { label: string; body: string } | undefined
  const close = (ended: boolean): void => {
    if (open !== undefined) blocks.push({ ...open, ended })
    open = undefined
  }
  // Joined lines merge their dashes, so a run of them may end one line and start the next.
  const pieces = text.replace(/[-\u2010-\u2015\u2212]{2,}|[\u2013-\u2015]/g, DASHES).split(DASHES)
  for (const piece of pieces.slice(1)) {
    const [, word, label = ''] =
      /^(BEGIN|END) ([A-Z0-9 ]{1,64})$/.exec(piece.split(WRAPPING).filter(Boolean).join(' ')) ?? []
    if (word === 'BEGIN') {
      close(false)
      open = { label: label.trim(), body: '' }
    } else if (word === 'END' && open?.label === label.trim()) close(true)
    else if (open !== undefined) open.body += piece
  }
  close(false)
  return blocks
}

/** The headers of legacy PEM encryption (RFC 1421). In joined lines, the cipher's block size ends the IV. */
const PROC_TYPE = /Proc-Type:\s*4,\s*ENCRYPTED/
const DEK_INFO = /DEK-Info:\s*(DES[A-Z0-9-]*),\s*([0-9A-F]{16})|DEK-Info:\s*([A-Z0-9-]+),\s*([0-9A-F]{32})/i

/** Writes a block as plain PEM with 64 columns. A missing END line stays missing. */
const formatPemBlock = ({ label, body, ended }: Block): string => {
  const [, des, desIv, other, otherIv] = DEK_INFO.exec(body) ?? []
  const headers = PROC_TYPE.test(body)
    ? ['Proc-Type: 4,ENCRYPTED', `DEK-Info: ${des ?? other},${desIv ?? otherIv}`, '']
    : []
  const lines = compactBase64(body.replace(PROC_TYPE, '').replace(DEK_INFO, '')).match(/.{1,64}/g) ?? []
  const end = ended ? [`${DASHES}END ${label}${DASHES}`] : []
  return [`${DASHES}BEGIN ${label}${DASHES}`, ...headers, ...lines, ...end, ''].join('\n')
}

const isNotRepeatedKey = (block: string, index: number, all: readonly string[]): boolean =>
  !/BEGIN [A-Z0-9 ]*PRIVATE KEY-/.test(block) || all.indexOf(block) === index

const cleanPuttyLines = (text: string): string =>
  `${text
    .replaceAll('\r', '')
    .split('\n')
    .map((line) => trimEndMatching(trimStartMatching(line, /[\s"'>|]/), /[\s"']/))
    .filter((line) => line !== '')
    .join('\n')}\n`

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
