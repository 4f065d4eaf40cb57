/** Reads the settings of a member whose unit another tool wrote, with or without this action's drop-in. */
import { flagsInConfig, isSwitch } from './config-keys.js'
import type { Variable } from './environment.js'
import { parseUnit, splitWords } from './parse-unit.js'
import { flagsIn, isStray, resolveSettings, type Setting, type Settings } from './settings.js'

/** The name of this action's drop-in in `NAME.service.d`. */
export const DROP_IN = 'zz-etcd-deploy.conf'

/** The name of the changed copy of a config file, next to the drop-in. systemd reads only `*.conf` there. */
export const CONFIG_COPY = 'zz-etcd-deploy.yml'

export interface TextFile {
  readonly path: string
  readonly text: string
}

/** Everything that decides how systemd starts a member. The texts may hold secrets. */
export interface ForeignStart {
  /** The unit, and then all of its drop-ins in systemd's order, including ours. */
  readonly units: readonly TextFile[]
  /** The variables that the service would get without our drop-in. */
  readonly variables: readonly Variable[]
  /** The command line of the running process, which shows what variables and specifiers stand for. */
  readonly argv?: readonly string[] | undefined
  /** The whole config file and our copy of it, as far as they exist. */
  readonly configs?: readonly TextFile[] | undefined
}

export const isOurFile = ({ path }: Pick<TextFile, 'path'>): boolean =>
  path.endsWith(`/${DROP_IN}`) || path.endsWith(`/${CONFIG_COPY}`)

/** A flag with its value, or any other word, in ExecStart=. */
export interface Argument {
  /** The text with its quotes, variables and specifiers. */
  readonly written: string
  /** The flag without dashes; empty for another word, such as `$DAEMON_ARGS`. */
  readonly name: string
  /** Undefined if systemd expands something in it. */
  readonly value: string | undefined
}

/** The ExecStart= that is in effect. */
export interface StartLine {
  /** The unit or drop-in that has it. */
  readonly path: string
  /** The text before the program: systemd's prefixes, and commands such as `ionice -c2`. */
  readonly lead: string
  /** The program as it is written; empty if the line does not start etcd directly. */
  readonly program: string
  readonly args: readonly Argument[]
}

const WORD = /(?:"(?:\\[^]|[^"\\])*"?|'(?:\\[^]|[^'\\])*'?|\\[^]?|[^\s"'\\])+/g

/** Commands that start their arguments unchanged, in the same process and with the same variables. */
const PRIORITY_COMMAND = /(?:^|\/)(?:nice|ionice|taskset|numactl|chrt)$/
const ETCD = /^(?:\/.*\/)?etcd(?:-?v?\d[\d.]*)?$/

export const unquoted = (written: string): string => splitWords(written).join(' ')

/** Returns the values of a key in the [Service] section of a file. */
const serviceValues = ({ text }: TextFile, name: string): readonly string[] =>
  parseUnit(text).flatMap(({ section, key, value }) => (section === 'Service' && key === name ? [value] : []))

/** Returns the last ExecStart= of a unit and its drop-ins. */
export const startLine = (units: readonly TextFile[]): StartLine => {
  const file = units.findLast((one) => serviceValues(one, 'ExecStart').length > 0)
  const path = (file ?? units[0])?.path ?? ''
  const line = (file && serviceValues(file, 'ExecStart').at(-1)) ?? ''
  const prefix = /^[-+!]*/.exec(line)?.[0] ?? ''
  const words: readonly string[] = line.slice(prefix.length).match(WORD) ?? []
  const at = words.findIndex((word) => ETCD.test(unquoted(word)))
  const isDirect = at === 0 || (at > 0 && PRIORITY_COMMAND.test(unquoted(words[0] ?? '')))
  if (!isDirect) return { path, lead: '', program: '', args: [] }
  const lead = prefix + [...words.slice(0, at), ''].join(' ')
  return { path, lead, program: words[at] ?? '', args: groupArguments(words.slice(at + 1)) }
}

