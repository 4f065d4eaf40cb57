/** Reads etcd's environment variables as systemd sets them, and applies Go's proxy rules to them. */

import { BlockList, isIP, isIPv4, isIPv6 } from 'node:net'
import { shell } from '../../advised-command.js'
import { parseEnvironmentFile } from '../../cluster/facts/environment-file.js'
import type { EnvironmentFact, EnvironmentRow } from '../../cluster/facts/service.js'
import { expandSpecifiers, parseExecStart, type Specifiers, splitWords } from '../unit/parse-unit.js'
import type { SettingsFormat, RawSetting } from './config-file.js'
import { isSecretVariable } from './redact.js'

const PREFIX = 'ETCD_'

/** Returns etcd's variable for a flag: `data-dir` -> `ETCD_DATA_DIR` (etcd pkg/flags/flag.go FlagToEnv). */
export const variableForFlag = (flag: string): string =>
  PREFIX + flag.replace(/^-+/, '').toUpperCase().replaceAll('-', '_')

/** Returns the flag (without dashes) that a variable sets, or undefined if it lacks etcd's prefix. */
export const flagForVariable = (variable: string): string | undefined =>
  variable.startsWith(PREFIX) ? variable.slice(PREFIX.length).toLowerCase().replaceAll('_', '-') : undefined

/** Returns `NAME=VALUE`, or only the name if the value is unknown or may be secret. */
export const formatVariable = ({
  name,
  value,
}: {
  readonly name: string
  readonly value: string | undefined
}): string => (value === undefined || isSecretVariable(name) ? name : `${name}=${value}`)

/** The format of a unit's EnvironmentFile=. Variables of other programs are read too. */
export const environmentFile: SettingsFormat<string> = { read: parseEnvironmentFile, nameOf: variableForFlag }

/** An environment variable with its source: a line of a file, systemd itself or the running process. */
export type Variable = RawSetting

const MANAGER = `the environment of systemd (${shell`systemctl show-environment`})`

/** Returns the variables of the running process, or undefined if they could not be read. */
export const processVariables = ({ process }: EnvironmentFact): readonly Variable[] | undefined =>
  process && lastPerName(process.flatMap((row) => parseVariables(row)))

/**
 * Returns the variables that a service gets at its next start. Later sources override earlier ones
 * (systemd.exec(5), ENVIRONMENT): systemd's own, PassEnvironment=, Environment=, EnvironmentFile=.
 * UnsetEnvironment= and `unset` remove variables. `without` names a file to ignore, such as a unit that is
 * about to be replaced.
 */
export const nextStartVariables = (
  { given }: EnvironmentFact,
  { without, unset = [] }: { readonly without?: string; readonly unset?: readonly string[] } = {},
): readonly Variable[] => {
  const rows = given.filter(({ file, by: unit }) => without === undefined || ![file, unit].includes(without))
  const specifiers = specifiersIn({ given })
  const removed = new Set([
    ...unset,
    ...rows.filter(({ kind }) => kind === 'unset').map(({ text }) => withoutQuotes(text)),
  ])
  return lastPerName(
    [
      ...rows.filter(({ kind }) => kind === 'manager'),
      ...rows.filter(({ kind }) => kind === 'passed'),
      ...sinceReset(rows, 'unit', 'Environment'),
      ...sinceReset(rows, 'file', 'EnvironmentFile'),
    ].flatMap((row) => parseVariables(row, specifiers)),
  ).filter(({ name }) => !removed.has(name))
}

/** Returns what the specifiers in a service's unit and drop-ins stand for on its host. */
export const specifiersIn = (environment: EnvironmentFact | undefined): Specifiers =>
  new Map(
    environment?.given.flatMap(({ kind, text }) =>
      kind === 'specifier' ? [[text.slice(0, 1), text.slice(2)] as const] : [],
    ),
  )

