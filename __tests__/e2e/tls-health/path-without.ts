import { mkdtemp, readdir, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'

/**
 * Returns a PATH with all of this process's programs except `names`. It is a directory of links, because a
 * PATH entry with one of those programs also holds others that are needed.
 */
export const pathWithout = async (
  ...names: readonly string[]
): Promise<{ readonly path: string; readonly remove: () => Promise<void> }> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-without-'))
  const linked = new Set(names)
  for (const from of (process.env['PATH'] ?? '').split(delimiter)) {
    for (const name of from === '' ? [] : await readdir(from).catch(() => [])) {
      if (linked.has(name)) continue
      linked.add(name)
      await symlink(join(from, name), join(dir, name))
    }
  }
  return { path: dir, remove: () => rm(dir, { recursive: true, force: true }) }
}
