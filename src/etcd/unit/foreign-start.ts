/** Reads how systemd starts a member from another tool's unit, and etcd-deploy's ("our") drop-in if any. */
import { flagsInConfig, isBooleanFlag } from '../settings/config-keys.js'
import type { Variable } from '../settings/environment.js'
import {
  parseFlags,
  isPositional,
  resolveSettings,
  type Setting,
  type Settings,
} from '../settings/settings.js'
import { parseUnit, splitWords } from './parse-unit.js'

/** The name of our drop-in in `NAME.service.d`. */
export const DROP_IN = 'zz-etcd-deploy.conf'

/** The name of the changed copy of a config file, next to the drop-in. systemd reads only `*.conf` there. */
export const CONFIG_COPY = 'zz-etcd-deploy.yml'

export interface TextFile {
  readonly path: string
  readonly text: string
}

/** Everything that decides how systemd starts a member. The texts may hold secrets. */
export interface StartConfig {
  /** The unit, and then all of its drop-ins in systemd's order, including ours. */
  readonly units: readonly TextFile[]
  /** The variables that the service would get without our drop-in. */
  readonly variables: readonly Variable[]
  /** The command line of the running process, which shows what variables and specifiers stand for. */
  readonly argv?: readonly string[] | undefined
  /** The whole config file and our copy of it, as far as they exist. */
  readonly configs?: readonly TextFile[] | undefined
}

export const isOurOverrideFile = ({ path }: Pick<TextFile, 'path'>): boolean =>
  path.endsWith(`/${DROP_IN}`) || path.endsWith(`/${CONFIG_COPY}`)

/** A flag with its value, or any other word, in ExecStart=. */
export interface Argument {
  /** The text with its quotes, variables and specifiers. */
  readonly rawText: string
  /** The flag without dashes; empty for another word, such as `$DAEMON_ARGS`. */
  readonly name: string
  /** Undefined if systemd expands something in it. */
  readonly value: string | undefined
}

/** The ExecStart= that is in effect. */
export interface StartLine {
  /** The unit or drop-in that has it. */
  readonly path: string
  /** The text before the binary: systemd's prefixes, and commands such as `ionice -c2` or a shell. */
  readonly beforeProgram: string
  /** The binary as it is written; empty if the line starts it in a way that is not understood. */
  readonly program: string
  readonly args: readonly Argument[]
}

const WORD = /(?:"(?:\\[^]|[^"\\])*"?|'(?:\\[^]|[^'\\])*'?|\\[^]?|[^\s"'\\])+/g

/** Commands that start their arguments unchanged, in the same process and with the same variables. */
const PRIORITY_COMMAND = /(?:^|\/)(?:nice|ionice|taskset|numactl|chrt)$/
const SHELL = /^(?:\/\S*\/)?(?:ba|da)?sh$/
const ETCD = /^(?:\/.*\/)?etcd(?:-?v?\d[\d.]*)?$/

/** Removes systemd's quotes and escapes from a word of a unit. Several words are joined with spaces. */
export const unquoteUnitWord = (rawText: string): string => splitWords(rawText).join(' ')

const serviceValues = ({ text }: TextFile, name: string): readonly string[] =>
  parseUnit(text).flatMap(({ section, key, value }) => (section === 'Service' && key === name ? [value] : []))

/** A variable assignment in a shell. `ETCD_*` is excluded, because no plan could see such a setting. */
const ASSIGNMENT = String.raw`(?!ETCD_)[A-Za-z_]\w*=(?:\$+\([\w /.-]*\)|\$\{\w+\}|"[\w @%:/.,+=-]*"|[\w@%:/.,+=-])*`

/** Matches what precedes the command of a script: its assignments as a group, and `exec`. */
const BEFORE_COMMAND = new RegExp(
  String.raw`^\s*((?:export ${ASSIGNMENT} ?(?:;|&&) *)*(?:${ASSIGNMENT} +)*)(?:exec +)?`,
)

/** Matches a word that means the same to a shell and to systemd. */
const PORTABLE_WORD = /^(?:\$\w+|(?!\$)(?:\$\{\w+\}|[\w@%:/.,+=-]|"(?:\$\{\w+\}|[\w @%:/.,+=-])*")+)$/

