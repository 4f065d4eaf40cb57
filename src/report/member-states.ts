import type { RunResults } from './outcome.js'

/** Lists the last known state of each member after an interrupted change. Empty if nothing was changed. */
export const memberStateLines = (
  names: readonly string[],
  { changed, before, lastSeen = [] }: Pick<RunResults, 'changed' | 'before' | 'lastSeen'>,
): readonly string[] => {
  if (!changed || names.length === 0) return []
  const stateOf = (name: string): string => {
    const seen = lastSeen.find(({ member }) => member === name)
    const was = before?.find(({ member }) => member === name)?.version
    if (seen === undefined) return `not checked since the change began${was ? ` (was ${was})` : ''}`
    const { ready, state, version, isLeader } = seen
    return [
      ready ? 'healthy' : state === '' ? 'host does not respond' : `unhealthy (service ${state})`,
      ...(version === '' ? [] : [`etcd ${version}${was && was !== version ? ` (was ${was})` : ''}`]),
      ...(isLeader ? ['leader'] : []),
    ].join(', ')
  }
  return ['Last known state of each member:', ...names.map((name) => `  ${name}: ${stateOf(name)}`)]
}
