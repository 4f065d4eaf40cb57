/** The way to a cluster's hosts: what the inputs say, completed by ~/.ssh/config. */
import type { SshTarget } from '../cluster/member.js'
import { Failure } from '../failure.js'
import { knownHostsFor } from '../init/log-in.js'
import { EMPTY_ITEM, itemsWithEmpty, parseList } from '../inputs/list.js'
import { parseHostLine, parseLoginName, parseSshTarget, type PartialTarget } from '../inputs/parse-host.js'
import { portParser } from '../inputs/parse.js'
import type { ReadInput } from '../inputs/source.js'
import { defaultOf, good, type InputName, type Parsed } from '../inputs/table.js'
import { formatTarget, knownHostsName } from '../ssh/known-hosts.js'
import { type LoginAsked, SSH_CONFIG, type SshSettings, sshSettingsFor } from './ssh-config.js'

/** One login on the way, or at its end. */
export interface Stop extends SshSettings {
  /** True for a jump host that only ~/.ssh/config names. */
  readonly isOwnJump?: true
}

export interface Route {
  /** The jump hosts in order, then the members' hosts. */
  readonly stops: readonly Stop[]
  /** The inputs that ~/.ssh/config changes, with their new texts. */
  readonly texts: Partial<Record<InputName, string>>
}

/** How the first connection to a host is made. */
interface Approach {
  readonly jumps: readonly Stop[]
  readonly command: string
}

/** ssh would follow jump hosts that name each other for ever. */
const MAX_JUMPS = 8

const parseAndKeepHostLine = (text: string) => {
  const parsed = parseHostLine(text)
  return parsed.ok ? good({ ...parsed.value, text }) : parsed
}

/**
 * Returns the route to the hosts. `read` gives only what the run or the file sets, which always wins.
 * Undefined without hosts, or if an input is malformed, which its own reader reports. Throws Failure if
 * ~/.ssh/config cannot be followed.
 */
export const findRoute = async (read: ReadInput, env: NodeJS.ProcessEnv): Promise<Route | undefined> => {
  const lines = parseList(read('hosts'), parseAndKeepHostLine)
  const givenJumps = parseList(read('ssh-jump'), parseSshTarget)
  const user = read('ssh-user') === '' ? good(undefined) : parseLoginName(read('ssh-user'))
  const port = read('ssh-port') === '' ? good(undefined) : portParser('22')(read('ssh-port'))
  if (lines.count === 0 || lines.faults.length + givenJumps.faults.length > 0 || !user.ok || !port.ok)
    return undefined
  const lookUp = (login: PartialTarget): Promise<Stop> =>
    stopAt(
      { ...login, user: login.user ?? user.value, port: login.port ?? port.value },
      env,
      defaultOf('ssh-user'),
    )
  const logins = lines.values.map(
    ({ ssh, address }) => ssh ?? { user: undefined, host: address, port: undefined },
  )
  const [hosts, named] = await Promise.all([
    Promise.all(logins.map(lookUp)),
    Promise.all(givenJumps.values.map(lookUp)),
  ])
  const approach =
    read('ssh-proxy-command') === ''
      ? await commonApproach(named.length > 0 ? named.slice(0, 1) : hosts, env)
      : { jumps: [], command: '' }
  const jumps = [...approach.jumps, ...named]
  const isAsWritten = (login: PartialTarget, { target }: Stop): boolean =>
    target.host === login.host &&
    target.user === (login.user ?? user.value ?? defaultOf('ssh-user')) &&
    target.port === (login.port ?? port.value ?? Number(defaultOf('ssh-port')))
  const areAsWritten = (written: readonly PartialTarget[], stops: readonly Stop[]): boolean =>
    written.length === stops.length && written.every((login, at) => isAsWritten(login, stops[at]!))
  const texts = {
    ...(!areAsWritten(logins, hosts) && {
      hosts: replaceItems(
        read('hosts'),
        lines.values.map(({ text }, at) => withLogin(text, hosts[at]!.target)),
      ),
    }),
    ...(!areAsWritten(givenJumps.values, jumps) && {
      'ssh-jump': jumps.map(({ target }) => formatTarget(target)).join('\n'),
    }),
    ...(approach.command !== '' && { 'ssh-proxy-command': approach.command }),
  }
  return { stops: [...jumps, ...hosts], texts }
}

/** Keeps the list's empty items in their places, so that they are still reported. */
const replaceItems = (list: string, replacements: readonly string[]): string => {
  let next = 0
  return itemsWithEmpty(list)
    .map((item) => (item === '' ? EMPTY_ITEM : replacements[next++]))
    .join('\n')
}

