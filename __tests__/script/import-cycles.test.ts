import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const checkFiles = (files: Readonly<Record<string, string>>) => {
  const root = mkdtempSync(join(tmpdir(), 'import-cycles-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text)
  const argv = ['--import', 'tsx', 'script/lib/import-cycles.mts', root]
  const { status, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
  return { status, stderr: stderr.replaceAll(`${root}/`, '') }
}

const LOADER = `export const load = () => import(\n  /* webpackChunkName: "b" */ './b.js'\n)`

it('the lint check for import cycles reports a cycle through import()', () => {
  expect(checkFiles({ 'a.ts': LOADER, 'b.ts': "import { load } from './a.js'" })).toEqual({
    status: 1,
    stderr: 'import cycle: a.ts -> b.ts -> a.ts\n',
  })
})

it('the lint check for import cycles accepts a file that is imported twice', () => {
  const files = { 'a.ts': `import './c.js'\n${LOADER}`, 'b.ts': "export * from './c.js'", 'c.ts': '' }
  expect(checkFiles(files)).toEqual({ status: 0, stderr: '' })
})
