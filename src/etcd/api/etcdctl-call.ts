/** Parses the arguments that a user passes to the `etcdctl` subcommand. */
import { shell } from '../../advised-command.js'
import { Failure } from '../../failure.js'
import { splitOnce } from '../../text.js'

export interface EtcdctlCall {
  /** The user's `--endpoints`, with commas between them; undefined if there are none. */
  readonly endpoints: string | undefined
  /** All other arguments, in their order. */
  readonly args: readonly string[]
}

/**
 * Takes `--endpoints` out of the arguments, because etcdctl would add them to the default, not replace it.
 * Throws Failure if there are no arguments, or they include a login.
 */
export const readEtcdctlCall = (
  typed: readonly string[],
  beforeDashes: readonly string[] = [],
): EtcdctlCall => {
  if (typed.length === 0)
    throw new Failure({
      what: 'etcdctl gets only the arguments after --, and there are none',
      next: `write it as: ${suggestCommandWithDashes(beforeDashes) ?? 'etcd-deploy etcdctl [CLUSTER] -- member list'}`,
    })
  const [endpoints, args]: [string[], string[]] = [[], []]
  const rest = [...typed]
  // After its own `--`, etcdctl reads no flags.
  while (rest.length > 0 && rest[0] !== '--') {
    const arg = rest.shift()!
    const [flag, value] = splitOnce(arg, '=')
    if (flag === '--user' || flag === '--password') {
      throw new Failure({
        what: `etcdctl does not get ${flag}`,
        why: 'every user of the host could read a password among its arguments',
        next: 'put --etcd-user NAME --etcd-password @FILE before the --',
      })
    }
    if (flag !== '--endpoints') args.push(arg)
    else endpoints.push(arg === flag ? (rest.shift() ?? '') : value)
  }
  // An empty variable must not send a command to the default.
  if (endpoints.includes(''))
    throw new Failure({ what: '--endpoints has no value', next: 'give it a URL, or leave it out' })
  return { endpoints: endpoints.join(',') || undefined, args: [...args, ...rest] }
}

/** Other subcommands and flags may have a secret among their arguments, or be flags of this CLI. */
const SAFE_SUBCOMMAND = /^(?:get|watch|del|member|endpoint|alarm|lease|compaction|defrag)$/
const SAFE_FLAG = /^(?:-w|--(?:prefix|keys-only|print-value-only|cluster|limit|rev|write-out))(?:=|$)/

/** Returns the user's command with `--` before etcdctl's subcommand, if it is safe to print. */
const suggestCommandWithDashes = (args: readonly string[]): string | undefined => {
  const at = args.slice(0, 2).findIndex((arg) => SAFE_SUBCOMMAND.test(arg))
  if (at < 0 || args.some((arg) => arg.startsWith('-') && !SAFE_FLAG.test(arg))) return undefined
  return shell`etcd-deploy etcdctl ${[...args.slice(0, at), '--', ...args.slice(at)]}`
}
