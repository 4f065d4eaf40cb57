import type { UpgradeCase } from './result.js'

/** The etcd release of every case that is not an upgrade. */
export const VERSION = '3.5.30'

/** The measured upgrades, from and to. Debian packages both 3.5 releases, so they need no access to GitHub. */
export const UPGRADES = {
  patch: ['3.5.16', VERSION],
  minor: [VERSION, '3.6.18'],
} as const

/** The case `operations` starts with the first, and upgrades once with the action and once with the CLI. */
export const PATCHES = [...UPGRADES.patch, '3.5.37'] as const

/**
 * Whether the release that an upgrade stops lets its requests finish. Debian's 3.5.16 cuts them off, which
 * fails a write in progress and sometimes cancels a watch.
 */
export const stopsGracefully = ({ minor }: UpgradeCase): boolean => minor === true
