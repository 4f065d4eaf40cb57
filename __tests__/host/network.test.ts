import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readConnectedClients, readRunningFacts } from '../../src/host/network.js'
import { STATE_DIR } from '../../src/cluster/paths.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from './local-session.js'
import { siteOf } from './site.js'

let tempDir: string
beforeEach(() => {
  tempDir = mkdtempSync(join(tmpdir(), 'clients-'))
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

/** Sample output of iproute2's ss. */
const TO_HERE = [
  '0      0      10.0.0.1:2379      10.0.0.9:41234',
  '0      0      10.0.0.1:2379      10.0.0.9:41235',
  '0      0      [::ffff:10.0.0.1]:2379   [::ffff:10.0.0.8]:5000',
  '0      0      [fd00::1]:2379     [fd00::7]:5000',
]
const FROM_HERE = [
  '0      0      10.0.0.1:5001      10.0.0.1:2379     users:(("kube-apiserver",pid=7,fd=3))',
  '0      0      10.0.0.1:5002      10.0.0.2:2379     users:(("kube-apiserver",pid=7,fd=4))',
  '0      0      10.0.0.1:5003      10.0.0.2:2379',
]

describe.each(SHELLS)("listing a member's connected clients under $name", ({ argv }) => {
  const seenWith = (script: string) => {
    writeFileSync(join(tempDir, 'ss'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    return readConnectedClients(
      localSession(argv, { ...process.env, PATH: `${tempDir}:${process.env['PATH']}` }),
      2379,
    )
  }

  it('lists each client once, by address or by program name', async () => {
    const print = (lines: readonly string[]): string =>
      `printf '%s\\n' ${lines.map((line) => `'${line}'`).join(' ')}`
    const seen = await seenWith(
      `case "$*" in *"sport = :2379"*) ${print(TO_HERE)} ;; *"dport = :2379"*) ${print(FROM_HERE)} ;; esac`,
    )
    expect(seen).toEqual({
      addresses: ['10.0.0.8', '10.0.0.9', 'fd00::7'],
      programs: ['kube-apiserver'],
    })
  })

  it('returns empty lists if no client is connected', async () => {
    expect(await seenWith('exit 0')).toEqual({ addresses: [], programs: [] })
  })
})

const caDir = mkdtempSync(join(tmpdir(), 'running-'))
afterAll(() => rmSync(caDir, { recursive: true }))

it("a health check reads the member's certificate and CA file if they exist", async () => {
  const read = async () =>
    (await readRunningFacts(siteOf(localSession(), { serviceName: 'no-such-etcd', caDir }))).pems
  expect(await read()).toEqual({ certificate: '', ca: '' })
  writeFileSync(join(caDir, 'ca.pem'), 'the CA\n')
  expect(await read()).toEqual({ certificate: '', ca: 'the CA\n' })
  writeFileSync(join(caDir, 'etcd.pem'), 'the certificate\n')
  expect(await read()).toEqual({ certificate: 'the certificate\n', ca: 'the CA\n' })
})

it('a health check detects an unfinished restore of any service on the host', async () => {
  const local = localSession()
  const run: HostSession['run'] = ({ args = [], ...command }) =>
    local.run({ ...command, args: args.map((word) => (word === STATE_DIR ? tempDir : word)) })
  const site = siteOf({ ...local, run }, { serviceName: 'no-such-etcd', caDir })
  mkdirSync(join(tempDir, 'other'))
  expect((await readRunningFacts(site)).isRestoring).toBe(false)
  writeFileSync(join(tempDir, 'other/restore'), '{}\n')
  expect((await readRunningFacts(site)).isRestoring).toBe(true)
})

it('a health check detects an unverified switch to authentication', async () => {
  const local = localSession()
  const run: HostSession['run'] = ({ args = [], ...command }) =>
    local.run({ ...command, args: args.map((word) => (word === STATE_DIR ? tempDir : word)) })
  const site = siteOf({ ...local, run }, { serviceName: 'no-such-etcd', caDir })
  mkdirSync(join(tempDir, 'no-such-etcd/authentication'), { recursive: true })
  expect((await readRunningFacts(site)).authRollbackTimer).toBeUndefined()
  writeFileSync(join(tempDir, 'no-such-etcd/authentication/cluster'), 'abc\n')
  expect((await readRunningFacts(site)).authRollbackTimer).toBe('gone')
})
