/**
 * Changes the binary and settings of an adopted member, which another tool installed, with one systemd
 * drop-in. The other tool's files, and so its "original" settings, stay unchanged. Start at `planDropIn`.
 *
 * The drop-in repeats the unit's ExecStart= and appends flags. It unsets each such flag's `ETCD_*` variable,
 * because etcd exits if both are set. With a config file etcd ignores both, so the drop-in points to a
 * changed copy of the file. The drop-in's comments record the overrides that the user has requested. Each
 * plan derives the drop-in again from those and from the other tool's files.
 */
import { shell } from '../../advised-command.js'
import type { EtcdFlag } from '../../cluster/desired.js'
import { UNIT_HEADING } from '../../cluster/paths.js'
import { FLAG_CATALOGUE } from '../flags/catalogue.js'
import { REMOVE_FROM_ETCD_ARGS, whyFlagUnknown } from '../flags/check-flag.js'
import { isTooNew, translateForDowngrade } from '../releases/downgrade-flags.js'
import {
  FEATURE_GATES_FLAG,
  isAlreadySetIn,
  isRemovedFlag,
  TEMPORARY_SNAPSHOT_COUNT,
  successorOf,
  translateFlag,
} from '../releases/upgrade-flags.js'
import {
  canonicalValue,
  configDefaultsNeededBy,
  isBooleanFlag,
  whyNotInConfigFile,
  editConfigText,
} from '../settings/config-keys.js'
import { NOT_SHOWN, redactValue } from '../settings/redact.js'
import type { Setting } from '../settings/settings.js'
import { clientCertAuthFindings, keepsAddresses, tlsEdits } from '../settings/tls.js'
import {
  CONFIG_COPY,
  DROP_IN,
  type StartConfig,
  isOurOverrideFile,
  execStartFlags,
  foreignSettings,
  type ForeignSettings,
  unquoteUnitWord,
} from '../unit/foreign-start.js'
import { systemdSettingChanges } from '../unit/settings-block.js'
import { rejectedSettingFindings } from '../validation/validate.js'
import { configDefaultsFor } from './config-defaults.js'
import { listenerEdits } from './local-listener.js'
import type { Obstacle } from './obstacle.js'
import { mergeWithRecordedOverrides, type RequestedOverrides } from './merge-overrides.js'
import { type DropInOverrides, flagAsArgument, type RecordedOverrides, renderDropIn } from './text.js'

export interface DropInSpec extends RequestedOverrides {
  /** The path of `NAME.service.d`. */
  readonly dropInDir: string
  /** The release for which the member's present settings are written. */
  readonly runningVersion: string
  /** An alternative to using a drop-in, which is appended to the advice of obstacles. */
  readonly adviceSuffix?: string
}

export interface DropInFiles {
  readonly dropIn: string
  /** The copy of the config file. It may hold secrets, so only root and the member may read it. */
  readonly config?: string
}

type OverrideInput = 'etcd-args' | 'metrics-urls' | 'local-http-listener'

export interface DropInPlan {
  readonly findings: readonly Obstacle[]
  /** One clause for each setting that changes, without secrets: `--snapshot-count: 10000 -> 50000`. */
  readonly changes: readonly string[]
  readonly changedFlags?: readonly string[]
  /** The inputs, given now or recorded earlier, that are not in effect on the member. */
  readonly unappliedInputs: readonly OverrideInput[]
  /** True if the new drop-in ends the low `--snapshot-count` that an upgrade has set for one step. */
  readonly removesSnapshotCount?: boolean
  /** Absent if nothing changes, or if there are findings. */
  readonly files?: DropInFiles
  /** The binary of the next start, and the one that the unit starts without the drop-in. */
  readonly program: string
  readonly originalProgram: string
  /** The flags that the drop-in sets, to be tried with the binary before a member is stopped. */
  readonly flags: readonly EtcdFlag[]
  /** The names of the flags that the drop-in sets or removes. */
  readonly overridden: readonly string[]
}

/** The differences from the other tool's settings. */
interface Edits {
  readonly set: readonly EtcdFlag[]
  readonly removed: readonly string[]
  readonly findings: readonly Obstacle[]
}

const settingAsFlag = ({ name, value = '' }: Setting): EtcdFlag => ({ name, value })

/**
 * Decides which flags a drop-in sets and which of the other tool's it removes, so that the target release
 * runs with the requested settings. Flags that the release has dropped, or does not have yet, are translated;
 * one that cannot be, or a listener that cannot be applied, is a finding.
 */
