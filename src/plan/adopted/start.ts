/** Compares how an adopted member runs with how it would start again. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { isIpAddress, type Member, originOf } from '../../cluster/member.js'
import type { AdoptedFact, HostObserved } from '../../cluster/observed-host.js'
import { folderOf, overridePaths } from '../../cluster/places.js'
import { startAfterDropIn } from '../../etcd/drop-in.js'
import {
  flagForVariable,
  nextStartVariables,
  processVariables,
  type Variable,
} from '../../etcd/environment.js'
import { type ForeignStart, startLine } from '../../etcd/foreign-start.js'
import { flagsIn, isStray, runningSettings } from '../../etcd/settings.js'
import { sameCaBundle } from '../../pki/trust.js'
import { ONLY_AT_BOOTSTRAP } from '../differences/unit.js'
import { type HostFinding, when } from '../findings.js'
import { joinUnits } from '../locate/adopted-layout.js'
import { isLocalUrl } from '../locate/places.js'
import type { PlannedUnit } from '../plan.js'

export type AdoptedMember = HostObserved & { readonly adopted: AdoptedFact }

export const isAdopted = (host: HostObserved): host is AdoptedMember => host.adopted !== undefined

/** Returns everything that decides how systemd starts an adopted member. */
export const startOf = ({ adopted, environment, process }: AdoptedMember): ForeignStart => {
  const { dropIn } = overridePaths(adopted.layout)
  const { unitText, config: copy } = adopted.override
  const units = [...adopted.units, ...(unitText === undefined ? [] : [{ path: dropIn, unitText }])]
  return {
    units: units.map(({ path, unitText: text }) => ({ path, text })),
    variables: environment ? nextStartVariables(environment, { without: dropIn }) : [],
    argv: process?.argv,
    configs: [adopted.config, copy].flatMap((file) => (file ? { path: file.path, text: file.lines } : [])),
  }
}

/**
 * Returns the flags that open a cluster's only member to peers; undefined unless it is another tool's, and
 * so far advertises only loopback to them, as etcd does by default.
 */
export const flagsForPeers = (
  { peerUrl, address }: Member,
  host: HostObserved,
): readonly EtcdFlag[] | undefined => {
  const settings =
    isAdopted(host) && host.environment?.process && !isLocalUrl(peerUrl) ? runningSettings(host) : undefined
  if (settings === undefined || settings.configFile?.isRead === false) return undefined
  if (!settings.urls('initial-advertise-peer-urls').every(isLocalUrl)) return undefined
  const listening = settings.urls('listen-peer-urls')
  // etcd listens only at IP addresses.
  const own = isIpAddress(address) ? peerUrl : originOf(new URL(peerUrl), '0.0.0.0')
  const isOpen = listening.some((url) => url === own || url.includes('//0.0.0.0:') || url.includes('//[::]:'))
  return [
    { name: 'initial-advertise-peer-urls', value: peerUrl },
    ...when(!isOpen, { name: 'listen-peer-urls', value: own }),
  ]
}

/** Forecasts an adopted member after it was restarted with a new drop-in. */
export const withDropIn = (host: AdoptedMember, { settled: unitText, config }: PlannedUnit): HostObserved => {
  const { adopted, service } = host
  const paths = overridePaths(adopted.layout)
  const files = { dropIn: unitText, ...(config !== undefined && { config }) }
  const { argv = [] } = startAfterDropIn(startOf(host), folderOf(paths.dropIn), files)
  const override = {
    unitText,
    ...(config !== undefined && { config: { path: paths.config, lines: config } }),
  }
  const unit = { mode: '644', owner: 'root', text: joinUnits([...adopted.units, override]) }
  return {
    ...host,
    adopted: { ...adopted, override },
    service: { ...service, unit },
    process: { pid: service.mainPid, exeSha256: '', argv },
  }
}

/** A setting whose value in the files differs from that in the process. */
export interface Edit {
  readonly kind: 'flag' | 'variable' | 'config file'
  /** The flag without dashes; empty for a config file, of which only the time of the change is known. */
  readonly name: string
  /** Empty if it is not set. Either may be secret. */
  readonly from: string
  readonly to: string
  /** The edit as a message names it. */
  readonly shown: string
}

