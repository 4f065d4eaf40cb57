import type * as Yaml from 'yaml'

let library: typeof Yaml | undefined

/** Returns the YAML library. It is loaded at its first use, because most runs read no YAML. */
// eslint-disable-next-line @typescript-eslint/no-require-imports -- import() is asynchronous
export const yaml = () => (library ??= require('yaml') as typeof Yaml)
