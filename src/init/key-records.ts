/**
 * `init` writes a key record: a JSON file with the paths of a cluster's keys, so that later commands on this
 * machine find them without flags. A record contains addresses and paths, but no secrets.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { syncFile } from '../durable.js'
import { errorSentence } from '../failure.js'
import { expandTilde } from '../inputs/tilde.js'
import type { InputName } from '../inputs/table.js'
import { isTaken } from './files.js'

/** The file names in a key directory, as in docs/manual-setup.md. */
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
  'snapshot-identity': 'backup-key.txt',
} as const

/** The key files that ssh tries if no `IdentityFile` is set, except those of unsupported key types. */
export const DEFAULT_KEY_FILES = ['~/.ssh/id_ed25519', '~/.ssh/id_ecdsa', '~/.ssh/id_rsa']

/** The inputs whose paths are recorded if they were passed to `init` as files. */
export const RECORDED_INPUTS = [
  'ssh-private-key',
  'ssh-certificate',
  'sudo-password',
  'ca-key',
  'client-cert',
  'client-key',
  'etcd-password',
  'user-passwords',
] as const satisfies readonly InputName[]

/** The credentials that later commands need, but that the cluster file does not get. */
export const CLI_CREDENTIALS: readonly InputName[] = [
  ...RECORDED_INPUTS.filter((name) => name !== 'client-cert'),
  'ssh-passphrase',
]

export type RecordedInput = (typeof RECORDED_INPUTS)[number]

/** The JSON in a key record. Paths are absolute. */
export interface KeyRecord {
  /** The addresses of the members at the time of `init`. */
  readonly hosts: readonly string[]
  /** The `ssh-user` that `init` logged in as. */
  readonly user?: string | undefined
  /** The directory that `init` wrote keys to. */
  readonly folder: string
  /** The user's own files, which `init` read but did not copy. */
  readonly files: Readonly<Partial<Record<RecordedInput, string>>>
  /**
   * The `IdentityFile` of each `USER@HOST:PORT`. The cluster file has addresses instead of aliases, so
   * ~/.ssh/config no longer leads to these keys.
   */
  readonly identityFiles?: Readonly<Record<string, readonly string[]>>
}

/** Returns the directory of the key records. It also has the key directories, unless `--keys-dir` was set. */
export const keyRecordsDirectory = (env: NodeJS.ProcessEnv): string =>
  resolve(expandTilde(env['XDG_CONFIG_HOME'] || '~/.config', env), 'etcd-deploy')

/**
 * Writes a key record as `FIRST-ADDRESS.json`, with a number if that name is taken. A failure is only a
 * warning, because workflows do not need the record.
 */
export const writeKeyRecord = (
  { hosts, user, folder, files, identityFiles }: KeyRecord,
  env: NodeJS.ProcessEnv,
  print: (line: string) => void,
): void => {
  const directory = keyRecordsDirectory(env)
  let path = join(directory, `${hosts[0]}.json`)
  for (let number = 2; isTaken(path); number++) path = join(directory, `${hosts[0]}-${number}.json`)
  const record = {
    hosts,
    user,
    folder,
    files: Object.fromEntries(RECORDED_INPUTS.map((name) => [name, files[name]])),
    identityFiles,
  }
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 })
    writeFileSync(path, `${JSON.stringify(record, undefined, 2)}\n`, { flag: 'wx', mode: 0o600 })
    syncFile(path)
  } catch (error) {
    print(
      `Warning: later commands will not find the keys in ${folder} by themselves: ${errorSentence(error)}`,
    )
  }
}
