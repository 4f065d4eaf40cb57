import type { Diagnosis, Examination, ClusterNaming } from '../../src/cluster/status/diagnosis.js'
import { parseVitalMetrics } from '../../src/etcd/api/vital-signs.js'
import { findCauses } from '../../src/health/causes.js'
import {
  CLUSTER,
  endpoint,
  expected,
  failed,
  good,
  IDS,
  member,
  ok,
  withStatus,
} from '../cluster/answers.fixture.js'
import { vitalMetrics } from '../etcd/vital-signs.fixture.js'
import { verdictOn } from './readings.fixture.js'

/** Diagnoses an examination, including the findings of the health rules for the same measurements. */
export const diagnosisOn = (examination: Examination, naming: ClusterNaming = {}): Diagnosis => {
  const members = examination.members.slice(0, IDS.length)
  const answers = {
    ...good,
    endpoints: members.map(({ name, dbSize, dbSizeInUse, quota }, index) => ({
      ...endpoint(index),
      name,
      status: withStatus(index, { dbSize, dbSizeInUse, dbSizeQuota: quota }).endpoints[index]!.status,
    })),
    members: ok({
      clusterId: CLUSTER,
      memberId: '',
      members: members.map(({ name }, index) => ({ ...member(index), name })),
    }),
    alarms: ok(examination.alarms.map((alarm) => ({ memberId: '', alarm }))),
  }
  const signals = members.map((one) => {
    const quiet = parseVitalMetrics([vitalMetrics()], { now: 0, ...one })!
    const signal = {
      ...quiet,
      ...one,
      id: `${one.name}1`,
      knowsTimeouts: true,
      windowMs: examination.windowMs,
    }
    return { metrics: one.role === 'down' ? failed('it is down') : ok(signal) }
  })
  const context = { ...naming, isDiagnosis: true, expected: { ...expected, members: undefined } }
  return findCauses(examination, verdictOn({ ...context, members: signals }, answers).findings, naming)
}
