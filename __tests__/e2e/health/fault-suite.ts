/**
 * Turns rows of fault-table.ts into tests: inject the fault, run every check, compare the checks with
 * independent clients, follow the advice, and check again.
 */
import { createSecureContext } from 'node:tls'
import { describe, expect, test } from 'vitest'
import { type ClusterUnderTest, compareWithClients } from '../../../campaign/client-experience.js'
import { RESTARTED_ENTRY } from '../../../src/cluster/roll/history.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { causesIn, diagnosisOf } from '../support/diagnosis.js'
import { e2eLab, LATEST, missingIn, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import type { Fault } from './fault-table.js'
import { type Check, type Checked, MODES, prepareChecks, type Mode, type Reported } from './modes.js'
import { followAdvice, printedCommand } from './printed-command.js'

type Inputs = Readonly<Record<string, string>>

export interface Target extends RunningCluster {
  readonly version: string
  readonly check: Check
  readonly leader: number
  /** The host on which a fault of one member is injected. */
  readonly follower: number
  readonly otherFollower: number
  readonly onFollower: (line: string) => Promise<string>
  readonly etcdctl: (args: string, host?: number) => Promise<string>
  /** Runs an operation, which must succeed. */
  readonly operate: (operation: string, more?: Inputs) => Promise<void>
}

export interface Injected {
  /** Exactly the hosts that the findings must mention; empty for none. Default: the follower. */
  readonly hosts?: readonly number[] | 'any'
  /** What the findings of `health` as root must contain, such as the advice that `fix` follows. */
  readonly says?: RegExp
  /** The hosts that the checks are given. Default: all. */
  readonly listed?: readonly number[]
  /** The steps of the repair other than the command that the CLI prints. */
  readonly fix?: () => Promise<unknown>
}

export type Injections<Id extends string> = Readonly<Record<Id, (target: Target) => Promise<Injected>>>

export const SETTLE = { timeout: 60_000, interval: 250 }

type Define = (title: string, body: (target: Target) => Promise<void>) => void

/** Defines tests for etcd 3.5 and 3.6. Those of one release share a cluster. */
export const onEachRelease = (
  defineTests: (define: Define) => void,
  deployInputs: Inputs = {},
  afterDeploy?: (cluster: RunningCluster) => Promise<void>,
): void => {
  describe.each([VERSION, LATEST[1]])('etcd %s', (version) => {
    let shared: { cluster: RunningCluster; check: Check } | undefined
    shareUntilFailure(async () => {
      if (missingIn(await e2eLab(), [version]).length > 0) return undefined
      const cluster = await runningCluster(3, version, deployInputs)
      await afterDeploy?.(cluster)
      shared = { cluster, check: await prepareChecks(cluster, version) }
      return cluster.leave
    })
    defineTests((title, body) =>
      test(title, async ({ skip }) => {
        const { cluster, check } = shared ?? skip(`the mirror does not have ${version}`)
        await body({ ...(await withRoles(cluster)), version, check })
        await resetCounters(cluster)
      }),
    )
  })
}

const withRoles = async (cluster: RunningCluster): Promise<Omit<Target, 'version' | 'check'>> => {
  const { lab, hosts } = cluster
  let leader = 0
  await expect.poll(async () => (leader = await cluster.leaderNow()), SETTLE).not.toBe(0)
  const [follower, otherFollower] = hosts.filter((host) => host !== leader) as [number, number]
  return {
    ...cluster,
    leader,
    follower,
    otherFollower,
    onFollower: (line) => lab.on(follower, `set -e; ${line}`),
    etcdctl: (args, host = leader) => lab.on(host, `${etcdctl(lab, host)} ${args}`),
    operate: async (operation, more) => passed(await cluster.go('', { operation, ...more })),
  }
}

/**
 * Restarts all members, so that neither the counters of etcd and systemd nor the journals show an earlier
 * fault. The audit entry marks this restart as planned.
 */
const resetCounters = async (cluster: RunningCluster): Promise<void> => {
  const { follower, otherFollower, leader } = await withRoles(cluster)
  // A leader would wait to transfer its leadership to a member that is stopping too.
  for (const host of [follower, otherFollower, leader]) await cluster.lab.on(host, 'systemctl stop etcd')
  await cluster.onAll(
    `journalctl --sync && journalctl --rotate && rm -f /var/log/journal/*/*@*.journal* && systemctl start etcd &&
    echo 'etcd: ${RESTARTED_ENTRY}' | systemd-cat -t etcd-deploy`,
  )
}

/** The journals keep these for an hour, so no fix ends them. */
const isAboutThePast = ({ kind, message }: Reported): boolean =>
  kind === 'recent-outage' || (kind === 'leader-changes' && / elections between /.test(message))

export const testFaults = <Id extends string>(
  faults: Readonly<Record<Id, Fault>>,
  injections: Injections<NoInfer<Id>>,
  deployInputs: Inputs = {},
  afterDeploy?: (cluster: RunningCluster) => Promise<void>,
): void =>
  onEachRelease(
    (define) => {
      for (const id of Object.keys(faults) as Id[])
        define(faults[id].title, async (target) =>
          verifyFault(faults[id], target, await injections[id](target)),
        )
    },
    deployInputs,
    afterDeploy,
  )

const verifyFault = async (fault: Fault, target: Target, injected: Injected): Promise<void> => {
  const { hosts = [target.follower], says, listed, fix } = injected
  const members = hosts === 'any' ? undefined : hosts.length > 0 ? hosts.map(target.name) : ['']
  const modes = MODES.filter((mode) => mode !== 'diagnose' || !fault.hasNoDiagnosis)
  const command = printedCommand(target)
  try {
    const checks = await Promise.all(
      modes.map((mode) => target.check(mode, listed && inputsListing(target, listed, mode))),
    )
    const wrong = checks.flatMap((checked) => mismatches(fault, members, checked))
    expect.soft(wrong, wrong.join('\n')).toEqual([])
    const { findings } = checks[modes.indexOf('root')]!
    if (says) expect.soft(findings.map(({ message }) => message).join('\n')).toMatch(says)
    // The clients may restart a member, which the CLI's check must not see.
    await command
    const { lost, violations } = await compareWithClients(
      asClientsSeeIt(target),
      checks.filter(({ mode }) => mode !== 'status' && mode !== 'diagnose'),
      fault.clientsLose,
    )
    expect.soft(violations, violations.join('\n')).toEqual([])
    expect.soft(lost, 'what the clients lose').toEqual(expect.arrayContaining([...(fault.clientsLose ?? [])]))
  } finally {
    await followAdvice(target, await command, fix)
  }
  const remaining = async () =>
    (await target.check('root', { 'health-timeout': '30s' })).findings.filter((one) => !isAboutThePast(one))
  await expect.poll(remaining, { ...SETTLE, message: 'findings after the fix' }).toEqual([])
}

const clientUrlOf = ({ addresses }: Target, host: number): string => `https://${addresses[host - 1]}:2379`

const inputsListing = (target: Target, hosts: readonly number[], mode: Mode): Inputs =>
  mode === 'endpoints'
    ? { endpoints: hosts.map((host) => clientUrlOf(target, host)).join('\n') }
    : { hosts: hosts.map((host) => target.addresses[host - 1]).join('\n') }

const asClientsSeeIt = (target: Target): ClusterUnderTest => {
  const secureContext = createSecureContext(target.client)
  const endpointOf = (host: number) => ({ url: clientUrlOf(target, host), secureContext })
  return {
    members: target.hosts.map(endpointOf),
    restartable: {
      member: endpointOf(target.follower),
      restart: () => target.onFollower('systemctl stop etcd; systemctl start --no-block etcd'),
    },
  }
}

/** Lists how a check differs from its row. Without `members`, a finding may name any member. */
const mismatches = (
  fault: Fault,
  members: readonly string[] | undefined,
  { mode, result, findings, unchecked }: Checked,
): readonly string[] => {
  const expected = fault[mode === 'status' || mode === 'diagnose' ? 'root' : mode]
  const { errors = [], warnings = [] } = expected
  const required = [
    ...errors.map((kind) => ({ kind, severity: 'error' })),
    ...warnings.map((kind) => ({ kind, severity: 'warning' })),
  ].flatMap((finding) => (members ?? [undefined]).map((member) => ({ ...finding, member })))
  const matches = (wanted: (typeof required)[number], found: Reported): boolean =>
    found.kind === wanted.kind &&
    found.severity === wanted.severity &&
    (wanted.member ?? found.member) === found.member
  const exitCode = errors.length > 0 && mode !== 'diagnose' ? 1 : 0
  return [
    ...required
      .filter((wanted) => !findings.some((found) => matches(wanted, found)))
      .map((wanted) => `misses ${Object.values(wanted).join(' ')}`),
    ...findings
      .filter((found) => !required.some((wanted) => matches(wanted, found)))
      // Many injections stop members, so this warning is a true side effect. last-hour.test.ts tests its limits.
      .filter(({ kind }) => kind !== 'recent-outage' && !fault.sideEffects?.includes(kind))
      .map((found) => `wrongly reports ${Object.values(found).join(' ')}`),
    ...(mode === 'diagnose' ? missingInDiagnosis(result, findings) : []),
    // A diagnosis lists what it has not checked only as text.
    ...((mode !== 'diagnose' && expected.unchecked) || [])
      .filter((kind) => !unchecked.includes(kind))
      .map((kind) => `does not list ${kind} as not checked`),
    ...(result.exitCode === exitCode ? [] : [`exits with ${result.exitCode}: ${result.outputs['failure']}`]),
  ].map((text) => `${mode} ${text}`)
}

/** The output `diagnosis` has its own released names for these kinds. */
const DIAGNOSIS_KINDS: Readonly<Record<string, string>> = {
  down: 'member-down',
  leader: 'no-leader',
  alarm: 'database-full',
}

const missingInDiagnosis = (result: Checked['result'], findings: readonly Reported[]): readonly string[] => {
  const causes = causesIn(diagnosisOf(result))
  // The diagnosis lists a member without a leader only once, as no-leader.
  const leaderless = findings
    .filter(({ kind }) => ['leader', 'no-leader'].includes(kind))
    .map(({ member }) => member)
  return findings
    .filter(({ kind, member }) => kind !== 'down' || !leaderless.includes(member))
    .filter(({ kind }) => !causes.includes(DIAGNOSIS_KINDS[kind] ?? kind))
    .map(({ kind }) => `leaves ${kind} out of the diagnosis`)
}
