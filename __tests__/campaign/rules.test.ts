import { readFileSync } from 'node:fs'
import ts from 'typescript'
import { describe, expect, it } from 'vitest'
import { removeRule, RULES } from '../../campaign/rules.js'

const syntaxErrorsOf = (file: string, text: string): readonly unknown[] => {
  if (!file.endsWith('.json')) return ts.transpileModule(text, { reportDiagnostics: true }).diagnostics!
  JSON.parse(text)
  return []
}

/** Renames each function, variable and parameter of a TypeScript file, but no property. */
const readRenamed = (file: string): string => {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true)
  const declared = new Set<string>()
  const uses: ts.Identifier[] = []
  const visit = (node: ts.Node): void => {
    if (ts.isIdentifier(node)) {
      const { parent } = node
      const isName = 'name' in parent && parent.name === node
      const isDeclaration =
        ts.isVariableDeclaration(parent) || ts.isParameter(parent) || ts.isBindingElement(parent)
      if (isName && isDeclaration) declared.add(node.text)
      if (!isName || isDeclaration) uses.push(node)
    }
    ts.forEachChild(node, visit)
  }
  visit(source)
  return uses
    .filter(({ text }) => declared.has(text))
    .reduceRight((text, { end }) => `${text.slice(0, end)}Renamed${text.slice(end)}`, source.text)
}

describe.for(Object.keys(RULES))('the safety rule %s', (rule) => {
  it('can be removed from the source, which still parses', () =>
    expect([...removeRule(rule)].flatMap(([file, text]) => syntaxErrorsOf(file, text))).toEqual([]))

  it('can be removed after all functions and variables are renamed', () =>
    expect(() => removeRule(rule, readRenamed)).not.toThrow())
})

it('the campaign reports a safety rule that it cannot find in the source', () =>
  expect(() => removeRule('gate', () => '')).toThrow('update the rule gate in campaign/rules.ts'))
