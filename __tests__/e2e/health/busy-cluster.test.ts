/** Checks of a healthy cluster whose data changes in every way while it is compared. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { fetchBinaries } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { TOKEN } from '../../forge/github-server.js'
import { startJob } from '../../forge/job.fixture.js'
import { fill } from '../support/fill.js'
import { reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { base64, type ClientTls, memberGateway } from '../support/member-gateway.js'
import { runningCluster } from '../support/running-cluster.js'
import { shownLog } from '../support/shape.js'

/** Writes keys on leases that expire, and compacts to the newest revision each second, until stopped. */
const startClient = (address: string, tls: ClientTls) => {
  const { ask, close } = memberGateway(address, tls, { timeoutMs: 30_000 })
  let [isStopped, compactions] = [false, 0]
  const working = (async () => {
    for (; !isStopped; compactions++) {
      const { ID: lease } = await ask('/v3/lease/grant', { TTL: 5 })
      for (const until = performance.now() + 1000; performance.now() < until; await sleep(20))
        await ask('/v3/kv/put', { key: base64(`leased/${performance.now()}`), lease })
      const { header } = await ask('/v3/kv/put', {
        key: base64('counter'),
        value: base64(String(compactions)),
      })
      await ask('/v3/kv/compaction', { revision: (header as { revision: string }).revision })
    }
  })()
  return async (): Promise<number> => {
    isStopped = true
    await working.finally(close)
    return compactions
  }
}

/** Half of the checks read every key of a small database, and half the newest change of a large one. */
const checkBusyCluster = async (checks: number): Promise<void> => {
  const at = await runningCluster(3, VERSION)
  onTestFinished(() => at.leave())
  const { github, env } = await startJob()
  const options = {
    env: { ...at.options.env, ...env, PATH: `${fetchBinaries(VERSION)}:${process.env['PATH']}` },
  }
  const check = { operation: 'health', notify: 'issue', 'github-token': TOKEN }
  const routes = [
    await at.inputs(VERSION, { 'ca-key': '' }),
    {
      endpoints: at.addresses.map((address) => `https://${address}:2379`).join('\n'),
      'ca-cert': at.client.ca,
      'client-cert': at.client.cert,
      'client-key': at.client.key,
    },
  ]
  const stop = startClient(at.addresses[0]!, at.client)
  onTestFinished(async () => void (await stop()))
  let compared = 0
  for (let number = 0; number < checks; number++) {
    if (number === checks / 2) await fill(at.addresses[1]!, at.client, 20)
    const result = await run({ ...routes[number % 2], ...check }, options)
    const { verdict } = reportOf(result)
    expect.soft([result.exitCode, result.warnings], shownLog(result)).toEqual([0, []])
    const isPartial = verdict?.unchecked?.some(({ text }) => text.includes('newest changes agree'))
    if (isPartial || verdict?.unchecked?.every(({ kind }) => kind !== 'data') !== false) compared++
  }
  expect(github.issues).toEqual([])
  expect(await stop()).toBeGreaterThan(0)
  // Such compactions may overtake a check, which then reports the data as not checked.
  expect(compared).toBeGreaterThanOrEqual(Math.floor(0.9 * checks))
}

test('4 checks of a busy cluster with compactions and expiring leases find nothing', () =>
  checkBusyCluster(4))

test(
  '100 checks of a busy cluster with compactions and expiring leases find nothing, and open no issue',
  { tags: ['long'] },
  () => checkBusyCluster(100),
)
