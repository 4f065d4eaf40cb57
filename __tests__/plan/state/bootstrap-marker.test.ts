import { describe, expect, it } from 'vitest'
import {
  unfinishedBootstrapToken,
  versionInMarker,
  bootstrapMarker,
  describeMarker,
  sameMarker,
} from '../../../src/plan/state/bootstrap-marker.js'
import * as w from '../fixtures.js'

const withToken = (clusterToken: string) => ({ ...w.desired, etcd: { ...w.desired.etcd, clusterToken } })
const withVersion = (version: string) => ({ ...w.desired, release: { ...w.desired.release, version } })
const CLUSTER =
  'initial-cluster=etcd-10.0.0.1=https://10.0.0.1:2380,etcd-10.0.0.2=https://10.0.0.2:2380,etcd-10.0.0.3=https://10.0.0.3:2380'

describe('the marker file of an unfinished bootstrap', () => {
  it('has one line each for the token, the members and the version', () => {
    expect(w.marker).toBe(`initial-cluster-token=etcd-cluster-0\n${CLUSTER}\nversion=3.6.14\n`)
    expect(describeMarker(w.marker)).toBe(`initial-cluster-token=etcd-cluster-0 ${CLUSTER} version=3.6.14`)
  })

  it.each<[string, string, boolean]>([
    ['matches the same text', w.marker, true],
    ['matches despite trailing whitespace', `${w.marker}\n `, true],
    ['matches despite another version', bootstrapMarker(withVersion('3.5.33')), true],
    [
      'matches a marker without a version, from an older release of the action',
      bootstrapMarker(withVersion('')),
      true,
    ],
    ['does not match a marker with another token', bootstrapMarker(withToken('other')), false],
    ['does not match a marker with other members', w.otherMarker, false],
    ['does not match an empty text', '', false],
  ])('%s', (_, text, same) => expect(sameMarker(text, w.marker)).toBe(same))

  it.each<[string, string | undefined]>([
    [w.marker, '3.6.14'],
    ['version=v3.5.33', '3.5.33'],
    ['version=latest', undefined],
    ['version=', undefined],
    [`initial-cluster-token=version=3.5.33\n${CLUSTER}`, undefined],
    ['', undefined],
  ])('with the text %j has the version %s', (text, version) => expect(versionInMarker(text)).toBe(version))
})

describe('the cluster token of an unfinished bootstrap', () => {
  type Host = readonly [token: string | undefined, hasMemberData: boolean]
  const of = (...hosts: readonly Host[]) =>
    unfinishedBootstrapToken(
      w.desired,
      hosts.map(([token, hasMemberData]) => ({
        bootstrapMarker: token === undefined ? undefined : bootstrapMarker(withToken(token)),
        hasMemberData,
      })),
    )

  it.each<[string, readonly Host[], string | undefined]>([
    ['is unknown without a marker', [[undefined, false]], undefined],
    [
      'comes from the only marker if the other hosts have none',
      [
        ['t1', false],
        [undefined, false],
      ],
      't1',
    ],
    [
      'comes from markers that agree',
      [
        ['t1', false],
        ['t1', true],
      ],
      't1',
    ],
    [
      'is unknown if the markers differ and no member has started',
      [
        ['t1', false],
        ['t2', false],
      ],
      undefined,
    ],
    [
      'comes from the host with data if the markers differ',
      [
        ['t1', false],
        ['t2', true],
      ],
      't2',
    ],
    ['is ignored if it is empty', [['', false]], undefined],
    ['is ignored if it would inject text into a unit', [['a --b %n', true]], undefined],
  ])('%s', (_, hosts, token) => expect(of(...hosts)).toBe(token))

  it('is ignored if the marker file lists other members', () => {
    const host = { bootstrapMarker: w.otherMarker, hasMemberData: true }
    expect(unfinishedBootstrapToken(w.desired, [host])).toBeUndefined()
  })
})
