/**
 * Changes the program and the settings of another tool's member with one drop-in, and none of its files.
 *
 * The drop-in repeats the unit's ExecStart= and appends flags. It unsets their variables, because etcd exits
 * if both are set. With a config file etcd ignores both, so the drop-in names a changed copy of the file.
 * Its comments record what was requested. Each plan derives it again from these and the files below it.
 */
import type { EtcdFlag } from '../cluster/desired.js'
import { minorOf } from '../cluster/version.js'
import { canonicalValue, impliedBy, isSwitch, whyNoKey, withSettings } from './config-keys.js'
import { variableForFlag } from './environment.js'
import { FLAG_CATALOGUE } from './flag-catalogue.js'
import {
  CONFIG_COPY,
  DROP_IN,
  type ForeignStart,
  isOurFile,
  lineFlags,
  foreignSettings,
  type ForeignSettings,
  unquoted,
} from './foreign-start.js'
import { NOT_SHOWN, redactValue } from './hidden.js'
import { whyFlagUnknown } from './judge-flag.js'
import { quoteArgument, quoteProgram, quoteWord } from './parse-unit.js'
import { replacing } from './repeated-flags.js'
import { mergeRepeated, type Setting } from './settings.js'
import { GATES, isDecidedBy, isDropped, SNAPSHOT_COUNT, successorOf, translateFlag } from './upgrade-flags.js'

/** The requests that a drop-in records. One that is left out stays as the drop-in has it. */
interface Requests {
  readonly program?: string | undefined
  /** `etcd-args`. A list that is not empty replaces the recorded one. */
  readonly args?: readonly EtcdFlag[] | undefined
  /** The value of `--listen-metrics-urls`. */
  readonly metricsUrls?: string | undefined
  readonly localHttpListener?: boolean | undefined
}

export interface DropInWish extends Requests {
  /** The path of `NAME.service.d`. */
  readonly folder: string
  /** The release that the member runs, and the one that it must run. */
  readonly runs: string
  readonly version: string
}

export interface DropInFiles {
  readonly dropIn: string
  /** The copy of the config file. It may hold secrets, so only root and the member may read it. */
  readonly config?: string
}

interface Obstacle {
  readonly kind: string
  readonly problem: string
  readonly next: string
}

type RequestInput = 'etcd-args' | 'metrics-urls' | 'local-http-listener'

export interface DropInPlan {
  readonly findings: readonly Obstacle[]
  /** One clause for each setting that changes, without secrets: `--snapshot-count: 10000 -> 50000`. */
  readonly changes: readonly string[]
  /** The inputs, given now or recorded earlier, that the member does not obey although it should. */
  readonly unmet: readonly RequestInput[]
  /** Absent if nothing changes, or if there are findings. */
  readonly files?: DropInFiles
  /** The program of the next start, and the one that the unit starts without the drop-in. */
  readonly program: string
  readonly theirProgram: string
  /** The flags that the drop-in sets, to be tried with the program before a member is stopped. */
  readonly flags: readonly EtcdFlag[]
}

interface Recorded extends Requests {
  /** Dropped settings that were in effect before an upgrade. Others never were, and stay ignored. */
  readonly translated: readonly string[]
}

const HEAD = '# Written by etcd-deploy, which replaces changes made here: change its inputs instead.'

/** Reads the requests in the comments of a drop-in. */
export const readDropIn = (text: string): Recorded => {
  const values = (key: string): readonly string[] =>
    text
      .split('\n')
      .filter((line) => line.startsWith(`# ${key}: `))
      .map((line) => unquoted(line.slice(`# ${key}: `.length)).replaceAll('%%', '%'))
  const [listener] = values('local-http-listener')
  return {
    program: values('program')[0],
    args: values('etcd-args').flatMap((word) => {
      const [, name, value = ''] = /^--([a-z\d-]+)=([^]*)$/.exec(word) ?? []
      return name === undefined ? [] : [{ name, value }]
    }),
    metricsUrls: values('metrics-urls')[0],
    localHttpListener: listener === undefined ? undefined : listener === 'true',
    translated: values('translated'),
  }
}

const asWord = ({ name, value }: EtcdFlag): string => `--${name}=${value}`

