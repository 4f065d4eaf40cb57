/** Checks the variables and drop-ins that a member inherits from outside its unit. */

import { shell } from '../../advised-command.js'
import type { Desired } from '../../cluster/desired.js'
import type { EnvironmentFact } from '../../cluster/facts/service.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { unitPath } from '../../cluster/paths.js'
import { flagAsArgument } from '../../etcd/drop-in/text.js'
import { whyVariableIgnored } from '../../etcd/flags/check-flag.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { isTooNew } from '../../etcd/releases/downgrade-flags.js'
import {
  dropInCommand,
  flagForVariable,
  formatVariable,
  nextStartVariables,
  processVariables,
  PROXY_VARIABLES,
  type Variable,
  variableForFlag,
} from '../../etcd/settings/environment.js'
import {
  resolveSettings,
  runningSettings,
  type Settings,
  unitSettings,
} from '../../etcd/settings/settings.js'
import { parseExecStart } from '../../etcd/unit/parse-unit.js'
import { variablesIn } from '../../etcd/unit/service-settings.js'
import { rejectedSettingFindings } from '../../etcd/validation/validate.js'
import { type Message, ofMember } from '../../message.js'
import { readCertificate } from '../../pki/certificate.js'
import { flagChanges, ONLY_AT_BOOTSTRAP, wantedUnit } from '../differences/unit.js'
import { type HostFinding, when } from '../findings.js'
import { hostOf } from '../state/hosts.js'
import { installationOn } from '../state/installation.js'
import type { HostCheck } from './space.js'

/** The settings from outside its unit that a member gets at its next start. */
export interface NextStart {
  /** Variables from systemd, from drop-ins, and from the files that drop-ins name. */
  readonly variables: readonly Variable[]
  /** The command line that a drop-in runs in place of the unit's; undefined if there is none. */
  readonly commandOverride: ReturnType<typeof dropInCommand>
  /** Environment files that drop-ins require, and that do not exist. */
  readonly missingEnvFiles: readonly { readonly path: string; readonly source: string }[]
}

/**
 * Returns what a member's next start gets from outside our unit: variables, a drop-in's command, and missing
 * environment files. Undefined if its environment was not read.
 */
export const nextStartOf = (
  desired: Desired,
  { environment }: Pick<HostObserved, 'environment'>,
): NextStart | undefined => {
  if (environment === undefined) return undefined
  const unit = unitPath(desired.layout)
  const unset = desired.etcd.keepProxy ? [] : PROXY_VARIABLES
  return {
    variables: nextStartVariables(environment, { without: unit, unset }),
    commandOverride: dropInCommand(environment),
    missingEnvFiles: missingEnvironmentFiles(environment.given.filter(({ by }) => by !== unit)),
  }
}

const missingEnvironmentFiles = (rows: EnvironmentFact['given']): NextStart['missingEnvFiles'] =>
  rows
    .filter(({ kind }) => kind === 'missing')
    .map(({ file = '', by = '', line = 0 }) => ({ path: file, source: `${by}, line ${line}` }))

/** Returns the names of the flags that the member's unit will have, without dashes. */
export const wantedFlags = (desired: Desired, member: Member): readonly string[] =>
  (parseExecStart(wantedUnit(desired, member)) ?? [])
    .slice(1)
    .flatMap((arg) => /^--([^=]+)=/.exec(arg)?.[1] ?? [])

/**
 * Reports settings that would keep etcd from starting, or from running as requested. Inherited ones are
 * outside the unit, so neither a restart nor its rollback changes them.
 */
export const environmentFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
): readonly HostFinding[] => {
  const start = nextStartOf(desired, host)
  const rejected = flagValueFindings(desired, member, host)
  if (start === undefined) return rejected
  return [
    ...rejected,
    ...configFileFindings(start),
    ...variableConflictFindings(start, wantedFlags(desired, member)),
    ...dropInCommandFindings(start, wantedUnit(desired, member), host),
    ...missingFileFindings(start),
    ...forceFlagFindingsIn(
      resolveSettings({ argv: start.commandOverride?.argv ?? [], variables: start.variables }),
    ),
    ...droppedVariableFindings(desired, host, start),
  ]
}

