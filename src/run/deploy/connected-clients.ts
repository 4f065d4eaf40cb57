import { allAddressesOf } from '../../cluster/addresses.js'
import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import { type Member, portOf } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { errorClause } from '../../failure.js'
import { type ConnectedClients, readConnectedClients } from '../../host/network.js'
import type { Site } from '../../host/site.js'
import { memberSites } from '../../observe/gateway.js'
import { allStages, type ReadyPlan, stepsIn } from '../../plan/plan.js'
import { pendingTlsSteps } from '../../plan/tls/steps.js'
import type { Run } from '../run.js'

/** If the plan may lock clients out, returns a clause on what a list of connected clients cannot show. */
export const clientLockoutCaveat = (
  { desired }: Run,
  observed: Observed,
  plan: ReadyPlan,
): string | undefined => {
  if (stepsIn(plan).some(({ caStep }) => caStep !== undefined))
    return 'etcd does not report which CA they use'
  if (pendingTlsSteps(desired, observed).includes('close'))
    return 'nothing shows which of them use plain HTTP, and those that connect only now and then are missing'
  const enablesAuthentication = allStages(plan).some(
    (stage) => stage.kind === 'authentication' && stage.items.some(({ isOn }) => isOn),
  )
  return enablesAuthentication && observed.cluster ? 'etcd does not report whether they log in' : undefined
}

/**
 * Logs the clients that are connected now, to help find all of them before a change that may lock some out.
 * Never rejects.
 */
export const logConnectedClients = async (
  run: Run,
  sites: readonly Site[],
  caveat: string,
): Promise<void> => {
  const { desired } = run
  const { members } = desired
  const replies = await Promise.all(
    memberSites({ members: stayingAndLeavingMembers(desired) }, sites).map(({ member, site }) =>
      readConnectedClients(site, portOf(member.clientUrl)).then(
        (found) => ({ member: site.member, found, why: 'ss is not installed' }),
        (error: unknown) => ({ member: site.member, found: undefined, why: errorClause(error) }),
      ),
    ),
  )
  run.ci.info(`Clients connected now (${caveat}):`)
  for (const { member, found, why } of replies) {
    run.ci.info(`  ${member}: ${found === undefined ? `not known: ${why}` : describeClients(found, members)}`)
  }
}

/** Lists a member's clients other than members: remote ones by address, local ones by program name. */
const describeClients = ({ addresses, programs }: ConnectedClients, members: readonly Member[]): string => {
  const memberAddresses = [...members.flatMap(allAddressesOf), '127.0.0.1', '::1']
  const others = addresses.filter((address) => !memberAddresses.includes(address))
  const localClients = programs.filter((name) => name !== 'etcd').map((name) => `${name} on its host`)
  return [...others, ...localClients].join(', ') || 'only members'
}