/** Returns the edits of etcd's variables. Those that matter only at the bootstrap are left out. */
export const editedVariables = ({ environment }: HostObserved): readonly Edit[] => {
  const now = environment && processVariables(environment)
  if (environment === undefined || now === undefined) return []
  const next = nextStartVariables(environment)
  const named = (all: readonly Variable[], name: string) => all.find((variable) => variable.name === name)
  return [...new Set([...now, ...next].map(({ name }) => name))].flatMap((name) => {
    const flag = flagForVariable(name)
    const { value = '', source = 'removed' } = named(next, name) ?? {}
    // systemd expands specifiers such as %H.
    const from = named(now, name)?.value ?? ''
    const isSame = value.includes('%') || value === from
    return isSame || flag === undefined || ONLY_AT_BOOTSTRAP.includes(`--${flag}`)
      ? []
      : { kind: 'variable' as const, name: flag, from, to: value, shown: `${name} (${source})` }
  })
}

/** Returns the edits of flags in ExecStart=. Those that matter only at the bootstrap are left out. */
const editedFlags = (host: AdoptedMember): readonly Edit[] => {
  const { path, program, args } = startLine(startOf(host).units)
  if (host.process === undefined || program === '') return []
  const now = flagsIn(host.process.argv)
  const next = new Map<string, string | undefined>(
    args.flatMap(({ name, value }) => (name === '' ? [] : [[`--${name}`, value] as const])),
  )
  // A word such as $DAEMON_ARGS may stand for any flag.
  const isComplete = args.every(({ name }) => name !== '')
  return [
    ...[...next].flatMap(([flag, value]) =>
      now.get(flag)?.some((one) => one === (value ?? one)) ? [] : flag,
    ),
    ...[...now.keys()].filter((flag) => isComplete && !isStray(flag) && !next.has(flag)),
  ]
    .filter((flag) => !ONLY_AT_BOOTSTRAP.includes(flag))
    .map((flag) => ({
      kind: 'flag',
      name: flag.slice(2),
      from: now.get(flag)?.at(-1) ?? '',
      to: next.get(flag) ?? '',
      shown: `${flag} (${path})`,
    }))
}

export const pendingEditsOfAdopted = (host: AdoptedMember): readonly Edit[] => {
  const { configChangedSince, config, override } = host.adopted
  const shown = (override.config ?? config)?.path ?? 'its config file'
  return [
    ...editedFlags(host),
    ...editedVariables(host),
    ...when(configChangedSince, { kind: 'config file', name: '', from: '', to: '', shown }),
  ]
}

/**
 * Reports settings of an adopted member that were edited since it started, and missing environment files. Any
 * restart would be affected by them, and reverting our own change would not help. Reports nothing while a
 * change of ours is unconfirmed.
 */
export const pendingEditFindings = (host: AdoptedMember): readonly HostFinding[] => {
  // The files of an unconfirmed change are ours, and are reverted or confirmed first.
  if (host.unconfirmed) return []
  const edited = pendingEditsOfAdopted(host).map(({ shown }) => shown)
  const missing = (host.environment?.given ?? []).filter(({ kind }) => kind === 'missing')

  return [
    ...when(edited.length > 0, {
      kind: 'edited-since-start',
      problem: `its settings were edited after it started, and a restart would apply them: ${edited.join(', ')}`,
      next: 'undo those edits, or check them and first run operation: restart, which applies them one member at a time',
    }),
    ...missing.map(({ file, by }) => ({
      kind: 'environment-file-missing',
      problem: `there is no ${file}, which ${by} needs to start it`,
      next: 'restore that file',
    })),
  ]
}

/**
 * Checks whether the hosts have another tool's cluster that no CA has a part in: it uses plain HTTP, or
 * certificates that each member makes itself.
 */
export const runsWithoutCa = (hosts: readonly HostObserved[]): boolean =>
  hosts.some(({ adopted, runBy }) => adopted ?? runBy) &&
  hosts.every(({ adopted, runBy, files }) => {
    // A file that is named counts even if it cannot be read.
    const named = Object.values(adopted?.layout.adopted?.files ?? {}).filter(({ path }) => path !== '')
    return (adopted ?? runBy) === undefined || (!files.ca?.text && named.length === 0)
  })

/**
 * Checks whether a member has what `layout: own` needs and no input can give it: TLS with the same CAs for
 * clients and peers. Advice names that input only then.
 */
export const fitsOwnLayout = ({ files, adopted }: HostObserved): boolean =>
  Boolean(files.ca?.text) && sameCaBundle(files.ca?.text ?? '', adopted?.peerCaPem ?? '')

export const allFitOwnLayout = (hosts: readonly HostObserved[]): boolean =>
  hosts.filter(isAdopted).every(fitsOwnLayout)

/** Returns the end of advice that `layout: own` would follow too; empty if the member cannot get it. */
export const orOwnLayout = (host: HostObserved): string =>
  fitsOwnLayout(host) ? ', or set layout to own' : ''
