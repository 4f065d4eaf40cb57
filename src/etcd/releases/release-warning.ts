import { compareMinors, isDowngrade, minorOf } from '../../cluster/version.js'
import { RECOMMENDED_VERSION } from './release.js'
import { missingFixes, BEST_PATCH } from './upgrade-rules.js'

const ETCD_CHANGELOGS = 'https://github.com/etcd-io/etcd/tree/main/CHANGELOG'

/**
 * Returns a warning if a release is at its end of life, or if a later patch has important fixes. BEST_PATCH
 * is the best patch of each minor whose checksums are built in. The warning advises that patch if it has any
 * of the missing fixes, and otherwise a later one.
 */
export const releaseWarning = (version: string): string | undefined => {
  const minor = minorOf(version)
  if (minor === '3.4') {
    return 'etcd 3.4 is at its end of life and gets no more security fixes; 3.5 and later do'
  }
  const best = BEST_PATCH[minor]
  // If no better release is built in, only the plan that installs this release warns (release-advice.ts).
  const isBestBuiltIn = version === best && compareMinors(version, RECOMMENDED_VERSION) >= 0
  if (best === undefined || isBestBuiltIn) return undefined
  return missingFixes(version).every((fix) => missingFixes(best).includes(fix))
    ? describeMissingFixes(version)
    : `etcd ${version} lacks fixes for security or data safety; use ${best} or later: ${ETCD_CHANGELOGS}`
}

export const describeMissingFixes = (version: string): string | undefined => {
  const fixes = missingFixes(version)
  if (fixes.length === 0) return undefined
  const fixed = fixes
    .map((fix) => fix.in[minorOf(version)]!)
    .reduce((newest, patch) => (isDowngrade([patch], newest) ? patch : newest))
  return (
    `etcd ${version} lacks fixes for security or data safety: ${fixes.map(({ bug }) => bug).join('; ')}. ` +
    `To get them, set version to ${fixed}. Its checksums are not built in, so also set archive-sha256 from ` +
    `https://github.com/etcd-io/etcd/releases/download/v${fixed}/SHA256SUMS`
  )
}
