import { expect, it } from 'vitest'
import type { MemberEvidence } from '../../src/cluster/roll/history.js'
import { layOut } from '../../src/report/markdown.js'
import { evidenceLines, evidenceSection } from '../../src/report/upgrade-evidence.js'

const upgraded = (member: string, history: object): MemberEvidence => ({
  member,
  version: '3.6.15',
  history: { member, version: '3.6.15', ...history },
  findings: [],
  latencyMs: 0.42,
  memoryBytes: 650 * 2 ** 20,
})

const EVIDENCE: readonly MemberEvidence[] = [
  upgraded('etcd-1', { upgradedAgoMs: 93_600_000, crashes: 0 }),
  {
    ...upgraded('etcd-2', { unread: 'a | b' }),
    findings: ['it is down'],
    latencyMs: undefined,
    memoryBytes: undefined,
  },
  {
    member: 'etcd-3',
    version: '3.5.33',
    history: undefined,
    findings: [],
    latencyMs: 0.4,
    memoryBytes: 140 * 2 ** 20,
  },
]

it('the upgrade evidence in the log has a line for each member, and marks what is unknown', () => {
  expect(evidenceLines(EVIDENCE)).toMatchInlineSnapshot(`
    [
      "The upgrade so far:",
      "  etcd-1: 3.6.15, upgraded 1 d 2 h ago, no crash; read latency 0.4 ms, memory 650 MiB; no findings",
      "  etcd-2: 3.6.15, upgraded at an unknown time, crashes not checked: a | b; read latency not measured, memory not measured; it is down",
      "  etcd-3: 3.5.33, not upgraded; read latency 0.4 ms, memory 140 MiB; no findings",
    ]
  `)
})

it('the evidence names staged settings, and the version that a replaced member crashed on', () => {
  const crashed = upgraded('etcd-1', { upgradedAgoMs: 60_000, crashes: 1 })
  expect([
    ...evidenceLines([crashed, EVIDENCE[2]!].map((one) => ({ ...one, ofSettings: true }))),
    ...evidenceLines([{ ...crashed, version: '3.5.33' }]),
  ]).toMatchInlineSnapshot(`
    [
      "The rollout so far:",
      "  etcd-1: 3.6.15, reconfigured 1 min ago, 1 crash; read latency 0.4 ms, memory 650 MiB; no findings",
      "  etcd-3: 3.5.33, not reconfigured; read latency 0.4 ms, memory 140 MiB; no findings",
      "The upgrade so far:",
      "  etcd-1: 3.5.33, upgraded to 3.6.15 1 min ago and replaced since, 1 crash; read latency 0.4 ms, memory 650 MiB; no findings",
    ]
  `)
})

it('the upgrade evidence in the summary is a table, with text from hosts escaped', () => {
  expect(layOut(evidenceSection({ upgradeEvidence: EVIDENCE }), 10_000)).toMatchInlineSnapshot(`
    "### The upgrade so far

    | Member | Version | Upgraded | Since then | Health | Read latency | Memory |
    | --- | --- | --- | --- | --- | --- | --- |
    | etcd-1 | 3.6.15 | 1 d 2 h ago | no crash | no findings | 0.4 ms | 650 MiB |
    | etcd-2 | 3.6.15 | at an unknown time | crashes not checked: a &#124; b | it is down | not measured | not measured |
    | etcd-3 | 3.5.33 | not yet |  | no findings | 0.4 ms | 140 MiB |
    "
  `)
})
