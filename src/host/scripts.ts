import { assembleScript, type ShellFile } from './assemble.js'
import stored from './sh.json'

type ScriptName = keyof typeof stored.scripts

const parts: Readonly<Record<string, ShellFile>> = stored.parts

/**
 * The scripts of sh/ by file name: `sh.swap` is sh/roll/swap.sh. script/generate collects them in sh.json.
 * Every run loads that file, so it stores each include only once, and a script is assembled on first use.
 */
export const sh = {} as Readonly<Record<ScriptName, string>>

for (const [name, script] of Object.entries<ShellFile>(stored.scripts)) {
  let text: string | undefined
  const get = (): string => (text ??= assembleScript(script, (path) => parts[path]!))
  Object.defineProperty(sh, name, { enumerable: true, get })
}
