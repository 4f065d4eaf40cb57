/** The SSH route to a cluster's hosts, from the inputs and ~/.ssh/config. */
import type { SshTarget } from '../cluster/member.js'
import { Failure } from '../failure.js'
import { knownHostsFor } from '../init/log-in.js'
import { EMPTY_ITEM, itemsWithEmpty, parseList } from '../inputs/list.js'
import { parseHostLine, parseLoginName, parseSshTarget, type PartialTarget } from '../inputs/parse-host.js'
import { portParser } from '../inputs/parse.js'
import type { ReadInput } from '../inputs/source.js'
import { defaultOf, good, type InputName, type Parsed } from '../inputs/table.js'
import { formatTarget, knownHostsName } from '../ssh/known-hosts.js'
import { type LoginQuery, SSH_CONFIG, type SshSettings, sshSettingsFor } from './ssh-config.js'

/** A jump host or a member's host. */
export interface Hop extends SshSettings {
  /** True for a jump host that comes from ~/.ssh/config, and not from `ssh-jump`. */
  readonly isJumpFromConfig?: true
}

export interface Route {
  /** The jump hosts in order, then the members' hosts. */
  readonly hops: readonly Hop[]
  /** The inputs that ~/.ssh/config changes, with their new values. */
  readonly overrides: Partial<Record<InputName, string>>
}

/** The `ProxyJump` hosts and the `ProxyCommand` through which a host is reached. */
interface ProxyChain {
  readonly jumps: readonly Hop[]
  readonly command: string
}

/** Limits a loop of jump hosts, which ssh would follow forever. */
const MAX_JUMPS = 8

const parseAndKeepHostLine = (text: string) => {
  const parsed = parseHostLine(text)
  return parsed.ok ? good({ ...parsed.value, text }) : parsed
}

/**
 * Returns the route to the hosts. `read` must not return defaults, because inputs take precedence over
 * ~/.ssh/config. Returns undefined if there are no hosts or an input is malformed, which input validation
 * reports later. Throws Failure if ~/.ssh/config cannot be applied.
 */
export const findRoute = async (read: ReadInput, env: NodeJS.ProcessEnv): Promise<Route | undefined> => {
  const lines = parseList(read('hosts'), parseAndKeepHostLine)
  const givenJumps = parseList(read('ssh-jump'), parseSshTarget)
  const user = read('ssh-user') === '' ? good(undefined) : parseLoginName(read('ssh-user'))
  const port = read('ssh-port') === '' ? good(undefined) : portParser('22')(read('ssh-port'))
  if (lines.count === 0 || lines.errors.length + givenJumps.errors.length > 0 || !user.ok || !port.ok)
    return undefined
  const lookUp = (login: PartialTarget): Promise<Hop> =>
    resolveHop(
      { ...login, user: login.user ?? user.value, port: login.port ?? port.value },
      env,
      defaultOf('ssh-user'),
    )
  const logins = lines.values.map(
    ({ ssh, address }) => ssh ?? { user: undefined, host: address, port: undefined },
  )
  const [hosts, inputJumps] = await Promise.all([
    Promise.all(logins.map(lookUp)),
    Promise.all(givenJumps.values.map(lookUp)),
  ])
  const proxies =
    read('ssh-proxy-command') === ''
      ? await commonProxyChain(inputJumps.length > 0 ? inputJumps.slice(0, 1) : hosts, env)
      : { jumps: [], command: '' }
  const jumps = [...proxies.jumps, ...inputJumps]
  const isAsWritten = (login: PartialTarget, { target }: Hop): boolean =>
    target.host === login.host &&
    target.user === (login.user ?? user.value ?? defaultOf('ssh-user')) &&
    target.port === (login.port ?? port.value ?? Number(defaultOf('ssh-port')))
  const areAsWritten = (logins: readonly PartialTarget[], hops: readonly Hop[]): boolean =>
    logins.length === hops.length && logins.every((login, at) => isAsWritten(login, hops[at]!))
  const overrides = {
    ...(!areAsWritten(logins, hosts) && {
      hosts: replaceItems(
        read('hosts'),
        lines.values.map(({ text }, at) => withLogin(text, hosts[at]!.target)),
      ),
    }),
    ...(!areAsWritten(givenJumps.values, jumps) && {
      'ssh-jump': jumps.map(({ target }) => formatTarget(target)).join('\n'),
    }),
    ...(proxies.command !== '' && { 'ssh-proxy-command': proxies.command }),
  }
  return { hops: [...jumps, ...hosts], overrides }
}

/** Keeps the list's empty items in their positions, so that they are still reported as errors. */
const replaceItems = (list: string, replacements: readonly string[]): string => {
  let next = 0
  return itemsWithEmpty(list)
    .map((item) => (item === '' ? EMPTY_ITEM : replacements[next++]))
    .join('\n')
}

const withLogin = (line: string, target: SshTarget): string => {
  const [address, ...fields] = line.split(/\s/).filter((word) => word !== '' && !/^ssh=/i.test(word))
  return [address, `ssh=${formatTarget(target)}`, ...fields].join(' ')
}

