/**
 * Reads whether etcd's authentication is enabled and which users exist, to check that a new client
 * certificate cannot bypass it. A deploy checks this in its plan, but `health` has no plan.
 */
import { hasClientsWithoutCn } from '../../cluster/auth/users.js'
import type { RunSettings } from '../../cluster/request.js'
import { etcdctlCall } from '../../etcd/api/etcdctl.js'
import { commonNameOf } from '../../etcd/common-name.js'
import { knownSettings } from '../../etcd/settings/settings.js'
import { errorClause, Failure } from '../../failure.js'
import { canQuery } from '../../host/as-member.js'
import { readRunningFacts } from '../../host/network.js'
import type { Site } from '../../host/site.js'
import { memberSites } from '../../observe/gateway.js'
import { type CallRunner, callRunnerOn } from '../../observe/user-calls.js'
import { queryAccounts, queryAuthEnabled, READ_USERS } from '../../observe/users.js'
import { when } from '../../plan/findings.js'
import { checkClientAccess } from '../../plan/users/client-access.js'
import {
  type ClientAuthConfig,
  authConfigOfRunningMember,
  type ClusterAuth,
} from '../../plan/users/client-auth.js'
import type { Run } from '../run.js'
import type { RunnerTools } from '../runner-tools.js'
import { issueClientCertificates } from './client-files.js'

/** The authentication of a cluster, or why it cannot be read. Undefined if it is disabled or not needed. */
export type AuthReading = ClusterAuth | { readonly unread: string } | undefined

const readAuth = async (
  { certificates: { clients = [] } }: RunSettings,
  runCalls: CallRunner,
  readAuthConfigs: () => Promise<readonly ClientAuthConfig[]>,
): Promise<AuthReading> => {
  try {
    if (clients.length === 0 || !(await queryAuthEnabled(runCalls))) return undefined
    const authConfigs = await readAuthConfigs()
    const names = [...authConfigs.map(({ gatewayUser }) => gatewayUser), ...clients.map(({ name }) => name)]
    const accounts = await queryAccounts(runCalls, [...new Set(names)].filter(Boolean))
    // This check needs neither the roles, nor which members are queried with another key pair.
    const currentAuth = { ...accounts, isOn: true, roles: [], withOtherPair: [] }
    return { authConfigs, currentAuth, willAuthBeOn: true, changes: [] }
  } catch (error) {
    return { unread: errorClause(error) }
  }
}

const readAuthConfig = async (site: Site): Promise<ClientAuthConfig> => {
  const facts = await readRunningFacts(site)
  const name = commonNameOf(site.discovery?.pems.certificate ?? facts.pems.certificate)
  return authConfigOfRunningMember(site.member, name, knownSettings(facts, site.discovery?.config))
}

/**
 * Starts to read the authentication on the hosts, so that it overlaps the health check. Call the result once
 * the cluster is healthy: it retries if the first attempt came too early. Never rejects.
 */
export const startReadingAuth = ({ desired }: Run, sites: readonly Site[]): (() => Promise<AuthReading>) => {
  const [queryHost] = memberSites(desired, sites.filter(canQuery))
  const read = async (): Promise<AuthReading> =>
    queryHost
      ? readAuth(desired, callRunnerOn(queryHost, READ_USERS), () => Promise.all(sites.map(readAuthConfig)))
      : { unread: 'no host has etcdctl' }
  const firstAttempt = read()
  return () => firstAttempt.then((auth) => (auth && 'unread' in auth ? read() : auth))
}

/** Reads the authentication at `endpoints`. Never rejects. */
export const readAuthFromRunner = (
  { desired }: Run,
  { etcdctl, etcdctlAs, endpointCertificates }: RunnerTools,
): Promise<AuthReading> => {
  const target = { endpoint: desired.endpoints.join() }
  const runCalls: CallRunner = (calls) =>
    Promise.all(
      calls.map(({ args, login }) => {
        const { argv, timeoutMs } = etcdctlCall(target, args)
        return (login ? etcdctlAs(login) : etcdctl)(argv, timeoutMs)
      }),
    )
  return readAuth(desired, runCalls, async () =>
    (await endpointCertificates).map(({ certificate }, at) =>
      authConfigOfRunningMember(desired.endpoints[at]!, commonNameOf(certificate)),
    ),
  )
}

/** Issues `client-certificates`. Throws Failure and writes nothing if one would bypass authentication. */
export const issueCheckedCertificates = async (
  run: Run,
  sites: readonly Site[],
  auth: AuthReading,
): Promise<void> => {
  for (const warning of requireNoAuthBypass(run.desired, auth)) run.ci.warning(warning)
  await issueClientCertificates(run, sites)
}

const requireNoAuthBypass = (desired: RunSettings, auth: AuthReading): readonly string[] => {
  if (auth === undefined) return []
  if ('unread' in auth) {
    return when(
      hasClientsWithoutCn(desired),
      `could not check whether a certificate without a CN bypasses authentication, because etcd's users cannot be read: ${auth.unread}; before you hand the certificate out, run plan with the same client-certificates`,
    )
  }
  const { findings, warnings } = checkClientAccess(desired, auth)
  const [refusal] = findings
  if (!refusal) return warnings
  throw new Failure({
    what: 'cannot issue a client certificate',
    why: refusal.problem,
    state: 'nothing was written',
    next: refusal.next,
    kinds: [refusal.kind],
  })
}
