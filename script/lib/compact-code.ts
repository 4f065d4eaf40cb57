import ts from 'typescript'

const LEGAL_NOTICE = /licen[cs]e|copyright|\(c\)|@preserve/i
const DOC_COMMENT_LINES = /^[ \t]*\/\*\*\s(?:(?!\*\/)[^])*\*\/\n/gm
const LINE_START = /^(?:((?: {4})+)|\/\* harmony (?:import|export) \*\/ +|\/\/ EXTERNAL MODULE: .*\n)/gm

interface CommentsAndLiterals {
  /** The end of each comment, by its start. */
  readonly commentEnds: ReadonlyMap<number, number>
  /** 1 at each offset that is part of a string or template literal. */
  readonly isLiteral: Uint8Array
}

/** Only a parser can tell a comment or indentation from the same characters in a literal or in a comment. */
const findCommentsAndLiterals = (code: string): CommentsAndLiterals => {
  const options = { languageVersion: ts.ScriptTarget.Latest, jsDocParsingMode: ts.JSDocParsingMode.ParseNone }
  const source = ts.createSourceFile('bundle.js', code, options)
  const commentEnds = new Map<number, number>()
  const isLiteral = new Uint8Array(code.length)
  const visit = (node: ts.Node): void => {
    ts.forEachLeadingCommentRange(code, node.pos, (start, end) => void commentEnds.set(start, end))
    if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node))
      isLiteral.fill(1, node.getStart(source), node.end)
    ts.forEachChild(node, visit)
  }
  visit(source)
  return { commentEnds, isLiteral }
}

/**
 * Replaces the compiler's four spaces of indentation with a tab, and removes the doc comments that have their
 * lines to themselves, except legal notices. Those comments describe types that the compiler has already
 * removed, and make up a tenth of what a run loads. Also removes the bundler's labels of imports and exports.
 */
export const compactCode = (code: string): string => {
  const { commentEnds, isLiteral } = findCommentsAndLiterals(code)
  const withTabs = (from: number, to?: number): string =>
    code
      .slice(from, to)
      .replace(LINE_START, (start: string, spaces: string | undefined, at: number) =>
        isLiteral[from + at] ? start : '\t'.repeat((spaces?.length ?? 0) / 4),
      )
  let [compacted, from] = ['', 0]
  for (const { 0: lines, index } of code.matchAll(DOC_COMMENT_LINES)) {
    const isComment = commentEnds.get(index + lines.indexOf('/')) === index + lines.length - 1
    if (!isComment || LEGAL_NOTICE.test(lines)) continue
    compacted += withTabs(from, index)
    from = index + lines.length
  }
  return compacted + withTabs(from)
}
