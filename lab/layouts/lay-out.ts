/** Installs clusters on a lab's hosts the way other tools do. `lab reset` removes them. */
import { execFile } from 'node:child_process'
import { copyFile, mkdir, mkdtemp } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Lab, LabHost } from '../lab.js'
import { labAuthority, type Pair } from './authority.js'
import { docker, staticPod } from './containers.js'
import { type Entry, type Form, type Installation, type MemberPathsAndPorts, quote, url } from './form.js'
import { autobase, autoTls, hostNames, plainHttp, rpm } from './guides.js'
import { motley } from './heterogeneous.js'
import { byHand, configFile, debian, etcdadm, kubeasz, kubespray } from './services.js'

/** The layouts that need their own tests, because they lack a CA, a direct start, IP addresses or peers. */
export const GUIDE_FORMS = {
  'plain-http': plainHttp,
  autobase,
  'auto-tls': autoTls,
  rpm,
  'host-names': hostNames,
} as const

export const FORMS = {
  kubeasz,
  debian,
  kubespray,
  etcdadm,
  'config-file': configFile,
  'by-hand': byHand,
  motley,
  'static-pod': staticPod,
  docker,
  ...GUIDE_FORMS,
} as const

export type FormName = keyof typeof FORMS
export const FORM_NAMES = Object.keys(FORMS) as readonly FormName[]

/** The default etcd release of a layout: the one in Debian 13. */
export const LAYOUT_VERSION = '3.5.16'

const HEALTH_TIMEOUT_MS = 60_000

export interface Cluster {
  /** In hexadecimal. */
  readonly clusterId: string
  readonly clientUrls: readonly string[]
  /** Runs etcdctl on the machine, against all members unless `--endpoints` is given. Throws if it fails. */
  etcdctl(...args: readonly string[]): Promise<string>
}

export interface LaidOut extends Cluster {
  readonly form: Form
  readonly ca: Pair
  /** A client certificate and key that are not stored on any host. */
  readonly client: Pair
  /** The second cluster of kubespray. `stop` and `start` cover it too. */
  readonly events: Cluster | undefined
  /** Stops the members on these hosts, or on all. */
  stop(hosts?: readonly number[]): Promise<void>
  /** Starts the members on these hosts, or on all, and waits until they are healthy: that takes a quorum. */
  start(hosts?: readonly number[]): Promise<void>
  /**
   * Lists the other tool's programs, units, settings and certificates with mode, owner, time and checksum.
   * Of the data directory it lists only mode and owner. Drop-ins beside a unit are not listed.
   */
  fingerprint(): Promise<string>
}

interface Member extends Installation, MemberPathsAndPorts {
  readonly host: LabHost
}

/** Awaits all work even if some fails, so that nothing writes to a host while the caller resets it. */
const finishAll = async <T>(work: readonly Promise<T>[]): Promise<T[]> => {
  await Promise.allSettled(work)
  return Promise.all(work)
}

const runScript = (lab: Lab, { host }: Member, ...lines: string[]): Promise<string> =>
  lab.on(host.number, ['set -e', 'umask 022', ...lines].join('\n'))

/** Returns the shell lines that make an entry. A copy must be on the host already. */
const entryLines = ({ path, mode, owner = 'root:root', text, copyOf }: Entry): string[] => {
  const dir = text === undefined && copyOf === undefined ? path : dirname(path)
  return [
    `[ -d ${dir} ] || mkdir -p ${dir}`,
    ...(text === undefined ? [] : [`printf %s ${quote(text)} >${path}`]),
    `chown ${owner} ${path}`,
    `chmod ${mode} ${path}`,
  ]
}

const installMember = async (lab: Lab, member: Member): Promise<void> => {
  const entries = [...member.files, ...member.state]
  for (const { path, copyOf } of entries) {
    if (copyOf === undefined) continue
    const target = join(lab.dir, `hosts/${member.host.number}/root`, path)
    await mkdir(dirname(target), { recursive: true, mode: 0o755 })
    await copyFile(copyOf, target)
  }
  const enable = member.enable ? `systemctl enable -q ${member.enable.join(' ')}` : ''
  await runScript(lab, member, member.prepare ?? '', ...entries.flatMap(entryLines), enable)
}

const fingerprintMember = (lab: Lab, member: Member): Promise<string> => {
  const links = (member.enable ?? []).map(
    (name) => `/etc/systemd/system/multi-user.target.wants/${name}.service`,
  )
  const paths = [...member.files.map(({ path }) => path), ...(member.alsoOwns ?? []), ...links]
  // A missing file is a line of the result, not a failure.
  return lab.on(
    member.host.number,
    `{
find ${paths.join(' ')} -type f -printf '%p %m %U:%G %T@\\n' -exec cksum {} + -o -printf '%p %y %m %U:%G %l\\n'
stat -c '%n %a %u:%g' ${member.dataDir}
} 2>&1 | sort -u | sed 's/^/${member.host.number}: /'`,
  )
}

