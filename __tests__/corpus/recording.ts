/** A cluster's recorded state: all replies of its hosts while the corpus was planned. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'

export interface Recording {
  /** The time of all plans, ISO 8601. */
  readonly time: string
  /** The addresses of the three members, and of a blank host. */
  readonly addresses: readonly string[]
  readonly hasTls: boolean
  readonly caPem: string
  readonly otherCaPem: string
  /** The replies by request. See `recordedSessions`. */
  readonly replies: Record<string, unknown>
}

const FOLDER = join(import.meta.dirname, 'recordings')
const SUFFIX = '.json.br'

export const recordingNames = (): readonly string[] =>
  readdirSync(FOLDER)
    .map((file) => file.replace(SUFFIX, ''))
    .sort()

export const loadRecording = (name: string): Recording =>
  JSON.parse(brotliDecompressSync(readFileSync(join(FOLDER, name + SUFFIX))).toString()) as Recording

export const saveRecording = (name: string, recording: Recording): void => {
  // The replies repeat each other over long distances, and higher qualities are much slower.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 }
  mkdirSync(FOLDER, { recursive: true })
  writeFileSync(join(FOLDER, name + SUFFIX), brotliCompressSync(JSON.stringify(recording), { params }))
}

/** The file with the expected plans of a recording. */
export const plansPath = (name: string): string => join(import.meta.dirname, 'plans', `${name}.txt`)
