/**
 * Finds the settings with which etcd would exit at its start. Anything uncertain passes, because a wrong
 * refusal has no workaround, while a failed restart is rolled back. slow/flag-values.test.ts compares the
 * results with etcd's binaries.
 */
import type { EtcdFlag } from '../../cluster/desired.js'
import { compareMinors } from '../../cluster/version.js'
import { visibleLine } from '../../text.js'
import { firstMinorWith, isNewerThanTable, KNOWN_RELEASES, whyFlagUnknown } from '../flags/check-flag.js'
import { isTooNew } from '../releases/downgrade-flags.js'
import { redactValue } from '../settings/redact.js'
import type { Setting, Settings } from '../settings/settings.js'
import { COMBINATIONS, type FlagConflict } from './combinations.js'
import type { Objection, StartContext } from './context.js'
import { checkScalar } from './scalars.js'
import { STRING_CHECKS } from './strings.js'

export interface RejectedFlag extends FlagConflict {
  /** The first of `flags` as `--name=value`, without secrets. */
  readonly shown: string
}

interface Scope extends Pick<StartContext, 'version' | 'allowsUnknownValues' | 'isCommandLine'> {
  /** The member has no other settings, so every other flag has etcd's default. */
  readonly isComplete: boolean
}

const checkFlagValue = (flag: EtcdFlag, context: StartContext): Objection | undefined => {
  const check = (value: string) =>
    checkScalar({ ...flag, value }, context) ?? STRING_CHECKS.get(flag.name)?.(value, context)
  const objection = check(flag.value)
  const unquoted = /^(["'])(.*)\1$/.exec(flag.value)?.[2]
  return objection && unquoted !== undefined && check(unquoted) === undefined
    ? { problem: 'has quotes, which etcd reads as part of the value', next: 'remove the quotes' }
    : objection
}

/** People mistake `--auth-token` for the place of a secret, so its value is never shown. */
const showFlag = (name: string, value = ''): string =>
  name === 'auth-token' ? `--${name}` : visibleLine(`--${name}=${redactValue(`--${name}`, value)}`)

const findRejected = (
  settings: readonly Pick<Setting, 'name' | 'value'>[],
  { isComplete, ...scope }: Scope,
): readonly RejectedFlag[] => {
  // etcd ignores variables and keys that it does not know. Other checks report unknown flags.
  const given = new Map(
    settings
      .filter(
        ({ name, value = '' }) => firstMinorWith(name) && !whyFlagUnknown(scope.version, { name, value }),
      )
      .map(({ name, value }) => [name, value]),
  )
  const contextWithout = (invalid: readonly string[]): StartContext => ({
    ...scope,
    names: [...given.keys()],
    get: (name, fallback = '') => {
      if (invalid.includes(name)) return undefined
      return given.has(name) || !isComplete ? given.get(name) : fallback
    },
  })
  const fullContext = contextWithout([])
  const invalid = [...given].flatMap(([name, value]): readonly FlagConflict[] => {
    const objection = value === undefined ? undefined : checkFlagValue({ name, value }, fullContext)
    return objection ? [{ ...objection, flags: [name] }] : []
  })
  const validContext = contextWithout(invalid.map(({ flags }) => flags[0]))
  return [...invalid, ...COMBINATIONS.flatMap((rule) => rule(validContext))].map(
    ({ flags, problem, next }) => ({
      flags,
      problem: visibleLine(problem),
      next: visibleLine(next),
      shown: showFlag(flags[0], given.get(flags[0])),
    }),
  )
}

/**
 * Returns the flags in `etcd-args` that etcd rejects whatever other settings a member has. If `version` is
 * empty, returns those that are rejected by every release that has the flag.
 */
export const rejectedArgs = (version: string, args: readonly EtcdFlag[]): readonly RejectedFlag[] => {
  // A release newer than the generated table of etcd's flags may accept values that are unknown here.
  const scope = { allowsUnknownValues: isNewerThanTable(version), isCommandLine: false, isComplete: false }
  if (version !== '') return findRejected(args, { ...scope, version })
  const results = KNOWN_RELEASES.map((release) => ({
    release,
    rejected: findRejected(args, { ...scope, version: release }),
  }))
  const newest = new Map(results.flatMap(({ rejected }) => rejected).map((one) => [one.flags.join(), one]))
  return [...newest.values()].filter(({ flags }) =>
    results.every(
      ({ release, rejected }) =>
        rejected.some((other) => other.flags.join() === flags.join()) ||
        whyFlagUnknown(release, { name: flags[0], value: '' }) !== undefined,
    ),
  )
}

/** A release, and all the settings that it starts with. */
interface MemberStart {
  readonly version: string
  readonly settings: Settings | undefined
}

/** Returns the effective settings of a member that etcd rejects; none if the release is unknown. */
export const rejectedSettings = ({ version, settings }: MemberStart): readonly RejectedFlag[] =>
  settings === undefined || version === ''
    ? []
    : findRejected(settings.all, {
        version,
        allowsUnknownValues: isNewerThanTable(version),
        isCommandLine: settings.configFile === undefined,
        isComplete: settings.configFile?.isRead !== false,
      })

/**
 * Reports the settings that would keep a member from starting. An objection that also applies to the
 * `running` process is dropped: that build of etcd evidently accepts or ignores the setting.
 */
export const rejectedSettingFindings = (
  planned: MemberStart,
  running: MemberStart,
): readonly (Objection & { readonly kind: 'flag-value-rejected' })[] => {
  // A downgrade has its own finding for a feature gate that the older release lacks.
  const isLostInDowngrade = ({ flags: [name] }: RejectedFlag): boolean =>
    compareMinors(planned.version, running.version) < 0 &&
    isTooNew(planned.version, { name, value: planned.settings?.value(name) ?? '' })
  const rejected = rejectedSettings(planned).filter((flag) => !isLostInDowngrade(flag))
  const tolerated = rejected.length === 0 ? [] : rejectedSettings(running)
  return rejected
    .filter(({ shown, problem }) => !tolerated.some((one) => one.shown === shown && one.problem === problem))
    .map(({ flags, shown, problem, next }) => {
      const origins = (planned.settings?.all ?? [])
        .filter(({ name, from }) => flags.includes(name) && from === 'variable')
        .map(({ name, source }) => ` (--${name} is set in ${source})`)
      return {
        kind: 'flag-value-rejected',
        problem: `etcd ${planned.version} would not start, because ${shown} ${problem}${origins.join('')}`,
        next,
      }
    })
}
