/**
 * Checks that the SSH key which `init` generated for the workflows can log in to a cluster's new hosts. A run
 * at a terminal also has the user's own keys, so it would otherwise succeed and lock the workflows out.
 */
import { dirname, join, resolve } from 'node:path'
import { stayingAndLeavingMembers } from '../cluster/desired.js'
import type { Member, SshTarget } from '../cluster/member.js'
import type { Observed } from '../cluster/observed.js'
import { errorClause, Failure, FIX_LISTED_PROBLEMS, NOTHING_CHANGED } from '../failure.js'
import { isPlainFile } from '../init/files.js'
import { KEY_FILE_NAMES, type KeyRecord } from '../init/key-records.js'
import { sshCopyId } from '../init/ssh-copy-id.js'
import { referencedFiles } from '../inputs/chosen-cluster.js'
import type { Source } from '../inputs/source.js'
import { defaultOf, type GivenFlags } from '../inputs/table.js'
import { expandTilde } from '../inputs/tilde.js'
import { allStages, bringsMembersBack, type ReadyPlan } from '../plan/plan.js'
import { membersIn } from '../plan/stage.js'
import type { Run, TerminalHooks } from '../run/run.js'
import { sshOptions } from '../run/sessions.js'
import type { LoginKeys } from '../ssh/keyring.js'
import { formatTarget } from '../ssh/known-hosts.js'
import { openSession } from '../ssh/session.js'
import { untilAborted } from '../time/abort.js'
import { makeIdentityFinder } from './identities.js'
import { findKeyRecords } from './saved-keys.js'

export interface Invocation {
  readonly source: Source
  readonly flags: GivenFlags['flags']
}

/** Returns the check, and by member the warnings for hosts that it has let pass without the key. */
export const workflowKeyCheck = (invocation: Invocation) => {
  const warnings = new Map<string, string>()
  // Each host is tried only once, because fail2ban counts failed logins.
  const results = new Map<string, Promise<string | undefined>>()
  const checkNewHosts: TerminalHooks['checkNewHosts'] = async (run, plan, observed) => {
    const { added, present } = splitHosts(run, plan, observed, invocation.source)
    const key = added.length > 0 ? await findWorkflowKey(run) : undefined
    if (key === undefined) return
    const loginProblem = (member: Member): Promise<string | undefined> => {
      if (!results.has(member.name))
        results.set(member.name, tryLogin(run, member.name, workflowLogin(member, invocation), key.keys))
      return untilAborted(results.get(member.name)!, run.signal)
    }
    const problems = await Promise.all(added.map(loginProblem))
    const lockedOut = added.flatMap((member, index) => {
      const why = problems[index]
      const command = authorizeCommand(run, workflowLogin(member, invocation), key.record, invocation)
      return why === undefined ? [] : { where: member.name, why, command }
    })
    if (lockedOut.length === 0) return
    if (present.length > 0 && !(await worksOnAny(present, loginProblem))) return
    if (present.length > 0 && !mustGoOn(run, plan, observed)) throw lockedOutFailure(lockedOut)
    const condition = present.length > 0 ? '' : 'if you have set them up, '
    for (const { where, command } of lockedOut)
      warnings.set(
        where,
        // eslint-disable-next-line no-restricted-syntax -- the message is about the user's workflows
        `${where}: the workflows' SSH key cannot log in there; ${condition}authorize it with ${command}`,
      )
  }
  return { checkNewHosts, warnings }
}

/** Returns the members whose hosts the plan adds, and those whose hosts the workflows have used so far. */
const splitHosts = ({ desired }: Run, plan: ReadyPlan, { hosts }: Observed, { cluster }: Source) => {
  const isKnown = ({ name }: Member): boolean =>
    hosts.some(({ member, hasMemberData, destroyed }) => member === name && (hasMemberData || destroyed))
  // The key is authorized after the first deploy, so only a cluster that is created again is checked.
  const startsAgain = cluster?.values.get('cluster-state')?.text === 'existing'
  const stages = allStages(plan)
  const isRebuilt = desired.operation === 'restore' || (startsAgain && membersIn(stages, 'guard').length > 0)
  const joining = membersIn(stages, 'join')
  const added = desired.members.filter(
    (member) => joining.includes(member.name) || (isRebuilt && !isKnown(member)),
  )
  const present = stayingAndLeavingMembers(desired).filter(
    (member) => isKnown(member) && !added.includes(member),
  )
  return { added, present }
}

