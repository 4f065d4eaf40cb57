import { expect, it } from 'vitest'
import { parseServiceState } from '../../src/host/service.js'
import { staysStopped } from '../../src/run/health/stopped.js'

it.each([
  ['has failed', true, 'ActiveState=failed UnitFileState=enabled'],
  ['was stopped', true, 'ActiveState=inactive UnitFileState=enabled InactiveEnterTimestamp=today'],
  ['is disabled', true, 'ActiveState=inactive UnitFileState=disabled'],
  [
    'lacks its WAL',
    true,
    'ActiveState=inactive UnitFileState=enabled AssertResult=no AssertTimestampMonotonic=1',
  ],
  ['may be queued after a boot', false, 'ActiveState=inactive UnitFileState=enabled'],
  ['is restarting', false, 'ActiveState=activating SubState=auto-restart InactiveEnterTimestamp=today'],
])('a systemd service that %s is expected to stay stopped: %s', (_, stays, properties) =>
  expect(staysStopped(parseServiceState(properties.split(' ')))).toBe(stays),
)
