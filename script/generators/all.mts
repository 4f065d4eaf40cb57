/** Writes the generated files. With `--check`, it only reports whether they are up to date. */
import '../lib/uncaught-errors.js'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { actionJson } from './action-json.js'

const update = (path: string, make: (present: string) => string): void => {
  const present = existsSync(path) ? readFileSync(path, 'utf8') : ''
  const fresh = make(present)
  if (fresh === present) {
    console.log(`${path}: up to date`)
  } else if (process.argv.includes('--check')) {
    console.error(`${path} is not up to date: run script/generate`)
    process.exitCode = 1
  } else {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, fresh)
    console.log(`${path}: written`)
  }
}

// The other generators import this file, so it must be fresh before they are loaded.
update('src/inputs/action.json', () => actionJson(readFileSync('action.yml', 'utf8')))
const { GENERATED_FILES } = await import('./generated-files.js')
for (const [path, make] of Object.entries(GENERATED_FILES)) update(path, make)
