import type { CheckedFile, EtcdCandidate, WantedFile } from '../cluster/observed-host.js'
import { type EtcdProcess, UNIT_DIR } from '../cluster/places.js'
import type { HostSession } from '../ssh/port.js'
import { processArguments } from './as-member.js'
import { decodeArgv, fromBase64 } from './etcdctl.js'
import { cgroupOwner, parseEtcds, parseEtcdVariables } from './parse-etcds.js'
import { mustSucceed } from './refusal.js'
import sh from './sh.json'

const LIMITS = { timeoutMs: 60_000, mostBytes: 4 * 1024 * 1024, userData: true } as const

/** Finds the etcds that root has set up on a host. Changes nothing. Throws Failure. */
export const findEtcds = async (session: HostSession): Promise<readonly EtcdCandidate[]> => {
  const result = await session.run({
    label: 'look for etcd',
    script: sh['find-etcds'],
    args: [UNIT_DIR],
    ...LIMITS,
  })
  return parseCandidates(mustSucceed(session, 'cannot look for etcd', result).stdout)
}

/** Parses the output of sh/find-etcds.sh. A running etcd may be listed again with its unit or manifest. */
export const parseCandidates = (text: string): readonly EtcdCandidate[] => {
  const rows = text.split('\n').map((line) => line.split('\t'))
  const all = (key: string) => rows.filter(([first]) => first === key).map((row) => row.slice(1))
  const rootCgroup = fromBase64(all('first')[0]?.[0])
  return [
    ...all('running').flatMap((row) => parseRunning(row, rootCgroup)),
    ...parseEtcds(all).dormantEtcd.map(({ kind, name, ...start }) => ({
      ...start,
      ...(kind === 'unit'
        ? ownedByUnit(name)
        : { owner: `the ${kind === 'manifest' ? 'static pod' : kind} ${name}` }),
    })),
  ]
}

const ownedByUnit = (unit: string) => ({ owner: unit, serviceName: unit.replace(/\.service$/, '') })

/** Parses a `running` row. Returns nothing for a process that exited while it was read. */
const parseRunning = (row: readonly string[], rootCgroup: string): readonly EtcdCandidate[] => {
  const [pid, uid, gid, groups = '', kind, network, cgroup, program, argv, ...texts] = row
  if (!cgroup || !argv || ![pid, uid, gid].every((id) => /^\d{1,10}$/.test(id ?? ''))) return []
  const [variables = '', folder = '', dataDir = '', path = '', lines = ''] = texts.map(fromBase64)
  const { unit, container = unit } = cgroupOwner(fromBase64(cgroup), rootCgroup)
  const isService = kind === 'service'
  return [
    {
      ...(isService ? ownedByUnit(unit) : { owner: `the container ${container}` }),
      argv: decodeArgv(argv),
      variables: parseEtcdVariables(variables),
      folder,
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

/** Checks which files a running etcd can use, and reads its certificates. Changes nothing. Throws Failure. */
export const checkMemberFiles = async (
  session: HostSession,
  process: EtcdProcess,
  files: readonly WantedFile[],
): Promise<readonly CheckedFile[]> => {
  const result = await session.run({
    label: 'look for the programs and certificates of etcd',
    script: sh['member-files'],
    args: [...processArguments(process), ...files.flatMap(({ kind, path }) => [kind, path])],
    ...LIMITS,
  })
  mustSucceed(session, 'cannot work with the rights of its etcd', result, {
    21: { why: `the host has no ${result.stderr.trim()}`, next: 'install util-linux there' },
  })
  const lines = result.stdout.split('\n')
  return files.map((file, index) => {
    const [state, pem] = lines[index]?.split('\t') ?? []
    return { ...file, state: state === 'ok' || state === 'unsafe' ? state : 'missing', pem: fromBase64(pem) }
  })
}
