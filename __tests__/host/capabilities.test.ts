import { chmodSync, chownSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Layout } from '../../src/cluster/desired.js'
import { readFacts } from '../../src/host/facts.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

/** The IDs of the user and the group daemon, which every system has. */
const DAEMON = 1
let tempDir: string
const at = (path: string): string => join(tempDir, path)

beforeEach(() => {
  tempDir = privateDirectory('offers of ')
  chmodSync(tempDir, 0o755)
  mkdirSync(at('tools'))
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const standIn = (name: string, body: string): void =>
  writeFileSync(at(`tools/${name}`), `#!/bin/sh\n${body}\n`, { mode: 0o755 })

describe.each(SHELLS)('the preflight check of a host under $name', ({ argv }) => {
  const read = async (more: Partial<Layout> = {}) => {
    const session = localSession(argv, { PATH: `${at('tools')}:${process.env['PATH']}` })
    const layout = {
      binDir: at('opt/bin'),
      caDir: at('ssl'),
      dataDir: at('lib/data'),
      walDir: '',
      serviceName: 'no-such-service-here',
      serviceUser: 'daemon',
      ...more,
    }
    return (await readFacts(siteOf(session, layout), { ports: [] })).host
  }
  const closed = async (more?: Partial<Layout>) => [
    ...new Set((await read(more)).capabilities?.closed.map(({ path }) => path)),
  ]

  it('treats tar as missing if it lacks a required option', async () => {
    expect((await read()).capabilities?.lacks).not.toContain('tar')
    standIn('tar', 'case $* in *--strip-components*) exit 1 ;; esac')
    expect((await read()).capabilities?.lacks).toContain('tar')
  })

  it.each([
    ['systemd 219', 219],
    ['systemd 255 (255.4-1ubuntu8)', 255],
    ['systemd 258~rc1', 258],
    ['', undefined],
  ])('parses the systemd version from %j', async (line, version) => {
    standIn('systemctl', `if [ "$1" = --version ]; then echo '${line}'; else echo LoadState=not-found; fi`)
    expect((await read()).capabilities?.systemd).toBe(version)
  })

  it('lists a few files of the data directory, skipping names that could forge an output row', async () => {
    mkdirSync(at('lib/data'), { recursive: true })
    for (const name of ['0\ndata\tyes', ...'abcdefg']) writeFileSync(at(`lib/data/${name}`), '')
    expect(await read()).toMatchObject({ hasMemberData: false, dataDir: { entries: [...'abcd'] } })
  })

  describe.skipIf(process.getuid?.() !== 0)('directories that the service user cannot access', () => {
    it.each(['daemon', 'not-there-yet'])(
      'are reported for the user %s, including nested ones',
      async (serviceUser) => {
        mkdirSync(at('opt/bin'), { recursive: true, mode: 0o750 })
        expect(await closed({ serviceUser })).toEqual([at('opt/bin'), at('opt')])
      },
    )

    it('are found behind a symlink', async () => {
      mkdirSync(at('disk'), { mode: 0o700 })
      mkdirSync(at('disk/lib'))
      symlinkSync('disk/lib', at('lib'))
      expect(await closed()).toEqual([at('disk')])
    })

    it("exclude the data directory and directories open to the user's group, and are never reported for root", async () => {
      mkdirSync(at('lib'))
      mkdirSync(at('lib/data'), { mode: 0o700 })
      mkdirSync(at('ssl'), { mode: 0o750 })
      expect([await closed(), await closed({ serviceUser: 'root' })]).toEqual([[at('ssl')], []])
      chownSync(at('ssl'), 0, DAEMON)
      expect(await closed()).toEqual([])
    })
  })
})
