import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { syncDatabase } from '../../src/host/sync-database.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

describe.each(SHELLS)("flushing a member's database to disk under $name", ({ argv }) => {
  it('syncs the database directory, and returns the reason if it is missing or not a directory', async () => {
    const data = privateDirectory('data ')
    onTestFinished(() => rmSync(data, { recursive: true, force: true }))
    const sync = () => syncDatabase(localSession(argv), data)
    expect(await sync()).toContain('member/snap')
    mkdirSync(join(data, 'member'))
    writeFileSync(join(data, 'member/snap'), '')
    expect(await sync()).toContain('member/snap')
    rmSync(join(data, 'member/snap'))
    mkdirSync(join(data, 'member/snap'))
    expect(await sync()).toBeUndefined()
  })
})
