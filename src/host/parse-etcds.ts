/** Parses the search of a host for other etcds: running ("foreign") and stopped ("dormant") ones. */

import { parseEnvironmentFile } from '../cluster/facts/environment-file.js'
import {
  type DormantEtcdFact,
  type EtcdStart,
  type ForeignEtcdFact,
  startsProxy,
  type UnexplainedData,
} from '../cluster/facts/etcds.js'
import { SCRATCH_DIR_PREFIX, UNIT_HEADING } from '../cluster/paths.js'
import { splitOnce, trimMatching } from '../text.js'
import { decodeArgv, fromBase64 } from './etcdctl.js'

/** The unit or container that a process belongs to. */
export interface CgroupOwner {
  /** The innermost systemd service or scope of this host; empty if there is none. */
  readonly unit: string
  /** The cgroup name of the container; absent outside of containers. */
  readonly container?: string
}

/** Names of the cgroups that container engines, the kubelet, lxc and systemd-nspawn create. */
const CONTAINER =
  /^(?:(?:docker|crio|cri-containerd|libpod|nerdctl)-.+\.scope|docker|containerd|lxc(?:\.payload)?(?:\..+)?|kubepods.*|libpod_parent|machine\.slice|machine-.+\.scope|systemd-nspawn@.+\.service)$/
const ENGINE = /^(?:docker|containerd|crio|lxc$|libpod_parent|machine\.slice|kubepods)/

/**
 * Finds the unit or container of a process from its `/proc/PID/cgroup` (cgroup v1 or v2). `root` is that file
 * for PID 1. The host may itself be a container, so cgroups above `root` are ignored.
 */
export const cgroupOwner = (cgroup: string, root = ''): CgroupOwner => {
  const isUnified = isInitOnlyInUnified(root)
  const base = cgroupPath(root, isUnified).replace(/\/(?:init\.scope)?$/, '')
  const path = cgroupPath(cgroup, isUnified)
  const parts = (path.startsWith(`${base}/`) ? path.slice(base.length) : path)
    .split('/')
    .filter((part) => part !== '')
  const containerIndex = parts.findIndex((part) => CONTAINER.test(part))
  if (containerIndex >= 0) return { unit: '', container: containerName(parts.slice(containerIndex)) }
  return { unit: parts.findLast((part) => /\.(?:service|scope)$/.test(part)) ?? '' }
}

/**
 * Names a container by its cgroup path: `kubepods/` and the last part for a pod, else the part with its scope
 * or name, else the first two parts, such as `lxc/101`.
 */
const containerName = (parts: readonly string[]): string => {
  if (parts[0]?.startsWith('kubepods')) return `kubepods/${parts.at(-1)}`
  const named = parts.find((part) => CONTAINER.test(part) && !ENGINE.test(part))
  const scope = parts.find((part) => /\.(?:scope|service)$/.test(part) && CONTAINER.test(part))
  return scope ?? named ?? parts.slice(0, 2).join('/')
}

/**
 * Checks from the cgroups of PID 1 whether systemd uses cgroup v2 alone. The kernel may list the v1 hierarchy
 * `name=systemd` even then, because old containers need it.
 */
const isInitOnlyInUnified = (root: string): boolean =>
  cgroupPath(root, true).endsWith('/init.scope') && !cgroupPath(root, false).endsWith('/init.scope')

const cgroupPath = (cgroup: string, isUnified: boolean): string => {
  const lines = cgroup.split('\n')
  const line =
    lines.find((candidate) => !isUnified && candidate.includes(':name=systemd:')) ??
    lines.find((candidate) => candidate.startsWith('0::')) ??
    ''
  return line.slice(line.lastIndexOf(':') + 1)
}

type Rows = readonly (readonly string[])[]

/** Returns the rows that the script printed with this key, without the key. */
type RowsByKey = (key: string) => Rows

/** All etcds on a host, except the main process of our service and running proxies. */
export interface EtcdsFound {
  readonly otherRunningEtcds: readonly ForeignEtcdFact[]
  readonly otherStoppedEtcds: readonly DormantEtcdFact[]
  readonly foundData: readonly UnexplainedData[]
  readonly unsearched?: readonly string[]
  readonly hiddenUnit?: string
}

/** Parses sh/facts/etcds.sh: other etcds, their data, a hidden unit, and searches that timed out. */
export const parseEtcds = (all: RowsByKey): EtcdsFound => {
  const running = parseRunningEtcds(all)
  const unsearched = [...new Set(all('unsearched').map(([what = '']) => what))]
  const hiddenUnit = all('hidden-unit')[0]?.[0]
  return {
    ...(hiddenUnit && { hiddenUnit }),
    ...(unsearched.length > 0 && { unsearched }),
    otherRunningEtcds: running.filter(({ argv }) => !startsProxy(argv)),
    otherStoppedEtcds: parseDormantEtcds(all, new Set(running.map(({ unit }) => unit))),
    foundData: all('found-data').map(([dir = '', pid = '0', command = '']) => ({
      dir,
      ...(Number(pid) > 0 ? { holder: { pid: Number(pid), command } } : {}),
    })),
  }
}

/**
 * Returns a host's etcd processes, each with its unit or container. Excludes the member itself and
 * etcd-deploy's temporary processes.
 */
