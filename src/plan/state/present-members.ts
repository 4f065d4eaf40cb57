/** Reads what the members have now, in the terms of the inputs. */
import { type Desired, type InheritedSettings, isGiven, type KeptInput } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { toolPath } from '../../cluster/paths.js'
import { judgeFlag } from '../../etcd/flags/check-flag.js'
import { redactValue } from '../../etcd/settings/hidden.js'
import type { Setting } from '../../etcd/settings/settings.js'
import { foreignSettings } from '../../etcd/unit/foreign-start.js'
import { inheritedFromUnit, inheritFrom, inputsFromUnit, type UnitInputs } from '../../etcd/unit/read-unit.js'
import { isOurUnit } from '../../etcd/unit/unit.js'
import { type AdoptedMember, isAdopted, startOf } from './adopted.js'
import { unitTextOf } from './current-member.js'

/** A unit that is ours, or is about to become ours. */
export interface PresentUnit extends UnitInputs {
  readonly isOurs: boolean
  /** Undefined if this action has set the member up. */
  readonly inherited: InheritedSettings | undefined
}

/** A member with such a unit. */
export interface Present extends PresentUnit {
  readonly host: HostObserved
}

/** Flags that are about the old unit: its source of settings, and what our TLS settings replace. */
const LEFT_BEHIND =
  /^(?:config-file|discovery.*|client-cert-auth|(?:peer-)?(?:client-(?:cert|key)-file|auto-tls))$/

/**
 * Returns the settings that another tool's member can take along into this action's unit: those that
 * `etcd-args` would accept, except the config file, discovery, auto-TLS and separate client certificates.
 */
export const flagsToInherit = (host: AdoptedMember): readonly Setting[] => {
  const { all } = foreignSettings(startOf(host))
  const flags = all.map(({ name, value = '' }) => ({ name, value }))
  return all.filter(
    ({ name, value = '' }) =>
      !LEFT_BEHIND.test(name) && judgeFlag('', { name, value }, flags)?.verdict !== 'refused',
  )
}

/** Checks whether a setting may hold a secret: its value is unknown, or would be redacted in a log. */
export const maybeSecret = ({ name, value }: Pick<Setting, 'name' | 'value'>): boolean =>
  value === undefined || redactValue(`--${name}`, value) !== value

/** Reads from a unit the inputs that it was written for; undefined unless this action wrote it. */
export const describeOurUnit = (text: string): PresentUnit | undefined =>
  isOurUnit(text) ? { ...inputsFromUnit(text), isOurs: true, inherited: inheritedFromUnit(text) } : undefined

const memberFromOurUnit = (host: HostObserved, text: string): Present | undefined => {
  const unit = describeOurUnit(text)
  return unit && { ...unit, host }
}

/**
 * Reads the member on a host from its unit, in the terms of the inputs. Returns undefined if it has none, or
 * if another tool has set it up and `layout` is not `own`.
 */
export const presentMemberOn = (
  { ownLayout }: Pick<Desired, 'ownLayout'>,
  host: HostObserved,
): Present | undefined => {
  const ours = memberFromOurUnit(host, unitTextOf(host))
  if (ours || !ownLayout || !isAdopted(host)) return ours
  const { layout } = host.adopted
  const settings = { ...foreignSettings(startOf(host)), program: toolPath(layout, 'etcd') }
  const withDropIns = host.service.unit?.text ?? ''
  const names = flagsToInherit(host)
    .filter((flag) => !maybeSecret(flag))
    .map(({ name }) => name)
  return {
    ...inputsFromUnit(withDropIns, settings),
    dataDir: layout.dataDir,
    log: layout.walDir,
    serviceUser: layout.serviceUser,
    host,
    isOurs: false,
    inherited: inheritFrom(withDropIns, names, settings),
  }
}

/**
 * Returns the members whose units give unset inputs their values. Members that run or are enabled are
 * preferred, because the host of a removed member still has its unit. If no host has a unit, a restore gets
 * the destroyed members, to bring their cluster back where it was.
 */
export const presentMembers = (
  desired: Pick<Desired, 'ownLayout' | 'operation'>,
  hosts: readonly HostObserved[],
): readonly Present[] => {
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
const destroyedMembers = (hosts: readonly HostObserved[]): readonly Present[] =>
  hosts.some(({ process, service }) => process ?? service.unit ?? service.unitFileState === 'enabled')
    ? []
    : hosts.flatMap((host) => memberFromOurUnit(host, host.destroyed?.unitText ?? '') ?? [])

/** Returns the most common defined value, or `usual` if none. A tie goes to `usual`, then to the first. */
export const mostCommon = <T>(values: readonly (T | undefined)[], usual: T): T => {
  const known = values.filter((value) => value !== undefined)
  const texts = known.map((value) => JSON.stringify(value))
  const votes = (value: T): number => texts.filter((text) => text === JSON.stringify(value)).length
  return known.reduce<T>((best, value) => (votes(value) > votes(best) ? value : best), usual)
}

/**
 * Returns a function that gives an input its value: the one that is set, or else the most common one among
 * the members, or else `usual`.
 */
export const inputChooser =
  (asked: Desired) =>
  <T>(input: KeptInput, value: T, found: readonly (T | undefined)[], usual = value): T =>
    isGiven(asked, input) ? value : mostCommon(found, usual)
