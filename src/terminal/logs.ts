/** The `logs` subcommand. Only the members' lines go to standard output. */
import { once } from 'node:events'
import type { CommandLine } from '../command-line/arguments.js'
import { readLogOptions } from '../inputs/log-options.js'
import { printLogs } from '../run/logs/logs.js'
import { escapeForLog } from '../text.js'
import { runSubcommand } from './subcommand.js'

/** Prints the members' journals, and ends the process. */
export const logsCommand = (commandLine: CommandLine): Promise<void> => {
  const { stdout } = process
  const { options, errors } = readLogOptions(commandLine.logFlags ?? new Map(), new Date())
  const checked = { ...commandLine, errors: [...commandLine.errors, ...errors] }
  return runSubcommand(checked, { invalidInput: 2, failure: 1 }, async (open, redact) => {
    await printLogs(await open(), options, async (lines) => {
      if (!stdout.write(`${escapeForLog(redact(lines.join('\n')))}\n`)) await once(stdout, 'drain')
    })
    return 0
  })
}
