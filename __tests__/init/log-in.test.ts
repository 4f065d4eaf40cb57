import { afterEach, beforeEach, expect, it } from 'vitest'
import type { Dialog } from '../../src/init/dialog.js'
import { knownHostsFor, logInConfirmingHostKeys } from '../../src/init/log-in.js'
import type { InputTexts } from '../../src/init/types.js'
import { parseForSurvey } from '../../src/init/request.js'
import { fingerprint, openSshKey } from '../ssh/keys.js'
import { lineFor, startServer, type TestServer, userKey } from '../ssh/server.js'
import { answering } from './answers.js'

let host: TestServer
let jump: TestServer
beforeEach(async () => {
  host = await startServer()
  jump = await startServer()
})
afterEach(() => Promise.all([host.close(), jump.close()]))

const knownAfterLogin = async (dialog: Dialog, more: InputTexts = {}): Promise<string> => {
  const texts = { hosts: '127.0.0.1', 'ssh-port': String(host.port), 'ssh-private-key': userKey, ...more }
  const { sessions, knownHosts } = await logInConfirmingHostKeys(parseForSurvey(texts, {}), {
    env: {},
    dialog,
    maskSecret: () => {},
  })
  await Promise.all(sessions.map((session) => session.close()))
  return knownHosts.trim()
}

it("init asks to confirm the jump host's key, then the host's, and does not treat Enter as yes", async () => {
  const dialog = answering(['', 'yes', 'yes'])
  const known = await knownAfterLogin(dialog, { 'ssh-jump': `127.0.0.1:${jump.port}` })
  expect(known.split('\n')).toEqual([jump.knownHosts.trim(), host.knownHosts.trim()])
  for (const { hostKeys } of [jump, host]) expect(dialog.shown.join()).toContain(fingerprint(hostKeys[0]!))
  expect(dialog.shown).toContain('  type yes or no.')
})

it.each([
  ['the answer is no', ['no'], 'not confirmed'],
  ['there is no terminal', undefined, '--ssh-known-hosts @FILE'],
])('init does not log in to an unknown host if %s', async (_, answers, message) => {
  await expect(knownAfterLogin(answering(answers))).rejects.toThrow(message)
  expect(host.attempts).toEqual([])
})

it('init does not offer to confirm a host key that has changed', async () => {
  const known = lineFor(`[127.0.0.1]:${host.port}`, openSshKey('ed25519'))
  await expect(knownAfterLogin(answering([]), { 'ssh-known-hosts': known })).rejects.toThrow('has changed')
})

it('the known_hosts lines that init collects omit the keys of other hosts and revoked keys', () => {
  const [good, revoked] = [userKey, openSshKey('ed25519')]
  const known = [
    lineFor('a,b', good),
    lineFor('c', good),
    lineFor('a', revoked),
    `@revoked ${lineFor('*', revoked)}`,
  ]
  expect(knownHostsFor([{ user: 'root', host: 'a', port: 22 }], known.join('\n')).trim()).toBe(
    lineFor('a', good).trim(),
  )
})

it.each(['y', 'Y', 'YES'])('init accepts the answer %s for a host key', async (answer) => {
  expect(await knownAfterLogin(answering([answer]))).toBe(host.knownHosts.trim())
})
