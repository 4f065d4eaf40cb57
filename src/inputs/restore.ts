/** Reads the inputs that are specific to an operation: mostly `restore`, but also `destroy` and others. */
import { existsSync } from 'node:fs'
import { bech32 } from '@scure/base'
import type { DestroyRequest, RestoreRequest } from '../cluster/data/snapshots.js'
import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { OperationAndMode, Operation } from '../cluster/operations.js'
import { withoutTrailingSlashes } from '../cluster/paths.js'
import type { RebootRequest } from '../cluster/roll/restarts.js'
import { type Form, ifComplete } from './form.js'
import {
  durationUpTo,
  parseBoolean,
  parseClusterId,
  parseMemberName,
  parseOnlyCrashed,
  parseStopAfter,
  choiceParser,
} from './parse.js'
import { parsePrefixes, PREFIX_EXAMPLE } from './prefixes.js'
import { parseRestoreFrom } from './restore-from.js'
import { plainOrBase64 } from './secret-text.js'
import { defaultOf, bad, good, type Parsed, inputsWhere, quoted, specOf } from './table.js'

const IDENTITY = /AGE-SECRET-KEY-(?:PQ-)?1[A-Z0-9]{1,58}/gi

/** Returns the age identities in a text, which may be the whole file of age-keygen, also in base64. */
export const ageIdentitiesIn = (text: string): readonly string[] => {
  const plain = plainOrBase64(text, (form) => form.search(IDENTITY) >= 0)
  return (plain.match(IDENTITY) ?? []).map((identity) => identity.toUpperCase())
}

const parseAgeIdentities = (text: string): Parsed<readonly string[]> => {
  const identities = ageIdentitiesIn(text)
  if (identities.length === 0) {
    const rule = text.startsWith('age1') ? 'is the public key, which cannot decrypt' : 'has no age identity'
    return bad(text, `${rule}; use the contents of the file that age-keygen wrote`, '')
  }
  return identities.every((identity) => bech32.decodeUnsafe(identity, false) !== undefined)
    ? good(identities)
    : bad(text, 'has an identity that is cut off or mistyped', '')
}

export const readGoneMembers = (form: Form, members: readonly Member[]): readonly string[] | undefined => {
  const gone = form.parseList('gone-members', parseMemberName)
  for (const { name } of members.filter((member) => gone?.includes(member.name))) {
    const rule = 'is also listed in hosts; remove that line if the host is gone'
    form.reject('gone-members', { value: name, rule, example: '' })
  }
  return gone
}

/**
 * Returns the key prefixes in `restore-keys`, and its ambiguous lines. An empty list is a problem for the
 * operation `restore-keys` or with `overwrite`, because it must not lead to a restore of the whole cluster.
 * Warns of prefixes that a `#` hides.
 */
const readKeyPrefixes = (form: Form, { operation }: OperationAndMode, overwrite: boolean | undefined) => {
  const list = form.parseOr('restore-keys', parsePrefixes, { keys: [], unclear: [], prefixesInComment: [] })
  if (list === undefined) return { keys: undefined }
  const { keys, unclear, prefixesInComment } = list
  if (keys.length === 0 && (operation === 'restore-keys' || overwrite === true)) {
    const rule =
      'has no prefix; list the keys to restore, or restore the whole cluster with the restore operation, ' +
      'without restore-keys and restore-overwrite'
    form.reject('restore-keys', { value: '', rule, example: PREFIX_EXAMPLE })
  }
  if (prefixesInComment.length > 0)
    form.warn(
      `restore-keys has ${quoted(prefixesInComment.join(' '))} after a #, so it is part of a comment; ` +
        'write each prefix on its own line (in YAML with |, not with >)',
    )
  return { keys, ...(unclear.length > 0 && { unclear }) }
}

/**
 * Reads the inputs of `restore` and `restore-keys`, and reports their problems to the form.
 * `snapshot-identity` is only validated. Returns undefined if a needed value is missing or malformed.
 */
const readRestore = (
  form: Form,
  requested: OperationAndMode,
  members: readonly Member[],
): RestoreRequest | undefined => {
  if (!form.isSet('restore-from')) {
    const rule = 'is empty: a restore needs a file on this machine, latest, a time or the name of a snapshot'
    form.reject('restore-from', { value: '', rule, example: 'latest' })
  }
  const dir = withoutTrailingSlashes(form.text('snapshot-dir'))
  const overwrite = form.parse('restore-overwrite', parseBoolean)
  const leases = form.parseOr('restore-leases', choiceParser('restore-leases'), undefined)
  form.parseOr('snapshot-identity', parseAgeIdentities, [])
  return ifComplete<RestoreRequest>({
    from: form.parseOr('restore-from', (text) => parseRestoreFrom(text, dir, existsSync), undefined),
    confirm: form.parseOr('confirm', parseClusterId, ''),
    gone: readGoneMembers(form, members),
    allowUnhashed: form.parse('allow-unhashed-snapshot', parseBoolean),
    ...readKeyPrefixes(form, requested, overwrite),
    overwrite,
    ...(leases && { leases }),
  })
}