/** A recovery must not wait for the workflows, and a run that has begun must not stop halfway. */
const mustGoOn = ({ desired, progress }: Run, plan: ReadyPlan, { cluster }: Observed): boolean =>
  desired.operation === 'restore' ||
  desired.forceNewCluster !== undefined ||
  cluster === undefined ||
  bringsMembersBack(plan) ||
  progress.changed

const worksOnAny = async (
  members: readonly Member[],
  loginProblem: (member: Member) => Promise<string | undefined>,
): Promise<boolean> => {
  for (const member of members) if ((await loginProblem(member)) === undefined) return true
  return false
}

const keyPathOf = ({ folder }: KeyRecord): string => join(folder, KEY_FILE_NAMES['ssh-private-key'])

/** Undefined if this machine has no such key, or could use it only after asking for its passphrase. */
const findWorkflowKey = async ({ desired, environment, maskSecret }: Run) => {
  const { env } = process
  const addresses = stayingAndLeavingMembers(desired).map(({ address }) => address)
  const { records } = findKeyRecords(addresses, desired.certificates.caPem, env)
  const record = records.find((one) => isPlainFile(keyPathOf(one)))
  if (record === undefined) return undefined
  const { keysToOffer } = await makeIdentityFinder({ env, prompt: undefined, passphrase: '', maskSecret })({
    configuredFiles: [keyPathOf(record)],
    defaultFiles: [],
    agentSocket: environment.agentSocket,
    identitiesOnly: true,
    certificate: '',
    certificateFiles: [],
  })
  // There is no `preferredKey`, because a second connection would offer it again after it has failed.
  const { identities } = keysToOffer()
  const keys: LoginKeys = { identities, keySummary: `the server rejected ${keyPathOf(record)}` }
  return keys.identities.length > 0 ? { record, keys } : undefined
}

/** The workflows log in as the user in the cluster file, even if this run has its own `ssh-user`. */
const workflowLogin = ({ ssh }: Member, { source }: Invocation): SshTarget =>
  source.cluster && source.setByInvocation.includes('ssh-user') && ssh.user === source.read('ssh-user')
    ? { ...ssh, user: source.cluster.values.get('ssh-user')?.text || defaultOf('ssh-user') }
    : ssh

/** Returns why the login fails, or undefined if it works. Jump hosts still get the run's own keys. */
const tryLogin = async (run: Run, member: string, target: SshTarget, keys: LoginKeys) => {
  const options = sshOptions(run)
  const keyring = (hop: SshTarget) =>
    formatTarget(hop) === formatTarget(target) ? keys : options.auth.keyring?.(hop)
  try {
    const session = await openSession({ ...options, auth: { ...options.auth, keyring }, member, target })
    await session.close()
    return undefined
  } catch (error) {
    return errorClause(error)
  }
}

/** Returns an `ssh-copy-id` with the route, the host keys and the personal key that this run uses. */
const authorizeCommand = (
  { desired, inputs: { commands } }: Run,
  target: SshTarget,
  record: KeyRecord,
  { source: { clustersFile, cluster }, flags }: Invocation,
): string => {
  const pathsIn = (text = '', directory = '.'): readonly string[] =>
    referencedFiles(text).map((path) => resolve(directory, expandTilde(path.trim(), process.env)))
  const flagPaths = (name: string) => pathsIn(flags.get(name)?.join('\n'))
  const [knownHosts] = [
    ...flagPaths('ssh-known-hosts'),
    ...pathsIn(cluster?.values.get('ssh-known-hosts')?.text, dirname(clustersFile?.path ?? '.')),
  ].filter(isPlainFile)
  const [ownKey] = [...flagPaths('ssh-private-key'), record.files['ssh-private-key'] ?? ''].filter(
    isPlainFile,
  )
  return sshCopyId({
    target,
    publicKey: `${keyPathOf(record)}.pub`,
    knownHosts,
    identityFiles: ownKey ? [ownKey] : [],
    jumps: desired.ssh.jumps.map(formatTarget),
    proxyCommand: commands.sshProxy,
  })
}

const lockedOutFailure = (hosts: readonly Record<'where' | 'why' | 'command', string>[]): Failure => {
  const problems = hosts.map(({ where, why, command }) => {
    const next = `authorize the key with ${command}`
    return [`${where}: ${why} (${next})`, { where, what: why, next }] as const
  })
  return new Failure({
    // eslint-disable-next-line no-restricted-syntax -- the message is about the user's workflows
    what: "the workflows' SSH key cannot log in to every new host, so they would fail after this deploy",
    ...NOTHING_CHANGED,
    next: FIX_LISTED_PROBLEMS,
    each: problems.map(([text]) => text),
    problems: new Map(problems),
  })
}