/** Returns the rows of one kind after the last reset, such as an empty `Environment=`, as systemd does. */
const sinceReset = (
  rows: readonly EnvironmentRow[],
  kind: EnvironmentRow['kind'],
  key: string,
): readonly EnvironmentRow[] => {
  const last = rows.findLastIndex((row) => row.kind === 'reset' && row.text === key)
  return rows.slice(last + 1).filter((row) => row.kind === kind)
}

const lastPerName = (variables: readonly Variable[]): readonly Variable[] => [
  ...new Map(variables.map((variable) => [variable.name, variable])).values(),
]

/** Returns the variables that one row sets, without secret values or logins in URLs. */
const parseVariables = (row: EnvironmentRow, specifiers?: Specifiers): readonly Variable[] =>
  (row.kind === 'file' ? environmentFile.read(row.text, '') : parseAssignment(row, specifiers)).map(
    ({ name, value = '' }) => ({
      name,
      value: row.hidden ? undefined : withoutUrlLogin(name, value),
      source: describeSource(row),
    }),
  )

/** Splits a row into name and value, unquoted unless it is a process's. None if it is no assignment. */
const parseAssignment = (
  row: EnvironmentRow,
  specifiers?: Specifiers,
): readonly { readonly name: string; readonly value: string }[] => {
  const text = row.kind === 'process' ? row.text : unquoteAssignment(row, specifiers)
  const equals = text.indexOf('=')
  return equals <= 0 ? [] : [{ name: text.slice(0, equals), value: text.slice(equals + 1) }]
}

/**
 * Returns a row's `NAME=VALUE` as etcd gets it. systemd's own variables lose the shell's quoting (`$'...'`),
 * and passed ones stay as they are. Others lose a unit's quoting, and have their specifiers expanded.
 */
