/** The rules on risky settings, and on the client URLs that members advertise. */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { groupBy } from '../../cluster/group-by.js'
import { bareHost, urlHostname } from '../../cluster/member.js'
import type { HealthFinding } from '../finding.js'
import { clusterRule, type HealthRule, memberRule, UNAVAILABLE_AT_METRICS_PORT } from '../rule.js'
import { unavailable, readingOf } from '../reading.js'

/** Returns one warning for each distinct risk, which lists all members that have that risk. */
const sharedWarnings = (members: readonly { readonly name: string; readonly reading: readonly string[] }[]) =>
  groupBy(
    members.flatMap(({ name, reading }) => reading.map((risk) => ({ name, risk }))),
    ({ risk }) => risk,
  ).map((group): Omit<HealthFinding, 'kind'> => {
    const names = group.map(({ name }) => name)
    return { severity: 'warning', members: names, cause: `${names.join(', ')}: ${group[0].risk}`, next: '' }
  })

export const SAFE_SETTINGS: HealthRule = memberRule({
  kind: 'settings',
  title: 'No setting is known to be broken or to endanger the data',
  subject: 'insecure or risky settings of the members',
  reading: ({ settingRisks }) => settingRisks,
  evaluate: sharedWarnings,
})

/** Omits a member whose settings are unknown, because `SAFE_SETTINGS` reports it as not checked. */
export const SETTING_ADVICE: HealthRule = memberRule({
  kind: 'settings',
  title: 'No setting weakens a member',
  subject: 'weak settings',
  reading: ({ settingAdvice }) => (settingAdvice?.length ? readingOf(settingAdvice) : undefined),
  evaluate: (members) => sharedWarnings(members).map((finding) => ({ ...finding, isAdvice: true })),
})

const isLoopbackUrl = (url: string): boolean => isLoopbackAddress(bareHost(urlHostname(url)))

/** A loopback URL is accepted if the check also uses loopback, as the member then serves only its host. */
export const ADVERTISES_OWN_ADDRESS = clusterRule({
  kind: 'settings',
  title: 'No member advertises only a loopback URL',
  subject: 'the advertised client URLs',
  reading: ({ metricsAnswers, state }) => {
    if (metricsAnswers) return UNAVAILABLE_AT_METRICS_PORT
    return state.members.length > 0
      ? readingOf(state.members)
      : unavailable('no member returns the member list')
  },
  evaluate: (listed, { members }) =>
    members.flatMap(({ name, health: { memberId, endpoint } }): HealthFinding | [] => {
      const urls = listed.find(({ id }) => id === memberId)?.clientUrls ?? []
      if (urls.length === 0 || !urls.every(isLoopbackUrl) || isLoopbackUrl(endpoint)) return []
      return {
        kind: 'settings',
        severity: 'warning',
        members: [name],
        cause: `${name} advertises only ${urls.join(', ')}, so clients on other hosts that use the member list cannot reach it`,
        next: `set its --advertise-client-urls to an address that they reach, such as ${endpoint}; the deploy operation corrects a unit that it has written`,
      }
    }),
})

/** A fallback if the settings are unknown. It cannot detect listeners that are not advertised. */
export const ADVERTISES_TLS = clusterRule({
  kind: 'no-tls',
  title: 'Every advertised client URL uses TLS',
  subject: 'the advertised client URLs',
  reading: ({ hasListenerSettings, state }) =>
    hasListenerSettings || state.members.length === 0 ? undefined : readingOf(state.members),
  evaluate: (listed, { state, members }) =>
    listed.flatMap(({ id, name, clientUrls }): HealthFinding | [] => {
      const urls = clientUrls.filter((url) => url.startsWith('http://'))
      if (urls.length === 0) return []
      const servesTls = (url: string): boolean =>
        state.endpoints.some(
          ({ endpoint, healthy }) => healthy && endpoint === url.replace('http:', 'https:'),
        )
      return {
        kind: 'no-tls',
        severity: 'warning',
        members: [members.find(({ health }) => health.memberId === id)?.name ?? name],
        cause: `${name} serves clients without TLS at ${urls.join(', ')}: anyone who can reach that address can read and write all data, unless authentication is on`,
        next: 'move the cluster to TLS (docs/enable-tls.md)',
        isAdvice: !urls.every(servesTls),
        ...(urls.every(servesTls) && {
          cause: `${name} advertises ${urls.join(', ')}, although that port serves TLS, so clients that use the member list fail or connect without TLS`,
          next: 'change --advertise-client-urls to https',
        }),
      }
    }),
})
