import ts from 'typescript'

const LEGAL_NOTICE = /licen[cs]e|copyright|\(c\)|@preserve/i
const DOC_COMMENT_LINES = /^[ \t]*\/\*\*\s(?:(?!\*\/)[^])*\*\/\n/gm

/**
 * Removes the doc comments that have their lines to themselves, except legal notices. They describe types
 * that the compiler has already removed, and make up a tenth of what a run loads. Other comments stay.
 */
export const withoutDocComments = (code: string): string => {
  // Only a parser can tell a comment from the same characters in a template literal or in another comment.
  const commentEnds = new Map<number, number>()
  const visit = (node: ts.Node): void => {
    ts.forEachLeadingCommentRange(code, node.pos, (start, end) => void commentEnds.set(start, end))
    ts.forEachChild(node, visit)
  }
  const options = { languageVersion: ts.ScriptTarget.Latest, jsDocParsingMode: ts.JSDocParsingMode.ParseNone }
  visit(ts.createSourceFile('bundle.js', code, options))
  return code.replace(DOC_COMMENT_LINES, (lines: string, at: number) => {
    const isComment = commentEnds.get(at + lines.indexOf('/')) === at + lines.length - 1
    return isComment && !LEGAL_NOTICE.test(lines) ? '' : lines
  })
}
