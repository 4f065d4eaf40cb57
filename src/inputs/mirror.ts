/** `download-base-url`, which is public except for the login that it may contain. */
import { unescape } from 'node:querystring'
import { withoutTrailingSlashes } from '../cluster/paths.js'
import { parseHttpUrl } from './parse.js'
import { bad, badSecret, good, type Parsed } from './table.js'

const MIRROR = 'https://mirror.example.com/etcd'

/** Parses an http or https URL that paths can be appended to. Keeps a login, and removes trailing slashes. */
export const parseBaseUrl = (text: string): Parsed<string> => {
  const refuse = (rule: string): Parsed<never> => (text.includes('@') ? badSecret : bad)(text, rule, MIRROR)
  const url = parseHttpUrl(text)
  const afterHost = text.split(/[/?#]/).slice(3).join()
  const hasBrokenLogin = url === undefined || (hasLogin(url) && afterHost.includes('@'))
  if (hasBrokenLogin && /^https?:\/\/.*@/i.test(text))
    return refuse('is not a valid URL; percent-encode special characters in the login, such as / as %2F')
  if (url === undefined) return refuse('is not a URL that begins with https:// or http://')
  if (/:\/\/.*:\/\//.test(text)) return refuse('contains more than one URL; there can be only one mirror')
  if (/[?#]/.test(text)) return refuse('contains a ? or #, after which no path can be added')
  return good(withoutTrailingSlashes(url.href))
}

const hasLogin = ({ username, password }: URL): boolean => username + password !== ''

/**
 * Returns every encoding of the secret in a mirror's URL, for masking. The secret is the password, or else
 * the user name, which is then a token. The URL need not be valid. Empty if it has no login.
 */
export const mirrorSecretsIn = (text: string): readonly string[] => {
  const url = parseHttpUrl(text)
  if (url ? !hasLogin(url) : !text.includes('@')) return []
  const typed = text.slice(0, text.lastIndexOf('@')).replace(/^https?:\/\//i, '')
  const logins = url ? [typed, `${url.username}:${url.password}`] : [typed]
  const secrets = logins.map((login) => login.slice(login.indexOf(':') + 1) || login.slice(0, -1))
  const basicAuth = Buffer.from(unescape(logins.at(-1)!)).toString('base64')
  return [...secrets, ...secrets.map((secret) => unescape(secret)), basicAuth]
}

export const containsMirrorLogin = (input: string, text: string): boolean =>
  input === 'download-base-url' && !text.startsWith('@') && mirrorSecretsIn(text.trim()).length > 0
