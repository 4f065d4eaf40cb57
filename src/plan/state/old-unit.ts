/**
 * Decides what happens to a member's old unit and drop-ins when the member gets a new layout (unit, paths and
 * user). Here `adopted` describes the old layout, whether another tool or etcd-deploy wrote it. Its `units`
 * are the unit file and then the drop-ins. Its `override` is our drop-in and our copy of etcd's config file.
 */
import type { Desired, Layout } from '../../cluster/desired.js'
import type { AdoptedFact, DiscoveredService, HostObserved, UnitFile } from '../../cluster/observed-host.js'
import { overridePaths, STATE_DIR, unitPath } from '../../cluster/paths.js'
import { nextStartVariables } from '../../etcd/settings/environment.js'
import { parseUnit } from '../../etcd/unit/parse-unit.js'
import { inputsFromUnit } from '../../etcd/unit/read-unit.js'
import { variablesIn } from '../../etcd/unit/service-settings.js'
import { isOurUnit } from '../../etcd/unit/unit.js'
import { type Message, ofMember } from '../../message.js'
import { when } from '../findings.js'
import type { AdoptedMember } from './adopted.js'
import { managerOf } from './current-member.js'

/**
 * Checks whether a unit of ours has another `bin-dir`, `ca-dir` or user than `layout`. False for another
 * tool's unit, and for one that was damaged by hand.
 */
export const hasOtherPathsOrUser = (unitText: string, layout: Layout): boolean => {
  const { binDir, caDir, serviceUser, hasOurTlsPaths } = inputsFromUnit(unitText)
  // A unit that was damaged by hand is rewritten by an ordinary restart.
  const isIntact = isOurUnit(unitText) && hasOurTlsPaths && binDir !== undefined
  return (
    isIntact && (binDir !== layout.binDir || caDir !== layout.caDir || serviceUser !== layout.serviceUser)
  )
}

/** Checks whether a service has our unit, and this run keeps its name, paths and user. */
export const keepsOurUnit = (
  { layout, migrateLayout }: Desired,
  { units, serviceName }: DiscoveredService,
): boolean => {
  const text = units[0]?.unitText ?? ''
  return (
    isOurUnit(text) &&
    !(migrateLayout && (serviceName !== layout.serviceName || hasOtherPathsOrUser(text, layout)))
  )
}

/** Checks whether a drop-in sets something that our unit sets in the new layout. */
const overridesStartSettings = ({ unitText }: UnitFile): boolean =>
  parseUnit(unitText).some(
    ({ key, value }) =>
      /^(?:ExecStart|EnvironmentFile|User|Group|Type|WorkingDirectory)$/.test(key) ||
      (key === 'Environment' && value.includes('ETCD_')),
  )

/** Returns the drop-ins that an administrator has installed for only this service. */
export const localDropIns = ({ units, layout }: AdoptedFact): readonly UnitFile[] =>
  units.filter(({ path }) => path.startsWith(`${unitPath(layout)}.d/`))

/** Returns the files that are removed when a member gets the unit of `to`. */
export const obsoleteFiles = (host: AdoptedMember, to: Layout): readonly string[] => {
  const { adopted } = host
  const { layout, override: ourFiles } = adopted
  if (managerOf(host) === 'etcd-deploy') return when(layout.serviceName !== to.serviceName, unitPath(layout))
  return [
    ...localDropIns(adopted)
      .filter(overridesStartSettings)
      .map(({ path }) => path),
    ...when(ourFiles.unitText !== undefined, overridePaths(layout).dropIn),
    ...(ourFiles.config === undefined ? [] : [ourFiles.config.path]),
  ]
}

/** Returns a host's environment and drop-ins as they are without the old unit and its obsolete files. */
export const withoutOldUnit = (host: AdoptedMember, to: Layout): HostObserved => {
  const removed = [
    ...obsoleteFiles(host, to),
    ...when(managerOf(host) === 'other-tool', host.adopted.units[0]?.path),
  ]
  // `given` has the configured variables. Each is set in `file`, which the unit or drop-in `by` refers to.
  const given = (host.environment?.given ?? []).filter(
    ({ file = '', by = '' }) => !removed.includes(file) && !removed.includes(by),
  )
  const dropIns = (host.service.dropIns ?? []).filter((path) => !removed.includes(path))
  return { ...host, environment: { given }, service: { ...host.service, dropIns } }
}

/** Lines of a unit that our unit replaces with its own, or does not need. */
const REPLACED_UNIT_KEYS =
  /^(?:User|Group|Environment(?:File)?|NotifyAccess|PermissionsStartOnly|Alias|Conflicts|StartLimit\w+)$/

/**
 * Warns of the settings that another tool's unit had and the new `unit` lacks. Also warns that running that
 * tool or changing its package could still break the member.
 */
export const oldUnitWarnings = (host: AdoptedMember, to: Layout, unit: string): readonly Message[] => {
  if (managerOf(host) === 'etcd-deploy') return []
  const { adopted } = host
  const files = adopted.units.filter(
    ({ path }, index) => index === 0 || obsoleteFiles(host, to).includes(path),
  )
  const keysIn = (text: string) => parseUnit(text).map(({ key }) => key)
  const variablesOf = ({ environment = { given: [] } }: HostObserved) =>
    nextStartVariables(environment).map(({ name }) => name)
  const remainingNames = [
    ...keysIn(unit),
    ...variablesIn(unit.split('\n')).map(({ name }) => name),
    ...variablesOf(withoutOldUnit(host, to)),
  ]
  const lostNames = [...files.flatMap(({ unitText }) => keysIn(unitText)), ...variablesOf(host)].filter(
    (name) => !remainingNames.includes(name) && !REPLACED_UNIT_KEYS.test(name) && !name.startsWith('ETCD_'),
  )
  return [
    ...when(
      lostNames.length > 0,
      `its new unit does not set ${[...new Set(lostNames)].join(', ')}: put what you still need into systemd-settings or a drop-in`,
    ),
    adopted.units[0]?.path === unitPath(to)
      ? `do not run the tool that set it up again, which would overwrite ${unitPath(to)}; the old unit is kept in ${STATE_DIR}/${to.serviceName}/replaced`
      : `keep the package of ${adopted.units[0]?.path} installed and on hold: upgrading it restarts the member, removing it stops the member, and purging it may delete the data`,
  ].map((warning) => ofMember(host.member, warning))
}