const dropInFlagEdits = (
  original: readonly Setting[],
  overrides: RecordedOverrides,
  spec: DropInSpec,
): Edits => {
  const { args = [], peerFlags = [], metricsUrls, localHttpListener } = overrides
  const originalFlags = original.filter(({ value }) => value !== undefined).map(settingAsFlag)
  const tls = tlsEdits([...originalFlags, ...peerFlags], overrides.tls, localHttpListener)
  const listener = listenerEdits([...originalFlags, ...tls], localHttpListener, spec.adviceSuffix)
  const requested = [
    ...args,
    ...peerFlags,
    ...tls,
    // An upgrade sets this flag for one step only, so it is not among the recorded overrides.
    ...(spec.args?.includes(TEMPORARY_SNAPSHOT_COUNT) ? [TEMPORARY_SNAPSHOT_COUNT] : []),
    ...(metricsUrls === undefined ? [] : [{ name: 'listen-metrics-urls', value: metricsUrls }]),
    ...listener.set,
  ]
  const set = new Map(requested.map(({ name, value }) => [name, value]))
  const notOverridden = original.filter(({ name }) => !set.has(name))
  // etcd 3.6 exits if a setting is there under both its old and its new name.
  const duplicates = notOverridden.filter((flag) => isRequestedUnderOtherName(settingAsFlag(flag), requested))
  const merged = [
    ...notOverridden.filter((flag) => !duplicates.includes(flag)),
    ...[...set].map(([name, value]): Setting => ({ name, value, source: 'etcd-args', from: 'flag' })),
  ]
  // Translating a setting that the running release already ignores would enable it. Such a setting is left
  // alone, unless an earlier drop-in has translated it or it is a flag, which etcd never ignores.
  const needsTranslation = (lacks: typeof isRemovedFlag, flag: Setting, isInEffect = false): boolean =>
    lacks(spec.version, settingAsFlag(flag)) &&
    (isInEffect ||
      overrides.translatedFlags.includes(flag.name) ||
      !lacks(spec.runningVersion, settingAsFlag(flag)))
  const tooNew = merged.filter((flag) => needsTranslation(isTooNew, flag))
  const dropped = merged.filter((flag) => needsTranslation(isRemovedFlag, flag, flag.from === 'flag'))
  const unsupported = [...dropped, ...tooNew]
  const translate = (flag: Setting) =>
    (tooNew.includes(flag) ? translateForDowngrade : translateFlag)(spec.version, flag)
  const supportedFlags = merged.filter((flag) => !unsupported.includes(flag)).map(settingAsFlag)
  for (const { name } of unsupported) set.delete(name)
  for (const successor of unsupported.flatMap((flag) => translate(flag) ?? [])) {
    if (isAlreadySetIn(supportedFlags, successor)) continue
    const gates =
      set.get(FEATURE_GATES_FLAG) ?? supportedFlags.find(({ name }) => name === FEATURE_GATES_FLAG)?.value
    set.set(
      successor.name,
      successor.name === FEATURE_GATES_FLAG && gates ? `${gates},${successor.value}` : successor.value,
    )
  }
  const untranslatable = unsupported.filter((flag) => translate(flag) === undefined)
  return {
    set: [...set].map(([name, value]) => ({ name, value })),
    removed: [...duplicates, ...unsupported].map(({ name }) => name),
    findings: [
      ...listener.findings,
      ...untranslatable.map((flag) => droppedSettingFinding(flag, spec, tooNew.includes(flag))),
    ],
  }
}

/** Checks whether `requested` has `flag` under its later name, or with the prefix `experimental-`. */
const isRequestedUnderOtherName = (flag: EtcdFlag, requested: readonly EtcdFlag[]): boolean => {
  const successor = successorOf(flag)
  return (
    (successor !== undefined && isAlreadySetIn(requested, successor)) ||
    requested.some(({ name }) => name === `experimental-${flag.name}`)
  )
}

const droppedSettingFinding = (
  { name, source }: Setting,
  { runningVersion, version }: DropInSpec,
  isNew: boolean,
): Obstacle => ({
  kind: 'setting-dropped',
  problem: `it runs with --${name} (${source}), which etcd ${version} ${isNew ? 'does not have in that form' : 'has dropped'}, and which cannot be translated`,
  ...droppedSettingRemedy({ name, source }, runningVersion),
})

