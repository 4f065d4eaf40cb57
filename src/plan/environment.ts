import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { EnvironmentFact, HostObserved } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import { unitPath } from '../cluster/places.js'
import {
  PROXY_VARIABLES,
  givenVariables,
  type Variable,
  shown,
  variableOf,
  processVariables,
  flagOf,
} from '../etcd/environment.js'
import { ignoredBy } from '../etcd/judge-flag.js'
import { parseExecStart } from '../etcd/parse-unit.js'
import { configFileOf } from '../etcd/settings.js'
import { readCertificate } from '../pki/certificate.js'
import { hostOf } from './evidence.js'
import type { HostFinding } from './space.js'
import { flagChanges, ONLY_AT_BOOTSTRAP, wantedUnit } from './unit-differs.js'

/** What a member is to be started with. */
export interface NextStart {
  /** What it is given beside its unit, which is ours by then: by systemd, drop-ins and the files that these name. */
  readonly variables: readonly Variable[]
  /** The command line that a drop-in starts in place of the unit's; undefined: none does. */
  readonly replaced: { readonly source: string; readonly argv: readonly string[] } | undefined
  /** Files that have to be there and are not. */
  readonly missing: readonly { readonly path: string; readonly source: string }[]
}

/** What the next start of a member inherits, once its unit is the one asked for; undefined where its host was not asked. */
export const nextStartOf = (
  desired: Desired,
  { environment }: Pick<HostObserved, 'environment'>,
): NextStart | undefined => {
  if (environment === undefined) return undefined
  const unit = unitPath(desired.layout)
  const unset = desired.etcd.keepProxy ? [] : PROXY_VARIABLES
  return {
    variables: givenVariables(environment, { without: unit, unset }),
    replaced: replacedStart(environment),
    missing: environment.given
      .filter(({ kind, by }) => kind === 'missing' && by !== unit)
      .map(({ file = '', by = '', line = 0 }) => ({ path: file, source: `${by}, line ${line}` })),
  }
}

/** The flags that the unit of a member will have, without dashes. */
export const wantedFlags = (desired: Desired, member: Member): readonly string[] =>
  (parseExecStart(wantedUnit(desired, member)) ?? [])
    .slice(1)
    .flatMap((word) => /^--([^=]+)=/.exec(word)?.[1] ?? [])

/** Of the lines of all drop-ins, in order: a line that ends in a backslash goes on in the next one. */
const replacedStart = ({ given }: EnvironmentFact): NextStart['replaced'] => {
  const rows = given.filter(({ kind }) => kind === 'start')
  const text = rows
    .map((row, index) => (isContinuation(rows, index) ? '' : 'ExecStart=') + row.text)
    .join('\n')
  const argv = parseExecStart(`[Service]\n${text}\n`)
  const first = rows.findLast(({ text: line }, index) => line !== '' && !isContinuation(rows, index))
  return argv === undefined || first === undefined
    ? undefined
    : { source: `${first.file}, line ${first.line}`, argv }
}

const isContinuation = (rows: readonly { readonly text: string }[], index: number): boolean =>
  rows[index - 1]?.text.endsWith('\\') ?? false

/**
 * What a member inherits at its next start that would keep its etcd from starting, or from running as asked: none of it can be seen in its
 * unit, and no restart, nor the revert of one, changes it.
 */
export const environmentFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
): readonly HostFinding[] => {
  const start = nextStartOf(desired, host)
  if (start === undefined) return []
  return [
    ...configFile(start),
    ...conflicts(start, wantedFlags(desired, member)),
    ...replacements(start, wantedUnit(desired, member), host),
    ...missing(start),
    ...losses(desired, host, start),
  ]
}

const RELOAD = 'then run systemctl daemon-reload'

const configFile = ({ variables }: NextStart): readonly HostFinding[] => {
  const file = configFileOf({ argv: [], variables })
  return file === undefined
    ? []
    : [
        {
          kind: 'config-file-variable',
          problem: `ETCD_CONFIG_FILE makes etcd read all settings from ${file.source} and ignore its flags`,
          next: `remove that variable, move the settings that you need from the file to etcd-args, ${RELOAD}`,
        },
      ]
}

