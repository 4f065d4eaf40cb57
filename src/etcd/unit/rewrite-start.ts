/** Edits the settings in a unit or environment file that another tool wrote, and keeps their form. */
import type { EtcdFlag, Layout } from '../../cluster/desired.js'
import { isWithin, effectiveWalDir } from '../../cluster/paths.js'
import { editConfigText } from '../settings/config-keys.js'
import { variableForFlag } from '../settings/environment.js'
import { parseUnit } from './parse-unit.js'

/** Checks whether a value needs no quoting in a unit, an environment file or a shell command inside them. */
export const isPlainValue = (value: string): boolean => /^[\w@:/.,=+[\]-]*$/.test(value)

/**
 * Matches a quoted or bare value. Its opening quote is group 2 (`\2`) of the patterns below, which embed it.
 * A quote before a blank opens no value: in `"ETCD_NAME=" "X=1"`, it ends the word around an empty value.
 */
const VALUE = String.raw`(?:(\\?["'])(?=\S)[^"']*?\2|[^\s"'\\]*(?:(?<=,)\\\n(?!-)[^\s"'\\]+)*)`

/**
 * Returns a pattern that finds a flag with its value in the text of a unit or an environment file. Group 1 is
 * the flag up to its value, and group 2 the value's opening quote.
 */
const flagPattern = (name: string): RegExp =>
  new RegExp(String.raw`(?<=[\s"'=])(--?${name}(?:=|[ \t\\][\s\\]*(?<!\\)))${VALUE}`, 'g')

/**
 * Returns a pattern that finds the assignment of a flag's `ETCD_*` variable, with the same groups as
 * `flagPattern`. An environment file may have blanks around `=`. In a unit, a blank after `=` means an empty
 * value.
 */
const variablePattern = (name: string): RegExp => {
  const variable = variableForFlag(name)
  const equals = String.raw`[ \t]+=[ \t]*|=(?:(?<=^${variable}=)[ \t]+)?`
  return new RegExp(String.raw`(?<=^|[\s"'=])(${variable}(?:${equals}))${VALUE}`, 'gm')
}

/**
 * Replaces the values of flags and of their variables in a unit or an environment file. It adds no setting.
 * Every new value must pass `isPlainValue`.
 */
export const replaceFlagValues = (text: string, flags: readonly EtcdFlag[]): string =>
  flags.reduce((changed, { name, value }) => {
    const replace = (_: string, before: string, quote = ''): string => `${before}${quote}${value}${quote}`
    return changed.replace(flagPattern(name), replace).replace(variablePattern(name), replace)
  }, text)

/**
 * Replaces the paths of etcdctl's certificate and key in an environment file, if it sets them. Some tools
 * point them at a client certificate that only one host has.
 */
