/**
 * Parses the search of a host for other etcds (sh/facts/etcds.sh). The script prints these rows:
 * - `foreign PID CGROUP ARGV`: a running etcd. `first CGROUP` is the cgroup of PID 1.
 * - `dormant NAME FILE TEXT`: a unit that starts etcd, whether it runs or not. `unit-show` has its state.
 * - `manifest PATH FLAGS`: a static pod. `container ID NAME FLAGS`: a stopped container.
 * - `start KEY VARIABLES WORKING-DIRECTORY`, `config KEY PATH LINES`, `holds KEY DATA-DIRECTORY`: details of
 *   the etcd whose PID, unit, path or container ID is KEY.
 */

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
import { decodeArgv, fromBase64, nonEmptyLines } from './etcdctl.js'
import type { Rows, RowsOf } from './rows.js'

/** The unit or container that a process belongs to. */
export interface CgroupOwner {
  /** The innermost systemd service or scope of this host; empty if there is none. */
  readonly unit: string
  /** The cgroup name of the container; absent outside of containers. */
  readonly container?: string
}

/** Names of the cgroups that container engines, the kubelet, lxc and systemd-nspawn create. */
const CONTAINER_CGROUP =
  /^(?:(?:docker|crio|cri-containerd|libpod|nerdctl)-.+\.scope|docker|containerd|lxc(?:\.payload)?(?:\..+)?|kubepods.*|libpod_parent|machine\.slice|machine-.+\.scope|systemd-nspawn@.+\.service)$/
/** Matches cgroups that are named after an engine, or that contain all of its containers. */
const ENGINE_CGROUP = /^(?:docker|containerd|crio|lxc$|libpod_parent|machine\.slice|kubepods)/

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
  const containerIndex = parts.findIndex((part) => CONTAINER_CGROUP.test(part))
  if (containerIndex >= 0) return { unit: '', container: containerName(parts.slice(containerIndex)) }
  return { unit: parts.findLast((part) => /\.(?:service|scope)$/.test(part)) ?? '' }
}

/**
 * Names a container by its cgroup path: `kubepods/` and the last part for a pod, else the part with its scope
 * or name, else the first two parts, such as `lxc/101`.
 */
const containerName = (parts: readonly string[]): string => {
  if (parts[0]?.startsWith('kubepods')) return `kubepods/${parts.at(-1)}`
  const named = parts.find((part) => CONTAINER_CGROUP.test(part) && !ENGINE_CGROUP.test(part))
  const scope = parts.find((part) => /\.(?:scope|service)$/.test(part) && CONTAINER_CGROUP.test(part))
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

/** All etcds on a host, except the main process of our service and running proxies. */
export interface EtcdsFound {
  readonly otherRunningEtcds: readonly ForeignEtcdFact[]
  readonly otherStoppedEtcds: readonly DormantEtcdFact[]
  readonly foundData: readonly UnexplainedData[]
  /** The parts of the search that timed out. */
  readonly unsearched?: readonly string[]
  /** The path of a unit file of the same name, such as a package's, which the service's unit overrides. */
  readonly hiddenUnit?: string
}

export const parseEtcds = (rowsOf: RowsOf): EtcdsFound => {
  const running = parseRunningEtcds(rowsOf)
  const unsearched = [...new Set(rowsOf('unsearched').map(([what = '']) => what))]
  const hiddenUnit = rowsOf('hidden-unit')[0]?.[0]
  return {
    ...(hiddenUnit && { hiddenUnit }),
    ...(unsearched.length > 0 && { unsearched }),
    otherRunningEtcds: running.filter(({ argv }) => !startsProxy(argv)),
    otherStoppedEtcds: parseStoppedEtcds(rowsOf, new Set(running.map(({ unit }) => unit))),
    foundData: rowsOf('found-data').map(([dir = '', pid = '0', command = '']) => ({
      dir,
      ...(Number(pid) > 0 ? { holder: { pid: Number(pid), command } } : {}),
    })),
  }
}

/** Returns a host's etcd processes, except the member itself and etcd-deploy's temporary ones. */
const parseRunningEtcds = (rowsOf: RowsOf): readonly ForeignEtcdFact[] => {
  const states = parseUnitStates(rowsOf('unit-show'))
  const startDetails = startDetailsLookup(rowsOf)
  const rootCgroup = fromBase64(rowsOf('first')[0]?.[0])
  const etcdUnits = new Map(rowsOf('dormant').map(([name = '', , text]) => [name, fromBase64(text)]))
  // An exiting process no longer has a command line.
  const rows = rowsOf('foreign').filter(([, , line]) => line)
  return rows
    .map(([pid = '', cgroup, line]): ForeignEtcdFact => {
      const owner = cgroupOwner(fromBase64(cgroup), rootCgroup)
      const state = states.get(owner.unit)
      const startedByUnit = etcdUnits.has(owner.unit) || state?.mainPid === pid
      const isStartedManually = owner.container === undefined && state !== undefined && !startedByUnit
      return {
        pid: Number(pid),
        ...owner,
        argv: decodeArgv(line),
        ...startDetails(pid),
        ...(isStartedManually && { byHand: true }),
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
const parseStoppedEtcds = (rowsOf: RowsOf, runningUnits: ReadonlySet<string>): readonly DormantEtcdFact[] => {
  const states = parseUnitStates(rowsOf('unit-show'))
  const startDetails = startDetailsLookup(rowsOf)
  const units = rowsOf('dormant').map(([name = '', , text]) => ({ name, unitText: fromBase64(text) }))
  const dataRows = rowsOf('holds')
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
  const manifests = rowsOf('manifest').map(([path = '', flags]): DormantEtcdFact => ({
    kind: 'manifest',
    name: path,
    state: '',
    enabled: true,
    dataIn: dataDirsOf(path),
    argv: ['etcd', ...decodeLines(flags)],
  }))
  const containers = rowsOf('container').map(([id = '', name = '', flags]): DormantEtcdFact => {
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

const decodeLines = (base64: string | undefined): readonly string[] => nonEmptyLines(fromBase64(base64))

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

/** Returns a lookup of an etcd's variables, config file and working directory by PID, unit or container. */
const startDetailsLookup = (rowsOf: RowsOf) => {
  const starts = new Map(rowsOf('start').map(([key = '', text, cwd = '']) => [key, { text, cwd }]))
  const configs = new Map(rowsOf('config').map(([key = '', path = '', lines]) => [key, { path, lines }]))
  return (key: string): Omit<EtcdStart, 'argv'> => {
    const { text, cwd = '' } = starts.get(key) ?? {}
    const variables = (key.endsWith('.service') ? parseAssignments : parseEtcdVariables)(fromBase64(text))
    const config = configs.get(key)
    return {
      ...(Object.keys(variables).length === 0 ? {} : { variables }),
      ...(config === undefined ? {} : { config: { path: config.path, lines: fromBase64(config.lines) } }),
      ...(cwd === '' ? {} : { folder: cwd }),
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
