import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { expect, test } from 'vitest'

const SRC = join(import.meta.dirname, '../src')

const functionsIn = (file: string): readonly string[] =>
  ts
    .createSourceFile(file, readFileSync(join(SRC, file), 'utf8'), ts.ScriptTarget.ES2022)
    .statements.flatMap((statement) => {
      if (ts.isFunctionDeclaration(statement)) return statement.body ? [statement.name!.text] : []
      const [first] = ts.isVariableStatement(statement) ? statement.declarationList.declarations : []
      return first?.initializer && ts.isArrowFunction(first.initializer)
        ? [(first.name as ts.Identifier).text]
        : []
    })

test('no two top-level functions of the source have the same name', () => {
  const filesOf = new Map<string, readonly string[]>()
  for (const file of readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.ts'),
  ))
    for (const name of functionsIn(file)) filesOf.set(name, [...(filesOf.get(name) ?? []), file])
  expect(filesOf.size).toBeGreaterThan(1000)
  expect([...filesOf].filter(([, files]) => files.length > 1)).toEqual([])
})
