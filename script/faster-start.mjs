// Rewrites a bundle so that Node starts it faster. Its meaning and its line numbers stay the same.
import { readFileSync, writeFileSync } from 'node:fs'
import ts from 'typescript'

/** Escapes non-ASCII characters. A single one would make Node decode the whole file into two-byte text. */
const onlyAscii = (bundle) => {
  const [changed] = /(?:\\|String\.raw ?`[^`]*)[\u0080-\uffff]/.exec(bundle) ?? []
  if (changed !== undefined) throw new Error(`an escape would change the meaning of ${changed}`)
  return bundle.replace(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/**
 * Lets V8 compile each package when it is loaded. A function right after a parenthesis is compiled at once.
 * That stays so for the largest module, the action itself: every run needs it, and would read it twice.
 */
const lazyModules = (bundle) => {
  const start = '\n/***/ (function('
  if (!bundle.includes(start)) throw new Error('the bundler no longer wraps modules in (function(')
  const [head, ...modules] = bundle.split(start)
  const largest = Math.max(...modules.map(({ length }) => length))
  return (
    head + modules.map((text) => (text.length === largest ? start : '\n/***/ (0, function(') + text).join('')
  )
}

/** Checks for `this`, `arguments` or `new.target`, which mean something else in an arrow function. */
const usesOuterCall = (node) =>
  node.kind === ts.SyntaxKind.ThisKeyword ||
  ts.isMetaProperty(node) ||
  (ts.isIdentifier(node) && node.text === 'arguments') ||
  ts.forEachChild(node, usesOuterCall) === true

/** Returns the arrow functions that a module assigns to its own variables. */
const namedArrows = (node, depth = 0) => {
  // The bundler's own function is at depth 1, and the modules are at depth 2.
  if (depth === 2 && ts.isArrowFunction(node) && ts.isVariableDeclaration(node.parent)) return [node]
  const inner = ts.isFunctionLike(node) ? depth + 1 : depth
  const found = []
  if (inner <= 2) ts.forEachChild(node, (child) => void found.push(...namedArrows(child, inner)))
  return found
}

/**
 * Turns `const f = (a) => b` into `const f = function (a) { return (b) }`. Inside a module V8 only skims a
 * function until it is called, whereas it parses every arrow function in full.
 */
const plainFunctions = (bundle) => {
  const source = ts.createSourceFile('bundle.js', bundle, ts.ScriptTarget.Latest, true)
  let result = ''
  let at = 0
  for (const arrow of namedArrows(source)) {
    const { parameters, equalsGreaterThanToken: sign, body, end } = arrow
    const head = parameters.pos - 1
    // Without the semicolon, a parenthesis on the next line would call the function.
    if (bundle[head] !== '(' || bundle[end] !== ';' || usesOuterCall(arrow)) continue
    const rest = bundle.slice(sign.end, end)
    result += `${bundle.slice(at, head)}function ${bundle.slice(head, sign.pos)}`
    result += ts.isBlock(body) ? rest : ` { return (${rest} ) }`
    at = end
  }
  return result + bundle.slice(at)
}

const [path = 'dist/index.js'] = process.argv.slice(2)
writeFileSync(path, lazyModules(plainFunctions(onlyAscii(readFileSync(path, 'utf8')))))
