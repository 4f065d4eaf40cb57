import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { e2eLab, VERSION } from '../support/lab.js'
import { startStreamingClients } from '../support/streaming-clients.js'
import { onEachRelease } from './fault-suite.js'
import { CHECK_MODES, deployForChecks, type LoginCluster } from './login-cluster.js'
import { MODES } from './modes.js'

/** Checks for each of the four combinations of login and load. */
const CHECKS = Math.ceil(Number(process.env['E2E_CHECKS'] ?? 200) / 4)

const occupyAllCores = (): void => {
  for (let core = 0; core < availableParallelism(); core++) {
    const worker = new Worker('for (;;);', { eval: true })
    onTestFinished(async () => void (await worker.terminate()))
  }
}

describe.each(['a certificate', 'a password'])('a healthy cluster with %s', { tags: ['long'] }, (login) => {
  let cluster: LoginCluster
  beforeAll(async () => {
    cluster = await deployForChecks(await e2eLab(), VERSION, login === 'a password')
    return cluster.cleanUp
  })

  test.each(['idle', 'busy'])(
    `passes ${CHECKS} health checks in a row while the machine is %s`,
    async (load) => {
      if (load === 'busy') occupyAllCores()
      const failures: string[] = []
      for (let number = 0; number < CHECKS; number++) {
        const mode = CHECK_MODES[number % CHECK_MODES.length]!
        // A long wait would hide probes that fail.
        const inputs = { 'health-timeout': '5s', ...(load === 'idle' && { 'fail-on': 'warning' }) }
        const { exitCode, outputs } = await cluster.check(mode, inputs)
        if (exitCode !== 0) failures.push(`check ${number} with ${mode}: ${outputs['failure']}`)
      }
      expect(failures).toEqual([])
    },
  )
})

describe('a healthy cluster with a writer, a watch and a lease', { tags: ['long'] }, () =>
  onEachRelease((test) =>
    test('has no finding in 100 checks of all modes', async ({ addresses, client, check }) => {
      const urls = addresses.map((address) => `https://${address}:2379`)
      const clients = await startStreamingClients(urls, client)
      onTestFinished(clients.stop)
      for (let round = 0; round < 100 / MODES.length; round++)
        for (const { mode, result, findings } of await Promise.all(MODES.map((one) => check(one))))
          expect.soft([result.exitCode, findings], `${mode} in round ${round}`).toEqual([0, []])
      await clients.expectUndisturbed()
    }),
  ),
)