const droppedSettingRemedy = ({ name, source }: Pick<Setting, 'name' | 'source'>, runningVersion: string) => {
  if (source === 'etcd-args') return { next: REMOVE_FROM_ETCD_ARGS, advisedFlags: [name] }
  // `etcd-args` cannot name a flag that the running release lacks too.
  if (!isBooleanFlag(name) || isRemovedFlag(runningVersion, { name, value: 'false' }))
    return { next: 'if nothing needs it, remove it there and restart the member' }
  const next = `if nothing needs it, first deploy ${runningVersion} with --${name}=false in etcd-args, then repeat this run without that flag`
  return { next, advisedFlags: [name] }
}

/**
 * With a config file etcd ignores flags, so this moves the edits into a copy of that file (`config`).
 * `execStartEdits` has the findings and the edits that remain for ExecStart=: all edits without a config
 * file, or else only `--config-file` and the removal of unsupported flags.
 */
const moveEditsToConfigCopy = (
  start: StartConfig,
  original: ForeignSettings,
  edits: Edits,
  { version, dropInDir, adviceSuffix = '' }: DropInSpec,
) => {
  if (original.config === undefined) return { execStartEdits: edits }
  const { path, text } = original.config
  // etcd parses its flags although it does not use them. A dropped key needs no copy, because it is ignored.
  const removed = execStartFlags(start, original.line)
    .filter((flag) => [isRemovedFlag, isTooNew].some((lacks) => lacks(version, settingAsFlag(flag))))
    .map(({ name }) => name)
  if (text !== undefined && edits.set.length === 0) return { execStartEdits: { ...edits, removed } }
  const copy = text === undefined ? undefined : editConfigText(text, edits.set, edits.removed)
  const noKeyFindings = edits.set.flatMap((flag) => {
    const why = whyNotInConfigFile(flag, version)
    const problem = `it reads only ${path}, and --${flag.name} ${why}`
    return why === undefined
      ? []
      : [{ kind: 'flag-has-no-key' as const, problem, next: `change etcd-args${adviceSuffix}` }]
  })
  const unreadable = {
    kind: 'config-file-unreadable' as const,
    problem: `${path} cannot be read, or is not plain YAML or JSON`,
    next: 'make it readable for the member, and write its values without anchors',
  }
  const findings = [...edits.findings, ...noKeyFindings, ...(copy === undefined ? [unreadable] : [])]
  const set = [{ name: 'config-file', value: `${dropInDir}/${CONFIG_COPY}` }]
  const config = `# Copy of ${path}\n${UNIT_HEADING}\n${copy ?? ''}`
  return { execStartEdits: { set, removed, findings }, config }
}

/**
 * Returns findings if a drop-in cannot change ExecStart= as needed: etcd is started through a
 * script, a later drop-in overrides ours, or a flag that must go comes from a variable.
 */
const execStartFindings = (
  start: StartConfig,
  { line }: ForeignSettings,
  { removed }: Edits,
  { adviceSuffix = '' }: DropInSpec,
): Obstacle[] => {
  if (line.program === '') {
    const problem = `ExecStart= in ${line.path} starts etcd through a script, or a shell that does more than set variables, which a drop-in cannot change`
    return [{ kind: 'start-wrapped', problem, next: `start etcd directly there${adviceSuffix}` }]
  }
  if (line.path.endsWith('.conf') && line.path.slice(line.path.lastIndexOf('/') + 1) > DROP_IN) {
    const problem = `${line.path} sets ExecStart=, and would override ${DROP_IN}`
    const next = `put 10- before the name of that file, then run ${shell`systemctl daemon-reload`}`
    return [{ kind: 'drop-in-overridden', problem, next }]
  }
  const literalNames = new Set(line.args.flatMap(({ name, value }) => (value === undefined ? [] : [name])))
  return execStartFlags(start, line)
    .filter(({ name, from }) => removed.includes(name) && (from === 'expansion' || !literalNames.has(name)))
    .map(({ name }) => ({
      kind: 'flag-from-variable' as const,
      problem: `--${name} must be removed, but comes from a variable in ExecStart= of ${line.path}`,
      next: 'remove it there, and restart the member',
    }))
}

const dropInUnknownFlagFindings = ({ set }: Edits, { version }: DropInSpec): readonly Obstacle[] =>
  set.flatMap((flag) => {
    const why = whyFlagUnknown(version, flag)
    if (why === undefined) return []
    const problem = `--${flag.name} ${why}`
    return [{ kind: 'flag-unknown-to-release' as const, problem, next: 'change etcd-args' }]
  })

