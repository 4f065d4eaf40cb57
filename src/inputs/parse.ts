/** Parsers for single values of inputs. Each returns the normalized value, or errors with an example. */
import { bech32 } from '@scure/base'
import { isIPv4, isIPv6 } from 'node:net'
import type { EtcdFlag, DefragThreshold } from '../cluster/desired.js'
import { SERVICE_NAME, withoutTrailingSlashes } from '../cluster/paths.js'
import { checkSubject } from '../pki/der.js'
import { parseDuration } from '../time/format.js'
import type { Choices } from './spec-types.js'
import { INPUTS } from './spec.js'
import { bad, good, type Parsed, badSecret, didYouMean, type Parser, type ParseError } from './table.js'

/** An address in its normal form: IPv6 compressed and without brackets, names in lower case. */
export interface Address {
  readonly address: string
  readonly kind: 'ipv4' | 'ipv6' | 'name'
}

const ADDRESS_EXAMPLE = '192.168.1.1'

/** A label as Go accepts it in certificates (crypto/x509 validHostname), which includes underscores. */
const LABEL = /^[a-z0-9_](?:[a-z0-9_-]{0,61}[a-z0-9_])?$/

export const parseAddress = (text: string): Parsed<Address> => {
  if (isIPv4(text)) return good({ address: text, kind: 'ipv4' })
  const bare = /^\[([^\]]*)\]$/.exec(text)?.[1] ?? text
  if (bare.includes('%')) {
    return bad(text, 'contains a % (a zone?), which cannot be in an address that other hosts use', 'fd00::1')
  }
  if (isIPv6(bare)) return good({ address: compressIpv6(bare), kind: 'ipv6' })
  const rule = whyNotHostName(text)
  return rule === undefined
    ? good({ address: text.toLowerCase(), kind: 'name' })
    : bad(
        text,
        rule,
        text.includes(':') && !text.includes('://') && text.split(':').length > 2
          ? 'fd00::1'
          : ADDRESS_EXAMPLE,
      )
}

/**
 * Formats an address or a name for a URL, which needs IPv6 in brackets. The test for a colon avoids `isIPv6`,
 * whose first call is slow.
 */
export const hostForUrl = (address: string): string =>
  address.includes(':') && isIPv6(address) ? `[${address}]` : address

const compressIpv6 = (ipv6: string): string => new URL(`http://[${ipv6}]`).hostname.slice(1, -1)

const whyNotHostName = (text: string): string | undefined => {
  if (text.includes('://')) return 'is a URL; only the address goes here'
  if (/.\[\w{1,9}:\w{1,9}\]/.test(text)) return 'is a range; write out each address'
  if (/^[^:]*:\d+$|^\[.*\]:\d+$/.test(text)) return 'contains a port; only the address goes here'
  if (text.includes(':')) return 'looks like an IPv6 address but is not a valid one'
  if (text.includes('/')) return 'contains a slash; an address goes here, not a network or a path'
  if (text.endsWith('.')) return 'ends with a dot; remove it'
  if (/^\d+(?:\.\d+){3}-\d+$/.test(text)) return 'is a range; write out each address'
  const labels = text.toLowerCase().split('.')
  if (/^(?:\d+|0x[0-9a-f]*)$/.test(labels.at(-1) ?? ''))
    return 'looks like an IPv4 address but is not a valid one'
  if (text.length > 253 || !labels.every((label) => LABEL.test(label))) {
    return 'is neither an IPv4 address, nor an IPv6 address, nor a DNS name'
  }
  return undefined
}

/** The length of an age public key by its prefix: X25519, P-256 of a hardware token, and their hybrids. */
const AGE_KEY_BYTES: Readonly<Record<string, number>> = {
  age: 32,
  age1tag: 33,
  age1pq: 1216,
  age1tagpq: 1249,
}

const RECIPIENT_EXAMPLE = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'