const readDestroy = (
  form: Form,
  { mode }: OperationAndMode,
  members: readonly Member[],
): DestroyRequest | undefined => {
  if (mode === 'do' && !form.isSet('confirm')) {
    const rule = 'is empty, and destroy needs the ID of the cluster; the plan-destroy operation shows it'
    form.reject('confirm', { value: '', rule, example: 'cdf818194e3a8c32' })
  }
  return ifComplete<DestroyRequest>({
    confirm: form.parseOr('confirm', parseClusterId, ''),
    gone: readGoneMembers(form, members),
    removeData: form.parse('remove-data', parseBoolean),
  })
}

const YEAR_MS = 366 * 86_400_000

/**
 * Returns `max-snapshot-age` in milliseconds; undefined if it is not set or malformed. Reports a problem if
 * `endpoints` is set too.
 */
const readMaxSnapshotAge = (form: Form): number | undefined => {
  if (form.isSet('max-snapshot-age') && form.isSet('endpoints')) {
    const rule = 'needs hosts instead of endpoints, because the snapshots are on the hosts'
    form.reject('max-snapshot-age', { value: '', rule, example: '' })
  }
  return form.parseOr('max-snapshot-age', durationUpTo(YEAR_MS, '48h'), undefined)
}

/** For a backup with `endpoints`, reports missing inputs and the inputs that only work with `hosts`. */
const checkBackupByEndpoints = (form: Form): void => {
  if (!form.isSet('snapshot-download')) {
    const rule = 'is empty: with endpoints, the snapshot is stored only in that directory on this machine'
    form.reject('snapshot-download', { value: '', rule, example: 'backups' })
  }
  if (form.text('snapshot-verify').trim() === 'restore') {
    const rule = "needs hosts instead of endpoints, because the test restore runs on the member's host"
    form.reject('snapshot-verify', { value: 'restore', rule, example: 'digest' })
  }
  for (const input of ['snapshot-keep', 'remove-old-data'] as const)
    if (form.isSet(input)) form.warnUnused(input, 'a backup with endpoints deletes nothing')
}

const readReboot = (form: Form): RebootRequest | undefined =>
  ifComplete<RebootRequest>({
    when: form.parse('reboot-when', choiceParser('reboot-when')),
    timeoutMs: form.parse('reboot-timeout', durationUpTo(24 * 3_600_000, '15m')),
  })

/** The operations that take the inputs of another one. */
const SAME_INPUTS_AS: Partial<Record<Operation, Operation>> = { 'restore-keys': 'restore', status: 'health' }

const warnOfUnusedInputs = (form: Form, operation: Operation): void => {
  for (const input of inputsWhere(({ warnIfUnused }) => warnIfUnused)) {
    const { type, usedBy } = specOf(input)
    if (usedBy.some((other) => (SAME_INPUTS_AS[other] ?? other) === operation)) continue
    const isSet =
      type === 'boolean'
        ? form.parse(input, parseBoolean)
        : !['', defaultOf(input)].includes(form.text(input))
    if (isSet) form.warnUnused(input, `only the ${usedBy[0]} operation uses it`)
  }
}

/**
 * Reads `allow-v2-loss`, and the inputs that belong to one operation only, such as `restore-from` or
 * `remove-data`. Warns of those that are set for another operation.
 */
export const readOperationSpecificInputs = (
  form: Form,
  requested: OperationAndMode | undefined,
  members: readonly Member[] = [],
): Pick<
  Desired,
  | 'restore'
  | 'reboot'
  | 'destroy'
  | 'maxSnapshotAgeMs'
  | 'allowV2Loss'
  | 'allowDowngrade'
  | 'stopAfter'
  | 'restartsOnlyCrashed'
  | 'cancelRestore'
  | 'removeOldDataMs'
> => {
  if (requested === undefined) return {}
  const operation = SAME_INPUTS_AS[requested.operation] ?? requested.operation
  warnOfUnusedInputs(form, operation)
  if (operation === 'backup' && form.isSet('endpoints')) checkBackupByEndpoints(form)
  const restore = operation === 'restore' && readRestore(form, requested, members)
  const destroy = operation === 'destroy' && readDestroy(form, requested, members)
  const reboot = readReboot(form)
  const maxSnapshotAgeMs = operation === 'health' && readMaxSnapshotAge(form)
  const allowV2Loss = form.parse('allow-v2-loss', parseBoolean)
  const cancelRestore = operation === 'deploy' && form.parse('cancel-restore', parseBoolean)
  const allowDowngrade = operation === 'deploy' && form.parse('allow-downgrade', parseBoolean)
  const stopAfter =
    operation === 'deploy' || operation === 'restore'
      ? form.parseOr('stop-after', parseStopAfter, undefined)
      : undefined
  const restartsOnlyCrashed = operation === 'restart' && form.parseOr('stop-after', parseOnlyCrashed, false)
  const removeOldDataMs =
    operation === 'backup' && form.parseOr('remove-old-data', durationUpTo(10 * YEAR_MS, '30d'), undefined)
  return {
    ...(allowV2Loss && { allowV2Loss }),
    ...(cancelRestore && { cancelRestore }),
    ...(allowDowngrade && { allowDowngrade }),
    ...(stopAfter !== undefined && { stopAfter }),
    ...(restartsOnlyCrashed && { restartsOnlyCrashed }),
    ...(typeof removeOldDataMs === 'number' && { removeOldDataMs }),
    ...(restore && { restore }),
    ...(reboot && operation === 'reboot' && { reboot }),
    ...(destroy && { destroy }),
    ...(typeof maxSnapshotAgeMs === 'number' && { maxSnapshotAgeMs }),
  }
}
