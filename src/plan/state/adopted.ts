/**
 * An adopted member was installed by another tool. A deploy changes it through a systemd drop-in.
 * `host.adopted` has the facts about its unit, and `layout.adopted` the binary and TLS paths that the tool
 * chose.
 */
import type { AdoptedFact, HostObserved } from '../../cluster/observed-host.js'
import { overridePaths } from '../../cluster/paths.js'
import { nextStartVariables } from '../../etcd/settings/environment.js'
import type { StartConfig } from '../../etcd/unit/foreign-start.js'
import { parseUnit } from '../../etcd/unit/parse-unit.js'
import { sameCaBundle } from '../../pki/trust.js'

export type AdoptedMember = HostObserved & { readonly adopted: AdoptedFact }

export const isAdopted = (host: HostObserved): host is AdoptedMember => host.adopted !== undefined

/** Returns the path of the etcd that another tool has installed, if it is this release. */
export const otherToolsBinary = ({ adopted }: HostObserved, version: string): string | undefined =>
  adopted?.program.version === version ? adopted.program.path : undefined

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
