#!/usr/bin/env node
import { isatty } from 'node:tty'
import { version } from '../package.json'
import { detectSystem, isInCi } from './ci/port.js'
import { answerWithoutRun } from './command-line/help.js'
import { parseProgramArguments } from './command-line/words.js'
import { whyNodeTooOld } from './old-node.js'

const commandLine = parseProgramArguments(process.argv.slice(2))
const bare = process.argv.length === 2 && detectSystem(process.env) === 'command-line'
const atTerminal = isatty(0) && !isInCi(process.env)
const { text, code } = answerWithoutRun(commandLine, { bare, atTerminal, env: process.env, version })
const tooOld = whyNodeTooOld(process.versions.node, typeof URL.canParse === 'function')
if (tooOld !== undefined) {
  console.error(process.env['GITHUB_ACTIONS'] === 'true' ? `::error::${tooOld}` : tooOld)
  process.exitCode = 1
} else if (text !== '') {
  const stream = code === 0 ? process.stdout : process.stderr
  stream.write(text)
  process.exitCode = code
} else {
  // `eager` keeps that code in the bundle's one file, but runs it only now.
  void import(/* webpackMode: "eager" */ './commands.js').then(({ runCommandLine: runCommand }) =>
    runCommand(commandLine),
  )
}
