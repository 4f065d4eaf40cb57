import type { Desired } from '../../cluster/desired.js'
import type { Discovery, MemberPems } from '../../cluster/places.js'
import { requestTimeoutMs } from '../../etcd/etcdctl.js'
import { judgeInForce, servesClientsWithTls } from '../../etcd/in-force.js'
import { quotaInSettings } from '../../etcd/quota.js'
import { knownSettings } from '../../etcd/settings.js'
import { isOurUnit } from '../../etcd/unit.js'
import { errorClause } from '../../failure.js'
import type { MemberReading } from '../../health/status.js'
import { readRunningFacts, type RunningFacts } from '../../host/network.js'
import type { Site } from '../../host/site.js'
import { CA_NOT_LOADED } from '../../plan/change/outdated-ca.js'
import { riskWarnings } from '../../plan/warnings/risks.js'
import { sandboxWarning, settingWarnings, unprovenSwitchWarning } from '../../plan/warnings/weaknesses.js'
import { mergeSentences } from '../../report/steps.js'
import { certificateDaysLeft, hasUnloadedCa } from '../certificate-expiry.js'
import type { Run } from '../run.js'

/** Facts about the running members. */
export interface Running {
  readonly certificates: readonly MemberPems[]
  /** etcd's own request timeout, in milliseconds. */
  readonly requestMs: number
  readonly readings: readonly MemberReading[]
  /** False if every host has said that it has no record of an unfinished restore. */
  readonly mayBeRestoring: boolean
}

/**
 * Returns the warnings about a running member: weak or risky settings, a service without a sandbox, a CA that
 * it has not loaded, and listening sockets that do not match its settings.
 */
const runningWarnings = (
  desired: Desired,
  host: RunningFacts,
  discovery: Discovery | undefined,
): readonly string[] => {
  const [config, isInContainer] = [discovery?.config, discovery?.pems.isInContainer]
  const isOurs = isOurUnit(host.heading)
  const settings = knownSettings(host, config)
  const { faults } = judgeInForce({ settings, sockets: host.sockets, quotaBytes: undefined })
  const weaknesses = [
    ...settingWarnings(settings ?? [], isInContainer),
    ...(host.isUnconfined ? [sandboxWarning(isOurs, settings)] : []),
    ...(host.startedAt && hasUnloadedCa(discovery?.pems ?? host.pems, host.startedAt) ? [CA_NOT_LOADED] : []),
    ...faults.map(({ problem }) => problem),
    ...(host.switchTimer && desired.operation !== 'deploy' ? [unprovenSwitchWarning(host.switchTimer)] : []),
  ]
  return [
    ...riskWarnings(desired, { ...host, config }, !isOurs),
    ...weaknesses.map((text) => `${host.member}: ${text}`),
  ]
}

/**
 * Warns about settings that expose running members or risk their data, and returns their certificates and
 * request timeout. A host that does not respond is only logged. Never rejects.
 */
export const inspectRunningMembers = async (
  { ci, inputs: { desired }, startedAt }: Run,
  sites: readonly Site[],
): Promise<Running> => {
  const replies = await Promise.all(
    sites.map((site) =>
      readRunningFacts(site).then(
        (host) => ({
          ...host,
          pems: site.discovery?.pems ?? host.pems,
          warnings: runningWarnings(desired, host, site.discovery),
          settings: knownSettings(host, site.discovery?.config),
          silent: '',
        }),
        (error: unknown) => ({
          pems: { certificate: '', ca: '' },
          process: undefined,
          isRestoring: true,
          settings: undefined,
          warnings: [],
          silent: `${site.member}: ${errorClause(error)}`,
        }),
      ),
    ),
  )
  for (const { silent } of replies)
    if (silent !== '') ci.info(`could not check for insecure settings: ${silent}`)
  for (const warning of mergeSentences(replies.flatMap(({ warnings }) => warnings))) ci.warning(warning)
  return {
    certificates: replies.map(({ pems }) => pems),
    requestMs: requestTimeoutMs(desired, replies),
    mayBeRestoring: replies.some(({ isRestoring }) => isRestoring),
    readings: replies.map(({ pems, settings }, index) => ({
      of: sites[index]!.member,
      certificateDaysLeft: certificateDaysLeft([pems], startedAt),
      quota: quotaInSettings(settings),
      servesTls: servesClientsWithTls(settings ?? []),
    })),
  }
}
