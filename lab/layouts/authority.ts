/**
 * Certificates from the lab's CA. openssl creates them, so that they are independent of the code under test.
 */
import { execFile } from 'node:child_process'
import { generateKeyPair } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Lab } from '../lab.js'

/** A certificate and its key in PEM, and their files on the machine. */
export interface Pair {
  readonly certificate: string
  readonly key: string
  readonly certFile: string
  readonly keyFile: string
}

export const SERVER_AND_CLIENT = 'serverAuth,clientAuth'
type Usage = 'serverAuth' | 'clientAuth' | typeof SERVER_AND_CLIENT

export interface Authority extends Pair {
  /** Signs a pair. The same `id` gives the same pair, so that hosts can share one. */
  issue(id: string, subject: string, usage: Usage, names?: readonly string[], days?: number): Promise<Pair>
}

/** The other tools use RSA keys, which are slow to generate, so all clusters in a process share one pool. */
const keys: Promise<string>[] = []

const newKey = async (): Promise<string> => {
  const { privateKey } = await promisify(generateKeyPair)('rsa', { modulusLength: 2048 })
  return privateKey.export({ type: 'pkcs1', format: 'pem' }).toString()
}

/** Returns the lab's CA as an issuer that keeps its pairs in `dir`. */
export const labAuthority = async ({ ca }: Lab, dir: string): Promise<Authority> => {
  const issued = new Map<string, Promise<Pair>>()
  const sign: Authority['issue'] = async (id, subject, usage, names = [], days = 3650) => {
    const key = await (keys[issued.size] ??= newKey())
    const [certFile, keyFile] = [join(dir, `${id}.crt`), join(dir, `${id}.key`)]
    await writeFile(keyFile, key, { mode: 0o600 })
    const extensions = ['keyUsage=critical,digitalSignature,keyEncipherment', `extendedKeyUsage=${usage}`]
    if (names.length > 0) extensions.push(`subjectAltName=${names.join(',')}`)
    const request = ['req', '-x509', '-config', '/dev/null', '-key', keyFile, '-subj', subject]
    const signing = ['-CA', ca.certFile, '-CAkey', ca.keyFile, '-days', String(days), '-out', certFile]
    await promisify(execFile)('openssl', [
      ...request,
      ...signing,
      ...extensions.flatMap((line) => ['-addext', line]),
    ])
    return { certificate: await readFile(certFile, 'utf8'), key, certFile, keyFile }
  }
  return {
    certFile: ca.certFile,
    keyFile: ca.pkcs1KeyFile,
    certificate: await readFile(ca.certFile, 'utf8'),
    key: await readFile(ca.pkcs1KeyFile, 'utf8'),
    issue: (id, ...request) => {
      const pair = issued.get(id) ?? sign(id, ...request)
      issued.set(id, pair)
      return pair
    },
  }
}
