import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { NODE } from '../../../lab/node-binary.js'
import { parseProgramArguments } from '../../../src/command-line/arguments.js'
import { collectInputTexts } from '../../../src/inputs/source.js'
import { olderAction } from '../support/older-action.js'

/** Returns the help of 1.3.0, which lists its operations and flags. */
const releasedHelp = async (): Promise<string> => {
  const older = await olderAction('1.3.0')
  try {
    const pages = [['--help'], ['help', 'inputs']]
    const bundle = join(older.options.dist, 'index.js')
    return pages.map((args) => execFileSync(NODE, [bundle, ...args], { env: {} })).join('')
  } finally {
    await older.remove()
  }
}

/** Returns every way to write a flag that a line of the help offers. */
const spellings = (line: string): readonly (readonly string[])[] => {
  const [, negation, name, value] =
    /^ {2}--(\[no-\])?([a-z0-9-]+)(?: (@?[A-Z]+|[a-z][\w|-]*(?= {3}|$)))?/.exec(line) ?? []
  if (name === undefined) return []
  // Both values of a switch may be written out too.
  const text = value === '@FILE' ? '@file' : name === 'parallel' ? '2' : 'false'
  return [
    ...(value ? [] : [[`--${name}`]]),
    ...(negation ? [[`--no-${name}`]] : []),
    ...(value || negation ? [[`--${name}`, text], [`--${name}=${text}`]] : []),
  ]
}

test('every flag and subcommand of 1.3.0 is still accepted, in each of its spellings', async () => {
  const help = await releasedHelp()
  const all = help.split('\n').flatMap(spellings)
  expect(all.length).toBeGreaterThan(100)
  const problems = all.flatMap(
    (words) =>
      collectInputTexts({
        env: {},
        commandLine: parseProgramArguments(words),
        plugin: false,
        readFile: () => 'text',
      }).problems,
  )
  expect(problems).toEqual([])
  const subcommands = [...help.matchAll(/^ {2}(?:etcd-deploy |(?=\S+ {2}))([a-z][a-z-]*) /gm)]
  for (const [, word] of subcommands) expect(parseProgramArguments([word!]).command, word).not.toBe('unknown')
})
