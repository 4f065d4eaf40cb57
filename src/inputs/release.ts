/** Reads the inputs that select the etcd release and its source. */
import { readdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import type { DesiredRelease } from '../cluster/desired.js'
import { type OperationAndMode, isHealthCheck, operationNeeds } from '../cluster/operations.js'
import { ARCHITECTURES, publicUrl } from '../etcd/releases/release.js'
import { releaseWarning } from '../etcd/releases/release-warning.js'
import { type Form, ifComplete } from './form.js'
import { parseList } from './list.js'
import { parseBaseUrl } from './mirror.js'
import { archiveDigestParser, ambiguousReleases, parseVersionInput } from './parse-release.js'
import { good } from './table.js'

/**
 * Reads which release to run and where it comes from. An archive must exist. Warns of a download without TLS
 * or digest, and of a `version` that lacks fixes if the operation configures members.
 */
export const readRelease = (
  form: Form,
  requested: OperationAndMode | undefined,
): DesiredRelease | undefined => {
  const version = form.parseOr('version', parseVersionInput, '')
  const mirror = form.parse('download-base-url', parseBaseUrl)
  const downloadBaseUrl = mirror && publicUrl(mirror)
  const archive = form.parseOr('archive', good, '')
  const archiveSha256 = readDigests(form, version ?? '')
  if (archive) checkArchive(form, archive, version ?? '')
  if (version !== undefined && version !== '' && operationNeeds(requested)?.configuresMembers !== false) {
    const advice = releaseWarning(version)
    if (advice !== undefined) form.warn(advice)
  }
  // A check downloads at most etcdctl, for `endpoints`, and that download itself warns if it has no digest.
  const isCheck = requested !== undefined && isHealthCheck(requested.operation)
  const isPlainHttp = mirror?.startsWith('http:') && !archive
  if (isPlainHttp && !isCheck && archiveSha256?.length === 0) {
    form.warn(
      `download-base-url is ${downloadBaseUrl}, without TLS: only a pinned digest or archive-sha256 protects the ` +
        'download from others on the network; a SHA256SUMS from the same mirror does not',
    )
  }
  if (isPlainHttp && (!isCheck || form.isSet('endpoints')) && mirror !== downloadBaseUrl)
    form.warn('download-base-url sends its login without TLS, so others on the network can read it')
  return ifComplete<DesiredRelease>({ version, downloadBaseUrl, archive, archiveSha256 })
}

const readDigests = (form: Form, version: string): DesiredRelease['archiveSha256'] | undefined => {
  const { values, errors } = parseList(form.text('archive-sha256'), archiveDigestParser(version))
  for (const error of errors) form.reject('archive-sha256', error)
  const ambiguous = ambiguousReleases(values)
  for (const name of ambiguous)
    form.reject('archive-sha256', { value: name, rule: 'has more than one digest', example: '' })
  return errors.length + ambiguous.length === 0 ? values : undefined
}

const ARCHIVE_EXAMPLE = 'dist/etcd-v{version}-linux-{arch}.tar.gz'

/**
 * Reports an `archive` that is malformed or names no file on the runner. With `{arch}`, one architecture is
 * enough. With `{version}`, so is the archive of any release, because a rollback uses the one that the hosts
 * have kept. The archives that a plan needs are checked later.
 */
const checkArchive = (form: Form, archive: string, version: string): void => {
  const reject = (rule: string): void =>
    form.reject('archive', { value: archive, rule, example: ARCHIVE_EXAMPLE })
  if (/\p{Cc}/u.test(archive))
    return reject('contains a line break or another control character; set only one path')
  const rest = archive.replaceAll('{arch}', '').replaceAll('{version}', '')
  if (rest.includes('{') && rest.lastIndexOf('}') > rest.indexOf('{'))
    return reject('contains something in braces other than {version} and {arch}')
  if (archive.includes('{version}') && version === '') return
  const kinds = ARCHITECTURES.flatMap((arch) => {
    const path = archive.replaceAll('{arch}', arch)
    return [version, ...versionsBeside(path)].map((one) => pathKind(path.replaceAll('{version}', one)))
  })
  if (kinds.includes('file')) return
  if (archive.includes('{arch}')) reject(`is not on this machine for any of ${ARCHITECTURES.join(', ')}`)
  else if (kinds[0] === 'none') reject('is not on this machine; put it there first')
  else reject('is not a regular file')
}

/** Returns the versions in the names of the directory entries that `{version}` in `path` chooses between. */
const versionsBeside = (path: string): readonly string[] => {
  if (!path.includes('{version}')) return []
  try {
    const names = readdirSync(dirname(path.replace(/\{version\}.*/, 'version')))
    return names.flatMap((name) => name.match(/3\.\d+\.\d+/g) ?? [])
  } catch {
    return []
  }
}

const pathKind = (path: string): 'file' | 'other' | 'none' => {
  try {
    const stats = statSync(path, { throwIfNoEntry: false })
    return stats === undefined ? 'none' : stats.isFile() ? 'file' : 'other'
  } catch {
    // A file in place of a directory, a missing permission or too long a name all count as missing.
    return 'none'
  }
}