/** A member with data ignores these flags, which other tools rewrite whenever members change. */
const BOOTSTRAP_FLAG = /^(?:initial-cluster|initial-advertise-peer-urls|discovery)/

/**
 * Returns the settings that differ between two starts of a member, each with a clause for the plan that hides
 * secrets: `--snapshot-count: 10000 -> 50000`. Bootstrap flags are left out unless they are in `requested`.
 */
const settingChanges = (current: ForeignSettings, next: ForeignSettings, requested: readonly string[]) => {
  const valuesOf = ({ all }: ForeignSettings) =>
    new Map(all.map(({ name, value = NOT_SHOWN }) => [name, canonicalValue({ name, value })]))
  const [before, after] = [valuesOf(current), valuesOf(next)]
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter(
      (name) =>
        (requested.includes(name) || !BOOTSTRAP_FLAG.test(name)) && before.get(name) !== after.get(name),
    )
    .map((name) => {
      const shown = (value = '(none)'): string => redactValue(`--${name}`, value) || '""'
      return { name, clause: `--${name}: ${shown(before.get(name))} -> ${shown(after.get(name))}` }
    })
}

/** Returns the inputs that are not in effect yet. `changed` names the flags that a new drop-in changes. */
const findUnappliedInputs = (
  overrides: DropInOverrides,
  current: ForeignSettings,
  changed: readonly string[],
): readonly OverrideInput[] => {
  const { args = [], metricsUrls, localHttpListener } = overrides
  const rows: readonly (readonly [OverrideInput, boolean])[] = [
    [
      'etcd-args',
      [...args, ...args.flatMap(configDefaultsNeededBy)].some(({ name }) => changed.includes(name)),
    ],
    ['metrics-urls', metricsUrls !== undefined && changed.includes('listen-metrics-urls')],
    ['local-http-listener', listenerEdits(current.knownFlags, localHttpListener).set.length > 0],
  ]
  return rows.flatMap(([input, isUnmet]) => (isUnmet ? input : []))
}

/**
 * Returns, as one text, the parts of ExecStart= that cannot be compared as settings: whatever precedes the
 * binary, arguments with variables or specifiers, and arguments that are not flags.
 */
const unresolvedStartArguments = ({ line }: ForeignSettings): string =>
  [
    line.beforeProgram,
    ...line.args.flatMap(({ rawText, value }) => (value === undefined ? [rawText] : [])),
  ].join(' ')

/**
 * Returns a finding for each changed flag in `names` that defines the member (name, directories, URLs, TLS
 * files) or forces a new cluster. The client and metrics listeners are exempt. Somebody has changed such a
 * flag in the other tool's files since our drop-in was written, and a restart must not apply that change.
 */
const riskyUnitChangeFindings = (
  names: readonly string[],
  { config, line }: ForeignSettings,
): readonly Obstacle[] =>
  names
    .filter((name) => FLAG_CATALOGUE.get(name)?.owningInputs !== undefined || name === 'force-new-cluster')
    .filter((name) => name !== 'listen-metrics-urls' && name !== 'listen-client-urls')
    .map((name) => ({
      kind: 'changed-below-drop-in' as const,
      problem: `--${name} in ${config?.path ?? line.path} has changed since ${DROP_IN} was written, and is not in effect`,
      next: `undo that change, or make it in ${config ? CONFIG_COPY : DROP_IN} too and restart the member`,
    }))

/** Returns a member's unit and config files with etcd-deploy's replaced by `files`, or else removed. */
const withDropInFiles = ({ units, configs = [] }: StartConfig, dropInDir: string, files?: DropInFiles) => {
  const ours = (name: string, text?: string) =>
    text === undefined ? [] : [{ path: `${dropInDir}/${name}`, text }]
  return {
    units: [...units.filter((file) => !isOurOverrideFile(file)), ...ours(DROP_IN, files?.dropIn)],
    configs: [...configs.filter((file) => !isOurOverrideFile(file)), ...ours(CONFIG_COPY, files?.config)],
  }
}

/**
 * Plans the drop-in that gives another tool's member the requested binary and settings, and returns the
 * changes and any findings against it. The result has files to write only if something changes and there is
 * no finding.
 */
