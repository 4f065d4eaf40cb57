import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { Readable } from 'node:stream'
import { describe, expect, it } from 'vitest'
import type { ChosenSnapshot } from '../../src/cluster/data/snapshots.js'
import { discardSnapshot } from '../../src/host/snapshot.js'
import { deliverSnapshot, inspectSnapshot } from '../../src/host/stored-snapshots.js'
import { SHELLS } from './local-session.js'
import { dataFiles, type Sandbox, sandbox } from './sandbox.js'

const sha256 = createHash('sha256').update('keys').digest('hex')

describe.each(SHELLS)('a stored snapshot under $name', ({ argv }) => {
  const deliver = ({ site, path }: Sandbox, sent: string) =>
    deliverSnapshot(
      { member: 'another', path: '/a.db', size: 4, sha256 } as ChosenSnapshot,
      [{ session: site, path: path('in/a.db') }],
      () => Readable.from([Buffer.from(sent)]),
    )

  it('replaces a copy with other content when it is delivered', async () => {
    const host = sandbox(argv)
    host.put('in/a.db', 'kays')
    await deliver(host, 'keys')
    expect(host.read('in/a.db')).toBe('keys')
  })

  it('leaves no file on a host if it arrives damaged', async () => {
    const host = sandbox(argv)
    host.put('in/other')
    await expect(deliver(host, 'kays')).rejects.toThrow('does not have the SHA-256')
    expect(readdirSync(host.path('in'))).toEqual(['other'])
  })

  it('is reported as not matching its appended digest if it is damaged', async () => {
    const { site, put, path } = sandbox(argv)
    put('a.db', 'x'.repeat(544))
    expect((await inspectSnapshot(site, { path: path('a.db'), size: 544 })).digestMatches).toBe(false)
  })

  it('is discarded only from a temporary directory', async () => {
    const { site, path, data } = sandbox(argv)
    expect(await discardSnapshot(site, path('data/member/snap/db'), '')).toBe(false)
    expect(data()).toEqual(dataFiles())
  })
})