/** Parses a public key as age-keygen prints it (https://age-encryption.org/v1). */
export const parseAgeRecipient = (given: string): Parsed<string> => {
  // A key from a QR code is in upper case.
  const text = /^AGE1[A-Z0-9]+$/.test(given) ? given.toLowerCase() : given
  if (/AGE-SECRET-KEY-/i.test(text)) {
    return badSecret(
      text,
      'is the secret key, which can decrypt: the public one belongs here',
      RECIPIENT_EXAMPLE,
    )
  }
  if (/^(?:ssh-|ecdsa-)/.test(text))
    return bad(text, 'is an SSH key: only native age keys are accepted', RECIPIENT_EXAMPLE)
  return isAgeRecipient(text)
    ? { ok: true, value: text }
    : bad(text, 'is not an age recipient, the public key that age-keygen prints', RECIPIENT_EXAMPLE)
}

const isAgeRecipient = (text: string): boolean => {
  const decoded = /^age1[a-z0-9]+$/.test(text)
    ? bech32.decodeUnsafe(text as `${string}1${string}`, false)
    : undefined
  if (decoded === undefined) return false
  try {
    return bech32.fromWords(decoded.words).length === AGE_KEY_BYTES[decoded.prefix]
  } catch {
    // `fromWords` throws on invalid padding.
    return false
  }
}

/** The booleans of YAML 1.2 (core schema), as GitHub's getBooleanInput reads them. */
const BOOLEANS: Readonly<Record<string, boolean>> = {
  true: true,
  True: true,
  TRUE: true,
  false: false,
  False: false,
  FALSE: false,
}

export const parseBoolean = (text: string): Parsed<boolean> => {
  const value = Object.hasOwn(BOOLEANS, text) ? BOOLEANS[text] : undefined
  return value === undefined ? bad(text, 'is neither true nor false', 'true') : good(value)
}

export const oneOf =
  <const Values extends Choices>(choices: Values): Parser<Values[number]> =>
  (text) => {
    const choice = choices.find((one) => one === text)
    return choice === undefined
      ? bad(text, `is not one of ${choices.join(', ')}${didYouMean(text, choices)}`, choices[0])
      : good(choice)
  }

type Rows = typeof INPUTS
type ChoiceInput = { [Name in keyof Rows]: Rows[Name]['type'] extends Choices ? Name : never }[keyof Rows]

export const choiceParser = <Name extends ChoiceInput>(name: Name): Parser<Rows[Name]['type'][number]> =>
  oneOf(INPUTS[name].type)

/** Returns a parser for a whole number from `min` to `max`, inclusive. */
export const integerParser =
  (min: number, max: number, example: string): Parser<number> =>
  (text) =>
    /^\d{1,15}$/.test(text) && Number(text) >= min && Number(text) <= max
      ? good(Number(text))
      : bad(text, `is not a whole number from ${min} to ${max}`, example)

export const parseStopAfter: Parser<number | 'all-but-one'> = (text) => {
  if (text === 'all-but-one') return good(text)
  if (/^\d{1,15}$/.test(text)) return good(Number(text))
  if (text === 'crashed') return bad(text, 'is only for the restart operation', '1')
  const rule = `is neither a number of members nor all-but-one${didYouMean(text, ['all-but-one'])}`
  return bad(text, rule, '1')
}

/** Parses `stop-after` for a restart. Other values are for deploys, and stay in the cluster file for days. */
export const parseOnlyCrashed: Parser<boolean> = (text) => {
  const hint = text === 'crashed' ? '' : didYouMean(text, ['crashed'])
  return hint === '' ? good(text === 'crashed') : bad(text, `is not a value for restart${hint}`, 'crashed')
}

