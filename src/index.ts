#!/usr/bin/env node
import { isatty } from 'node:tty'
import { version } from '../package.json'
import { detectSystem, isInCi } from './ci/port.js'
import { answerWithoutRun } from './command-line/help.js'
import { parseProgramArguments } from './command-line/arguments.js'
import { whyNodeTooOld } from './old-node.js'

const failToStart = (message: string): void => {
  console.error(process.env['GITHUB_ACTIONS'] === 'true' ? `::error::${message}` : message)
  process.exitCode = 1
}

const loadCommands = async () => {
  try {
    return await import('./commands.js')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error
    failToStart(
      'etcd-deploy cannot start, because files beside index.js are missing; no host was contacted. ' +
        'Copy the whole dist directory.',
    )
    return undefined
  }
}

const commandLine = parseProgramArguments(process.argv.slice(2))
const bare = process.argv.length === 2 && detectSystem(process.env) === 'command-line'
const atTerminal = isatty(0) && !isInCi(process.env)
const { text, code } = answerWithoutRun(commandLine, { bare, atTerminal, env: process.env, version })
const tooOld = whyNodeTooOld(process.versions.node, typeof URL.canParse === 'function')
if (tooOld !== undefined) {
  failToStart(tooOld)
} else if (text !== '') {
  const stream = code === 0 ? process.stdout : process.stderr
  stream.write(text)
  process.exitCode = code
} else {
  void loadCommands().then((commands) => commands?.runCommandLine(commandLine))
}
