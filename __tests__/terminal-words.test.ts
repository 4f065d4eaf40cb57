import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { expect, test } from 'vitest'

const SRC = join(import.meta.dirname, '../src')

/** Words that mean nothing to a person at a terminal. `secret` as an adjective is not one of them. */
const OF_CI = /\b(?:jobs?|workflows?|runners?|pipelines?)\b|\b(?:the|a) secret\b(?! key)/i

/** The files and constants that may have such words, with the reason. */
const EXEMPT: Readonly<Record<string, string>> = {
  'ci/rerun.ts': 'it is used only on GitHub',
  'init/': 'it writes workflows',
  'command-line/help.ts initHelp': 'init writes workflows',
  'command-line/words.ts INIT_FLAGS': 'init writes workflows',
  'command-line/options.ts plainDescription': 'it replaces the word',
  'inputs/table.ts BY_WORKFLOW': 'it is used only on GitHub',
}

/** Returns the texts with a blank in a piece of source. Those without are names and paths, not messages. */
const sentencesIn = (node: ts.Node): readonly string[] => {
  if (ts.isStringLiteralLike(node) || ts.isTemplateLiteralToken(node))
    return node.text.includes(' ') ? [node.text] : []
  const found: string[] = []
  node.forEachChild((child) => void found.push(...sentencesIn(child)))
  return found
}

/** Returns `FILE NAME: TEXT` for each text of a file that has a word of CI systems. */
const wordsOfCiIn = (file: string): readonly string[] =>
  ts
    .createSourceFile(file, readFileSync(join(SRC, file), 'utf8'), ts.ScriptTarget.ES2022)
    .statements.flatMap((statement) => {
      const [first] = ts.isVariableStatement(statement) ? statement.declarationList.declarations : []
      const name = first && ts.isIdentifier(first.name) ? first.name.text : ''
      return sentencesIn(statement).flatMap((text) => (OF_CI.test(text) ? `${file} ${name}: ${text}` : []))
    })

test('no message that a terminal can show speaks of jobs, workflows, runners or secrets', () => {
  const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.ts'))
  const found = files.flatMap(wordsOfCiIn)
  const exempt = Object.keys(EXEMPT)
  expect(found.filter((line) => !exempt.some((start) => line.startsWith(start)))).toEqual([])
  expect(exempt.filter((start) => !found.some((line) => line.startsWith(start)))).toEqual([])
})
