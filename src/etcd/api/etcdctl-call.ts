/** The words that a user has typed for etcdctl. */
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
export const readEtcdctlCall = (typed: readonly string[]): EtcdctlCall => {
  if (typed.length === 0)
    throw new Failure({
      what: 'etcdctl gets only the arguments after --, and there are none',
      next: 'write it as: etcd-deploy etcdctl [CLUSTER] -- member list',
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
