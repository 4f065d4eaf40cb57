import type { RaftMembers } from '../../src/cluster/status/raft-members.js'

/**
 * Builds `member/snap/TERM-INDEX.snap` with these members, as etcd writes it (raftpb, snappb). `packed` uses
 * packed protobuf fields, as a newer writer might.
 */
export const snapshotFile = (
  { raft, listed }: { readonly raft: RaftMembers; readonly listed: RaftMembers },
  { packed = false } = {},
): Buffer => {
  const ids = (number: number, of: readonly string[]): readonly Buffer[] => {
    const numbers = of.map((id) => varint(BigInt(`0x${id}`)))
    return packed
      ? [field(number, Buffer.concat(numbers))]
      : numbers.map((id) => Buffer.concat([varint(BigInt(number << 3)), id]))
  }
  const state = Buffer.concat([...ids(1, raft.voters), ...ids(2, raft.learners), Buffer.from([0x28, 0])])
  const metadata = Buffer.concat([field(1, state), Buffer.from([0x10, 42, 0x18, 2])])
  const node = (path: string, children: object | null, value = '') => ({
    Path: path,
    CreatedIndex: 0,
    ModifiedIndex: 7,
    ExpireTime: '0001-01-01T00:00:00Z',
    Value: value,
    Children: children,
  })
  const member = (isLearner: boolean) => (id: string) => {
    const path = `/0/members/${id}`
    const raftAttributes = JSON.stringify({
      peerURLs: [`https://${id}:2380`],
      ...(isLearner ? { isLearner } : {}),
    })
    const attributes = JSON.stringify({ name: id, clientURLs: [`https://${id}:2379`] })
    const children = {
      attributes: node(`${path}/attributes`, null, attributes),
      raftAttributes: node(`${path}/raftAttributes`, null, raftAttributes),
    }
    return [id, node(path, children)] as const
  }
  const members = Object.fromEntries([
    ...listed.voters.map(member(false)),
    ...listed.learners.map(member(true)),
  ])
  const own = { members: node('/0/members', members), version: node('/0/version', null, '3.6.0') }
  const store = {
    Root: node('/', { 0: node('/0', own), 1: node('/1', {}) }),
    CurrentIndex: 3,
    CurrentVersion: 2,
  }
  const snapshot = Buffer.concat([field(1, Buffer.from(JSON.stringify(store))), field(2, metadata)])
  return Buffer.concat([Buffer.from([0x08, 0x2a]), field(2, snapshot)])
}

const field = (number: number, octets: Buffer): Buffer =>
  Buffer.concat([varint(BigInt((number << 3) | 2)), varint(BigInt(octets.length)), octets])

const varint = (value: bigint): Buffer => {
  const octets: number[] = []
  for (let rest = value; ; rest >>= 7n) {
    if (rest < 0x80n) return Buffer.from([...octets, Number(rest)])
    octets.push(Number(rest & 0x7fn) | 0x80)
  }
}
