import { expect, it } from 'vitest'
import { extraTimeToStart } from '../../../src/plan/state/database.js'
import * as w from '../fixtures.js'

const stopped = w.observedState(w.members.map(w.but(w.runningHost, { databaseBytes: 400 * 1024 ** 2 })))

it('the members of a stopped cluster get time to load their database files', () =>
  expect(extraTimeToStart({ ...w.desired.health, isTimeoutOmitted: true }, stopped)).toBe(160_000))

it('an explicit health-timeout gets no extra time', () =>
  expect(extraTimeToStart(w.desired.health, stopped)).toBe(0))