/** Repeats `check` until it passes. Throws with the end of the host's journal when the time is up. */
const waitUntilHealthy = async (lab: Lab, host: LabHost, check: () => Promise<unknown>): Promise<void> => {
  const deadline = Date.now() + HEALTH_TIMEOUT_MS
  for (;;) {
    try {
      await check()
      return
    } catch (cause) {
      if (Date.now() > deadline) {
        const journal = await lab.on(host.number, 'journalctl -n 15')
        throw new Error(`etcd on ${host.name} did not become healthy:\n${journal}`, { cause })
      }
      await sleep(100)
    }
  }
}

/** Installs a layout on blank hosts and waits until every member is healthy. Needs root. */
export const layOut = async (
  lab: Lab,
  name: FormName,
  numbers: readonly number[] = FORMS[name].isSingle ? [1] : [1, 2, 3],
  version = LAYOUT_VERSION,
): Promise<LaidOut> => {
  const form = FORMS[name]
  const hosts = numbers.map((number) => {
    const host = lab.hosts[number - 1]
    if (!host) throw new Error(`lab ${lab.lab} has no host ${number}`)
    return host
  })
  const stockDir = async (kind: string): Promise<string> => (await lab.command('stock', kind, version)).trim()
  const programs = await stockDir('programs')
  const stock = form.packaged ? await stockDir('packages') : programs
  const ca = await labAuthority(lab, await mkdtemp(join(lab.dir, `${name}-`)))
  const client = await ca.issue('client', '/CN=operator', 'clientAuth')
  const members = await finishAll(
    hosts.map(async (host): Promise<Member> => {
      const placed = { host, ...form.placesOn(host.number) }
      return { ...placed, ...(await form.install({ ...placed, hosts, ca, stock, version })) }
    }),
  )
  const membersOn = (chosen: readonly number[]): Member[] =>
    chosen.map((number) => {
      const member = members[numbers.indexOf(number)]
      if (!member) throw new Error(`host ${number} has no member of this cluster`)
      return member
    })

  const clientUrl = (host: LabHost, port: number): string =>
    form.tls === 'none' ? `http://${host.address}:${port}` : url(host, port)
  const etcdctl = async (urls: readonly string[], ...args: readonly string[]): Promise<string> => {
    const endpoints = args.some((arg) => arg.startsWith('--endpoints'))
      ? []
      : [`--endpoints=${urls.join(',')}`]
    // Do not inherit this machine's environment, which may set a proxy.
    const env = {
      ca: { ETCDCTL_CACERT: ca.certFile, ETCDCTL_CERT: client.certFile, ETCDCTL_KEY: client.keyFile },
      auto: { ETCDCTL_INSECURE_TRANSPORT: 'false', ETCDCTL_INSECURE_SKIP_TLS_VERIFY: 'true' },
      none: {},
    }[form.tls ?? 'ca']
    return (await promisify(execFile)(join(programs, 'etcdctl'), [...endpoints, ...args], { env })).stdout
  }
  const start = async (chosen = numbers): Promise<void> => {
    await finishAll(membersOn(chosen).map((member) => runScript(lab, member, member.start)))
    for (const { host, ports } of membersOn(chosen)) {
      const urls = [ports, form.eventsPorts].flatMap((each) => (each ? [clientUrl(host, each.client)] : []))
      await waitUntilHealthy(lab, host, () => etcdctl(urls, 'endpoint', 'health', '--command-timeout=2s'))
    }
  }
  const stop = async (chosen = numbers): Promise<void> => {
    // Stop one member at a time, because a leader waits seconds to transfer leadership to a stopping member.
    for (const member of membersOn(chosen)) await runScript(lab, member, member.stop)
  }
  const clusterAt = async (clientUrls: readonly string[]): Promise<Cluster> => {
    const list = await etcdctl(clientUrls, 'member', 'list', '--hex', '--write-out=json')
    const { header } = JSON.parse(list) as { header: { cluster_id: string } }
    return { clusterId: header.cluster_id, clientUrls, etcdctl: (...args) => etcdctl(clientUrls, ...args) }
  }

  await finishAll(members.map((member) => installMember(lab, member)))
  await start()
  if (members.some(({ afterFounding }) => afterFounding)) {
    for (const member of members)
      await runScript(lab, member, member.stop, ...(member.afterFounding ?? []).flatMap(entryLines))
    await start()
  }
  const { eventsPorts } = form
  return {
    ...(await clusterAt(members.map(({ host, ports }) => clientUrl(host, ports.client)))),
    events: eventsPorts && (await clusterAt(hosts.map((host) => url(host, eventsPorts.client)))),
    form,
    ca,
    client,
    stop,
    start,
    fingerprint: async () =>
      (await finishAll(members.map((member) => fingerprintMember(lab, member)))).join(''),
  }
}
