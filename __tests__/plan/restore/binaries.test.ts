import { expect, it } from 'vitest'
import { chooseBinariesForSnapshot } from '../../../src/plan/restore/binaries.js'
import { running } from '../change/fixtures.js'
import * as w from '../fixtures.js'

it.each<[runs: string, minor: string, taken: string, asked: string, opens: string]>([
  ['3.6.14', '3.6', '3.6.15', '', 'installed'],
  ['3.7.1', '3.6', '', '', 'installed'],
  ['3.6.14', '', '', '', 'installed'],
  ['3.5.33', '3.6', '3.6.15', '', 'installed'],
  ['3.6.14', '3.7', '3.7.1', '3.6.14', '3.7.1'],
  ['3.6.14', '3.7', '3.7.1', '3.7.2', '3.7.2'],
  ['3.6.14', '3.7', '', '', '3.7.5'],
])(
  'on etcd %s, a snapshot from %j (%j) with the version input %j is opened by the binaries: %s',
  (runs, minor, release, version, opens) => {
    const desired = { release: { ...w.desired.release, version } }
    const programs = chooseBinariesForSnapshot(desired, running(runs, runs, runs), w.names[0]!, {
      minor,
      release,
    })
    expect(programs === 'installed' ? programs : programs.version).toBe(opens)
  },
)
