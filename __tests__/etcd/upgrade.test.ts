import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { V2Fact } from '../../src/cluster/observed.js'
import { compareVersions, minorOf, parseVersion } from '../../src/cluster/version.js'
import { BAD_RELEASES, MINOR_UPGRADES, BEST_PATCH } from '../../src/etcd/releases/upgrade-rules.js'
import {
  checkUpgrade,
  type MemberVersion,
  pathBetween,
  type UpgradeRequest,
} from '../../src/etcd/releases/upgrade.js'

const members = (...versions: readonly string[]): readonly MemberVersion[] =>
  versions.map((version, index) => ({ member: `m${index + 1}`, version }))
const v2 = (member: string, kind: V2Fact['kind'], reason = ''): V2Fact => ({ member, kind, reason })
const evaluate = (from: readonly string[], to: string, more: Partial<UpgradeRequest> = {}) =>
  checkUpgrade({ from: members(...from), to, flags: [], ...more })

describe('the upgrade check allows', () => {
  it.each<[from: string[], to: string, minor: boolean, notes: RegExp[]]>([
    [['3.6.14'], '3.6.14', false, []],
    [['3.5.16', '3.5.16', '3.5.16'], '3.5.30', false, []],
    [
      ['3.4.23'],
      '3.5.16',
      true,
      [/no longer accepts members on 3\.4/, /3\.4\.27 or a later/, /authentication/],
    ],
    [
      ['3.4.10'],
      '3.5.16',
      true,
      [/no longer accepts members/, /3\.4\.27/, /3\.4\.22 or later/, /authentication/],
    ],
    [['3.5.33'], '3.6.14', true, [/no longer accepts members on 3\.5/, /v2 API/]],
    [['3.5.26'], '3.6.5', true, [/no longer accepts members/, /3\.5\.32 or later on all/, /v2 API/]],
    [['3.6.11'], '3.7.0', true, [/no longer accepts members on 3\.6/]],
    [['3.6.11'], '3.7.10', true, [/no longer accepts members on 3\.6/]],
    // An interrupted upgrade continues.
    [['3.6.14', '3.5.33', '3.5.33'], '3.6.14', true, [/no longer accepts members/, /v2 API/]],
    [['3.5.30', '3.5.16'], '3.5.30', false, []],
    // An interrupted upgrade is rolled back while one member still runs the old version.
    [['3.6.14', '3.5.33'], '3.5.33', false, [/^m1 is downgraded from 3\.6\.14, .* still runs 3\.5/]],
    [['3.6.14'], '3.6.13', false, [/^m1 is downgraded from 3\.6\.14 to 3\.6\.13: fixes/]],
    [['3.5.16'], '3.5.5', false, [/is downgraded/, /3\.5\.5 has .* bugs/]],
    // A member with an unknown version does not hide the versions of the others.
    [['', '3.5.33'], '3.6.14', true, [/no longer accepts members/, /v2 API/]],
  ])('members on %j to move to %s', (from, to, minor, notes) => {
    const judgement = evaluate(from, to)
    expect(judgement).toMatchObject({ ok: true, isMinorUpgrade: minor })
    if (!judgement.ok) return
    expect(judgement.notes).toHaveLength(notes.length)
    notes.forEach((note, index) => expect(judgement.notes[index]).toMatch(note))
  })

  it('an upgrade with fewer notes once authentication and v2 data have been checked', () => {
    const one = [expect.stringContaining('no longer accepts members')]
    expect(evaluate(['3.4.45'], '3.5.33', { facts: { authentication: false } })).toMatchObject({
      notes: [...one, expect.stringContaining('to return to 3.4')],
    })
    expect(evaluate(['3.5.33'], '3.6.14', { facts: { v2: [v2('m1', 'none')] } })).toMatchObject({
      notes: one,
    })
  })
})

