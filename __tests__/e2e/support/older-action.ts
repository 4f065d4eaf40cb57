import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { StartOptions } from '../../../lab/runner.js'

const ROOT = resolve(import.meta.dirname, '../../..')

/** The commits of the releases that the compatibility tests and the benchmarks run. */
const COMMITS: Readonly<Record<string, string>> = { '1.0.0': '2ecca42e', '1.3.0': '9a3cd538' }

/** Resolves the version of a release, which needs no tag. Any other Git revision is returned unchanged. */
const commitOf = (revision: string): string => COMMITS[revision] ?? revision

/** Arguments for git in this repository. The tests run as root, and the checkout often has another owner. */
const git = (...args: readonly string[]): readonly string[] => ['-C', ROOT, '-c', 'safe.directory=*', ...args]

/** Returns whether this checkout has the commit. A shallow clone may not. */
export const hasCommit = (revision: string): boolean =>
  spawnSync('git', git('cat-file', '-e', `${commitOf(revision)}^{commit}`)).status === 0

/**
 * The action of a release or a Git revision: its `action.yml`, GitLab component and committed bundle.
 * Throws if this checkout lacks the commit.
 */
export const olderAction = async (
  revision: string,
): Promise<{
  readonly options: Required<Pick<StartOptions, 'action' | 'dist'>>
  readonly remove: () => Promise<void>
}> => {
  if (!hasCommit(revision))
    throw new Error(
      `this checkout lacks the commit ${commitOf(revision)}: fetch the history (git fetch --unshallow)`,
    )
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-older-'))
  const archive = execFileSync('git', git('archive', commitOf(revision), 'action.yml', 'dist', 'templates'), {
    maxBuffer: 64 << 20,
  })
  execFileSync('tar', ['-x', '-C', dir], { input: archive })
  return {
    options: { action: join(dir, 'action.yml'), dist: join(dir, 'dist') },
    remove: () => rm(dir, { recursive: true, force: true }),
  }
}
