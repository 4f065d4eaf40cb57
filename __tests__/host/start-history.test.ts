import { describe, expect, it } from 'vitest'
import { describeCrashes } from '../../src/cluster/roll/history.js'
import { parseMemberHistory } from '../../src/host/start-history.js'

const SUBJECT = { member: 'etcd-1', version: '3.6.15' }
const NOW = 1_800_000_000

const systemd = (id: string, invocation: string, more = '') =>
  `MESSAGE_ID=${id}\nINVOCATION_ID=${invocation}\n${more}`
const starting = (id: string) => systemd('7d4958e842da4a758f6c1cdc7b36dcc5', id)
const started = (id: string) => [
  starting(id),
  systemd('39f53479d3a045ac8e11786248231fbf', id, 'JOB_RESULT=done\n'),
]
const stopping = (id: string) => systemd('de5b426a63be47a7b6ac3eaac82e2f69', id)
const failed = (id: string, result: string) =>
  systemd('d9b373ed55a64feb8242e02dbe79a49c', id, `UNIT_RESULT=${result}\n`)
const restartScheduled = (id: string) => systemd('5eb03494b6584870a536b337290809b3', id)
const crashed = (id: string, result = 'signal') => [failed(id, result), restartScheduled(id)]
const audit = (text: string) => `MESSAGE=${text} run=https://example.com/1 actor=octocat\n`
const UPGRADED = [...started('a'), audit('etcd-1: rolled, serves 3.6.15')]

/** The entries are one hour apart, and the last one is an hour old. */
const output = (restarts: number | undefined, entries: readonly string[]): string =>
  [
    `NOW=${NOW}\n`,
    restarts === undefined ? '' : `NRestarts=${restarts}\n`,
    ...entries.map(
      (entry, index) => `__REALTIME_TIMESTAMP=${NOW - 3600 * (entries.length - index)}000000\n${entry}`,
    ),
    'END=\n',
  ].join('')

const historyOf = (restarts: number | undefined, entries: readonly string[]) =>
  parseMemberHistory(output(restarts, entries), SUBJECT)!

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
      'no crash in a journal without the upgrade',
      0,
      started('b'),
      'no crash since the service was last started',
    ],
    [
      'a crash on an earlier version, before a manual upgrade',
      0,
      [audit('etcd-1: rolled, serves 3.6.1'), ...crashed('0'), ...started('a')],
      'no crash since the service was last started',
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

it("parsing a member's crash history rejects incomplete output", () => {
  const whole = output(0, UPGRADED)
  for (const text of ['', whole.replace('END=\n', ''), whole.replace(/^NOW.*\n/, '')])
    expect(parseMemberHistory(text, SUBJECT)).toBeUndefined()
})
