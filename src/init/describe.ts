/**
 * Derives the inputs that describe an existing cluster. Inputs that keep the cluster's value when omitted are
 * not needed. `init` verifies the result afterwards, by planning with these inputs.
 */
import { type Addressing, formatAddressOptions, isLoopbackAddress } from '../cluster/addresses.js'
import type { Desired } from '../cluster/desired.js'
import { type Member, defaultMemberName } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { checkFlag } from '../etcd/flags/check-flag.js'
import { memberFlags, TOKEN_FLAG, TUNING } from '../etcd/flags/flags.js'
import { redactValue } from '../etcd/settings/redact.js'
import { isEveryAddress } from '../etcd/settings/in-force.js'
import { resolveSettings, serviceSettings, type Settings } from '../etcd/settings/settings.js'
import { locationsOf } from '../etcd/unit/found-start.js'
import { mainUrl, inputsFromUnit } from '../etcd/unit/read-unit.js'
import { redactSetting, systemdSettingsIn } from '../etcd/unit/settings-block.js'
import { isOurUnit } from '../etcd/unit/unit.js'
import { INPUT_NAMES, type InputName } from '../inputs/table.js'
import { readCertificate } from '../pki/certificate.js'
import { DAY_MS } from '../pki/issue.js'
import { managerOf } from '../plan/state/current-member.js'
import { installationOn } from '../plan/state/installation.js'
import { formatTarget } from '../ssh/known-hosts.js'
import type { InputTexts } from './types.js'

export interface Description {
  readonly inputs: InputTexts
  /** The facts that no input can express, one clause each. */
  readonly inexpressibleFacts: readonly string[]
}

/**
 * Returns the sorted names of the systemd services on these hosts, other than the one in the inputs, that run
 * etcd or have etcd data.
 */
export const otherEtcdServices = (hosts: readonly HostObserved[]): readonly string[] => {
  const units = hosts.flatMap(({ otherRunningEtcds, otherStoppedEtcds = [] }) => [
    ...otherRunningEtcds
      .filter(({ container, byHand }) => container === undefined && !byHand)
      .map(({ unit }) => unit),
    ...otherStoppedEtcds
      .filter((etcd) => etcd.kind === 'unit' && etcd.dataIn.length > 0 && locationsOf(etcd))
      .map(({ name }) => name),
  ])
  return [...new Set(units.flatMap((unit) => /^([\w.@-]+)\.service$/.exec(unit)?.[1] ?? []))].sort()
}

/**
 * Returns the inputs that describe the existing members, and what no input can express. If members
 * differ, the most common value is used. `hosts` is in the order of `desired.members`. Certificates are only
 * read from the `ca-dir` in `desired`. `login` is the default SSH user and port.
 */
export const inputsForMembers = (
  desired: Desired,
  hosts: readonly HostObserved[],
  login: Omit<Member['ssh'], 'host'>,
): Description => {
  const described = desired.members.flatMap((member, index) => {
    const host = hosts[index]
    const settings = host && serviceSettings(host)
    return settings ? [{ name: member.name, ...inputsForMember(desired, member, host, settings) }] : []
  })
  const inexpressibleFacts = [...new Set(described.flatMap((one) => one.inexpressibleFacts))].map((fact) => {
    const names = described.filter((one) => one.inexpressibleFacts.includes(fact)).map(({ name }) => name)
    return `${names.join(', ')}: ${fact}`
  })
  const inputs: Partial<Record<InputName, string>> = {
    hosts: desired.members.map((member, index) => hostLine(member, hosts[index], login)).join('\n'),
    'allow-even-members': String(desired.members.length % 2 === 0),
  }
  for (const input of INPUT_NAMES) {
    const values = described.flatMap((member) => member.inputs[input] ?? [])
    const frequency = (value: string): number => values.filter((other) => other === value).length
    const [common] = values.toSorted((a, b) => frequency(b) - frequency(a))
    if (common === undefined) continue
    inputs[input] = common
    const differing = described
      .filter((member) => (member.inputs[input] ?? common) !== common)
      .map(({ name }) => name)
    if (differing.length > 0)
      inexpressibleFacts.push(`${differing.join(', ')}: ${input} differs from that of the other members`)
  }
  return { inputs, inexpressibleFacts }
}

/**
 * Returns a member's line of `hosts`, with the addresses and name of its existing etcd, if any. A name that
 * the user chose takes precedence. Attributes that equal the default are omitted.
 */
const hostLine = (
  member: Member,
  host: HostObserved | undefined,
  login: Omit<Member['ssh'], 'host'>,
): string => {
  const settings = (host && serviceSettings(host)) ?? resolveSettings({ argv: [] })
  const addressing = addressingOf(member, host ? installationOn(host).unitText : '', settings)
  const { address } = addressing
  const foundName = /^[\w.:-]+$/.exec(settings.value('name'))?.[0]
  const name = member.name === defaultMemberName(member.address) ? (foundName ?? member.name) : member.name
  const target = formatTarget(member.ssh)
  return [
    address,
    ...(name === defaultMemberName(address) ? [] : [`name=${name}`]),
    ...(target === formatTarget({ ...login, host: address }) ? [] : [`ssh=${target}`]),
    ...(formatAddressOptions(addressing) === '' ? [] : [formatAddressOptions(addressing)]),
  ].join(' ')
}

