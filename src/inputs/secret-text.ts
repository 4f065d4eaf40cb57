import { withoutHead, withoutTail } from '../text.js'

/** More layers than anybody wraps a secret in; each one is read once. */
const MAX_LAYERS = 12

/** Characters that shells, JSON and YAML put around lines of base64: blanks, quotes, commas and the like. */
const WRAPPING = /[\s\u200b-\u200d\u2060\ufeff"'`,{}\\]/g

/** Marks of a quoted mail, a table or a word processor. No secret store adds them to the lines of a key. */
const PASTE_MARKS = /[>|\u2018-\u201d]/g

/** Removes the marks of a mail, a table or a word processor, so that a key can be recognized and masked. */
export const withoutPasteMarks = (text: string): string => text.replace(PASTE_MARKS, '')

/** A name that the value was given to: `export KEY=`, `"key":`. */
const NAME = /^(?:[\w+-]{1,80}[:=]){1,4}(?=\w)/

/**
 * The text as given, and each text that it was before it went through a tool that escaped or encoded it, down to the first one that
 * `isIt`. Undone are escapes of JSON and of shells (`\n`, `\\n`, `\/`, `\u003d`), percent-encoding (`%0A`, and `+` for blanks in a
 * form) and base64 of the whole, in any order, several times too. Just the text where none of that leads to one that `isIt`.
 */
export const layersOf = (given: string, isIt: (text: string) => boolean): readonly string[] => {
  const layers = [given]
  for (let text = given; layers.length <= MAX_LAYERS;) {
    const plain = withoutEscapes(text)
    if (plain !== text) layers.push(plain)
    if (isIt(plain)) return layers
    const base64 = packed(withoutPasteMarks(plain)).replace(NAME, '')
    if (!/^[A-Za-z0-9+/_-]{8,}={0,2}$/.test(base64)) break
    text = Buffer.from(base64, 'base64').toString('utf8')
    layers.push(text)
  }
  return layers.some(isIt) ? layers : [given]
}

/** The base64 in lines that may have more around it; also where a percent-encoded text was folded in the middle of an escape. */
const packed = (lines: string): string => settled(lines, (text) => withoutPercent(text.replace(WRAPPING, '')))

const withoutEscapes = (given: string): string =>
  settled(given, (text) => withoutPercent(withoutBackslashes(text)))

/** Changed until nothing more changes, or as often as anybody wraps a text. */
export const settled = (given: string, change: (text: string) => string): string => {
  let text = given
  for (let round = 0; round < MAX_LAYERS; round++) {
    const before = text
    text = change(text)
    if (text === before) break
  }
  return text
}

/** However many times it was escaped. */
const withoutBackslashes = (text: string): string =>
  text.replace(/\\{1,16}(?:u([0-9a-fA-F]{4})|([nrt/]))/g, (_, code: string | undefined, letter: string) =>
    code === undefined ? (ESCAPED[letter] ?? '') : String.fromCharCode(parseInt(code, 16)),
  )

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '/': '/' }

/** One layer of it. No PEM and no base64 holds a percent sign. */
export const withoutPercent = (text: string): string => {
  const isForm = /BEGIN\+[A-Z]/.test(text)
  return (isForm ? text.replaceAll('+', ' ') : text).replace(/(?:%[0-9A-F]{2})+/gi, (bytes) =>
    Buffer.from(bytes.replaceAll('%', ''), 'hex').toString('utf8'),
  )
}

/**
 * What a text is that should be PEM and is not, with what to do about it, as a clause after the input's name; undefined where it is like
 * nothing in particular. `text` is what `cleanPem` made of it. Nothing of it is in the clause.
 */
export const whyNoPem = (text: string): string | undefined =>
  KINDS.find(([isIt]) => isIt(text))?.[1] ?? whyBadlyPasted(text)

/** Returns a clause for the user if the result of `cleanPem` has marks of a mail or a table inside a block. */
export const whyBadlyPasted = (pem: string): string | undefined =>
  pem.startsWith(`${DASHES}BEGIN `) && withoutPasteMarks(pem) !== pem
    ? 'contains ">", "|" or curly quotes, as if copied from a mail or a document; set it from the original file'
    : undefined

