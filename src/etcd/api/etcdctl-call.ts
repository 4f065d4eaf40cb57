/** The words that a user has typed for etcdctl. */
import { shell } from '../../advised-command.js'
import { Failure } from '../../failure.js'
import { splitOnce } from '../../text.js'

export interface EtcdctlCall {
  /** The user's `--endpoints`, with commas between them; undefined if there are none. */
  readonly endpoints: string | undefined
  /** All other words, in their order. */
  readonly words: readonly string[]
}

/**
 * Takes `--endpoints` out of the words, because etcdctl would add them to the default, not replace it.
 * Throws Failure if there are no words, or a login is among them.
 */
export const readEtcdctlCall = (
  typed: readonly string[],
  beforeDashes: readonly string[] = [],
): EtcdctlCall => {
  if (typed.length === 0)
    throw new Failure({
      what: 'etcdctl gets only the arguments after --, and there are none',
      next: `write it as: ${withDashes(beforeDashes) ?? 'etcd-deploy etcdctl [CLUSTER] -- member list'}`,
    })
  const [endpoints, words]: [string[], string[]] = [[], []]
  const rest = [...typed]
  // After its own `--`, etcdctl reads no flags.
  while (rest.length > 0 && rest[0] !== '--') {
    const word = rest.shift()!
    const [flag, value] = splitOnce(word, '=')
    if (flag === '--user' || flag === '--password') {
      throw new Failure({
        what: `etcdctl does not get ${flag}`,
        why: 'every user of the host could read a password among its arguments',
        next: 'put --etcd-user NAME --etcd-password @FILE before the --',
      })
    }
    if (flag !== '--endpoints') words.push(word)
    else endpoints.push(word === flag ? (rest.shift() ?? '') : value)
  }
  // An empty variable must not send a command to the default.
  if (endpoints.includes(''))
    throw new Failure({ what: '--endpoints has no value', next: 'give it a URL, or leave it out' })
  return { endpoints: endpoints.join(',') || undefined, words: [...words, ...rest] }
}

/** Other subcommands and flags may have a secret among their arguments, or be flags of this CLI. */
const SAFE_SUBCOMMAND = /^(?:get|watch|del|member|endpoint|alarm|lease|compaction|defrag)$/
const SAFE_FLAG = /^(?:-w|--(?:prefix|keys-only|print-value-only|cluster|limit|rev|write-out))(?:=|$)/

/** Returns the user's command with `--` before etcdctl's subcommand, if it is safe to print. */
const withDashes = (words: readonly string[]): string | undefined => {
  const at = words.slice(0, 2).findIndex((word) => SAFE_SUBCOMMAND.test(word))
  if (at < 0 || words.some((word) => word.startsWith('-') && !SAFE_FLAG.test(word))) return undefined
  return shell`etcd-deploy etcdctl ${[...words.slice(0, at), '--', ...words.slice(at)]}`
}
