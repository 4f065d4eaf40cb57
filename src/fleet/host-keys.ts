/** Checks that known_hosts has the hosts of many clusters, in time that is linear in both. */
import type { SshTarget } from '../cluster/member.js'
import { memoize } from '../cluster/memoize.js'
import { createForm, type Form, rejectMisplacedSecrets } from '../inputs/form.js'
import { checkKnownHosts, cleanKnownHosts, rejectUnknownHosts } from '../inputs/ssh.js'
import { type KnownHost, knownHostsName, parseKnownHosts } from '../ssh/known-hosts.js'

/** Records the problems and warnings of known_hosts for these logins in `form`. */
export type HostKeyChecker = (form: Form, logins: readonly SshTarget[]) => void

const NOT_CHECKED =
  'some hosts were not looked up in ssh-known-hosts, because it has too many hashed lines or patterns to search; ' +
  'each run still checks its own hosts. To check them here, use plain names, or a file for each cluster'

/** Parses known_hosts once, and returns a checker for any number of clusters. */
export const hostKeyChecker = (given: string): HostKeyChecker => {
  const text = cleanKnownHosts(given)
  const textForm = createForm((name) => (name === 'ssh-known-hosts' ? given : ''))
  rejectMisplacedSecrets(textForm)
  checkKnownHosts(textForm, text, { targets: [], strict: false })
  if (textForm.problems.length > 0)
    return (form) => textForm.problems.forEach((problem) => form.reject('ssh-known-hosts', problem))
  const { entries, authorities } = parseKnownHosts(text)
  const hasKey = nameFinder(entries.filter(({ revoked }) => !revoked))
  const hasRevokedKey = nameFinder(entries.filter(({ revoked }) => revoked))
  // As in `knownKeyTypes`, a line without a port applies only if no line has the port.
  const isKnown = ({ host, port }: SshTarget): boolean | undefined => {
    const name = knownHostsName(host, port)
    return hasKey(port === 22 || hasRevokedKey(name) ? name : `${name} ${knownHostsName(host, 22)}`)
  }
  return (form, logins) => {
    const unknown = logins.filter((login) => isKnown(login) === false)
    rejectUnknownHosts(form, unknown, authorities)
    if (logins.some((login) => isKnown(login) === undefined)) form.warn(NOT_CHECKED)
  }
}

/** The lines that all searches may try, which takes about a second, and those that each search adds. */
const BUDGET = { initial: 200_000, perSearch: 100 }

/**
 * Returns a function that checks whether a line has one of some space-separated names. Each hashed line has
 * its own salt, so no index is possible. Hosts are usually added in the order of their clusters, so a search
 * moves outward from the previous match. It returns undefined if it exceeds the budget.
 */
const nameFinder = (entries: readonly KnownHost[]): ((names: string) => boolean | undefined) => {
  const plain = new Set(entries.flatMap(({ plainNames = [] }) => plainNames))
  const others = entries.filter(({ plainNames }) => plainNames === undefined)
  let [budget, previous] = [BUDGET.initial, 0]
  return memoize((joined: string) => {
    const names = joined.split(' ')
    if (names.some((name) => plain.has(name))) return true
    budget += BUDGET.perSearch
    for (let step = 0; step < others.length; step++) {
      if (budget === 0) return undefined
      budget--
      const offset = step % 2 === 0 ? -step / 2 : (step + 1) / 2
      const at = (previous + offset + others.length) % others.length
      if (!names.some(others[at]!.matches)) continue
      previous = at
      return true
    }
    return false
  })
}
