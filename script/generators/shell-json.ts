import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const FOLDER = 'src/host/sh'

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

/** src/host/sh.json: the scripts for hosts by their names. */
export const shellJson = (): string => {
  const names = readdirSync(FOLDER).filter((name) => name.endsWith('.sh'))
  const scripts = names.sort().map((name) => [name.slice(0, -'.sh'.length), shellScript(readShell(name))])
  return `${JSON.stringify(Object.fromEntries(scripts), undefined, 2)}\n`
}
