import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import type { Layout } from '../../src/cluster/desired.js'
import { wantedUnit } from '../../src/plan/differences/unit.js'
import { findMembers } from '../../src/run/locate/for-queries.js'
import type { Run } from '../../src/run/run.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { localSession } from '../host/local-session.js'
import * as w from '../plan/fixtures.js'

const tempDir = mkdtempSync(join(tmpdir(), 'paths-found-'))
afterAll(() => rmSync(tempDir, { recursive: true }))

const directoryWith = (name: string, ...files: string[]): string => {
  mkdirSync(join(tempDir, name))
  for (const file of files) writeFileSync(join(tempDir, name, file), '')
  return join(tempDir, name)
}
const [bin, pki] = [directoryWith('bin', 'etcdctl'), directoryWith('pki', 'etcd.pem')]
const own = directoryWith('own', 'etcdctl', 'etcd.pem')

/** The unit that a deploy with non-default directories has written. */
const unit = wantedUnit(
  { ...w.desired, layout: { ...w.desired.layout, binDir: bin, caDir: pki } },
  w.members[0]!,
)
const unitFile = join(tempDir, 'etcd.service')
beforeEach(() => writeFileSync(unitFile, unit))

/**
 * Returns the directories found for these inputs, and the number of round trips. Rejects instead of searching
 * this machine.
 */
const found = async (givenPlaces: Partial<Layout>, defaults: Partial<Layout> = {}) => {
  const desired = { ...w.desired, layout: { ...w.desired.layout, ...defaults, ...givenPlaces } }
  const part = (title: string) => Promise.reject(new Error(title))
  const run = {
    ci: { info: () => {} },
    group: part,
    desired,
    inputs: { explicitLayout: givenPlaces },
  } as unknown as Run
  const local = localSession()
  let trips = 0
  const host: HostSession = {
    ...local,
    member: w.members[0]!.name,
    run: (command) => {
      trips++
      return local.run(command)
    },
  }
  const { binDir, caDir } = (await findMembers(run, [host], tempDir)).sites[0]!.layout
  return { binDir, caDir, trips }
}

describe('locating bin-dir and ca-dir for a read-only operation', () => {
  it("reads omitted directories from the members' units", async () => {
    expect(await found({})).toEqual({ binDir: bin, caDir: pki, trips: 2 })
  })

  it('ignores old binaries in the default directory', async () => {
    expect(await found({}, { binDir: own, caDir: pki })).toEqual({ binDir: bin, caDir: pki, trips: 2 })
    expect(await found({}, { binDir: bin, caDir: pki })).toEqual({ binDir: bin, caDir: pki, trips: 1 })
  })

  it('uses the default directory if there is no etcdctl next to etcd', async () => {
    writeFileSync(unitFile, unit.replaceAll(bin, '/no/such'))
    expect(await found({}, { binDir: own })).toMatchObject({ binDir: own, caDir: pki })
  })

  it('uses the given directories if they contain the required files', async () => {
    expect(await found({ binDir: own, caDir: own })).toEqual({ binDir: own, caDir: own, trips: 1 })
    expect(await found({ binDir: own })).toEqual({ binDir: own, caDir: pki, trips: 2 })
  })

  it('reports which input is wrong, without a search', async () => {
    await expect(found({ binDir: '/no/such' })).rejects.toThrow(
      `no host has /no/such/etcdctl; nothing was changed on any host; set bin-dir to ${bin}, to match the members' units`,
    )
    await expect(found({ binDir: '/no', caDir: '/such' })).rejects.toThrow(
      `set bin-dir to ${bin} and ca-dir to ${pki}, to match the members' units`,
    )
  })

  it('searches the hosts if etcd-deploy did not write the unit, unless the inputs point to the files', async () => {
    for (const text of ['[Service]\n', unit.replaceAll('etcd-key.pem', 'server.key')]) {
      writeFileSync(unitFile, text)
      await expect(found({})).rejects.toThrow('Find the members')
      expect(await found({ binDir: own, caDir: own })).toEqual({ binDir: own, caDir: own, trips: 1 })
    }
    rmSync(unitFile)
    await expect(found({})).rejects.toThrow('Find the members')
  })
})
