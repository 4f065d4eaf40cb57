import { groupBy } from '../../cluster/group-by.js'
import type { HealthFinding } from '../finding.js'
import { clusterRule, type HealthRule, memberRule } from '../rule.js'
import { knownSignal } from '../signal.js'

export const SAFE_SETTINGS: HealthRule = memberRule({
  kind: 'settings',
  title: 'No setting is insecure or risky',
  subject: 'insecure or risky settings of the members',
  signal: ({ settingRisks }) => settingRisks,
  evaluate: (members) =>
    groupBy(
      members.flatMap(({ name, signal }) => signal.map((risk) => ({ name, risk }))),
      ({ risk }) => risk,
    ).map((group) => {
      const names = group.map(({ name }) => name)
      return { severity: 'warning', members: names, cause: `${names.join(', ')}: ${group[0].risk}`, next: '' }
    }),
})

/** Listeners that are not advertised go unnoticed. */
export const ADVERTISES_TLS = clusterRule({
  kind: 'no-tls',
  title: 'Every client URL uses TLS',
  subject: 'the advertised client URLs',
  signal: ({ knowsListeners, state }) =>
    knowsListeners || state.members.length === 0 ? undefined : knownSignal(state.members),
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
        ...(urls.every(servesTls) && {
          cause: `${name} advertises ${urls.join(', ')}, although that port serves TLS, so clients that use the member list fail or connect without TLS`,
          next: 'change --advertise-client-urls to https',
        }),
      }
    }),
})
