import { describe, expect, it } from 'vitest'
import { alarmAdvice, alarmMeaning, parseAlarms } from '../../src/cluster/status/alarms.js'

describe('parsing alarms from the errors in a member status', () => {
  it.each([
    [
      'reads the format of etcd 3.4 to 3.6',
      ['memberID:11417610130673999598 alarm:NOSPACE '],
      [['9e737febb6b99eee', 'NOSPACE']],
    ],
    [
      'reads the format of etcd 3.7, which has extra spaces',
      ['memberID: 3153101805118352275  alarm: CORRUPT'],
      [['2bc21162cab8eb93', 'CORRUPT']],
    ],
    ['ignores other errors', ['etcdserver: no leader', 'memberID:1 alarm:NOSPACE'], [['1', 'NOSPACE']]],
    ['keeps an unknown alarm type', ['memberID:255 alarm:7 '], [['ff', 'alarm 7']]],
    [
      'deduplicates and sorts alarms',
      ['memberID:2 alarm:NOSPACE', 'memberID:1 alarm:NOSPACE', 'memberID:2  alarm: NOSPACE'],
      [
        ['1', 'NOSPACE'],
        ['2', 'NOSPACE'],
      ],
    ],
    [
      'reads an alarm without a member, as the corruption checks of 3.4.23 and 3.5.7 raise it',
      ['alarm:CORRUPT '],
      [['', 'CORRUPT']],
    ],
    ['treats member ID 0 as no member', ['memberID:0 alarm:CORRUPT'], [['', 'CORRUPT']]],
    ['accepts the fields in either order', ['alarm: CORRUPT memberID: 255'], [['ff', 'CORRUPT']]],
    ['ignores a cleared alarm', ['memberID:1 alarm:NONE'], []],
    ['returns nothing if there is no alarm', ['etcdserver: no leader', 'alarm', ''], []],
  ])('%s', (_, errors, expected) => {
    expect(parseAlarms(errors).map(({ memberId, alarm }) => [memberId, alarm])).toEqual(expected)
  })

  it('each alarm has safe advice, with its steps in the right order', () => {
    expect(alarmAdvice('NOSPACE')).toMatch(/delete .*compact .*defrag .*disarm/)
    expect(alarmAdvice('CORRUPT')).toMatch(
      /^do not restart, remove or replace any member: take a snapshot of each/,
    )
    expect([alarmMeaning({ memberId: 'a', alarm: 'alarm 7' }), alarmAdvice('alarm 7')]).toEqual([
      '',
      expect.stringContaining('journal'),
    ])
  })
})