export const withEtcdctlPair = (
  text: string,
  pair: { readonly CERT: string; readonly KEY: string },
): string =>
  text.replace(
    /^(ETCDCTL_(CERT|KEY)(?:_FILE)?=["']?)\/[^\s"']*/gm,
    (_, before: string, part: keyof typeof pair) => before + pair[part],
  )

const variableAssignmentLines = (flags: readonly EtcdFlag[], prefix = ''): string =>
  flags.map(({ name, value }) => `${prefix}${variableForFlag(name)}=${value}\n`).join('')

/** Returns a unit with a further [Service] section that sets these flags as unquoted `ETCD_*` variables. */
export const withVariables = (unitText: string, flags: readonly EtcdFlag[]): string =>
  flags.length === 0
    ? unitText
    : `${unitText.trimEnd()}\n\n[Service]\n${variableAssignmentLines(flags, 'Environment=')}`

/** Returns the values of a key in [Service] that are in effect. An empty one resets those before it. */
export const valuesInEffect = (unitText: string, name: string): readonly string[] => {
  const values = parseUnit(unitText).flatMap(({ section, key, value }) =>
    section === 'Service' && key === name ? [value] : [],
  )
  return values.slice(values.lastIndexOf('') + 1)
}

type DataPaths = Pick<Layout, 'dataDir' | 'walDir' | 'adopted'>

const PATH_CHECK = /^(?:Assert|Condition)(?:PathExists|PathExistsGlob|PathIsDirectory|DirectoryNotEmpty)$/

/** Checks whether a setting of [Unit] keeps a member from starting until it has data. */
const requiresData = (layout: DataPaths, key: string, value: string): boolean =>
  PATH_CHECK.test(key) &&
  [`${layout.dataDir}/member`, effectiveWalDir(layout)].some((directory) => isWithin(value, directory))

/**
 * Returns a unit without its checks for the member's data. A new member does not need them later either: its
 * settings say that the cluster exists, so it never bootstraps one.
 */
export const withoutDataPathChecks = (unitText: string, layout: DataPaths): string =>
  unitText
    .split('\n')
    .filter(
      (line) => !requiresData(layout, line.split('=')[0]!.trim(), line.slice(line.indexOf('=') + 1).trim()),
    )
    .join('\n')

/** Returns the lines of a drop-in that lift these checks. An empty value resets all checks of its kind. */
const linesLiftingDataChecks = (unitText: string, layout: DataPaths): readonly string[] =>
  ['Assert', 'Condition'].flatMap((kind) => {
    const all = parseUnit(unitText).filter(({ section, key }) => section === 'Unit' && key.startsWith(kind))
    const retained = all.filter(({ key, value }) => !requiresData(layout, key, value))
    if (retained.length === all.length) return []
    return ['[Unit]', `${kind}PathExists=`, ...retained.map(({ key, value }) => `${key}=${value}`)]
  })

/** The texts of two temporary files for a joining member's first start. `settings` may hold secrets. */
export interface FirstStartFiles {
  readonly dropIn: string
  readonly settings: string
}

const JOIN_HEADING = '# Written by etcd-deploy, which removes this file once the member has joined.'

/**
 * Returns the temporary drop-in and settings file that start a joining member with `flags` in place of the
 * values in its own files. `unitText` includes all drop-ins. Returns undefined if its config file cannot be
 * edited, or has a path that needs quoting.
 */
export const renderFirstStart = (
  {
    unitText,
    config,
    layout,
  }: { unitText: string; layout?: DataPaths; config?: { path: string; lines: string } | undefined },
  flags: readonly EtcdFlag[],
  settingsPath: string,
): FirstStartFiles | undefined => {
  const lifted = layout ? linesLiftingDataChecks(unitText, layout) : []
  const dropIn = (...lines: string[]): string =>
    [JOIN_HEADING, ...lifted, '[Service]', ...lines, ''].join('\n')
  if (config === undefined) {
    const [line = ''] = valuesInEffect(unitText, 'ExecStart')
    // etcd exits if both a flag and its variable are set.
    const variables = flags.filter(({ name }) => !flagPattern(name).test(line))
    const start =
      variables.length < flags.length ? ['ExecStart=', `ExecStart=${replaceFlagValues(line, flags)}`] : []
    return {
      dropIn: dropIn(...start, `EnvironmentFile=${settingsPath}`),
      settings: variableAssignmentLines(variables),
    }
  }
  const { path, lines: configText } = config
  const changed = editConfigText(configText, flags)
  if (changed === undefined || !isPlainValue(path)) return undefined
  return {
    // Mounting the changed file over the original keeps the command line as it is. systemd before 233 ignores
    // the mount, so grep stops the start unless it sees our heading. `PermissionsStartOnly=no` makes grep run
    // with the same mounts as etcd.
    dropIn: dropIn(
      `BindReadOnlyPaths=${settingsPath}:${path}`,
      'PermissionsStartOnly=no',
      `ExecStartPre=/bin/grep -qxF "${JOIN_HEADING}" ${path}`,
    ),
    settings: `${JOIN_HEADING}\n${changed}`,
  }
}
