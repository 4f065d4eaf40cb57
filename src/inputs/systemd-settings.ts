/** Reads `systemd-settings`: one `Name=value` on each line, as in the section [Service] of a unit. */
import type { DesiredEtcd } from '../cluster/desired.js'
import {
  isListSetting,
  SERVICE_SETTING_NAMES,
  splitSetting,
  variablesIn,
  whyNameRefused,
  whySettingRefused,
} from '../etcd/unit/service-settings.js'
import { redactSetting } from '../etcd/unit/settings-block.js'
import type { Form } from './form.js'
import { listLines, unpackList, withoutPaddingAndQuotes } from './list.js'
import { bad, closestWord, good, type Parsed, type ParseError, type Parser } from './table.js'

const EXAMPLE = 'Environment=GOMEMLIMIT=4GiB'

/** The hosts read only the first 64 KiB of a unit. */
const MAX_LENGTH = 8192

/** Matches a line up to its comment. A `#` in quotes or inside a word begins none. */
const BEFORE_COMMENT = /^(?!#)(?:"[^"]*"|'[^']*'|(?!\s#).)*/s

/** Returns the fields of `DesiredEtcd` for the input; none if it is omitted, or after reporting a problem. */
export const readSystemdSettings = (form: Form): Pick<DesiredEtcd, 'systemdSettings'> => {
  if (form.text('systemd-settings').toLowerCase() === 'none') return { systemdSettings: [] }
  const lines = form.parseOr('systemd-settings', parseSystemdSettings, []) ?? []
  return lines.length === 0 ? {} : { systemdSettings: lines }
}

/** Returns the lines sorted by name, so that their order in the input changes no unit and no digest. */
export const parseSystemdSettings: Parser<readonly string[]> = (text) => {
  if (text.length > MAX_LENGTH) return bad('', `is longer than ${MAX_LENGTH} characters`, '')
  const written = linesOf(text)
  const lines = written
    .map((line) => withoutPaddingAndQuotes(BEFORE_COMMENT.exec(line)?.[0] ?? ''))
    .filter((line) => line !== '' && line !== '[Service]')
  const parsed = lines.map(parseLine)
  const settings = [...new Set(parsed.flatMap((one) => (one.ok ? one.value : [])))]
  const errors = [
    ...parsed.flatMap((one) => (one.ok ? [] : one.errors)),
    ...joinedCommentErrors(written),
    ...conflictErrors(settings),
  ]
  const nameOf = (line: string): string => splitSetting(line).name
  return errors.length > 0
    ? { ok: false, errors }
    : good(settings.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : Number(nameOf(a) > nameOf(b)))))
}

const linesOf = (text: string): readonly string[] => {
  // The header would be taken for a list in brackets.
  const withoutHeader = text.replace(/^\s*\[Service\]/, '')
  const plain = unpackList(withoutHeader)
  // `;` begins a comment in a unit, but is a separator in other lists.
  return listLines((plain.ok ? plain.value : withoutHeader).replace(/^[ \t]*;/gm, '#'))
}

/** An error shows a value only if its setting is supported and holds no secret. */
const parseLine = (line: string): Parsed<string> => {
  if (/^\[\w+\]$/.test(line)) return bad(line, 'is not supported: all settings go into [Service]', '')
  const { name, value } = splitSetting(line)
  if (!line.includes('=') || !/^\w+$/.test(name))
    return bad('', 'has a line that is not Name=value; a setting cannot continue on the next line', EXAMPLE)
  if (!SERVICE_SETTING_NAMES.includes(name)) return bad(name, whyNameRefused(name) ?? whyUnknown(name), '')
  const setting = `${name}=${value}`
  const why = whySettingRefused({ name, value })
  // The rest of a joined line may be a variable.
  return why === undefined ? good(setting) : bad(value.includes('=') ? name : redactSetting(setting), why, '')
}

const whyUnknown = (name: string): string => {
  const lowerCase = SERVICE_SETTING_NAMES.map((known) => known.toLowerCase())
  const closest = SERVICE_SETTING_NAMES[lowerCase.indexOf(closestWord(name, lowerCase) ?? '')]
  if (closest !== undefined) return `is not a supported setting: did you mean ${closest}?`
  if (name.startsWith('ETCD_')) return 'is a setting of etcd; use its flag in etcd-args'
  return /^[A-Z\d_]+$/.test(name)
    ? `is not a supported setting; for a variable, write Environment=${name}=VALUE`
    : 'is not a supported setting (docs/settings.md lists them); put others into a drop-in on each host'
}

/** If YAML's `>` has joined all lines, the first comment swallows the settings after it. */
const joinedCommentErrors = ([line = '', ...others]: readonly string[]): readonly ParseError[] => {
  const comment = line.slice(BEFORE_COMMENT.exec(line)?.[0].length).replace(/^#\s*\S*/, '')
  const name = SERVICE_SETTING_NAMES.find((known) => comment.includes(` ${known}=`))
  const rule = 'is part of a comment; write each setting on its own line (in YAML with |, not with >)'
  return name === undefined || others.length > 0 ? [] : [{ value: name, rule, example: '' }]
}

/** Reports lines that systemd would ignore because of other lines. */
const conflictErrors = (lines: readonly string[]): readonly ParseError[] => {
  const names = lines.map((line) => splitSetting(line).name)
  const variables = variablesIn(lines).map(({ name }) => name)
  const repeated = [names.filter((name) => !isListSetting(name)), variables].flatMap((all) =>
    all.filter((name, index) => all.indexOf(name) < index),
  )
  const lacksPolicy =
    names.includes('CPUSchedulingPriority') &&
    !lines.some((line) => /^CPUSchedulingPolicy=(?:fifo|rr)$/.test(line))
  return [
    ...repeated.map((name) => ({ value: name, rule: 'is set more than once', example: '' })),
    ...(lacksPolicy
      ? [{ value: 'CPUSchedulingPriority', rule: 'needs CPUSchedulingPolicy=fifo or rr', example: '' }]
      : []),
  ]
}
