/** Injects two persistent faults at once, and compares each kind of health check with what clients get. */
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { dropPackets } from '../lab/drop-packets.js'
import { compareWithClients, type HealthCheckResult } from './client-experience.js'
import type { Cluster } from './cluster.js'
import type { Texts } from './desired-state.js'
import { eventually } from './hosts.js'
import { runJob } from './jobs.js'
import type { Random } from './random.js'
import { Violation } from './violations.js'

type Undo = () => Promise<unknown>

interface PersistentFault {
  /** True if a health check can pass in spite of the fault, because clients lose little or nothing yet. */
  readonly isMild?: true
  /** True if the fault may hit all members instead of one. */
  readonly maySpread?: true
  /** A host's firewall holds one rule, so two such faults cannot be combined. */
  readonly usesFirewall?: true
  inject(cluster: Cluster, host: number): Promise<Undo>
}

const withCommands = async ({ lab }: Cluster, host: number, inject: string, undo: string): Promise<Undo> => {
  await lab.on(host, inject)
  return () => lab.on(host, undo)
}

const withDroppedPackets = async (
  { lab }: Cluster,
  host: number,
  ...selectors: readonly string[]
): Promise<Undo> => (await dropPackets((line) => lab.on(host, line), ...selectors)).fix

const withFirewall = async ({ lab }: Cluster, host: number, ...rule: readonly string[]): Promise<Undo> => {
  await lab.command('firewall', String(host), ...rule)
  return () => lab.command('firewall', String(host), 'off')
}

const peerPortOf = ({ desired }: Cluster): string => desired.inputs['peer-port'] ?? '2380'

/** The values of `AlarmRequest.action` and `AlarmType` in etcd's rpc.proto. */
const [ACTIVATE, DEACTIVATE, NOSPACE] = [1n, 2n, 1n]
const RECOVERY_MS = 150_000

/**
 * In the order of injection, because the first two need a member that serves. Faults are removed in reverse
 * order, so a stopped member can start again.
 */
const PERSISTENT_FAULTS: Readonly<Record<string, PersistentFault>> = {
  alarm: {
    inject: async (cluster, host) => {
      const send = (action: bigint) =>
        cluster.withMember(host, (member) =>
          member.call('Maintenance/Alarm', { 1: action, 2: cluster.memberIds.get(host)!, 3: NOSPACE }),
        )
      await send(ACTIVATE)
      return () => eventually(() => send(DEACTIVATE).then(Boolean, () => false), RECOVERY_MS)
    },
  },
  'large-packets-dropped': {
    usesFirewall: true,
    maySpread: true,
    inject: async (cluster, host) => {
      const undo = await withFirewall(cluster, host, 'drop-over', '1400')
      // Heartbeats still pass, but every later entry waits behind this one, which may time out.
      await cluster
        .withMember(host, (member) => member.call('KV/Put', { 1: 'large', 2: randomBytes(5000) }))
        .catch(() => undefined)
      return undo
    },
  },
  'new-peer-connections-dropped': {
    isMild: true,
    usesFirewall: true,
    maySpread: true,
    inject: (cluster, host) => withFirewall(cluster, host, 'drop-new', peerPortOf(cluster)),
  },
  'client-port-closed': {
    isMild: true,
    maySpread: true,
    inject: (cluster, host) => withDroppedPackets(cluster, host, `sport ${cluster.clientPort}`),
  },
  // Both members still reach the others, so clients notice only if one of the two is the leader.
  'one-link-broken': {
    isMild: true,
    inject: (cluster, host) => {
      const { members } = cluster.desired
      const peer = cluster.peerHost(members[(members.indexOf(host) + 1) % members.length]!)
      return withDroppedPackets(cluster, host, `to ${peer.replace(/[[\]]/g, '')}`)
    },
  },
  'slow-disk': {
    isMild: true,
    maySpread: true,
    inject: async ({ lab, service }, host) => {
      const delaySyncs = (ms: string) => lab.command('stall', String(host), service, ms)
      await delaySyncs('120')
      return () => delaySyncs('0')
    },
  },
  'wrong-clock': {
    isMild: true,
    inject: async ({ lab }, host) => {
      await lab.command('clock', String(host), '+90s')
      return () => lab.command('clock', String(host), '0')
    },
  },
  partitioned: {
    inject: (cluster, host) =>
      withDroppedPackets(cluster, host, `sport ${peerPortOf(cluster)}`, `dport ${peerPortOf(cluster)}`),
  },
  suspended: {
    inject: (cluster, host) => {
      const signal = (name: string) => `systemctl kill -s ${name} ${cluster.service}`
      // The other fault may have stopped the service.
      return withCommands(cluster, host, signal('STOP'), `${signal('CONT')} || :`)
    },
  },
  stopped: {
    inject: (cluster, host) => {
      const { service } = cluster
      return withCommands(
        cluster,
        host,
        `systemctl kill -s KILL ${service}; systemctl stop ${service}`,
        `systemctl start --no-block ${service}`,
      )
    },
  },
  // etcd exits at its start if a variable repeats one of its flags (pkg/flags/flag.go).
  'next-start-fails': {
    isMild: true,
    maySpread: true,
    inject: (cluster, host) => {
      const dir = `/run/systemd/system/${cluster.service}.service.d`
      return withCommands(
        cluster,
        host,
        `mkdir -p ${dir}; printf '[Service]\\nEnvironment=ETCD_NAME=other\\n' >${dir}/fault.conf; systemctl daemon-reload`,
        `rm ${dir}/fault.conf; systemctl daemon-reload`,
      )
    },
  },
}