/** Fatal in every release, with an equal or an empty value too (etcd pkg/flags/flag.go verifyEnv). */
const conflicts = ({ variables }: NextStart, flags: readonly string[]): readonly HostFinding[] => {
  const taken = new Map(flags.map((flag) => [variableOf(flag), flag]))
  return variables.flatMap((variable) => {
    const flag = taken.get(variable.name)
    return flag === undefined
      ? []
      : [
          {
            kind: 'variable-conflicts-with-flag',
            problem: `${shown(variable)} is set in ${variable.source}, and etcd does not start if both a variable and its flag --${flag} are set, even to the same value`,
            next: `unset it there, ${RELOAD}; the flag keeps the value from the inputs`,
          },
        ]
  })
}

const replacements = (
  { replaced }: NextStart,
  unitText: string,
  host: HostObserved,
): readonly HostFinding[] => {
  const wanted = parseExecStart(unitText)
  if (replaced === undefined || wanted === undefined) return []
  const differs =
    replaced.argv[0] !== wanted[0] ||
    flagChanges(replaced.argv, unitText, { founding: !host.hasMemberData }).length > 0
  return differs
    ? [
        {
          kind: 'drop-in-replaces-command',
          problem: `a drop-in overrides the command in its unit (${replaced.source})`,
          next: `move the flags that you need to etcd-args, remove ExecStart= from the drop-in, ${RELOAD}`,
        },
      ]
    : []
}

const missing = ({ missing: files }: NextStart): readonly HostFinding[] =>
  files.map(({ path, source }) => ({
    kind: 'environment-file-missing',
    problem: `there is no ${path}, which ${source} names as EnvironmentFile=, and systemd does not start a service without it`,
    next: `create that file, or put a - before its path, ${RELOAD}`,
  }))

/**
 * A variable that the running release goes by and the one asked for does not know is gone without a word but a warning in the
 * journal: what was switched on by it is off.
 */
const losses = (desired: Desired, host: HostObserved, { variables }: NextStart): readonly HostFinding[] => {
  const runs = host.binaries.etcd?.version ?? ''
  const used = (host.environment && processVariables(host.environment)) ?? []
  const { version } = desired.release
  return variables.flatMap((variable) => {
    const why = whyLost(variable, version)
    const inUse = used.some(({ name }) => name === variable.name)
    return why === undefined || !inUse || runs === '' || whyLost(variable, runs) !== undefined
      ? []
      : [
          {
            kind: 'variable-dropped',
            problem: `${shown(variable)} (${variable.source}) is in use, and etcd ${version} ignores it (${why})`,
            next: `unset it there, put what you still need in etcd-args, in the form that ${version} accepts, ${RELOAD}`,
          },
        ]
  })
}

/** What is off already cannot be lost. */
const whyLost = ({ name, value = '' }: Variable, version: string): string | undefined =>
  /^(?:|0|f|false|off)$/i.test(value) ? undefined : ignoredBy(version, name, value)

/** What Go takes for a setting of GODEBUG that says what TLS may use; any other value ends the program (crypto/tls/policy.go, since 1.26.12). */
const KNOWN = { tlsauth: ['all', 'no256ecc'], tlskex: ['all', 'no256ecc', 'pq'] } as const

/** Keys that `tlsauth=no256ecc` refuses, in a certificate or in that of its CA. */
const REFUSED: readonly string[] = ['ecdsa-p256', 'ed25519']

/**
 * What GODEBUG keeps a member from, each a clause that follows its name. Only warned of: a release of etcd that was built with an older Go takes no notice
 * of it, and which Go that was is not known before the release runs.
 */
export const tlsPolicyWarnings = (
  { certificates }: Pick<Desired, 'certificates'>,
  variables: readonly Variable[],
): readonly string[] => {
  const variable = variables.find(({ name }) => name === 'GODEBUG')
  if (variable?.value === undefined) return []
  const { source, value } = variable
  // Of a setting that is given twice the last one counts.
  const settings = new Map(value.split(',').map((one) => pairIn(one)))
  const unknown = Object.entries(KNOWN).flatMap(([name, values]) => {
    const policy = settings.get(name) ?? ''
    return policy === '' || (values as readonly string[]).includes(policy)
      ? []
      : [
          `GODEBUG has ${name}=${policy} (${source}), with which newer releases of etcd do not start; unset it there, then run systemctl daemon-reload`,
        ]
  })
  if (settings.get('tlsauth') !== 'no256ecc') return unknown
  const refuses = `GODEBUG has tlsauth=no256ecc (${source}), with which newer releases of etcd reject`
  const ca = readCertificate(certificates.issuerPem ?? certificates.caPem)?.key ?? ''
  return [
    ...unknown,
    ...(REFUSED.includes(certificates.key)
      ? [
          `${refuses} members' certificates with a key of type ${certificates.key}; set certificate-key to ecdsa-p384, or unset it there, then run systemctl daemon-reload`,
        ]
      : []),
    ...(REFUSED.includes(ca)
      ? [
          `${refuses} all certificates of a CA whose key is of type ${ca}; change the CA to one with ecdsa-p384, or unset it there, then run systemctl daemon-reload`,
        ]
      : []),
  ]
}

