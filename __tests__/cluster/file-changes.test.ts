import { describe, expect, it } from 'vitest'
import {
  changedByChecksum,
  changedByTimestamps,
  type FileTimes,
} from '../../src/cluster/facts/file-changes.js'

const OLD: FileTimes = { created: 900, modified: 900, changed: 900 }
const RELABELLED: FileTimes = { ...OLD, changed: 2000 }
const WRITTEN: FileTimes = { ...RELABELLED, modified: 2000 }

describe("by its timestamps, a member's file without a recorded checksum", () => {
  it.each<[string, FileTimes, FileTimes, boolean, boolean]>([
    ['is unchanged if it is older than the process', OLD, WRITTEN, false, false],
    ['is unchanged after a relabel of its directory', RELABELLED, RELABELLED, false, false],
    ['is unchanged after a chmod, if etcd was never restarted', RELABELLED, OLD, true, false],
    ['may have been copied back after a restart', RELABELLED, OLD, false, true],
    ['has changed if it was written', WRITTEN, RELABELLED, true, true],
    ['has changed if an older file was moved in', RELABELLED, WRITTEN, true, true],
    ['has changed if an older file was copied over it', { ...RELABELLED, modified: 500 }, OLD, true, true],
    ['is judged by its ctime without a creation time', { ...RELABELLED, created: NaN }, OLD, true, true],
  ])('%s', (_, file, directory, isFirst, expected) =>
    expect(changedByTimestamps(file, directory, { loadedBy: 1000, isFirstSinceBoot: isFirst })).toBe(
      expected,
    ),
  )
})

describe('the recorded checksums of the files that a member has loaded', () => {
  const record = new Map(Object.entries({ '/same': false, '/changed': true }))

  it.each([
    [['/same', ''], false],
    [['/other', '/changed'], true],
    [['/same', '/other'], undefined],
  ])('tell whether %j changed: %s', (paths, expected) =>
    expect(changedByChecksum(record, paths)).toBe(expected),
  )
})
