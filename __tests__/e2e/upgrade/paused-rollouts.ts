/** Makes the moves of the search over paused rollouts on hosts, and reads the hosts in the model's terms. */
import { join } from 'node:path'
import { type Lab, mirrorDigests } from '../../../lab/lab.js'
import { layOut } from '../../../lab/layouts/lay-out.js'
import { run, type RunResult, type StartOptions } from '../../../lab/runner.js'
import {
  auditEntries,
  type EventName,
  hasFlag,
  hasQuorum,
  isRunning,
  minorOf,
  secondClusterEntry,
} from '../../plan/rollouts/cluster.js'
import { numberOf, type RunInputs, withAddresses } from '../../plan/rollouts/inputs.js'
import { OTHER_FLAG } from '../../plan/rollouts/moves.js'
import type { RunRecord } from '../../plan/rollouts/record.js'
import { bootstrapInputs, firstHosts, nightlyInputs } from '../../plan/rollouts/rollouts.js'
import { crashEvidence } from '../../plan/rollouts/run.js'
import type { State } from '../../plan/rollouts/sequence.js'
import { readVersions } from '../support/cluster-version.js'
import { outsideClient } from '../support/running-cluster.js'
import { kindsOf } from '../support/findings.js'
import { resetHosts } from '../support/lab.js'
import { leadFromLast } from '../support/leader.js'
import { type ClientTls, memberGateway } from '../support/member-gateway.js'
import { passed, shownLog, succeeded } from '../support/shape.js'

const flagsOf = ({ rollout }: State): readonly string[] => [rollout.change.setting ?? [], OTHER_FLAG].flat()

/** Keeps the journal entries that the model writes, without names and IDs. */
const comparableEntries = (lines: readonly string[]): readonly string[] =>
  lines
    .map((line) => line.replace(/^\S+: | (?:run|actor)=.*$/g, ''))
    .map((line) => line.replace(/^(joined|restored) .*?( service=\S+)?$/, '$1$2'))
    .filter((line) => /^(?:rolled|restarted|rebooted|join|restored|staged)/.test(line))

export const predictedHosts = (state: State) => {
  const { cluster } = state
  return {
    hosts: cluster.hosts.map((host) => ({
      runs: isRunning(host) ? [host.version, ...flagsOf(state).filter((flag) => hasFlag(host, flag))] : [],
      entries: comparableEntries(auditEntries(host).map(({ audit }) => audit)),
    })),
    ...(hasQuorum(cluster) && { members: cluster.members, minor: cluster.minor }),
  }
}

export const predictedResult = ({ end, messages }: RunRecord) => ({
  end,
  kinds: [...new Set(messages.map(({ kind }) => kind))].filter((kind) => kind !== 'warning').sort(),
})

const withoutAge = (evidence: string): string => /^\d+ crash|^\D*/.exec(evidence)![0]

export const predictedEvidence = async ({ rollout, cluster }: State): Promise<readonly string[]> => {
  const inputs = nightlyInputs(rollout.change, cluster.members, rollout.stopAfter)
  return [...(await crashEvidence(cluster, inputs))].map(([host, text]) => `${host}: ${withoutAge(text)}`)
}

const KILL = 'systemctl kill -s KILL etcd'
const AWAIT_EXIT = 'until systemctl show -p SubState etcd | grep -q auto-restart; do sleep 0.1; done'

const EVENTS_ON_HOSTS: Record<EventName, (lab: Lab, host: number) => Promise<unknown>> = {
  crash: (lab, host) => lab.on(host, `${KILL}; ${AWAIT_EXIT}`),
  'crash and stop': (lab, host) => lab.on(host, `${KILL}; ${AWAIT_EXIT}; systemctl stop etcd`),
  stop: (lab, host) => lab.on(host, 'systemctl stop etcd'),
  'lose disk': (lab, host) => lab.on(host, 'systemctl stop etcd; rm -r /var/lib/etcd/member'),
  'lose host': (lab, host) => resetHosts(lab, [host]),
  reboot: (lab, host) => lab.command('reboot', String(host)),
  'restart second cluster': (lab, host) =>
    lab.on(host, `logger -t etcd-deploy '${secondClusterEntry(`etcd-${lab.hosts[host - 1]!.address}`)}'`),
}

const READ_HOST = `pid=$(systemctl show -p MainPID --value etcd)
[ "$pid" = 0 ] || { /proc/$pid/exe --version; tr '\\0' '\\n' </proc/$pid/cmdline; }
journalctl -q -o cat -t etcd-deploy | sed 's/^/entry /'`

