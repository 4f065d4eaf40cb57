/** Finds out from the journal and from etcd's output why a member exited, or why TLS was rejected. */
import { jsonFields } from '../text.js'

/**
 * The steps that can fail in systemd before it runs the binary, by exit status (systemd.exec(5), PROCESS EXIT
 * CODES). Other statuses concern settings that our units do not have.
 */
const START_FAILURES: Readonly<Record<number, string>> = {
  200: 'it could not enter its working directory: does data-dir exist, and may its user enter it',
  203: 'its binary is missing or may not be executed: is it in bin-dir, on a file system without noexec, allowed by SELinux, and made for this machine',
  204: 'there was not enough memory to start it',
  205: 'a limit of the unit (Limit...=) is not allowed on this host',
  206: 'OOMScoreAdjust= could not be set',
  208: 'its standard input could not be opened',
  209: 'its standard output could not be opened: StandardOutput= in a drop-in names something that does not exist',
  210: 'it could not change its root directory',
  214: 'its CPU scheduling could not be set',
  216: 'its group could not be set: does the group of Group= or of the service user exist',
  217: 'its user could not be set: does the user of User= exist',
  218: 'its capabilities could not be dropped',
  219: 'its control group could not be created',
  222: 'its standard error could not be opened: StandardError= in a drop-in names something that does not exist',
  224: 'PAM rejected it',
  225: 'its network namespace could not be created',
  226: 'its sandbox could not be set up: a directory that the unit names does not exist (ReadWritePaths=, a mount), or the host allows no namespaces',
  227: 'NoNewPrivileges= could not be set',
  228: 'its system call filter could not be set',
  229: 'its SELinux context could not be set',
  231: 'its AppArmor profile could not be set',
  232: 'its address families could not be restricted',
  233: 'its runtime directory could not be created',
  235: 'the owner of a file could not be changed',
  238: 'its state directory could not be created',
  240: 'its log directory could not be created',
  241: 'its configuration directory could not be created',
  243: 'its credentials could not be loaded',
}

/** Describes systemd's own exit status (200 and up): "could not be started by systemd (217/USER: ...)". */
export const describeStartFailure = (status: number, name: string): string => {
  const step = START_FAILURES[status]
  return `could not be started by systemd (${status}/${name}${step === undefined ? '' : `: ${step}`})`
}

/** How a member's process ended, and the reason that it logged. */
export interface ExitReason {
  /** A clause such as "exited with status 1" or "was killed by SIGSEGV". Empty if no exit is known. */
  readonly ended: string
  /** The fatal log line as one clause, or empty if there is none. */
  readonly fatalMessage: string
  /** The latest error or warning, if the journal shows no exit. For display only: it may be unrelated. */
  readonly lastWarning?: string
}

export const NO_EXIT_REASON: ExitReason = { ended: '', fatalMessage: '' }

const MAX_LENGTH = 300

/**
 * Finds out how and why etcd ended, from the journal of one start (`journalctl --output=short-iso`, oldest
 * line first). systemd logs how (src/core/service.c, "Main process exited"), and etcd logs why.
 */