/** Reports values that etcd rejects among the planned flags of a member and its inherited variables. */
export const flagValueFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
): readonly HostFinding[] => {
  const settings = resolveSettings({
    argv: ['etcd', ...memberFlags(desired, member).map(flagAsArgument)],
    variables: nextStartOf(desired, host)?.variables ?? [],
  })
  return rejectedSettingFindings(
    { version: desired.release.version, settings },
    { version: host.binaries.etcd?.version ?? '', settings: runningSettings(host) },
  )
}

/** Reports a member whose next start would use `force-new-cluster`, as left over from a repair. */
export const forceFlagFindings = (host: HostObserved): readonly HostFinding[] =>
  // The next start lacks the arguments of a script, which may pass them on to etcd.
  [installationOn(host).nextStart, unitSettings(host)].flatMap(forceFlagFindingsIn).slice(0, 1)

const forceFlagFindingsIn = (settings: Settings | undefined): readonly HostFinding[] => {
  const { value = '', source } = settings?.get('force-new-cluster') ?? {}
  return when(/^(?:1|t|true)$/i.test(value), {
    kind: 'force-flag-left',
    problem: `is started with force-new-cluster (${source}), which removes all other members from the cluster`,
    next: `remove that setting there, then run ${shell`systemctl daemon-reload`}`,
  })
}

/** Checks the settings of a member that is started with its existing unit, whichever tool wrote it. */
export const settingsCheck: HostCheck = {
  name: 'settings of the next start',
  blocks: ['start'],
  find: ({ host }) => [
    ...forceFlagFindings(host),
    ...missingFileFindings({ missingEnvFiles: missingEnvironmentFiles(host.environment?.given ?? []) }),
  ],
}

const RELOAD = `then run ${shell`systemctl daemon-reload`}`

/** ETCD_CONFIG_FILE makes etcd ignore all flags. */
const configFileFindings = ({ variables }: NextStart): readonly HostFinding[] => {
  const file = resolveSettings({ argv: [], variables }).configFile
  if (file === undefined) return []
  return [
    {
      kind: 'config-file-variable',
      problem: `ETCD_CONFIG_FILE makes etcd read all settings from ${file.source} and ignore its flags`,
      next: `remove that variable, move the settings that you need from the file to etcd-args, ${RELOAD}`,
      advisedFlags: [],
    },
  ]
}

/**
 * Reports variables whose flag is also set. Every release exits then, even if the value is equal or empty
 * (etcd pkg/flags/flag.go verifyEnv).
 */
const variableConflictFindings = (
  { variables }: NextStart,
  flags: readonly string[],
): readonly HostFinding[] => {
  const flagByVariable = new Map(flags.map((flag) => [variableForFlag(flag), flag]))
  return variables.flatMap((variable) => {
    const flag = flagByVariable.get(variable.name)
    if (flag === undefined) return []
    return [
      {
        kind: 'variable-conflicts-with-flag',
        problem: `${formatVariable(variable)} is set in ${variable.source}, and etcd does not start if both a variable and its flag --${flag} are set, even to the same value`,
        next: `unset it there, ${RELOAD}; the flag keeps the value from the inputs`,
      },
    ]
  })
}

const dropInCommandFindings = (
  { commandOverride }: NextStart,
  unitText: string,
  host: HostObserved,
): readonly HostFinding[] => {
  const wanted = parseExecStart(unitText)
  if (commandOverride === undefined || wanted === undefined) return []
  const differs =
    commandOverride.argv[0] !== wanted[0] ||
    flagChanges(commandOverride.argv, unitText, { isBootstrap: !host.hasMemberData }).length > 0
  return when(differs, {
    kind: 'drop-in-replaces-command',
    problem: `a drop-in overrides the command in its unit (${commandOverride.source})`,
    next: `move the flags that you need to etcd-args, remove ExecStart= from the drop-in, ${RELOAD}`,
    advisedFlags: [],
  })
}

const missingFileFindings = ({
  missingEnvFiles,
}: Pick<NextStart, 'missingEnvFiles'>): readonly HostFinding[] =>
  missingEnvFiles.map(({ path, source }) => ({
    kind: 'environment-file-missing',
    problem: `there is no ${path}, which ${source} names as EnvironmentFile=, and systemd does not start a service without it`,
    next: `create that file, or put a - before its path, ${RELOAD}`,
  }))

