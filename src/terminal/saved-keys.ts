/** Finds the key files that `init` saved on this machine, and selects those that belong to a cluster. */
import { readdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { isPlainFile } from '../init/files.js'
import { KEY_FILE_NAMES, type KeyRecord, keyRecordsDirectory, RECORDED_INPUTS } from '../init/key-records.js'
import { cleanPem } from '../inputs/secret-text.js'
import { expandTilde } from '../inputs/tilde.js'
import { readCaKey } from '../pki/ca-bundle.js'
import { certificatesIn } from '../pki/certificate.js'
import { jsonFields } from '../text.js'
import { readFileIfExists } from './identities.js'

export type SavedInput = keyof typeof KEY_FILE_NAMES

export interface SavedFile {
  readonly path: string
  readonly text: string
}

/** Returns the paths where an input may be saved. In each record, a path that the user chose comes first. */
export const savedPathsOf = (records: readonly KeyRecord[], input: SavedInput): readonly string[] => [
  ...new Set(
    records
      .flatMap(({ folder, files }) => [
        (files as Partial<Record<SavedInput, string>>)[input] ?? [],
        join(folder, KEY_FILE_NAMES[input]),
      ])
      .flat(),
  ),
]

/** Reads the saved files of an input that exist. Throws Failure if a file cannot be read. */
export const readSaved = (records: readonly KeyRecord[], input: SavedInput): readonly SavedFile[] =>
  savedPathsOf(records, input).flatMap((path) => {
    // A record may have the path of a pipe from `@<(command)`.
    const text = isPlainFile(path) ? readFileIfExists(path) : undefined
    return text === undefined ? [] : { path, text }
  })

/** Parses a key record, which the user may have edited. Returns undefined if it is malformed. */
const parseKeyRecord = (text: string, env: NodeJS.ProcessEnv): KeyRecord | undefined => {
  const { hosts, folder, files, user, identityFiles } = jsonFields(text.trim())
  if (!Array.isArray(hosts) || typeof folder !== 'string') return undefined
  const absolute = (path: string): string => resolve(keyRecordsDirectory(env), expandTilde(path, env))
  const paths = RECORDED_INPUTS.flatMap((name) => {
    const path = (files as Record<string, unknown> | undefined)?.[name]
    return typeof path === 'string' ? [[name, absolute(path)] as const] : []
  })
  const byLogin = Object.entries(identityFiles ?? {}).map(
    ([login, list]) => [login, [list].flat().map(String).map(absolute)] as const,
  )
  return {
    hosts: hosts.map(String),
    folder: absolute(folder),
    files: Object.fromEntries(paths),
    identityFiles: Object.fromEntries(byLogin),
    ...(typeof user === 'string' && { user }),
  }
}

/**
 * Returns this machine's key records, newest first, and the paths of malformed records. A key directory
 * without a record gets an implicit record, for the hosts in the directory's name and in its known_hosts.
 */
const readKeyRecords = (env: NodeJS.ProcessEnv) => {
  const root = keyRecordsDirectory(env)
  const names = statSync(root, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(root) : []
  const recordFiles = names
    .map((name) => join(root, name))
    .filter((path) => path.endsWith('.json') && isPlainFile(path))
    .toSorted((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
    .map((path) => ({ path, record: parseKeyRecord(readFileIfExists(path) ?? '', env) }))
  const records = recordFiles.flatMap(({ record }) => record ?? [])
  const implicit = names
    .filter((name) => !name.endsWith('.json') && !records.some(({ folder }) => folder === join(root, name)))
    .map((name): KeyRecord => {
      const record = { hosts: [name], folder: join(root, name), files: {} }
      const lines = readSaved([record], 'ssh-known-hosts').flatMap(({ text }) => text.split('\n'))
      const knownNames = lines.map((line) => line.split(' ')[0]!.replace('[', '').split(']')[0]!)
      return { ...record, hosts: [name, ...knownNames] }
    })
  return {
    records: [...records, ...implicit],
    damaged: recordFiles.flatMap(({ path, record }) => (record ? [] : path)),
  }
}

/**
 * Returns the key records of a cluster. A record matches if it shares an address or the CA (`caCert` may be
 * empty), so hosts can be replaced. Records that match both take precedence: the rest belong to an earlier
 * cluster at these addresses, or to another cluster with this CA.
 */
export const findKeyRecords = (addresses: readonly string[], caCert: string, env: NodeJS.ProcessEnv) => {
  const { records, damaged } = readKeyRecords(env)
  const trusted = certificatesIn(cleanPem(caCert)).map(({ pem }) => pem)
  const hasOurCa = (record: KeyRecord): boolean =>
    trusted.length > 0 &&
    readSaved([record], 'ca-cert').some(({ text }) =>
      certificatesIn(text).some(({ pem }) => trusted.includes(pem)),
    )
  const byAddress = records.filter(({ hosts }) => hosts.some((host) => addresses.includes(host)))
  const byBoth = byAddress.filter(hasOurCa)
  return { records: byBoth.length > 0 ? byBoth : [...records.filter(hasOurCa), ...byAddress], damaged }
}

export const isKeyOf = (certificates: string, text: string): boolean => {
  const { key } = readCaKey(cleanPem(text))
  return (
    key !== undefined && certificatesIn(cleanPem(certificates)).some(({ x509 }) => x509.checkPrivateKey(key))
  )
}
