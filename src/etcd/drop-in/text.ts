/** Writes and reads the systemd drop-in with which etcd-deploy changes another tool's member. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { UNIT_HEADING } from '../../cluster/paths.js'
import { flagsToOverride } from '../flags/repeated.js'
import { variableForFlag } from '../settings/environment.js'
import { mergeRepeated } from '../settings/settings.js'
import { TLS_STEPS, type TlsRequest } from '../settings/tls.js'
import {
  execStartFlags,
  foreignSettings,
  type ForeignSettings,
  isOurOverrideFile,
  type StartConfig,
  unquoteUnitWord,
} from '../unit/foreign-start.js'
import { logDirectories, logDirectoryLine } from '../unit/log-files.js'
import { quoteArgument, quoteBinaryPath, quoteWord } from '../unit/parse-unit.js'
import { valuesInEffect } from '../unit/rewrite-start.js'
import { systemdSettingsBlock, systemdSettingsIn } from '../unit/settings-block.js'

/** What the user has asked to override. A field that is undefined keeps its recorded value. */
export interface DropInOverrides {
  readonly program?: string | undefined
  /** `etcd-args`. A list that is not empty replaces the recorded one. */
  readonly args?: readonly EtcdFlag[] | undefined
  /** `etcd-args` is `none`, so an empty list replaces it too. */
  readonly clearsArgs?: true | undefined
  /** The value of `--listen-metrics-urls`. */
  readonly metricsUrls?: string | undefined
  readonly localHttpListener?: boolean | undefined
  /** The flags that make a single member that listens on loopback reachable for new peers. */
  readonly peerFlags?: readonly EtcdFlag[] | undefined
  /** The step of the migration to TLS. It is merged with the recorded one. */
  readonly tls?: TlsRequest | undefined
  /** `systemd-settings`. Even an empty list replaces the recorded one. */
  readonly systemdSettings?: readonly string[] | undefined
}

export interface RecordedOverrides extends DropInOverrides {
  /**
   * The other tool's settings that a change of etcd's release made unsupported, and that the drop-in replaces
   * with their equivalents. Settings that etcd was already ignoring are not listed.
   */
  readonly translatedFlags: readonly string[]
}

/** Reads the overrides that earlier runs have recorded in the drop-in's comments. */
export const readDropIn = (text: string): RecordedOverrides => {
  const values = (key: string): readonly string[] =>
    text
      .split('\n')
      .filter((line) => line.startsWith(`# ${key}: `))
      .map((line) => unquoteUnitWord(line.slice(`# ${key}: `.length)).replaceAll('%%', '%'))
  const flags = (key: string): readonly EtcdFlag[] =>
    values(key).flatMap((arg) => {
      const [, name, value = ''] = /^--([a-z\d-]+)=([^]*)$/.exec(arg) ?? []
      return name === undefined ? [] : [{ name, value }]
    })
  const [listener] = values('local-http-listener')
  const step = TLS_STEPS.find((one) => values('tls').includes(one))
  return {
    program: values('program')[0],
    args: flags('etcd-args'),
    peerFlags: flags('peers'),
    tls: step && { step, flags: flags('tls') },
    metricsUrls: values('metrics-urls')[0],
    localHttpListener: listener === undefined ? undefined : listener === 'true',
    translatedFlags: values('translated'),
    systemdSettings: systemdSettingsIn(text),
  }
}

export const flagAsArgument = ({ name, value }: EtcdFlag): string => `--${name}=${value}`

/** `readDropIn` reads these comment lines back. */
const overrideComments = ({
  program,
  args = [],
  peerFlags = [],
  tls,
  metricsUrls,
  localHttpListener,
  translatedFlags,
}: RecordedOverrides) =>
  Object.entries({
    program: [program],
    'etcd-args': args.map(flagAsArgument),
    peers: peerFlags.map(flagAsArgument),
    tls: tls ? [tls.step, ...tls.flags.map(flagAsArgument)] : [],
    'metrics-urls': [metricsUrls],
    'local-http-listener': [localHttpListener?.toString()],
    translated: translatedFlags,
  }).flatMap(([key, values]) =>
    values.flatMap((value) => (value === undefined ? [] : [`# ${key}: ${quoteWord(value)}`])),
  )

