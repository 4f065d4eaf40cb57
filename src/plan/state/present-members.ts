/** Reads the configuration that members have now from their units, in the terms of the inputs. */
import {
  type Desired,
  type InheritedSettings,
  isInputSet,
  type RetainedInput,
} from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { toolPath } from '../../cluster/paths.js'
import { checkFlag } from '../../etcd/flags/check-flag.js'
import { redactValue } from '../../etcd/settings/redact.js'
import type { Setting } from '../../etcd/settings/settings.js'
import { inheritedFromUnit, inheritFrom, inputsFromUnit, type UnitInputs } from '../../etcd/unit/read-unit.js'
import { isOurUnit } from '../../etcd/unit/unit.js'
import { installationOn } from './installation.js'

/** The inputs that match a unit. The unit is ours, or is another tool's that `layout: own` will replace. */
export interface PresentUnit extends UnitInputs {
  readonly hasOurUnit: boolean
  /** The settings taken over from another tool's unit. Undefined if the member never had such a unit. */
  readonly inherited: InheritedSettings | undefined
}

export interface PresentMember extends PresentUnit {
  readonly host: HostObserved
}

/** Flags that our unit never inherits: sources of settings, and what our TLS settings replace. */
const NOT_INHERITED_FLAGS =
  /^(?:config-file|discovery.*|client-cert-auth|(?:peer-)?(?:client-(?:cert|key)-file|auto-tls))$/

/**
 * Returns the settings of an adopted member that this action's unit can inherit. These are the settings that
 * `etcd-args` would accept, except the config file, discovery, auto-TLS and separate client certificates.
 */
export const flagsToInherit = (host: HostObserved): readonly Setting[] => {
  const all = installationOn(host).nextStart?.all ?? []
  const flags = all.map(({ name, value = '' }) => ({ name, value }))
  return all.filter(
    ({ name, value = '' }) =>
      !NOT_INHERITED_FLAGS.test(name) && checkFlag('', { name, value }, flags)?.verdict !== 'refused',
  )
}

/** Checks whether a setting may hold a secret: its value is unknown, or would be redacted in a log. */
export const mayHoldSecret = ({ name, value }: Pick<Setting, 'name' | 'value'>): boolean =>
  value === undefined || redactValue(`--${name}`, value) !== value

/** Reads from a unit the inputs that it was written for; undefined unless this action wrote it. */
export const parseOurUnit = (text: string): PresentUnit | undefined =>
  isOurUnit(text)
    ? { ...inputsFromUnit(text), hasOurUnit: true, inherited: inheritedFromUnit(text) }
    : undefined

const memberFromOurUnit = (host: HostObserved, text: string): PresentMember | undefined => {
  const unit = parseOurUnit(text)
  return unit && { ...unit, host }
}

/**
 * Reads the member on a host from its unit, in the terms of the inputs. Returns undefined if it has none, or
 * if another tool has set it up and `layout` is not `own`.
 */
export const presentMemberOn = (
  { migrateLayout }: Pick<Desired, 'migrateLayout'>,
  host: HostObserved,
): PresentMember | undefined => {
  const installation = installationOn(host)
  const { foundLayout: layout, unitText } = installation
  const ours = memberFromOurUnit(host, unitText)
  if (ours || !migrateLayout || !layout) return ours
  const settings = { ...installation.nextStart!, program: toolPath(layout, 'etcd') }
  const withDropIns = host.service.unit?.text ?? ''
  const names = flagsToInherit(host)
    .filter((flag) => !mayHoldSecret(flag))
    .map(({ name }) => name)
  return {
    ...inputsFromUnit(withDropIns, settings),
    dataDir: layout.dataDir,
    walDirValue: layout.walDir,
    serviceUser: layout.serviceUser,
    host,
    hasOurUnit: false,
    inherited: inheritFrom(withDropIns, names, settings),
  }
}

/**
 * Returns the members whose units provide the values of unset inputs. Members that run or are enabled are
 * preferred, because the host of a removed member still has its unit. If no host has a unit, a restore uses
 * the destroyed members, so that their cluster is restored with the same layout.
 */
export const presentMembers = (
  desired: Pick<Desired, 'migrateLayout' | 'operation'>,
  hosts: readonly HostObserved[],
): readonly PresentMember[] => {
  const all = hosts.flatMap((host) => presentMemberOn(desired, host) ?? [])
  const inUse = all.filter(
    ({ host }) => host.process !== undefined || host.service.unitFileState === 'enabled',
  )
  if (all.length === 0 && desired.operation === 'restore') return destroyedMembers(hosts)
  return inUse.length > 0 ? inUse : all
}

/**
 * Reads the destroyed members from the units that they had. Returns none if any host has a unit, a process or
 * an enabled service by now.
 */
const destroyedMembers = (hosts: readonly HostObserved[]): readonly PresentMember[] =>
  hosts.some(({ process, service }) => process ?? service.unit ?? service.unitFileState === 'enabled')
    ? []
    : hosts.flatMap((host) => memberFromOurUnit(host, host.destroyed?.unitText ?? '') ?? [])

/** Returns the most common defined value, or `fallback`. A tie goes to `fallback`, then to the first. */
export const mostCommon = <T>(values: readonly (T | undefined)[], fallback: T): T => {
  const known = values.filter((value) => value !== undefined)
  const texts = known.map((value) => JSON.stringify(value))
  const votes = (value: T): number => texts.filter((text) => text === JSON.stringify(value)).length
  return known.reduce<T>((best, value) => (votes(value) > votes(best) ? value : best), fallback)
}

/**
 * Returns a function that chooses an input's value: the one that is set, or else the most common one among
 * the members, or else `fallback`.
 */
export const unsetInputResolver =
  (desired: Desired) =>
  <T>(input: RetainedInput, value: T, found: readonly (T | undefined)[], fallback = value): T =>
    isInputSet(desired, input) ? value : mostCommon(found, fallback)
