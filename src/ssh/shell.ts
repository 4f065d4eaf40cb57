import { Failure } from '../failure.js'
import type { Mark } from './frame.js'
import type { Command } from './host-session.js'

/**
 * The shell code that a host runs around each script. It decodes the command line, runs the script and frames
 * its answer (see frame.ts).
 *
 * This code passes through the user's login shell as one single-quoted word. sh, bash, dash, zsh, ksh,
 * busybox, fish and csh agree on such a word only if it has no quote, backslash, exclamation mark or line
 * end. BSD's csh limits a word to 1023 characters, so the variables have short names:
 *
 *   _m  the mark, a random delimiter   _o  the script's stdout     _r  its exit status
 *   _c  the script                     _e  the script's stderr     _p  its process ID
 *   _s  the encoded arguments          _n  the length of stdout    _w  an encoded piece, or the watchdog's ID
 *   _l  one line
 */

/**
 * Decodes the arguments: the two halves of the mark, then the encoded pieces. Leaves the script's arguments
 * in `$@`. The mark is passed in halves so that a shell that echoes its commands never prints it.
 */
const UNPACK =
  '_m=$1$2; shift 2; _s=; for _w; do _s=$_s$_w; done; eval "set -- $(printf %b "$_s")"; _c=$1; shift; exec 3>&1; '

/**
 * Limits the shell that collects the output to 96 MiB, so that it cannot fill the host's memory. Applies only
 * if the limit can be lifted for the script, because Go programs reserve more than they use.
 */
const LIMIT_MEMORY = 'ulimit -S -v unlimited 2>/dev/null && ulimit -S -v 98304; '
const LIFT_LIMIT = 'ulimit -S -v unlimited 2>/dev/null; '

/**
 * The most output that a shell is asked to collect. bash needs several copies of it: under the memory limit,
 * bash 4.4 fails at 8 MiB, and bash 5.2 at 16 MiB.
 */
export const MAX_COLLECTED_BYTES = 4 * 1024 * 1024

/** Keeps the shell alive after TERM, because `timeout` sends KILL only while that shell exists. */
const SURVIVE_TERM = 'trap : TERM; '

/** Runs the script in a shell of its own, so that it may end with `exit`. */
const SCRIPT = `(${LIFT_LIMIT}eval "$_c")`

/**
 * Must precede a write to /proc/self/fd/N in the same process. Shells and `tee` open it with O_CREAT, for
 * which SELinux logs a denial unless the kernel has looked the name up before.
 */
const lookUpDescriptor = (descriptor: number): string => `[ -e /proc/self/fd/${descriptor} ]; `

/** Prints the collected stderr in its frame. */
const PRINT_STDERR = 'printf "%s %s %s%s%s" $_m ${#_e} $_m "$_e" $_m >&2'

/**
 * Collects stdout and stderr, and prints each at once as MARK LENGTH MARK TEXT MARK. stdout ends with
 * `:STATUS` and stderr with a dot, because a shell strips final line ends. The script does not get descriptor
 * 3.
 */
const ANSWER_WRAPPER =
  `${SURVIVE_TERM}${UNPACK}${LIMIT_MEMORY}_e=$({ _o=$( ${SCRIPT} 3>&-; printf :%s $?); ` +
  `printf "%s %s %s%s%s" $_m \${#_o} $_m "$_o" $_m >&3; } 2>&1; printf .); ${PRINT_STDERR}`

/** Passes on a large stdout as it is printed: MARK * MARK TEXT:STATUS MARK. stderr is still collected. */
const STREAM_WRAPPER =
  `${SURVIVE_TERM}${UNPACK}${LIMIT_MEMORY}_e=$({ printf "%s * %s" $_m $_m >&3; ${SCRIPT} >&3 3>&-; ` +
  `printf ":%s%s" $? $_m >&3; } 2>&1; printf .); ${PRINT_STDERR}`

/**
 * Passes on an answer that is too large to collect: MARK * MARK TEXT:STATUS:LENGTH MARK. `tee` makes a copy
 * for `wc`, so that foreign output is detected as in ANSWER_WRAPPER.
 */
const COUNTED_WRAPPER =
  `${SURVIVE_TERM}${UNPACK}${LIMIT_MEMORY}_e=$({ printf "%s * %s" $_m $_m >&3; _n=$(${LIFT_LIMIT}` +
  `{ ${SCRIPT} 3>&-; printf :%s $?; } | ` +
  `{ ${lookUpDescriptor(4)}exec tee /proc/self/fd/4; } 4>&1 >&3 | wc -c); ` +
  `printf :%s%s $_n $_m >&3; } 2>&1; printf .); ${PRINT_STDERR}`

/**
 * Frames each line of a long-running script, from stdout and stderr, as it is printed:
 * MARK LENGTH MARK LINE MARK. The last line is MARK=STATUS.
 */
