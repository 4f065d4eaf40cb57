#!/usr/bin/env node
import { version } from '../package.json'
import { detectSystem } from './ci/port.js'
import { answerWithoutRun } from './command-line/help.js'
import { readWords } from './command-line/words.js'
import { init } from './init/init.js'
import { main } from './main.js'
import { whyTooOld } from './old-node.js'
import { replayFile } from './replay.js'

const commandLine = readWords(process.argv.slice(2))
const bare = process.argv.length === 2 && detectSystem(process.env) === 'command-line'
const { text, code } = answerWithoutRun(commandLine, { bare, env: process.env, version })
const tooOld = whyTooOld(process.versions.node, typeof URL.canParse === 'function')
if (tooOld !== undefined) {
  console.error(process.env['GITHUB_ACTIONS'] === 'true' ? `::error::${tooOld}` : tooOld)
  process.exitCode = 1
} else if (text !== '') {
  const stream = code === 0 ? process.stdout : process.stderr
  stream.write(text)
  process.exitCode = code
} else if (commandLine.asksFor === 'replay') {
  process.exitCode = replayFile(commandLine.about || undefined)
} else if (commandLine.asksFor === 'init') {
  // A dynamic import would slow every start: the bundler could no longer merge the modules that both use.
  void init(commandLine).then((status) => (process.exitCode = status))
} else {
  void main(commandLine)
}
