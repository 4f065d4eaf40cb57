import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readFacts } from '../../src/host/facts.js'
import { missingFilesCommand, findMissingFiles } from '../../src/host/files.js'
import { findEtcds, readService } from '../../src/host/find-etcds.js'
import { queryHostReadings, readRunningFacts } from '../../src/host/network.js'
import { readRaftSnapshot } from '../../src/host/raft-members.js'
import { readUnfinishedRestores } from '../../src/host/restore.js'
import type { Site } from '../../src/host/site.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

let tempDir: string
beforeEach(() => (tempDir = privateDirectory('incomplete-')))
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const facts = (site: Site) => readFacts(site, { ports: [] })

describe.each(SHELLS)('incomplete output of a script under $name', ({ argv }) => {
  const siteWith = (programs: Readonly<Record<string, string>>): Site => {
    for (const [name, script] of Object.entries(programs))
      writeFileSync(join(tempDir, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    const session = localSession(argv, { PATH: `${tempDir}:${process.env['PATH']}` })
    const paths = { binDir: tempDir, caDir: tempDir, dataDir: tempDir, walDir: '' }
    return siteOf(session, { ...paths, serviceName: 'no-such-service-here', serviceUser: 'root' })
  }

  it('is not taken for a missing service if systemd reports no state', async () => {
    const site = siteWith({ systemctl: 'echo "Connection timed out" >&2' })
    await expect(facts(site)).rejects.toMatchObject({
      facts: {
        what: 'cannot gather facts from the host',
        why: 'its output is incomplete, and lacks the state of the service (Connection timed out)',
        next: expect.stringContaining('systemctl status'),
      },
    })
  })

  it('is not taken for the facts of a host if it stops early', async () => {
    const site = siteWith({})
    const script = "printf 'show\\tLoadState=loaded\\nstorage\\t1 1 1 1\\n'"
    await expect(facts({ ...site, run: (command) => site.run({ ...command, script }) })).rejects.toThrow(
      'its output is incomplete, and lacks its last line',
    )
  })

  it('is not taken for full disks if the free space is not reported', async () => {
    const site = siteWith({ stat: '[ "$1" = -f ] || exec /usr/bin/stat "$@"' })
    await expect(facts(site)).rejects.toThrow('lacks the free disk space')
  })

  it('is not taken for a service of root or for no service if systemd fails', async () => {
    const site = siteWith({ systemctl: 'echo "Connection timed out" >&2; exit 1' })
    await expect(readService(site, 'etcd')).rejects.toThrow('Connection timed out')
  })

  it.each<[string, (site: Site) => Promise<unknown>]>([
    ['readFacts', facts],
    ['findEtcds', findEtcds],
    ['readRunningFacts', readRunningFacts],
    ['queryHostReadings', (site) => queryHostReadings(site, 60, [], {})],
    ['readRaftSnapshot', readRaftSnapshot],
    ['readUnfinishedRestores', readUnfinishedRestores],
    ['findMissingFiles', (site) => findMissingFiles(site, missingFilesCommand('/none', ['/none']))],
  ])('makes %s fail if the shell gives up', async (_name, read) => {
    const site = siteWith({})
    const script = 'echo "sh: Cannot fork" >&2; exit 2'
    await expect(read({ ...site, run: (command) => site.run({ ...command, script }) })).rejects.toThrow(
      'Cannot fork',
    )
  })
})
