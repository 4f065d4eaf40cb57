/**
 * Writes and reads the lines of `systemd-settings` in etcd-deploy's unit or drop-in. They follow a comment,
 * and end at a blank line, so that a later run can tell them from all other lines and retain them.
 */
import { redactValue } from '../settings/redact.js'
import { splitSetting, whySettingRefused } from './service-settings.js'

const HEADING = '# These lines come from the input systemd-settings:'

const BLOCK = new RegExp(String.raw`^${HEADING}\n((?:[^[\n].*\n?)*)`, 'm')

/** The block must end the section [Service], so that it overrides earlier lines. */
export const systemdSettingsBlock = (lines: readonly string[] = []): readonly string[] =>
  lines.length === 0 ? [] : ['', HEADING, ...lines]

/** Omits lines that the input would refuse, so that an edit on one host never spreads to others. */
export const systemdSettingsIn = (unitText: string): readonly string[] =>
  (BLOCK.exec(unitText)?.[1] ?? '')
    .split('\n')
    .filter((line) => whySettingRefused(splitSetting(line)) === undefined)

export const withoutSystemdSettings = (unitText: string): string => unitText.replace(BLOCK, '')

/** Returns a line with a possible secret hidden. */
export const redactSetting = (line: string): string => {
  const { name, value } = splitSetting(line)
  return `${name}=${redactValue(name, value)}`
}

/** Lists settings for a message, without their secrets. */
export const describeSystemdSettings = (lines: readonly string[]): string =>
  lines.map(redactSetting).join(' and ')

/** Returns a clause for each setting in which a unit differs from `wanted`: `Nice: (none) -> -5`. */
export const systemdSettingChanges = (unitText = '', wanted: readonly string[] = []): readonly string[] => {
  const [from, to] = [systemdSettingsIn(unitText).map(splitSetting), wanted.map(splitSetting)]
  return [...new Set([...from, ...to].map(({ name }) => name))].flatMap((name) => {
    const [old = [], fresh = []] = [from, to].map((all) =>
      all.flatMap((setting) => (setting.name === name ? setting.value : [])),
    )
    const shown = (values: readonly string[]): string =>
      values.map((value) => redactValue(name, value)).join(', ') || '(none)'
    return old.join('\n') === fresh.join('\n') ? [] : `${name}: ${shown(old)} -> ${shown(fresh)}`
  })
}
