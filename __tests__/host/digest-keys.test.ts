import { describe, expect, it } from 'vitest'
import { changeAnswer, digestAnswer } from '../../src/etcd/api/key-digest.js'
import { runDigest } from '../../src/host/etcdctl.js'
import { localSession, SHELLS } from './local-session.js'

const header = (member: string) => `{"cluster_id":1,"member_id":${member},"revision":9,"raft_term":2}`
const kv = (key: string, value: string, revision = 5) =>
  `{"key":"${btoa(key)}","create_revision":2,"mod_revision":${revision},"version":1,"value":"${btoa(value)}"}`

/** The output of `etcdctl txn`. Releases differ in the name of the field with the keys. */
const page = (member: string, field: string, ...kvs: string[]) =>
  `{"header":${header(member)},"succeeded":true,"responses":[{"Response":{"${field}":{"header":{"revision":9},"kvs":[${kvs}],"count":2}}}]}`

const changes = (...kvs: string[]) =>
  `{"Header":${header('1')},"Events":[${kvs.map((one) => `{"kv":${one}}`)}],"CompactRevision":0}\n`

describe.each(SHELLS)('the digest of keys under $name', ({ argv }) => {
  const run = (script: string, stdin: string, watched = '0') =>
    runDigest(localSession(argv), ['sh', '-c', script], 20_000, { stdin, watched })
  const digestOf = async (stdin: string) => {
    const result = await run('cat', stdin)
    expect(result.stdout).not.toContain(btoa('secret'))
    const answer = digestAnswer(result)
    if (!answer.ok) throw new Error(answer.reason)
    return answer.value
  }

  it('depends on the values, but not on the member or its release, and contains no value', async () => {
    const [a, b, c] = await Promise.all([
      digestOf(page('18446744073709551615', 'ResponseRange', kv('a', 'secret'), kv('b\0', 'secret'))),
      digestOf(page('2', 'response_range', kv('a', 'secret'), kv('b\0', 'secret'))),
      digestOf(page('2', 'response_range', kv('a', 'secreT'), kv('b\0', 'secret'))),
    ])
    expect(a).toEqual({ sha256: b.sha256, keys: 2, lastKey: 'b\0', memberId: 'f'.repeat(16), revision: '9' })
    expect(c.sha256).not.toBe(b.sha256)
  })

  it.each([
    ['fails after a part of its answer', 'cat; echo "Error: lost" >&2; exit 1', 'lost'],
    ['prints nothing', 'true', 'no answer in time'],
  ])('is an error if etcdctl %s', async (_, script, reason) =>
    expect(digestAnswer(await run(script, page('1', 'response_range', kv('a', 'b'))))).toEqual({
      ok: false,
      reason,
    }),
  )

  it('covers only the first revision of a watch, and ends the watch', async () => {
    const watch = async (stdin: string) => changeAnswer(await run('cat; exec sleep 600', stdin, '5'))
    const [alone, withLater] = await Promise.all([
      watch(changes(kv('a', '1'))),
      watch(changes(kv('a', '1'), kv('b', '2', 50))),
    ])
    expect(alone).toMatchObject({ ok: true, value: { keys: 1 } })
    expect(withLater).toEqual(alone)
  })
})
