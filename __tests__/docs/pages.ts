import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { type Page, readPage } from './markdown.js'

const ROOT = resolve(import.meta.dirname, '../..')

/** Returns the project's files, including uncommitted ones, relative to its root. */
export const projectFiles = (): readonly string[] =>
  execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard', '-z'], { cwd: ROOT })
    .toString()
    .split('\0')
    .filter((path) => path !== '')

export const textOf = (path: string): string => readFileSync(resolve(ROOT, path), 'utf8')

/** Returns every Markdown page of the project, keyed by path. */
export const projectPages = (): ReadonlyMap<string, Page> =>
  new Map(
    projectFiles()
      .filter((path) => path.endsWith('.md'))
      .map((path) => [path, readPage(textOf(path))]),
  )
