import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { nodeBinary } from '../../../lab/node-binary.js'
import { run } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'

/** A login with an encrypted key exercises the most cryptography in Node and ssh2. */
test.for([
  [20, 'action.yml'],
  [24, 'node24/action.yml'],
  [26, 'action.yml'],
] as const)('the bundle deploys on Node %i through %s', async ([major, action], { skip }) => {
  const node = nodeBinary(major)
  skip(!existsSync(node), `Node ${major} is missing: run script/setup full on x86-64`)
  expect(execFileSync(node, ['--version'], { encoding: 'utf8' })).toContain(`v${major}.`)
  const lab = await e2eLab()
  await resetHosts(lab, [1])
  const inputs = {
    ...(await lab.inputs([1], VERSION)),
    'ssh-private-key': await readFile(lab.ssh.encryptedKeyFile, 'utf8'),
    'ssh-passphrase': lab.ssh.passphrase,
    'commit-probe': '5',
  }
  const result = await run(inputs, { action, node })
  passed(result)
  expect(result.outputs['changed']).toBe('true')
  expect(result.post.exitCode).toBe(0)
  expect(result.post.log).toContain('No temporary files were left')
  expect(result.masked).toContain(lab.ssh.passphrase)
})
