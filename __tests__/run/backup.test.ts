/** The checks of a backup that keep a wrong or damaged snapshot from being stored. */
import { existsSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Decrypter, generateX25519Identity, identityToRecipient } from 'age-encryption'
import { describe, expect, it, vi } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import * as hostSnapshot from '../../src/host/snapshot.js'
import * as query from '../../src/observe/query.js'
import * as comparison from '../../src/observe/snapshot-source.js'
import { membersIn } from '../../src/plan/stage.js'
import * as served from '../../src/run/certificates/served.js'
import { CERTIFICATE_DIR_PREFIX } from '../../src/run/ending/clean-up.js'
import { performOperation } from '../../src/run/operations.js'
import * as tools from '../../src/runner/etcdctl.js'
import { good, IDS, urlOf } from '../cluster/answers.fixture.js'
import { altered, BIG_ENDIAN_SNAPSHOT, SNAPSHOT } from '../etcd/snapshot.fixture.js'
import { changed, cluster as serving, statuses } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { homeWith } from '../terminal/home.js'
import { expecting, fakeCluster, STALE } from './operation.fixture.js'

/** Returns a comparison in which the members with these indexes agree with each other. */
const differing = (...sides: readonly (readonly number[])[]) =>
  ({
    keys: 5,
    divergence: {
      shownBy: 'hashes',
      sides: sides.map((side) => ({ members: side.map((at) => w.names[at]!), holds: 'a hash' })),
    },
  }) as const

describe('a backup on the hosts', () => {
  const backUp = async (compared: ReturnType<typeof differing>) => {
    const state = { dbSize: 1 << 20, revision: '7', raft: { term: '2', index: '9' } }
    const all = statuses().map((status) => ({ ...status, ...state }))
    const cluster = fakeCluster(changed({}, { cluster: { ...serving, statuses: all } }))
    vi.spyOn(comparison, 'compareSnapshotSource').mockResolvedValue(compared)
    await expect(cluster.perform({ operation: 'backup' })).rejects.toThrow('the members hold different data')
    return cluster.applied.flatMap(({ stages }) => membersIn(stages, 'snapshot'))
  }

  it('takes the snapshot from the majority, and then fails, if the first choice has other data', async () => {
    expect(await backUp(differing([0, 2], [1]))).toEqual([w.names[2]])
  })

  it('takes no snapshot if no majority has the same data', async () => {
    expect(await backUp(differing([0], [1], [2]))).toEqual([])
  })
})

