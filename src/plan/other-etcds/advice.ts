import { shell } from '../../advised-command.js'
import { type Desired, isInputSet } from '../../cluster/desired.js'
import { portOf } from '../../cluster/member.js'
import { SERVICE_NAME } from '../../cluster/paths.js'
import type { EtcdLocations } from '../../etcd/unit/found-start.js'
import type { AdvisedRun } from '../../failure.js'
import { when } from '../findings.js'

/**
 * The situation of an etcd that was found on a member's host.
 * - `member ...`: the member itself, in another unit, in a container, with a config file, or started by hand.
 * - `... in use`: another etcd has the member's directory, ports or service name.
 * - `stopped ...`: a stopped unit with data, a static pod or a container.
 * - `moved`: our own service, with its data in another directory than requested.
 * - `beside`: an etcd that does not conflict.
 */
export type OtherEtcdSituation =
  | 'member in another unit'
  | 'member in a container'
  | 'member with a config file'
  | 'member started by hand'
  | 'data in use'
  | 'ports in use'
  | 'name in use'
  | 'stopped member'
  | 'stopped other etcd'
  | 'stopped static pod'
  | 'stopped container'
  | 'unit without data'
  | 'data of unknown owner'
  | 'moved'
  | 'beside'

export interface OtherEtcdFacts {
  readonly situation: OtherEtcdSituation
  readonly locations: EtcdLocations
  /** The name of the unit, or the path of a static pod; empty if there is none. */
  readonly unit: string
}

/**
 * Returns the advice for an etcd that was discovered on a member's host, as one clause. No advice stops a
 * running etcd, moves its files, or removes a member, because the reader may be wrong about what it is
 * (`safe-advice.test.ts` checks that).
 */
export const adviceOnOtherEtcd = (desired: Desired, facts: OtherEtcdFacts): string =>
  ADVICE[facts.situation](desired, facts)

type Advice = (desired: Desired, facts: OtherEtcdFacts) => string

const LEAVE_RUNNING = 'leave it running'
const KEEP_DATA = 'keep its data, which may be the only copy of what was written'
const SEE_DOCS = 'see "Conflicting data or services" in docs/troubleshooting.md'
const OMIT_LOCATING_INPUTS = 'leave service-name, client-port and peer-port out, so that it is found,'
const RUN_PLAN = 'and run the plan operation, which changes nothing and shows what would be changed'

const ADVICE: Readonly<Record<OtherEtcdSituation, Advice>> = {
  'member in another unit': (desired, facts) =>
    `${LEAVE_RUNNING}: it is the member itself; ${inputAdvice(desired, facts)} ${RUN_PLAN}`,
  'member in a container': () =>
    `${LEAVE_RUNNING}: it is the member itself, and this action cannot manage an etcd in a container; use other hosts`,
  'member with a config file': (_, { locations }) =>
    `${LEAVE_RUNNING}: it is the member itself, with its settings in ${locations.configFile}; ${OMIT_LOCATING_INPUTS} ${RUN_PLAN}`,
  'member started by hand': () =>
    `${LEAVE_RUNNING}: it is the member itself, and this action only manages systemd services; use other hosts`,
  'data in use': () => `${LEAVE_RUNNING}; choose another data-dir and wal-dir, or another host`,
  'ports in use': () => `${LEAVE_RUNNING}; choose another host, or another client-port and peer-port`,
  'name in use': () => `${LEAVE_RUNNING}; choose another service-name, or another host`,
  'stopped member': (desired, facts) =>
    `${KEEP_DATA}; if that is the cluster you mean, start it there (${shell`systemctl start ${facts.unit}`}) and ${
      facts.locations.configFile === ''
        ? `${inputAdvice(desired, facts)} ${RUN_PLAN}`
        : `${OMIT_LOCATING_INPUTS} ${RUN_PLAN}`
    }; otherwise use other hosts`,
  'stopped other etcd': () =>
    `${KEEP_DATA}; choose another host, or another data-dir, client-port and peer-port`,
  'stopped static pod': () => `${KEEP_DATA}: the kubelet starts it again; use other hosts`,
  'stopped container': (_, { unit }) =>
    `${KEEP_DATA}; if that is the cluster you mean, start its container again (${unit}), which this action cannot manage; otherwise use other hosts`,
  'unit without data': () =>
    `first check whether its disk is mounted, because the unit suggests that a member ran here; if nobody needs the unit, ${SEE_DOCS}`,
  'data of unknown owner': (_, { locations }) =>
    `${KEEP_DATA}; if it belongs to this cluster, set data-dir to ${locations.dataDir}; otherwise use another host, or ${SEE_DOCS}`,
  moved: (desired, facts) => {
    const inputs = inputChanges(desired, facts)
    return inputs === ''
      ? `its data can stay where it is, in ${facts.locations.dataDir} with the log in ${facts.locations.walDir}, but no input can describe that layout; leave it as it is`
      : `its data can stay where it is: ${inputs}, as it runs now`
  },
  beside: () => 'no action is needed',
}