/** Returns the comments that `readDropIn` reads. */
const recordLines = ({ program, args = [], metricsUrls, localHttpListener, translated }: Recorded) =>
  Object.entries({
    program: [program],
    'etcd-args': args.map(asWord),
    'metrics-urls': [metricsUrls],
    'local-http-listener': [localHttpListener?.toString()],
    translated,
  }).flatMap(([key, values]) =>
    values.flatMap((value) => (value === undefined ? [] : [`# ${key}: ${quoteWord(value)}`])),
  )

/** Combines a wish with the requests of earlier runs. */
const requestsFor = ({ units }: ForeignStart, wish: DropInWish): Recorded => {
  const recorded = readDropIn(units.find(isOurFile)?.text ?? '')
  const args = wish.args?.filter((flag) => flag !== SNAPSHOT_COUNT) ?? []
  return {
    program: wish.program ?? recorded.program,
    args: args.length > 0 ? args : recorded.args,
    metricsUrls: wish.metricsUrls ?? recorded.metricsUrls,
    localHttpListener: wish.localHttpListener ?? recorded.localHttpListener,
    translated: recorded.translated,
  }
}

const OR_OWN = 'or set layout to own'

/** The differences from the other tool's settings. */
interface Edits {
  readonly set: readonly EtcdFlag[]
  readonly removed: readonly string[]
  readonly findings: readonly Obstacle[]
}

/** Returns `--listen-client-urls` with or without plain HTTP on loopback, if that is a change. */
const listenerEdits = (flags: readonly Setting[], wanted: boolean | undefined): Omit<Edits, 'removed'> => {
  const name = 'listen-client-urls'
  const urls = flags.find((flag) => flag.name === name)?.value?.split(',') ?? []
  const others = urls.filter((url) => !/^http:\/\/(?:127\.0\.0\.1|localhost|\[::1\]):/.test(url))
  if (wanted === undefined || wanted === others.length < urls.length) return { set: [], findings: [] }
  const port = /:(\d+)\/?$/.exec(others[0] ?? '')?.[1]
  const taken = others.find((url) =>
    ['127.0.0.1', 'localhost', '0.0.0.0', '[::]'].some((host) => url.endsWith(`//${host}:${port}`)),
  )
  if (port === undefined || (wanted && taken !== undefined)) {
    const why = taken ? `it already listens at ${taken}` : 'no other client port of it is known'
    const problem = `local-http-listener cannot be applied, because ${why}`
    return { set: [], findings: [{ kind: 'listener-taken', problem, next: `leave it out, ${OR_OWN}` }] }
  }
  const value = [...others, ...(wanted ? [`http://127.0.0.1:${port}`] : [])].join(',')
  return { set: [{ name, value }], findings: [] }
}

const known = ({ name, value = '' }: Setting): EtcdFlag => ({ name, value })

/** Decides which flags to set and which to remove, so that the release runs with the requested settings. */
const editsFor = (theirs: readonly Setting[], requests: Recorded, wish: DropInWish): Edits => {
  const listener = listenerEdits(theirs, requests.localHttpListener)
  const { args = [], metricsUrls } = requests
  const asked = [
    ...args,
    ...(wish.args?.includes(SNAPSHOT_COUNT) ? [SNAPSHOT_COUNT] : []),
    ...(metricsUrls === undefined ? [] : [{ name: 'listen-metrics-urls', value: metricsUrls }]),
    ...listener.set,
  ]
  const set = new Map(asked.map(({ name, value }) => [name, value]))
  const left = theirs.filter(({ name }) => !set.has(name))
  // etcd 3.6 exits if a setting is there under both its old and its new name.
  const twins = left.filter((flag) => isTwin(known(flag), asked))
  const all = [
    ...left.filter((flag) => !twins.includes(flag)),
    ...[...set].map(([name, value]): Setting => ({ name, value, source: 'etcd-args', from: 'flag' })),
  ]
  const matters = (flag: Setting): boolean =>
    flag.from === 'flag' || requests.translated.includes(flag.name) || !isDropped(wish.runs, known(flag))
  const dropped = all.filter((flag) => isDropped(wish.version, known(flag)) && matters(flag))
  const staying = all.filter((flag) => !dropped.includes(flag)).map(known)
  for (const { name } of dropped) set.delete(name)
  for (const successor of dropped.flatMap((flag) => translateFlag(wish.version, flag) ?? [])) {
    if (isDecidedBy(staying, successor)) continue
    const gates = set.get(GATES) ?? staying.find(({ name }) => name === GATES)?.value
    set.set(
      successor.name,
      successor.name === GATES && gates ? `${gates},${successor.value}` : successor.value,
    )
  }
  const lost = dropped.filter((flag) => translateFlag(wish.version, flag) === undefined)
  return {
    set: [...set].map(([name, value]) => ({ name, value })),
    removed: [...twins, ...dropped].map(({ name }) => name),
    findings: [...listener.findings, ...lost.map((flag) => lostSetting(flag, wish))],
  }
}

