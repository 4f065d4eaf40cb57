/** Importing this module makes a program print uncaught errors without transpiled source. */
import { inspect } from 'node:util'

/** Under tsx, a stack frame holds the whole transpiled module as a URL, and a position within that. */
const TRANSPILED_MODULE = /data:text\/javascript,\S*\?filePath=([^:\s]+):\d+:\d+/g

process.on('uncaughtException', (error) => {
  console.error(inspect(error).replace(TRANSPILED_MODULE, (_, path: string) => decodeURIComponent(path)))
  process.exit(1)
})
