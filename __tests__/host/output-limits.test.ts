/** bash needs many times the size of a text to collect it, and the collecting shell has a memory limit. */
import { describe, expect, it } from 'vitest'
import { dataEtcdctl, MAX_ANSWER_BYTES } from '../../src/host/scratch-member.js'
import { MAX_BYTES } from '../../src/ssh/exec.js'
import { MAX_COLLECTED_BYTES } from '../../src/ssh/shell.js'
import { localSession, SHELLS } from './local-session.js'

/** The largest `maxBytes` of any command, that of src/host/old-data.ts. */
const LARGEST_LIMIT = 64 * 1024 * 1024

const PRINT = 'yes abcdefghijklmno | head -c "$1"; yes | head -c "$2" >&2; exit 3'

describe.each(SHELLS)('the output of a script under $name', ({ argv }) => {
  const session = localSession(argv)
  const print = (maxBytes: number, bytes: number, script = PRINT) =>
    session.run({
      label: 'print',
      script,
      args: [bytes, MAX_BYTES].map(String),
      maxBytes: maxBytes,
      timeoutMs: 50_000,
    })

  it.each([MAX_BYTES, MAX_COLLECTED_BYTES, MAX_COLLECTED_BYTES + 1, LARGEST_LIMIT])(
    'arrives whole at a limit of %i bytes, together with a full stderr',
    async (limit) => {
      const { code, stdout, stderr } = await print(limit, limit)
      expect([code, stdout.length, stderr.length]).toEqual([3, limit, MAX_BYTES])
    },
  )

  it.each([MAX_COLLECTED_BYTES, 2 * MAX_COLLECTED_BYTES])(
    'is an error if it exceeds a limit of %i bytes',
    (limit) => expect(print(limit, limit + 16)).rejects.toThrow(/it printed more than \d MiB/),
  )

  it('is an error if it has a large limit and another process writes into it', async () => {
    // `$$` is the shell whose stdout is the session's.
    const script = 'echo own; echo foreign >/proc/$$/fd/1'
    const piped = localSession(['/bin/sh', '-c', '"$@" | cat', 'sh', ...argv])
    await expect(
      piped.run({ label: 'print', script, maxBytes: LARGEST_LIMIT, timeoutMs: 50_000 }),
    ).rejects.toThrow('its output was mixed with other output')
  })

  it('is cut off at its limit if etcdctl prints too many keys, so that a smaller page can be read', async () => {
    const etcdctl = dataEtcdctl(session, ['sh', '-c', `yes | head -c ${MAX_ANSWER_BYTES + 4096}`])
    expect((await etcdctl(['txn'])).stdout.length).toBe(MAX_ANSWER_BYTES)
  })
})
