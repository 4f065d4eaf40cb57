/** Remembers which advice asks the reader to set `etcd-args`, as advised-command.ts does for commands. */

const built = new Map<string, readonly string[]>()

/** Marks `clause` as advice to set `etcd-args`, and returns it. `flags` are the names that it sets. */
export const settingFlags = (flags: readonly string[], clause: string): string => {
  built.set(clause, flags)
  return clause
}

/** Returns the flags that a message advises to set; undefined if it does not advise setting `etcd-args`. */
export const flagsAdvisedIn = (message: string): readonly string[] | undefined => {
  const clauses = [...built].filter(([clause]) => message.includes(clause))
  return clauses.length === 0 ? undefined : clauses.flatMap(([, flags]) => flags)
}
