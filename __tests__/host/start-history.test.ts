import { describe, expect, it } from 'vitest'
import { describeCrashes } from '../../src/cluster/roll/history.js'
import { parseMemberHistory } from '../../src/host/start-history.js'
import {
  audit,
  crashed,
  failed,
  journalOutput,
  restartScheduled,
  started,
  starting,
  stopping,
} from './journal.fixture.js'

const SUBJECT = { member: 'etcd-1', version: '3.6.15', service: 'etcd' }
const UPGRADED = [...started('a'), audit('etcd-1: rolled, serves 3.6.15')]

const historyOf = (restarts: number | undefined, entries: readonly string[]) =>
  parseMemberHistory(journalOutput(restarts, entries), SUBJECT)!.release

describe('the crash history of an upgraded member', () => {
  it.each([
    ['no crash', 0, UPGRADED, 'no crash'],
    [
      'one crash',
      1,
      [...UPGRADED, ...crashed('a', 'oom-kill'), ...started('b')],
      '1 crash, 4 h ago (oom-kill)',
    ],
    [
      'two crashes',
      2,
      [...UPGRADED, ...crashed('a'), ...started('b'), ...crashed('b')],
      '2 crashes, the last one 2 h ago (signal)',
    ],
    [
      'a crash before a reboot',
      0,
      [...UPGRADED, ...crashed('a'), ...started('b'), stopping('b'), ...started('c')],
      '1 crash, 7 h ago (signal)',
    ],
    [
      'a crash without an automatic restart',
      0,
      [...UPGRADED, failed('a', 'core-dump')],
      '1 crash, 1 h ago (core-dump)',
    ],
    ['an exit with status 0', 1, [...UPGRADED, restartScheduled('a')], '1 crash, 1 h ago'],
    ['crashes that the journal has lost', 3, [], '3 crashes'],
    ['a crash whose start the journal has lost', 1, crashed('a'), '1 crash, 2 h ago (signal)'],
    ['a crash on the old version', 0, [...started('0'), ...crashed('0'), ...UPGRADED], 'no crash'],
    ['a reboot', 0, [...UPGRADED, stopping('a'), ...started('b')], 'no crash'],
    [
      'a stop that timed out',
      0,
      [...UPGRADED, stopping('a'), failed('a', 'timeout'), ...started('b')],
      'no crash',
    ],
    [
      'a start at boot before the network is up',
      1,
      [...UPGRADED, stopping('a'), starting('b'), ...crashed('b', 'exit-code'), ...started('c')],
      'no crash',
    ],
    [
      'a crash before the restart operation',
      0,
      [...UPGRADED, ...crashed('a'), ...started('b'), audit('etcd-1: restarted, and healthy again')],
      'no crash',
    ],
    [
      'a crash before the reboot operation',
      0,
      [...UPGRADED, ...crashed('a'), audit('etcd-1: rebooted, and healthy again')],
      '1 crash, 3 h ago (signal)',
    ],
    [
      'a crash before the restart of another member on the host',
      0,
      [...UPGRADED, ...crashed('a'), audit('etcd-10: restarted, and healthy again')],
      '1 crash, 3 h ago (signal)',
    ],
    [
      'a crash before a repair',
      0,
      [...UPGRADED, ...crashed('a'), audit('etcd-1: rolled, serves 3.6.15')],
      '1 crash, 3 h ago (signal)',
    ],
    [
      'a crash before a repair, in a journal without the upgrade',
      0,
      [...crashed('a'), audit('etcd-1: rolled, serves 3.6.15 changes=none service=etcd')],
      '1 crash, 3 h ago (signal)',
    ],
    [
      'a crash before an entry whose service is unknown, once the entries name this one',
      0,
      [
        audit('etcd-1: rolled, serves 3.6.15 changes=version service=etcd'),
        ...crashed('a'),
        audit('etcd-1: restarted, and healthy again'),
      ],
      '1 crash, 3 h ago (signal)',
    ],
    [
      'a crash in a cluster that was destroyed',
      0,
      [
        ...UPGRADED,
        ...crashed('a'),
        audit('etcd-1: started as a member of a new cluster, etcd 3.5.33'),
        ...UPGRADED,
      ],
      'no crash',
    ],
    [
      'no crash in a journal without the upgrade',
      0,
      started('b'),
      'crashes unknown, because its journal lacks part of the rollout',
    ],
    [
      'a crash on either side of a manual upgrade',
      0,
      [audit('etcd-1: rolled, serves 3.6.1'), ...crashed('0'), ...started('a')],
      '1 crash, 4 h ago (signal)',
    ],
    [
      'a systemd without a restart counter',
      undefined,
      UPGRADED,
      'crashes not checked, because systemd before 235 does not record them',
    ],
  ])('is correct for %s', (_, restarts, entries, expected) => {
    expect(describeCrashes(historyOf(restarts, entries))).toBe(expected)
  })
})

it("the time of a member's upgrade is its first restart with that version, after any rollback", () => {
  const rolled = (version: string) => audit(`etcd-1: rolled, serves ${version}`)
  const entries = [rolled('3.6.15'), rolled('3.5.33'), rolled('3.6.15'), rolled('3.6.15')]
  expect(historyOf(0, entries).upgradedAgoMs).toBe(2 * 3_600_000)
})

describe.for([
  'rolled, serves 3.6.15 changes=settings',
  'restarted, and healthy again',
  'rebooted, and healthy again',
  'data moved: /var/lib/etcd/member to /srv/etcd/member',
  'started where its data had been moved',
  'joined the cluster as member 8e9e05c52164694d',
  'restored etcd.db as cluster 5eaa2f7e9f274f6d',
])('after a run has recorded "%s", the crash gate', (entry) => {
  const hasCrashed = (entries: readonly string[]) =>
    parseMemberHistory(journalOutput(0, entries), SUBJECT)!.hasCrashedSinceRestart
  const restart = [...started('b'), audit(`etcd-1: ${entry} service=etcd`)]

  it('ignores an earlier crash', () =>
    expect(hasCrashed([...UPGRADED, ...crashed('a'), ...restart])).toBe(false))

  it('counts a later crash', () => expect(hasCrashed([...restart, ...crashed('b')])).toBe(true))
})

it("parsing a member's crash history rejects incomplete output", () => {
  const whole = journalOutput(0, UPGRADED)
  for (const text of ['', whole.replace('END=\n', ''), whole.replace(/^NOW.*\n/, '')])
    expect(parseMemberHistory(text, SUBJECT)).toBeUndefined()
})
