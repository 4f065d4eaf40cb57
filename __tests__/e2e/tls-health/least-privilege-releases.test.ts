/** @module-tag long */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { runningCluster } from '../support/running-cluster.js'
import { endpointInputs } from '../support/endpoints.js'
import { addHealthLogin } from '../support/example-settings.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { e2eLab, LATEST, missingIn, OLD } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'

const uncheckedBy = (result: RunResult): readonly string[] => {
  passed(result)
  return (reportOf(result).verdict?.unchecked ?? []).map(({ kind }) => kind)
}

for (const version of [OLD, ...LATEST]) {
  test(`etcd ${version} is checked and backed up with least privilege`, async ({ skip }) => {
    skip(missingIn(await e2eLab(), [version]).length > 0, 'the lab lacks this release')
    const at = await runningCluster(3, version)
    const dir = await mkdtemp(join(tmpdir(), 'etcd-backup-'))
    onTestFinished(async () => void (await Promise.all([rm(dir, { recursive: true }), at.leave()])))
    const inputs = await endpointInputs(at, version)
    const backup = (): Promise<RunResult> =>
      run({ ...inputs, operation: 'backup', 'snapshot-download': dir }, at.options)

    const taken = await backup()
    expect(reportOf(taken).snapshot, shownLog(taken)).toMatchObject({ unchecked: [] })

    const ctl = etcdctl(at.lab, 1)
    await at.lab.on(
      1,
      `set -e; ${ctl} user add root:of-root; ${ctl} user grant-role root root; ${ctl} role add monitor
      ${ctl} role grant-permission monitor read health; ${ctl} user add monitor --no-password
      ${ctl} user grant-role monitor monitor; ${ctl} auth enable`,
    )
    expect(uncheckedBy(await run({ ...inputs, operation: 'health' }, at.options))).toContain('data')
    expect(kindsOf(await backup())).toEqual(['authentication'])

    await addHealthLogin(at.lab, at.hosts)
    const gaps = uncheckedBy(await at.go(version, { operation: 'health', 'ssh-user': 'etcd-health' }))
    expect(gaps.filter((kind) => ['quorum', 'alarm'].includes(kind))).toEqual(
      version === OLD ? ['quorum', 'alarm'] : [],
    )
  })
}
