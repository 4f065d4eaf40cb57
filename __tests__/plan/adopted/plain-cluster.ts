/** Observations of adopted clusters with plain HTTP, and their migration steps toward TLS. */
import { type Desired, RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import { type Member, withScheme } from '../../../src/cluster/member.js'
import type { CheckedFile, HostObserved, FileToCheck } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { withAdoptedFacts } from '../../../src/observe/discovered.js'
import {
  describeAdopted,
  filesToCheckForAdopted,
  configFilesToCheck,
} from '../../../src/plan/locate/adopted-layout.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planNextStep } from '../../../src/plan/phases.js'
import type { Plan } from '../../../src/plan/plan.js'
import { isAdopted } from '../../../src/plan/state/adopted.js'
import { nextStartFlags } from '../../../src/plan/state/installation.js'
import { predictObservedAfter } from '../../../src/plan/steps/forecast.js'
import { inputsAfterTlsStep } from '../../../src/plan/tls/steps.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { readyOf } from '../acts.js'
import * as w from '../fixtures.js'

const RUNS = '3.5.30'
export const options = { now: w.now }

type Settings = Readonly<Record<string, string>>
export type Situation = readonly [Desired, Observed]

/** How the other tool has configured the members. */
export interface Made {
  readonly form?: 'flags' | 'variables' | 'config file' | 'bash -c'
  readonly clients?: 'https'
  readonly peers?: 'https'
  /** The members, if not the usual three. */
  readonly members?: readonly Member[]
  /** Further settings, with ADDRESS for the member's own. */
  readonly more?: Settings
  /** The lines of the section [Unit]. */
  readonly unit?: string
  readonly runs?: string
}

const settingsOf = ({ name, clientUrl, peerUrl, address }: Member, made: Made): Settings => {
  const files = (prefix: string) => ({
    [`${prefix}cert-file`]: '/tls/a.crt',
    [`${prefix}key-file`]: '/tls/a.key',
    [`${prefix}trusted-ca-file`]: '/tls/ca.crt',
  })
  const more = Object.entries(made.more ?? {}).map(
    ([flag, value]) => [flag, value.replace('ADDRESS', address)] as const,
  )
  return {
    name,
    'data-dir': '/var/lib/etcd',
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    ...(made.clients && files('')),
    ...(made.peers && files('peer-')),
    ...Object.fromEntries(more),
  }
}

const hostOf = (member: Member, made: Made, memberId: string): HostObserved => {
  const { form = 'flags' } = made
  const settings = Object.entries(settingsOf(member, made))
  const line = {
    flags: `/usr/bin/etcd ${settings.map(([name, value]) => `--${name}=${value}`).join(' ')}`,
    variables: '/usr/bin/etcd',
    'config file': '/usr/bin/etcd --config-file=/etc/etcd.yml',
    'bash -c': '/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd"',
  }[form]
  const unitText = `[Unit]\n${made.unit ?? ''}\n[Service]\nExecStart=${line}\n`
  const argv = form === 'bash -c' ? ['/usr/bin/etcd'] : parseExecStart(unitText)!
  const rows = (kind: 'file' | 'process') =>
    (form === 'variables' || form === 'bash -c' ? settings : []).map(([name, value]) => {
      const text = `ETCD_${name.toUpperCase().replaceAll('-', '_')}=${value}`
      return { kind, text, file: '/etc/default/etcd', line: 1, hidden: false }
    })
  const environment = { given: rows('file'), process: rows('process') }
  const host = w.runningHost(member)
  const texts: Record<string, string | undefined> = {
    '/usr/bin/etcd': `etcd Version: ${made.runs ?? RUNS}`,
    '/tls/a.crt': host.files.serverCertificate?.text,
    '/tls/ca.crt': host.files.ca?.text,
    '/etc/etcd.yml': `${settings.map(([name, value]) => `${name}: ${value}\n`).join('')}peer-transport-security:\n`,
  }
  const stat = { mode: '600', owner: 'etcd', group: 'etcd', modified: 0 }
  const read = (file: FileToCheck): CheckedFile => ({
    ...file,
    state: 'ok',
    content: texts[file.path] ?? '',
    stat,
  })
  const privileges = { pid: 0, uid: 9, gid: 9, groups: '', container: '' }
  const running = {
    process: privileges,
    program: '/usr/bin/etcd',
    dataDir: '/var/lib/etcd',
    hasHostNetwork: true,
  }
  const units = [{ path: '/etc/systemd/system/etcd.service', unitText }]
  const unread = {
    etcd: { owner: 'etcd.service', argv, running },
    service: { serviceName: 'etcd', units, environment, user: 'etcd', group: 'etcd', privileges },
    files: [],
  }
  const configs = configFilesToCheck(unread).map(read)
  const files = [...configs, ...filesToCheckForAdopted({ ...unread, files: configs }, {}).map(read)]
  const dataOf = { clusterId: w.cluster.clusterId, memberId }
  return withAdoptedFacts(
    { ...host, environment, dataIdentity: dataOf, process: { pid: 7, exeSha256: '', argv } },
    describeAdopted(member, { ...unread, files }, {}).facts,
  )
}

/** Returns the desired state and the observed state. */
export const situation = (inputs: Partial<Desired>, made: Made = {}): Situation => {
  const members = (made.members ?? w.members).map((member) => ({
    ...member,
    clientUrl: withScheme(member.clientUrl, made.clients ?? 'http'),
    peerUrl: withScheme(member.peerUrl, made.peers ?? 'http'),
  }))
  const rows = w.cluster.members.slice(0, members.length).map((row, at) => ({
    ...row,
    name: members[at]!.name,
    peerUrls: [members[at]!.peerUrl],
    clientUrls: [members[at]!.clientUrl],
  }))
  const hosts = members.map((member, at) => hostOf(member, made, rows[at]!.id))
  const statuses = members.map(({ name: member }, at) => ({
    member,
    version: made.runs ?? RUNS,
    storageVersion: '',
    isLeader: at === 0,
  }))
  const cluster = { ...w.cluster, members: rows, statuses }
  const asked = {
    ...w.desired,
    unsetInputs: RETAINED_INPUTS,
    release: { ...w.desired.release, version: '' },
    ...inputs,
  }
  if (inputs.migrateLayout) {
    const moving = hosts.map((host, at) => ({ ...host, destination: w.bareHost(members[at]!) }))
    const observed = w.observedState(moving, { cluster })
    return [fillUnsetInputs(asked, observed), observed]
  }
  const layouts = Object.fromEntries(hosts.map(({ member, adopted }) => [member, adopted!.layout]))
  return [
    { ...asked, members, layout: hosts[0]!.adopted!.layout, adoptedLayouts: layouts },
    w.observedState(hosts, { cluster }),
  ]
}

export const planOf = (...args: Parameters<typeof situation>): Plan =>
  makePlan(...situation(...args), options)

/** Returns the situation after the next step. */
export const afterStep = ([asked, observed]: Situation): Situation => {
  const { plan, target } = planNextStep(asked, observed, options)
  const forecast = predictObservedAfter(
    { ...observed, cluster: observed.cluster! },
    { ...readyOf(plan), target },
  )
  return [inputsAfterTlsStep(asked, target, forecast), forecast]
}

export const afterRun = (now: Situation): Situation =>
  readyOf(planNextStep(...now, options).plan).stages.length === 0 ? now : afterRun(afterStep(now))

export const firstMemberHas = ([, { hosts }]: Situation): Settings =>
  Object.fromEntries(nextStartFlags(hosts.filter(isAdopted)[0]!).map(({ name, value }) => [name, value]))