describe('a backup through endpoints', () => {
  const endpointBackup = () => {
    const cluster = fakeCluster(w.freshState)
    const { home } = homeWith({})
    const download = join(home, 'backups')
    const etcd = {
      file: SNAPSHOT as Uint8Array,
      revision: 7,
      memberId: IDS[1]!,
      saves: [] as string[][],
      linksToPlainData: -1,
    }
    vi.spyOn(served, 'certificateAtEndpoint').mockResolvedValue('')
    vi.spyOn(tools, 'programOnPath').mockImplementation((name) => Promise.resolve(name))
    vi.spyOn(tools, 'whyToolUnusable').mockResolvedValue(undefined)
    vi.spyOn(tools, 'runLocalEtcdctl').mockImplementation((argv) => {
      if (argv.includes('save')) {
        etcd.saves.push([...argv])
        // Like etcdctl, this writes to PATH.part, and then renames it.
        const path = argv.at(-1)!
        writeFileSync(`${path}.part`, etcd.file)
        renameSync(`${path}.part`, path)
        etcd.linksToPlainData = statSync(path).nlink
      }
      const stdout = JSON.stringify({ hash: 1, revision: etcd.revision, totalKey: 1, totalSize: 1 })
      return Promise.resolve({ code: 0, stdout, stderr: '' })
    })
    vi.spyOn(query, 'queryEndpoint').mockImplementation(() =>
      Promise.resolve({ ok: true, value: { memberId: etcd.memberId, revision: '7' } }),
    )
    const compare = vi.spyOn(comparison, 'compareSnapshotSource')
    compare.mockResolvedValue({ matching: w.names, keys: 5 })

    const backUp = async (change: Partial<Desired> = {}, encryptTo: readonly string[] = []) => {
      const run = cluster.start({
        operation: 'backup',
        members: [],
        endpoints: good.endpoints.map(({ endpoint }) => endpoint),
        snapshot: { ...w.desired.snapshot, download, encryptTo },
        ...change,
      })
      await performOperation({ ...run, environment: { ...run.environment, tempDir: home } })
      return run.progress
    }
    const filesLeft = () => [
      ...readdirSync(home).filter((name) => name.startsWith(CERTIFICATE_DIR_PREFIX)),
      ...(existsSync(download) ? readdirSync(download) : []),
    ]
    return { cluster, etcd, compare, backUp, filesLeft }
  }
  type Setup = ReturnType<typeof endpointBackup>

  it('verifies the endpoint against ca-cert, and leaves only the encrypted copy', async () => {
    const { etcd, backUp, filesLeft } = endpointBackup()
    const identity = await generateX25519Identity()
    const { snapshot } = await backUp({}, [await identityToRecipient(identity)])
    expect(etcd.saves).toEqual([
      expect.arrayContaining([`--endpoints=${urlOf(1)}`, expect.stringMatching(/^--cacert=.*ca\.pem$/)]),
    ])
    expect(filesLeft()).toEqual([expect.stringMatching(/-rev7\.db\.age$/)])
    expect(etcd.linksToPlainData).toBe(0)
    const decrypter = new Decrypter()
    decrypter.addIdentity(identity)
    expect(SNAPSHOT.equals(await decrypter.decrypt(readFileSync(snapshot!.copy!)))).toBe(true)
  })

  it.each([
    ['another member', [[0, 1], [2]], [urlOf(1)]],
    ['its source', [[0, 2], [1]], [urlOf(1), urlOf(2)]],
  ])('keeps one snapshot of the majority, and fails, if %s has other data', async (_, sides, sources) => {
    const { etcd, compare, backUp, filesLeft } = endpointBackup()
    compare.mockImplementation(async () => ((etcd.memberId = IDS[2]!), differing(...sides)))
    await expect(backUp()).rejects.toMatchObject({
      facts: { kinds: ['data-diverged'], state: expect.stringContaining('was kept as') },
    })
    expect(etcd.saves.map((argv) => argv[1])).toEqual(sources.map((url) => `--endpoints=${url}`))
    expect(filesLeft()).toEqual([expect.stringMatching(/-rev7\.db$/)])
  })

  it('takes no snapshot in plan mode', async () => {
    const { etcd, backUp } = endpointBackup()
    await backUp({ mode: 'plan' })
    expect(etcd.saves).toEqual([])
  })

  it.each([
    ['the plan is not the approved one', { expectPlan: STALE }, 'expect-plan'],
    ['the cluster is not the expected one', expecting({ expectClusterId: 'c0ffee' }), 'c0ffee'],
  ])('takes no snapshot if %s', async (_, change, error) => {
    const { etcd, backUp } = endpointBackup()
    await expect(backUp(change)).rejects.toThrow(error)
    expect(etcd.saves).toEqual([])
  })

  it.each<readonly [string, (setup: Setup) => unknown, string]>([
    ['the download is damaged', ({ etcd }) => (etcd.file = altered(SNAPSHOT, 9000)), 'altered or damaged'],
    ['the download has no checksum', ({ etcd }) => (etcd.file = SNAPSHOT.subarray(0, -32)), 'is incomplete'],
    ['this machine has another byte order', ({ etcd }) => (etcd.file = BIG_ENDIAN_SNAPSHOT), 'byte order'],
    ['the snapshot is ahead of its member', ({ etcd }) => (etcd.revision = 8), 'does not match the data'],
    ['another member answers afterwards', ({ etcd }) => (etcd.memberId = IDS[0]!), 'another member answers'],
    [
      "the source's data differs, and there is no majority",
      ({ compare }) => compare.mockResolvedValue(differing([0], [1], [2])),
      'differ',
    ],
    [
      'the first comparison finds no majority',
      ({ cluster }) =>
        cluster.compareData.mockResolvedValue({ divergence: differing([0], [1], [2]).divergence }),
      'differ',
    ],
    [
      'this machine has too little space',
      () => vi.spyOn(hostSnapshot, 'requireRunnerSpace').mockRejectedValue(new Error('it is full')),
      'no snapshot can be taken: it is full',
    ],
  ])('fails, and leaves no file, if %s', async (_, change, error) => {
    const setup = endpointBackup()
    change(setup)
    await expect(setup.backUp()).rejects.toThrow(error)
    expect(setup.filesLeft()).toEqual([])
  })
})
