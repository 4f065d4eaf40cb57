import { expect } from 'vitest'
import { kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'
import { onEachRelease } from './fault-suite.js'
import { MODES } from './modes.js'
import { connectClients } from './unit-faults.js'

const STRICT = { 'fail-on': 'warning' }
const HEALTH_MODES = MODES.filter((mode) => mode !== 'diagnose')

onEachRelease((test) => {
  test('health reports no problem for an idle cluster in any mode, also right after a rolling restart', async ({
    check,
    operate,
  }) => {
    const findings = async () =>
      (await Promise.all(MODES.map((mode) => check(mode)))).map(({ mode, result, findings }) => [
        mode,
        result.exitCode,
        findings,
      ])
    const none = MODES.map((mode) => [mode, 0, []])
    expect(await findings()).toEqual(none)
    await operate('restart')
    expect(await findings()).toEqual(none)
  })

  test('health with fail-on: warning passes without an annotation, and only notes an old etcd release', async ({
    check,
    version,
  }) => {
    for (const { result } of await Promise.all(HEALTH_MODES.map((mode) => check(mode, STRICT)))) {
      passed(result)
      expect(result.warnings).toEqual([])
      expect(result.log.includes(`etcd ${version} lacks fixes`)).toBe(version === VERSION)
    }
  })

  test('health with fail-on: warning fails on a warning about file descriptors', async (target) => {
    const { fix } = await connectClients(target, 820)
    const checks = await Promise.all(HEALTH_MODES.map((mode) => target.check(mode, STRICT))).finally(fix)
    for (const { mode, result, findings } of checks) {
      expect(findings, mode).toMatchObject([{ kind: 'file-descriptors', severity: 'warning' }])
      expect([result.exitCode, kindsOf(result)], mode).toEqual([1, ['file-descriptors']])
    }
  })
})
