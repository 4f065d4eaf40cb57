import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { StartOptions } from '../../../lab/runner.js'

const ROOT = resolve(import.meta.dirname, '../../..')

/** The released commits, oldest first. The current action stays compatible with each. */
export const RELEASED = ['69df501', 'a1e477f', 'ddedb33a', '2ecca42e', '186cb438'] as const
export type Released = (typeof RELEASED)[number]

/** Lists a release and all later ones. */
export const releasedSince = (first: Released): readonly Released[] => RELEASED.slice(RELEASED.indexOf(first))

/** Arguments for git in this repository. The tests run as root, and the checkout often has another owner. */
const git = (...args: readonly string[]): readonly string[] => ['-C', ROOT, '-c', 'safe.directory=*', ...args]

/** Returns whether this checkout has the commit. A shallow clone may not. */
export const hasCommit = (revision: string): boolean =>
  spawnSync('git', git('cat-file', '-e', `${revision}^{commit}`)).status === 0

/**
 * The action as it was released with a commit: its `action.yml`, GitLab component and committed bundle.
 * Throws if this checkout lacks the commit.
 */
export const olderAction = async (
  revision: string,
): Promise<{
  readonly folder: string
  readonly options: Required<Pick<StartOptions, 'action' | 'dist'>>
  readonly remove: () => Promise<void>
}> => {
  if (!hasCommit(revision))
    throw new Error(`this checkout lacks the commit ${revision}: fetch the history (git fetch --unshallow)`)
  const folder = await mkdtemp(join(tmpdir(), 'etcd-deploy-older-'))
  const archive = execFileSync('git', git('archive', revision, 'action.yml', 'dist', 'templates'), {
    maxBuffer: 64 << 20,
  })
  execFileSync('tar', ['-x', '-C', folder], { input: archive })
  return {
    folder,
    options: { action: join(folder, 'action.yml'), dist: join(folder, 'dist') },
    remove: () => rm(folder, { recursive: true, force: true }),
  }
}
