/** Finds the etcds that other tools have installed on a host, and reads their units and files. */
import type { CheckedFile, EtcdCandidate, DiscoveredService, FileToCheck } from '../cluster/observed-host.js'
import { type EtcdProcess, UNIT_DIR } from '../cluster/paths.js'
import { Failure, retryAfter } from '../failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { processArguments } from './as-member.js'
import { decodeArgv, fromBase64 } from './etcdctl.js'
import { cgroupOwner, parseEtcds, parseEtcdVariables } from './parse-etcds.js'
import { parseEnvironment } from './parse-facts.js'
import { rowsByKey } from './rows.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'

const LIMITS = { timeoutMs: 60_000, maxBytes: 4 * 1024 * 1024 } as const

/** Returns the failure for a host on which the search timed out before it found an etcd. */
export const incompleteSearchFailure = (
  { member, target }: HostSession,
  unsearched: readonly string[],
): Failure =>
  new Failure({
    what: 'cannot tell whether the host has an etcd',
    where: `${member} (${target})`,
    why: `reading its ${unsearched.join(' and ')} took too long`,
    ...retryAfter('check its load, and whether a process or a file system hangs there'),
    kinds: ['search-incomplete'],
  })

/**
 * Finds the running and stopped etcds that root has set up on a host. Changes nothing. Throws Failure, also
 * if the search timed out and found no running etcd.
 */
export const findEtcds = async (session: HostSession): Promise<readonly EtcdCandidate[]> => {
  const { stdout } = await runScript(session, {
    label: 'look for etcd',
    script: sh['find-etcds'],
    args: [UNIT_DIR],
    ...LIMITS,
  })

  const candidates = parseCandidates(stdout)
  const { unsearched } = parseEtcds(rowsByKey(stdout))
  // The search for running etcds has no time limit, and finding one is enough to continue.
  if (unsearched && !candidates.some(({ running }) => running))
    throw incompleteSearchFailure(session, unsearched)
  return candidates
}

/**
 * Parses the output of sh/inspect/find-etcds.sh into a host's running and stopped etcds. A running etcd may
 * be listed a second time, for its unit or static pod manifest.
 */
export const parseCandidates = (text: string): readonly EtcdCandidate[] => {
  const rows = rowsByKey(text)
  const rootCgroup = fromBase64(rows('first')[0]?.[0])
  return [
    ...rows('running').flatMap((row) => parseRunning(row, rootCgroup)),
    ...parseEtcds(rows).otherStoppedEtcds.map(({ kind, name, ...start }) => ({
      ...start,
      ...(kind === 'unit'
        ? ownedByUnit(name)
        : kind === 'manifest'
          ? { owner: `the static pod ${name}`, isPod: true }
          : ownedByContainer(name)),
    })),
  ]
}

const ownedByUnit = (unit: string) => ({ owner: unit, serviceName: unit.replace(/\.service$/, '') })

/** The kubelet puts every pod below the cgroup `kubepods`. */
const ownedByContainer = (name: string) => ({
  owner: `the container ${name}`,
  ...(name.startsWith('kubepods') && { isPod: true }),
})

/**
 * Parses a `running` row of sh/inspect/find-etcds.sh. Returns no etcd if the process exited while it was
 * read. `rootCgroup` is the text of `/proc/1/cgroup`.
 */
const parseRunning = (row: readonly string[], rootCgroup: string): readonly EtcdCandidate[] => {
  const [pid, uid, gid, groups = '', kind, network, cgroup, program, argv, ...texts] = row
  if (!cgroup || !argv || ![pid, uid, gid].every((id) => /^\d{1,10}$/.test(id ?? ''))) return []
  const [variables = '', cwd = '', dataDir = '', path = '', lines = ''] = texts.map(fromBase64)
  const { unit, container = unit } = cgroupOwner(fromBase64(cgroup), rootCgroup)
  const isService = kind === 'service'
  return [
    {
      ...(isService ? ownedByUnit(unit) : ownedByContainer(container)),
      argv: decodeArgv(argv),
      variables: parseEtcdVariables(variables),
      folder: cwd,
      ...(path !== '' && { config: { path, lines } }),
      running: {
        process: {
          pid: Number(pid),
          uid: Number(uid),
          gid: Number(gid),
          groups,
          container: isService ? '' : cgroup,
        },
        program: fromBase64(program).replace(/ \(deleted\)$/, ''),
        dataDir,
        hasHostNetwork: network === 'host',
      },
    },
  ]
}

/**
 * Checks which of `files` are usable with the permissions of an etcd process, and reads the certificates
 * among them. With `serviceName`, also detects obstacles to replacing a key or certificate. Changes nothing.
 * Throws Failure.
 */
export const checkMemberFiles = async (
  session: HostSession,
  process: EtcdProcess,
  files: readonly FileToCheck[],
  serviceName = '',
): Promise<readonly CheckedFile[]> => {
  const { stdout } = await runScript(session, {
    label: 'look for the binaries and certificates of etcd',
    script: sh['member-files'],
    args: [...processArguments(process), serviceName, ...files.flatMap(({ kind, path }) => [kind, path])],
    ...LIMITS,
    what: 'cannot work with the permissions of its etcd',
    failures: ({ stderr }) => ({
      21: { why: `the host has no ${stderr.trim()}`, next: 'install util-linux there' },
      22: { why: 'reading its files took too long', next: 'check the load and the file systems of the host' },
    }),
  })
  const lines = stdout.split('\n')
  return files.map((file, index) => {
    const [state, pem, mode, owner = '', group = '', modified, obstacle] = lines[index]?.split('\t') ?? []
    return {
      ...file,
      state: state === 'ok' || state === 'unsafe' ? state : 'missing',
      content: fromBase64(pem),
      ...(mode && { stat: { mode, owner, group, modified: Number(modified) } }),
      ...((obstacle === 'content' || obstacle === 'link' || obstacle === 'name-taken') && { obstacle }),
    }
  })
}

/** Reads how systemd starts a service; undefined if it has no unit file. Changes nothing. Throws Failure. */
export const readService = async (
  session: HostSession,
  serviceName: string,
): Promise<DiscoveredService | undefined> => {
  const { stdout } = await runScript(session, {
    label: `read the unit of ${serviceName}`,
    script: sh['read-service'],
    args: [serviceName, UNIT_DIR],
    ...LIMITS,
  })
  return parseService(serviceName, stdout)
}

/**
 * Parses the output of sh/inspect/read-service.sh into the unit files, environment and user of a service;
 * undefined if it has no unit file.
 */
export const parseService = (serviceName: string, text: string): DiscoveredService | undefined => {
  const rows = rowsByKey(text)
  const [user, group = '', uid, gid, groups = ''] = rows('rights')[0] ?? []
  if (user === undefined) return undefined
  const loadedBy = Number(rows('loaded-by')[0]?.[0])
  return {
    serviceName,
    units: rows('unit').map(([path = '', text]) => ({ path, unitText: fromBase64(text) })),
    environment: parseEnvironment(rows('env')),
    user,
    group,
    // A user that does not exist has no ID. Its name is kept instead, so that running a command as it fails.
    privileges: {
      pid: 0,
      uid: uid ? Number(uid) : user,
      gid: gid ? Number(gid) : group,
      groups,
      container: '',
    },
    ...(loadedBy > 0 && { loadedBy }),
  }
}
