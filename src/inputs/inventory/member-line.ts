/** Converts an inventory host to a line of `hosts`, following the conventions of kubeasz and kubespray. */
import { isIP } from 'node:net'
import { EVERY_ADDRESS } from '../../cluster/addresses.js'
import { BETWEEN_ITEMS } from '../list.js'
import { isLogin, parseMemberAddress } from '../parse-host.js'
import { hostForUrl, parseAddress, parseMemberName, portParser } from '../parse.js'
import type { Parsed } from '../table.js'
import type { LineError } from '../yaml-tree.js'
import type { Variable } from './model.js'
import type { EtcdHost } from './resolve.js'

/** Reads another input without its default: empty unless the invocation or the cluster file sets it. */
export type ReadExplicitInput = (name: string) => string

export interface Setting {
  /** The first of these that is set takes precedence. */
  readonly variables: readonly string[]
  readonly expected: string
  /** Returns the value in normal form, or undefined if it is invalid. */
  readonly normalize: (text: string) => string | undefined
  /** The input that applies if the inventory has no readable value. */
  readonly input?: string
}

const valueIfValid = <T>(parsed: Parsed<T>): T | undefined => (parsed.ok ? parsed.value : undefined)

const advertisedSetting = (...variables: string[]): Setting => ({
  variables,
  expected: "one host's IP address or DNS name",
  normalize: (text) => valueIfValid(parseMemberAddress(text))?.address,
})

const listenSetting = (...variables: string[]): Setting => ({
  variables,
  expected: 'an IP address',
  normalize: (text) =>
    text === EVERY_ADDRESS ? text : isIP(text) ? valueIfValid(parseMemberAddress(text))?.address : undefined,
})

/**
 * The old SSH spellings take precedence, as in ansible/plugins/connection/ssh.py. The addresses follow
 * kubespray's roles kubespray_defaults and network_facts. NODE_NAME is from older kubeasz releases.
 */