const pairIn = (setting: string): readonly [string, string] => {
  const [name = '', value = ''] = setting.split('=')
  return [name, value]
}

export interface EnvironmentSaid {
  readonly notes: readonly string[]
  /** What should not stay as it is, though it keeps nothing from going on. */
  readonly warnings: readonly string[]
}

const SPARED: readonly string[] = [...PROXY_VARIABLES, 'NO_PROXY', 'no_proxy']

/**
 * What the members take from their environment besides what the inputs ask for: said, so that nobody looks for it in the unit, and
 * warned of where it is not the same for all, as most settings have to be.
 */
export const environmentSaid = (desired: Desired, observed: Observed): EnvironmentSaid => {
  const members = desired.members.map((member) => {
    const host = hostOf(observed, member)
    const next = counting(nextStartOf(desired, host)?.variables ?? [])
    const now = nowOf(host)
    return { member: member.name, now, next, used: now ?? next }
  })
  const names = [...new Set(members.flatMap(({ used, next }) => [...used, ...next].map(({ name }) => name)))]
  const differing = names.filter((name) => new Set(members.map(({ used }) => valueOf(used, name))).size > 1)
  const { version } = desired.release
  return {
    warnings: [
      ...differing.map(
        (name) =>
          `the members do not run with the same ${name}: ${members
            .map(({ member, used }) => `${member} ${described(used, name)}`)
            .join(', ')}; set it for all members in etcd-args, and remove the variable`,
      ),
      ...members.flatMap(({ member, next }) =>
        tlsPolicyWarnings(desired, next).map((warning) => `${member}: ${warning}`),
      ),
    ],
    notes: members.flatMap(({ member, now, next, used }) => [
      ...used
        .filter(({ name }) => !differing.includes(name))
        .map(
          (variable) =>
            `${member}: ${shown(variable)} comes from ${placeOf(variable, next)}, and is in effect`,
        ),
      ...names
        .filter((name) => now !== undefined && valueOf(now, name) !== valueOf(next, name))
        .map((name) => `${member}: its next start changes ${name}: ${described(next, name)}`),
      ...next.flatMap((variable) => {
        const why = ignoredBy(version, variable.name, variable.value ?? '')
        return why === undefined
          ? []
          : [`${member}: etcd ${version} ignores ${shown(variable)} in ${variable.source} (${why})`]
      }),
    ]),
  }
}

const nowOf = ({ environment }: HostObserved): readonly Variable[] | undefined => {
  const now = environment && processVariables(environment)
  return now && counting(now)
}

/** Proxies are judged by where they lead, and who a member is comes from its data (etcd server/etcdserver/bootstrap.go). */
const counting = (variables: readonly Variable[]): readonly Variable[] =>
  variables.filter(
    ({ name, value }) =>
      value !== '' && !SPARED.includes(name) && !ONLY_AT_BOOTSTRAP.includes(`--${flagOf(name) ?? ''}`),
  )

/** `True` is `true` to etcd (strconv.ParseBool). */
const valueOf = (variables: readonly Variable[], name: string): string | undefined => {
  const value = variables.find((variable) => variable.name === name)?.value
  return /^true$/i.test(value ?? '') ? 'true' : /^false$/i.test(value ?? '') ? 'false' : value
}

const described = (variables: readonly Variable[], name: string): string => {
  const variable = variables.find((one) => one.name === name)
  if (variable === undefined) return 'without it'
  return `${variable.value === undefined ? 'with it' : variable.value} (${variable.source})`
}

/** The process itself does not know where a variable of its came from. */
const placeOf = (variable: Variable, next: readonly Variable[]): string =>
  next.find(({ name, value }) => name === variable.name && value === variable.value)?.source ??
  variable.source
