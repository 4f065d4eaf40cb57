import { minorOf } from '../../cluster/version.js'
import { BEST_PATCH, missingFixes } from './upgrade-rules.js'

const ETCD_CHANGELOGS = 'https://github.com/etcd-io/etcd/tree/main/CHANGELOG'

/** Returns a warning if a release is at its end of life, or if a later patch has important fixes. */
export const releaseWarning = (version: string): string | undefined => {
  const minor = minorOf(version)
  if (minor === '3.4') {
    return `etcd 3.4 is at its end of life and gets no more security fixes; use ${BEST_PATCH['3.5']} or later`
  }
  return missingFixes(version).length === 0
    ? undefined
    : `etcd ${version} lacks fixes for security or data safety; use ${BEST_PATCH[minor]} or later: ${ETCD_CHANGELOGS}`
}
