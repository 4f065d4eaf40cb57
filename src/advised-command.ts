/** Shell commands that messages advise. docs/develop/decisions.md explains the design. */
import { escapeForLog, shellWord } from './text.js'

/** One argument, or a list of them. */
type Arguments = string | number | readonly string[]

/**
 * Every command that this process has built. Messages are joined and passed on as plain strings, so the
 * layout looks commands up here. A marker inside the text could be forged by a host.
 */
const builtCommands = new Set<string>()

const remember = (command: string): string => {
  // Word wrapping sees the command after `escapeForLog` was applied.
  builtCommands.add(command).add(escapeForLog(command))
  return command
}

/**
 * Builds a command for a message: shell`systemctl start ${unit}`. The literal parts are shell syntax. Each
 * value is quoted as one argument, and a list as one argument for each item.
 */
export const shell = (syntax: TemplateStringsArray, ...values: readonly Arguments[]): string =>
  remember(
    String.raw(
      { raw: syntax },
      ...values.map((value) => [value].flat().map(String).map(shellWord).join(' ')),
    ),
  )

/** Joins commands from `shell` into one that stops at the first failure. */
export const inSequence = (...commands: readonly string[]): string => remember(commands.join(' && '))

export interface TextPiece {
  readonly text: string
  readonly isCommand: boolean
}

/** Splits a message into our commands and the prose around them. Joining the pieces restores it. */
export const splitAtCommands = (message: string): readonly TextPiece[] => {
  const commands = commandsIn(message).sort((a, b) => b.length - a.length)
  if (commands.length === 0) return [{ text: message, isCommand: false }]
  const anyCommand = commands.map((command) => command.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')
  return message
    .split(new RegExp(`(?<![\\w/-])(${anyCommand})(?![\\w/-])`))
    .map((text, index) => ({ text, isCommand: index % 2 === 1 }))
    .filter(({ text }) => text !== '')
}

const commandsIn = (message: string): string[] =>
  [...builtCommands].filter((command) => message.includes(command))

/** Splits a text at single spaces, but keeps each command together, so that it can be copied. */
export const unbreakableUnits = (text: string): readonly string[] => {
  const units: string[] = []
  for (const piece of splitAtCommands(text)) {
    const [first, ...others] = piece.isCommand ? [piece.text] : piece.text.split(/ (?! )/)
    units.push(`${units.pop() ?? ''}${first}`, ...others)
  }
  return units
}

export const endsWithCommand = (message: string): boolean =>
  splitAtCommands(message).at(-1)?.isCommand === true

/** Appends a punctuation mark, unless it would become part of a command's last argument. */
export const punctuate = (message: string, mark: string): string =>
  endsWithCommand(message) ? message : `${message}${mark}`

/** Applies `edit` to the prose of a message, and leaves its commands as they are. */
export const editProse = (message: string, edit: (prose: string) => string): string =>
  splitAtCommands(message)
    .map(({ text, isCommand }) => (isCommand ? text : edit(text)))
    .join('')

/** Applies `mask` to a whole message. A command that had a secret in it is still treated as a command. */
export const maskMessage = (message: string, mask: (text: string) => string): string => {
  const masked = mask(message)
  if (masked !== message) for (const command of commandsIn(message)) remember(mask(command))
  return masked
}
