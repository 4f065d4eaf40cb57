/** Finds the log files that `--log-outputs` names, and lets a sandboxed etcd write them. */
import { posix } from 'node:path'
import type { Layout } from '../../cluster/desired.js'
import { isWithin, parentOf } from '../../cluster/paths.js'
import { quoteWord } from './parse-unit.js'

/** Returns the first file in a value of `--log-outputs` that keeps etcd's log out of the journal. */
export const onlyLogFile = (logOutputs = ''): string | undefined => {
  const outputs = logOutputs.split(',')
  const isInJournal = outputs.some((output) => /^(?:default|stderr|stdout|systemd\/journal)$/.test(output))
  return isInJournal || logOutputs === '' ? undefined : outputs[0]
}

/**
 * Returns the directories of the log files that the sandbox would make read-only. A whole directory must be
 * writable, because rotation renames the file. A relative path is in the data directory.
 */
export const logDirectories = ({ dataDir }: Pick<Layout, 'dataDir'>, logOutputs = ''): readonly string[] => {
  const files = logOutputs
    .split(',')
    .filter((output) => output.startsWith('/'))
    .map((path) => posix.normalize(path))
    .filter((path) => ![dataDir, '/dev', '/proc'].some((writable) => isWithin(path, writable)))
  return [...new Set(files.map((path) => parentOf(path) || path))]
}

/**
 * Returns the unit line that makes a log directory writable. With LogsDirectory=, systemd also creates it,
 * as a new host needs. That setting changes the owner of all its files, so it is only for etcd's own.
 */
export const logDirectoryLine = (directory: string): string => {
  const own = /^\/var\/log\/(etcd[\w.-]*(?:\/[\w.-]+)*)$/.exec(directory)?.[1]
  return own === undefined ? `ReadWritePaths=${quoteWord(directory)}` : `LogsDirectory=${own}`
}
