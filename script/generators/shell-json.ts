import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { assembleScript, type ShellFile } from '../../src/host/assemble.js'

const SCRIPTS_DIR = join(import.meta.dirname, '../../src/host/sh')

/** Lists the directories whose files are parts that scripts include. script/lint reads it too. */
const PART_DIRECTORIES = join(import.meta.dirname, '../lib/shell-parts.txt')

const isPart = (path: string): boolean =>
  readFileSync(PART_DIRECTORIES, 'utf8').split('\n').includes(dirname(path))

const shellFiles = (): readonly string[] =>
  readdirSync(SCRIPTS_DIR, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.sh'))

export const scriptPaths = (): readonly string[] => shellFiles().filter((path) => !isPart(path))

export const partPaths = (): readonly string[] => shellFiles().filter(isPart)

/** The text of a shell file, by its path in the folder of them all: "lib/member-change.sh". */
export type ReadShell = (path: string) => string

export const readShell: ReadShell = (path) => readFileSync(join(SCRIPTS_DIR, path), 'utf8')

/** Drops empty lines and comment lines, and splits the rest at each `. PATH`. */
const parseShell = (text: string): ShellFile => {
  const pieces: ShellFile[number][] = []
  const keep = (line: string): void => {
    const last = pieces.at(-1)
    if (typeof last === 'string') pieces[pieces.length - 1] = `${last}${line}\n`
    else pieces.push(`${line}\n`)
  }
  for (const line of text.split('\n')) {
    const include = /^\s*\. (\S+\.sh)$/.exec(line)?.[1]
    if (include !== undefined) pieces.push({ include })
    else if (!/^\s*(?:#|$)/.test(line)) keep(line)
  }
  return pieces
}

/** Puts lib/head.sh first. A title that begins with `#!` is kept, because such a script stays on the host. */
const parseScript = (text: string): ShellFile => [
  ...(/^#!(?:.*\n#)*.*\n/.exec(text) ?? []),
  { include: 'lib/head.sh' },
  ...parseShell(text),
]

/** Returns a script as a host gets it. */
export const shellScript = (text: string, read: ReadShell = readShell): string =>
  assembleScript(parseScript(text), (path) => parseShell(read(path)))

/** src/host/sh.json: the scripts by file name without extension, and the files that they include by path. */
export const shellJson = (): string => {
  const scripts = new Map<string, ShellFile>()
  for (const path of scriptPaths().toSorted((a, b) => (basename(a) < basename(b) ? -1 : 1))) {
    const name = basename(path, '.sh')
    if (scripts.has(name)) throw new Error(`two scripts in ${SCRIPTS_DIR} are named ${name}.sh`)
    scripts.set(name, parseScript(readShell(path)))
  }
  const parts = partPaths()
    .toSorted()
    .map((path) => [path, parseShell(readShell(path))] as const)
  const stored = { scripts: Object.fromEntries(scripts), parts: Object.fromEntries(parts) }
  return `${JSON.stringify(stored, undefined, 2)}\n`
}
