import ts from 'typescript'

/** Replaces the compiler's four spaces of indentation with a tab, except inside strings and templates. */
export const withTabs = (code: string): string => {
  const source = ts.createSourceFile('bundle.js', code, ts.ScriptTarget.Latest)
  const isLiteral = new Uint8Array(code.length)
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node))
      isLiteral.fill(1, node.getStart(source), node.end)
    ts.forEachChild(node, visit)
  }
  visit(source)
  return code.replace(/^(?: {4})+/gm, (spaces: string, at: number) =>
    isLiteral[at] ? spaces : '\t'.repeat(spaces.length / 4),
  )
}