/** Checks whether a requested flag is the same setting as `flag` under its other name. */
const isTwin = (flag: EtcdFlag, asked: readonly EtcdFlag[]): boolean => {
  const successor = successorOf(flag)
  return (
    (successor !== undefined && isDecidedBy(asked, successor)) ||
    asked.some(({ name }) => name === `experimental-${flag.name}`)
  )
}

const lostSetting = ({ name, source }: Setting, { runs, version }: DropInWish): Obstacle => ({
  kind: 'setting-dropped',
  problem: `it runs with --${name} (${source}), which etcd ${version} has dropped, and which cannot be translated`,
  next: isSwitch(name)
    ? `if nothing needs it, first deploy ${runs} with --${name}=false in etcd-args`
    : 'if nothing needs it, remove it there and restart the member',
})

/** Renders the drop-in. Words that systemd expands stay unless removed, and our flags override them. */
const renderDropIn = (
  start: ForeignStart,
  { line }: ForeignSettings,
  requests: Recorded,
  edits: Edits,
): string => {
  const { set, removed } = edits
  const names = set.map(({ name }) => name)
  const kept = line.args.filter(
    ({ name, value }) => !removed.includes(name) && (value === undefined || !names.includes(name)),
  )
  const before = mergeRepeated(lineFlags(start, { ...line, args: kept }))
  const appended = set.flatMap((flag) =>
    replacing(before.find(({ name }) => name === flag.name)?.value, flag),
  )
  const words = [
    line.lead + (requests.program === undefined ? line.program : quoteProgram(requests.program)),
    ...kept.map(({ written }) => written),
    ...appended.map((flag) => quoteArgument(asWord(flag))),
  ]
  return [
    HEAD,
    ...recordLines(requests),
    '[Service]',
    ...[...new Set([...names, ...removed])].map((name) => `UnsetEnvironment=${variableForFlag(name)}`),
    'ExecStart=',
    `ExecStart=${words.join(' \\\n  ')}`,
    '',
  ].join('\n')
}

/** Adds the keys that make settings mean in a config file what they mean as flags. An upgrade keeps them. */
const withImplied = (edits: Edits, theirs: ForeignSettings, now: ForeignSettings, version: string): Edits => {
  if (theirs.config === undefined) return edits
  const isIn = (flags: readonly Pick<EtcdFlag, 'name'>[], flag: EtcdFlag): boolean =>
    flags.some(({ name }) => name === flag.name)
  const implied = edits.set
    .flatMap(impliedBy)
    .filter((flag) => !isIn([...edits.set, ...theirs.all], flag))
    .filter((flag) => ['3.4', '3.5'].includes(minorOf(version)) || isIn(now.all, flag))
  return { ...edits, set: [...edits.set, ...implied] }
}

