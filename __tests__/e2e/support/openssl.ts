import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Lab } from '../../../lab/lab.js'

const call = promisify(execFile)

const withTempDir = async <T>(work: (dir: string) => Promise<T>): Promise<T> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-openssl-'))
  try {
    return await work(dir)
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}

/** Returns openssl's text form of a certificate. Throws if the CA in `caFile` did not issue it. */
export const certificateText = (certificate: string, caFile: string): Promise<string> =>
  withTempDir(async (dir) => {
    const file = join(dir, 'certificate.pem')
    await writeFile(file, certificate)
    await call('openssl', ['verify', '-CAfile', caFile, file])
    return (await call('openssl', ['x509', '-in', file, '-noout', '-text'])).stdout
  })

/** Returns a client certificate from the lab's CA and its key, created with openssl. */
export const clientCertificate = async (
  lab: Pick<Lab, 'ca'>,
  subject = '/CN=monitor',
): Promise<Record<string, string>> => {
  const usage = 'keyUsage=critical,digitalSignature\nextendedKeyUsage=clientAuth\n'
  const { certificate, key } = await signedByLab(lab, subject, usage)
  return { 'client-cert': certificate, 'client-key': key }
}

/**
 * Returns one server and client certificate for all `addresses`, like the one that kubeasz's playbook
 * creates.
 */
export const sharedCertificate = (lab: Pick<Lab, 'ca'>, addresses: readonly string[]): Promise<Pair> => {
  const names = addresses.map((address) => `IP:${address}`).join(',')
  const usage = `keyUsage=digitalSignature,keyEncipherment\nextendedKeyUsage=serverAuth,clientAuth\nsubjectAltName=${names}\n`
  return signedByLab(lab, '/C=CN/ST=HangZhou/L=XS/O=k8s/OU=System/CN=etcd', usage)
}

/** Returns a member's key with a certificate that expires immediately. */
export const expiredPair = (lab: Pick<Lab, 'ca'>, address: string): Promise<Pair> =>
  pairExpiringIn(lab, address, 0)

export const pairExpiringIn = (
  lab: Pick<Lab, 'ca'>,
  address: string,
  days: number,
  usages = 'serverAuth,clientAuth',
): Promise<Pair> => {
  const usage = `keyUsage=digitalSignature,keyEncipherment\nextendedKeyUsage=${usages}\nsubjectAltName=IP:${address},IP:127.0.0.1\n`
  return signedByLab(lab, '/C=CN/ST=HangZhou/L=XS/O=k8s/OU=System/CN=etcd', usage, days)
}

/** Returns a certificate with the name and key of the lab's CA that expires immediately. */
export const expiredCa = async ({ ca }: Pick<Lab, 'ca'>): Promise<string> =>
  (await call('openssl', ['x509', '-in', ca.certFile, '-signkey', ca.keyFile, '-days', '0'])).stdout

/** PEM. */
export interface Pair {
  readonly certificate: string
  readonly key: string
}

const signedByLab = ({ ca }: Pick<Lab, 'ca'>, subject: string, usage: string, days = 100): Promise<Pair> =>
  withTempDir(async (dir) => {
    const [key, request, certificate, extensions] = ['key', 'csr', 'pem', 'ext'].map((name) =>
      join(dir, name),
    ) as [string, string, string, string]
    await writeFile(extensions, usage)
    const curve = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes']
    await call('openssl', ['req', '-new', ...curve, '-keyout', key, '-out', request, '-subj', subject])
    await call('openssl', [
      'x509',
      '-req',
      '-in',
      request,
      '-CA',
      ca.certFile,
      '-CAkey',
      ca.keyFile,
      '-set_serial',
      '4711',
      '-days',
      String(days),
      '-extfile',
      extensions,
      '-out',
      certificate,
    ])
    return { certificate: await readFile(certificate, 'utf8'), key: await readFile(key, 'utf8') }
  })

/** Returns a key and a self-signed certificate for `address`, in PEM. */
export const foreignCertificate = (
  address: string,
): Promise<{ readonly certificate: string; readonly key: string; readonly publicKey: string }> =>
  withTempDir(async (dir) => {
    const [key, certificate] = [join(dir, 'key'), join(dir, 'pem')]
    await call('openssl', [
      'req',
      '-x509',
      '-newkey',
      'rsa:2048',
      '-nodes',
      '-days',
      '1',
      '-subj',
      '/CN=etcd',
      '-addext',
      `subjectAltName=IP:${address},IP:127.0.0.1,DNS:localhost`,
      '-keyout',
      key,
      '-out',
      certificate,
    ])
    const { stdout: publicKey } = await call('openssl', ['rsa', '-in', key, '-pubout'])
    return { certificate: await readFile(certificate, 'utf8'), key: await readFile(key, 'utf8'), publicKey }
  })