export const MILD_FAULTS = Object.keys(PERSISTENT_FAULTS).filter((name) => PERSISTENT_FAULTS[name]!.isMild)

/**
 * Returns two different faults in the order of injection, each with the hosts that it hits. At least one is
 * mild, because every check fails after two severe faults, whichever of them it has detected.
 */
export const chooseFaultPair = (
  random: Random,
  members: readonly number[],
): readonly { readonly name: string; readonly hosts: readonly number[] }[] => {
  const names = Object.keys(PERSISTENT_FAULTS)
  const usesFirewall = (name: string): boolean => PERSISTENT_FAULTS[name]!.usesFirewall === true
  const first = random.pick('first fault', MILD_FAULTS)
  const second = random.pick(
    'second fault',
    names.filter((name) => name !== first && !(usesFirewall(name) && usesFirewall(first))),
  )
  return names
    .filter((name) => name === first || name === second)
    .map((name) => {
      const hitsAll = PERSISTENT_FAULTS[name]!.maySpread && random.fraction(`${name} spreads`) < 0.5
      return { name, hosts: hitsAll ? members : [random.pick(`${name} host`, members)] }
    })
}

const UNPRIVILEGED_USER = 'etcd-health'

/** Returns the inputs that each mode has besides those of the workflow. An empty value removes an input. */
const inputsByMode = async (cluster: Cluster): Promise<Readonly<Record<string, Texts>>> => {
  const sshInputs = Object.keys(await cluster.inputs()).filter((input) =>
    /^(?:hosts$|ssh-|service-name|snapshot-)/.test(input),
  )
  const { members, inputs } = cluster.desired
  return {
    root: {},
    // With another `service-name`, the check would refuse to assume the default metrics port.
    withoutRoot: { 'ssh-user': UNPRIVILEGED_USER, 'ca-key': '', 'service-name': '' },
    endpoints: {
      ...Object.fromEntries([...sshInputs, 'ca-key'].map((input) => [input, ''])),
      endpoints: members.map((host) => cluster.endpointOf(host).url).join('\n'),
      version: inputs['version']!,
      ...cluster.clientCertificateInputs(),
    },
  }
}

const runChecks = async (cluster: Cluster): Promise<readonly HealthCheckResult[]> =>
  Promise.all(
    Object.entries(await inputsByMode(cluster)).map(async ([mode, inputs]) => {
      const { outputs, report } = await runJob(cluster, {
        operation: 'health',
        inputs: { ...inputs, 'health-timeout': '3s' },
      })
      const { verdict } = (report ?? {}) as { verdict?: { unchecked?: readonly { kind: string }[] } }
      // A run that ends before its verdict would look like one that found the fault.
      if (!verdict) throw new Error(`the health check ${mode} has no verdict: ${outputs['failure']}`)
      const findings = JSON.parse(outputs['findings']!) as HealthCheckResult['findings']
      return { mode, findings, unchecked: (verdict.unchecked ?? []).map(({ kind }) => kind) }
    }),
  )

/** Several election timeouts, so that the faults have taken effect before the checks start. */
const SETTLE_MS = 6000

/** Throws a Violation if a check vouches for something that clients have lost. Always removes the faults. */
export const checkWithFaultPair = async (cluster: Cluster, random: Random): Promise<void> => {
  const { lab, service } = cluster
  const { members } = cluster.desired
  for (const host of members)
    await lab
      .on(host, `id ${UNPRIVILEGED_USER}`)
      .catch(() => lab.command('user', String(host), UNPRIVILEGED_USER))
  const faults = chooseFaultPair(random, members)
  const label = faults.map(({ name, hosts }) => `${name} on ${hosts.join(', ')}`).join(' and ')
  const undos: Undo[] = []
  try {
    for (const { name, hosts } of faults)
      undos.unshift(
        ...(await Promise.all(hosts.map((host) => PERSISTENT_FAULTS[name]!.inject(cluster, host)))),
      )
    await sleep(SETTLE_MS)
    const checks = await runChecks(cluster)
    const host = random.pick('restarted host', members)
    const restart = () => lab.on(host, `systemctl stop ${service}; systemctl start --no-block ${service}`)
    const { lost, violations } = await compareWithClients(
      {
        members: members.map((member) => cluster.endpointOf(member)),
        restartable: { member: cluster.endpointOf(host), restart },
      },
      checks,
    )
    const passed = checks.filter(({ findings }) => findings.every(({ severity }) => severity !== 'error'))
    cluster.context.log(
      `     ${label}; checks that pass: ${passed.map(({ mode }) => mode).join(', ') || 'none'}` +
        (lost.length > 0 ? `; clients lose: ${lost.join(', ')}` : ''),
    )
    if (violations.length > 0) throw new Violation('false-green', `${label}: ${violations.join('; ')}`)
  } finally {
    for (const undo of undos) await undo()
  }
  // After an outage, TCP can stay silent for as long again.
  if (!(await eventually(() => cluster.serves(), RECOVERY_MS)))
    throw new Error(`the cluster did not recover from ${label}`)
}
