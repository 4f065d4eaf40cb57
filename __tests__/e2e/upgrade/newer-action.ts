import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { BUNDLE } from '../../../lab/runner.js'

/** A text in one of the bundle's tables that a later release would change. */
export interface TableChange {
  readonly from: string
  readonly to: string
}

/**
 * Simulates a later release of the action: the same code with other tables. Throws unless the bundle has each
 * text exactly once.
 */
export const newerAction = async (
  changes: readonly TableChange[],
): Promise<{ readonly dist: string; readonly remove: () => Promise<void> }> => {
  const dist = await mkdtemp(join(tmpdir(), 'etcd-deploy-newer-'))
  const remove = () => rm(dist, { recursive: true, force: true })
  try {
    await cp(dirname(BUNDLE), dist, { recursive: true })
    const files = (await readdir(dist)).filter((name) => name.endsWith('index.js'))
    for (const { from, to } of changes) {
      let found = 0
      for (const name of files) {
        const parts = (await readFile(join(dist, name), 'utf8')).split(from)
        found += parts.length - 1
        await writeFile(join(dist, name), parts.join(to))
      }
      if (found !== 1) throw new Error(`the bundle has ${found} times ${from}`)
    }
    return { dist, remove }
  } catch (error) {
    await remove()
    throw error
  }
}
