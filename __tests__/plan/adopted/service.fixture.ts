/** Adopted members, derived from their units and files as discovery does. */
import { type Desired, RETAINED_INPUTS, type RetainedInput } from '../../../src/cluster/desired.js'
import type { EnvironmentRow } from '../../../src/cluster/facts/service.js'
import type { Member } from '../../../src/cluster/member.js'
import type { CheckedFile, HostObserved, FileToCheck } from '../../../src/cluster/observed-host.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { withAdoptedFacts } from '../../../src/observe/discovered.js'
import {
  describeAdopted,
  filesToCheckForAdopted,
  configFilesToCheck,
} from '../../../src/plan/locate/adopted-layout.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { cluster, desired, members, now, runningHost, observedState } from '../fixtures.js'

export const RUNS = '3.5.30'
export const LINE = '/usr/bin/etcd --data-dir /srv/kv'
export const OURS = '/opt/etcd-deploy/kv/etcd'
export const DROP_IN = `# program: ${OURS}\n[Service]\nExecStart=\nExecStart=${OURS} --data-dir /srv/kv\n`
const TLS = [
  'ETCD_CERT_FILE=/tls/a.crt',
  'ETCD_KEY_FILE=/tls/a.key',
  'ETCD_TRUSTED_CA_FILE=/tls/ca.crt',
  'ETCD_PEER_TRUSTED_CA_FILE=/tls/ca.crt',
]

/** An adopted service. `started` is the command line of its process, if the unit has been edited since. */
export interface Service {
  readonly line?: string
  readonly started?: string
  readonly added?: string
  readonly dropIn?: string
  readonly config?: string
  readonly installed?: string
  readonly isStopped?: true
  readonly host?: Partial<HostObserved>
}

const rows = (kind: EnvironmentRow['kind'], texts: readonly string[]): EnvironmentRow[] =>
  texts.map((text) => ({ kind, text, file: '/etc/default/kv', line: 1, hidden: false }))

export const adoptedHost = (member: Member, made: Service): HostObserved => {
  const { line = LINE, started = line, added = '', dropIn, config = '', installed = RUNS } = made
  const host = runningHost(member)
  const argv = parseExecStart(dropIn ?? `[Service]\nExecStart=${started}\n`)!
  const privileges = { pid: 0, uid: 9, gid: 9, groups: '', container: '' }
  const environment = { given: rows('file', [...TLS, added]), process: rows('process', TLS) }
  const units = [
    { path: '/usr/lib/systemd/system/kv.service', unitText: `[Service]\nExecStart=${line}\n` },
    ...(dropIn ? [{ path: '/etc/systemd/system/kv.service.d/zz-etcd-deploy.conf', unitText: dropIn }] : []),
  ]
  const texts: Record<string, string | undefined> = {
    '/usr/bin/etcd': `etcd Version: ${installed}`,
    [OURS]: `etcd Version: ${RUNS}`,
    '/tls/a.crt': host.files.serverCertificate?.text,
    '/tls/ca.crt': host.files.ca?.text,
    '/etc/kv.yml': config,
  }
  const stat = { mode: '600', owner: 'kv', group: 'kv', modified: 0 }
  const read = (file: FileToCheck): CheckedFile => ({
    ...file,
    state: 'ok',
    content: texts[file.path] ?? '',
    stat,
  })
  const running = { process: privileges, program: argv[0]!, dataDir: '/srv/kv', hasHostNetwork: true }
  const unread = {
    etcd: { owner: 'kv.service', argv, ...(!made.isStopped && { running }) },
    service: { serviceName: 'kv', units, environment, user: 'kv', group: 'kv', privileges },
    files: [],
  }
  const configs = configFilesToCheck(unread).map(read)
  const all = [...configs, ...filesToCheckForAdopted({ ...unread, files: configs }, {}).map(read)]
  const { facts } = describeAdopted(member, { ...unread, files: all }, {})
  return withAdoptedFacts(
    { ...host, environment, process: { pid: 7, exeSha256: '', argv }, ...made.host },
    facts,
  )
}

export const giving = (...inputs: readonly RetainedInput[]) => ({
  unsetInputs: RETAINED_INPUTS.filter((input) => !inputs.includes(input)),
})
export const release = (version: string) => ({ release: { ...desired.release, version } })
export const UPGRADE = release('3.5.33')

export const situation = (hosts: readonly HostObserved[], inputs: Partial<Desired> = {}) => {
  const layouts = hosts.flatMap(({ member, adopted }) => (adopted ? [[member, adopted.layout] as const] : []))
  const statuses = hosts.map(({ member }, index) => ({
    member,
    version: RUNS,
    storageVersion: '',
    isLeader: index === 0,
  }))
  const found = layouts[0] && { layout: layouts[0][1], adoptedLayouts: Object.fromEntries(layouts) }
  return [
    { ...desired, ...giving(), ...release(''), ...found, ...inputs },
    observedState(hosts, { cluster: { ...cluster, statuses } }),
  ] as const
}
export const three = (made: Service) => members.map((member) => adoptedHost(member, made))
export const planFor = (hosts: readonly HostObserved[], inputs?: Partial<Desired>) =>
  makePlan(...situation(hosts, inputs), { now })