/** Moves the edits into a copy of the config file, and returns those that are left for the command line. */
const throughConfig = (
  start: ForeignStart,
  theirs: ForeignSettings,
  edits: Edits,
  { version, folder }: DropInWish,
) => {
  if (theirs.config === undefined) return { onLine: edits }
  const { path, text } = theirs.config
  // etcd parses its flags although it does not use them. A dropped key needs no copy, because it is ignored.
  const removed = lineFlags(start, theirs.line)
    .filter((flag) => isDropped(version, known(flag)))
    .map(({ name }) => name)
  if (text !== undefined && edits.set.length === 0) return { onLine: { ...edits, removed } }
  const copy = text === undefined ? undefined : withSettings(text, edits.set, edits.removed)
  const keyless = edits.set.flatMap((flag) => {
    const why = whyNoKey(flag)
    const problem = `it reads only ${path}, and --${flag.name} ${why}`
    return why === undefined
      ? []
      : [{ kind: 'flag-has-no-key', problem, next: `change etcd-args, ${OR_OWN}` }]
  })
  const unreadable = {
    kind: 'config-file-unreadable',
    problem: `${path} cannot be read, or is not plain YAML or JSON`,
    next: 'make it readable for the member, and write its values without anchors',
  }
  const findings = [...edits.findings, ...keyless, ...(copy === undefined ? [unreadable] : [])]
  const set = [{ name: 'config-file', value: `${folder}/${CONFIG_COPY}` }]
  return { onLine: { set, removed, findings }, config: `# Copy of ${path}\n${HEAD}\n${copy ?? ''}` }
}

/** Reports a command line that a drop-in cannot change as needed. */
const lineFindings = (start: ForeignStart, { line }: ForeignSettings, { removed }: Edits): Obstacle[] => {
  if (line.program === '') {
    const problem = `ExecStart= in ${line.path} starts etcd through a shell or a script, which a drop-in cannot change`
    return [{ kind: 'start-wrapped', problem, next: `start etcd directly there, ${OR_OWN}` }]
  }
  if (line.path.endsWith('.conf') && line.path.slice(line.path.lastIndexOf('/') + 1) > DROP_IN) {
    const problem = `${line.path} sets ExecStart=, and would override ${DROP_IN}`
    const next = 'put 10- before the name of that file, then run systemctl daemon-reload'
    return [{ kind: 'drop-in-overridden', problem, next }]
  }
  const written = new Set(line.args.flatMap(({ name, value }) => (value === undefined ? [] : [name])))
  return lineFlags(start, line)
    .filter(({ name, from }) => removed.includes(name) && (from === 'expansion' || !written.has(name)))
    .map(({ name }) => ({
      kind: 'flag-from-variable',
      problem: `--${name} must be removed, but comes from a variable in ExecStart= of ${line.path}`,
      next: 'remove it there, and restart the member',
    }))
}

/** Reports `etcd-args` that the release does not have yet. A config file would ignore them silently. */
const unknownFindings = ({ set }: Edits, { version }: DropInWish): readonly Obstacle[] =>
  set.flatMap((flag) => {
    const why = whyFlagUnknown(version, flag)
    return why === undefined
      ? []
      : [{ kind: 'flag-unknown-to-release', problem: `--${flag.name} ${why}`, next: 'change etcd-args' }]
  })

/** A member with data ignores these flags, which other tools rewrite whenever members change. */
const BOOTSTRAP = /^(?:initial-cluster|initial-advertise-peer-urls|discovery)/

/** Returns the settings that differ between two starts, each with its clause for the plan. */
const settingChanges = (now: ForeignSettings, next: ForeignSettings) => {
  const valuesOf = ({ all }: ForeignSettings) =>
    new Map(all.map(({ name, value = NOT_SHOWN }) => [name, canonicalValue({ name, value })]))
  const [before, after] = [valuesOf(now), valuesOf(next)]
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => !BOOTSTRAP.test(name) && before.get(name) !== after.get(name))
    .map((name) => {
      const shown = (value = '(none)'): string => redactValue(`--${name}`, value) || '""'
      return { name, clause: `--${name}: ${shown(before.get(name))} -> ${shown(after.get(name))}` }
    })
}

/** Returns the requests that are not in effect. `changed` names what a new drop-in would change. */
const unmetRequests = (
  requests: Requests,
  now: ForeignSettings,
  changed: readonly string[],
): readonly RequestInput[] => {
  const { args = [], metricsUrls, localHttpListener } = requests
  const rows: readonly (readonly [RequestInput, boolean])[] = [
    ['etcd-args', [...args, ...args.flatMap(impliedBy)].some(({ name }) => changed.includes(name))],
    ['metrics-urls', metricsUrls !== undefined && changed.includes('listen-metrics-urls')],
    ['local-http-listener', listenerEdits(now.all, localHttpListener).set.length > 0],
  ]
  return rows.flatMap(([input, isUnmet]) => (isUnmet ? input : []))
}