describe('the upgrade check', () => {
  it.each<[from: string[], to: string, reason: RegExp, path: string]>([
    [
      ['3.5.16'],
      '3.6.14',
      /^m1 runs 3\.5\.16, and 3\.6 accepts members only from 3\.5\.26 on/,
      '3.5.16 3.5.37 3.6.14',
    ],
    [['3.5.33', '3.5.25'], '3.6.14', /^m2 runs 3\.5\.25/, '3.5.25 3.5.37 3.6.14'],
    [['3.6.14', '3.5.25'], '3.6.14', /^m2 runs 3\.5\.25/, '3.5.25 3.5.37 3.6.14'],
    [['3.6.10'], '3.7.1', /^m1 runs 3\.6\.10, and 3\.7 accepts/, '3.6.10 3.6.18 3.7.1'],
    [
      ['3.4.23'],
      '3.6.14',
      /one minor version at a time, and 3\.4\.23 to 3\.6\.14 skips 3\.5/,
      '3.4.23 3.5.37 3.6.14',
    ],
    [['3.4.10'], '3.7.1', /skips 3\.5/, '3.4.10 3.5.37 3.6.18 3.7.1'],
    [['3.5.33'], '3.7.1', /skips 3\.6/, '3.5.33 3.6.18 3.7.1'],
    [['3.4.45'], '3.5.0', /3\.5\.0 can end up with different data/, '3.4.45 3.5.37'],
    [['3.4.45'], '3.5.2', /3\.5\.2 can end up with different data/, '3.4.45 3.5.37'],
    [['3.5.16'], '3.5.1', /3\.5\.1 can end up with different data/, '3.5.16 3.5.37'],
    [['3.5.33'], '3.6.4', /3\.6\.4 may not start/, '3.5.33 3.6.18'],
    [['3.6.14'], '3.5.33', /changes the format of the data, and allow-downgrade is not set/, ''],
    [['3.7.1'], '3.5.33', /is downgraded one minor version at a time, and 3\.7 to 3\.5 skips 3\.6/, ''],
    [['3.5.33'], '3.4.45', /cannot downgrade from 3\.5 to 3\.4/, ''],
    [['3.7.1'], '3.8.0', /no rule is known for an upgrade from 3\.7\.1 to 3\.8\.0/, ''],
    [['3.3.27'], '3.4.45', /no rule is known/, ''],
    [['', ''], '3.6.14', /no member reports/, ''],
  ])('refuses %j to %s', (from, to, reason, path) => {
    const judgement = evaluate(from, to)
    expect(judgement).toMatchObject({
      ok: false,
      reason: expect.stringMatching(reason),
      path: path === '' ? [] : path.split(' '),
    })
    // Each refusal includes a working upgrade path, if there is one.
    if (judgement.ok) return
    expect(judgement.next).toContain(path === '' ? '' : `go ${path.split(' ').join(' -> ')}`)
    expect(judgement.next).not.toBe('')
  })

  it('refuses 3.4 to 3.5 with authentication enabled, and explains the workaround', () => {
    const facts = { authentication: true }
    expect(evaluate(['3.4.45'], '3.5.33', { facts })).toEqual({
      ok: false,
      reason: expect.stringContaining('authentication is enabled'),
      path: [],
      next: expect.stringMatching(/authentication: false, .* authentication: true/),
    })
    expect(evaluate(['3.5.33'], '3.6.14', { facts })).toMatchObject({ ok: true })
  })

  it.each([
    ['detected custom v2 content in WAL records', /^write more than 10 keys/],
    ['detected custom content in v2store', /^delete the keys of the v2 API .* then run again/],
  ])('refuses 3.6 if a member has v2 data (%s), and explains how to remove it', (reason, next) => {
    const facts = { v2: [v2('m1', 'none'), v2('m2', 'found', reason)] }
    expect(evaluate(['3.5.33', '3.5.33'], '3.6.14', { facts })).toEqual({
      ok: false,
      advisedFlags: reason.includes('WAL') ? undefined : ['enable-v2'],
      reason: expect.stringMatching(
        new RegExp(`^m2 holds data of the v2 API, on which etcd 3.6 does not start \\(${reason}\\)$`),
      ),
      path: [],
      next: expect.stringMatching(next),
    })
    expect(evaluate(['3.6.14'], '3.7.1', { facts })).toMatchObject({ ok: true })
  })

  it('allows 3.6 if the v2 data check is inconclusive, with a note for each member', () => {
    const facts = { v2: [v2('m1', 'unread-log', 'x'), v2('m2', 'unknown', 'its disk is away')] }
    expect(evaluate(['3.5.30', '3.5.30', '3.5.30'], '3.6.14', { facts })).toMatchObject({
      ok: true,
      notes: [
        expect.stringContaining('no longer accepts members'),
        expect.stringContaining('3.5.32 or later on all members'),
        expect.stringMatching(/^m1: the store has no data .* ever .* ran 3\.4\. Only etcdutl of 3\.5\.32/),
        expect.stringMatching(/^m2, m3: could not check .* \(its disk is away; nothing was checked\)/),
      ],
    })
  })

  it.each<[storageVersion: string, downgradeTo: string, to: string, ok: boolean]>([
    ['3.5.0', '3.5.0', '3.5.33', true],
    ['3.6.0', '3.5.0', '3.5.33', false],
    // The members were just upgraded from 3.5, and their storage version is about to follow.
    ['3.5.0', '', '3.5.33', false],
    // With a downgrade enabled, the cluster can neither stay on 3.6 nor upgrade.
    ['3.5.0', '3.5.0', '3.6.14', false],
    ['3.5.0', '3.5.0', '3.7.1', false],
  ])('with storage version %s and downgrade target %j, allows version %s: %j', (storage, told, to, ok) => {
    const is = (storageVersion: string) => ({
      storageVersion,
      ...(told === '' ? {} : { downgradeTo: told }),
    })
    const [first, second] = members('3.6.14', '3.6.14')
    const judgement = checkUpgrade({
      from: [
        { ...first!, ...is('3.5.0') },
        { ...second!, ...is(storage) },
      ],
      to,
      flags: [],
    })
    expect(judgement).toMatchObject({ ok })
    if (judgement.ok) expect(judgement.isMinorUpgrade).toBe(false)
    else expect(judgement.next).toMatch(/etcdctl downgrade cancel|allow-downgrade/)
  })
})

