/** Checks that a client certificate's common name grants no unintended access, such as a member's. */
import type { Desired } from '../../cluster/desired.js'
import { commonNameOf } from '../../etcd/common-name.js'
import { gatewayIsOff } from '../../etcd/flags/flags.js'
import {
  ALLOWED_CN,
  clientsNamed,
  IMPERSONATES_MEMBER,
  admitsNameExplicitly,
} from '../../etcd/settings/peer-names.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { Failure } from '../../failure.js'
import { readRunningFacts } from '../../host/network.js'
import type { Site } from '../../host/site.js'
import { when } from '../../plan/findings.js'

type Clients = NonNullable<Desired['certificates']['clients']>

/** Returns the clients with the member's common name. `isLimited`: its peer port allows only that name. */
const clientsNamedLikeMember = async (site: Site, clients: Clients) => {
  const foundPem = site.discovery?.pems.certificate
  if (foundPem !== undefined && clientsNamed(clients, [commonNameOf(foundPem)]).length === 0) return []
  const facts = await readRunningFacts(site)
  const config = site.discovery?.config
  const allowed = runningSettings({ ...facts, ...(config && { config }) })?.value(ALLOWED_CN) ?? ''
  return clientsNamed(clients, [commonNameOf(foundPem ?? facts.pems.certificate)]).map(({ name }) => ({
    name,
    isLimited: admitsNameExplicitly(allowed, name),
  }))
}

/**
 * Returns warnings for `client-certificates` that have the members' common name, or none. Throws Failure if a
 * client would get the name that a peer port allows.
 */
export const checkClientNames = async (
  desired: Pick<Desired, 'certificates' | 'etcd' | 'etcdUser'>,
  sites: readonly Site[],
): Promise<readonly string[]> => {
  const { clients = [] } = desired.certificates
  const namedLikeMembers = (
    await Promise.all(sites.map((site) => clientsNamedLikeMember(site, clients)))
  ).flat()
  const refused = namedLikeMembers.find(({ isLimited }) => isLimited)
  if (refused) {
    throw new Failure({
      what: 'cannot issue a client certificate',
      why: `${refused.name} ${IMPERSONATES_MEMBER}`,
      state: 'nothing was written',
      next: 'give the client another name in client-certificates',
      kinds: ['client-named-like-members'],
    })
  }
  const nameless = clients.filter(({ usesPassword }) => usesPassword).map(({ name }) => name)
  return [
    ...[...new Set(namedLikeMembers.map(({ name }) => name))].map(
      (name) =>
        `${name} is the common name of the members' certificates, so etcd cannot tell that client from a member; give it another name in client-certificates`,
    ),
    // Without `etcd-user`, enabling authentication later makes the members' name a user.
    ...when(
      nameless.length > 0 && desired.etcdUser === undefined && !gatewayIsOff(desired),
      `a certificate without a name (CN), like that of ${nameless.join(', ')}, can act under the members' name at etcd's JSON gateway without any password; with authentication on, give this action etcd-user and etcd-password, so that this name need not be a user (docs/authentication.md)`,
    ),
  ]
}
