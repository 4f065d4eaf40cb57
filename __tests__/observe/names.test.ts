import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Member } from '../../src/cluster/member.js'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import type { ClusterObserved } from '../../src/cluster/observed.js'
import { observeUnresolvedNames } from '../../src/observe/names.js'
import { unresolvedNameFindings } from '../../src/plan/checks/names.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { privateDirectory } from '../host/private-directory.js'
import { siteOf } from '../host/site.js'
import * as w from '../plan/fixtures.js'

const [first, second] = [w.members[0]!, w.members[1]!]
const named = {
  ...second,
  address: 'db.test',
  clientUrl: 'https://db.test:2379',
  peerUrl: 'https://db.test:2380',
}

interface Scenario extends Partial<Pick<Desired, 'operation'>> {
  readonly cluster?: ClusterObserved
  /** The exit status of getent, which is a stub so that no name server is asked. */
  readonly status?: number
}

/** Observes a running member and `member`, and returns the findings and the number of lookups. */
const check = async (
  member: Member,
  host: HostObserved,
  { cluster, status = 2, ...inputs }: Scenario = {},
) => {
  const dir = privateDirectory('names-')
  onTestFinished(() => rmSync(dir, { recursive: true }))
  const log = join(dir, 'log')
  writeFileSync(join(dir, 'getent'), `#!/bin/sh\necho >>'${log}'\nexit ${status}\n`, { mode: 0o755 })
  const session = localSession(SHELLS[0]!.argv, { PATH: `${dir}:${process.env['PATH']}` })
  const hosts = [
    { member: first, host: w.runningHost(first) },
    { member, host },
  ].map((seen) => ({ ...seen, site: siteOf({ ...session, member: seen.member.name }) }))
  const desired = { ...w.desired, ...inputs, members: [first, member] }
  const unresolvedNames = await observeUnresolvedNames(desired, hosts, cluster)
  return {
    problems: unresolvedNameFindings(desired, { ...w.observedState([]), unresolvedNames }).map(
      ({ problem }) => problem,
    ),
    lookups: existsSync(log) ? readFileSync(log).length : 0,
  }
}

const PROBLEM = 'would advertise the name db.test, which does not resolve on'

it.each<[string, Member, HostObserved, Scenario]>([
  ['a new member', named, w.bareHost(named), {}],
  ['a member that moves while the cluster is down', named, w.runningHost(second), {}],
  ['a new peer URL', { ...second, peerUrl: named.peerUrl }, w.runningHost(second), { cluster: w.cluster }],
])('the DNS check resolves the advertised name on every host for %s', async (_, member, host, scenario) =>
  expect(await check(member, host, scenario)).toEqual({
    problems: [`${PROBLEM} ${first.name}, ${second.name}`],
    lookups: 2,
  }),
)

it("the DNS check resolves a client name only on the member's own host, and reports a timeout", async () =>
  expect(await check({ ...named, peerUrl: second.peerUrl }, w.bareHost(named), { status: 124 })).toEqual({
    problems: [`${PROBLEM} ${second.name} (the lookup timed out)`],
    lookups: 1,
  }))

it.each([0, 127])('the DNS check reports no unresolved name if getent exits with %i', async (status) =>
  expect(await check(named, w.bareHost(named), { status })).toEqual({ problems: [], lookups: 2 }),
)

it.each<[string, Member, HostObserved, Scenario]>([
  ['IP addresses', second, w.bareHost(second), {}],
  ['a member that keeps its name', named, w.runningHost(named), {}],
  ['a backup', named, w.bareHost(named), { operation: 'backup' }],
])('the DNS check makes no lookup for %s', async (_, member, host, scenario) =>
  expect(await check(member, host, scenario)).toEqual({ problems: [], lookups: 0 }),
)
