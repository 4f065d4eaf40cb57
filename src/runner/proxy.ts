/** Makes @actions/http-client read the proxy variables as curl does. */
import { BlockList, isIP } from 'node:net'

export interface UsedProxy {
  /** For messages, without a login: "the proxy proxy.example.com:3128 (HTTPS_PROXY)". */
  readonly name: string
  readonly isHttp: boolean
}

/**
 * Returns the proxy that http-client will use for a URL. That library ignores a proxy without a scheme and
 * address ranges in NO_PROXY, and takes no proxy as an option. So this first rewrites the variables, in a way
 * that keeps their meaning for other programs.
 */
export const prepareProxy = async (url: URL): Promise<UsedProxy | undefined> => {
  const { env } = process
  const variable = variableInUse(`${url.protocol.slice(0, -1)}_proxy`)
  if (variable === undefined) return undefined
  if (!env[variable]!.includes('://')) env[variable] = `http://${env[variable]}`
  const { getProxyUrl } = await import('@actions/http-client')
  const href = getProxyUrl(url.href)
  if (href === '') return undefined
  const exceptions = variableInUse('no_proxy')
  if (exceptions !== undefined && isInAnyRange(url.hostname, env[exceptions]!)) {
    env[exceptions] += `,${url.hostname}`
    return undefined
  }
  const { host, protocol } = new URL(href)
  return { name: `the proxy ${host} (${variable})`, isHttp: ['http:', 'https:'].includes(protocol) }
}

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