export const SETTINGS = {
  sshHost: {
    variables: ['ansible_ssh_host', 'ansible_host'],
    expected: 'an IP address or a DNS name',
    normalize: (text) => valueIfValid(parseAddress(text))?.address,
  },
  user: {
    variables: ['ansible_ssh_user', 'ansible_user'],
    expected: 'a login name',
    // A missing space can join the next variable, which may be a password, to this one.
    normalize: (text) =>
      isLogin(text) && !/[="'“”‘’]/.test(text) && !BETWEEN_ITEMS.test(text) ? text : undefined,
    input: 'ssh-user',
  },
  port: {
    variables: ['ansible_ssh_port', 'ansible_port'],
    expected: 'a port from 1 to 65535',
    normalize: (text) => valueIfValid(portParser('22')(text))?.toString(),
    input: 'ssh-port',
  },
  name: {
    variables: ['etcd_member_name', 'NODE_NAME'],
    expected: 'a member name of at most 128 letters, digits, dots, underscores and hyphens',
    normalize: (text) => valueIfValid(parseMemberName(text)),
  },
  hasIpv4: {
    variables: ['ipv4_stack'],
    expected: 'true or false',
    normalize: (text) =>
      /^(?:true|yes|on|1)$/i.test(text) ? 'true' : /^(?:false|no|off|0)$/i.test(text) ? 'false' : undefined,
  },
  address: advertisedSetting('etcd_access_address', 'access_ip', 'ip'),
  address6: advertisedSetting('etcd_access_address', 'access_ip6', 'ip6'),
  listen: listenSetting('etcd_address', 'ip'),
  listen6: listenSetting('etcd_address', 'ip6'),
} as const satisfies Record<string, Setting>

export const findHostVariable = (host: EtcdHost, names: readonly string[]): Variable | undefined =>
  names.map(host.variable).find((variable) => variable !== undefined && variable.text !== '')

/** Describes a value that only Ansible can compute. Returns undefined for a plain value. */
export const describeComputedValue = (text: string): string | undefined => {
  if (text.trimStart().startsWith('$ANSIBLE_VAULT')) return 'a vault value, which etcd-deploy cannot decrypt'
  return /\{[{%#]/.test(text) ? 'a template, which etcd-deploy does not evaluate' : undefined
}

/** In a [GROUP:vars] section, Ansible keeps a comment as part of an unquoted value. */
const describeInvalidValue = (text: string, expected: string): string =>
  /\s[#;]/.test(text)
    ? 'a value that includes a comment; move the comment to its own line'
    : `a value that is not ${expected}`

/** The returned line is usable only if there are no errors. The errors never quote a value. */
export const inventoryMemberLine = (
  host: EtcdHost,
  given: ReadExplicitInput,
): {
  readonly text: string
  readonly errors: readonly LineError[]
  readonly warnings: readonly LineError[]
} => {
  const errors: LineError[] = []
  const read = ({ variables, expected, normalize, input }: Setting): string | undefined => {
    const variable = findHostVariable(host, variables)
    if (variable === undefined) return undefined
    const { name, text = '', line } = variable
    const computed = describeComputedValue(text)
    if (computed && input && given(input) !== '') return undefined
    const value = computed ? undefined : normalize(text)
    const problem = computed
      ? `${computed}; write the plain value${input ? `, or set ${input}` : ''}`
      : describeInvalidValue(text, expected)
    if (value === undefined && !errors.some((error) => error.rule.startsWith(`sets ${name} `)))
      errors.push({ line, rule: `sets ${name} to ${problem}` })
    return value
  }

  const nameAsAddress = SETTINGS.sshHost.normalize(host.name)
  const sshHost = read(SETTINGS.sshHost) ?? nameAsAddress ?? ''
  if (sshHost === '' && errors.length === 0) {
    const problem = describeComputedValue(host.name) ?? 'not an IP address or a DNS name'
    const rule = `has a host whose name is ${problem}; correct it, or set ansible_host`
    errors.push({ line: host.line, rule })
  }
  const isIpv6 = read(SETTINGS.hasIpv4) === 'false'
  // kubeasz advertises the inventory name, which is an IP address, even if SSH connects elsewhere.
  const advertised = isIpv6 ? SETTINGS.address6 : SETTINGS.address
  const address = read(advertised) ?? (nameAsAddress && isIP(nameAsAddress) ? nameAsAddress : sshHost)
  const listen = read(isIpv6 ? SETTINGS.listen6 : SETTINGS.listen) ?? address
  const [name, user, port] = [read(SETTINGS.name), read(SETTINGS.user), read(SETTINGS.port)]
  // kubespray's second cluster has the same hosts (roles/etcd/templates/etcd-events.env.j2).
  const isEvents = given('service-name') === 'etcd-events' && host.variable('etcd_member_name')?.text === name
  const login = `${user ? `${user}@` : ''}${port ? `${hostForUrl(sshHost)}:${port}` : sshHost}`
  const fields = [
    address,
    // Without name=, an existing member keeps its name. That is safer than guessing kubespray's etcd1.
    name && `name=${name}${isEvents ? '-events' : ''}`,
    login !== address && `ssh=${login}`,
    listen !== address && `listen=${listen}`,
  ]
  return {
    text: fields.filter(Boolean).join(' '),
    errors,
    warnings: addressWarnings(host, advertised, address, listen),
  }
}

/** autobase's variables for the member's address. Reading them would move members of existing clusters. */
export const BIND_VARIABLES: readonly string[] = ['etcd_bind_address', 'bind_address']

/** Warns if autobase or an older kubespray would give the member another address than `address`. */
const addressWarnings = (
  host: EtcdHost,
  advertised: Setting,
  address: string,
  listen: string,
): LineError[] => {
  const source = findHostVariable(host, advertised.variables)
  const bind = findHostVariable(host, BIND_VARIABLES)
  if (bind && !source && bind.text !== address)
    return [
      {
        line: bind.line,
        rule: `sets ${bind.name}, which is ignored; to use that address for etcd, also set it as ip`,
      },
    ]
  // Up to 2.27, etcd_address comes between access_ip and ip (kubespray's role kubespray-defaults).
  const etcdAddress = findHostVariable(host, ['etcd_address'])
  if (!etcdAddress || source?.name.includes('access') || [address, EVERY_ADDRESS].includes(listen)) return []
  const rule =
    'sets etcd_address, which is only the listen address here, although kubespray 2.27 and earlier also advertise it; ' +
    'set etcd_access_address to the address to advertise'
  return [{ line: etcdAddress.line, rule }]
}
