/** The data comparison with real etcd releases on loopback, through the scripts that also run on hosts. */
import { execFileSync } from 'node:child_process'
import { connect } from 'node:http2'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { unaryCall } from '../../../campaign/etcd.js'
import { encode } from '../../../campaign/protobuf.js'
import { grpcStream } from '../../../lab/grpc.js'
import { ALL_KEYS } from '../../../src/cluster/keys/keys.js'
import { rangesFromSamples } from '../../../src/cluster/keys/ranges.js'
import { compareNewestChange, comparePages } from '../../../src/observe/compare-pages.js'
import { sampleLocalKeys } from '../../../src/run/runner-tools.js'
import { longUnless } from '../../long.js'
import { LATEST, OLD, VERSION } from '../support/lab.js'
import { loopbackEtcd, loopbackEtcdctl, workingDirectory } from '../support/loopback-etcd.js'

const start = async (name: string, version: string) => {
  const directory = await workingDirectory()
  const { binaries, endpoint } = await loopbackEtcd(version, ['--bcrypt-cost=4'], directory)
  const etcdctl = (line: string, input = ''): string =>
    execFileSync(join(binaries, 'etcdctl'), [`--endpoints=${endpoint}`, ...line.split(' ')], {
      input,
    }).toString()
  const txn = (...requests: string[]) => etcdctl('txn', `\n${requests.join('\n')}\n\n\n`)
  return {
    name,
    binaries,
    directory,
    etcdctl,
    txn,
    route: { run: loopbackEtcdctl(binaries), access: { endpoint } },
  }
}

for (const version of [OLD, ...LATEST]) {
  test(`compares etcd ${version} with ${VERSION}`, longUnless(version === LATEST[2]), async () => {
    const both = await Promise.all([start('a', VERSION), start('b', version)])
    const [a, b] = both
    const compareAll = (revision: string) => comparePages(both, [ALL_KEYS], { revision, pauseMs: 0 })
    const compareNewest = (revision: string) =>
      compareNewestChange(both, { revision, wereRevisionsEqual: false, pauseMs: 0 })
    const SAME = { matching: ['a', 'b'] }
    expect(await compareAll('1')).toEqual({ ...SAME, keys: 0 })

    for (const one of both) {
      one.txn(String.raw`put "\x00{\xff}" "}\n\"key\":"`, 'put gone 1', 'put empty ""')
      one.txn('del gone', 'put b 2')
    }
    expect(await compareAll('3')).toEqual({ ...SAME, keys: 3 })
    expect(await compareNewest('3')).toEqual({ ...SAME, isPartial: true })

    a.txn('put balance amount-is-100')
    expect((await compareNewest('4')).divergence?.shownBy).toBe('revisions')
    b.txn('put balance amount-is-900')
    for (const compared of [await compareAll('4'), await compareNewest('4')]) {
      expect(compared.divergence?.shownBy).toBe('hashes')
      expect(JSON.stringify(compared)).not.toMatch(/amount|balance|[\da-f]{8}/)
    }

    // Older releases then have no record of the newest revision.
    for (const one of both) {
      one.txn('del balance')
      one.etcdctl('compact --physical 5')
    }
    expect(await compareAll('4')).toEqual({ ...SAME, keys: 3 })
    expect(await compareNewest('5')).toEqual({ ...SAME, isPartial: true })

    for (const line of [
      'user add root:secret',
      'user grant-role root root',
      'user add app:secret',
      'auth enable',
    ])
      b.etcdctl(line)
    const loggedIn = (user: string) => {
      const route = { ...b.route, run: loopbackEtcdctl(b.binaries, { user, password: () => 'secret' }) }
      return comparePages([a, { ...b, route }], [ALL_KEYS], { revision: '5' })
    }
    expect(await loggedIn('root')).toEqual({ ...SAME, keys: 3 })
    expect(await loggedIn('app')).toEqual({ unknown: 'b: etcdserver: permission denied' })
  })
}

test('a sample splits small keys and huge values into ranges of a few megabytes', async () => {
  const { etcdctl, directory, route } = await start('a', VERSION)
  const session = connect(route.access.endpoint)
  onTestFinished(() => session.destroy())
  for (let round = 0; round < 600; round++) {
    const puts = Array.from({ length: 100 }, (_, at) =>
      encode({ 2: { 2: { 1: `small/${at}/${round}`, 2: 'x'.repeat(150) } } }),
    )
    await grpcStream(session, { method: 'KV/Txn', body: Buffer.concat(puts), ms: 60_000 }, () => {})
    if (round % 25 === 0)
      await unaryCall(session, 'KV/Put', { 1: `values/${round}`, 2: 'x'.repeat(1_400_000) }, 60_000)
  }
  const path = join(directory, 'snapshot.db')
  etcdctl(`snapshot save ${path}`)
  const pages = []
  for (const { from, to } of rangesFromSamples([await sampleLocalKeys(path, 50e6)])) {
    const count = Number(
      (await unaryCall(session, 'KV/Range', { 1: from, 2: to, 9: true }, 60_000)).number(4),
    )
    pages.push({ count, isHuge: from.startsWith('values/') })
  }
  expect(pages.reduce((sum, { count }) => sum + count, 0)).toBe(60_024)
  expect(pages.filter(({ count, isHuge }) => count > (isHuge ? 5 : 30_000))).toEqual([])
})