/**
 * Reports variables that the running release uses and the requested one ignores. etcd would only log a
 * warning, and run without the setting.
 */
const droppedVariableFindings = (
  desired: Desired,
  host: HostObserved,
  { variables }: NextStart,
): readonly HostFinding[] => {
  const runningVersion = host.binaries.etcd?.version ?? ''
  const used = (host.environment && processVariables(host.environment)) ?? []
  const { version } = desired.release
  return variables.flatMap((variable) => {
    const why = whyIgnored(variable, version)
    const inUse = used.some(({ name }) => name === variable.name)
    if (
      why === undefined ||
      !inUse ||
      runningVersion === '' ||
      whyIgnored(variable, runningVersion) !== undefined
    )
      return []
    return [
      {
        kind: 'variable-dropped',
        problem: `${formatVariable(variable)} (${variable.source}) is in use, and etcd ${version} ignores it (${why})`,
        next: `unset it there, put what you still need in etcd-args, in the form that ${version} accepts, ${RELOAD}`,
        advisedFlags: [],
      },
    ]
  })
}

/** Returns why a release ignores a variable; undefined if it does not, or if the value means "off" anyway. */
const whyIgnored = ({ name, value = '' }: Variable, version: string): string | undefined => {
  if (/^(?:|0|f|false|off)$/i.test(value)) return undefined
  const isNew = isTooNew(version, { name: flagForVariable(name) ?? '', value })
  return whyVariableIgnored(version, name, value) ?? (isNew ? 'it was added in a later minor' : undefined)
}

/**
 * The values that Go accepts for the TLS settings in GODEBUG. Any other value ends the program
 * (crypto/tls/policy.go, since 1.26.12).
 */
const TLS_POLICIES = { tlsauth: ['all', 'no256ecc'], tlskex: ['all', 'no256ecc', 'pq'] } as const

/** Keys that `tlsauth=no256ecc` refuses, in a certificate or in that of its CA. */
const REJECTED_KEY_TYPES: readonly string[] = ['ecdsa-p256', 'ed25519']

/**
 * Warns of GODEBUG settings that keep etcd from starting, or make it reject our certificates. These are only
 * warnings: an etcd built with an older Go ignores the settings, and its Go version is unknown until it runs.
 */
export const tlsPolicyWarnings = (
  { certificates }: Pick<Desired, 'certificates'>,
  variables: readonly Variable[],
): readonly string[] => {
  const variable = variables.find(({ name }) => name === 'GODEBUG')
  if (variable?.value === undefined) return []
  const { source, value } = variable
  // The last value of a repeated setting wins.
  const settings = new Map(value.split(',').map((one) => splitSetting(one)))
  const invalidWarnings = Object.entries(TLS_POLICIES).flatMap(([name, values]) => {
    const policy = settings.get(name) ?? ''
    return when(
      policy !== '' && !(values as readonly string[]).includes(policy),
      `GODEBUG has ${name}=${policy} (${source}), with which newer releases of etcd do not start; unset it there, then run ${shell`systemctl daemon-reload`}`,
    )
  })
  if (settings.get('tlsauth') !== 'no256ecc') return invalidWarnings
  const rejectionPrefix = `GODEBUG has tlsauth=no256ecc (${source}), with which newer releases of etcd reject`
  const ca = readCertificate(certificates.issuerPem ?? certificates.caPem)?.key ?? ''
  return [
    ...invalidWarnings,
    ...when(
      REJECTED_KEY_TYPES.includes(certificates.key),
      `${rejectionPrefix} members' certificates with a key of type ${certificates.key}; set certificate-key to ecdsa-p384, or unset it there, then run ${shell`systemctl daemon-reload`}`,
    ),
    ...when(
      REJECTED_KEY_TYPES.includes(ca),
      `${rejectionPrefix} all certificates of a CA whose key is of type ${ca}; rotate the CA to one with ecdsa-p384, or unset it there, then run ${shell`systemctl daemon-reload`}`,
    ),
  ]
}

const splitSetting = (setting: string): readonly [string, string] => {
  const [name = '', value = ''] = setting.split('=')
  return [name, value]
}

export interface NotesAndWarnings {
  readonly notes: readonly Message[]
  /** Problems that should be fixed, but do not block the plan. */
  readonly warnings: readonly Message[]
}