const unquoteAssignment = ({ kind, text }: EnvironmentRow, specifiers?: Specifiers): string => {
  if (kind === 'manager') {
    const equals = text.indexOf('=') + 1
    const value = text.slice(equals).replace(/^\$?(["'])(.*)\1$/s, '$2')
    return (text.slice(0, equals) + value).replaceAll(/\\(.)/g, '$1')
  }
  if (kind === 'passed') return text
  return expandSpecifiers(splitWords(text).join(' '), specifiers)
}

/** Removes `user:password@` from a URL in a variable, in case the script on the host has missed it. */
const withoutUrlLogin = (name: string, value: string): string =>
  /_proxy$/i.test(name)
    ? value.replace(/^(?:([a-z0-9+.-]+:\/\/))?.*@/i, '$1')
    : value.replace(/^([^/@]*:\/\/)[^]*@/, '$1')

const withoutQuotes = (word: string): string => word.replace(/^(["'])(.*)\1$/, '$2')

export const describeSource = ({ kind, file, line }: EnvironmentRow): string => {
  if (kind === 'manager') return MANAGER
  if (kind === 'process') return 'the environment of its process'
  const location = `${file}, line ${line}`
  return kind === 'passed' ? `${location} (PassEnvironment=)` : location
}

/** The proxy variables of Go (net/http ProxyFromEnvironment) and of other programs. */
export const PROXY_VARIABLES = [
  'HTTP_PROXY',
  'HTTPS_PROXY',
  'ALL_PROXY',
  'http_proxy',
  'https_proxy',
  'all_proxy',
] as const

/** The destination of a connection. The address is a name, or an IP address without brackets. */
interface Host {
  readonly address: string
  readonly port: number
}

/**
 * Returns the variable that sends etcd's connections to `host` through a proxy, or undefined if they are
 * direct. Peers and the gRPC gateway use https, for which Go reads HTTPS_PROXY and then https_proxy. Loopback
 * and the entries of NO_PROXY are exempt (golang.org/x/net/http/httpproxy).
 */
export const proxyFor = (variables: readonly Variable[], host: Host): Variable | undefined => {
  const first = (...names: readonly string[]): Variable | undefined =>
    names.flatMap((name) => variables.filter((one) => one.name === name && one.value !== '')).at(0)
  const proxy = first('HTTPS_PROXY', 'https_proxy')
  if (proxy === undefined) return undefined
  const noProxy = first('NO_PROXY', 'no_proxy')?.value ?? ''
  const isLocal =
    host.address === 'localhost' ||
    loopbackNetworks().some((network) => containsAddress(network, host.address))
  return isLocal || noProxy.split(',').some((rule) => matchesNoProxy(rule, host)) ? undefined : proxy
}

/** Checks whether an entry of NO_PROXY matches a host (httpproxy/proxy.go, config.init and useProxy). */
const matchesNoProxy = (rule: string, { address, port }: Host): boolean => {
  const text = rule.trim().toLowerCase()
  if (text === '*') return true
  const [, start = '', bits] = /^([^/]+)\/(\d+)$/.exec(text) ?? []
  const network = makeNetwork(start, Number(bits))
  if (network) {
    // The largest IPv6 networks contain all mapped IPv4 addresses, but Go does not match those.
    const coversMappedIpv4 = isIPv6(start) && Number(bits) < MAPPED_BITS
    return containsAddress(network, address) && !(coversMappedIpv4 && containsAddress(allOfIpv4(), address))
  }
  const [, bracketed, bare, rulePort = ''] = HOST_AND_PORT.exec(text) ?? []
  const host = bracketed ?? bare ?? text
  if (host === '' || (rulePort !== '' && rulePort !== String(port))) return false
  const ruleAddress = makeNetwork(host)
  if (ruleAddress || isIP(address) !== 0)
    return ruleAddress !== undefined && containsAddress(ruleAddress, address)
  const domain = host.replace(/^\*(?=\.)/, '')
  const name = address.toLowerCase()
  return domain.startsWith('.') ? name.endsWith(domain) : name === domain || name.endsWith(`.${domain}`)
}

/** A host and port as Go's net.SplitHostPort reads them. Brackets without a port do not match. */
const HOST_AND_PORT = /^(?:\[([^[\]]*)\]|([^:[\]]*)):([^:[\]]*)$/

/** Returns the network `start/bits`, or the single address without `bits`. Undefined if it is invalid. */
const makeNetwork = (start: string, bits?: number): BlockList | undefined => {
  const maxBits = isIPv4(start) ? 32 : 128
  // Node.js accepts an address with a zone, but Go does not.
  if (isIP(start) === 0 || start.includes('%') || (bits ?? maxBits) > maxBits) return undefined
  const network = new BlockList()
  network.addSubnet(start, bits ?? maxBits, isIPv4(start) ? 'ipv4' : 'ipv6')
  return network
}

/** Checks whether a network contains an IP address. Either may be IPv4 in IPv6 form. False for a name. */
const containsAddress = (network: BlockList, address: string): boolean =>
  isIP(address) !== 0 && network.check(address, isIPv4(address) ? 'ipv4' : 'ipv6')

/** The prefix length of IPv4 addresses in IPv6 form, such as ::ffff:10.0.0.1. */
const MAPPED_BITS = 96
// These are functions because Node's first check of an IPv6 address takes milliseconds.
const allOfIpv4 = () => makeNetwork('::ffff:0:0', MAPPED_BITS)!
const loopbackNetworks = () => [makeNetwork('127.0.0.0', 8)!, makeNetwork('::1')!]

/** Returns the command that drop-ins set with `ExecStart=`, and its source; undefined if they set none. */
export const dropInCommand = ({
  given,
}: EnvironmentFact): { readonly source: string; readonly argv: readonly string[] } | undefined => {
  const rows = given.filter(({ kind }) => kind === 'start')
  const text = rows
    .map((row, index) => (isContinuation(rows, index) ? '' : 'ExecStart=') + row.text)
    .join('\n')
  const argv = parseExecStart(`[Service]\n${text}\n`)
  const first = rows.findLast(({ text: line }, index) => line !== '' && !isContinuation(rows, index))
  return argv === undefined || first === undefined
    ? undefined
    : { source: `${first.file}, line ${first.line}`, argv }
}

const isContinuation = (rows: readonly { readonly text: string }[], index: number): boolean =>
  rows[index - 1]?.text.endsWith('\\') ?? false
