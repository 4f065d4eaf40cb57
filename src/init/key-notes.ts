/**
 * The notes in which `init` keeps the places of a cluster's keys, so that later commands on this machine need
 * no flag for them. A note has addresses and paths, and no secret.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { syncFile } from '../durable.js'
import { errorSentence } from '../failure.js'
import { expandTilde } from '../inputs/tilde.js'
import type { InputName } from '../inputs/table.js'
import { isTaken } from './files.js'

/** The names of the files in a folder of keys, as docs/manual-setup.md has them. */
export const KEY_FILE_NAMES = {
  'ssh-private-key': 'etcd-deploy',
  'ssh-certificate': 'etcd-deploy-cert.pub',
  'ssh-known-hosts': 'known_hosts',
  'sudo-password': 'sudo-password',
  'ca-cert': 'ca.pem',
  'ca-key': 'ca-key.pem',
  'client-cert': 'client.pem',
  'client-key': 'client-key.pem',
  'etcd-password': 'etcd-password',
  'user-passwords': 'user-passwords',
} as const

/** The inputs whose files a note names, if `init` was given them as files. */
export const NOTED_INPUTS = [
  'ssh-private-key',
  'ssh-certificate',
  'sudo-password',
  'ca-key',
  'client-cert',
  'client-key',
  'etcd-password',
] as const satisfies readonly InputName[]

export type NotedInput = (typeof NOTED_INPUTS)[number]

/** The content of a note. Paths are absolute. */
export interface KeyNote {
  /** The addresses of the members at the time of `init`. */
  readonly hosts: readonly string[]
  /** The `ssh-user` that `init` logged in as. */
  readonly user?: string | undefined
  /** The folder that `init` wrote keys to. */
  readonly folder: string
  /** The person's own files, which `init` read and did not copy. */
  readonly files: Readonly<Partial<Record<NotedInput, string>>>
  /**
   * The `IdentityFile` of each `USER@HOST:PORT`. The cluster file has addresses instead of aliases, so
   * ~/.ssh/config no longer leads to these keys.
   */
  readonly identityFiles?: Readonly<Record<string, readonly string[]>>
}

/** Returns the folder of the notes, which also has the folders of keys unless `--keys-dir` named others. */
export const keyNotesFolder = (env: NodeJS.ProcessEnv): string =>
  resolve(expandTilde(env['XDG_CONFIG_HOME'] || '~/.config', env), 'etcd-deploy')

/**
 * Writes a note as `FIRST-ADDRESS.json`, with a number if that name is taken. Only warns if it cannot,
 * because workflows do not need it.
 */
export const writeKeyNote = (
  { hosts, user, folder, files, identityFiles }: KeyNote,
  env: NodeJS.ProcessEnv,
  print: (line: string) => void,
): void => {
  const notes = keyNotesFolder(env)
  let path = join(notes, `${hosts[0]}.json`)
  for (let number = 2; isTaken(path); number++) path = join(notes, `${hosts[0]}-${number}.json`)
  const note = {
    hosts,
    user,
    folder,
    files: Object.fromEntries(NOTED_INPUTS.map((name) => [name, files[name]])),
    identityFiles,
  }
  try {
    mkdirSync(notes, { recursive: true, mode: 0o700 })
    writeFileSync(path, `${JSON.stringify(note, undefined, 2)}\n`, { flag: 'wx', mode: 0o600 })
    syncFile(path)
  } catch (error) {
    print(
      `Warning: later commands will not find the keys in ${folder} by themselves: ${errorSentence(error)}`,
    )
  }
}
