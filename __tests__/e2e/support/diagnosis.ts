/** Support for tests of `diagnose`. */
import { expect } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import type { Diagnosis } from '../../../src/cluster/status/diagnosis.js'
import { schemaFaults } from '../../report/schema.js'
import { type Ask, base64 } from './member-gateway.js'
import { shownLog } from './shape.js'

/** Returns the output `diagnosis` of a run, which must have passed and changed nothing. */
export const diagnosisOf = (result: RunResult): Diagnosis => {
  if (process.env['E2E_SAY']) console.log(shownLog(result))
  expect([result.exitCode, result.outputs['changed']], shownLog(result)).toEqual([0, 'false'])
  const diagnosis = JSON.parse(result.outputs['diagnosis']!) as Diagnosis
  expect(result.report).toMatchObject({ diagnosis })
  expect(schemaFaults(result.report)).toEqual([])
  return diagnosis
}

export const causesIn = ({ findings }: Diagnosis): readonly string[] => findings.map(({ kind }) => kind)

/** Returns the causes, except those that a machine busy with other tests can produce. */
export const lastingCausesIn = (diagnosis: Diagnosis): readonly string[] =>
  causesIn(diagnosis).filter(
    (kind) => !['slow-disk', 'slow-requests', 'leader-changes', 'recent-outage'].includes(kind),
  )

/** Counts the live keys under a prefix, and the bytes of their names and values, through etcd's own API. */
export const countThroughApi = async (ask: Ask, prefix: string) => {
  const range = { key: base64(prefix), range_end: base64(`${prefix.slice(0, -1)}0`) }
  const rows = ((await ask('/v3/kv/range', range))['kvs'] ?? []) as { key: string; value?: string }[]
  const sizes = rows.flatMap(({ key, value = '' }) =>
    [key, value].map((text) => Buffer.byteLength(text, 'base64')),
  )
  return { keys: rows.length, liveBytes: sizes.reduce((sum, size) => sum + size, 0) }
}