export const planDropIn = (start: StartConfig, spec: DropInSpec): DropInPlan => {
  const current = foreignSettings(start)
  const original = foreignSettings(start, withDropInFiles(start, spec.dropInDir))
  const overrides = mergeWithRecordedOverrides(start, original.all, spec)
  const flagEdits = dropInFlagEdits(original.all, overrides, spec)
  const edits = {
    ...flagEdits,
    set: [...flagEdits.set, ...configDefaultsFor(flagEdits.set, { original, current }, spec)],
  }
  const program = overrides.program ?? original.program
  const unchanged = {
    findings: [],
    changes: [],
    unappliedInputs: [],
    program,
    originalProgram: original.program,
    flags: edits.set,
    overridden: [...edits.set.map(({ name }) => name), ...edits.removed],
  }
  const isSet = (flag: EtcdFlag): boolean =>
    original.all.some(
      (one) => one.name === flag.name && canonicalValue(settingAsFlag(one)) === canonicalValue(flag),
    )
  const isAlreadyInEffect = edits.set.every(isSet) && edits.removed.length + edits.findings.length === 0
  const oldDropIn = start.units.find(isOurOverrideFile)
  const systemdChanges = systemdSettingChanges(oldDropIn?.text, overrides.systemdSettings)
  if (isAlreadyInEffect && program === current.program && !oldDropIn && systemdChanges.length === 0)
    return unchanged

  const { execStartEdits, config } = moveEditsToConfigCopy(start, original, edits, spec)
  const toRecord = { ...overrides, translatedFlags: edits.removed }
  const dropIn = renderDropIn(start, original, toRecord, execStartEdits)
  const obstacles = [
    ...(dropIn.includes('\nExecStart=') ? execStartFindings(start, original, execStartEdits, spec) : []),
    ...dropInUnknownFlagFindings(edits, spec),
    ...execStartEdits.findings,
  ]
  if (obstacles.length > 0) return { ...unchanged, findings: obstacles }
  const files = config === undefined ? { dropIn } : { dropIn, config }
  const next = foreignSettings(start, withDropInFiles(start, spec.dropInDir, files))
  const peerFlagNames = (spec.peerFlags ?? []).map(({ name }) => name)
  const changed = settingChanges(current, next, peerFlagNames)
  const isForTls = (name: string): boolean =>
    spec.tls !== undefined &&
    (spec.tls.flags.some((flag) => flag.name === name) ||
      keepsAddresses(name, current.knownFlags, next.knownFlags))
  const changedNames = changed.map(({ name }) => name).filter((name) => !peerFlagNames.includes(name))
  // Without its copy the member cannot start, so every setting seems new.
  const isCopyLost = current.config !== undefined && current.config.text === undefined
  const findings = isCopyLost
    ? []
    : [
        ...riskyUnitChangeFindings(
          changedNames.filter((name) => !isForTls(name)),
          original,
        ),
        ...clientCertAuthFindings(spec.args ?? [], current.knownFlags, next.knownFlags),
        ...rejectedSettingFindings(
          { version: spec.version, settings: next },
          // Without `argv` no process runs, so nothing shows that etcd tolerates the current settings.
          { version: spec.runningVersion, settings: start.argv && current },
        ),
      ]
  const changes = [
    ...(isCopyLost ? [`${CONFIG_COPY} is missing`] : changed.map(({ clause }) => clause)),
    ...(unresolvedStartArguments(current) === unresolvedStartArguments(next)
      ? []
      : [`ExecStart= in ${original.line.path} has changed`]),
    ...systemdChanges,
  ]
  const isChange = changes.length > 0 || next.program !== current.program
  const unappliedInputs = isCopyLost ? [] : findUnappliedInputs(overrides, current, changedNames)
  const removesSnapshotCount =
    changedNames.includes(TEMPORARY_SNAPSHOT_COUNT.name) &&
    current.value(TEMPORARY_SNAPSHOT_COUNT.name) === TEMPORARY_SNAPSHOT_COUNT.value
  return {
    ...unchanged,
    findings,
    changes,
    changedFlags: changedNames,
    unappliedInputs,
    overridden: [...unchanged.overridden, ...execStartEdits.set.map(({ name }) => name)],
    ...(removesSnapshotCount && { removesSnapshotCount }),
    ...(isChange && findings.length === 0 && { files }),
  }
}

/** Predicts a member's unit files, config files and command line after a restart with this drop-in. */
export const startAfterDropIn = (start: StartConfig, dropInDir: string, files: DropInFiles): StartConfig => {
  const after = withDropInFiles(start, dropInDir, files)
  const { line } = foreignSettings(start, after)
  return {
    ...start,
    ...after,
    argv: [
      unquoteUnitWord(line.program),
      ...execStartFlags(start, line).map(settingAsFlag).map(flagAsArgument),
    ],
  }
}
