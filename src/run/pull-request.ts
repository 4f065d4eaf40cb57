/**
 * Keeps a run for a pull request from sending passwords to a destination that only the pull request names.
 * Its author wrote the cluster file, and nobody has reviewed it yet. Private keys need no such check, because
 * they only sign.
 */
import { readFileSync } from 'node:fs'
import { EVERY_ADDRESS, isLoopbackAddress } from '../cluster/addresses.js'
import { stayingAndLeavingMembers } from '../cluster/desired.js'
import type { SshTarget } from '../cluster/member.js'
import type { RunSettings } from '../cluster/request.js'
import { errorClause, Failure, FIX_LISTED_PROBLEMS } from '../failure.js'
import { isForPullRequest } from '../inputs/chosen-cluster.js'
import { readOnDefaultBranch } from '../inputs/default-branch.js'
import { readPorts } from '../inputs/etcd.js'
import { createForm } from '../inputs/form.js'
import { readMembers, resolveTarget } from '../inputs/members.js'
import { containsMirrorLogin } from '../inputs/mirror.js'
import { parseSshTarget } from '../inputs/parse-host.js'
import { parseEndpoint, parseHttpUrl } from '../inputs/parse.js'
import type { ReadInput, Source } from '../inputs/source.js'
import { cleanKnownHosts, readSshDefaults } from '../inputs/ssh.js'
import type { InputName } from '../inputs/table.js'
import {
  checkHostKey,
  formatTarget,
  type KnownHost,
  knownKeyTypes,
  parseKnownHosts,
} from '../ssh/known-hosts.js'
import { jsonFields } from '../text.js'

/** These reach a host, and from there the addresses of its member, or else they reach `endpoints`. */
const ETCD_PASSWORDS: readonly InputName[] = ['etcd-password', 'user-passwords']
/** `snapshot-identity` stays on the runner, but the snapshot that it decrypts does not. */
const PASSWORDS: readonly InputName[] = ['sudo-password', ...ETCD_PASSWORDS, 'snapshot-identity']

const UNSENT = { state: 'no host was contacted' }

interface Objection {
  readonly what: string
  readonly next: string
}

/** Throws Failure unless the default branch has every destination of the run's passwords. */
export const requireReviewedDestinations = (
  desired: RunSettings,
  source: Source,
  env: NodeJS.ProcessEnv,
): void => {
  const { clustersFile, cluster, read } = source
  if (!isForPullRequest(env) || clustersFile === undefined || cluster === undefined) return
  const passwords = PASSWORDS.filter((name) => read(name) !== '')
  // A mirror's login is part of its URL, so only a URL from one of the cluster's files can be redirected.
  const hasMirrorLogin =
    'download-base-url' in source.clusterFileLines &&
    containsMirrorLogin('download-base-url', read('download-base-url'))
  if (passwords.length === 0 && !hasMirrorLogin) return
  const { branch, isMerged } = describePullRequest(env)
  if (isMerged) return
  const secrets = [...passwords, ...(hasMirrorLogin ? ["the mirror's login"] : [])].join(', ')
  const what = `a pull request may send ${secrets} only to destinations that are on the default branch`
  let reviewed: ReadInput
  try {
    reviewed = readOnDefaultBranch(source, clustersFile.path, cluster.name, branch)
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    throw new Failure({ what, why: errorClause(error), ...UNSENT, next: error.facts.next, cause: error })
  }
  const known = destinationsIn(reviewed)
  const objections = [
    ...(passwords.length > 0 ? sshObjections(desired, known) : []),
    ...(passwords.some((name) => ETCD_PASSWORDS.includes(name))
      ? [...addressObjections(desired, known), ...clientObjections(desired, read, reviewed)]
      : []),
    ...(hasMirrorLogin ? mirrorObjections(read, reviewed) : []),
  ]
  if (objections.length === 0) return
  const problems = new Map(objections.map((one) => [`${one.what} (${one.next})`, one]))
  throw new Failure({ what, ...UNSENT, next: FIX_LISTED_PROBLEMS, each: [...problems.keys()], problems })
}

/** On Gitea, the deploy after a merge is an event of the pull request too. */
const describePullRequest = (env: NodeJS.ProcessEnv) => {
  const path = env['GITHUB_EVENT_PATH']
  const event = (path ? jsonFields(readFileSync(path, 'utf8')) : {}) as {
    repository?: { default_branch?: string }
    pull_request?: { merged?: boolean; base?: { ref?: string } }
  }
  // The variables are those of GitLab, Woodpecker and Drone.
  const branch =
    event.repository?.default_branch ??
    (env['CI_DEFAULT_BRANCH'] || env['CI_REPO_DEFAULT_BRANCH'] || env['DRONE_REPO_BRANCH'] || 'HEAD')
  return { branch, isMerged: event.pull_request?.merged === true && event.pull_request.base?.ref === branch }
}

/** An invalid input names no destination. */
const destinationsIn = (read: ReadInput) => {
  const form = createForm(read)
  const defaults = readSshDefaults(form)
  const hosts = readMembers(form, { operation: 'deploy', mode: 'plan' }, defaults, readPorts(form))
  return {
    user: defaults.user,
    members: hosts ? stayingAndLeavingMembers(hosts) : [],
    jumps: (form.parseList('ssh-jump', parseSshTarget) ?? []).flatMap(
      (jump) => resolveTarget(jump, defaults) ?? [],
    ),
    hostKeys: parseKnownHosts(cleanKnownHosts(read('ssh-known-hosts'))).entries,
    acceptsNewKeys: read('ssh-host-key-checking').toLowerCase() === 'accept-new',
    endpoints: form.parseList('endpoints', parseEndpoint) ?? [],
  }
}