describe('the upgrade rules', () => {
  const anyVersion = fc
    .tuple(fc.integer({ min: 4, max: 7 }), fc.integer({ min: 0, max: 40 }))
    .map(([minor, patch]) => `3.${minor}.${patch}`)
  const anyMembers = fc.array(anyVersion, { minLength: 1, maxLength: 5 })
  const newer = (a: string, b: string): boolean => compareVersions(parseVersion(a)!, parseVersion(b)!) > 0

  it('have a recommended patch for each target minor version, and cite their sources', () => {
    for (const hop of MINOR_UPGRADES) {
      expect(BEST_PATCH[hop.to]).toBeDefined()
      expect(newer(hop.minimumFrom, BEST_PATCH[hop.from]!)).toBe(false)
      expect(hop.source).not.toBe('')
    }
    for (const { first, last, source } of BAD_RELEASES) {
      expect(newer(first, last)).toBe(false)
      expect(source).not.toBe('')
    }
  })

  it('never skip a minor version or start below the minimum patch, and suggest only valid paths', async () => {
    await fc.assert(
      fc.property(anyMembers, anyVersion, (from, to) => {
        const judgement = evaluate(from, to)
        if (judgement.ok) {
          for (const version of from) {
            const crossed = parseVersion(to)!.minor - parseVersion(version)!.minor
            expect(crossed).toBeLessThanOrEqual(1)
            const hop = MINOR_UPGRADES.find((one) => one.from === minorOf(version))
            if (crossed === 1 && hop) expect(newer(hop.minimumFrom, version)).toBe(false)
          }
          if (from.some((version) => version !== to)) expect(['3.5.0', '3.5.1', '3.5.2']).not.toContain(to)
        }
        const path = judgement.ok ? [] : judgement.path
        path.slice(1).forEach((version, index) => {
          expect(evaluate([path[index]!], version)).toMatchObject({ ok: true })
        })
      }),
      { numRuns: 2000 },
    )
  })

  it('provide a path from every release to the newest', async () => {
    await fc.assert(
      fc.property(anyVersion, (from) => {
        fc.pre(newer('3.7.1', from))
        expect(pathBetween(from, '3.7.1').at(-1)).toBe('3.7.1')
      }),
    )
  })
})