interface FlagEdits {
  readonly set: readonly EtcdFlag[]
  readonly removed: readonly string[]
}

/**
 * Returns the drop-in's text: the overrides as comments, the command, and `systemd-settings`. A drop-in for
 * that input alone has no command, which would hide the other tool's later edits.
 */
export const renderDropIn = (
  start: StartConfig,
  original: ForeignSettings,
  overrides: RecordedOverrides,
  edits: FlagEdits,
): string => {
  const { program, systemdSettings = [] } = overrides
  const hadNoCommand = start.units.find(isOurOverrideFile)?.text.includes('\nExecStart=') === false
  const changesCommand = program !== undefined || edits.set.length + edits.removed.length > 0
  const isOnlyForSettings = !changesCommand && (systemdSettings.length > 0 || hadNoCommand)
  return [
    UNIT_HEADING,
    ...overrideComments(overrides),
    '[Service]',
    ...(isOnlyForSettings ? [] : commandLines(start, original, overrides, edits)),
    ...logDirectoryLines(start, overrides),
    ...systemdSettingsBlock(systemdSettings),
    '',
  ].join('\n')
}

/**
 * Returns the lines that let etcd write the log files in `etcd-args`. A directory in which etcd already logs
 * without such a line gets none, because systemd would change its owner and mode.
 */
const logDirectoryLines = (start: StartConfig, { args = [] }: RecordedOverrides): readonly string[] => {
  const outputs = args.findLast(({ name }) => name === 'log-outputs')?.value
  if (outputs === undefined) return []
  const current = foreignSettings(start)
  const layout = { dataDir: current.value('data-dir') || '.' }
  const linesInUse = logDirectories(layout, current.value('log-outputs')).map(logDirectoryLine)
  const oldLines = start.units.find(isOurOverrideFile)?.text.split('\n') ?? []
  const isSandboxed = start.units.some(({ text }) => valuesInEffect(text, 'ProtectSystem').includes('strict'))
  return logDirectories(layout, outputs)
    .map(logDirectoryLine)
    .filter((line) => isSandboxed || line.startsWith('LogsDirectory='))
    .filter((line) => !linesInUse.includes(line) || oldLines.includes(line))
}

/**
 * Returns UnsetEnvironment= for each edited flag, and lines that repeat the other tool's ExecStart=, with the
 * flags in `set` added and those in `removed` deleted.
 */
const commandLines = (
  start: StartConfig,
  { line }: ForeignSettings,
  overrides: RecordedOverrides,
  { set, removed }: FlagEdits,
): readonly string[] => {
  const names = set.map(({ name }) => name)
  // `value` is undefined if it has a variable or specifier. Such an argument stays, and a later one wins.
  const retained = line.args.filter(
    ({ name, value }) => !removed.includes(name) && (value === undefined || !names.includes(name)),
  )
  const before = mergeRepeated(execStartFlags(start, { ...line, args: retained }))
  const appended = set.flatMap((flag) =>
    flagsToOverride(before.find(({ name }) => name === flag.name)?.value, flag),
  )
  const program = overrides.program === undefined ? line.program : quoteBinaryPath(overrides.program)
  const args = [
    line.beforeProgram + program,
    ...retained.map(({ rawText }) => rawText),
    ...appended.map((flag) => quoteArgument(flagAsArgument(flag))),
  ]
  return [
    ...[...new Set([...names, ...removed])].map((name) => `UnsetEnvironment=${variableForFlag(name)}`),
    'ExecStart=',
    `ExecStart=${args.join(' \\\n  ')}`,
  ]
}
