import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE, run } from '../../../lab/runner.js'
import { partsOf } from '../support/findings.js'
import { LAX_PEM, SAVED_FORMS } from '../../inputs/manglings.js'
import { ca } from '../../inputs/setting.js'
import { openSshKey } from '../../ssh/keys.js'
import { failed } from '../support/refusal.js'

/** Returns the problems reported for these inputs. An invalid version ends the run before it connects. */
const problemsWith = async (inputs: Readonly<Record<string, string>>): Promise<string> => {
  const good = { hosts: '192.0.2.1', 'ca-cert': ca.certPem, 'ca-key': ca.keyPem, 'ssh-known-hosts': HOST_KEY }
  const result = failed(await run({ ...good, ...inputs, version: 'newest' }))
  expect(result.failure).toContain('version "newest"')
  expect(partsOf(result)).toBe('')
  return result.failure
}

const HOST_KEY = '192.0.2.1 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl'

test('a long log is not truncated when its reader is slow', async () => {
  // Half of the hosts are valid, or the list would give only one error.
  const hosts = Array.from({ length: 5000 }, (_, index) => `bad!host!${index}\nh${index}`).join('\n')
  const child = spawn(NODE, [BUNDLE], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { PATH: process.env['PATH'], HOME: tmpdir(), GITHUB_ACTIONS: 'true', INPUT_HOSTS: hosts },
  })
  const closed = once(child, 'close')
  // Give the process time to exit while most of its output is still buffered.
  await sleep(3000)
  const log = await text(child.stdout)
  expect(await closed).toEqual([1, null])
  expect(log.length).toBeGreaterThan(400_000)
  expect(log).toContain('hosts "bad!host!4999"')
  expect(log).toMatch(/^::error::50\d\d invalid inputs\.%0A.*\(the rest is in the log\)$/m)
})

describe('input validation of pasted secrets and lists', () => {
  test.each([...SAVED_FORMS, ...LAX_PEM])(
    'accepts SSH and CA keys that were pasted with: %s',
    async (_, mangle) => {
      const [key, caKey] = [mangle(openSshKey('ed25519')), mangle(ca.keyPem)]
      const failure = await problemsWith({ 'ssh-private-key': key, 'ca-key': caKey })
      expect(failure).not.toMatch(/ssh-private-key|ca-key/)
    },
  )

  test('rejects several etcd flags on one line', async () => {
    for (const [line, said] of [
      ['--snapshot-count=10000 --heartbeat-interval=200', 'contains more than one flag'],
      ['--snapshot-count=10000;--heartbeat-interval=200', 'contains more than one flag'],
    ] as const) {
      expect(await problemsWith({ 'etcd-args': line })).toContain(said)
    }
  })
})