const readHost = async (lab: Lab, host: number, flags: readonly string[]) => {
  const lines = (await lab.on(host, READ_HOST)).split('\n')
  const after = (start: string): readonly string[] =>
    lines.filter((line) => line.startsWith(start)).map((line) => line.slice(start.length))
  return {
    runs: [...after('etcd Version: '), ...flags.filter((flag) => lines.includes(flag))],
    entries: comparableEntries(after('entry ')),
  }
}

/** Rejects unless the member at this address serves a linearizable read. */
const askMember = async (address: string, client: ClientTls) => {
  const { ask, close } = memberGateway(address, client, { timeoutMs: 5000 })
  const { header, members } = (await ask('/v3/kv/range', { key: 'AA==' })
    .then(() => ask('/v3/cluster/member/list', {}))
    .finally(close)) as { header: { cluster_id: string }; members: { peerURLs: string[] }[] }
  const { etcdcluster } = await readVersions(address, client)
  return {
    id: BigInt(header.cluster_id).toString(16),
    addresses: members.map(({ peerURLs }) => new URL(peerURLs[0]!).hostname),
    minor: minorOf(etcdcluster),
  }
}

/** Brings the lab to the paused rollout from which the model has reached `end`. */
export const pauseOnHosts = async (lab: Lab, end: State, options: StartOptions) => {
  const { rollout, cluster, moves } = end
  const { change, size, layout, stopAfter } = rollout
  const addressOf = (host: number): string => lab.hosts[host - 1]!.address
  const hostAt = (text: string): number => lab.hosts.find(({ address }) => text.endsWith(address))!.number
  const client = await outsideClient(lab)
  const common = { ...(await lab.inputs([], '')), 'archive-sha256': mirrorDigests(lab), soak: '0s' }
  // An adopted member would get a new certificate for another type of key.
  const keptKey = layout === 'adopted' && { 'certificate-key': '' }
  let clusterId = ''
  let snapshot = ''

  const runOnHosts = async (inputs: RunInputs): Promise<RunResult> => {
    // The model's stages follow the order of the hosts.
    if (inputs['stop-after'])
      await leadFromLast(
        cluster.hosts.map(({ number }) => addressOf(number)),
        client,
      )
    const { 'force-new-cluster': survivor, operation } = inputs
    const onHosts = {
      ...(survivor && { 'force-new-cluster': `etcd-${addressOf(numberOf(survivor))}`, confirm: clusterId }),
      ...(operation === 'restore' && { 'restore-from': snapshot, confirm: clusterId }),
    }
    const limit = inputs['stop-after'] === '' && { 'stop-after': 'none' }
    return run({ ...common, ...keptKey, ...withAddresses(inputs, addressOf), ...onHosts, ...limit }, options)
  }

  await resetHosts(lab)
  if (layout === 'own') passed(await runOnHosts(bootstrapInputs(rollout)))
  else await layOut(lab, 'kubeasz', firstHosts(size), change.old)
  passed(await runOnHosts(nightlyInputs(change, firstHosts(size), stopAfter)))
  if (moves.some((move) => 'run' in move && move.run['operation'] === 'restore')) {
    const download = { 'snapshot-download': join(lab.dir, 'paused-rollouts') }
    const backup = await runOnHosts({ operation: 'backup', hosts: firstHosts(size).join(), ...download })
    snapshot = succeeded(backup).outputs['snapshot-file']!
  }

  return {
    strike: ({ event, host }: { event: EventName; host: number }) => EVENTS_ON_HOSTS[event](lab, host),

    async run(inputs: RunInputs) {
      const result = await runOnHosts(inputs)
      const end = result.exitCode === 0 ? 'passed' : 'refused'
      return { end, kinds: kindsOf(result).toSorted(), log: shownLog(result) }
    },

    /** The member list and the cluster version are absent unless every running member serves. */
    read: async () => {
      const hosts = await Promise.all(cluster.hosts.map(({ number }) => readHost(lab, number, flagsOf(end))))
      const [answer] = await Promise.all(
        hosts.flatMap(({ runs }, index) => (runs.length > 0 ? askMember(addressOf(index + 1), client) : [])),
      ).catch(() => [])
      if (answer === undefined) return { hosts }
      clusterId = answer.id
      return { hosts, members: answer.addresses.map(hostAt).sort(), minor: answer.minor }
    },

    async crashEvidence(): Promise<readonly string[]> {
      const { log } = await runOnHosts({
        ...nightlyInputs(change, cluster.members, stopAfter),
        operation: 'plan',
      })
      return [
        ...log.matchAll(
          /^ +(etcd-\S+): .*?(?:ago|unknown time|replaced since|undone since), (.*); read latency/gm,
        ),
      ].map(([, member = '', text = '']) => `${hostAt(member)}: ${withoutAge(text)}`)
    },
  }
}
