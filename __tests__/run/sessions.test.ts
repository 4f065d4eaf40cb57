import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import type { Layout } from '../../src/cluster/desired.js'
import { defaultOf } from '../../src/inputs/table.js'
import { wantedUnit } from '../../src/plan/unit-differs.js'
import type { Run } from '../../src/run/run.js'
import { withPathsFound } from '../../src/run/sessions.js'
import { localSession } from '../host/local-session.js'
import * as w from '../plan/world.js'

const folder = mkdtempSync(join(tmpdir(), 'paths-found-'))
afterAll(() => rmSync(folder, { recursive: true }))
const [bin, pki] = ['/usr/local/bin-of-members', '/etc/pki-of-members']

/** The unit that a deploy with other directories has written. */
const unit = wantedUnit(
  { ...w.desired, layout: { ...w.desired.layout, binDir: bin, caDir: pki } },
  w.members[0]!,
)
const unitFile = join(folder, 'etcd.service')
beforeEach(() => writeFileSync(unitFile, unit))

const host = localSession()
const DEFAULT = { binDir: defaultOf('bin-dir'), caDir: defaultOf('ca-dir') }

/** The layout that an operation works with which was asked for this one. */
const found = async (asked: Partial<Layout>): Promise<Partial<Layout>> => {
  const layout = { ...w.desired.layout, ...asked }
  const run = { ci: { info: () => {} }, inputs: { desired: { ...w.desired, layout } } } as unknown as Run
  const { binDir, caDir } = (await withPathsFound(run, [host], folder)).inputs.desired.layout
  return { binDir, caDir }
}

describe('an operation that leaves members as they are', () => {
  it('takes the directories that the members have, where the inputs leave them out', async () => {
    expect(await found(DEFAULT)).toEqual({ binDir: bin, caDir: pki })
  })

  it('goes by the inputs where they have what it takes', async () => {
    const own = join(folder, 'own')
    mkdirSync(own)
    writeFileSync(join(own, 'etcdctl'), '')
    writeFileSync(join(own, 'etcd.pem'), '')
    expect(await found({ binDir: own, caDir: own })).toEqual({ binDir: own, caDir: own })
    expect(await found({ ...DEFAULT, binDir: own })).toEqual({ binDir: own, caDir: pki })
  })

  it('says at once which input is wrong', async () => {
    await expect(found({ ...DEFAULT, binDir: '/no/such' })).rejects.toThrow(
      `no host has /no/such/etcdctl; nothing was changed on any host; set bin-dir to ${bin}, to match the members' units`,
    )
    await expect(found({ binDir: '/no', caDir: '/such' })).rejects.toThrow(
      `set bin-dir to ${bin} and ca-dir to ${pki}, to match the members' units`,
    )
  })

  it('goes by the inputs where no unit tells, or only one with files by other names', async () => {
    const others = unit.replaceAll('etcd-key.pem', 'server.key').replaceAll('/etcd ', '/etcd-3.5 ')
    for (const text of ['', '[Service]\n', others]) {
      writeFileSync(unitFile, text)
      expect(await found(DEFAULT)).toEqual(DEFAULT)
      expect(await found({ binDir: '/no', caDir: '/such' })).toEqual({ binDir: '/no', caDir: '/such' })
    }
    rmSync(unitFile)
    expect(await found(DEFAULT)).toEqual(DEFAULT)
  })
})
