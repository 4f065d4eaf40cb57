import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'

/** Returns the path of a module from this directory's packages, which `npm ci` in the project does not install. */
export const resolveMermaidModule = (name: string): string => {
  if (!existsSync(new URL('node_modules', import.meta.url)))
    throw new Error('mermaid is not installed: run script/setup mermaid')
  return createRequire(import.meta.url).resolve(name)
}
