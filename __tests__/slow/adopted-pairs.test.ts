import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { checkMemberFiles } from '../../src/host/find-etcds.js'
import { stageReplacementPairs } from '../../src/host/adopted-pairs.js'
import { SHELLS } from '../host/local-session.js'
import { oneMember } from '../host/one-member.js'
import { siteOf } from '../host/site.js'

const pem = (label: string, text: string): string => `-----BEGIN ${label}-----\n${text}\n`
let host: ReturnType<typeof oneMember>
const sh = (line: string): string => execFileSync('sh', ['-ec', line], { cwd: host.folder, encoding: 'utf8' })
const attributes = () => sh(`find tls other -printf '%p %y %m %U:%G %l\\n' | sort`)
const contents = () => sh('find tls other -type f -exec cksum {} + | sort')
const read = (path: string) => readFileSync(`${host.folder}/${path}`, 'utf8')

const processIdentity = { pid: 0, uid: 1, gid: 1, groups: '', container: '' }

/** Returns what the preflight reports as blocking the replacement of the peer certificate and key. */
const obstacles = async (): Promise<string> => {
  const wanted = [
    { kind: 'key', path: `${host.folder}/tls/peer.key` },
    { kind: 'certificate', path: `${host.folder}/tls/peer.crt` },
  ] as const
  const files = await checkMemberFiles(host.session, processIdentity, wanted, 'etcd')
  return files.map(({ obstacle, state }) => obstacle ?? state).join()
}

const stage = async (): Promise<void> => {
  await host.stage({})
  const pairs = (['server', 'peer'] as const).map((role) => ({
    role,
    keyPath: `${host.folder}/tls/${role}.key`,
    certificatePath: `${host.folder}/tls/${role}.crt`,
    certificatePem: pem('CERTIFICATE', role),
    privateKeyPem: () => pem('PRIVATE KEY', role),
  }))
  await stageReplacementPairs(siteOf(host.session), processIdentity, pairs, host.roots)
}
const BENCH = 'tls/.etcd-deploy-etcd'
const LINK = 'mv tls/peer.key other/key; ln -s ../other/key tls/peer.key'

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'the certificates and keys of an adopted member, using $name',
  ({ argv }) => {
    beforeEach(() => {
      host = oneMember(argv)
      sh(`chmod 755 .; mkdir -m 755 tls other; cd tls
      echo '${pem('RSA PRIVATE KEY', 'old')}' | tee server.key >peer.key
      echo '${pem('CERTIFICATE', 'old')}' | tee server.crt >peer.crt
      chmod 644 *.crt; chmod 640 server.key; chmod 400 peer.key; chown 0:1 server.key; chown 1:0 peer.key`)
    })
    afterEach(() => host.remove())

    test.each([
      ['behind a symlink that root owns', LINK],
      ['in a directory that the service user owns', 'chown 1 tls; chmod 2750 tls'],
      ["behind the service user's symlink to its own directory", `chown 1 tls other; ${LINK}`],
    ])('are replaced and rolled back %s, with their owners and modes', async (_, prepare) => {
      sh(prepare)
      const before = [attributes(), contents()]
      expect(await obstacles()).toBe('ok,ok')
      await stage()
      await host.arm()
      await host.swap()
      await host.swap()
      expect([read('tls/peer.key'), read('tls/server.crt')]).toEqual([
        pem('PRIVATE KEY', 'peer'),
        pem('CERTIFICATE', 'server'),
      ])
      expect(attributes()).toBe(before[0])
      expect(await host.revert()).toBe('reverted')
      expect([attributes(), contents()]).toEqual(before)
    })

    test('are staged in the directory that an interrupted run left', async () => {
      sh(`mkdir -m 700 ${BENCH}; ln tls/peer.key ${BENCH}/old`)
      expect(await obstacles()).toBe('ok,ok')
      await stage()
      expect(attributes()).not.toContain(BENCH)
    })

    test.each([
      ['through a link that others than root can change', `chown 1 tls; ${LINK}`, 'link,ok'],
      ['is not private', `chown 1 tls; ln -s ../other ${BENCH}; chmod 700 other`, 'name-taken,name-taken'],
      ['is not private', `mkdir -m 700 ${BENCH}; chown 1 ${BENCH}`, 'name-taken,name-taken'],
      ['is not private', `mkdir -m 750 ${BENCH}`, 'name-taken,name-taken'],
      ['File exists', `ln -s nowhere ${BENCH}`, 'name-taken,name-taken'],
      ['the member cannot read', 'chown 0 tls/peer.key', 'missing,ok'],
      ['does not hold the expected kind of PEM', 'echo text >tls/peer.key', 'content,ok'],
      ['does not hold the expected kind of PEM', 'cat tls/peer.key >>tls/peer.crt', 'ok,content'],
    ])('are left unchanged if staging fails with "%s"', async (why, prepare, seen) => {
      sh(prepare)
      const before = [attributes(), contents()]
      expect(await obstacles()).toBe(seen)
      await expect(stage()).rejects.toThrow(why)
      expect([attributes(), contents()]).toEqual(before)
    })
  },
)
