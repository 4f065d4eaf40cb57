import { unescape } from 'node:querystring'

/** The number of nested encodings to decode. A Kubernetes secret in a variable is already base64 twice. */
const MAX_LAYERS = 3

/** Beginnings of private keys, also without their blanks. */
const PRIVATE = /PRIVATE KEY|PRIVATEKEY---|---- BEGIN SSH2 ENC|PuTTY-User-Key-File|openssh-key-v1/i

/** The beginning of any PEM block. */
const PEM = /-----BEGIN/

/** Checks whether a text has a URL with credentials. The user name in an `ssh://` URL does not count. */
const containsUrlCredentials = (text: string): boolean =>
  text.split(/\s/).some((word) => {
    const slashes = word.indexOf('://')
    return slashes >= 0 && word.lastIndexOf('@') > slashes && !/ssh:\/\/[^:@]*@[^@]*$/.test(word)
  })

/** DER of a private key: a SEQUENCE that begins with its version 0 or 1 (PKCS#1, PKCS#8, SEC 1). */
// eslint-disable-next-line no-control-regex -- the bytes are meant
const DER_KEY = /^\x30(?:\x82[\s\S]{2}|\x81[\s\S]|[\x20-\x7f])\x02\x01[\x00\x01][\x02\x04\x30]/

/** A line of a key on its own. */
const KEY_LINE = /^(?=.*[A-Z])(?=.*[a-z])(?=.*\d)[A-Za-z0-9+/]{40,}={0,2}$/

/** A part of a key's line between slashes (about one in 64 characters). Path segments rarely match. */
const KEY_PART = /^(?=.*[A-Z])(?=.*[a-z])(?=.*\d)[A-Za-z0-9+]{20,}$/

/** A line of a key in base64url or in hexadecimal. */
const BASE64URL_OR_HEX_LINE =
  /^(?![/.])(?=.*[A-Z])(?=.*[a-z])(?=.*\d)[\w-]{40,}={0,2}$|^(?:[0-9a-f]{2}){32,}$|^(?:[0-9A-F]{2}){32,}$/

/**
 * Checks whether a text contains a private key. It may be encoded, even repeatedly, as base64, base64url or
 * hexadecimal, and may be folded, quoted, escaped or percent-encoded.
 */
export const containsPrivateKey = (text: string): boolean =>
  matchesAnyLayer(text, (inside) => PRIVATE.test(inside) || DER_KEY.test(inside), MAX_LAYERS)

/** Checks whether a text contains any PEM or private key, in the encodings of `containsPrivateKey`. */
export const containsPem = (text: string): boolean =>
  matchesAnyLayer(
    text,
    (inside) => PRIVATE.test(inside) || PEM.test(inside) || DER_KEY.test(inside),
    MAX_LAYERS,
  )

/**
 * Checks whether a predicate is true for a text, or for anything that it decodes to in up to `layers` rounds
 * of base64 or hexadecimal. Each is also tried without blanks, quotes and percent-encoding.
 */
const matchesAnyLayer = (text: string, matches: (inside: string) => boolean, layers: number): boolean => {
  if (matches(text)) return true
  const joined = joinAndPercentDecode(text)
  return (
    matches(joined) ||
    (layers > 0 &&
      possibleDecodings(text, joined).some((inside) => matchesAnyLayer(inside, matches, layers - 1)))
  )
}

/** Blanks, line ends and quotes, escaped or not. They interrupt encoded text and are not part of it. */
const SEPARATORS = /\\{1,16}[nrt]|[\s"'`\\]+/g

/** Decodes one layer of percent-encoding, and `+` as a blank in form-encoded PEM. */
const decodePercentEscapes = (text: string): string =>
  unescape(/BEGIN\+[A-Z]/.test(text) ? text.replaceAll('+', ' ') : text)

/** A limit on nested escapes that no real secret reaches. */
const MAX_ROUNDS = 12

/** Repeats both steps because a line may end in the middle of an escape such as `%0A`. */
const joinAndPercentDecode = (text: string, rounds = MAX_ROUNDS): string => {
  const joined = decodePercentEscapes(text.replace(SEPARATORS, ''))
  return joined === text || rounds === 1 ? joined : joinAndPercentDecode(joined, rounds - 1)
}

/**
 * Returns the decoded text (Latin-1) of each stretch of base64 or hex in `text` that is long enough for a
 * key. `joined` is `text` after `joinAndPercentDecode`.
 */
const possibleDecodings = (text: string, joined: string): readonly string[] => {
  // A blank may also be what separates the encoded text from a word before it.
  const texts = [joined, decodePercentEscapes(text)]
  const runs = [...new Set(texts.flatMap((each) => each.match(/[A-Za-z0-9+/_=-]{32,}/g) ?? []))]
  return runs.flatMap((run) => [
    ...base64Candidates(run).map((code) => Buffer.from(code, 'base64').toString('latin1')),
    ...(/^[0-9a-f]+$/i.test(run) ? [Buffer.from(run, 'hex').toString('latin1')] : []),
  ])
}

/**
 * Returns the parts of a text that may be base64: the whole text and, for an assignment such as `KEY=LS0t`,
 * also the value.
 */
const base64Candidates = (run: string): readonly string[] => {
  const valueStart = run.search(/=(?=[^=])/) + 1
  return valueStart > 0 ? [run, run.slice(valueStart)] : [run]
}

/** Checks whether a value must be kept out of messages, because it may hold a password or part of a key. */
export const looksSecret = (text: string): boolean =>
  containsUrlCredentials(text) ||
  containsPem(text) ||
  looksLikeKeyLine(text) ||
  BASE64URL_OR_HEX_LINE.test(text)

/** Checks whether a text looks like a line of a key, or a key without BEGIN and END, rather than a path. */
export const looksLikeKeyLine = (text: string): boolean =>
  KEY_LINE.test(text) && (!text.startsWith('/') || text.split('/').some((part) => KEY_PART.test(part)))
