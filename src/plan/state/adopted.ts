/**
 * An adopted member was installed by another tool. A deploy changes it through a systemd drop-in.
 * `host.adopted` has the facts about its unit, and `layout.adopted` the binary and TLS paths that the tool
 * chose.
 */
import type { Member } from '../../cluster/member.js'
import type { AdoptedFact, HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { overridePaths } from '../../cluster/paths.js'
import { nextStartVariables } from '../../etcd/settings/environment.js'
import { memoizeByObject } from '../../etcd/settings/settings.js'
import { type StartConfig, foreignSettings } from '../../etcd/unit/foreign-start.js'
import { parseUnit } from '../../etcd/unit/parse-unit.js'
import { valuesInEffect } from '../../etcd/unit/rewrite-start.js'
import { sameCaBundle } from '../../pki/trust.js'
import { hostOf } from './hosts.js'

export type AdoptedMember = HostObserved & { readonly adopted: AdoptedFact }

export const isAdopted = (host: HostObserved): host is AdoptedMember => host.adopted !== undefined

/** Returns the host of a member that a stage for adopted members lists. */
export const adoptedHostOf = (observed: Observed, member: Pick<Member, 'name'>): AdoptedMember => {
  const host = hostOf(observed, member)
  if (!isAdopted(host)) throw new Error(`${member.name} is not adopted`)
  return host
}

/** Without `Type=notify`, systemd reports a service as active while etcd still loads its database. */
export const isActiveBeforeServing = (host: HostObserved): boolean =>
  isAdopted(host) &&
  parseUnit(host.service.unit?.text ?? '').findLast(({ key }) => key === 'Type')?.value !== 'notify'

/** Returns everything that decides how systemd starts an adopted member. */
export const startConfigOf = ({ adopted, environment, process }: AdoptedMember): StartConfig => {
  const { dropIn } = overridePaths(adopted.layout)
  // `override` has our drop-in, and our edited copy of the other tool's config file.
  const { unitText, config: ourConfig } = adopted.override
  const units = [...adopted.units, ...(unitText === undefined ? [] : [{ path: dropIn, unitText }])]
  const configs = [adopted.config, ourConfig]
  return {
    units: units.map(({ path, unitText: text }) => ({ path, text })),
    variables: environment ? nextStartVariables(environment, { without: dropIn }) : [],
    argv: process?.argv,
    configs: configs.flatMap((file) => (file ? { path: file.path, text: file.lines } : [])),
  }
}

/** Returns the settings of an adopted member's next start, with our drop-in. */
export const nextStartOfAdopted = memoizeByObject((host: AdoptedMember) =>
  foreignSettings(startConfigOf(host)),
)

/**
 * Checks whether the hosts run another tool's cluster, adopted or in containers, that uses no CA: it has
 * plain HTTP, or self-signed certificates (auto-TLS).
 */
export const runsWithoutCa = (hosts: readonly HostObserved[]): boolean =>
  hosts.some(({ adopted, container }) => adopted ?? container) &&
  hosts.every(({ adopted, container, files }) => {
    // A configured file counts even if it cannot be read.
    const configured = Object.values(adopted?.layout.adopted?.files ?? {}).filter(({ path }) => path !== '')
    return (adopted ?? container) === undefined || (!files.ca?.text && configured.length === 0)
  })

/**
 * Checks whether an adopted member could migrate to etcd-deploy's layout (`layout: own`). That needs TLS with
 * the same CAs for clients and peers, which no input can supply.
 */
export const canMigrateLayout = ({ files, adopted }: HostObserved): boolean =>
  Boolean(files.ca?.text) && sameCaBundle(files.ca?.text ?? '', adopted?.peerCaPem ?? '')

export const canAllMigrateLayout = (hosts: readonly HostObserved[]): boolean =>
  hosts.filter(isAdopted).every(canMigrateLayout)

/** Returns a suffix for advice that offers `layout: own` as an alternative; empty if that is impossible. */
export const migrationAdviceSuffix = (host: HostObserved): string =>
  canMigrateLayout(host) ? ', or set layout to own' : ''

/**
 * Returns a clause on why sh/data/force-new-cluster.sh cannot start a member that another tool has set up;
 * undefined if it can, or if the member is in this action's layout.
 */
export const whyNotForceable = ({
  adopted,
  service,
  exposedParents = [],
}: HostObserved): string | undefined => {
  if (adopted === undefined) return undefined
  if (adopted.config) return `etcd reads only ${adopted.config.path}`
  if (valuesInEffect(service.unit?.text ?? '', 'Type').at(-1) !== 'notify')
    return 'its unit does not report when etcd is ready'
  if (adopted.layout.walDir !== '') return 'its WAL is outside its data directory'
  const exposed = exposedParents.find(({ of }) => of === 'data')
  return exposed && `users other than root can write to ${exposed.path}`
}

/** Returns the version with which a member joins. Under another tool's unit, it keeps that unit's binary. */
export const versionAtJoin = (host: HostObserved, release: string): string =>
  (host.adopted && host.binaries.etcd?.version) || release
