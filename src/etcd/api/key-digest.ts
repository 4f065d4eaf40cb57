/** The requests and the output of host/sh/etcdctl/digest-keys.sh. */
import type { Bytes, KeyRange } from '../../cluster/keys/keys.js'
import type { Answer } from '../../cluster/status/answers.js'
import { type EtcdctlAccess, etcdctlCall, type EtcdctlCommand, type EtcdctlResult } from './etcdctl.js'
import { etcdctlError } from './replies.js'
import { pageTransaction } from './transactions.js'

/** What a member has returned, without the values. Never log it: a short value can be guessed from it. */
export interface KeyDigest {
  /** Covers each key's name, value, revisions, version and lease. */
  readonly sha256: string
  readonly keys: number
  readonly lastKey: Bytes
  /** In hex. */
  readonly memberId: string
  /** The member's newest revision, in decimal. */
  readonly revision: string
}

/** Returns the command for a linearizable read of the first `limit` keys of a range. "0" is the newest. */
export const pageDigest = (
  access: EtcdctlAccess,
  page: KeyRange & { readonly revision: string; readonly limit: number },
): EtcdctlCommand => ({
  ...etcdctlCall(access, ['txn']),
  digest: { stdin: pageTransaction([{ ...page, withValues: true, isSerializable: false }]), watched: '0' },
})

/** Returns the command for the keys that a recent revision has changed. */
export const changeDigest = (access: EtcdctlAccess, revision: string): EtcdctlCommand => ({
  ...etcdctlCall(access, ['watch', `--rev=${revision}`, '--prefix', '']),
  digest: { stdin: '', watched: revision },
})

const OUTPUT = /^([\da-f]{64}) .*\ndigest (\d{1,3}) (\d{1,20}) (\d{1,20}) (\d{1,15}) ([\w+/=]*)\n?$/

/** The exit statuses of timeout(1) after it has ended the program. */
const TIMED_OUT = ['124', '125', '137']

export const digestAnswer = (result: EtcdctlResult): Answer<KeyDigest> => {
  const [, sha256 = '', status = String(result.code), member = '0', revision = '', keys, last = ''] =
    OUTPUT.exec(result.stdout) ?? []
  if (status !== '0' || member === '0') {
    const isSilent = TIMED_OUT.includes(status) || (status === '0' && sha256 !== '')
    const stderr = result.stderr.trim() || (isSilent ? 'no answer in time' : '')
    return { ok: false, reason: etcdctlError({ code: Number(status), stdout: '', stderr }) }
  }
  const lastKey = Buffer.from(last, 'base64').toString('latin1')
  const memberId = BigInt(member).toString(16)
  return { ok: true, value: { sha256, keys: Number(keys), lastKey, memberId, revision } }
}

/** A watch that etcd cancels, as after a compaction, still gets a response. Only stderr has the reason. */
export const changeAnswer = (result: EtcdctlResult): Answer<KeyDigest> => {
  const answer = digestAnswer(result)
  if (!answer.ok || answer.value.keys > 0) return answer
  const [, reason = 'required revision has been compacted'] =
    /^watch was canceled \((.*)\)$/m.exec(result.stderr) ?? []
  return { ok: false, reason }
}