const LINES_WRAPPER =
  `${UNPACK}{ ${SCRIPT} 2>&1 3>&-; printf "%s=%s" $_m $?; } | ` +
  'while IFS= read -r _l || [ "$_l" ]; do printf "%s %s %s%s%s" $_m ${#_l} $_m "$_l" $_m; done'

/**
 * Passes on stdout and stderr as they are printed, each framed as in STREAM_WRAPPER. sshd does not notify a
 * command when its client has left, so a watchdog process writes `:MARK` to stderr every second, and kills
 * the script when that fails. The script must `exec` its program. This code has characters that a login shell
 * would interpret, so it is packed like a script, and gets the real script as its first argument.
 */
const LIVE_WRAPPER = `_c=$1; shift
printf "%s * %s" $_m $_m; printf "%s * %s" $_m $_m >&2
exec 3<&0
(eval "$_c") <&3 3<&- & _p=$!
(trap "" PIPE; while sleep 1 2>&-; do printf :%s $_m >&2 || { kill $_p; exit; }; done) >/dev/null 3<&- & _w=$!
wait $_p 2>/dev/null; _r=$?
kill $_w 2>/dev/null
printf :%s%s $_r $_m; printf :%s%s $_r $_m >&2`

/** How a command's output is framed. Each kind has a wrapper above. */
export type FrameKind = 'answer' | 'counted' | 'stream' | 'lines' | 'live'

export const WRAPPERS: Readonly<Record<FrameKind, string>> = {
  answer: ANSWER_WRAPPER,
  counted: COUNTED_WRAPPER,
  stream: STREAM_WRAPPER,
  lines: LINES_WRAPPER,
  live: `${UNPACK}eval "$_c"`,
}

/**
 * Runs its arguments, a call of sudo, with a relay in front of its stdin. The relay passes on the
 * password line. An empty line means that the command has started, and that the rest is its input.
 *
 * If the channel closes before that, the relay kills sudo, which must never read the end of its input at a
 * prompt: pam_faillock counts that as a failure, and sudo-rs 0.2.5 spends all its remaining tries on an empty
 * password. `read` and `printf` are built in, so the password is in no argument list.
 *
 * The relay needs sudo's process ID, so this shell starts the relay in the background and then becomes sudo
 * (`exec`), which makes that ID `$$`. The relay reads the SSH channel (descriptor 3), and writes to the empty
 * pipe that is this shell's stdin, reopened for writing as descriptor 4.
 */
const SUDO_RELAY =
  `${lookUpDescriptor(0)}exec 4>/proc/self/fd/0; ` +
  '({ while IFS= read -r _l; do [ "$_l" ] || exec cat; printf %s "$_l"; echo; done; ' +
  'kill -9 $$; } <&3 >&4 2>/dev/null &); exec "$@" 3<&- 4>&-'

/** A clean environment keeps sudo's messages in English, and a login's TMOUT or xtrace from the relay. */
const START_SUDO_RELAY = 'exec 3<&0; : | env -i PATH="$PATH" sh -c "$0" sh "$@"'

/** What sudo prints on stderr to ask for the password, and what the command prints there when it starts. */
export const sudoSignals = ({ halves }: Mark): { readonly prompt: string; readonly started: string } => ({
  prompt: halves.join('%'),
  started: halves.join('='),
})

const PRINT_STARTED = 'printf %s=%s $1 $2 >&2; '

/**
 * `-k` neither uses nor leaves cached credentials, so a wrong password fails at the first command and not in
 * the middle of a run. sudo prints `%%` as `%`, so an echo of the command line is not taken for the prompt.
 * `%p` becomes the account whose password sudo wants.
 * `--stdin` is spelled out, because the `env` of uutils 0.0.30 removes `-S` even from its command.
 */
const sudoPrefix = (sudo: LineOptions['sudo'], { halves }: Mark): string => {
  if (sudo !== 'password') return sudo ? 'sudo -n -- ' : ''
  return `sh -c '${START_SUDO_RELAY}' '${SUDO_RELAY}' sudo --stdin -k -p '<%p>${halves.join('%%')}' -- `
}

/** Longest piece of encoded words, in characters. */
const MAX_PIECE_LENGTH = 900

const octalEscape = (byte: string): string => `\\0${byte.charCodeAt(0).toString(8).padStart(3, '0')}`

