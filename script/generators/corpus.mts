/**
 * Records the plan corpus: takes each cluster layout through several states, and plans every request in each.
 */
import '../lib/uncaught-errors.js'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { planRequests } from '../../__tests__/corpus/plans.js'
import { plansPath, type Recording, saveRecording } from '../../__tests__/corpus/recording.js'
import { recordedSessions } from '../../__tests__/corpus/sessions.js'
import { labUp } from '../../lab/lab.js'
import { type FormName, LAYOUT_VERSION, layOut } from '../../lab/layouts/lay-out.js'
import { run, start } from '../../lab/runner.js'
import { openAllSessions } from '../../src/ssh/session.js'

const FORMS: Readonly<Record<string, FormName | undefined>> = {
  own: undefined,
  flags: 'by-hand',
  variables: 'etcdadm',
  'config-file': 'config-file',
  'plain-http': 'plain-http',
}

/** A running cluster on the first three hosts. */
interface Cluster {
  readonly service: string
  readonly hasTls: boolean
  /** The peer URL that the fourth host would have. */
  readonly nextPeerUrl: string
  /** Runs etcdctl against the first member. */
  etcdctl(...args: readonly string[]): Promise<string>
}

const lab = await labUp(process.env['CORPUS_LAB'] ?? 'corpus', 4)
const addresses = lab.hosts.slice(0, 4).map(({ address }) => address)
const inputs = await lab.inputs([1, 2, 3], LAYOUT_VERSION)

const deployOwnCluster = async (): Promise<Cluster> => {
  const { exitCode, log } = await run(inputs)
  if (exitCode !== 0) throw new Error(log)
  const ssl = '/etc/kubernetes/ssl'
  const etcdctl = `/opt/kube/bin/etcdctl --endpoints=https://${addresses[0]}:2379 --cacert=${ssl}/ca.pem --cert=${ssl}/etcd.pem --key=${ssl}/etcd-key.pem`
  return {
    service: 'etcd',
    hasTls: true,
    nextPeerUrl: `https://${addresses[3]}:2380`,
    etcdctl: (...args) => lab.on(1, [etcdctl, ...args].join(' ')),
  }
}

const layOutForm = async (name: FormName): Promise<Cluster> => {
  const { form, clientUrls, etcdctl } = await layOut(lab, name)
  const { service = '', ports } = form.placesOn(1)
  const hasTls = form.tls !== 'none'
  return {
    service,
    hasTls,
    nextPeerUrl: `${hasTls ? 'https' : 'http'}://${addresses[3]}:${ports.peer}`,
    etcdctl: (...args) => etcdctl(`--endpoints=${clientUrls[0]}`, ...args),
  }
}

/** Repeats `attempt` for up to a minute, until it no longer throws. */
const retry = async <T,>(attempt: () => Promise<T>): Promise<T> => {
  for (const deadline = Date.now() + 60_000; ; await sleep(500)) {
    try {
      return await attempt()
    } catch (error) {
      if (Date.now() > deadline) throw error
    }
  }
}

const record = async (name: string, { hasTls }: Cluster): Promise<void> => {
  const members = addresses.map((host) => ({ name: host, ssh: { user: lab.ssh.user, host, port: 22 } }))
  const live = await openAllSessions(members, {
    auth: { privateKey: inputs['ssh-private-key'] },
    knownHosts: inputs['ssh-known-hosts']!,
    hostKeyChecking: 'strict',
    jumps: [],
  })
  const recording: Recording = {
    time: new Date().toISOString(),
    addresses,
    hasTls,
    caPem: inputs['ca-cert']!,
    otherCaPem: readFileSync(lab.ca.ecdsaCertFile, 'utf8'),
    replies: {},
  }
  try {
    const sessions = recordedSessions(recording, new Map(live.map((session) => [session.member, session])))
    const { text } = await planRequests(recording, sessions)
    saveRecording(name, recording)
    mkdirSync(dirname(plansPath(name)), { recursive: true })
    writeFileSync(plansPath(name), text)
    console.log(`${name}: ${Object.keys(recording.replies).length} replies`)
  } finally {
    await Promise.all(live.map((session) => session.close()))
  }
}

/** Starts a deploy that changes a flag on every member. */
const startRollingRestart = ({ hasTls }: Cluster, more: Readonly<Record<string, string>>) => {
  const ca = hasTls ? {} : { 'ca-cert': '', 'ca-key': '' }
  return start(
    { ...inputs, ...ca, 'etcd-args': '--max-txn-ops=256', canary: 'false', ...more },
    { post: false },
  )
}

const recordStates = async (form: string, cluster: Cluster): Promise<void> => {
  const { service, etcdctl } = cluster
  const isHealthy = () => etcdctl('endpoint', 'health')
  const areAllHealthy = () => etcdctl('endpoint', 'health', '--cluster')
  await record(`${form}.running`, cluster)

  await lab.on(3, `systemctl stop ${service}`)
  await retry(isHealthy)
  await record(`${form}.one-stopped`, cluster)
  await lab.on(3, `systemctl start ${service}`)

  // etcd adds a member only after all others have been connected for five seconds.
  const peerUrls = `--peer-urls=${cluster.nextPeerUrl}`
  const added = await retry(() => etcdctl('member', 'add', 'new', '--learner', peerUrls))
  await record(`${form}.learner-added`, cluster)
  await retry(() => etcdctl('member', 'remove', /^Member +(\w+) added/m.exec(added)![1]!))

  // The long soak also keeps the host from rolling the change back while it is recorded.
  const soaking = await startRollingRestart(cluster, { soak: '30m' })
  const hasNewFlag = `grep -rqs max-txn-ops /etc/systemd/system/${service}.service*`
  await retry(() => Promise.any([1, 2, 3].map((host) => lab.on(host, hasNewFlag))))
  await sleep(5000)
  await retry(areAllHealthy)
  soaking.signal('SIGKILL')
  await soaking.done
  await record(`${form}.restart-unconfirmed`, cluster)

  const killed = await startRollingRestart(cluster, { soak: '0s', 'after-member': 'kill -KILL $PPID' })
  const { signal, log } = await killed.done
  if (signal !== 'SIGKILL') throw new Error(log)
  await retry(areAllHealthy)
  await record(`${form}.roll-interrupted`, cluster)
}

const chosen = process.argv.slice(2)
const unknown = chosen.find((form) => !Object.hasOwn(FORMS, form))
if (unknown) throw new Error(`unknown form ${unknown}; the forms are ${Object.keys(FORMS).join(', ')}`)
for (const [form, layout] of Object.entries(FORMS)) {
  if (chosen.length > 0 && !chosen.includes(form)) continue
  await lab.command('reset', 'all')
  await recordStates(form, await (layout ? layOutForm(layout) : deployOwnCluster()))
}