/** Returns the parts of a line whose effect only a start shows. */
const opaqueWords = ({ line }: ForeignSettings): string =>
  [line.lead, ...line.args.flatMap(({ written, value }) => (value === undefined ? [written] : []))].join(' ')

/** Reports changes below the drop-in that move a member or endanger it, which no restart may bring in. */
const movedFindings = (names: readonly string[], { config, line }: ForeignSettings): readonly Obstacle[] =>
  names
    .filter((name) => FLAG_CATALOGUE.get(name)?.owner !== undefined || name === 'force-new-cluster')
    .filter((name) => name !== 'listen-metrics-urls' && name !== 'listen-client-urls')
    .map((name) => ({
      kind: 'changed-below-drop-in',
      problem: `--${name} in ${config?.path ?? line.path} has changed since ${DROP_IN} was written, and is not in effect`,
      next: `undo that change, or make it in ${config ? CONFIG_COPY : DROP_IN} too and restart the member`,
    }))

/** Returns a member's files with ours replaced. */
const withFiles = ({ units, configs = [] }: ForeignStart, folder: string, files?: DropInFiles) => {
  const ours = (name: string, text?: string) =>
    text === undefined ? [] : [{ path: `${folder}/${name}`, text }]
  return {
    units: [...units.filter((file) => !isOurFile(file)), ...ours(DROP_IN, files?.dropIn)],
    configs: [...configs.filter((file) => !isOurFile(file)), ...ours(CONFIG_COPY, files?.config)],
  }
}

/** Plans the drop-in of one member. Only a change of the program or of a setting gives files to write. */
export const planDropIn = (start: ForeignStart, wish: DropInWish): DropInPlan => {
  const now = foreignSettings(start)
  const theirs = foreignSettings(start, withFiles(start, wish.folder))
  const requests = requestsFor(start, wish)
  const edits = withImplied(editsFor(theirs.all, requests, wish), theirs, now, wish.version)
  const program = requests.program ?? theirs.program
  const unchanged = {
    findings: [],
    changes: [],
    unmet: [],
    program,
    theirProgram: theirs.program,
    flags: edits.set,
  }
  const isSet = (flag: EtcdFlag): boolean =>
    theirs.all.some((one) => one.name === flag.name && canonicalValue(known(one)) === canonicalValue(flag))
  const isAsAsked = edits.set.every(isSet) && edits.removed.length + edits.findings.length === 0
  if (isAsAsked && program === now.program && !start.units.some(isOurFile)) return unchanged

  const { onLine, config } = throughConfig(start, theirs, edits, wish)
  const obstacles = [
    ...lineFindings(start, theirs, onLine),
    ...unknownFindings(edits, wish),
    ...onLine.findings,
  ]
  if (obstacles.length > 0) return { ...unchanged, findings: obstacles }
  const dropIn = renderDropIn(start, theirs, { ...requests, translated: edits.removed }, onLine)
  const files = config === undefined ? { dropIn } : { dropIn, config }
  const next = foreignSettings(start, withFiles(start, wish.folder, files))
  const changed = settingChanges(now, next)
  const names = changed.map(({ name }) => name)
  // Without its copy the member cannot start, so every setting seems new.
  const isCopyLost = now.config !== undefined && now.config.text === undefined
  const findings = isCopyLost ? [] : movedFindings(names, theirs)
  const changes = [
    ...(isCopyLost ? [`${CONFIG_COPY} is missing`] : changed.map(({ clause }) => clause)),
    ...(opaqueWords(now) === opaqueWords(next) ? [] : [`ExecStart= in ${theirs.line.path} has changed`]),
  ]
  const isChange = changes.length > 0 || next.program !== now.program
  const unmet = isCopyLost ? [] : unmetRequests(requests, now, names)
  return { ...unchanged, findings, changes, unmet, ...(isChange && findings.length === 0 && { files }) }
}

/** Forecasts a member's start after it was restarted with these files. */
export const startAfter = (start: ForeignStart, folder: string, files: DropInFiles): ForeignStart => {
  const after = withFiles(start, folder, files)
  const { line } = foreignSettings(start, after)
  return {
    ...start,
    ...after,
    argv: [unquoted(line.program), ...lineFlags(start, line).map(known).map(asWord)],
  }
}