/** Joins each flag with its value. A switch never takes the next word, as in Go's flag package. */
const groupArguments = (words: readonly string[]): readonly Argument[] => {
  const args: Argument[] = []
  for (let at = 0; at < words.length; at++) {
    const [written = '', next] = [words[at], words[at + 1]]
    const [, name = '', value] = /^--?([a-z][\w-]*)(?:=([^]*))?$/.exec(unquoted(written)) ?? []
    if (name === '') args.push({ written, name, value: undefined })
    else if (value !== undefined) args.push({ written, name, value: literal(value) })
    else if (next === undefined || isSwitch(name) || /^--?[a-z]/.test(unquoted(next))) {
      args.push({ written, name, value: 'true' })
    } else {
      args.push({ written: `${written} ${next}`, name, value: literal(unquoted(next)) })
      at++
    }
  }
  return args
}

/** Returns the text that etcd gets for a word, or undefined if it has a variable or a specifier. */
const literal = (word: string): string | undefined =>
  /[$%]/.test(word.replace(/\$\$|%%/g, '')) ? undefined : word.replace(/([$%])\1/g, '$1')

/** Returns the place of the first word, such as `$DAEMON_ARGS`, that may stand for any flags. */
const openPlace = ({ args }: StartLine): number => {
  const at = args.findIndex(({ name }) => name === '')
  return at < 0 ? args.length : at
}

/**
 * Returns the flags that a line passes to etcd, in their order. Our drop-in keeps all words that systemd
 * expands, so the running process shows what they stand for, with or without it.
 */
export const lineFlags = (start: ForeignStart, line: StartLine): readonly Setting[] => {
  const running = flagsIn(start.argv ?? [])
  const inEffect = startLine(start.units)
  /** Tells the values of a flag in the process apart: from an open word, or from a value with a variable. */
  const valuesOf = (flag: string) => {
    const isIt = ({ name }: Argument): boolean => name === flag
    const words = inEffect.args.filter(isIt)
    const values = [...(running.get(`--${flag}`) ?? [])]
    const at = inEffect.args.slice(0, openPlace(inEffect)).filter(isIt).length
    const expanded = values.splice(at, Math.max(values.length - words.length, 0))
    return {
      expanded,
      unwritten: values[words.findLastIndex(({ value }) => value === undefined)] ?? values[0],
    }
  }
  const hasMore = line.program === '' || line.args.some(({ name }) => name === '')
  const source = line.path
  const expanded = [...running.keys()]
    .filter((flag) => hasMore && !isStray(flag))
    .map((flag) => flag.slice(2))
    .flatMap((name) =>
      valuesOf(name).expanded.map((value): Setting => ({ name, value, source, from: 'expansion' })),
    )
  const written = (args: readonly Argument[]) =>
    args
      .filter(({ name }) => name !== '')
      .map(({ name, value = valuesOf(name).unwritten }): Setting => ({ name, value, source, from: 'flag' }))
  const at = openPlace(line)
  return [...written(line.args.slice(0, at)), ...expanded, ...written(line.args.slice(at))]
}

/** The settings of a start by another tool's unit. The source of a flag is the file that has it. */
export interface ForeignSettings extends Settings {
  readonly line: StartLine
  /** The config file, without a text if it was not read. Absent if etcd uses none. */
  readonly config?: { readonly path: string; readonly text?: string }
}

/** Returns the settings of a member's next start, with its present files or others. Some may be secret. */
export const foreignSettings = (
  start: ForeignStart,
  { units, configs = [] }: Pick<ForeignStart, 'units' | 'configs'> = start,
): ForeignSettings => {
  const line = startLine(units)
  const unset = units.filter(isOurFile).flatMap((file) => serviceValues(file, 'UnsetEnvironment'))
  const configAt = (path: string) => configs.find((file) => isOurFile(file) === isOurFile({ path }))
  const settings = resolveSettings({
    argv: [unquoted(line.program) || (start.argv?.[0] ?? '')],
    flags: lineFlags(start, line),
    variables: start.variables.filter(({ name }) => !unset.includes(name)),
    readConfig: (path) => {
      const file = configAt(path)
      return file && flagsInConfig(file.text)
    },
  })
  const path = settings.configFile?.path
  return { ...settings, line, ...(path !== undefined && { config: configAt(path) ?? { path } }) }
}
