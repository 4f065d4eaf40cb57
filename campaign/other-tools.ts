/** The events that configuration tools and package managers cause on a cluster's hosts. */
import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from './cluster.js'
import { clusterVersion, hasOwnLayout, isPaused, minorOf } from './desired-state.js'
import { acceptChanges } from './foreign-files.js'
import { mirroredReleases } from './hosts.js'
import { DEPLOY, type Job, runJob } from './jobs.js'
import type { Operation } from './operations.js'
import type { Random } from './random.js'
import { CHANGES } from './requested-changes.js'
import { Violation } from './violations.js'

/** Long enough for a restarted member to serve or to fail. */
const RESTART_MS = 4000

const someOf = (hosts: readonly number[], random: Random): readonly number[] =>
  random.shuffled('hosts', hosts).slice(0, 1 + Math.floor(hosts.length * random.fraction('number')))

/** Does not wait for the members, because they may be unable to start. */
const restartMembers = async ({ lab, service }: Cluster, hosts: readonly number[]): Promise<void> => {
  await Promise.all(hosts.map((host) => lab.on(host, `systemctl restart --no-block ${service}`)))
  await sleep(RESTART_MS)
}

/** Returns a deploy of new `systemd-settings`, so that the hosts have something that a tool can undo. */
const deployNewSettings = (cluster: Cluster, random: Random): Job => {
  cluster.desired = CHANGES['systemd-settings'].edit(cluster.desired, random, [])
  return DEPLOY
}

const checkHealthWarns = async (cluster: Cluster, hosts: readonly number[]): Promise<void> => {
  const names = await Promise.all(hosts.map((host) => cluster.memberNameOn(host)))
  const { outputs } = await runJob(cluster, { operation: 'health' })
  const findings = JSON.parse(outputs['findings'] ?? '[]') as readonly { kind: string; member: string }[]
  const reported = findings.filter(({ kind }) => kind === 'boot').map(({ member }) => member)
  const missed = names.filter((name) => !reported.includes(name))
  if (missed.length > 0)
    throw new Violation('false-green', `health missed the drop-in of ${missed.join(', ')}`)
}

const purgeDropIns = async (cluster: Cluster, random: Random): Promise<void> => {
  const { lab, service, desired } = cluster
  const dir = `/etc/systemd/system/${service}.service.d`
  const listings = await Promise.all(
    desired.members.map((host) => lab.on(host, `ls ${dir} 2>/dev/null; true`)),
  )
  const hosts = someOf(
    desired.members.filter((_, at) => listings[at]!.includes('zz-etcd-deploy.conf')),
    random,
  )
  if (hosts.length === 0) throw new Violation('job-done', 'no member has a drop-in')
  await Promise.all(hosts.map((host) => lab.on(host, `rm -r ${dir} && systemctl daemon-reload`)))
  await checkHealthWarns(cluster, hosts)
  if (random.fraction('restart') < 0.5) await restartMembers(cluster, hosts)
}

/** The adopted layouts have 3.5. While a patch rollout is paused, another patch would count as a stage. */
const packagedRelease = ({ desired, lab }: Cluster): string =>
  isPaused(desired) && minorOf(clusterVersion(desired)) === '3.5'
    ? clusterVersion(desired)
    : mirroredReleases(lab).findLast((release) => minorOf(release) === '3.5')!

/** Replaces the original tool's binary and rewrites its unit, as a package does, then restarts the member. */
const upgradePackage = async (cluster: Cluster, host: number): Promise<void> => {
  const { lab, service } = cluster
  const binaries = (await lab.command('stock', 'programs', packagedRelease(cluster))).trim()
  await copyFile(join(binaries, 'etcd'), join(lab.dir, `hosts/${host}/shared/etcd`))
  const binary = await lab.on(
    host,
    `set -e
unit=$(systemctl show -P FragmentPath ${service})
binary=$(sed -n 's/^ExecStart=\\([^ ]*\\).*/\\1/p' $unit)
install -m 755 /var/lib/lab-shared/etcd $binary.new && mv $binary.new $binary && rm /var/lib/lab-shared/etcd
cp $unit $unit.new && mv $unit.new $unit
systemctl daemon-reload
printf %s $binary`,
  )
  await acceptChanges(cluster, host, [binary])
  await restartMembers(cluster, [host])
}

const EARLIER_UNIT = '/root/earlier.service'

export const TOOL_EVENTS = {
  'purged-drop-in': {
    runs: ['deploy', 'health'],
    inputs: ['systemd-settings'],
    fits: (desired) => !hasOwnLayout(desired),
    allows: 'others',
    hitsMembers: true,
    keepsData: true,
    begin: (cluster, random) => [
      deployNewSettings(cluster, random),
      { ...DEPLOY, before: () => purgeDropIns(cluster, random) },
    ],
  },
  'package-upgrade': {
    runs: ['deploy'],
    fits: (desired) => !hasOwnLayout(desired),
    allows: 'others',
    hitsMembers: true,
    keepsData: true,
    begin: async (cluster, random) => {
      for (const host of someOf(cluster.desired.members, random)) await upgradePackage(cluster, host)
      return [DEPLOY]
    },
  },
  'restored-unit': {
    runs: ['deploy'],
    inputs: ['systemd-settings'],
    fits: hasOwnLayout,
    allows: 'others',
    hitsMembers: true,
    keepsData: true,
    begin: async (cluster, random) => {
      const { lab, service, desired } = cluster
      const [hosts, unit] = [someOf(desired.members, random), `/etc/systemd/system/${service}.service`]
      const onHosts = (script: string) => Promise.all(hosts.map((host) => lab.on(host, script)))
      await onHosts(`cp -p ${unit} ${EARLIER_UNIT}`)
      const restoreUnits = async (): Promise<void> => {
        await onHosts(`mv ${EARLIER_UNIT} ${unit} && systemctl daemon-reload`)
        if (random.fraction('restart') < 0.5) await restartMembers(cluster, hosts)
      }
      return [deployNewSettings(cluster, random), { ...DEPLOY, before: restoreUnits }]
    },
  },
} as const satisfies Readonly<Record<string, Operation>>
