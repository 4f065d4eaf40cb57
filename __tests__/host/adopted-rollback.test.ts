import { chmodSync, existsSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { stageReplacementPairs } from '../../src/host/adopted-pairs.js'
import { sh } from '../../src/host/scripts.js'
import { stageUnitMigration } from '../../src/host/unit-migration.js'
import { SHELLS } from './local-session.js'
import { oneMember, put } from './one-member.js'
import { siteOf } from './site.js'

let host: ReturnType<typeof oneMember>
const read = (path: string): string => readFileSync(path, 'utf8')

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'a change of an adopted member under $name',
  ({ argv }) => {
    beforeEach(() => {
      host = oneMember(argv)
      chmodSync(host.folder, 0o755)
    })
    afterEach(() => host.remove())

    // slow/adopted-pairs.test.ts covers symlinks and other owners.
    test('replaces its key and certificate, and rolls back to the originals even after a second swap', async () => {
      const [keyPath, certificatePath] = [join(host.folder, 'peer.key'), join(host.folder, 'peer.crt')]
      const pairOf = (text: string) =>
        ['PRIVATE KEY', 'CERTIFICATE'].map((kind) => `-----BEGIN ${kind}-----\n${text}\n`)
      const [[oldKey, oldCertificate], [key, certificatePem]] = [pairOf('old'), pairOf('new')]
      put(keyPath, oldKey!, 0o600)
      put(certificatePath, oldCertificate!)
      const pair = {
        role: 'peer',
        keyPath,
        certificatePath,
        certificatePem: certificatePem!,
        privateKeyPem: () => key!,
      } as const
      const state = () => [read(keyPath), read(certificatePath), statSync(keyPath).mode & 0o777]
      await host.stage({})
      await stageReplacementPairs(
        siteOf(host.session),
        { pid: 0, uid: 0, gid: 0, groups: '', container: '' },
        [pair],
        host.roots,
      )
      await host.arm()
      await host.swap()
      await host.swap()
      expect(state()).toEqual([...pairOf('new'), 0o600])
      await host.revert()
      expect(state()).toEqual([...pairOf('old'), 0o600])
    })

    test('gives it a new unit and user, and rolls back the unit, its drop-in and the owner of its data', async () => {
      const [database, dropIn] = [join(host.layout.dataDir, 'db'), join(host.roots.unitDir, 'theirs.conf')]
      mkdirSync(host.layout.dataDir)
      for (const path of [database, dropIn]) put(path, 'old')
      const state = () => [read(host.unit), existsSync(dropIn), statSync(database).uid]
      const from = { serviceName: 'etcd', serviceUser: 'root' }
      await stageUnitMigration(
        siteOf(host.session, host.layout),
        { from, unit: 'new unit', obsolete: [dropIn] },
        host.roots,
      )
      await host.arm()
      await host.swap()
      await host.session.run({
        label: 'restart',
        script: sh['restart-service'],
        args: ['etcd', host.state, ''],
        timeoutMs: 30_000,
      })
      expect(state()).toEqual(['new unit\n', false, 1])
      await host.revert()
      expect(state()).toEqual(['old unit\n', true, 0])
    })
  },
)
