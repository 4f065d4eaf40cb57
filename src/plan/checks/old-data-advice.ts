import type { Layout } from '../../cluster/desired.js'
import type { DirectoryFact } from '../../cluster/facts/files.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { visibleLine } from '../../text.js'

/**
 * Returns a clause to append to the advice on a full disk, if old data directories are on the same disk as
 * the directory `full`; otherwise an empty string.
 */
export const oldDataAdvice = (
  { oldData = [], dataDir, walDir }: HostObserved,
  layout: Pick<Layout, 'dataDir'>,
  full: DirectoryFact | undefined,
): string => {
  const directoryOf = (path: string) => (path.startsWith(`${layout.dataDir}/`) ? dataDir : walDir)
  const paths = oldData.filter((path) => directoryOf(path)?.mount?.device === full?.mount?.device)
  return paths.length === 0
    ? ''
    : `; that disk has old data directories (${visibleLine(paths.join(', '), 600)}): backup with remove-old-data deletes them, or remove them manually if no backup can run`
}