/** Returns the addresses of the existing etcd, or those from `hosts` if the host has none. */
const addressingOf = (member: Member, unit: string, settings: Settings): Addressing => {
  const [client, peer] = ['advertise-client-urls', 'initial-advertise-peer-urls'].map(
    (flag) => mainUrl(flag, settings)?.address,
  )
  if (isOurUnit(unit)) return { address: client ?? member.address, ...inputsFromUnit(unit).addressOptions }
  if (peer === undefined) return member
  const areBothRoutable =
    client !== undefined && [client, peer].every((one) => !isLoopbackAddress(one) && !isEveryAddress(one))
  return { address: areBothRoutable ? client : peer, peer, ...(member.listen && { listen: member.listen }) }
}

/**
 * Returns the inputs that describe one member. An adopted member, which another tool installed, keeps all its
 * flags without inputs, so it yields only `ca-cert` and `systemd-settings`.
 */
const inputsForMember = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  settings: Settings,
): Description => {
  const systemdSettings = systemdSettingsIn(host.service.unit?.text ?? '')
  const common = {
    ...(host.files.ca?.text && { 'ca-cert': host.files.ca.text }),
    // A list with a possible secret stays out of the file. The cluster then retains it.
    'systemd-settings': systemdSettings.some((line) => redactSetting(line) !== line)
      ? ''
      : systemdSettings.join('\n'),
  }
  const unit = installationOn(host).unitText
  if (managerOf(host) !== 'etcd-deploy') return { inputs: common, inexpressibleFacts: [] }
  const { inputs, inexpressibleFacts } = etcdArgsInput(desired, member, settings)
  return {
    inputs: {
      ...inputs,
      ...common,
      ...certificateLifetimeInputs(desired, host),
      'keep-proxy': String(inputsFromUnit(unit).keepProxy),
    },
    inexpressibleFacts,
  }
}

/**
 * Returns a member's `etcd-args`: the flags that no other input sets, and changed tuning values. A member
 * with a config file gets only `--config-file`. A flag that is rejected or may be secret is inexpressible.
 */
const etcdArgsInput = (desired: Desired, member: Member, settings: Settings): Description => {
  const withoutArgs = { ...desired, etcd: { ...desired.etcd, args: [], localHttpListener: false } }
  const standardNames = new Set([TOKEN_FLAG, ...memberFlags(withoutArgs, member).map(({ name }) => name)])
  const flags = settings.configFile
    ? [{ name: 'config-file', value: settings.configFile.path }]
    : settings.knownFlags.filter(({ name }) => settings.get(name).from === 'flag')
  const extraFlags = flags.filter(
    ({ name, value }) =>
      !standardNames.has(name) ||
      (!desired.etcd.inherited && TUNING.some((flag) => flag.name === name && flag.value !== value)),
  )
  const lines: string[] = []
  const inexpressibleFacts: string[] = []
  for (const flag of extraFlags) {
    const name = `--${flag.name}`
    const line = `${name}=${flag.value}`
    if (redactValue(name, flag.value) !== flag.value) inexpressibleFacts.push(`${name} may contain a secret`)
    else if (/\p{Cc}/u.test(line) || checkFlag('', flag, extraFlags)?.verdict === 'refused')
      inexpressibleFacts.push(`etcd-args does not accept ${name}`)
    else lines.push(line)
  }
  return { inputs: { 'etcd-args': lines.join('\n') }, inexpressibleFacts }
}

/**
 * Returns `certificate-days` from the lifetime of a member's certificate, and a shorter `renew-before` if the
 * current value is not below that lifetime. Returns neither if the certificate or its CA is missing, or if
 * the CA expires no later.
 */
const certificateLifetimeInputs = ({ certificates }: Desired, { files }: HostObserved): InputTexts => {
  const ca = readCertificate(files.ca?.text ?? '')
  const certificate = readCertificate(files.serverCertificate?.text ?? '')
  // A certificate that expires with its CA was shortened, so it does not show the requested lifetime.
  if (!ca || !certificate || certificate.notAfter >= ca.notAfter) return {}
  const days = Math.max(
    1,
    Math.round((certificate.notAfter.getTime() - certificate.notBefore.getTime()) / DAY_MS),
  )
  return {
    'certificate-days': String(days),
    // Short-lived certificates are renewed in the last third of their life.
    ...(days * DAY_MS <= certificates.renewBeforeMs && { 'renew-before': `${(days * 24) / 3}h` }),
  }
}
