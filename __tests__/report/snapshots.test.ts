import { describe, expect, it } from 'vitest'
import { storedSnapshot } from '../../src/plan/restore/choose-snapshot.js'
import { headline } from '../../src/report/lines.js'
import type { Outcome } from '../../src/report/outcome.js'
import { renderOutputs } from '../../src/report/outputs.js'
import { snapshotLines } from '../../src/report/snapshots.js'
import { renderSummary } from '../../src/report/summary.js'
import { outcome } from './samples.js'

const name = 'etcd-c1-20260101T000000Z-rev42.db'
const stored = storedSnapshot('a', '/b', {
  name,
  size: 2_097_184,
  recordedSize: 2_097_184,
  release: '3.6.15',
  sha256: 'ab',
  proven: true,
})
const restored = { snapshot: { ...stored, hasHash: true, minor: '3.6' }, revision: '42', lostRevisions: '7' }
const after = (more: Partial<Outcome>): Outcome =>
  outcome({ startedAt: '2026-01-01T03:02:00Z', operation: 'restore', changed: true, ...more })

describe('the results of snapshots, restore and destroy', () => {
  it.each<[string, Partial<Outcome>]>([
    [
      'only 2 of 3 hosts read, 1 snapshot found, the newest is 3 h 2 min old',
      { operation: 'snapshots', snapshots: { found: [stored], hosts: 3, hostsRead: 2 } },
    ],
    [`restored revision 42 from ${name}; 3 of 3 endpoints healthy`, { restored }],
    [`restored 2 keys from ${name}; 3 of 3 endpoints healthy`, { restored: { ...restored, keysWritten: 2 } }],
    ['3 of 3 endpoints healthy, nothing was changed', { restored, changed: false }],
    [
      'destroyed cluster c1 and kept its data',
      { operation: 'destroy', destroy: { confirm: 'c1', gone: [], removeData: false } },
    ],
    [
      'destroyed cluster c1 and deleted its data',
      { operation: 'destroy', destroy: { confirm: 'c1', gone: [], removeData: true } },
    ],
  ])('have the headline "%s"', (line, more) => expect(headline(after(more))).toBe(line))

  it('mark damaged snapshots and unknown metadata in a listing', () => {
    expect(snapshotLines([stored, { ...stored, release: '', complete: false }])).toMatchInlineSnapshot(`
      [
        "Name                               Host  Revision  Time",
        "  Size             Version  Test restore",
        "etcd-c1-20260101T000000Z-rev42.db  a     42        2026-01-01T00:00:00Z",
        "  2 MiB            3.6.15   passed",
        "etcd-c1-20260101T000000Z-rev42.db  a     42        2026-01-01T00:00:00Z",
        "  2 MiB (damaged)  unknown  unknown",
      ]
    `)
  })

  it('list each snapshot on one line if the width has no limit', () => {
    expect(snapshotLines([stored, stored], Infinity)).toHaveLength(3)
  })

  it('show a restore in the outputs and on the summary page', () => {
    const differences = [{ prefix: '/registry/secrets', onlyInCluster: 3, changed: 12, onlyInSnapshot: 1 }]
    const timings = [{ label: 'all', from: 0, ms: 8200, ok: true }]
    const done = after({ restored: { ...restored, differences }, timings })
    expect(renderOutputs(done)).toMatchObject({
      'restored-revision': '42',
      'data-age-s': '10920',
      'lost-revisions': '7',
      'restore-time-s': '9',
    })
    expect(renderOutputs({ ...done, failure: { what: 'no' } })['restore-time-s']).toBe('')
    expect(renderSummary(done)).toContain('| /registry/secrets | 3 | 12 | 1 |')
  })
})