/** Returns the settings of a login, with a normalized host. Throws Failure if the login is invalid. */
const resolveHop = async (login: LoginQuery, env: NodeJS.ProcessEnv, defaultUser?: string): Promise<Hop> => {
  const settings = await sshSettingsFor(login, env, defaultUser)
  const text = formatTarget(settings.target)
  const { host } = requireValidLogin(parseSshTarget(text), `the login ${text} for ${login.host}`)
  return { ...settings, target: { ...settings.target, host } }
}

const requireValidLogin = (parsed: Parsed<PartialTarget>, what: string): PartialTarget => {
  if (parsed.ok) return parsed.value
  throw sshConfigFailure(`${what} ${parsed.errors[0]?.rule}`, 'correct it there')
}

const sshConfigFailure = (why: string, next: string): Failure =>
  new Failure({ what: `cannot follow ${SSH_CONFIG}`, why, state: 'no host was contacted', next })

const SET_ROUTE_ADVICE = 'set ssh-jump or ssh-proxy-command, which takes precedence'

/** A run has only one route, so this throws Failure if the hosts' routes differ. */
const commonProxyChain = async (hosts: readonly Hop[], env: NodeJS.ProcessEnv): Promise<ProxyChain> => {
  const describeRoute = ({ proxyJump, proxyCommand }: Hop): string =>
    proxyJump.length > 0
      ? `through ${proxyJump.join(',')}`
      : proxyCommand
        ? `by "${proxyCommand}"`
        : 'directly'
  if (new Set(hosts.map(describeRoute)).size > 1) {
    const routes = hosts.map((host) => `${host.alias} ${describeRoute(host)}`).join(', ')
    throw sshConfigFailure(`all hosts must use the same route, but it reaches ${routes}`, SET_ROUTE_ADVICE)
  }
  return resolveProxyChain(hosts, env, 0)
}

/**
 * Returns the hosts' `ProxyCommand` with `%n` and `%k` resolved, because only ~/.ssh/config knows those
 * aliases. Throws Failure if the hosts would need different commands.
 */
const sharedProxyCommand = (hosts: readonly Hop[]): string =>
  hosts[0]!.proxyCommand.replace(/%./g, (token) => {
    if (token !== '%n' && token !== '%k') return token
    const names = hosts.map(({ alias, hostKeyAlias = alias }) => (token === '%k' ? hostKeyAlias : alias))
    if (hosts.every(({ target }, at) => target.host === names[at])) return '%h'
    if (new Set(names).size === 1 && /^\w[\w.-]*$/.test(names[0]!)) return names[0]!
    const options = token === '%k' ? 'HostName or HostKeyAlias' : 'HostName'
    throw sshConfigFailure(
      `the ProxyCommand for ${hosts[0]!.alias} has ${token}, which is not supported with ${options}`,
      SET_ROUTE_ADVICE,
    )
  })

/** Follows `ProxyJump` back to the first connection. As in ssh, only the first jump host can have a proxy. */
const resolveProxyChain = async (
  hosts: readonly Hop[],
  env: NodeJS.ProcessEnv,
  depth: number,
): Promise<ProxyChain> => {
  const { proxyJump, alias } = hosts[0]!
  if (proxyJump.length === 0) return { jumps: [], command: sharedProxyCommand(hosts) }
  if (depth === MAX_JUMPS)
    throw sshConfigFailure(`the ProxyJump for ${alias} forms a loop`, 'correct it there')
  const jumps = await Promise.all(
    proxyJump.map(async (text, index): Promise<Hop> => {
      const login = requireValidLogin(parseSshTarget(text), `the ProxyJump ${text}`)
      // `Host` patterns are case-sensitive, so restore the original spelling.
      const at = text.toLowerCase().lastIndexOf(login.host)
      const host = at < 0 ? login.host : text.slice(at, at + login.host.length)
      return {
        ...(await resolveHop({ ...login, host, isBehindJump: index > 0 }, env)),
        isJumpFromConfig: true,
      }
    }),
  )
  const upstream = await resolveProxyChain(jumps.slice(0, 1), env, depth + 1)
  return { jumps: [...upstream.jumps, ...jumps], command: upstream.command }
}

/**
 * Returns the known_hosts lines for a hop, rewritten to the name that the connection uses. With `underAlias`,
 * entries for the hop's name in the inputs also match.
 */
export const hostKeyLines = (hop: Hop, knownHosts: string, underAlias = false): string => {
  const { target, hostKeyAlias, alias } = hop
  const listedAs = underAlias
    ? [target, { ...target, host: alias }]
    : [hostKeyAlias === undefined ? target : { ...target, host: hostKeyAlias, port: 22 }]
  const name = knownHostsName(target.host, target.port)
  return knownHostsFor(listedAs, knownHosts)
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => `${name}${line.slice(line.indexOf(' '))}\n`)
    .join('')
}
