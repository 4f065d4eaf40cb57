/**
 * What systemd itself could not do before it ran the program, by the exit status that it then gives the process (systemd.exec(5),
 * PROCESS EXIT CODES), with where to look; clauses. Others than these are about settings that no unit of ours has.
 */
const STEPS: Readonly<Record<number, string>> = {
  200: 'it could not enter its working directory: does data-dir exist, and may its user enter it',
  203: 'its program is missing or may not be executed: is it in bin-dir, on a file system without noexec, and made for this machine',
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

/** "could not be started (217/USER): its user could not be set: ..."; a status of systemd's own, from 200 on. */
export const startStep = (status: number, name: string): string => {
  const step = STEPS[status]
  return `could not be started by systemd (${status}/${name}${step === undefined ? '' : `: ${step}`})`
}

/** How the process of a member ended, and why, in its own words. */
export interface LastWords {
  /** "exited with status 1", "was killed by SIGSEGV"; empty where it is not known to have ended. */
  readonly ended: string
  /** What it said of the reason, one clause; empty where it said nothing of the kind. */
  readonly said: string
}

export const NO_WORDS: LastWords = { ended: '', said: '' }

const MAX_LENGTH = 300

/**
 * Reads the journal of one start of the service (`journalctl --output=short-iso`, oldest line first): systemd's word on how the
 * process ended (src/core/service.c, "Main process exited"), and the line in which etcd says why. A process that still runs has not
 * ended: then `said` is the last thing it complained of.
 */
export const lastWords = (journal: string): LastWords => {
  const lines = journal.split('\n').flatMap((line) => {
    const [, from, message] = PREFIX.exec(line) ?? []
    return from === undefined || message === undefined ? [] : [{ from, message }]
  })
  const isSystemd = ({ from }: { readonly from: string }): boolean => /^(?:systemd\b|\()/.test(from)
  const ofUnit = lines.filter((line) => isSystemd(line) && UNIT.test(line.message))
  const bySystemd = ofUnit.map(({ message }) => message.replace(UNIT, ''))
  const byEtcd = lines.filter((line) => !isSystemd(line)).flatMap(({ message }) => complaintIn(message))
  const ended = endOf(bySystemd)
  const said = ended === '' ? latest(byEtcd) : decisive(byEtcd) || failedStep(bySystemd)
  // Who was killed did not see it coming: its last line is about something else.
  const last = ended.startsWith('exited') ? byEtcd.at(-1)?.text : undefined
  return { ended, said: explained(harmless(said || (last ?? ''))) }
}

/** 3.6 and later end for what an application once wrote with the v2 API (etcd server/storage/util.go, etcdserver/apply_v2.go), and do not call it so. */
const explained = (said: string): string =>
  /\bdisallowed (?:custom content in v2store|v2 WAL)\b/.test(said)
    ? `${said}: this is data of the old v2 API, see "Before 3.6" in docs/upgrading.md`
    : said

/** The same of an etcd that wrote no journal, from its output; empty where it complained of nothing. */
export const complaintOf = (output: string): string => {
  const all = output.split('\n').flatMap(complaintIn)
  return harmless(decisive(all) || latest(all))
}

/**
 * "2026-11-24T21:15:57+0000 HOST etcd[123]: "; continued lines of one message are indented and have none. What systemd does between
 * fork and exec it writes as "(etcd)".
 */
const PREFIX = /^\d{4}-\S+ \S+ ([^\s:]+): (.*)$/
const UNIT = /^\S+\.service: /

/** systemd's exit statuses from 200 on are those of its own steps before the program runs (systemd.exec(5)). */
const endOf = (bySystemd: readonly string[]): string => {
  // The control process is what the unit runs before and after etcd (ExecStartPre= and the like).
  const exit =
    bySystemd.findLast((message) => message.startsWith('Main process exited, ')) ??
    bySystemd.findLast((message) => message.startsWith('Control process exited, '))
  const [, code, status = '', name = ''] = /code=(\w+), status=(\d+)\/([\w/+-]+)/.exec(exit ?? '') ?? []
  const outOfMemory = bySystemd.some((message) => /\bOOM killer\b|'oom-kill'/.test(message))
  if (code === 'exited') {
    return Number(status) >= 200 ? startStep(Number(status), name) : `exited with status ${status}`
  }
  if (code !== undefined)
    return `was killed by SIG${name}${outOfMemory ? ', because memory had run out' : ''}`
  return bySystemd.some((message) => /^Failed with result 'protocol'/.test(message))
    ? 'exited with status 0 before it was ready'
    : ''
}

const failedStep = (bySystemd: readonly string[]): string =>
  bySystemd.find((message) => /^(?:Failed to|Failed at step|Unable to) /.test(message)) ?? ''

interface Complaint {
  /** How it weighs: `end`, the process ends with it; `error`; `warning`, with an error in it; `plain`, the loader's, the shell's, or 3.4's, whose levels get lost on the way into the journal. */
  readonly weight: 'end' | 'error' | 'warning' | 'plain'
  readonly text: string
  /** The error in it, where it names one. */
  readonly error?: string
}

const complaintIn = (message: string): readonly Complaint[] =>
  message.startsWith('{') ? inJson(message) : inText(message)

/** Messages that only say that there was an error; the error beside them says it all. */
const WRAPPERS = [
  'discovery failed',
  'failed to start etcd',
  'failed to verify flags',
  'listener failed',
  'registerGateway failed',
  'creating peer listener failed',
  'setting up serving from embedded etcd failed.',
]
/** Fields of zap's own, which tell where and when. */
const FRAME = ['level', 'ts', 'caller', 'logger', 'msg', 'stacktrace', 'error', 'errorVerbose']
const WEIGHTS = new Map<unknown, Complaint['weight']>([
  ...['fatal', 'panic', 'dpanic'].map((level) => [level, 'end'] as const),
  ['error', 'error'],
  ['warn', 'warning'],
])

const inJson = (message: string): readonly Complaint[] => {
  const fields = fieldsOf(message)
  const weight = WEIGHTS.get(fields['level'])
  if (!weight) return []
  const msg = typeof fields['msg'] === 'string' ? fields['msg'] : ''
  if (typeof fields['error'] === 'string') {
    const { error } = fields
    return [{ weight, error, text: WRAPPERS.includes(msg) ? error : `${msg}: ${error}` }]
  }
  if (weight === 'warning') return []
  const rest = Object.entries(fields).filter(
    ([name, value]) => !FRAME.includes(name) && typeof value === 'string',
  )
  const details = rest.map(([name, value]) => `${name} ${String(value)}`).join(', ')
  return [{ weight, text: details === '' ? msg : `${msg}: ${details}` }]
}

const fieldsOf = (message: string): Readonly<Record<string, unknown>> => {
  try {
    return JSON.parse(message) as Record<string, unknown>
  } catch {
    return {}
  }
}

/** "2026-11-24 21:15:54.502390 C | etcdmain: ", as 3.4 logs unless it is told otherwise. */
const CAPNSLOG = /^\d{4}-\d\d-\d\d [\d:.]+ ([A-Z]) \| \S+: (.*)$/
const CAPNSLOG_WEIGHTS = new Map<string, Complaint['weight']>([
  ['C', 'end'],
  ['E', 'error'],
  ['W', 'warning'],
])
/** Go's own last lines: a panic, a fault that the runtime notices, a signal, a flag that `flag` refuses. */
const GO_END =
  /^(?:panic: |fatal error: |SIG[A-Z]+: |flag provided but not defined: |invalid (?:boolean )?value .* for (?:boolean )?flag )/

const inText = (message: string): readonly Complaint[] => {
  const [, level, text] = CAPNSLOG.exec(message) ?? []
  if (level !== undefined && text !== undefined) {
    const weight = CAPNSLOG_WEIGHTS.get(level)
    return weight ? [{ weight, text }] : []
  }
  if (GO_END.test(message)) return [{ weight: 'end', text: message }]
  return /^\s*$|^\[WARNING\]|^raft\d{4}\//.test(message) ? [] : [{ weight: 'plain', text: message.trim() }]
}

/**
 * Of a process that has ended: the first line that it ended with, after the last error before it where that says more; else the last
 * error or warning.
 */
const decisive = (complaints: readonly Complaint[]): string => {
  const at = complaints.findIndex(({ weight }) => weight === 'end')
  const end = complaints[at]
  if (end === undefined) return latest(complaints)
  const cause = complaints.slice(0, at).findLast(({ weight }) => weight === 'error')?.text
  return cause === undefined || cause.includes(end.error ?? end.text) ? end.text : `${cause} / ${end.text}`
}

const latest = (complaints: readonly Complaint[]): string =>
  complaints.findLast(({ weight }) => weight !== 'plain')?.text ?? ''

/** Part of a sentence of ours: one line, without what separates its clauses or would steer the runner, and not too long. */
const harmless = (text: string): string => {
  const line = text
    .replace(/\p{Cc}+/gu, ' ')
    .replace(/; /g, ', ')
    .replaceAll('##[', '## [')
    .trim()
  return line.length <= MAX_LENGTH ? line : `${line.slice(0, MAX_LENGTH - 1)}…`
}

/** Longest text of a reason, characters. */

/**
 * Why Go's TLS refuses a pair of key and certificate, in its own words, out of what etcd and etcdctl wrote: "x509: a root or
 * intermediate certificate is not authorized to sign for this name: ...", "tls: private key does not match public key". Empty where
 * neither gives a reason. Where etcdctl 3.4 keeps its reason to itself, that it broke off is all there is to be told.
 */
export const pairRefusal = (text: string): string => {
  const reasons = text.split('\n').flatMap(reasonsIn)
  const first = reasons.find((reason) => reason.startsWith('x509: ')) ?? reasons[0]
  return first ?? (text.includes('remote error: tls: ') ? 'etcdctl rejects it as a server certificate' : '')
}

const MARKS = ['x509: ', 'tls: '] as const
/** That the other side broke off, or words before the reason: no reason by themselves. */
const ECHOES = [
  'tls: failed to verify',
  'tls: bad certificate',
  'tls: internal error',
  'tls: certificate required',
]

const reasonsIn = (line: string): readonly string[] =>
  MARKS.flatMap((mark) => {
    const at = line.indexOf(mark)
    const reason = at < 0 ? '' : quoted(line.slice(at))
    return reason === '' || ECHOES.some((echo) => reason.startsWith(echo)) ? [] : [reason]
  })

/** A text that stands between quotation marks, up to the closing one; those inside it come in pairs and are escaped deeper. */
const quoted = (text: string): string => {
  const marks = [...text.matchAll(/"/g)].map(({ index }) => ({ index, depth: depthAt(text, index) }))
  let end = text.length
  for (let place = 0; place < marks.length; place += 2) {
    const [mark, next] = [marks[place]!, marks[place + 1]]
    if (mark.depth > 0 && next?.depth === mark.depth) continue
    end = mark.index - mark.depth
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

const MAX_DEPTH = 7

/** Backslashes before it. */
const depthAt = (text: string, index: number): number => {
  let depth = 0
  while (depth < MAX_DEPTH && text[index - depth - 1] === '\\') depth++
  return depth
}

/** An address from which a member has made connections that another one has rejected, as its certificate lacks it. */
export interface RejectedPeer {
  readonly from: string
  /** Addresses and names in that certificate. */
  readonly holder: readonly string[]
}

/**
 * Reads lines of etcd's journal. A peer listener looks for the address of a connection in the certificate that comes with it (client/pkg/transport/listener_tls.go,
 * checkCertSAN); what it rejects it writes down with the names of that certificate (server/embed/config_logging.go). Each address once.
 */
export const rejectedPeers = (journal: string): readonly RejectedPeer[] => {
  const found = new Map<string, RejectedPeer>()
  for (const line of journal.split('\n')) {
    if (!line.includes('rejected connection')) continue
    // Quotes are escaped where the line is JSON.
    const text = line.replaceAll('\\"', '"')
    const from =
      /"([0-9a-fA-F.:]+)" does not match any of DNSNames/.exec(text)?.[1] ??
      /^[^"]*, not ([0-9a-fA-F.:]+)/.exec(text.split('certificate is valid for ', 2)[1] ?? '')?.[1]
    if (from === undefined) continue
    const holder = [
      ...text.matchAll(/(?:ip-addresses|dns-names)":\[([^\]]*)\]|(?:IPAddresses|DNSNames) \[([^\]]*)\]/g),
    ]
      .flatMap(([, json = '', plain = '']) => [...`${json}${plain}`.matchAll(/"([^"]+)"/g)])
      .map(([, name = '']) => name)
    found.set(`${from} ${holder.join()}`, { from, holder })
  }
  return [...found.values()]
}