export const exitReasonInJournal = (journal: string): ExitReason => {
  const lines = journal.split('\n').flatMap((line) => {
    const [, from, message] = JOURNAL_LINE.exec(line) ?? []
    return from === undefined || message === undefined ? [] : [{ from, message }]
  })
  const isSystemd = ({ from }: { readonly from: string }): boolean => /^(?:systemd\b|\()/.test(from)
  const unitLines = lines.filter((line) => isSystemd(line) && UNIT_PREFIX.test(line.message))
  const systemdMessages = unitLines.map(({ message }) => message.replace(UNIT_PREFIX, ''))
  const etcdMessages = lines.filter((line) => !isSystemd(line)).map(({ message }) => message)
  const problems = etcdMessages.flatMap(parseLoggedProblem)
  const ended = describeExit(systemdMessages)
  // Without a fatal line, an exit may still be explained by a failed step of systemd or by etcd's last line.
  const fatalMessage =
    fatalLogText(problems) ||
    (ended && (failedSystemdStep(systemdMessages) || finalPlainLine(etcdMessages, ended)))
  const lastWarning = ended === '' && fatalMessage === '' ? latestProblemText(problems) : ''
  const clause = (text: string): string => withDocsHint(sanitizeClause(text))
  return {
    ended,
    fatalMessage: clause(fatalMessage),
    ...(lastWarning !== '' && { lastWarning: clause(lastWarning) }),
  }
}

/** Blank lines, and the stderr output of etcd 3.4, which the journal may order after its fatal line. */
const ROUTINE_LINE = /^\s*$|^\[WARNING\]|^raft\d{4}\//

/** Warnings of etcd 3.4 that quote the TLS errors of clients and peers. */
const CONNECTION_WARNING = /^(?:rejected connection from |health check for peer |failed to dial |WARNING: )/

/** Output without log levels has no fatal marker, so only the last line of a failed process counts. */
const finalPlainLine = (output: readonly string[], ended: string): string => {
  const [last] = parseLoggedProblem(output.findLast((line) => !ROUTINE_LINE.test(line)) ?? '')
  const hasFailed = /^exited with status [1-9]/.test(ended)
  return hasFailed && last?.severity === 'plain' && !CONNECTION_WARNING.test(last.text) ? last.text : ''
}

/** Errors that do not say what is wrong, each with a pointer to the documentation. */
const DOCS_HINTS: readonly (readonly [RegExp, string])[] = [
  // etcd 3.6 and later exit on such data (etcd server/storage/util.go, etcdserver/apply_v2.go).
  [
    /\bdisallowed (?:custom content in v2store|v2 WAL)\b/,
    'this is data of the old v2 API, see "Before 3.6" in docs/upgrading.md',
  ],
  [
    /\bpeer endpoint: tls: first record does not look like a TLS handshake/,
    'the member list may have it with http, see "If the TLS migration fails" in docs/existing-clusters.md',
  ],
]

const withDocsHint = (fatalMessage: string): string => {
  const hint = DOCS_HINTS.find(([pattern]) => pattern.test(fatalMessage))?.[1]
  return hint === undefined ? fatalMessage : `${fatalMessage}: ${hint}`
}

/** Returns the fatal error in etcd's own output, or an empty string. */
export const mainLoggedError = (output: string): string =>
  sanitizeClause(fatalLogText(output.split('\n').flatMap(parseLoggedProblem)))

/**
 * A journal line, which begins like "2026-11-24T21:15:57+0000 HOST etcd[123]: ". Continued lines are indented
 * and have no prefix. systemd logs as "(etcd)" between fork and exec.
 */
const JOURNAL_LINE = /^\d{4}-\S+ \S+ ([^\s:]+): (.*)$/
const UNIT_PREFIX = /^\S+\.service: /

/**
 * Returns from systemd's messages how the main process ended, or else a control process; empty if they do not
 * say. Statuses from 200 on are failures of systemd's own steps (systemd.exec(5)).
 */
const describeExit = (systemdMessages: readonly string[]): string => {
  // The control process is what the unit runs before and after etcd (ExecStartPre= and the like).
  const exit =
    systemdMessages.findLast((message) => message.startsWith('Main process exited, ')) ??
    systemdMessages.findLast((message) => message.startsWith('Control process exited, '))
  const [, code, status = '', name = ''] = /code=(\w+), status=(\d+)\/([\w/+-]+)/.exec(exit ?? '') ?? []
  const outOfMemory = systemdMessages.some((message) => /\bOOM killer\b|'oom-kill'/.test(message))
  if (code === 'exited') {
    return Number(status) >= 200 ? describeStartFailure(Number(status), name) : `exited with status ${status}`
  }
  if (code !== undefined)
    return `was killed by SIG${name}${outOfMemory ? ', because memory had run out' : ''}`
  return systemdMessages.some((message) => /^Failed with result 'protocol'/.test(message))
    ? 'exited with status 0 before it was ready'
    : ''
}

const failedSystemdStep = (systemdMessages: readonly string[]): string =>
  systemdMessages.find((message) => /^(?:Failed to|Failed at step|Unable to) /.test(message)) ?? ''

interface LoggedProblem {
  /** `plain`: without a level, as from the loader, the shell, or etcd 3.4, whose levels the journal loses. */
  readonly severity: 'fatal' | 'error' | 'warning' | 'plain'
  readonly text: string
}

/** Parses a log line of etcd, in JSON or plain text. The result has one item, or none for a routine line. */
const parseLoggedProblem = (message: string): readonly LoggedProblem[] => {
  if (message.startsWith('{')) return parseZapProblem(jsonFields(message))
  // `--log-format=console` separates its columns by tabs, which journalctl prints as eight spaces.
  const [time = '', level, ...columns] = message.split(/\t| {8}/)
  if (!/^\d{4}-\d\d-\d\dT/.test(time) || columns.length < 2) return parseTextLoggedProblem(message)
  const details = columns.at(-1)!.startsWith('{') ? jsonFields(columns.pop()!) : {}
  return parseZapProblem({ ...details, level, msg: columns.at(-1) })
}

/**
 * etcd always exits after these messages, but logs them as warnings or errors (server/etcdmain/etcd.go, and
 * `run` in server/etcdserver/server.go).
 */
const FATAL_MESSAGES = [
  /^(?:failed to verify flags|failed to start(?: etcd)?|server error)$/,
  /^(?:[Rr]efusing to run|running) etcd on unsupported architecture since /,
  /^(?:member has been registered with discovery|member with duplicated name|failed to bootstrap; discovery)/,
  // The default logger of etcd 3.4.
  /^(?:error verifying flags, |the member has been permanently removed from the cluster$)/,
]

const effectiveSeverity = (
  loggedSeverity: LoggedProblem['severity'],
  message: string,
): LoggedProblem['severity'] =>
  FATAL_MESSAGES.some((pattern) => pattern.test(message)) ? 'fatal' : loggedSeverity

/** Messages that add nothing to the error that comes with them. */
const WRAPPER_MESSAGES = [
  'discovery failed',
  'failed to start etcd',
  'failed to verify flags',
  'listener failed',
  'registerGateway failed',
  'creating peer listener failed',
  'setting up serving from embedded etcd failed.',
]
/** The standard fields of the logger zap. All others are details of the message. */
const ZAP_FIELDS = ['level', 'ts', 'caller', 'logger', 'msg', 'stacktrace', 'error', 'errorVerbose']
const ZAP_SEVERITIES = new Map<unknown, LoggedProblem['severity']>([
  ...['fatal', 'panic', 'dpanic'].map((level) => [level, 'fatal'] as const),
  ['error', 'error'],
  ['warn', 'warning'],
])

/**
 * Parses a zap log line of etcd into a problem with its severity. Returns none unless it is fatal, an error,
 * or a warning with the field `error`.
 */
const parseZapProblem = (fields: Readonly<Record<string, unknown>>): readonly LoggedProblem[] => {
  const loggedSeverity = ZAP_SEVERITIES.get(fields['level'])
  if (!loggedSeverity) return []
  const msg = typeof fields['msg'] === 'string' ? fields['msg'] : ''
  const severity = effectiveSeverity(loggedSeverity, msg)
  if (typeof fields['error'] === 'string') {
    const { error } = fields
    return [{ severity, text: WRAPPER_MESSAGES.includes(msg) ? error : `${msg}: ${error}` }]
  }
  if (severity === 'warning') return []
  const rest = Object.entries(fields).filter(
    ([name, value]) => !ZAP_FIELDS.includes(name) && typeof value === 'string',
  )
  const details = rest.map(([name, value]) => `${name} ${String(value)}`).join(', ')
  return [{ severity, text: details === '' ? msg : `${msg}: ${details}` }]
}

/** The default log format of etcd 3.4: "2026-11-24 21:15:54.502390 C | etcdmain: ". */
const CAPNSLOG = /^\d{4}-\d\d-\d\d [\d:.]+ ([A-Z]) \| \S+: (.*)$/
const CAPNSLOG_SEVERITIES = new Map<string, LoggedProblem['severity']>([
  ['C', 'fatal'],
  ['E', 'error'],
  ['W', 'warning'],
])
/** Fatal lines of Go itself: a panic, a runtime fault, a signal, or a rejected flag. */
const GO_FATAL_LINE =
  /^(?:panic: |fatal error: |SIG[A-Z]+: |flag provided but not defined: |invalid (?:boolean )?value .* for (?:boolean )?flag )/

/** The severity is `plain` if the line has no level. The result is empty for a blank or routine line. */
const parseTextLoggedProblem = (message: string): readonly LoggedProblem[] => {
  const [, level, text] = CAPNSLOG.exec(message) ?? []
  if (level !== undefined && text !== undefined) {
    const severity = CAPNSLOG_SEVERITIES.get(level)
    return severity ? [{ severity: effectiveSeverity(severity, text), text }] : []
  }
  if (GO_FATAL_LINE.test(message)) return [{ severity: 'fatal', text: message }]
  return ROUTINE_LINE.test(message)
    ? []
    : [{ severity: effectiveSeverity('plain', message), text: message.trim() }]
}

/** The fatal line after this error says only "invalid auth options" (etcd server/auth/jwt.go). */
const JWT_ERROR = 'problem loading JWT options'

/** Returns the first fatal line of a process, or an empty string. */
const fatalLogText = (problems: readonly LoggedProblem[]): string => {
  const fatal = problems.find(({ severity }) => severity === 'fatal')?.text ?? ''
  const cause = problems.find(({ text }) => text.startsWith(JWT_ERROR))
  return fatal !== '' && cause ? `${cause.text} / ${fatal}` : fatal
}

const latestProblemText = (problems: readonly LoggedProblem[]): string =>
  problems.findLast(({ severity, text }) => severity !== 'plain' && !PORT_TEST.test(text))?.text ?? ''

/** etcd logs this for a connection that closes before the TLS handshake, as our port tests do. */
const PORT_TEST = /^rejected connection(?: on (?:client|peer) endpoint)?: EOF$/

/**
 * Makes text from a log fit into a message: one short line, without "; " and without the `##[` that starts a
 * command to the CI runner.
 */
const sanitizeClause = (text: string): string => {
  const line = text
    .replace(/\p{Cc}+/gu, ' ')
    .replace(/; /g, ', ')
    .replaceAll('##[', '## [')
    .trim()
  return line.length <= MAX_LENGTH ? line : `${line.slice(0, MAX_LENGTH - 1)}…`
}

/**
 * Extracts from the output of etcd and etcdctl why Go's TLS rejects a key and certificate, such as "tls:
 * private key does not match public key". Returns an empty string if there is no reason in it. etcdctl 3.4
 * does not print its reason, so the result then only says that it rejected the certificate.
 */
export const whyKeyPairRejected = (text: string): string => {
  const reasons = text.split('\n').flatMap(tlsReasons)
  const first = reasons.find((reason) => reason.startsWith('x509: ')) ?? reasons[0]
  return first ?? (text.includes('remote error: tls: ') ? 'etcdctl rejects it as a server certificate' : '')
}

const TLS_ERROR_PREFIXES = ['x509: ', 'tls: '] as const
/** Errors that only report that the other side gave up, or that introduce the real reason. */
const FOLLOW_UP_ERRORS = [
  'tls: failed to verify',
  'tls: bad certificate',
  'tls: internal error',
  'tls: certificate required',
]

const tlsReasons = (line: string): readonly string[] =>
  TLS_ERROR_PREFIXES.flatMap((prefix) => {
    const at = line.indexOf(prefix)
    const reason = at < 0 ? '' : upToClosingQuote(line.slice(at))
    return reason === '' || FOLLOW_UP_ERRORS.some((followUp) => reason.startsWith(followUp)) ? [] : [reason]
  })

/**
 * Takes a text that begins inside a quoted string, and returns the part before the closing quote, unescaped
 * and shortened. Pairs of escaped quotes do not close the string.
 */
const upToClosingQuote = (text: string): string => {
  const quotes = [...text.matchAll(/"/g)].map(({ index }) => ({
    index,
    depth: backslashesBefore(text, index),
  }))
  let end = text.length
  for (let at = 0; at < quotes.length; at += 2) {
    const [quote, next] = [quotes[at]!, quotes[at + 1]]
    if (quote.depth > 0 && next?.depth === quote.depth) continue
    end = quote.index - quote.depth
    break
  }
  const plain = text
    .slice(0, end)
    .replaceAll('\\', '')
    .replaceAll('"', "'")
    .replace(/\p{Cc}/gu, ' ')
    .trim()
  return plain.length <= MAX_LENGTH ? plain : `${plain.slice(0, MAX_LENGTH - 1)}…`
}

