import { assembleScript, type ShellFile } from './assemble.js'
import stored from './sh.json'

type ScriptName = keyof typeof stored.scripts

const parts: Readonly<Record<string, ShellFile>> = stored.parts

/**
 * The scripts of sh/, by file name. Every run loads sh.json, so it stores each included file only once, and a
 * script is assembled when it is first used.
 */
export const sh = {} as Readonly<Record<ScriptName, string>>

for (const [name, script] of Object.entries<ShellFile>(stored.scripts)) {
  let text: string | undefined
  const get = (): string => (text ??= assembleScript(script, (path) => parts[path]!))
  Object.defineProperty(sh, name, { enumerable: true, get })
}
