// Rewrites a bundle so that Node starts it faster. The action's own code keeps its names and its layout.
import { transformSync } from 'esbuild'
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

const parse = (bundle) => ts.createSourceFile('bundle.js', bundle, ts.ScriptTarget.Latest, true)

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
  let result = ''
  let at = 0
  for (const arrow of namedArrows(parse(bundle))) {
    const { parameters, equalsGreaterThanToken: sign, body, end } = arrow
    const head = parameters.pos - 1
    // Without the semicolon, a parenthesis on the next line would call the function.
    if (bundle[head] !== '(' || bundle[end] !== ';' || usesOuterCall(arrow)) continue
    const rest = bundle.slice(sign.end, end)
    result += `${bundle.slice(at, head).replace(/async$/, 'async ')}function ${bundle.slice(head, sign.pos)}`
    result += ts.isBlock(body) ? rest : ` { return (${rest} ) }`
    at = end
  }
  return result + bundle.slice(at)
}

/** The bundler's own marks, which show where code comes from, and legal notices. */
const KEPT_COMMENT = /^\/\*(?:\*+\/|!)|MODULE: |copyright|licen[cs]e/i

/** Removes the comments that have lines of their own. Node would read them at every start. */
const withoutComments = (bundle) => {
  let result = ''
  let at = 0
  const visit = (node) => {
    for (const { pos, end } of ts.getLeadingCommentRanges(bundle, node.pos) ?? []) {
      const line = bundle.lastIndexOf('\n', pos) + 1
      const standsAlone = bundle.slice(line, pos).trim() === '' && bundle[end] === '\n'
      if (pos < at || !standsAlone || KEPT_COMMENT.test(bundle.slice(pos, end))) continue
      result += bundle.slice(at, line)
      at = end + 1
    }
    ts.forEachChild(node, visit)
  }
  visit(parse(bundle))
  return result + bundle.slice(at)
}

const MODULE = /(?<=\n\/\*{3}\/ \()function\([^]*?\n\/\*{3}\/ \}(?=\))/g

/** Minifies each module that has only code of packages. The lock file says what is in them. */
const smallPackages = (bundle) =>
  bundle.replace(MODULE, (module) => {
    // An ES module that was merged with no other has no path, and may be ours.
    if (module.includes('MODULE: ./src/') || module.includes('/* harmony export */')) return module
    const { code } = transformSync(`_=${module}`, { minify: true, target: 'node20' })
    if (!/^_=function\([^]*\};\n$/.test(code)) throw new Error(`esbuild has added code: ${code.slice(0, 80)}`)
    return code.slice('_='.length, -';\n'.length)
  })

const STEPS = [plainFunctions, smallPackages, withoutComments, onlyAscii, lazyModules]

const [path = 'dist/index.js'] = process.argv.slice(2)
writeFileSync(
  path,
  STEPS.reduce((bundle, step) => step(bundle), readFileSync(path, 'utf8')),
)
