import { MAX_V2_NAMES, type V2Tally } from '../cluster/keys/v2-keys.js'
import type { Answer } from '../cluster/status/answers.js'
import { visibleLine } from '../text.js'
import { clientFiles, toolCommand } from './as-member.js'
import { nonEmptyLines } from './etcdctl.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** etcd sends the whole store in one answer. */
const LIST_SECONDS = 20

/**
 * Returns the number of a member's v2 keys and the first top-level names, or why they could not be read. The
 * read needs no quorum and adds nothing to the raft log, where a v2 request would keep etcd 3.6 from
 * starting. Throws only if the session is lost.
 */
export const listV2Keys = async (site: Site, endpoint: string): Promise<Answer<V2Tally>> => {
  const { ca, certificate, key } = clientFiles(site)
  const tls = [`--ca-file=${ca}`, `--cert-file=${certificate}`, `--key-file=${key}`]
  const argv = [
    'etcdctl',
    `--endpoints=${endpoint}`,
    ...(endpoint.startsWith('https:') ? tls : []),
    '--no-sync',
    `--timeout=${LIST_SECONDS}s`,
    `--total-timeout=${LIST_SECONDS}s`,
    'ls',
    '--recursive',
    '--sort',
    '-p',
    '/',
  ]
  const { code, stdout, stderr } = await site.run({
    label: 'count the keys of the v2 API',
    script: sh['v2-keys'],
    args: [String(LIST_SECONDS + 5), String(MAX_V2_NAMES), ...toolCommand(site, argv)],
    timeoutMs: (LIST_SECONDS + 10) * 1000,
  })
  const lines = nonEmptyLines(stdout)
  const [word, topLevelCount, keys] = lines.at(-1)?.split(' ') ?? []
  if (code !== 0 || word !== 'total') {
    const [message = `etcdctl ended with exit status ${code}`] = nonEmptyLines(stderr)
    return { ok: false, reason: visibleLine(message.replace('Error:', '').trim()) }
  }
  const names = lines.slice(0, -1).map((line) => visibleLine(line.slice('name '.length), 100))
  return { ok: true, value: { keys: Number(keys), names, moreNames: Number(topLevelCount) - names.length } }
}
