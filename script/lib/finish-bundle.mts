/** Edits the files that ncc has written for the action, in the directory that is the argument. */
import './uncaught-errors.js'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { compactCode } from './compact-code.js'

const [directory = ''] = process.argv.slice(2)

/** Node.js reads a file in half the time if all of it is ASCII. */
const toAscii = (code: string): string =>
  code.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)

const finished = (name: string): string => toAscii(compactCode(readFileSync(join(directory, name), 'utf8')))

writeFileSync(join(directory, 'post.js'), finished('post.js'))

const files = readdirSync(directory)
  .filter((name) => name.endsWith('index.js'))
  .toSorted()
  .map((name) => ({ name, code: finished(name) }))

// An update may replace dist/ while a run waits for approval. Two builds use different names for the same
// function, so each file that is loaded later checks that it belongs to the index.js that is running.
const build = files.reduce((hash, { code }) => hash.update(code), createHash('sha256')).digest('hex')
const STAMP = `globalThis.etcdDeployBuild = '${build}';`
const CHECK = `if (globalThis.etcdDeployBuild !== '${build}') throw new Error('etcd-deploy was updated during this run; run it again');`

for (const { name, code } of files) {
  // The first line of index.js is its #! line.
  const stamped = name === 'index.js' ? code.replace('\n', `\n${STAMP}\n`) : `${code}\n${CHECK}\n`
  writeFileSync(join(directory, name), stamped)
}
