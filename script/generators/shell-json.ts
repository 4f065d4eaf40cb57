import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

const FOLDER = 'src/host/sh'

/** Lists the directories whose files are parts that scripts include. script/lint reads it too. */
const PART_DIRECTORIES = 'script/lib/shell-parts.txt'

const isPart = (path: string): boolean =>
  readFileSync(PART_DIRECTORIES, 'utf8').split('\n').includes(dirname(path))

const shellFiles = (): readonly string[] =>
  readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.sh'))

export const scriptPaths = (): readonly string[] => shellFiles().filter((path) => !isPart(path))

export const partPaths = (): readonly string[] => shellFiles().filter(isPart)

/** The text of a shell file, by its path in the folder of them all: "lib/roll.sh". */
export type ReadShell = (path: string) => string

export const readShell: ReadShell = (path) => readFileSync(join(FOLDER, path), 'utf8')

/**
 * A script as a host gets it, whole: the head that all have comes first, `. PATH` gives way to the text of that file, the first time,
 * and lines that are empty or begin with `#` stay here, but for those of a here-document and a title that begins with `#!`: such a
 * script is kept on the host, where people read it.
 */
export const shellScript = (text: string, read: ReadShell = readShell): string => {
  const included = new Set<string>()
  const linesOf = (part: string): readonly string[] => {
    let end: string | undefined
    return part.split('\n').flatMap((line) => {
      const isText = end !== undefined
      if (isText && line.trim() === end) end = undefined
      else end ??= /<<-?\s*['"]?([A-Z]+)/.exec(line)?.[1]
      if (isText) return [line]
      const path = /^\s*\. (\S+\.sh)$/.exec(line)?.[1]
      if (path === undefined) return /^\s*(?:#|$)/.test(line) ? [] : [line]
      if (included.has(path)) return []
      included.add(path)
      return linesOf(read(path))
    })
  }
  const title = /^#!(?:.*\n#)*.*\n/.exec(text)?.[0] ?? ''
  return `${title}${linesOf(`. lib/head.sh\n${text}`).join('\n')}\n`
}

/** src/host/sh.json: the scripts for hosts, by their file names without directory and extension. */
export const shellJson = (): string => {
  const scripts = new Map<string, string>()
  for (const path of scriptPaths().toSorted((a, b) => (basename(a) < basename(b) ? -1 : 1))) {
    const name = basename(path, '.sh')
    if (scripts.has(name)) throw new Error(`two scripts in ${FOLDER} are named ${name}.sh`)
    scripts.set(name, shellScript(readShell(path)))
  }
  return `${JSON.stringify(Object.fromEntries(scripts), undefined, 2)}\n`
}