const parseRunningEtcds = (all: RowsByKey): readonly ForeignEtcdFact[] => {
  const states = parseUnitStates(all('unit-show'))
  const startDetails = startDetailsLookup(all)
  const rootCgroup = fromBase64(all('first')[0]?.[0])
  const etcdUnits = new Map(all('dormant').map(([name = '', , text]) => [name, fromBase64(text)]))
  // An exiting process no longer has a command line.
  const rows = all('foreign').filter(([, , line]) => line)
  return rows
    .map(([pid = '', cgroup, line]): ForeignEtcdFact => {
      const owner = cgroupOwner(fromBase64(cgroup), rootCgroup)
      const state = states.get(owner.unit)
      const startedByUnit = etcdUnits.has(owner.unit) || state?.mainPid === pid
      const byHand = owner.container === undefined && state !== undefined && !startedByUnit
      return {
        pid: Number(pid),
        ...owner,
        argv: decodeArgv(line),
        ...startDetails(pid),
        ...(byHand ? { byHand } : {}),
        ...(etcdUnits.get(owner.unit)?.startsWith(UNIT_HEADING) && { hasOurUnit: true }),
      }
    })
    .filter(({ argv }) => !isOurTemporaryEtcd(argv))
}

/**
 * A killed or concurrent run may have one of these processes on the host: the temporary etcd that tests a
 * certificate, or `etcd --version`.
 */
const isOurTemporaryEtcd = (argv: readonly string[]): boolean =>
  argv.some((text) => text.startsWith(`--data-dir=${SCRATCH_DIR_PREFIX}-`) || text === '--version')

/** Returns the stopped units, static pod manifests and stopped containers that could start an etcd. */
const parseDormantEtcds = (all: RowsByKey, runningUnits: ReadonlySet<string>): readonly DormantEtcdFact[] => {
  const states = parseUnitStates(all('unit-show'))
  const startDetails = startDetailsLookup(all)
  const units = all('dormant').map(([name = '', , text]) => ({ name, unitText: fromBase64(text) }))
  const dataRows = all('holds')
  const dataDirsOf = (key: string) => dataRows.filter(([owner]) => owner === key).map(([, dir = '']) => dir)
  const stopped = units
    .filter(({ name }) => !runningUnits.has(name))
    .map(({ name, unitText }): DormantEtcdFact => {
      const { active = 'inactive', enabled = '' } = states.get(name) ?? {}
      return {
        kind: 'unit',
        name,
        state: active,
        enabled: /^(?:enabled|generated|transient)/.test(enabled),
        dataIn: dataDirsOf(name),
        argv: [],
        unitText,
        ...startDetails(name),
      }
    })
  const manifests = all('manifest').map(([path = '', flags]): DormantEtcdFact => ({
    kind: 'manifest',
    name: path,
    state: '',
    enabled: true,
    dataIn: dataDirsOf(path),
    argv: ['etcd', ...decodeLines(flags)],
  }))
  const containers = all('container').map(([id = '', name = '', flags]): DormantEtcdFact => {
    const dataDirs = dataDirsOf(id)
    return {
      kind: 'container',
      name,
      state: '',
      enabled: false,
      dataIn: dataDirs,
      argv: ['etcd', ...decodeLines(flags), ...dataDirs.slice(0, 1).map((dir) => `--data-dir=${dir}`)],
      ...startDetails(id),
    }
  })
  return [...stopped, ...manifests, ...containers]
}

const decodeLines = (text: string | undefined): readonly string[] =>
  fromBase64(text)
    .split('\n')
    .filter((line) => line !== '')

interface UnitState {
  readonly active: string
  readonly mainPid: string
  readonly enabled: string
}

/** `systemctl show` separates units with blank lines. */
const parseUnitStates = (rows: Rows): ReadonlyMap<string, UnitState> =>
  new Map(
    rows
      .map(([line = '']) => line)
      .join('\n')
      .split(/\n{2,}/)
      .map((block) => new Map(block.split('\n').map((line) => splitOnce(line, '='))))
      .filter((values) => values.has('Id'))
      .map((values) => [
        values.get('Id') ?? '',
        {
          active: values.get('ActiveState') ?? '',
          mainPid: values.get('MainPID') ?? '',
          enabled: values.get('UnitFileState') ?? '',
        },
      ]),
  )

/**
 * Returns a function that gives an etcd's variables, config file and working directory by its PID, unit or
 * container ID.
 */
const startDetailsLookup = (all: RowsByKey) => {
  const starts = new Map(all('start').map(([key = '', text, folder = '']) => [key, { text, folder }]))
  const configs = new Map(all('config').map(([key = '', path = '', lines]) => [key, { path, lines }]))
  return (key: string): Omit<EtcdStart, 'argv'> => {
    const { text, folder = '' } = starts.get(key) ?? {}
    const variables = (key.endsWith('.service') ? parseAssignments : parseEtcdVariables)(fromBase64(text))
    const config = configs.get(key)
    return {
      ...(Object.keys(variables).length === 0 ? {} : { variables }),
      ...(config === undefined ? {} : { config: { path: config.path, lines: fromBase64(config.lines) } }),
      ...(folder === '' ? {} : { folder }),
    }
  }
}

/** A value in an environment file may lack its closing quote. */
const parseAssignments = (text: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    text
      .split('\n')
      .flatMap((line) => parseEnvironmentFile(line, ''))
      .map(({ name, value }) => [name, value]),
  )

export const parseEtcdVariables = (text: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    text
      .split('\n')
      .map((line) => splitOnce(line, '='))
      .filter(([name]) => name.startsWith('ETCD_'))
      .map(([name, value]) => [name, trimQuotes(value)]),
  )

/** The quotes do not have to be paired. */
const trimQuotes = (text: string): string => trimMatching(text, /["']/)
