/** The keys that `init` has left on this machine, and which of them belong to a cluster. */
import { readdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { KEY_FILE_NAMES, type KeyNote, keyNotesFolder, NOTED_INPUTS } from '../init/key-notes.js'
import { cleanPem } from '../inputs/secret-text.js'
import { expandTilde } from '../inputs/tilde.js'
import { readCaKey } from '../pki/ca-bundle.js'
import { certificatesIn } from '../pki/certificate.js'
import { jsonFields } from '../text.js'
import { textIfThere } from './identities.js'

export type KeptInput = keyof typeof KEY_FILE_NAMES

export interface KeptFile {
  readonly path: string
  readonly text: string
}

/** Returns the paths at which these notes may have an input, the person's own files first. */
export const pathsOfKept = (notes: readonly KeyNote[], input: KeptInput): readonly string[] => [
  ...new Set(
    notes
      .flatMap(({ folder, files }) => [
        (files as Partial<Record<KeptInput, string>>)[input] ?? [],
        join(folder, KEY_FILE_NAMES[input]),
      ])
      .flat(),
  ),
]

/** Reads those files of an input that exist. Throws Failure if one cannot be read. */
export const readKept = (notes: readonly KeyNote[], input: KeptInput): readonly KeptFile[] =>
  pathsOfKept(notes, input).flatMap((path) => {
    // A note may name a pipe, as `@<(command)` gives it, which means something else in every process.
    const text = isPlainFile(path) ? textIfThere(path) : undefined
    return text === undefined ? [] : { path, text }
  })

export const isPlainFile = (path: string): boolean => {
  try {
    return !path.startsWith('/dev/') && statSync(path).isFile()
  } catch {
    return false
  }
}

/** Returns a note from its text, or undefined if that is not one. A person may have edited it. */
const parseKeyNote = (text: string, env: NodeJS.ProcessEnv): KeyNote | undefined => {
  const { hosts, folder, files, user, identityFiles } = jsonFields(text.trim())
  if (!Array.isArray(hosts) || typeof folder !== 'string') return undefined
  const absolute = (path: string): string => resolve(keyNotesFolder(env), expandTilde(path, env))
  const paths = NOTED_INPUTS.flatMap((name) => {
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
 * Returns the notes of this machine, the newest first, and the files that are no notes. A folder of keys
 * without a note counts as one for the hosts in its name and its known_hosts.
 */
const readKeyNotes = (env: NodeJS.ProcessEnv) => {
  const root = keyNotesFolder(env)
  const names = statSync(root, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(root) : []
  const written = names
    .map((name) => join(root, name))
    .filter((path) => path.endsWith('.json') && isPlainFile(path))
    .toSorted((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
    .map((path) => ({ path, note: parseKeyNote(textIfThere(path) ?? '', env) }))
  const notes = written.flatMap(({ note }) => note ?? [])
  const unnoted = names
    .filter((name) => !name.endsWith('.json') && !notes.some(({ folder }) => folder === join(root, name)))
    .map((name): KeyNote => {
      const note = { hosts: [name], folder: join(root, name), files: {} }
      const lines = readKept([note], 'ssh-known-hosts').flatMap(({ text }) => text.split('\n'))
      const listed = lines.map((line) => line.split(' ')[0]!.replace('[', '').split(']')[0]!)
      return { ...note, hosts: [name, ...listed] }
    })
  return { notes: [...notes, ...unnoted], damaged: written.flatMap(({ path, note }) => (note ? [] : path)) }
}

/**
 * Returns the notes of the cluster with these addresses and this `ca-cert`, which may be empty. One address
 * in common is enough, so hosts may be replaced, and the CA alone still finds them when all have been. Notes
 * that agree in both rule out the others, which are of an earlier cluster at these addresses or of a sibling.
 */
export const notesOfCluster = (addresses: readonly string[], caCert: string, env: NodeJS.ProcessEnv) => {
  const { notes, damaged } = readKeyNotes(env)
  const trusted = certificatesIn(cleanPem(caCert)).map(({ pem }) => pem)
  const hasOurCa = (note: KeyNote): boolean =>
    trusted.length > 0 &&
    readKept([note], 'ca-cert').some(({ text }) =>
      certificatesIn(text).some(({ pem }) => trusted.includes(pem)),
    )
  const byAddress = notes.filter(({ hosts }) => hosts.some((host) => addresses.includes(host)))
  const byBoth = byAddress.filter(hasOurCa)
  return { notes: byBoth.length > 0 ? byBoth : [...notes.filter(hasOurCa), ...byAddress], damaged }
}

export const isKeyOf = (certificates: string, text: string): boolean => {
  const { key } = readCaKey(cleanPem(text))
  return (
    key !== undefined && certificatesIn(cleanPem(certificates)).some(({ x509 }) => x509.checkPrivateKey(key))
  )
}
