import { createServer } from 'node:tls'
import { describe, expect, it } from 'vitest'
import { correctAndCheckServing } from '../../src/apply/serving.js'
import type { Site } from '../../src/host/site.js'
import { OpenFailure } from '../../src/ssh/host-session.js'
import { hostWith } from '../observe/host.fixture.js'
import { makeCa } from '../pki/openssl.js'
import { members } from '../plan/fixtures.js'

const member = members[0]!
const ca = makeCa({ key: 'P-256', subject: '/CN=still' })
const serving = () => hostWith(createServer({ cert: ca.certPem, key: ca.keyPem }))

/**
 * Corrects a host that uses `before` for connections before the correction and `after` for those after it.
 */
const corrected = async (before: Site['openTcp'], after: Site['openTcp']): Promise<boolean> => {
  let done = false
  const openTcp: Site['openTcp'] = (...at) => (done ? after : before)(...at)
  await correctAndCheckServing({ member, site: { openTcp } as Site }, () =>
    Promise.resolve(void (done = true)),
  )
  return done
}
const no = (kind: OpenFailure['kind']) => () => Promise.reject(new OpenFailure(kind, 'open failed'))
const broken = () => Promise.reject(new Error('alert internal error'))

describe('the connection check around a host fix that needs no restart', () => {
  it('passes if the member still accepts connections', async () => {
    const { openTcp } = await serving()
    expect(await corrected(openTcp, openTcp)).toBe(true)
  })

  it.each([
    ['aborts TLS handshakes', broken],
    ['no longer listens', no('refused')],
  ])('stops the run if the member %s after the fix', async (_name, after) => {
    const { openTcp } = await serving()
    await expect(corrected(openTcp, after)).rejects.toThrow(
      /no new connections since .*: .*; it was not restarted, and no host after it was corrected/,
    )
  })

  it('passes if connections already failed before, or cannot be tested', async () => {
    expect(await corrected(broken, broken)).toBe(true)
    expect(await corrected(no('prohibited'), no('prohibited'))).toBe(true)
    const { openTcp } = await serving()
    expect(await corrected(openTcp, no('timeout'))).toBe(true)
  })
})
