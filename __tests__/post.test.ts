import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'

/** Matches static and dynamic imports, except type-only ones. */
const IMPORTED = /^(?:import|export) (?!type )[^'=]*'([^']+)'$|\bimport\([^']*'([^']+)'/gm

/** Returns the packages that the bundle of an entry file contains. */
const packagesOf = (entry: string): readonly string[] => {
  const [files, packages] = [new Set([entry]), new Set<string>()]
  for (const file of files) {
    for (const [, atOnce, later] of readFileSync(file, 'utf8').matchAll(IMPORTED)) {
      const name = atOnce ?? later!
      if (name.startsWith('.')) files.add(join(dirname(file), name.replace(/\.js$/, '.ts')))
      else if (!name.startsWith('node:')) packages.add(name)
    }
  }
  return [...packages].sort()
}

it('the post step imports only @actions/core and @actions/http-client', () => {
  expect(packagesOf('src/post.ts')).toEqual(['@actions/core', '@actions/http-client'])
  expect(packagesOf('src/index.ts')).toEqual(expect.arrayContaining(['node-ssh', 'yaml']))
})
