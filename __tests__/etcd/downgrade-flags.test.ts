import { describe, expect, it } from 'vitest'
import { flagAsArgument } from '../../src/etcd/drop-in/text.js'
import { KNOWN_FLAGS, whyFlagUnknown } from '../../src/etcd/flags/check-flag.js'
import { isTooNew, translateForDowngrade } from '../../src/etcd/releases/downgrade-flags.js'

const flagOf = (text: string) => ({ name: text.split('=')[0]!, value: text.slice(text.indexOf('=') + 1) })

describe('translating flags for a downgrade', () => {
  it.each<[version: string, flag: string, older: string | undefined]>([
    ['3.5.33', 'corrupt-check-time=5m', '--experimental-corrupt-check-time=5m'],
    ['3.5.37', 'memory-mlock=true', '--experimental-memory-mlock=true'],
    [
      '3.5.33',
      'feature-gates=InitialCorruptCheck=true, TxnModeWriteWithSharedBuffer=false',
      '--experimental-initial-corrupt-check=true --experimental-txn-mode-write-with-shared-buffer=false',
    ],
    ['3.5.33', 'feature-gates=SetMemberLocalAddr=false', ''],
    ['3.5.33', 'feature-gates=', ''],
    ['3.5.33', 'log-format=json', ''],
    ['3.5.33', 'max-learners=1', ''],
    ['3.5.33', 'warning-unary-request-duration=0.3s', ''],
    ['3.5.33', 'discovery-dial-timeout=9s', ''],
    [
      '3.6.15',
      'feature-gates=LeaseCheckpoint=true,PriorityRequest=false',
      '--feature-gates=LeaseCheckpoint=true',
    ],
    ['3.6.15', 'feature-gates=FastLeaseKeepAlive=false', ''],
    ['3.6.15', 'feature-gates=PriorityRequest=true', undefined],
    ['3.5.33', 'feature-gates=CompactHashCheck=true,SetMemberLocalAddr=true', undefined],
    ['3.5.33', 'feature-gates=AllBeta=false', undefined],
    ['3.5.33', 'log-format=console', undefined],
    ['3.5.33', 'max-learners=2', undefined],
    ['3.5.33', 'warning-unary-request-duration=1s', undefined],
  ])('to %s, --%s becomes %j', (version, text, older) => {
    expect(isTooNew(version, flagOf(text))).toBe(true)
    expect(translateForDowngrade(version, flagOf(text))?.map(flagAsArgument).join(' ')).toBe(older)
  })

  it.each([
    ['3.6.15', 'feature-gates=InitialCorruptCheck=true'],
    ['3.5.33', 'snapshot-count=5'],
    ['3.5.33', 'no-such-flag=5'],
    ['', 'log-format=console'],
  ])('to %j, --%s is unchanged', (version, text) => expect(isTooNew(version, flagOf(text))).toBe(false))

  it('never produces a flag that the older release lacks', () => {
    const older = KNOWN_FLAGS.map((name) => ({ name, value: '7' }))
      .filter((flag) => isTooNew('3.5.33', flag))
      .flatMap((flag) => translateForDowngrade('3.5.33', flag) ?? [])
    expect(older.length).toBeGreaterThan(14)
    expect(older.filter((flag) => whyFlagUnknown('3.5.33', flag))).toEqual([])
  })
})
