/** Every operation of etcd-deploy, with the same work done by the bare tools. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Lab } from '../lab/lab.js'
import type { dataOperations, DataWork } from './bare-data.js'
import { handsOn, RESTORE_UNIT, SETTLED_MS, WIPE } from './changes.js'
import { pollFor } from './etcd-client.js'
import { etcdctlFor, floorOf } from './floor.js'
import { withBareTools } from './upgrades.js'
import { PATCHES } from './versions.js'

const HOSTS = [1, 2, 3]

export const CALLERS = ['bare', 'action', 'cli'] as const
export type Caller = (typeof CALLERS)[number]
export type Inputs = Readonly<Record<string, string>>

export interface Step extends Partial<Pick<DataWork, 'verified'>> {
  readonly title: string
  readonly inputs: (by: Exclude<Caller, 'bare'>) => Inputs | Promise<Inputs>
  readonly bare: () => Promise<unknown>
  /** The run must report a change. */
  readonly changes?: true
  readonly endsCluster?: true
  /** This host's member is down from the start, so its own clients are not measured. */
  readonly downHost?: number
  /** These two are not measured. */
  readonly before?: (by: Caller) => Promise<unknown>
  readonly after?: (by: Caller) => Promise<unknown>
}

const toolsOn = (lab: Lab) => {
  const address = (host: number): string => lab.hosts[host - 1]!.address
  const floor = floorOf(lab, HOSTS.length)
  const etcdctl = (words: string, hosts = HOSTS): Promise<string> =>
    floor.on(1, `${etcdctlFor(hosts.map(address))} --command-timeout=10m ${words}`)
  const onAll = (line: string) => Promise.all(HOSTS.map((host) => floor.on(host, line)))
  return { address, floor, etcdctl, onAll }
}

const readingSteps = (lab: Lab): readonly Step[] => {
  const { floor, etcdctl, onAll } = toolsOn(lab)
  const loginAndCheck = () => floor.login().then(() => floor.health())
  const bareByOperation = {
    deploy: loginAndCheck,
    plan: loginAndCheck,
    health: () => floor.health(),
    status: () => etcdctl('endpoint status'),
    snapshots: () => onAll('ls -l /var/backups/etcd /var/lib/etcd; true'),
    diagnose: () => etcdctl("get '' --from-key --keys-only | cut -d/ -f1-3 | grep . | uniq -c", [1]),
  }
  return Object.entries(bareByOperation).map(([operation, bare]) => ({
    title: operation === 'deploy' ? 'deploy, no change' : operation,
    inputs: () => ({ operation }),
    bare,
  }))
}

const rollingSteps = (lab: Lab): readonly Step[] => {
  const { floor, etcdctl } = toolsOn(lab)
  const restart = () => floor.restartInTurn().then(() => floor.health())
  const reboot = async (): Promise<void> => {
    for (const host of HOSTS) {
      const bootId = () => floor.on(host, 'cat /proc/sys/kernel/random/boot_id')
      const before = await bootId()
      // The connection may end before the command does.
      await floor.on(host, 'systemctl reboot').catch(() => undefined)
      const isBack = async () => (await bootId().catch(() => before)) !== before || undefined
      if (!(await pollFor(isBack, 300_000))) throw new Error(`host ${host} did not reboot`)
      await floor.health()
    }
  }
  // `defrag` skips a database without unused space, whatever the threshold.
  const leaveUnusedSpace = async (): Promise<void> => {
    await etcdctl('put unused "$(printf %0100000d 0)"')
    const revision = /"Revision" : (\d+)/.exec(await etcdctl('del unused -w fields'))![1]!
    await etcdctl(`compact --physical ${revision}`)
    // etcd frees the pages in later commits.
    await sleep(1000)
  }
  const steps: readonly Step[] = [
    {
      title: 'upgrade',
      inputs: (by) => ({ version: PATCHES[by === 'action' ? 1 : 2] }),
      bare: () => withBareTools(lab, PATCHES[1]),
      after: () => floor.on(1, 'rm -f /var/tmp/floor/snapshot.db'),
    },
    {
      title: 'change a setting',
      inputs: (by) => ({ 'etcd-args': `--max-txn-ops=${by === 'action' ? 256 : 512}` }),
      bare: restart,
    },
    { title: 'restart', inputs: () => ({ operation: 'restart' }), bare: restart },
    { title: 'reboot', inputs: () => ({ operation: 'reboot', 'reboot-when': 'always' }), bare: reboot },
    {
      title: 'defrag',
      before: leaveUnusedSpace,
      inputs: () => ({ operation: 'defrag', 'defrag-threshold': '0% 0MiB' }),
      bare: () => etcdctl('defrag'),
    },
  ]
  return steps.map((step) => ({ ...step, changes: true }))
}

/** Each starts from the result of the previous one. */
const membershipSteps = (lab: Lab): readonly Step[] => {
  const { address, floor } = toolsOn(lab)
  const byHand = handsOn(floorOf(lab, 4), address)
  const withFourth = (...line: readonly string[]): Inputs => ({
    hosts: [...HOSTS.map(address), ...line].join('\n'),
    'allow-even-members': 'true',
  })
  const common = {
    changes: true,
    before: () => sleep(SETTLED_MS),
    after: () => Promise.all([3, 4].map((host) => lab.on(host, RESTORE_UNIT))),
  } as const
  return [
    { ...common, title: 'add a member', inputs: () => withFourth(address(4)), bare: byHand.add },
    {
      ...common,
      title: 'remove a member',
      inputs: () => withFourth(`${address(4)} leave`),
      bare: byHand.remove,
    },
    {
      ...common,
      title: 'replace a member',
      downHost: 3,
      before: () => floor.on(3, WIPE).then(common.before),
      inputs: () => ({}),
      bare: byHand.repair,
    },
  ]
}

/** Returns groups of steps. All steps of a group run with one caller before the next caller begins. */
export const stepsOn = (
  lab: Lab,
  data: Awaited<ReturnType<typeof dataOperations>>,
  deployAndFill: (version: string) => Promise<void>,
): readonly (readonly Step[])[] => {
  const { floor, etcdctl, onAll } = toolsOn(lab)
  let version = ''
  const destroy: Step = {
    title: 'destroy',
    changes: true,
    endsCluster: true,
    before: async () =>
      (version = /"Version" : "(.*)"/.exec(await etcdctl('endpoint status -w fields'))![1]!),
    inputs: async () => ({ operation: 'destroy', confirm: await data.clusterId() }),
    bare: () => onAll('systemctl disable -q --now etcd'),
    after: async (by) => {
      if (by === 'bare') await onAll('systemctl enable -q --now etcd').then(() => floor.health())
      if (by === 'action') await deployAndFill(version)
    },
  }
  const alone = (steps: readonly Step[]) => steps.map((step) => [step])
  return [
    ...alone([...readingSteps(lab), ...rollingSteps(lab)]),
    membershipSteps(lab),
    ...alone([...Object.entries(data.work).map(([title, work]) => ({ title, ...work })), destroy]),
  ]
}
