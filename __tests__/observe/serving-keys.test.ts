import { afterEach, describe, expect, it, vi } from 'vitest'
import { type KeyRange, prefixRange } from '../../src/cluster/keys/keys.js'
import { RETRY } from '../../src/failure.js'
import * as keySample from '../../src/host/key-sample.js'
import * as scratch from '../../src/host/scratch-member.js'
import { type KeyStore, servingMemberKeys, servingMemberKeysIn } from '../../src/observe/keys.js'
import { siteOf } from '../host/site.js'

afterEach(() => void vi.restoreAllMocks())

const URL = 'https://127.0.0.1:2379'
const RANGES = [prefixRange('/a/')]
const [FEW, MANY] = [100_000, 100_001]
const STATUS = `[{"Endpoint":"${URL}","Status":{"header":{"cluster_id":1,"member_id":2},"version":"3.6.18","dbSize":1200000000}}]`
const keyAt = (index: number): string => `/a/${1_000_000 + index}`

/** An etcd with a large database, and `total` keys under /a/. */
const etcdWith = (total: number) =>
  vi.fn<scratch.DataEtcdctl>(([command], stdin = '') => {
    if (command === 'endpoint') return Promise.resolve({ code: 0, stdout: STATUS, stderr: '' })
    const text = stdin.replaceAll(/\\x(..)/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)))
    const start = Number(/\/a\/(\d+)/.exec(text)?.[1] ?? 999_999) - 999_999
    const length = Math.min(total - start, Number(/--limit=(\d+)/.exec(text)![1]))
    const kvs = Array.from({ length }, (_, index) => ({ key: btoa(keyAt(start + index)) }))
    const page = { header: {}, kvs, more: start + length < total, count: total - start }
    const stdout = JSON.stringify({ succeeded: true, responses: [{ Response: { ResponseRange: page } }] })
    return Promise.resolve({ code: 0, stdout, stderr: '' })
  })

const setUp = (inSnapshot: number, inCluster: number) => {
  const site = siteOf({ member: 'etcd-1', target: 'root@etcd-1:22' })
  const cluster = etcdWith(inCluster)
  vi.spyOn(scratch, 'dataEtcdctl').mockReturnValue(cluster)
  const sample = vi.spyOn(keySample, 'sampleKeys').mockResolvedValue(Array(16).fill('/a/sampled'))
  const snapshot: KeyStore = {
    name: 'the snapshot',
    where: '',
    revision: '1',
    isSerializable: true,
    maxRanges: 4,
    etcdctl: etcdWith(inSnapshot),
  }
  const bounds = async () =>
    (await servingMemberKeysIn(site, URL, RANGES, snapshot)).cheapRanges?.slice(1).map(startOf)
  return { site, cluster, sample, bounds }
}
const startOf = ({ from }: KeyRange): string => from

describe('reading a prefix from a member with a large database', () => {
  it('takes no sample if the prefix has few keys', async () => {
    const { bounds, sample } = setUp(FEW, FEW)
    expect(await bounds()).toBeUndefined()
    expect(sample).not.toHaveBeenCalled()
  })

  it('takes a sample if the prefix has grown since the snapshot', async () =>
    expect(await setUp(1, MANY).bounds()).toEqual(['/a/sampled']))

  it('does not make the cluster count a prefix that has many keys in the snapshot', async () => {
    const { bounds, cluster } = setUp(MANY, MANY)
    expect(await bounds()).toEqual(['/a/sampled'])
    expect(cluster.mock.calls.map(([args]) => args)).toEqual([['endpoint', 'status']])
  })

  it("splits at the snapshot's keys if the sample fails", async () => {
    const { bounds, sample } = setUp(10_000, MANY)
    sample.mockRejectedValue(new Error('no awk'))
    expect(await bounds()).toEqual([keyAt(4095), keyAt(8191)])
  })
})

it('advises running again if all keys are needed and the sample fails', async () => {
  const { site, sample } = setUp(0, 0)
  sample.mockRejectedValue(new Error('no awk'))
  await expect(servingMemberKeys(site, URL)).rejects.toMatchObject({
    facts: { what: 'cannot read the keys of the cluster', why: 'no awk', ...RETRY },
  })
})
