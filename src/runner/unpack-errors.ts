/**
 * Explains why a snapshot could not be decrypted or unpacked. Only errors that are known to mean damage are
 * reported as damage: a false report could make someone discard their only backup.
 */
import {
  ANOTHER_COPY,
  type FileProblem,
  type Packing,
  UNPACK_FIRST_ADVICE,
} from '../etcd/storage/snapshot-file.js'
import { errorClause } from '../failure.js'

const ZLIB_DAMAGE = ['Z_DATA_ERROR', 'Z_BUF_ERROR']

/** These libraries have no error types, so their messages are matched. */
const DAMAGE: Readonly<Partial<Record<Packing, RegExp>>> = {
  age: /^(?:invalid (?:tag|header|stanza|non-ASCII|ciphertext)|final chunk is empty|stream ended)/,
  tar: /^(?:Unexpected end of data|Invalid tar header\. Maybe)/,
  zip: /signature|^(?:not enough|too many) bytes|^unexpected EOF/,
  // XZ_DATA_ERROR and XZ_BUF_ERROR in `enum xz_ret` (XZ Embedded, xz.h).
  xz: /error code [78]$/,
  zstd: /^(?:invalid (?:zstd data|block type)|FSE accuracy|match distance|unexpected EOF)/,
}

/** XZ_MEMLIMIT_ERROR and XZ_OPTIONS_ERROR. */
const XZ_LIMITS: ReadonlyMap<string, string> = new Map([
  ['get_next_output failed with error code 4', 'its dictionary is larger than 64 MiB'],
  ['get_next_output failed with error code 6', 'its filter or integrity check is not supported'],
])

/** Returns the reason and the advice for an error that was thrown while one layer of a file was read. */
export const explainUnpackError = (packing: Packing, error: unknown): FileProblem => {
  const failed = `it cannot be ${packing === 'age' ? 'decrypted' : `unpacked as ${packing}`}`
  const byHand = packing === 'age' ? 'decrypt it first with age --decrypt' : UNPACK_FIRST_ADVICE
  const next = `the file may be intact, so ${byHand}`
  const reason = errorClause(error)
  if (error instanceof TypeError || error instanceof ReferenceError)
    return { why: `${failed} because of a bug in etcd-deploy (${error.name}: ${reason})`, next }
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  return ZLIB_DAMAGE.includes(code) || DAMAGE[packing]?.test(reason)
    ? { why: `${failed}, because it is cut off or altered`, next: ANOTHER_COPY }
    : { why: `${failed} (${XZ_LIMITS.get(reason) ?? reason})`, next }
}
