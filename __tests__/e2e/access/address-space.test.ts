import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { NODE, nodeBinary } from '../../../lab/node-binary.js'
import { run } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { passed, shownLog } from '../support/shape.js'
import { SSHD_ANEW } from './sshd.js'

let lab: Lab
let tempDir: string
beforeAll(async () => {
  lab = await e2eLab()
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-ulimit-'))
  await resetHosts(lab, [1])
})
afterAll(async () => {
  await resetHosts(lab, [1])
  await lab.on(1, SSHD_ANEW)
  await rm(tempDir, { recursive: true })
})

/** Runs the action on host 1 with this much address space. */
const runWithin = async (gigabytes: number, more: Readonly<Record<string, string>>, program = NODE) => {
  const node = join(tempDir, 'node')
  // Unlike dash, bash passes on variables with a hyphen in their name.
  await writeFile(node, `#!/bin/bash\nulimit -v ${gigabytes * 1024 * 1024}\nexec '${program}' "$@"\n`, {
    mode: 0o755,
  })
  return run({ ...(await lab.inputs([1], VERSION)), ...more }, { node })
}
const allowCiphers = (names: string): Promise<string> =>
  lab.on(1, `echo 'Ciphers ${names}' >/etc/ssh/sshd_config.d/00-ciphers.conf && ${SSHD_ANEW}`)

test('a deploy succeeds under ulimit -v without mentioning WebAssembly in the log', async () => {
  const result = await runWithin(4, {})
  passed(result)
  expect(shownLog(result)).not.toMatch(/wasm|WebAssembly/i)
})

test('a run advises raising ulimit -v if a host offers only ChaCha20, and connects with a higher limit or with AES', async ({
  skip,
}) => {
  // Later versions of Node reserve less address space for WebAssembly if there is a limit.
  const node20 = nodeBinary(20)
  skip(!existsSync(node20), 'Node 20 is missing: run script/setup full on x86-64')
  const plan = { operation: 'plan' }
  await allowCiphers('chacha20-poly1305@openssh.com')
  expect((await runWithin(4, plan, node20)).outputs['failure']).toContain(
    'raise ulimit -v on this machine to 12 GB',
  )
  expect((await runWithin(12, plan, node20)).outputs['failure']).toBe('')
  await allowCiphers('chacha20-poly1305@openssh.com,aes256-gcm@openssh.com')
  expect((await runWithin(4, plan, node20)).outputs['failure']).toBe('')
})