const withLogin = (line: string, target: SshTarget): string => {
  const [address, ...words] = line.split(/\s/).filter((word) => word !== '' && !/^ssh=/i.test(word))
  return [address, `ssh=${formatTarget(target)}`, ...words].join(' ')
}

/** Returns the settings of a login, with its host in normal form. Throws Failure if that is not a host. */
const stopAt = async (login: LoginAsked, env: NodeJS.ProcessEnv, usualUser?: string): Promise<Stop> => {
  const settings = await sshSettingsFor(login, env, usualUser)
  const text = formatTarget(settings.target)
  const { host } = usableLogin(parseSshTarget(text), `the login ${text} for ${login.host}`)
  return { ...settings, target: { ...settings.target, host } }
}

const usableLogin = (parsed: Parsed<PartialTarget>, what: string): PartialTarget => {
  if (parsed.ok) return parsed.value
  throw cannotFollow(`${what} ${parsed.faults[0]?.rule}`, 'correct it there')
}

const cannotFollow = (why: string, next: string): Failure =>
  new Failure({ what: `cannot follow ${SSH_CONFIG}`, why, state: 'no host was contacted', next })

const SAY_THE_WAY = 'set ssh-jump or ssh-proxy-command, which takes precedence'

/** A run has only one route, so this throws Failure if the hosts' routes differ. */
const commonApproach = async (hosts: readonly Stop[], env: NodeJS.ProcessEnv): Promise<Approach> => {
  const wayOf = ({ proxyJump, proxyCommand }: Stop): string =>
    proxyJump.length > 0
      ? `through ${proxyJump.join(',')}`
      : proxyCommand
        ? `by "${proxyCommand}"`
        : 'directly'
  if (new Set(hosts.map(wayOf)).size > 1) {
    const ways = hosts.map((host) => `${host.alias} ${wayOf(host)}`).join(', ')
    throw cannotFollow(`all hosts must use the same route, but it reaches ${ways}`, SAY_THE_WAY)
  }
  return approachTo(hosts, env, 0)
}

/**
 * Returns the hosts' `ProxyCommand` without `%n` and `%k`, whose aliases only ~/.ssh/config knows. Throws
 * Failure if the hosts would need different commands.
 */
const sharedProxyCommand = (hosts: readonly Stop[]): string =>
  hosts[0]!.proxyCommand.replace(/%./g, (token) => {
    if (token !== '%n' && token !== '%k') return token
    const names = hosts.map(({ alias, hostKeyAlias = alias }) => (token === '%k' ? hostKeyAlias : alias))
    if (hosts.every(({ target }, at) => target.host === names[at])) return '%h'
    if (new Set(names).size === 1 && /^\w[\w.-]*$/.test(names[0]!)) return names[0]!
    const options = token === '%k' ? 'HostName or HostKeyAlias' : 'HostName'
    throw cannotFollow(
      `the ProxyCommand for ${hosts[0]!.alias} has ${token}, which is not supported with ${options}`,
      SAY_THE_WAY,
    )
  })

/** Follows `ProxyJump` back to the first connection. As in ssh, only the first jump host's own way counts. */
const approachTo = async (
  hosts: readonly Stop[],
  env: NodeJS.ProcessEnv,
  depth: number,
): Promise<Approach> => {
  const { proxyJump, alias } = hosts[0]!
  if (proxyJump.length === 0) return { jumps: [], command: sharedProxyCommand(hosts) }
  if (depth === MAX_JUMPS) throw cannotFollow(`the ProxyJump for ${alias} forms a loop`, 'correct it there')
  const jumps = await Promise.all(
    proxyJump.map(async (text, index): Promise<Stop> => {
      const login = usableLogin(parseSshTarget(text), `the ProxyJump ${text}`)
      // Patterns of Host tell capitals from small letters.
      const at = text.toLowerCase().lastIndexOf(login.host)
      const host = at < 0 ? login.host : text.slice(at, at + login.host.length)
      return { ...(await stopAt({ ...login, host, isBehindJump: index > 0 }, env)), isOwnJump: true }
    }),
  )
  const before = await approachTo(jumps.slice(0, 1), env, depth + 1)
  return { jumps: [...before.jumps, ...jumps], command: before.command }
}

/**
 * Returns the lines of known_hosts that vouch for a stop, under the name by which it is reached. With
 * `underAlias`, the text may also list it by the name that the inputs have for it.
 */
export const hostKeyLines = (stop: Stop, knownHosts: string, underAlias = false): string => {
  const { target, hostKeyAlias, alias } = stop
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
