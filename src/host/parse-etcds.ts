import type { DormantEtcdFact, EtcdStart, ForeignEtcdFact, FoundDataFact } from '../cluster/observed-host.js'
import { SCRATCH } from '../cluster/places.js'
import { withoutEnds } from '../text.js'
import { argvOf, decoded } from './etcdctl.js'

/** What a process belongs to. */
export interface CgroupOwner {
  /** The innermost systemd service or scope of this host; empty where there is none. */
  readonly unit: string
  /** The container that it runs in, as its cgroup is called; absent where it runs in none. */
  readonly container?: string
}

/** Folders that container engines, the kubelet, lxc and systemd-nspawn make for what they run. */
const CONTAINER =
  /^(?:(?:docker|crio|cri-containerd|libpod|nerdctl)-.+\.scope|docker|containerd|lxc(?:\.payload)?(?:\..+)?|kubepods.*|libpod_parent|machine\.slice|machine-.+\.scope|systemd-nspawn@.+\.service)$/
const ENGINE = /^(?:docker|containerd|crio|lxc$|libpod_parent|machine\.slice|kubepods)/

/**
 * The owner of a process by its `/proc/PID/cgroup`, in the unified and in the older hierarchy. `root`: the same of the host's first
 * process, as a host may be a container itself: what lies outside of it is not of this host.
 */
export const cgroupOwner = (cgroup: string, root = ''): CgroupOwner => {
  const base = pathOf(root).replace(/\/(?:init\.scope)?$/, '')
  const path = pathOf(cgroup)
  const parts = (path.startsWith(`${base}/`) ? path.slice(base.length) : path)
    .split('/')
    .filter((part) => part !== '')
  const at = parts.findIndex((part) => CONTAINER.test(part))
  if (at >= 0) return { unit: '', container: containerIn(parts.slice(at)) }
  return { unit: parts.findLast((part) => /\.(?:service|scope)$/.test(part)) ?? '' }
}

/** Of `kubepods-burstable.slice/kubepods-...slice/cri-containerd-ID.scope` the last; of `lxc/101/system.slice/x.service` `lxc/101`. */
const containerIn = (parts: readonly string[]): string => {
  if (parts[0]?.startsWith('kubepods')) return `kubepods/${parts.at(-1)}`
  const named = parts.find((part) => CONTAINER.test(part) && !ENGINE.test(part))
  const scope = parts.find((part) => /\.(?:scope|service)$/.test(part) && CONTAINER.test(part))
  return scope ?? named ?? parts.slice(0, 2).join('/')
}

const pathOf = (cgroup: string): string => {
  const lines = cgroup.split('\n')
  const line =
    lines.find((candidate) => candidate.includes(':name=systemd:')) ??
    lines.find((candidate) => candidate.startsWith('0::')) ??
    ''
  return line.slice(line.lastIndexOf(':') + 1)
}

type Rows = readonly (readonly string[])[]

/** The rows of one key that the script printed, each without it. */
type All = (key: string) => Rows

/** What a host tells of the etcds on it but its service's main process. */
export interface EtcdsFound {
  readonly foreignEtcd: readonly ForeignEtcdFact[]
  readonly dormantEtcd: readonly DormantEtcdFact[]
  readonly foundData: readonly FoundDataFact[]
}

/** Reads the rows of every etcd of a host (sh/facts/etcds.sh). */
export const parseEtcds = (all: All): EtcdsFound => {
  const foreignEtcd = parseRunningEtcds(all)
  return {
    foreignEtcd,
    dormantEtcd: parseDormantEtcds(all, new Set(foreignEtcd.map(({ unit }) => unit))),
    foundData: all('found-data').map(([dir = '', pid = '0', command = '']) => ({
      dir,
      ...(Number(pid) > 0 ? { holder: { pid: Number(pid), command } } : {}),
    })),
  }
}

/** Returns the other etcd processes of the host, each with the unit or container that it runs in. */
const parseRunningEtcds = (all: All): readonly ForeignEtcdFact[] => {
  const states = statesOf(all('unit-show'))
  const startOf = startsFrom(all)
  const root = decoded(all('first')[0]?.[0])
  const etcdUnits = new Set(all('dormant').map(([name = '']) => name))
  // An exiting process no longer has a command line.
  const rows = all('foreign').filter(([, , line]) => line)
  return rows
    .map(([pid = '', cgroup, line]): ForeignEtcdFact => {
      const owner = cgroupOwner(decoded(cgroup), root)
      const state = states.get(owner.unit)
      const startedByUnit = etcdUnits.has(owner.unit) || state?.mainPid === pid
      const byHand = owner.container === undefined && state !== undefined && !startedByUnit
      return {
        pid: Number(pid),
        ...owner,
        argv: argvOf(line),
        ...startOf(pid),
        ...(byHand ? { byHand } : {}),
      }
    })
    .filter(({ argv }) => !isOurTemporaryEtcd(argv))
}