const PROXY_SETTINGS: readonly string[] = [...PROXY_VARIABLES, 'NO_PROXY', 'no_proxy']

/**
 * Returns notes on the variables that members inherit: in effect, changed by the next start, or ignored.
 * Warns of those that differ between members, and of harmful GODEBUG settings.
 */
export const environmentNotesAndWarnings = (desired: Desired, observed: Observed): NotesAndWarnings => {
  const requested = variablesIn(desired.etcd.systemdSettings).map(({ name }) => name)
  const isInherited = ({ name }: Variable): boolean => !requested.includes(name)
  const members = desired.members.map((member) => {
    const host = hostOf(observed, member)
    const next = relevantVariables(nextStartOf(desired, host)?.variables ?? []).filter(isInherited)
    const now = runningVariables(host)?.filter(isInherited)
    // `now` has the variables of the process (undefined if unknown), and `next` those of the next start.
    return { member: member.name, now, next, used: now ?? next }
  })
  const names = [...new Set(members.flatMap(({ used, next }) => [...used, ...next].map(({ name }) => name)))]
  const differing = names.filter(
    (name) => new Set(members.map(({ used }) => normalisedValue(used, name))).size > 1,
  )
  const { version } = desired.release
  return {
    warnings: [
      ...differing.map((name) => {
        const values = members.map(({ member, used }) => `${member} ${describeVariable(used, name)}`)
        const problem = `the members do not run with the same ${name}: ${values.join(', ')}`
        return flagForVariable(name) === undefined
          ? `${problem}; set it for all members with Environment= in systemd-settings, and remove it elsewhere`
          : {
              text: `${problem}; set it for all members in etcd-args, and remove the variable`,
              advisedFlags: [],
            }
      }),
      ...members.flatMap(({ member, next }) =>
        tlsPolicyWarnings(desired, next).map((warning) => ofMember(member, warning)),
      ),
    ],
    notes: members.flatMap(({ member, now, next, used }) => [
      ...used
        .filter(({ name }) => !differing.includes(name))
        .map((variable) =>
          ofMember(
            member,
            `${formatVariable(variable)} comes from ${variableSource(variable, next)}, and is in effect`,
          ),
        ),
      ...names
        .filter((name) => now !== undefined && normalisedValue(now, name) !== normalisedValue(next, name))
        .map((name) => ofMember(member, `its next start changes ${name}: ${describeVariable(next, name)}`)),
      ...next.flatMap((variable) => {
        const why = whyVariableIgnored(version, variable.name, variable.value ?? '')
        if (why === undefined) return []
        return ofMember(
          member,
          `etcd ${version} ignores ${formatVariable(variable)} in ${variable.source} (${why})`,
        )
      }),
    ]),
  }
}

/** Returns the `relevantVariables` of the running process; undefined if they are unknown. */
const runningVariables = ({ environment }: HostObserved): readonly Variable[] | undefined => {
  const variables = environment && processVariables(environment)
  return variables && relevantVariables(variables)
}

/**
 * Drops empty variables, proxy variables (which links.ts checks), and variables that matter only at
 * the bootstrap.
 */
const relevantVariables = (variables: readonly Variable[]): readonly Variable[] =>
  variables.filter(
    ({ name, value }) =>
      value !== '' &&
      !PROXY_SETTINGS.includes(name) &&
      !ONLY_AT_BOOTSTRAP.includes(`--${flagForVariable(name) ?? ''}`),
  )

/** Returns the value of a variable, with booleans in lower case: etcd reads `True` as `true`. */
const normalisedValue = (variables: readonly Variable[], name: string): string | undefined => {
  const value = variables.find((variable) => variable.name === name)?.value
  return /^true$/i.test(value ?? '') ? 'true' : /^false$/i.test(value ?? '') ? 'false' : value
}

const describeVariable = (variables: readonly Variable[], name: string): string => {
  const variable = variables.find((one) => one.name === name)
  if (variable === undefined) return 'without it'
  return `${variable.value === undefined ? 'with it' : variable.value} (${variable.source})`
}

const variableSource = (variable: Variable, next: readonly Variable[]): string =>
  next.find(({ name, value }) => name === variable.name && value === variable.value)?.source ??
  variable.source
