import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { tryKeyAndCertificate } from '../../src/host/check-key-pair.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

let tempDir: string
beforeEach(() => {
  tempDir = privateDirectory('etcd-deploy-judge-')
  chmodSync(tempDir, 0o755)
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const program = (name: string, lines: string): void => {
  writeFileSync(join(tempDir, name), `#!/bin/sh\n${lines}\n`)
  chmodSync(join(tempDir, name), 0o755)
}
/** A stub etcd that logs a line and listens on the client port until it is terminated. */
const LISTEN = `for flag; do case $flag in --listen-client-urls=*) port=\${flag##*:} ;; --key-file=*) key=\${flag#*=} ;; esac; done
echo starting
exec '${process.execPath}' -e 'require("net").createServer().listen(process.argv[1], "127.0.0.1")' "$port"`

// Only root can change the key's owner to another user.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'testing a key and certificate with a temporary etcd under $name',
  ({ argv }) => {
    const evaluate = (caDir = '/nowhere', withKey = true) => {
      const parts = { caPem: 'ca\n', certificatePem: 'certificate\n' }
      return tryKeyAndCertificate(
        siteOf(localSession(argv, { ...process.env, ETCD_NAME: 'x' }), { serviceUser: 'daemon', caDir }),
        {
          etcd: join(tempDir, 'etcd'),

          ...parts,
          ...(withKey ? { privateKeyPem: () => 'secret key\n' } : {}),
        },
        join(tempDir, 'scratch'),
      )
    }
    const left = (): boolean => existsSync(join(tempDir, 'scratch'))

    it('starts etcd as the service user, with a key that only that user can read, and cleans up', async () => {
      mkdirSync(join(tempDir, 'seen'), { mode: 0o777 })
      chmodSync(join(tempDir, 'seen'), 0o777)
      const seen = join(tempDir, 'seen', 'words')
      program(
        'etcd',
        `stat -c '%U %a' "$PWD/etcd-key.pem" "$PWD" >${seen}; id -un >>${seen}; echo "[\${ETCD_NAME-}]" >>${seen}\n${LISTEN}`,
      )
      program(
        'etcdctl',
        'for flag; do case $flag in --key=*) cat "${flag#*=}" >/dev/null || exit 1 ;; esac; done',
      )
      expect(await evaluate()).toEqual({ kind: 'accepted' })
      expect(readFileSync(seen, 'utf8')).toBe('daemon 600\nroot 711\ndaemon\n[]\n')
      expect(left()).toBe(false)
    })

    it('returns the error output if the TLS client is rejected', async () => {
      program('etcd', LISTEN)
      program('etcdctl', 'echo x509: certificate has expired >&2; exit 1')
      expect(await evaluate()).toMatchObject({
        kind: 'refused',
        output: expect.stringContaining('x509: certificate'),
      })
      expect(left()).toBe(false)
    })

    it("returns etcd's output if etcd exits immediately", async () => {
      program('etcd', 'echo tls: private key does not match public key; exit 1')
      program('etcdctl', 'exit 1')
      expect(await evaluate()).toMatchObject({
        kind: 'refused',
        output: expect.stringContaining('does not match'),
      })
    })

    it('retries on another port if the first one is already in use', async () => {
      const twice = join(tempDir, 'twice')
      mkdirSync(twice, { mode: 0o777 })
      chmodSync(twice, 0o777)
      program(
        'etcd',
        `mkdir ${twice}/once 2>/dev/null && { echo bind: address already in use; exit 1; }\n${LISTEN}`,
      )
      program('etcdctl', 'exit 0')
      expect(await evaluate()).toEqual({ kind: 'accepted' })
    })

    it('uses the existing key on the host if none is given', async () => {
      writeFileSync(join(tempDir, 'etcd-key.pem'), 'the old key\n', { mode: 0o600 })
      program('etcd', LISTEN)
      program(
        'etcdctl',
        'for flag; do case $flag in --key=*) grep -qx "the old key" "${flag#*=}" || exit 1 ;; esac; done',
      )
      expect(await evaluate(tempDir, false)).toEqual({ kind: 'accepted' })
    })

    it('reports why the check could not run', async () => {
      program('etcd', LISTEN)
      program('etcdctl', 'exit 0')
      expect(await evaluate('/nowhere', false)).toMatchObject({
        kind: 'untried',
        why: expect.stringContaining('/nowhere'),
      })
      expect(left()).toBe(false)
    })
  },
)