/** Escapes, for printf's %b, every byte that some shell could interpret inside single quotes. */
const escapeForPrintf = (words: string): string =>
  Buffer.from(words)
    .toString('latin1')
    .replace(/[^\x20-\x7e]|['\\!]/g, octalEscape)

/**
 * Escapes a text of shell words for printf's %b, and splits it into pieces that are safe in single quotes in
 * any login shell. No piece ends with a backslash, which in fish would escape the quote. No piece starts with
 * a dash, because the `env` of uutils 0.0.30 acts on `-u` and `-S` even among its command's arguments.
 */
export const packShellWords = (words: string): readonly string[] => {
  const text = escapeForPrintf(words)
  const pieces: string[] = []
  // Leaves room for the escape of a leading dash.
  const length = MAX_PIECE_LENGTH - octalEscape('-').length
  for (let offset = 0; offset < text.length;) {
    const slice = text.slice(offset, offset + length)
    const piece = slice.endsWith('\\') ? slice.slice(0, -1) : slice
    pieces.push(piece.replace(/^-/, octalEscape))
    offset += piece.length
  }
  return pieces
}

/** Joins and unescapes the pieces that `packShellWords` made, for tools and tests that read command lines. */
export const unpackShellWords = (pieces: readonly string[]): string =>
  Buffer.from(
    pieces.join('').replace(/\\0([0-7]{3})/g, (_, octal: string) => String.fromCharCode(parseInt(octal, 8))),
    'latin1',
  ).toString('utf8')

/** Linux allows 128 KiB in one argument (MAX_ARG_STRLEN), and sshd passes the whole line as one. */
const MAX_COMMAND_LINE_BYTES = 120 * 1024

/** The seconds from our deadline until the host sends TERM, and from then until it sends KILL. */
const REMOTE_GRACE_S = 2
const REMOTE_KILL_S = 5

/** Returns a script's `$0`, which shows its origin and purpose in the process list and in sudo's log. */
const processName = (label: string): string =>
  `etcd-deploy: ${label.slice(0, 200).replace(/[^\x20-\x7e]|['\\!]/g, '?')}`

/**
 * The whole environment of our scripts. Variables from a login, PAM or sudo could change what programs do:
 * BASH_ENV, exported functions, LD_PRELOAD, TMPDIR, POSIXLY_CORRECT, GREP_OPTIONS, IFS, SYSTEMD_PAGER, a
 * locale.
 */
export const ENVIRONMENT = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  HOME: '/root',
  USER: 'root',
  LOGNAME: 'root',
  SHELL: '/bin/sh',
  // Without this, a bash that a script starts would assume that sshd started it, and read .bashrc.
  SHLVL: '1',
  LC_ALL: 'C',
  SYSTEMD_COLORS: '0',
  SYSTEMD_PAGER: '',
} as const

/** Quotes `text` as one word of a POSIX shell. Throws Failure for NUL, which no argument can contain. */
export const quote = (text: string): string => {
  if (text.includes('\0')) {
    throw new Failure({
      what: 'cannot pass a value to a host',
      why: 'it contains a NUL character',
      next: 'check for stray binary data in the inputs',
    })
  }
  return `'${text.replaceAll("'", `'\\''`)}'`
}

export interface LineOptions {
  /** `password` if sudo may ask for one, which sudo-password.ts then sends. */
  readonly sudo: boolean | 'password'
  readonly mark: Mark
  readonly kind: FrameKind
  /** Milliseconds after which the host itself ends the command; undefined: never. */
  readonly limitMs?: number
}

/**
 * Builds the login shell's command line: `env -i ... sh -c WRAPPER 'etcd-deploy: LABEL' HALF HALF WORDS...`.
 * The two halves form the mark. WORDS are the encoded script and arguments, which are quoted only here.
 *
 * sudo comes first if the login is not root. `timeout` enforces the limit, so that a command cannot
 * act long after the run has given up or died: sshd delivers no signals to root's sessions. No program is
 * named by its path, because a restricted shell would reject that.
 *
 * Throws Failure if the line is too long for one argument. Such data belongs on stdin.
 */
export const commandLine = (
  command: Pick<Command, 'label' | 'script' | 'args'>,
  { sudo, mark, kind, limitMs }: LineOptions,
): string => {
  const scripts = kind === 'live' ? [LIVE_WRAPPER, command.script] : [command.script]
  const packed = packShellWords([...scripts, ...(command.args ?? [])].map(quote).join(' '))
  const wrapper = `${sudo === 'password' ? PRINT_STARTED : ''}${WRAPPERS[kind]}`
  const words = [wrapper, processName(command.label), ...mark.halves, ...packed]
  const environment = Object.entries(ENVIRONMENT).map(([name, value]) => `${name}=${value}`)
  const limit =
    limitMs === undefined ? '' : `timeout -k ${REMOTE_KILL_S} ${Math.ceil(limitMs / 1000) + REMOTE_GRACE_S} `
  const line =
    `${sudoPrefix(sudo, mark)}${limit}env -i ${environment.join(' ')} sh -c ` +
    words.map((word) => `'${word}'`).join(' ')
  const bytes = Buffer.byteLength(line)
  if (bytes > MAX_COMMAND_LINE_BYTES) {
    throw new Failure({
      what: 'cannot run a command on a host',
      why: `its command line has ${bytes} bytes, and a Linux host accepts at most ${MAX_COMMAND_LINE_BYTES}`,
      next: 'shorten the lists in the inputs',
    })
  }
  return line
}