/**
 * Checks whether a command line is that of a short-lived etcd started by this action.
 * A killed run may leave one behind, and a plan may see the one of a concurrent run.
 */
const isOurTemporaryEtcd = (argv: readonly string[]): boolean =>
  argv.some((word) => word.startsWith(`--data-dir=${SCRATCH}-`) || word === '--version')

/** Returns the stopped units, static pod manifests and stopped containers that could start an etcd. */
const parseDormantEtcds = (all: All, runningUnits: ReadonlySet<string>): readonly DormantEtcdFact[] => {
  const states = statesOf(all('unit-show'))
  const startOf = startsFrom(all)
  const units = all('dormant').map(([name = '', , text]) => ({ name, unitText: decoded(text) }))
  const holds = all('holds')
  const dataIn = (key: string) => holds.filter(([owner]) => owner === key).map(([, dir = '']) => dir)
  const stopped = units
    .filter(({ name }) => !runningUnits.has(name))
    .map(({ name, unitText }): DormantEtcdFact => {
      const { active = 'inactive', enabled = '' } = states.get(name) ?? {}
      return {
        kind: 'unit',
        name,
        state: active,
        enabled: /^(?:enabled|generated|transient)/.test(enabled),
        dataIn: dataIn(name),
        argv: [],
        unitText,
        ...startOf(name),
      }
    })
  const manifests = all('manifest').map(([path = '', flags]): DormantEtcdFact => ({
    kind: 'manifest',
    name: path,
    state: '',
    enabled: true,
    dataIn: dataIn(path),
    argv: ['etcd', ...linesOf(flags)],
  }))
  const containers = all('container').map(([id = '', name = '', flags]): DormantEtcdFact => {
    const held = dataIn(id)
    return {
      kind: 'container',
      name,
      state: '',
      enabled: false,
      dataIn: held,
      argv: ['etcd', ...linesOf(flags), ...held.slice(0, 1).map((dir) => `--data-dir=${dir}`)],
      ...startOf(id),
    }
  })
  return [...stopped, ...manifests, ...containers]
}

const linesOf = (text: string | undefined): readonly string[] =>
  decoded(text)
    .split('\n')
    .filter((line) => line !== '')

interface UnitState {
  readonly active: string
  readonly mainPid: string
  readonly enabled: string
}

/** `systemctl show` of several units: a blank line between two of them. */
const statesOf = (rows: Rows): ReadonlyMap<string, UnitState> =>
  new Map(
    rows
      .map(([line = '']) => line)
      .join('\n')
      .split(/\n{2,}/)
      .map((block) => new Map(block.split('\n').map((line) => splitAt(line, '='))))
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

const startsFrom = (all: All) => {
  const starts = new Map(all('start').map(([key = '', text, folder = '']) => [key, { text, folder }]))
  const configs = new Map(all('config').map(([key = '', path = '', lines]) => [key, { path, lines }]))
  return (key: string): Omit<EtcdStart, 'argv'> => {
    const { text, folder = '' } = starts.get(key) ?? {}
    const variables = variablesIn(decoded(text))
    const config = configs.get(key)
    return {
      ...(Object.keys(variables).length === 0 ? {} : { variables }),
      ...(config === undefined ? {} : { config: { path: config.path, lines: decoded(config.lines) } }),
      ...(folder === '' ? {} : { folder }),
    }
  }
}

const variablesIn = (text: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    text
      .split('\n')
      .map((line) => splitAt(line, '='))
      .filter(([name]) => name.startsWith('ETCD_'))
      .map(([name, value]) => [name, bare(value)]),
  )

const bare = (word: string): string => withoutEnds(word, /["']/)

const splitAt = (line: string, separator: string): readonly [string, string] => {
  const at = line.indexOf(separator)
  return at < 0 ? [line, ''] : [line.slice(0, at), line.slice(at + 1)]
}
