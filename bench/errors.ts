import { inspect } from 'node:util'

/** Under tsx, a stack frame holds the whole transpiled module as a URL, and a position within that. */
const TRANSPILED_MODULE = /data:text\/javascript,\S*\?filePath=([^:\s]+):\d+:\d+/g

/** Formats an error with its stack and causes, replacing each transpiled module with its file name. */
export const formatError = (error: unknown): string =>
  inspect(error).replace(TRANSPILED_MODULE, (_, path: string) => decodeURIComponent(path))