/** Runs the words after a script: `sh -c 'exec "$0" "$@"' etcd --name=a`. A unit writes `$` as `$$`. */
const RUN_ARGUMENTS = '"$$0" "$$@"'

/**
 * Splits `sh -c SCRIPT` if the script only sets variables and runs one command; otherwise returns undefined.
 * The command's arguments move behind the script, so that a drop-in can change them as in a direct start,
 * without a second level of quotes.
 */
const splitShellCommand = ([shell = '', option, script = '', ...rest]: readonly string[]) => {
  if (!SHELL.test(unquoteUnitWord(shell)) || option !== '-c') return undefined
  const text = unquoteUnitWord(script)
  const [before = '', assignments = ''] = BEFORE_COMMAND.exec(text) ?? []
  const command = text.slice(before.length)
  const wrapper = [shell, option, `"${`${assignments}exec ${RUN_ARGUMENTS}`.replaceAll('"', '\\"')}"`]
  if (command === RUN_ARGUMENTS) return { wrapper, words: rest }
  // A shell splits the value of `${NAME}` into words. systemd does that only for `$NAME`.
  const words = (command.match(WORD) ?? []).map((word) => word.replace(/^\$\{(\w+)\}$/, '$$$1'))
  return rest.length === 0 && words.every((word) => PORTABLE_WORD.test(word)) ? { wrapper, words } : undefined
}

/** Checks whether the words before etcd only set its priority, or variables that are not its settings. */
const isHarmlessWrapper = (rawWords: readonly string[]): boolean => {
  const [command, ...rest] = rawWords.map(unquoteUnitWord)
  if (command === undefined || PRIORITY_COMMAND.test(command)) return true
  return /(?:^|\/)env$/.test(command) && rest.every((word) => /^(?!ETCD_)\w+=/.test(word))
}

/**
 * Splits the last ExecStart= of a unit and its drop-ins into what precedes etcd, the binary and its
 * arguments. All three are empty unless the line starts etcd directly, through a command such as `nice`, or
 * through a shell that only sets variables.
 */
export const parseStartLine = (units: readonly TextFile[]): StartLine => {
  const file = units.findLast((one) => serviceValues(one, 'ExecStart').length > 0)
  const path = (file ?? units[0])?.path ?? ''
  const line = (file && serviceValues(file, 'ExecStart').at(-1)) ?? ''
  const prefix = /^[-+!]*/.exec(line)?.[0] ?? ''
  const all: readonly string[] = line.slice(prefix.length).match(WORD) ?? []
  const { wrapper, words } = splitShellCommand(all) ?? { wrapper: [], words: all }
  const at = words.findIndex((word) => ETCD.test(unquoteUnitWord(word)))
  if (at < 0 || !isHarmlessWrapper(words.slice(0, at)))
    return { path, beforeProgram: '', program: '', args: [] }
  const beforeProgram = prefix + [...wrapper, ...words.slice(0, at), ''].join(' ')
  return { path, beforeProgram, program: words[at] ?? '', args: groupArguments(words.slice(at + 1)) }
}

/**
 * Groups the words of a command line into arguments, each flag with its value. A boolean flag never consumes
 * the next word, as in Go's flag package.
 */
const groupArguments = (words: readonly string[]): readonly Argument[] => {
  const args: Argument[] = []
  for (let at = 0; at < words.length; at++) {
    const [rawText = '', next] = [words[at], words[at + 1]]
    const [, name = '', value] = /^--?([a-z][\w-]*)(?:=([^]*))?$/.exec(unquoteUnitWord(rawText)) ?? []
    if (name === '') args.push({ rawText, name, value: undefined })
    else if (value !== undefined) args.push({ rawText, name, value: valueWithoutExpansion(value) })
    else if (next === undefined || isBooleanFlag(name) || /^--?[a-z]/.test(unquoteUnitWord(next))) {
      args.push({ rawText, name, value: 'true' })
    } else {
      args.push({ rawText: `${rawText} ${next}`, name, value: valueWithoutExpansion(unquoteUnitWord(next)) })
      at++
    }
  }
  return args
}

/**
 * Returns the text that etcd gets for a word of ExecStart=, with `$$` and `%%` unescaped. Undefined if it has
 * a variable or a specifier.
 */