type Destinations = ReturnType<typeof destinationsIn>

const MERGE_WITHOUT_PLAN = 'plan the change at a terminal, and merge it without this plan'

const sshObjections = (desired: RunSettings, known: Destinations): readonly Objection[] => {
  const logins = stayingAndLeavingMembers(desired).map(({ ssh }) => ssh)
  if (logins.length === 0) return []
  // The owner of an ordinary account could replace sudo there, and read the password.
  const users = [known.user, ...known.members.map(({ ssh }) => ssh.user)]
  return [
    ...[...desired.ssh.jumps, ...logins].flatMap((target) => hostKeyObjection(desired, known, target) ?? []),
    ...logins
      .filter(({ user }) => !users.includes(user))
      .map(({ user }) => ({
        what: `the SSH user ${user} is new`,
        next: 'first merge a pull request that sets ssh-user to it, and keeps the present login of each host with ssh=USER@HOST',
      })),
  ]
}

const hostKeyObjection = (
  { ssh }: RunSettings,
  known: Destinations,
  target: SshTarget,
): Objection | undefined => {
  const { host, port } = target
  const { entries } = parseKnownHosts(ssh.knownHosts)
  const accepted = entries.filter(({ blob }) => checkHostKey(entries, host, port, blob).kind === 'known')
  const isReviewed =
    ssh.hostKeyChecking === 'accept-new' && isUnlisted(entries, target)
      ? isAcceptedWithoutKey(ssh.jumps, known, target)
      : accepted.every(({ blob }) => checkHostKey(known.hostKeys, host, port, blob).kind === 'known')
  if (isReviewed) return undefined
  const isListed = knownKeyTypes(known.hostKeys, host, port).length > 0
  return isListed
    ? {
        what: `the host keys of ${host} have changed, or are no longer checked`,
        next: `if the host was reinstalled, verify its new keys; then ${MERGE_WITHOUT_PLAN}`,
      }
    : {
        what: `the host key of ${host} is new`,
        next: 'first merge a pull request that only adds the key to ssh-known-hosts, then update this one',
      }
}

/** Checks whether `accept-new` would take any key, as it does for a host listed only for port 22. */
const isUnlisted = (entries: readonly KnownHost[], { host, port }: SshTarget): boolean =>
  checkHostKey(entries, host, port, Buffer.alloc(0)).kind === 'unknown'

/** Checks whether the default branch itself would accept any key from this host, over the same route. */
const isAcceptedWithoutKey = (jumps: readonly SshTarget[], known: Destinations, target: SshTarget): boolean =>
  known.acceptsNewKeys &&
  isUnlisted(known.hostKeys, target) &&
  jumps.map(formatTarget).join() === known.jumps.map(formatTarget).join() &&
  [...known.jumps, ...known.members.map(({ ssh }) => ssh)].map(formatTarget).includes(formatTarget(target))

/** With `ssh=` or `listen=`, etcdctl on a known host would log in to etcd at another address. */
const addressObjections = (desired: RunSettings, known: Destinations): readonly Objection[] => {
  const addresses = known.members.flatMap(({ address, listen = [], ssh }) => [address, ssh.host, ...listen])
  const isKnown = (address: string): boolean =>
    [...addresses, EVERY_ADDRESS].includes(address) ||
    isLoopbackAddress(address) ||
    knownKeyTypes(known.hostKeys, address, 22).length > 0
  return [
    ...stayingAndLeavingMembers(desired).flatMap(({ address, listen = [], ssh }) =>
      [address, ...listen]
        .filter((one) => one !== ssh.host && !isKnown(one))
        .map((one) => ({
          what: `the address ${one} is new`,
          next: "first merge a pull request that only adds its host's key to ssh-known-hosts under that address, then update this one",
        })),
    ),
    ...desired.endpoints
      .filter((url) => !known.endpoints.includes(url))
      .map((url) => ({ what: `the endpoint ${url} is new`, next: MERGE_WITHOUT_PLAN })),
  ]
}

/**
 * Objects to a change in what a client on the runner trusts or executes. A plan over SSH has no such client:
 * etcdctl runs on a host, with that host's CA file. A pull request can therefore still rotate the CA.
 */
const clientObjections = (
  { endpoints, mode }: RunSettings,
  read: ReadInput,
  reviewed: ReadInput,
): readonly Objection[] => {
  const inputs: readonly InputName[] =
    endpoints.length > 0 || mode !== 'plan'
      ? ['ca-cert', 'download-base-url', 'archive', 'archive-sha256']
      : []
  return inputs
    .filter((name) => read(name).replaceAll('\r', '') !== reviewed(name).replaceAll('\r', ''))
    .map((name) => ({ what: `${name} has changed`, next: MERGE_WITHOUT_PLAN }))
}

const mirrorObjections = (read: ReadInput, reviewed: ReadInput): readonly Objection[] => {
  const [proposed, known] = [read, reviewed].map((one) => parseHttpUrl(one('download-base-url'))?.origin)
  return proposed === known
    ? []
    : [{ what: 'the mirror is new', next: 'pass download-base-url as an input, and not in a file' }]
}
