/** Changes settings in the texts of another tool's member, and keeps the form in which they are written. */
import type { EtcdFlag } from '../cluster/desired.js'
import { withSettings } from './config-keys.js'
import { variableForFlag } from './environment.js'
import { parseUnit } from './parse-unit.js'

/** Checks whether a value needs no quoting in a unit, an environment file or a shell command inside them. */
export const isPlainValue = (value: string): boolean => /^[\w@:/.,=+[\]-]*$/.test(value)

/** Matches a value, with its opening quote as a group. A quote after an empty value closes an outer word. */
const VALUE = String.raw`(?:(\\?["'])(?=\S)[^"']*?\2|[^\s"'\\]*(?:(?<=,)\\\n(?!-)[^\s"'\\]+)*)`

const flagPattern = (name: string): RegExp =>
  new RegExp(String.raw`(?<=[\s"'=])(--?${name}(?:=|[ \t\\][\s\\]*(?<!\\)))${VALUE}`, 'g')

/** An environment file may have blanks around `=`. In a unit, a blank after it ends the assignment. */
const variablePattern = (name: string): RegExp => {
  const variable = variableForFlag(name)
  const equals = String.raw`[ \t]+=[ \t]*|=(?:(?<=^${variable}=)[ \t]+)?`
  return new RegExp(String.raw`(?<=^|[\s"'=])(${variable}(?:${equals}))${VALUE}`, 'gm')
}

/**
 * Replaces the values of flags and of their variables in a unit or an environment file. It adds no setting.
 * All values must be plain.
 */
export const withValues = (text: string, flags: readonly EtcdFlag[]): string =>
  flags.reduce((changed, { name, value }) => {
    const replace = (_: string, lead: string, quote = ''): string => `${lead}${quote}${value}${quote}`
    return changed.replace(flagPattern(name), replace).replace(variablePattern(name), replace)
  }, text)

const assignments = (flags: readonly EtcdFlag[], prefix = ''): string =>
  flags.map(({ name, value }) => `${prefix}${variableForFlag(name)}=${value}\n`).join('')

/** Returns a unit that also sets these flags, as variables. */
export const withVariables = (unitText: string, flags: readonly EtcdFlag[]): string =>
  flags.length === 0 ? unitText : `${unitText.trimEnd()}\n\n[Service]\n${assignments(flags, 'Environment=')}`

/** Returns the values of a key in [Service] that are in effect. An empty one resets those before it. */
export const valuesInEffect = (unitText: string, name: string): readonly string[] => {
  const values = parseUnit(unitText).flatMap(({ section, key, value }) =>
    section === 'Service' && key === name ? [value] : [],
  )
  return values.slice(values.lastIndexOf('') + 1)
}

/** The texts of the files at `firstStartPaths`. The settings may hold secrets. */
export interface FirstStart {
  readonly dropIn: string
  readonly settings: string
}

const MARK = '# Written by etcd-deploy, which removes this file once the member has joined.'

/**
 * Returns the files that start a member with other values than its own files have. `unitText` includes all
 * drop-ins. Returns undefined if its config file cannot be edited.
 */
export const renderFirstStart = (
  { unitText, config }: { unitText: string; config?: { path: string; lines: string } | undefined },
  flags: readonly EtcdFlag[],
  settingsPath: string,
): FirstStart | undefined => {
  const dropIn = (...lines: string[]): string => [MARK, '[Service]', ...lines, ''].join('\n')
  if (config === undefined) {
    const [line = ''] = valuesInEffect(unitText, 'ExecStart')
    // etcd exits if both a flag and its variable are set.
    const variables = flags.filter(({ name }) => !flagPattern(name).test(line))
    const start =
      variables.length < flags.length ? ['ExecStart=', `ExecStart=${withValues(line, flags)}`] : []
    return { dropIn: dropIn(...start, `EnvironmentFile=${settingsPath}`), settings: assignments(variables) }
  }
  const changed = withSettings(config.lines, flags)
  if (changed === undefined || !isPlainValue(config.path)) return undefined
  return {
    // A mount keeps the command line as it is. systemd before 233 ignores it, and must not start etcd then.
    dropIn: dropIn(
      `BindReadOnlyPaths=${settingsPath}:${config.path}`,
      'PermissionsStartOnly=no',
      `ExecStartPre=/bin/grep -qxF "${MARK}" ${config.path}`,
    ),
    settings: `${MARK}\n${changed}`,
  }
}
