import { shell } from '../advised-command.js'
import type { DesiredSsh } from '../cluster/desired.js'
import type { SshTarget } from '../cluster/member.js'
import { proxyCommandFor, unknownTokens, unsafeTokenValues } from '../ssh/dial.js'
import {
  parseKnownHosts,
  certAuthorityLineNumber,
  type HostAuthority,
  knownKeyTypes,
  knownHostsName,
  type KnownHostsProblem,
} from '../ssh/known-hosts.js'
import { checkPrivateKey } from '../ssh/private-key.js'
import { readSshCertificate, whySshCertificateUnusable } from '../ssh/wire.js'
import { trimMatching } from '../text.js'
import { ifComplete, type Form } from './form.js'
import { listLines } from './list.js'
import { resolveTarget, type SshDefaults } from './members.js'
import { parseLoginName, parseSshTarget } from './parse-host.js'
import { choiceParser, portParser } from './parse.js'
import { plainOrBase64, whyNotPem, cleanPem } from './secret-text.js'
import { emptySecretError } from './table.js'

/**
 * Restores known_hosts lines that a tool quoted, encoded in base64, joined or turned into a list. A valid
 * text is returned unchanged, so that no line is split by mistake. So is a text that cannot be repaired.
 */
export const cleanKnownHosts = (given: string): string => {
  if (isUsableKnownHosts(given) && !hasJoinedLines(given)) return given
  const decoded = plainOrBase64(given, hasHostKey)
  const lines = splitJoinedLines(trimMatching(decoded, /[\s"'\ufeff]/))
  if (isUsableKnownHosts(lines)) return lines
  const fromList = splitJoinedLines(
    listLines(decoded)
      .map((line) => line.replace(/\s+/g, ' '))
      .join('\n'),
  )
  return isUsableKnownHosts(fromList) ? fromList : given
}

const HOST_KEY = /(?:^|\s)(?:ssh-|ecdsa-sha2-|sk-)[\w@.-]{1,60}\s{1,8}AAAA/

const hasHostKey = (text: string): boolean => HOST_KEY.test(text)

const isUsableKnownHosts = (text: string): boolean => {
  const { entries, problems } = parseKnownHosts(text)
  return entries.length > 0 && problems.length === 0 && !/^["']/.test(text.trim())
}

/** Returns false for a text with `@` or `#`, because markers and comments make it unsafe to split. */
const hasJoinedLines = (text: string): boolean =>
  !/[\n\r@#]/.test(text.trim()) && (text.match(new RegExp(HOST_KEY, 'g')) ?? []).length > 1

const splitJoinedLines = (text: string): string =>
  hasJoinedLines(text)
    ? text
        .trim()
        .replace(/[\s\p{Cf}]+/gu, ' ')
        .replace(/[,;，；、]? (?=\S+ (?:ssh-|ecdsa-sha2-|sk-)[\w@.-]{1,60} AAAA)/g, '\n')
    : text

export interface SshContext {
  /** True if the run uses SSH. Inputs that are set are validated either way. */
  readonly needed: boolean
  /** Logins of the members, as far as they are known. */
  readonly targets: readonly SshTarget[]
  /** SSH_AUTH_SOCK of the runner. */
  readonly agent: string | undefined
  /** True if this machine was searched for keys, so that neither a key input nor an agent is required. */
  readonly hasKeyring?: boolean
}

/** `ssh-user` and `ssh-port` apply to every login that does not specify its own. */
export const readSshDefaults = (form: Form): SshDefaults => ({
  user: form.parse('ssh-user', parseLoginName),
  port: form.parse('ssh-port', portParser('22')),
})

/**
 * Reads the jump hosts, the host keys and how they are checked. Warns of `accept-new`. Also reports problems
 * of the private key, without returning it.
 */
export const readSsh = (form: Form, defaults: SshDefaults, context: SshContext): DesiredSsh | undefined => {
  const hostKeyChecking = form.parse('ssh-host-key-checking', choiceParser('ssh-host-key-checking'))
  const givenJumps = form.parseList('ssh-jump', parseSshTarget)
  const jumps = givenJumps?.map((jump) => resolveTarget(jump, defaults)).filter((jump) => jump !== undefined)
  if (jumps !== undefined) reportRepeatedJumpHost(form, jumps)
  checkLoginKey(form, context)
  checkSudoPassword(form)
  if (hostKeyChecking === 'accept-new' && context.needed) {
    form.warn(
      'ssh-host-key-checking is accept-new: the key of a host that is not in ssh-known-hosts is accepted unchecked, ' +
        'whoever answers; add the lines that this run prints to ssh-known-hosts, and switch back to strict',
    )
  }
  const strict = hostKeyChecking === 'strict' && context.needed
  const knownHosts = cleanKnownHosts(form.text('ssh-known-hosts'))
  checkKnownHosts(form, knownHosts, { targets: strict ? [...(jumps ?? []), ...context.targets] : [], strict })
  return ifComplete<DesiredSsh>({ knownHosts, hostKeyChecking, jumps })
}

const reportRepeatedJumpHost = (form: Form, jumps: readonly SshTarget[]): void => {
  const names = jumps.map(({ host, port }) => knownHostsName(host, port))
  const duplicate = names.find((name, index) => names.indexOf(name) !== index)
  if (duplicate === undefined) return
  const rule = 'is listed twice; list each jump host once, in order'
  form.reject('ssh-jump', { value: duplicate, rule, example: 'admin@bastion.example.com' })
}

/**
 * Reports an `ssh-private-key` that is unusable. A missing key does not stop a run by itself, because the
 * hosts may need none (Tailscale SSH), unless a passphrase or a certificate shows that a key was intended.
 */
const checkLoginKey = (form: Form, { needed, agent, hasKeyring }: SshContext): void => {
  const text = form.text('ssh-private-key')
  const example = form.wording.example('ssh-private-key')
  if (text === '') {
    if (!needed || hasKeyring || (agent !== undefined && agent !== '')) return
    const noAgent = ', and there is no SSH agent either (SSH_AUTH_SOCK is not set)'
    const error = emptySecretError(form.wording, 'ssh-private-key', noAgent)
    if (form.isSet('ssh-passphrase') || form.isSet('ssh-certificate')) form.reject('ssh-private-key', error)
    else
      form.rejectTentatively('ssh-private-key', {
        ...error,
        rule: `${error.rule}; ignore this if the hosts need no key`,
      })
    return
  }
  const key = cleanPem(text)
  const check = checkPrivateKey(key, form.text('ssh-passphrase'))
  if (check.ok) return
  const mistake = check.kind === 'no-key' ? whyNotPem(key) : undefined
  const rule = mistake ?? `cannot be used: ${check.problem}; ${check.next}`
  form.reject('ssh-private-key', { value: text, rule, example })
}

/** Older releases of sudo read 255 bytes, including the line end (SUDO_CONV_REPL_MAX). */
const MAX_SUDO_PASSWORD_BYTES = 254

/** Reports a password that sudo would read only in part. sudo would take the rest as a second attempt. */
const checkSudoPassword = (form: Form): void => {
  const value = form.text('sudo-password')
  const reject = (rule: string): void => form.reject('sudo-password', { value, rule, example: '' })
  if (Buffer.byteLength(value) > MAX_SUDO_PASSWORD_BYTES)
    reject(`is longer than ${MAX_SUDO_PASSWORD_BYTES} bytes`)
  else if (/\p{Cc}/u.test(value)) reject('has more than one line, or a control character')
}

const KNOWN_HOSTS_EXAMPLE = '192.168.1.1 ssh-ed25519 AAAAC3Nza...'

/**
 * Reports the problems of `ssh-known-hosts`: an empty text if `strict`, invalid lines, or else each host in
 * `targets` that has no key there.
 */
export const checkKnownHosts = (
  form: Form,
  text: string,
  { targets, strict }: { readonly targets: readonly SshTarget[]; readonly strict: boolean },
): void => {
  const reject = (value: string, rule: string): void =>
    form.reject('ssh-known-hosts', { value, rule, example: KNOWN_HOSTS_EXAMPLE })
  if (text === '') {
    if (strict) {
      reject(
        '',
        `is empty, so the hosts cannot be verified: ${form.wording.emptyBecause}; ` +
          'give the lines that ssh-keyscan prints for them, after comparing the fingerprints',
      )
    }
    return
  }
  const { entries, authorities, problems } = parseKnownHosts(text)
  for (const rule of describeInvalidLines(text, problems, entries.length + authorities.length))
    reject('', rule)
  if (problems.length > 0) return
  const unknown = targets.filter(({ host, port }) => knownKeyTypes(entries, host, port).length === 0)
  rejectUnknownHosts(form, unknown, authorities)
}

export const rejectUnknownHosts = (
  form: Form,
  unknown: readonly SshTarget[],
  authorities: readonly HostAuthority[],
): void => {
  for (const { host, port } of distinctHosts(unknown)) {
    const authority = certAuthorityLineNumber(authorities, host, port)
    const scan = port === 22 ? shell`ssh-keyscan ${host}` : shell`ssh-keyscan -p ${port} ${host}`
    const rule =
      `has no line for ${knownHostsName(host, port)}${authority === undefined ? '' : ` but the certificate authority in line ${authority} (certificates of hosts are not supported)`}` +
      `, so that host would be refused: add what "${scan}" prints, ` +
      'after comparing the fingerprint on the host'
    form.reject('ssh-known-hosts', { value: '', rule, example: KNOWN_HOSTS_EXAMPLE })
  }
}

/** As `ssh-keygen -l` prints them. */
const FINGERPRINT = /SHA256:[A-Za-z0-9+/]{43}|(?:[0-9a-f]{2}:){15}[0-9a-f]{2}/

/** Returns an error for each invalid line, or only one if the whole text is of another kind. */
const describeInvalidLines = (
  text: string,
  problems: readonly KnownHostsProblem[],
  validCount: number,
): string[] => {
  const lines = text.split(/\r\n|\n|\r/)
  if (problems.length > 0 && problems.every(({ line }) => FINGERPRINT.test(lines[line - 1] ?? '')))
    return ['contains fingerprints instead of keys; use the lines of known_hosts, as ssh-keyscan prints them']
  if (problems.length > 0 && validCount === 0 && /\\n|%0A|%20/i.test(text))
    return ['has escapes such as \\n or %20; use the lines of known_hosts, as ssh-keyscan prints them']
  if (validCount === 0 && problems.length > 3)
    return [`has no host key in any of its ${problems.length} lines: ${problems[0]!.problem}`]
  return problems.map(({ line, problem }) => `has a line ${line} that cannot be read: ${problem}`)
}

const distinctHosts = (targets: readonly SshTarget[]): readonly SshTarget[] => [
  ...new Map(targets.map((target) => [knownHostsName(target.host, target.port), target])).values(),
]

const PROXY_INPUT = 'ssh-proxy-command'
const PROXY_EXAMPLE = 'ssh -W %h:%p gateway.example.com'

/**
 * Returns `ssh-proxy-command`, the command that makes the first connection, or an empty string if it is not
 * set. Reports unknown tokens, values that are unsafe in a shell, and a command that would reach the wrong
 * host.
 */
export const readProxyCommand = (
  form: Form,
  jumps: readonly SshTarget[],
  targets: readonly SshTarget[],
): string => {
  const command = form.text(PROXY_INPUT).trim()
  const reject = (value: string, rule: string): void =>
    form.reject(PROXY_INPUT, { value, rule, example: PROXY_EXAMPLE })
  const unknown = unknownTokens(command)
  for (const token of unknown) {
    reject(token, 'is unknown: use %h (host), %p (port), %r (login), and %% for a percent sign')
  }
  if (command === '' || unknown.length > 0) return command
  // All hosts after the first jump host are reached through it.
  const firstHops = jumps.length > 0 ? jumps.slice(0, 1) : targets
  const unsafe = [...new Set(firstHops.flatMap((target) => unsafeTokenValues(command, target)))]
  for (const word of unsafe) reject(word, 'cannot be filled in: a shell could read it as more than one word')
  if (unsafe.length > 0) return command
  const hostCount = new Set(firstHops.map(({ host, port }) => `${host} ${port}`)).size
  if (new Set(firstHops.map((target) => proxyCommandFor(command, target))).size < hostCount) {
    reject(
      command,
      `is the same for several of the ${hostCount} hosts, and would reach the wrong one: add %h, and %p if the ports differ`,
    )
  }
  return command
}

const isSshCertificate = (text: string): boolean => readSshCertificate(text) !== undefined

/** Decodes an SSH certificate that a tool escaped or encoded. Returns any other text unchanged. */
export const cleanSshCertificate = (given: string): string => plainOrBase64(given, isSshCertificate)

/**
 * Reports an `ssh-certificate` that no host would accept. Principals are not checked here: only the host
 * knows which ones fit a login (AuthorizedPrincipalsFile).
 */
export const checkSshCertificate = (form: Form, now: Date): void => {
  const given = form.text('ssh-certificate')
  if (given === '') return
  const reject = (rule: string): void => {
    form.reject('ssh-certificate', {
      value: given,
      rule,
      example: 'ssh-ed25519-cert-v01@openssh.com AAAAIHNza...',
    })
  }
  const certificate = readSshCertificate(cleanSshCertificate(given))
  if (certificate === undefined) {
    return reject(
      /(?:^|\s)(?:ssh-|ecdsa-sha2-)[\w-]+ AAAA/.test(given)
        ? 'is a public key without a certificate; give the file that ends in "-cert.pub"'
        : 'is not an OpenSSH certificate for an Ed25519, ECDSA or RSA key; use the contents of the file that ends in "-cert.pub"',
    )
  }
  const problem = whySshCertificateUnusable(certificate, now)
  if (problem !== undefined) reject(`${problem}; have a new one signed`)
  const key = checkPrivateKey(cleanPem(form.text('ssh-private-key')), form.text('ssh-passphrase'))
  if (key.ok && !key.key.key.getPublicSSH().equals(certificate.key)) {
    reject('does not match ssh-private-key; set a key and its own certificate')
  }
}
