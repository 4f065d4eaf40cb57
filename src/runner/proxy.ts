/** Makes @actions/http-client read the proxy variables as curl does. */
import { BlockList, isIP } from 'node:net'

export interface UsedProxy {
  /** For messages, without a login: "the proxy proxy.example.com:3128 (HTTPS_PROXY)". */
  readonly name: string
  readonly isHttp: boolean
}

/**
 * Calls `start` with the proxy variables spelled as http-client needs them for a URL. That library ignores a
 * proxy without a scheme and address ranges in NO_PROXY, and takes no proxy as an option. It reads the
 * variables before a request returns its promise. They are restored at that point, so no other code sees the
 * change, and users' commands inherit what the user has set.
 */
export const withProxyVariables = <T>(url: URL, start: () => T): T => {
  const { env } = process
  const [proxy, exceptions] = [proxyVariableFor(url), variableInUse('no_proxy')]
  const original = Object.fromEntries(
    [proxy, exceptions].flatMap((name) => (name ? [[name, env[name]]] : [])),
  )
  if (proxy && !env[proxy]!.includes('://')) env[proxy] = `http://${env[proxy]}`
  if (exceptions && isInAnyRange(url.hostname, env[exceptions]!)) env[exceptions] += `,${url.hostname}`
  try {
    return start()
  } finally {
    Object.assign(env, original)
  }
}

/** Returns the proxy that a request inside `withProxyVariables` uses. */
export const proxyFor = async (url: URL): Promise<UsedProxy | undefined> => {
  const { getProxyUrl } = await import('@actions/http-client')
  const href = withProxyVariables(url, () => getProxyUrl(url.href))
  if (href === '') return undefined
  const { host, protocol } = new URL(href)
  return {
    name: `the proxy ${host} (${proxyVariableFor(url)})`,
    isHttp: ['http:', 'https:'].includes(protocol),
  }
}

const proxyVariableFor = ({ protocol }: URL): string | undefined =>
  variableInUse(`${protocol.slice(0, -1)}_proxy`)

const variableInUse = (name: string): string | undefined =>
  [name, name.toUpperCase()].find((spelling) => process.env[spelling])

/** Checks a URL's host against the CIDR ranges in a NO_PROXY list. Names are not resolved. */
export const isInAnyRange = (hostname: string, list: string): boolean => {
  const ranges = new BlockList()
  for (const item of list.split(',')) {
    const [, base = '', bits] = /^([^/]+)\/(\d{1,3})$/.exec(item.trim()) ?? []
    if (isIP(base) !== 0 && Number(bits) <= (isIP(base) === 4 ? 32 : 128))
      ranges.addSubnet(base, Number(bits), familyOf(base))
  }
  const address = hostname.replace(/^\[|\]$/g, '')
  return isIP(address) !== 0 && ranges.check(address, familyOf(address))
}

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 4 ? 'ipv4' : 'ipv6')
