/** Runs a user's own etcdctl command against the cluster. */
import { shell } from '../advised-command.js'
import type { EtcdctlCall } from '../etcd/api/etcdctl-call.js'
import { Failure } from '../failure.js'
import { problemKindOfError } from '../health/rules/serving.js'
import { canQuery } from '../host/as-member.js'
import { attachEtcdctl, etcdctlOn, type Streams } from '../host/etcdctl.js'
import type { Site } from '../host/site.js'
import { queryEndpoint, type EndpointRoute, STATUS } from '../observe/query.js'
import { queryClusterId } from '../observe/cluster-id.js'
import { findMembers } from './locate/for-queries.js'
import { memberOn } from './locate/search.js'
import type { Run } from './run.js'
import { withRunnerTools } from './runner-tools.js'
import { withReachableHosts } from './sessions.js'

const STATUS_MS = 2000

/**
 * Runs etcdctl on the host of a member or, with `endpoints`, on this machine, and returns its exit status. If
 * the call's `--endpoints` is the URL of one member, it runs on that member's host. Throws Failure if etcdctl
 * cannot be started, or its connection is lost.
 */
export const runUsersEtcdctl = async (run: Run, call: EtcdctlCall, streams: Streams): Promise<number> => {
  const { endpoints } = run.desired
  if (endpoints.length > 0) {
    return withRunnerTools(run, async ({ etcdctl, attach }) => {
      const endpoint = call.endpoints ?? endpoints.join(',')
      await requireExpectedCluster(run, etcdctl, endpoint)
      return attach([`--endpoints=${endpoint}`, ...call.args])
    })
  }
  return withReachableHosts(run, async (sessions) => {
    const { desired, sites } = await findMembers(run, sessions)
    const candidates = sites
      .filter(canQuery)
      .map((site) => ({ site, endpoint: memberOn(desired, site).clientUrl }))
    const { site, endpoint } =
      candidates.find((one) => one.endpoint === call.endpoints) ?? (await firstServing(run, candidates))
    await requireExpectedCluster(run, etcdctlOn(site), call.endpoints ?? endpoint)
    run.ci.debug(`etcdctl runs on ${site.member}`)
    if (call.args.join(' ').includes('snapshot save '))
      run.ci.warning(
        `the snapshot is saved on ${site.member}, and stays there; backup --snapshot-download DIR brings one here`,
      )
    return attachEtcdctl(site, call.endpoints ?? endpoint, call.args, streams)
  })
}

interface Candidate {
  readonly site: Site
  readonly endpoint: string
}

/**
 * Returns the first member that votes and sees a leader, and warns of those it skips. If there is none,
 * returns the first that responds, or else the first candidate: etcdctl then reports the problem itself.
 */
const firstServing = async ({ ci }: Run, candidates: readonly Candidate[]): Promise<Candidate> => {
  if (candidates.length === 1) return candidates[0]!
  const statuses = candidates.map(({ site, endpoint }) =>
    queryEndpoint({ run: etcdctlOn(site), access: { endpoint, commandTimeoutMs: STATUS_MS } }, STATUS),
  )
  for (const [at, pending] of statuses.entries()) {
    const status = await pending
    // A member that denies its status to this user may still serve the command.
    const serves = status.ok
      ? status.value.leader !== '' && !status.value.isLearner
      : problemKindOfError(status.reason, 'down') === 'authentication'
    if (!serves) continue
    const skipped = candidates.slice(0, at).map(({ site }) => site.member)
    if (at > 0)
      ci.warning(`${skipped.join(', ')} cannot serve, so etcdctl runs on ${candidates[at]!.site.member}`)
    return candidates[at]!
  }
  const answering = (await Promise.all(statuses)).findIndex(({ ok }) => ok)
  const chosen = candidates[Math.max(0, answering)]!
  ci.warning(`no member sees a leader; etcdctl runs on ${chosen.site.member}`)
  return chosen
}

/** If `expect-cluster-id` is set, throws Failure unless an endpoint responds and all that do have that ID. */
const requireExpectedCluster = async (
  { desired }: Run,
  etcdctl: EndpointRoute['run'],
  endpoints: string,
): Promise<void> => {
  const expected = desired.health.expectClusterId
  if (expected === '') return
  const queryId = (endpoint: string) =>
    queryClusterId({ run: etcdctl, access: { endpoint, commandTimeoutMs: STATUS_MS } })
  const answers = await Promise.all(endpoints.split(',').map(queryId))
  const ids = answers.flatMap((answer) => (answer.ok ? answer.value.clusterId : []))
  const other = ids.find((id) => id !== expected)
  if (ids.length > 0 && other === undefined) return
  throw new Failure({
    what: other
      ? `this is cluster ${other}, and expect-cluster-id is ${expected}`
      : 'the ID of the cluster cannot be checked',
    state: 'the command was not run',
    next: other ? 'check the addresses, and expect-cluster-id' : `run ${shell`etcd-deploy status`}`,
    ...(other === undefined && { each: answers.flatMap((answer) => (answer.ok ? [] : answer.reason)) }),
  })
}
