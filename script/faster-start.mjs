// Rewrites a bundle so that Node starts it faster. Its meaning and its line numbers stay the same.
import { readFileSync, writeFileSync } from 'node:fs'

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

const [path = 'dist/index.js'] = process.argv.slice(2)
writeFileSync(path, lazyModules(onlyAscii(readFileSync(path, 'utf8'))))
