import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'

/**
 * Returns the `--listen-client-urls` that adds or removes plain HTTP on loopback, as `local-http-listener`
 * asks; none if nothing changes. Returns a finding instead if no other client port is known, or loopback is
 * already in use at that port.
 */
export const listenerEdits = (flags: readonly EtcdFlag[], isWanted?: boolean, adviceSuffix = '') => {
  const name = 'listen-client-urls'
  const urls = lastFlag(flags, name)?.split(',') ?? []
  const others = urls.filter((url) => !/^http:\/\/(?:127\.0\.0\.1|localhost|\[::1\]):/.test(url))
  // `others` is shorter than `urls` if the member already has the listener.
  if (isWanted === undefined || isWanted === others.length < urls.length) return { set: [], findings: [] }
  const port = /:(\d+)\/?$/.exec(others[0] ?? '')?.[1]
  const taken = others.find((url) =>
    ['127.0.0.1', 'localhost', '0.0.0.0', '[::]'].some((host) => url.endsWith(`//${host}:${port}`)),
  )
  if (port === undefined || (isWanted && taken !== undefined)) {
    const why = taken ? `it already listens at ${taken}` : 'no other client port of it is known'
    const problem = `local-http-listener cannot be applied, because ${why}`
    return {
      set: [],
      findings: [{ kind: 'listener-taken' as const, problem, next: `leave it out${adviceSuffix}` }],
    }
  }
  const value = [...others, ...(isWanted ? [`http://127.0.0.1:${port}`] : [])].join(',')
  return { set: [{ name, value }], findings: [] }
}