/**
 * Returns a clause on the changes that point the inputs at an etcd that was discovered: "set data-dir to
 * /srv/etcd". It is empty if there are none.
 */
const inputChanges = ({ layout, etcd }: Desired, { locations, unit }: OtherEtcdFacts): string => {
  const name = unit.replace(/\.service$/, '')
  const isOtherName = name !== '' && name !== layout.serviceName
  const wal = walInput(locations)
  const [clientPort, peerPort] = presentPorts(locations)
  const sets = [
    ...when(isOtherName && SERVICE_NAME.test(name), `service-name to ${name}`),
    ...when(
      locations.dataDir !== '' && locations.dataDir !== layout.dataDir,
      `data-dir to ${locations.dataDir}`,
    ),
    ...when(wal !== undefined && wal !== '' && wal !== layout.walDir, `wal-dir to ${wal}`),
    ...when(clientPort !== undefined && clientPort !== etcd.clientPort, `client-port to ${clientPort}`),
    ...when(peerPort !== undefined && peerPort !== etcd.peerPort, `peer-port to ${peerPort}`),
  ]
  const drops = [
    ...when(isOtherName && unit.endsWith('.service') && !SERVICE_NAME.test(name), 'leave service-name out'),
    ...when(wal === '' && layout.walDir !== '', 'leave wal-dir out'),
  ]
  return [...when(sets.length > 0, `set ${sets.join(', ')}`), ...drops].join(' and ')
}

const inputAdvice = (desired: Desired, facts: OtherEtcdFacts): string =>
  `${inputChanges(desired, facts) || 'check service-name, data-dir and wal-dir'},`

/**
 * Returns the run that must come first if the inputs give a service another name and other ports at once.
 * Only its ports show which service is to be renamed.
 */
export const renameFirstAdvice = (desired: Desired, locations: EtcdLocations): AdvisedRun | undefined => {
  const { clientPort, peerPort } = desired.etcd
  const [client, peer] = presentPorts(locations)
  if (!isInputSet(desired, 'service-name') || !client || !peer) return undefined
  if (client === clientPort && peer === peerPort) return undefined
  return { set: { 'client-port': String(client), 'peer-port': String(peer) }, isFirst: true }
}

/**
 * Returns the client port that an etcd advertises and the peer port at which it listens, if they are known.
 * A member that has moved still has its first peer URL among its flags.
 */
export const presentPorts = ({ clientUrls, peerUrls }: EtcdLocations): readonly (number | undefined)[] =>
  [clientUrls[0], peerUrls.at(-1)].map((url = '') =>
    /^https?:/.test(url) && URL.canParse(url) ? portOf(url) : undefined,
  )

/**
 * Returns the value of the input `wal-dir` for an etcd whose WAL is in `VALUE/wal`. It is empty if the etcd
 * has no separate WAL directory, and undefined if that directory is not named `wal`.
 */
const walInput = ({ walDir }: EtcdLocations): string | undefined => {
  if (walDir === '') return ''
  return /^(\/.+)\/wal$/.exec(walDir)?.[1]
}