const valueWithoutExpansion = (word: string): string | undefined =>
  /[$%]/.test(word.replace(/\$\$|%%/g, '')) ? undefined : word.replace(/([$%])\1/g, '$1')

/**
 * Returns the index of the first argument that is not a flag, such as `$DAEMON_ARGS`, which may expand to any
 * flags. Without one, returns the number of arguments.
 */
const firstNonFlagIndex = ({ args }: StartLine): number => {
  const at = args.findIndex(({ name }) => name === '')
  return at < 0 ? args.length : at
}

/**
 * Returns the flags that an ExecStart= passes to etcd, in order. `line` may be a planned one. Its variables
 * and specifiers are resolved by comparing the ExecStart= on disk with the command line of the running
 * process, which may run with or without our drop-in.
 */
export const execStartFlags = (start: StartConfig, line: StartLine): readonly Setting[] => {
  const processFlags = parseFlags(start.argv ?? [])
  const lineOnDisk = parseStartLine(start.units)
  /**
   * Splits the running process's values of a flag. `fromExpansion` came from a word such as `$DAEMON_ARGS`.
   * `substituted` is what the process got for an argument such as `--name=%H` or `--name=${NAME}`.
   */
  const valuesOf = (flag: string) => {
    const isThisFlag = ({ name }: Argument): boolean => name === flag
    const unitArgs = lineOnDisk.args.filter(isThisFlag)
    const values = [...(processFlags.get(`--${flag}`) ?? [])]
    // Values that the unit does not account for stand where its first word such as `$DAEMON_ARGS` stands.
    const countBefore = lineOnDisk.args.slice(0, firstNonFlagIndex(lineOnDisk)).filter(isThisFlag).length
    const fromExpansion = values.splice(countBefore, Math.max(values.length - unitArgs.length, 0))
    const substituted = values[unitArgs.findLastIndex(({ value }) => value === undefined)] ?? values[0]
    return { fromExpansion, substituted }
  }
  const mayHaveExpansions = line.program === '' || line.args.some(({ name }) => name === '')
  const source = line.path
  const expandedFlags = [...processFlags.keys()]
    .filter((flag) => mayHaveExpansions && !isPositional(flag))
    .map((flag) => flag.slice(2))
    .flatMap((name) =>
      valuesOf(name).fromExpansion.map((value): Setting => ({ name, value, source, from: 'expansion' })),
    )
  const toSettings = (args: readonly Argument[]) =>
    args
      .filter(({ name }) => name !== '')
      .map(({ name, value = valuesOf(name).substituted }): Setting => ({ name, value, source, from: 'flag' }))
  const at = firstNonFlagIndex(line)
  return [...toSettings(line.args.slice(0, at)), ...expandedFlags, ...toSettings(line.args.slice(at))]
}

/** The settings of a start by another tool's unit. The source of a flag is the file that has it. */
export interface ForeignSettings extends Settings {
  readonly line: StartLine
  /** The config file, without a text if it was not read. Absent if etcd uses none. */
  readonly config?: { readonly path: string; readonly text?: string }
}

/**
 * Returns the settings with which another tool's unit starts its member next, together with its ExecStart=
 * and config file. The second argument replaces the member's present files. Some values may be secret.
 */
export const foreignSettings = (
  start: StartConfig,
  { units, configs = [] }: Pick<StartConfig, 'units' | 'configs'> = start,
): ForeignSettings => {
  const line = parseStartLine(units)
  const unset = units.filter(isOurOverrideFile).flatMap((file) => serviceValues(file, 'UnsetEnvironment'))
  // There are at most two config files, the other tool's and our copy, so the file name tells them apart.
  const configAt = (path: string) =>
    configs.find((file) => isOurOverrideFile(file) === isOurOverrideFile({ path }))
  const settings = resolveSettings({
    argv: [unquoteUnitWord(line.program) || (start.argv?.[0] ?? '')],
    flags: execStartFlags(start, line),
    variables: start.variables.filter(({ name }) => !unset.includes(name)),
    readConfig: (path) => {
      const file = configAt(path)
      return file && flagsInConfig(file.text)
    },
  })
  const path = settings.configFile?.path
  return { ...settings, line, ...(path !== undefined && { config: configAt(path) ?? { path } }) }
}
