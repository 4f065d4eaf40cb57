import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { VERSION } from '../support/lab.js'
import { findTool } from '../support/tools.js'
import { SETTLE } from './fault-suite.js'
import { prepareChecks } from './modes.js'
import { startMonitoring } from './prometheus.js'

const MODES = ['root', 'status', 'withoutRoot', 'endpoints'] as const

/** The job of the pushed metrics, and that of node_exporter. */
const inBothJobs = (alert: string, member = ''): string[] =>
  ['etcd-deploy', 'node'].map((job) => `${alert} ${job} ${member}`.trim())

/** The rules that are not checked depend on the mode, and a check without root reads no certificate. */
const seriesIn = (metrics: string): readonly string[] =>
  metrics.match(/^etcd_deploy_(?!unchecked|certificate)\w+\{.*\}/gm) ?? []

test('the Prometheus metrics that health writes in every mode fire and clear the documented alerts', async ({
  skip,
}) => {
  const tool = findTool('prometheus')
  if ('missing' in tool) return skip(tool.missing)
  const { publish, alerts, countSeries } = await startMonitoring(tool.path)
  const cluster = await runningCluster(3, VERSION)
  onTestFinished(cluster.leave)
  const check = await prepareChecks(cluster, VERSION)
  const publishEveryMode = async (): Promise<string> => {
    const outputs = await Promise.all(MODES.map(async (mode) => (await check(mode)).result.outputs))
    const texts = outputs.map((one) => one['metrics']!)
    for (const { latencies } of outputs)
      expect(Object.keys(JSON.parse(latencies!) as object)).toEqual(
        expect.arrayContaining([
          expect.stringContaining(cluster.addresses[0]!),
          expect.stringContaining(cluster.addresses[1]!),
        ]),
      )
    for (const text of texts) {
      expect(seriesIn(text)).toEqual(seriesIn(texts[0]!))
      await publish(text)
    }
    return texts[0]!
  }
  const expectState = async (firing: readonly string[], latencies: number): Promise<void> => {
    const state = async () => [await alerts(), await countSeries('etcd_deploy_read_latency_seconds')]
    await expect.poll(state, SETTLE).toEqual([firing, 2 * latencies])
  }

  await expectState(['EtcdCheckMissing'], 0)
  const healthy = await publishEveryMode()
  await expectState([], 3)

  await cluster.lab.on(3, 'systemctl stop etcd')
  await publishEveryMode()
  await expectState(
    [...inBothJobs('EtcdCheckFailed'), ...inBothJobs('EtcdMemberUnhealthy', cluster.name(3))],
    2,
  )

  await cluster.lab.on(3, 'systemctl start etcd')
  await publish((await check('root', { 'health-timeout': '30s' })).result.outputs['metrics']!)
  await expectState([], 3)

  const slowResultFrom = (hoursAgo: number): string =>
    healthy
      .replace(
        /^(etcd_deploy_last_run\S+) (.*)/m,
        (_, series: string, at: string) => `${series} ${Number(at) - hoursAgo * 3600}`,
      )
      .replace(/^(etcd_deploy_read_latency_seconds\S+) .*/m, '$1 0.7')
      .replace(/^(etcd_deploy_read_latency_is_upper_bound\S+) .*/m, '$1 0')
  // A delayed schedule is not a stopped check.
  await publish(slowResultFrom(5))
  await expectState(inBothJobs('EtcdReadsSlow', cluster.name(1)), 3)
  await publish(slowResultFrom(7))
  await expectState([...inBothJobs('EtcdCheckStopped'), ...inBothJobs('EtcdReadsSlow', cluster.name(1))], 3)
  await publish(healthy)
  await expectState([], 3)

  await publish(
    healthy
      .replace(/^(etcd_deploy_risks\S+"boot"\S+) 0/m, '$1 1')
      .replace(/^(etcd_deploy_certificate_remaining_seconds\S+) .*/m, '$1 518400')
      .replace(/^(etcd_deploy_database_size_bytes\S+) .*/m, '$1 95')
      .replace(/^(etcd_deploy_database_quota_bytes\S+) .*/m, '$1 100'),
  )
  const ofMember = ['EtcdCertificateExpiring', 'EtcdDatabaseNearlyFull']
  await expectState(
    [...ofMember.flatMap((alert) => inBothJobs(alert, cluster.name(1))), ...inBothJobs('EtcdLastingRisk')],
    3,
  )

  // Reads that take seconds are always upper bounds.
  await publish(
    healthy
      .replace(/^(etcd_deploy_read_latency_seconds\S+) .*/gm, '$1 0.7')
      .replace(/^(etcd_deploy_read_latency_seconds\S+) .*/m, '$1 1.1')
      .replace(/^(etcd_deploy_read_latency_is_upper_bound\S+) .*/gm, '$1 1'),
  )
  await expectState(inBothJobs('EtcdReadsSlow', cluster.name(1)), 3)
})
