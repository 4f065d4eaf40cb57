/**
 * Fails if files of a directory (default: src) import each other in a cycle. Unlike the linters' rules, this
 * also follows `import()`, which the bundle's lazy loading uses.
 */
import './uncaught-errors.js'
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const [root = 'src'] = process.argv.slice(2)

/** Matches `from './a.js'`, `import './a.js'`, and `import('./a.js')` with any comment for the bundler. */
const RELATIVE_IMPORT = /\b(?:from|import)[\s(]+(?:\/\*.*?\*\/\s*)?'(\.[^']*)\.js'/g

const imports = new Map(
  readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join(root, name))
    .sort()
    .map((file) => {
      const matches = [...readFileSync(file, 'utf8').matchAll(RELATIVE_IMPORT)]
      return [file, matches.map(([, path]) => join(dirname(file), `${path}.ts`))]
    }),
)

const visited = new Set<string>()

const visit = (file: string, importers: readonly string[]): void => {
  if (importers.includes(file)) {
    console.error(`import cycle: ${[...importers.slice(importers.indexOf(file)), file].join(' -> ')}`)
    process.exitCode = 1
  } else if (!visited.has(file)) {
    visited.add(file)
    for (const imported of imports.get(file) ?? []) visit(imported, [...importers, file])
  }
}

for (const file of imports.keys()) visit(file, [])