export const portParser =
  (example: string): Parser<number> =>
  (text) =>
    /^\d{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= 65535
      ? good(Number(text))
      : bad(text, 'is not a port, a whole number from 1 to 65535', example)

/** Parses a SHA-256 digest, with or without `sha256:` in front, to lower-case hex. */
export const parseSha256 = (text: string): Parsed<string> => {
  const hex = text.replace(/^sha256:/i, '')
  return /^[0-9a-f]{64}$/i.test(hex)
    ? good(hex.toLowerCase())
    : bad(text, 'is not a SHA-256 digest (64 hexadecimal digits)', '0123456789abcdef'.repeat(4))
}

/** Parses a hexadecimal cluster ID to etcd's form: lower case without leading zeros. */
export const parseClusterId = (text: string): Parsed<string> => {
  const digits = text.replace(/^0x/i, '').toLowerCase()
  const id = digits.replace(/^0+/, '')
  if (/^[1-9]\d{16,19}$/.test(text) && BigInt(text) < 2n ** 64n)
    return bad(
      text,
      'is decimal, as in the JSON of etcdctl; give it in hexadecimal',
      BigInt(text).toString(16),
    )
  return /^[0-9a-f]{1,16}$/.test(digits) && id !== ''
    ? good(id)
    : bad(
        text,
        'is not a cluster ID: 1 to 16 hexadecimal digits, as in the output cluster-id and in the plan',
        'cdf818194e3a8c32',
      )
}

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS

/**
 * Returns a parser for a duration such as `90s`, from `minMs` to `maxMs`, whose result is in milliseconds.
 * `maxMs` should be whole hours, because the error shows it in hours or days.
 */
export const durationUpTo =
  (maxMs: number, example: string, minMs = 1): Parser<number> =>
  (text) => {
    if (/^\d+(?:\.\d+)?$/.test(text)) return bad(text, 'has no unit: ms, s, m, h or d', example)
    const ms = parseDuration(text)
    if (ms === undefined) return bad(text, 'is not a duration: numbers with ms, s, m, h or d', example)
    if (ms < minMs) return bad(text, 'is too short', example)
    if (ms > maxMs) {
      return bad(text, `is longer than ${formatHoursOrDays(maxMs)}`, example)
    }
    return good(ms)
  }

const formatHoursOrDays = (ms: number): string => {
  if (ms > DAY_MS) return `${ms / DAY_MS} days`
  return ms === HOUR_MS ? 'an hour' : `${ms / HOUR_MS} hours`
}

const FLAG_EXAMPLE = '--heartbeat-interval=200'

/** Parses `--flag=value`. A bare `--flag` means `--flag=true`. */
export const parseEtcdFlag = (text: string): Parsed<EtcdFlag> => {
  if (/[\s,;|&；]-/.test(text))
    return bad(text, 'contains more than one flag; put each on its own line', FLAG_EXAMPLE)
  if (/^--?[a-z0-9-]+\s/.test(text))
    return bad(text, 'has a space instead of = between flag and value', FLAG_EXAMPLE)
  if (/[\s\p{C}]/u.test(text)) return bad(text, 'contains a space or a control character', FLAG_EXAMPLE)
  const [, name, value] = /^--([a-z0-9]+(?:-[a-z0-9]+)*)(?:=(.*))?$/.exec(text) ?? []
  if (name === undefined) return bad(text, 'is not an etcd flag: --flag=value, in lower case', FLAG_EXAMPLE)
  return good({ name, value: value ?? 'true' })
}

/** Units that the host itself depends on. */
const SYSTEM_UNIT = /^(?:systemd-.*|dbus|ssh|sshd|cron|crond|rsyslog|networking|NetworkManager|getty|init)$/
const OTHER_UNIT = /\.(?:socket|device|mount|automount|swap|target|path|timer|slice|scope)$/

/**
 * Parses the name of a systemd service, and removes a trailing `.service`. Rejects other kinds of unit, and
 * services that the host depends on, such as sshd.
 */
export const parseServiceName = (text: string): Parsed<string> => {
  const name = text.replace(/\.service$/, '')
  if (!SERVICE_NAME.test(name)) {
    return bad(
      text,
      'is not a service name: letters, digits and . _ -, beginning with a letter or digit',
      'etcd',
    )
  }
  if (OTHER_UNIT.test(name)) return bad(text, 'is a systemd unit that is not a service', 'etcd')
  if (SYSTEM_UNIT.test(name))
    return bad(text, 'is a service of the operating system, which etcd would replace', 'etcd')
  return good(name)
}

/** Parses a POSIX user name as useradd accepts it. Rejects `nobody`. */
export const parseServiceUser = (text: string): Parsed<string> => {
  if (text === 'nobody') {
    return bad(text, "is shared by other services, which could then read etcd's data and keys", 'etcd')
  }
  return /^[a-z_][a-z0-9_-]{0,31}$/.test(text)
    ? good(text)
    : bad(
        text,
        'is not a user name: at most 32 lower-case letters, digits and _ -, not beginning with a digit',
        'etcd',
      )
}

/**
 * Parses a member name. etcd splits `--initial-cluster` at `=` and `,`, and systemd interprets blanks,
 * quotes, `%` and `$`, so none of them is allowed.
 */
export const parseMemberName = (text: string): Parsed<string> =>
  /^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$/.test(text)
    ? good(text)
    : bad(
        text,
        'is not a member name: at most 128 letters, digits and . _ -, beginning with a letter or digit',
        'name=etcd-1',
      )

/** Parses a cluster token. Its characters are limited because it is written into the unit. */
export const parseClusterToken = (text: string): Parsed<string> =>
  /^[A-Za-z0-9][A-Za-z0-9._:-]{0,127}$/.test(text)
    ? good(text)
    : bad(
        text,
        'is not a cluster token: at most 128 letters, digits and . _ : -, beginning with a letter or digit',
        'etcd-cluster-0',
      )

const PATH_EXAMPLE = '/var/lib/etcd'

/**
 * Parses an absolute, normalized directory path, and removes trailing slashes. Rejects characters that
 * systemd or a shell would interpret, such as `%`, `$`, quotes and blanks.
 */
export const parseDirectory = (text: string): Parsed<string> => {
  if (!text.startsWith('/')) return bad(text, 'is not an absolute path: it must begin with /', PATH_EXAMPLE)
  const path = withoutTrailingSlashes(text)
  if (path === '') return bad(text, 'is the root of the file system, which cannot be intended', PATH_EXAMPLE)
  if (path.includes('%')) return bad(text, 'contains a %, which systemd would expand', PATH_EXAMPLE)
  if (/\s/.test(path)) return bad(text, 'contains a space', PATH_EXAMPLE)
  if (!/^[A-Za-z0-9._+@/-]+$/.test(path)) {
    return bad(text, 'contains a character other than letters, digits and . _ + @ -', PATH_EXAMPLE)
  }
  const parts = path.slice(1).split('/')
  if (parts.includes('..') || parts.includes('.')) {
    return bad(text, 'contains a . or .. part; write the path it leads to', PATH_EXAMPLE)
  }
  if (parts.includes('')) return bad(text, 'contains two slashes in a row', PATH_EXAMPLE)
  return good(path)
}

const SAN_EXAMPLE = 'etcd.example.com'

/** Parses a subject alternative name: an IP address, or a DNS name that may begin with `*.`. */
export const parseSan = (text: string): Parsed<string> => {
  const wildcard = text.startsWith('*.')
  const parsed = parseAddress(wildcard ? text.slice(2) : text)
  if (!parsed.ok) return bad(text, parsed.errors[0]?.rule ?? 'is not a name', SAN_EXAMPLE)
  const { address, kind } = parsed.value
  if (wildcard && kind !== 'name') return bad(text, 'has a wildcard before an IP address', SAN_EXAMPLE)
  if (address === '0.0.0.0' || address === '::')
    return bad(text, 'is not an address that a client can connect to', SAN_EXAMPLE)
  return good(wildcard ? `*.${address}` : address)
}

const SUBJECT_EXAMPLE = 'C=CN,ST=HangZhou,L=XS,O=k8s,OU=System,CN=etcd'

/**
 * Parses a certificate subject, `KEY=VALUE,...`, to ordered pairs. It must have exactly one CN. `\,` is a
 * comma and `\\` a backslash.
 */
export const parseSubject = (text: string): Parsed<readonly (readonly [string, string])[]> => {
  if (/\p{Cc}/u.test(text))
    return bad(text, 'contains a line break or another control character', SUBJECT_EXAMPLE)
  const pairs: (readonly [string, string])[] = []
  for (const part of splitUnescaped(text)) {
    if (/[;/+|，；、]\s*[A-Za-z]{1,2}=/.test(part))
      return bad(part, 'contains more than one KEY=VALUE; separate them with commas', SUBJECT_EXAMPLE)
    const equals = part.indexOf('=')
    if (equals < 1)
      return bad(part, 'is not KEY=VALUE; a comma inside a value is written \\,', SUBJECT_EXAMPLE)
    pairs.push([part.slice(0, equals).trim(), part.slice(equals + 1).trim()])
  }
  const errors: ParseError[] = checkSubject(pairs).map((rule) => ({
    value: text,
    rule: `is not a subject: ${rule}`,
    example: SUBJECT_EXAMPLE,
  }))
  const commonNames = pairs.filter(([key]) => key === 'CN').length
  if (commonNames !== 1) {
    const rule = commonNames === 0 ? 'has no CN, which etcd uses to identify clients' : 'has more than one CN'
    errors.push({ value: text, rule, example: SUBJECT_EXAMPLE })
  }
  return errors.length === 0 ? good(pairs) : { ok: false, errors }
}

const splitUnescaped = (text: string): string[] => {
  const parts: string[] = []
  let part = ''
  for (let index = 0; index < text.length; index++) {
    const character = text.charAt(index)
    if (character === '\\' && index + 1 < text.length) part += text.charAt(++index)
    else if (character === ',') {
      parts.push(part)
      part = ''
    } else part += character
  }
  return [...parts, part]
}

const MIB = 1024 * 1024
const UNITS: Readonly<Record<string, number>> = { MiB: MIB, GiB: 1024 * MIB }
/** Reclaiming less space is not worth the pause of a defragmentation. */
const DEFAULT_UNUSED_BYTES = 100 * MIB

/**
 * Parses `40%` or `40% 100MiB`: the share and size of unused space at which a database is defragmented. The
 * size defaults to 100 MiB.
 */
export const parseDefragThreshold = (text: string): Parsed<DefragThreshold> => {
  const [, percent, size, unit = ''] = /^(\d{1,3}) ?%(?: (\d{1,7}) ?([MG]iB))?$/.exec(text) ?? []
  return percent === undefined || Number(percent) > 100
    ? bad(text, 'is not a percentage from 0% to 100%, with or without a size in MiB or GiB', '40% 100MiB')
    : good({
        unusedShare: Number(percent) / 100,
        unusedBytes: size === undefined ? DEFAULT_UNUSED_BYTES : Number(size) * (UNITS[unit] ?? MIB),
      })
}

const ENDPOINT = 'https://192.168.1.1:2379'

/** Parses a member's client URL for etcdctl: exactly `http(s)://HOST:PORT`. */
export const parseEndpoint = (text: string): Parsed<string> => {
  const url = parseHttpUrl(/:\/\//.test(text) ? text : 'none:')
  if (url === undefined) return bad(text, 'is not a URL that begins with https:// or http://', ENDPOINT)
  if (url.username !== '' || url.password !== '')
    return badSecret(text, 'contains a user name or password, which logs would show', ENDPOINT)
  if (!/^https?:\/\/[^/?#]*:\d+\/?$/i.test(text)) {
    return bad(text, "does not end in a port; add etcd's client port", ENDPOINT)
  }
  // The URL class drops the default port of a scheme, etcdctl needs it.
  const port = /:(\d+)\/?$/.exec(text)?.[1] ?? ''
  if (Number(port) === 0) return bad(text, 'has the port 0, which no member can have', ENDPOINT)
  return good(`${url.protocol}//${url.hostname}:${Number(port)}`)
}

export const parseHttpUrl = (text: string): URL | undefined => {
  if (/\s/.test(text) || !URL.canParse(text)) return undefined
  const url = new URL(text)
  return (url.protocol === 'http:' || url.protocol === 'https:') && url.hostname !== '' ? url : undefined
}
