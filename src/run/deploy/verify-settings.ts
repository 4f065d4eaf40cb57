/** Inspects the members after a change, to check that their settings are in effect. */
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { isRestartOperation } from '../../cluster/operations.js'
import { overridePaths } from '../../cluster/paths.js'
import { metricValue } from '../../etcd/api/metrics.js'
import type { RunSettings } from '../../cluster/request.js'
import { type SettingsCheck, compareWithSettings } from '../../etcd/settings/in-force.js'
import { knownSettings } from '../../etcd/settings/settings.js'
import { Failure, kindsOf } from '../../failure.js'
import type { EndpointHealth } from '../../health/verdict.js'
import { readRunningFacts } from '../../host/network.js'
import type { Site } from '../../host/site.js'
import { type Message, ofMember, renderMessage } from '../../message.js'
import { readMetricsText } from '../../observe/health/metrics.js'
import type { ReadyPlan } from '../../plan/plan.js'
import { membersIn } from '../../plan/stage.js'
import { settingWarnings } from '../../plan/warnings/weak-settings.js'
import { mergeMessages } from '../../report/plan-steps.js'
import type { Run } from '../run.js'

export interface MemberSettingsCheck extends SettingsCheck {
  readonly member: string
  readonly warnings: readonly Message[]
}

interface Step {
  readonly plan: ReadyPlan
  /** The hosts before the step. */
  readonly observed: Observed
  readonly sites: readonly Site[]
}

/**
 * Returns the unit and config files of an adopted member (one that another tool installed) after a step,
 * including any new config file. Undefined if it is not adopted, or may have read a different config file.
 */
export const adoptedFilesAfterStep = (
  { operation, roll }: RunSettings,
  { plan, observed }: Omit<Step, 'sites'>,
  name: string,
): HostObserved['adopted'] => {
  // The user's `before-member` hook may have edited the config file.
  if (isRestartOperation(operation) && roll.beforeMember !== '') return undefined
  const adopted = observed.hosts.find(({ member }) => member === name)?.adopted
  if (membersIn(plan.stages, 'restart', 'reboot').includes(name)) return adopted
  const lines = plan.units.find(({ member }) => member === name)?.config
  const isRewritten = membersIn(plan.stages, 'roll', 'restore-install').includes(name)
  if (adopted === undefined || lines === undefined || !isRewritten)
    return adopted?.configChangedSince ? undefined : adopted
  return { ...adopted, override: { config: { path: overridePaths(adopted.layout).config, lines } } }
}

/**
 * Compares each member's settings with the sockets and the quota that it really has. Returns each member's
 * errors, what could not be checked and, except in a deploy, warnings. Never rejects.
 */
export const checkSettingsInEffect = (
  { desired }: Run,
  step: Step,
  endpoints: readonly EndpointHealth[],
): Promise<readonly MemberSettingsCheck[]> =>
  Promise.all(
    step.sites.map(async (site) => {
      const { member } = site
      const [running, quotaBytes] = await Promise.all([
        readRunningFacts(site).catch(() => undefined),
        readQuota(
          site,
          endpoints.find(({ name }) => name === member),
        ),
      ])
      const adopted = adoptedFilesAfterStep(desired, step, member)
      // Without etcd's environment, a setting that a variable makes would seem to be ignored.
      const settings =
        running?.environment?.process && knownSettings({ ...running, ...(adopted && { adopted }) })
      // The plan of a deploy has warned already.
      const warnings = desired.operation === 'deploy' ? [] : settingWarnings(settings ?? [])
      return { member, warnings, ...compareWithSettings({ settings, sockets: running?.sockets, quotaBytes }) }
    }),
  )

/** Before 3.6, only the metrics have the quota. A negative value there disables it. */
const readQuota = async (site: Site, health: EndpointHealth | undefined): Promise<number | undefined> => {
  if (health === undefined || health.dbSizeQuota) return health?.dbSizeQuota
  const quota =
    metricValue(await readMetricsText(site, health.endpoint), 'etcd_server_quota_backend_bytes') ?? 0
  return quota > 0 ? quota : undefined
}

/**
 * Throws Failure if a member's setting is not in effect. Logs the warnings, and adds to the verdict what
 * could not be checked.
 */
export const requireSettingsInEffect = (
  { ci, progress }: Run,
  results: readonly MemberSettingsCheck[],
): void => {
  const merged = (pick: (one: MemberSettingsCheck) => readonly Message[]) =>
    mergeMessages(results.flatMap((one) => pick(one).map((text) => ofMember(one.member, text))))
  const notes = merged(({ unchecked }) => unchecked.map((what) => `could not check ${what}`)).map(
    renderMessage,
  )
  for (const note of notes) ci.info(note)
  if (progress.verdict && notes.length > 0)
    progress.verdict = { ...progress.verdict, notes: [...(progress.verdict.notes ?? []), ...notes] }
  for (const warning of merged(({ warnings }) => warnings)) ci.warning(warning)
  const failed = results.filter(({ mismatches }) => mismatches.length > 0)
  if (failed.length === 0) return
  throw new Failure({
    what: 'a setting is not in effect',
    why: merged(({ mismatches }) => mismatches.map(({ problem }) => problem))
      .map(renderMessage)
      .join('; '),
    state: 'the changes were made, and every endpoint is healthy',
    next: 'find what else sets it, in systemctl cat of the service and in the first lines that etcd logs, and remove that',
    kinds: kindsOf(failed.flatMap(({ mismatches }) => mismatches)),
    member: failed[0]?.member,
  })
}
