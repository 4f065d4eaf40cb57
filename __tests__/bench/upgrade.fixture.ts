import type { Upgrade } from '../../bench/result.js'

export const CLIENT = {
  gapMs: 100,
  written: 10,
  failed: 0,
  hung: 0,
  leaderChanges: 0,
  atLeaderChange: { failed: 0, hung: 0 },
  errors: [],
  watchDelayMs: 50,
  missedEvents: 0,
  lostLeases: 0,
}

export const upgrade = (by: Upgrade['by'], unavailableMs: number, all = {}): Upgrade => ({
  by,
  databaseMb: 0,
  tookMs: 20_000,
  unavailableMs: [500, unavailableMs, 600],
  all: { ...CLIENT, ...all },
  one: [CLIENT, { ...CLIENT, gapMs: 2000, failed: 7 }],
  lostWrites: 0,
})