const MAX_BACKSLASHES = 7

const backslashesBefore = (text: string, index: number): number => {
  let depth = 0
  while (depth < MAX_BACKSLASHES && text[index - depth - 1] === '\\') depth++
  return depth
}

/** A source address of peer connections that were rejected because their certificate does not list it. */
export interface RejectedPeer {
  readonly from: string
  /** Addresses and names in that certificate. */
  readonly certificateNames: readonly string[]
}

/**
 * Finds in etcd's journal the peers that were rejected because their certificate lacks their source address
 * (client/pkg/transport/listener_tls.go, checkCertSAN). Returns each address with the names in that
 * certificate (server/embed/config_logging.go), without duplicates.
 */
export const rejectedPeers = (journal: string): readonly RejectedPeer[] => {
  const found = new Map<string, RejectedPeer>()
  for (const line of journal.split('\n')) {
    if (!line.includes('rejected connection')) continue
    // Quotes are escaped if the line is JSON.
    const text = line.replaceAll('\\"', '"')
    const from =
      /"([0-9a-fA-F.:]+)" does not match any of DNSNames/.exec(text)?.[1] ??
      /^[^"]*, not ([0-9a-fA-F.:]+)/.exec(text.split('certificate is valid for ', 2)[1] ?? '')?.[1]
    if (from === undefined) continue
    const certificateNames = [
      ...text.matchAll(/(?:ip-addresses|dns-names)":\[([^\]]*)\]|(?:IPAddresses|DNSNames) \[([^\]]*)\]/g),
    ]
      .flatMap(([, json = '', plain = '']) => [...`${json}${plain}`.matchAll(/"([^"]+)"/g)])
      .map(([, name = '']) => name)
    found.set(`${from} ${certificateNames.join()}`, { from, certificateNames })
  }
  return [...found.values()]
}