const KINDS: readonly (readonly [isIt: (text: string) => boolean, clause: string])[] = [
  [
    (text) => /^PuTTY-User-Key-File-\d/.test(text),
    'is a PuTTY key (.ppk); export it in PuTTYgen with "Conversions", "Export OpenSSH key"',
  ],
  [
    (text) => /^-----BEGIN SSH2 (?!PUBLIC)/.test(text),
    'is a private key in the format of ssh.com; convert it with "ssh-keygen -i -f FILE"',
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
    (text) => /^(?:MII|b3BlbnNzaC1rZXktdjE)[A-Za-z0-9+/]{40,}={0,2}$/.test(packed(withoutPasteMarks(text))),
    'is PEM without its BEGIN and END lines; set the whole file, including them',
  ],
]

/**
 * What an input that takes PEM was before it came here: every block in its plain form (64 columns, `\n`), one after the other, without
 * what is around them. Undone are the line ends of Windows, a byte order mark, quotes, indented, joined or quoted lines, dashes that a
 * text processor changed or of which one was lost, and what `layersOf` undoes. A private key that is there twice counts once.
 * The file of a PuTTY key keeps its lines. Any other text is given back trimmed. Never throws.
 */
export const cleanPem = (given: string): string => {
  const text = pemLayers(given).at(-1) ?? given
  const blocks = blocksIn(text)
  if (blocks.length > 0) return blocks.map(written).filter(isFirstKey).join('')
  const putty = text.indexOf(PUTTY)
  return putty < 0 ? text.replaceAll('\ufeff', '').trim() : linesOf(text.slice(putty))
}

/** The text as given and what it was before, the last one with PEM in it where there is any; see `layersOf`. */
export const pemLayers = (given: string): readonly string[] =>
  layersOf(given, (text) => text.includes(PUTTY) || blocksIn(text).length > 0)

interface Block {
  readonly label: string
  /** Lines between BEGIN and END as they came. */
  readonly body: string
  readonly ended: boolean
}

const PUTTY = 'PuTTY-User-Key-File-'
const DASHES = '-----'

const blocksIn = (given: string): readonly Block[] => {
  const text = given.replaceAll('\ufeff', '')
  if (!text.includes('BEGIN')) return []
  const blocks: Block[] = []
  let open: { label: string; body: string } | undefined
  const close = (ended: boolean): void => {
    if (open !== undefined) blocks.push({ ...open, ended })
    open = undefined
  }
  // Runs of dashes touch where lines were joined, so each stands for the end of one line or the start of the next, or both.
  const pieces = text.replace(/[-\u2010-\u2015\u2212]{2,}|[\u2013-\u2015]/g, DASHES).split(DASHES)
  for (const piece of pieces.slice(1)) {
    const [, word, label = ''] =
      /^(BEGIN|END) ([A-Z0-9 ]{1,64})$/.exec(
        withoutPasteMarks(piece).split(WRAPPING).filter(Boolean).join(' '),
      ) ?? []
    if (word === 'BEGIN') {
      close(false)
      open = { label: label.trim(), body: '' }
    } else if (word === 'END' && open?.label === label.trim()) close(true)
    else if (open !== undefined) open.body += piece
  }
  close(false)
  return blocks
}

/** Headers of the old encryption of PEM (RFC 1421), also where the lines were joined; the length of the hex is that of the cipher's block. */
const PROC_TYPE = /Proc-Type:\s*4,\s*ENCRYPTED/
const DEK_INFO = /DEK-Info:\s*(DES[A-Z0-9-]*),\s*([0-9A-F]{16})|DEK-Info:\s*([A-Z0-9-]+),\s*([0-9A-F]{32})/i

const written = ({ label, body, ended }: Block): string => {
  const [, des, desIv, other, otherIv] = DEK_INFO.exec(body) ?? []
  const headers = PROC_TYPE.test(body)
    ? ['Proc-Type: 4,ENCRYPTED', `DEK-Info: ${des ?? other},${desIv ?? otherIv}`, '']
    : []
  const lines = packed(body.replace(PROC_TYPE, '').replace(DEK_INFO, '')).match(/.{1,64}/g) ?? []
  const end = ended ? [`${DASHES}END ${label}${DASHES}`] : []
  return [`${DASHES}BEGIN ${label}${DASHES}`, ...headers, ...lines, ...end, ''].join('\n')
}

const isFirstKey = (block: string, index: number, all: readonly string[]): boolean =>
  !/BEGIN [A-Z0-9 ]*PRIVATE KEY-/.test(block) || all.indexOf(block) === index

const linesOf = (text: string): string =>
  `${text
    .replaceAll('\r', '')
    .split('\n')
    .map((line) => withoutTail(withoutHead(line, /[\s"'>|]/), /[\s"']/))
    .filter((line) => line !== '')
    .join('\n')}\n`
