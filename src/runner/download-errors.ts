/** Separates permanent download errors from those that a retry may fix, and explains the permanent ones. */
import type { UsedProxy } from './proxy.js'

/** The latest request of a download, after any redirects. */
export interface Route {
  host: string
  proxy?: UsedProxy | undefined
  /** `withheld` if the URL has a login, but a redirect has led to another server. */
  login: 'none' | 'sent' | 'withheld'
}

interface Explanation {
  readonly why: string
  readonly next: string
}

const OR_ARCHIVE = 'or download the release in an earlier step and set archive'

/** OpenSSL's codes for a failed verification (https://nodejs.org/api/tls.html, X509 error codes). */
const UNTRUSTED = /SELF_SIGNED|^UNABLE_TO_|^CERT_|^INVALID_(?:CA|PURPOSE)$|^PATH_LENGTH_EXCEEDED$/

// Node.js reads this variable only when it starts.
const TRUST_CA =
  "if a private CA issued it, set NODE_EXTRA_CA_CERTS to that CA's PEM file before etcd-deploy starts"

/** Explains the error of a request. Returns undefined if a retry may help. */
export const explainPermanentError = (error: unknown, { host, proxy }: Route): Explanation | undefined => {
  if (!(error instanceof Error)) return undefined
  const { code = '', message } = error as NodeJS.ErrnoException
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return {
      why: `the certificate of ${host} is not valid now (${message})`,
      next: `check the clock of this machine, have the certificate renewed, ${OR_ARCHIVE}`,
    }
  if (UNTRUSTED.test(code))
    return { why: `the certificate of ${host} is not trusted (${message})`, next: TRUST_CA }
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return {
      why: `the certificate of ${host} is for another name (${message})`,
      next: 'use a name from that certificate in download-base-url',
    }
  if (code === 'EPROTO' || code === 'ERR_SSL_WRONG_VERSION_NUMBER')
    return {
      why: `the TLS handshake with ${host} failed, as it does with a plain HTTP server`,
      next: 'check the scheme and the port in download-base-url',
    }
  if (code === 'ENOTFOUND')
    return {
      why: `the name of ${host} cannot be resolved on this machine (${code})`,
      next: `check download-base-url, set HTTPS_PROXY if this network needs a proxy, ${OR_ARCHIVE}`,
    }
  return proxy && explainProxyError(message, host, proxy)
}

/** The package `tunnel` gives every error the code ECONNRESET, so only its message has the cause. */
const explainProxyError = (message: string, host: string, proxy: UsedProxy): Explanation | undefined => {
  const [, status, cause] = /^tunneling socket .*?, (?:statusCode=(\d+)|cause=(.*))/.exec(message) ?? []
  if (status === undefined && cause === undefined) return undefined
  const why = `${proxy.name} ${status ? `answers ${status}` : `failed (${cause})`}`
  if (!proxy.isHttp) return { why, next: `only HTTP proxies are supported; use one, ${OR_ARCHIVE}` }
  if (status === '407')
    return { why, next: "put the proxy's login into that variable, as http://USER:PASSWORD@HOST:PORT" }
  if (status !== undefined)
    return isTemporaryStatus(Number(status))
      ? undefined
      : { why, next: `allow ${host} on the proxy, or add it to NO_PROXY if it needs no proxy` }
  if (/self.signed|unable to (?:verify|get)/.test(message)) return { why, next: TRUST_CA }
  return /ENOTFOUND|EPROTO/.test(message) ? { why, next: 'check the URL in that variable' } : undefined
}

export const isTemporaryStatus = (status: number): boolean => [408, 429].includes(status) || status >= 500

const LOGIN_ADVICE: Readonly<Record<Route['login'], string>> = {
  none: `if the mirror needs a login, add it to download-base-url, as https://USER:PASSWORD@HOST/PATH, ${OR_ARCHIVE}`,
  sent: 'check the user name and password in download-base-url, and that this user may read the file',
  withheld: `the login is never sent to another server, so point download-base-url at the one that the mirror redirects to, ${OR_ARCHIVE}`,
}

export const adviceOnStatus = (status: number, { login }: Route): string =>
  status === 401 || status === 403 ? LOGIN_ADVICE[login] : 'check download-base-url'

export const adviceAfterRetries = ({ host, proxy }: Route): string =>
  proxy
    ? `check that ${proxy.name} is up and reaches ${host}, or set download-base-url or archive`
    : `check that this machine reaches ${host} (no proxy was used; see HTTPS_PROXY and NO_PROXY), or set download-base-url or archive`
